package election

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/elections"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// Otherwise the refusal would advise an earlier day of entry as a remedy.
func TestAMissingQuorumIsReportedOnAnyDay(t *testing.T) {
	t.Parallel()
	meeting := rules.Meeting{Body: "representatives", Eligible: 60, Present: 10}
	ch := checker{form: Form{Meetings: []Met{{About: Method.Name, Meeting: meeting}}}}
	ch.checkMeeting(Method)
	require.Contains(t, fmt.Sprint(ch.Findings), "会议无效")
}

func TestAMeetingWithoutANumberOfVotesIsToldFromOneWithNone(t *testing.T) {
	t.Parallel()
	held, err := listMeetings([]byte(`{"meetings": [{"about": "committee"}, {"about": "method", "yes": 0}]}`))

	require.NoError(t, err)
	require.True(t, held[0].YesIsBlank)
	require.False(t, held[1].YesIsBlank)
}

func TestTheWomenAmongTheRepresentativesAreReportedOnlyIfTheyWereEntered(t *testing.T) {
	t.Parallel()
	for form, want := range map[string]any{
		`{"representatives": ["甲"]}`:             "",
		`{"representatives": ["甲"], "women": 0}`: int64(0),
	} {
		figures, err := reportFigures([]byte(form), map[string]calendar.Date{Roll.Name: {}}, 0, 0)

		require.NoError(t, err)
		women := slicex.First(figures, func(f elections.Reported) bool { return f.Title == "其中妇女" })
		require.Equal(t, want, women.Value, form)
	}
}

func TestRepresentativesAreReportedAsTheirNoticeCountsThem(t *testing.T) {
	t.Parallel()
	for form, want := range map[string]any{
		`{"mode": "resident_reps", "representatives": ["甲"]}`:                 int64(0),
		`{"mode": "resident_reps", "representatives": ["甲"], "delegates": 1}`: int64(1),
		`{"mode": "all_voters", "representatives": ["甲"]}`:                    int64(1),
		`{"mode": "all_voters", "delegates": 30}`:                             "",
		`{"mode": "all_voters"}`:                                              int64(0),
	} {
		figures, err := reportFigures([]byte(form), map[string]calendar.Date{Roll.Name: {}}, 0, 0)

		require.NoError(t, err)
		chosen := slicex.First(figures, func(f elections.Reported) bool { return f.Title == "新推选居民代表（人）" })
		require.Equal(t, want, chosen.Value, form)
	}
}
