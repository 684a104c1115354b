package count

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/elections"
	"gongzhi/rules"
)

func TestAMeetingOfRepresentativesClosesWhenThosePresentHaveVoted(t *testing.T) {
	t.Parallel()
	now := time.Date(2026, 11, 22, 10, 0, 0, 0, calendar.Zone)
	b := Ballot{
		Closes:   now.Add(2 * time.Hour),
		Stations: []elections.Station{{Name: "会场"}},
		Election: rules.Election{
			Mode:     rules.AllVoters,
			Voters:   60,
			Contests: []rules.Contest{{Office: rules.Chair, Seats: 1}},
		},
	}

	b.Election.Rule = defaultRule(t)
	require.ErrorContains(t, b.CloseEarly(EarlyClose{At: now}, 55, 0), "全部人员投票")
	b.Election.Mode = rules.ResidentReps
	require.ErrorContains(t, b.CloseEarly(EarlyClose{At: now}, 40, 0), "法定人数")
	require.ErrorContains(t, b.CloseEarly(EarlyClose{At: now}, 55, 54), "登记领票 54 人")
	require.NoError(t, b.CloseEarly(EarlyClose{At: now}, 55, 0))
	require.NoError(t, b.CheckPollsClosed(now))

	issued := func(n int64) []Sheet {
		e := &Entry{Count: rules.CountSheet{Issued: n, Returned: n}}
		return []Sheet{{Station: "会场", First: e, Second: e}}
	}
	require.NoError(t, b.CheckEarlyClose(issued(55), now))
	require.Error(t, b.CheckEarlyClose(issued(54), now))
	require.ErrorContains(t, b.CheckEarlyClose(issued(58), now), "当时发出选票 55 张")
}

func defaultRule(t *testing.T) rules.ElectionRule {
	pack, err := rules.Load("local.xw.election")
	require.NoError(t, err)
	rule, err := rules.NewElectionRule(pack.Values())
	require.NoError(t, err)
	return rule
}
