package incidents

import (
	"net/http"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/ops"
	"gongzhi/internal/store/storetest"
	"gongzhi/server/opsapi"
	"gongzhi/test/system/systemtest"
)

// TestACaseWithoutItsFiling loses a filing after it was stored and before its workflow stores the first event, as a
// failover to a lagging standby can. The operator is told, and two people end the case with its tasks.
func TestACaseWithoutItsFiling(t *testing.T) {
	t.Parallel()
	data := t.TempDir()
	_, town := systemtest.StartDemo(t, nil, data)
	whole := town.File(t, "tjj.sun", admission.Kind, systemtest.Application("完好的"))

	db := systemtest.OpenFile(t, filepath.Join(data, "gongzhi.db"))
	_, err := db.ExecContext(t.Context(), `CREATE TRIGGER lose BEFORE INSERT ON chains WHEN new.head = 0 BEGIN
		DELETE FROM filings WHERE case_number = new.case_number;
		DELETE FROM private_keys WHERE case_number = new.case_number;
		DELETE FROM commands WHERE case_number = new.case_number;
		END`)
	require.NoError(t, err)

	var filed struct{ Number string }
	town.As(t, "tjj.sun").Post(t, "/cases", systemtest.Filing(admission.Kind, systemtest.Application("丢失的")), &filed)
	openTasks := func(number string) []string {
		return storetest.QueryRows(t, db, "SELECT id FROM tasks WHERE case_number = $1 AND state = 'open'", number)
	}
	systemtest.Eventually(t, "the case has a task", systemtest.SettleLimit, func() bool {
		return len(openTasks(filed.Number)) > 0
	})
	town.As(t, "ops.bai").Expect(t, http.StatusNotFound, request{Method: "GET", Path: "/cases/" + filed.Number})

	town.Jump(t, town.Now(t).Add(time.Hour))
	incident := town.OnlyIncident(t, ops.Unreadable)
	require.Equal(t, filed.Number, incident.Cause)
	require.Contains(t, incident.Sentence.Text, ops.Abandon.Label())
	require.Equal(t, []ops.Remedy{ops.Abandon}, incident.Remedies())

	// A batch offers the remedies of the whole kind.
	var batch opsapi.BatchView
	order := fields{"incidents": fields{"kind": ops.Unreadable}, "remedy": "reconcile", "reason": "主备切换"}
	town.As(t, "ops.bai").Post(t, "/batches", order, &batch)
	require.Equal(t, ops.BatchCounts{Total: 1, Planned: 1}, batch.Counts)
	town.DecideBatch(t, batch.ID, "run", batch.Version)
	systemtest.Eventually(t, "the batch has run", systemtest.SettleLimit, func() bool {
		return town.Batch(t, batch.ID).Counts.Planned == 0
	})
	require.Zero(t, town.Batch(t, batch.ID).Counts.Done)

	ended := town.Abandon(t, town.OnlyIncident(t, ops.Unreadable))
	require.True(t, ended.Results[0].Done, "%+v", ended)
	require.Empty(t, openTasks(filed.Number))
	require.NotEmpty(t, openTasks(whole))
	town.Jump(t, town.Now(t).Add(time.Hour))
	require.Empty(t, town.Stuck(t, ops.Unreadable))
	require.Empty(t, town.Stuck(t, ops.Sweeping))
}
