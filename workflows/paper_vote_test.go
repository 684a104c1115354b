package workflows

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/features/elections/count"
	"gongzhi/procedure"
	"gongzhi/procedure/election"
	"gongzhi/workflows/caserun"
)

func TestElection_TheStreetIsToldOfAnEarlyCloseAsTheLatestCountFoundIt(t *testing.T) {
	t.Parallel()
	plain := electionFamily.script("election-plain")
	regular := countOf(plain).judged[0]
	early := regular
	early.ClosedTooEarly = true
	for name, row := range map[string]struct {
		recounted count.Judged
		doubts    []int // in the street's first and second task
	}{
		"the recount clears the doubt": {regular, []int{1, 0}},
		"the doubt is not repeated":    {early, []int{1, 1}},
	} {
		s := plain.branch("recounted", "2026-11-23", procedure.Terminated,
			says("2026-11-24 10:00", "review", election.Recount, street("XW-02")),
			says("2026-11-24 14:00", "count", procedure.Submit, organiser),
			says("2026-11-24 15:00", "witness", procedure.Agree, person("骆监", "0201", procedure.Witness)),
			terminates("2026-11-25 10:00"))
		editCount(&s).judged = []count.Judged{early, row.recounted}

		var got []int
		for _, review := range electionFamily.perform(t, s).openedAt("review", "") {
			got = append(got, strings.Count(review.Subject, "第 1 次投票还有人没有投票"))
		}
		require.Equal(t, row.doubts, got, name)
	}
}

// The ballot's own day causes no wait here, even if it lies in the future.
func TestCount_WaitsForNoStationIfNoneHasADayOfItsOwn(t *testing.T) {
	c := trialHarness(t)

	o := c.trial(func(k caserun.Case) (procedure.Outcome, error) {
		vote := paperVote{Case: k, boxes: &boxState{ballot: count.Ballot{N: 1, Day: date("2026-11-22")}}}
		return k.Close(procedure.Completed, vote.awaitStations().String())
	})

	require.Equal(t, "2026-11-22", o.Result)
	require.Zero(t, c.count(procedure.WaitOpened))
}
