package elections

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/elections/count"
	"gongzhi/internal/elections/election"
	"gongzhi/internal/procedure"
	"gongzhi/workflows/caserun"
	wt "gongzhi/workflows/workflowtest"
)

func TestElection_TheStreetIsToldOfAnEarlyCloseAsTheLatestCountFoundIt(t *testing.T) {
	t.Parallel()
	plain := family.Script("election-plain")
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
		s := plain.Branch("recounted", "2026-11-23", procedure.Terminated,
			wt.Says("2026-11-24 10:00", "review", election.Recount, office),
			wt.Says("2026-11-24 14:00", "count", procedure.Submit, organiser),
			wt.Says("2026-11-24 15:00", "witness", procedure.Agree, witness),
			wt.Terminates("2026-11-25 10:00"))
		editCount(&s).judged = []count.Judged{early, row.recounted}

		var got []int
		for _, review := range family.Perform(t, s).OpenedAt("review", "") {
			got = append(got, strings.Count(review.Subject, "第 1 次投票登记结束时尚有选民未投票"))
		}
		require.Equal(t, row.doubts, got, name)
	}
}

func TestCount_TheWitnessGivesAReasonToConfirmADoubtfulResult(t *testing.T) {
	t.Parallel()
	for name, row := range map[string]struct {
		judged      count.Judged
		needsReason bool
	}{
		"no doubt":             {count.Judged{}, false},
		"an implausible sheet": {count.Judged{Doubtful: 1}, true},
		"an early close":       {count.Judged{ClosedTooEarly: true}, true},
	} {
		s := family.Script("election-plain").Branch("doubted", "2026-11-22 20:05", procedure.Terminated,
			wt.Terminates("2026-11-22 21:00"))
		row.judged.Counted = countOf(s).judged[0].Counted
		editCount(&s).judged = []count.Judged{row.judged}

		confirm := family.Perform(t, s).OpenedAt("witness", "")[0].Options[0]

		require.Equal(t, procedure.Agree, confirm.Answer, name)
		require.Equal(t, row.needsReason, confirm.Opinion, name)
	}
}

// The ballot's own day causes no wait here, even if it lies in the future.
func TestCount_WaitsForNoStationIfNoneHasADayOfItsOwn(t *testing.T) {
	c := wt.NewParallel(t)

	o := c.Trial(func(c caserun.Case) (procedure.Outcome, error) {
		vote := paperVote{Case: c, boxes: &boxState{ballot: count.Ballot{N: 1, Day: wt.Date("2026-11-22")}}}
		return c.Close(procedure.Completed, vote.awaitStations().String())
	})

	require.Equal(t, "2026-11-22", o.Result)
	require.Zero(t, c.Count(procedure.WaitOpened))
}
