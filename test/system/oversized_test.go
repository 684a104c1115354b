package system

import (
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/ops"
	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/procedure/admission"
)

// TestALongRunIsListedAndReplaced grows the history of a case while no worker runs, which would
// have it continue as new.
func TestALongRunIsListedAndReplaced(t *testing.T) {
	t.Parallel()
	c := newCluster(t, sweepsNamespace())
	worker := c.worker(t)
	w := newTown(c.server(t).url, c.password)
	number := w.file(t, "tjj.sun", admission.Kind, soon("历史很长"))
	w.task(t, number, "formal-review", "office.qian")
	for range 300 { // the detector passes over short records
		w.onCase(t, "tjj.sun", number, http.StatusOK, "", fields{
			"action": "copy",
			"target": fields{"unit": "XW-DC", "role": "supervision"},
		})
	}
	require.Empty(t, w.stuck(t, ops.Oversized))
	worker.stopCleanly(t)
	direct := dialEngine(t, c.engine)
	grow := func() {
		for range record.LongRunBytes >> 20 {
			require.NoError(t,
				direct.SignalWorkflow(t.Context(), procedure.WorkflowID(number), "", "filler", make([]byte, 1<<20)))
		}
	}

	grow()
	require.Contains(t, c.command(t, "", "recover", "--dry-run"), number+"（引擎里的历史过长）")
	incident := w.waitForIncident(t, ops.Oversized, sweepLimit)
	require.True(t, w.remedy(t, incident, fields{"remedy": "reconcile"}).Results[0].Done)
	require.Empty(t, w.stuck(t, ops.Oversized))

	grow()
	require.Contains(t, c.command(t, "", "recover"), "1 件已按记录重建")
	require.Contains(t, c.command(t, "", "recover"), "1 件本来就一致")
	c.worker(t)
	w.answer(t, "office.qian", number, "formal-review", procedure.Accept, "")
}
