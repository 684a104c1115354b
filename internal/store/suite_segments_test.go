package store_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/store/storetest"
)

// A case that only waits is counted in the segment of its wait, and a damaged task or wait does not fail the count.
func testSegmentsOfWaits(t *testing.T, b storetest.Bundle) {
	graph := &procedure.Graph{Steps: []procedure.GraphStep{
		{ID: "review", Kind: procedure.StepTask, Phase: "审查", Stages: []string{"review"}},
		{ID: "term", Kind: procedure.StepWait, Phase: "执行", Waits: []string{"term"}},
		{ID: "notice", Kind: procedure.StepWait, Phase: "公示", Waits: []string{"notice.*"}},
	}}
	placing := b.Reopen(t, storetest.WithCatalog(procedure.Procedure{Kind: storetest.Kind, Graph: graph}))
	waitFor := func(number, what string) *storetest.Script {
		wait := procedure.Waiting{Wait: "w", What: what, For: "期满", AwaitedParty: procedure.Time}
		return storetest.NewScript(number).Add(procedure.WaitOpened, procedure.SystemEngine, "", wait)
	}
	requireCounts := func(inTerm, inNotice int) {
		t.Helper()
		standings, err := placing.Standings(t.Context(), storetest.Everything, storetest.Kind, storetest.Now)
		require.NoError(t, err)

		counts := map[string]int{}
		for _, s := range standings {
			counts[s.Segment] = s.Cases
		}
		require.Equal(t, []int{inTerm, inNotice}, []int{counts["执行"], counts["公示"]})
	}

	withTask := waitFor(badCase, "term")
	withTask.Task(storetest.Office, 3)
	storetest.AppendAll(t, b, withTask)
	storetest.AppendAll(t, b, waitFor(goodCase, "term"))
	storetest.AppendAll(t, b, waitFor("XW-ZR-2026-003", "notice.first"))
	storetest.AppendAll(t, b, waitFor("XW-ZR-2026-004", "terminal")) // no step has this wait
	requireCounts(1, 1)

	storetest.Exec(t, b, "UPDATE tasks SET body = '{' WHERE case_number = '"+badCase+"'")
	requireCounts(2, 1)

	storetest.Exec(t, b, "UPDATE waits SET body = '{' WHERE case_number = '"+badCase+"'")
	requireCounts(1, 1)
}
