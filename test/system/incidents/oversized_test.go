package incidents

import (
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/ops"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/test/system/systemtest"
)

// TestALongRunIsListedAndReplaced grows the history of a case while no worker runs, which would
// have it continue as new.
func TestALongRunIsListedAndReplaced(t *testing.T) {
	t.Parallel()
	c := systemtest.NewCluster(t, systemtest.SweepsNamespace())
	worker := c.Worker(t)
	w := systemtest.NewTown(c.Server(t).URL, c.Password)
	number := w.File(t, "tjj.sun", admission.Kind, systemtest.Soon("历史很长"))
	w.Task(t, number, "formal-review", "office.qian")
	for range 300 { // the detector passes over short records
		w.OnCase(t, "tjj.sun", number, http.StatusOK, "", fields{
			"action": "copy",
			"target": fields{"unit": "XW-DC", "role": "supervision"},
		})
	}
	require.Empty(t, w.Stuck(t, ops.Oversized))
	worker.StopCleanly(t)
	direct := systemtest.DialEngine(t, c.Engine)
	grow := func() {
		for range record.LongRunBytes >> 20 {
			require.NoError(t,
				direct.SignalWorkflow(t.Context(), procedure.WorkflowID(number), "", "filler", make([]byte, 1<<20)))
		}
	}

	grow()
	require.Contains(t, c.Command(t, "", "recover", "--dry-run"), number+"（引擎里的历史过长）")
	incident := w.WaitForIncident(t, ops.Oversized, systemtest.SweepLimit)
	require.True(t, w.Remedy(t, incident, fields{"remedy": "reconcile"}).Results[0].Done)
	require.Empty(t, w.Stuck(t, ops.Oversized))

	grow()
	require.Contains(t, c.Command(t, "", "recover"), "1 件已按记录重建")
	require.Contains(t, c.Command(t, "", "recover"), "1 件本来就一致")
	c.Worker(t)
	w.Answer(t, "office.qian", number, "formal-review", procedure.Accept, "")
}
