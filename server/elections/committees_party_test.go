package elections

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/elections"
)

func TestPartyCommittee_ShowsNoSumOfFewerThanThreeAges(t *testing.T) {
	t.Parallel()
	const card = "990101198811200020"
	r := elections.PartyRecord{
		Members:  []string{"甲", "乙", "丙"},
		Meetings: []elections.PartyMeeting{{Held: calendar.Date{Year: 2026, Month: 12, Day: 1}}},
	}

	for i, want := range []Ages{{}, {}, {AgeSum: 3 * 38, AgeKnown: 3}} {
		r.Profiles = append(r.Profiles, elections.PartyCandidate{Name: r.Members[i], Born: "1988-11", Card: card})
		require.Equal(t, want, newPartyCommitteeView(r).Ages)
		require.Equal(t, 2-i, countWithoutCard(r))
	}
}

func TestPartyCommittee_CountsWomenUnlessNoSexIsKnown(t *testing.T) {
	t.Parallel()
	r := elections.PartyRecord{
		Members:  []string{"甲", "乙"},
		Meetings: []elections.PartyMeeting{{Held: calendar.Date{Year: 2026, Month: 12, Day: 1}}},
	}
	require.Equal(t, "", womenCell(r))

	r.Profiles = []elections.PartyCandidate{{Name: "甲", Sex: "女"}}
	require.Equal(t, 1, womenCell(r))
}
