package system

import (
	"encoding/json"
	"fmt"
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/ops"
	"gongzhi/internal/procedure"
	"gongzhi/server/opsapi"
	"gongzhi/test/system/systemtest"
)

// testABatchThatEndsCases waits for a second person, and goes on where a case has ended meanwhile.
func testABatchThatEndsCases(t *testing.T, w *systemtest.Town) {
	var numbers []string
	for i := range 3 {
		number := w.File(t, "tjj.sun", admission.Kind, systemtest.Application(fmt.Sprintf("要终止的一件之 %d", i), "0101"))
		w.Task(t, number, "formal-review", "office.qian")
		numbers = append(numbers, number)
	}

	var b opsapi.BatchView
	w.As(t, "ops.bai").Post(t, "/batches", map[string]any{
		"cases":  map[string]any{"text": "要终止的一件"},
		"remedy": "terminate",
		"reason": "区划调整",
	}, &b)

	refused := w.As(t, "ops.bai").Do(t, request{
		Method: "POST",
		Path:   "/batches/" + b.ID + "/run",
		Body:   map[string]any{"version": b.Version},
	})
	require.Equal(t, http.StatusConflict, refused.Status)
	require.True(t, refused.Says(ops.CodeBatchUnconfirmed), "%s", refused)

	w.As(t, "dc.hua").Post(t, "/batches/"+b.ID+"/confirm", map[string]any{"version": b.Version, "reason": "文件已核对"}, &b)
	w.Intervene(t, numbers[0], opsapi.CaseRemedyOrder{Remedy: ops.Terminate, Reason: "先行终止"})

	b = w.DecideBatch(t, b.ID, "run", b.Version)
	systemtest.Eventually(t, "each has its result", systemtest.SweepLimit,
		func() bool { return w.Batch(t, b.ID).State == ops.BatchDone })
	require.Equal(t, ops.BatchCounts{Total: 3, Done: 2, Skipped: 1}, w.Batch(t, b.ID).Counts)
	require.Equal(t, "办件已结束，无法继续操作。", w.BatchItems(t, b.ID, "skipped")[0].Text)
	for _, number := range numbers[1:] {
		require.Equal(t, procedure.Terminated, w.Look(t, number).Case.State)
		last := w.Events(t, number)
		end := last[len(last)-1]
		require.Equal(t, procedure.CaseClosed, end.Type)
		require.Equal(t, "ops.bai", end.Actor.User)
		var c procedure.Closed
		require.NoError(t, json.Unmarshal(end.Data, &c))
	}
}
