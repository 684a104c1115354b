package systemtest

import (
	"net/http"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/apiclient"
	"gongzhi/internal/ops"
	"gongzhi/internal/record"
	"gongzhi/server/opsapi"
)

// Incidents has the detectors of the running program look, and lists the incidents that a query selects.
func (w *Town) Incidents(t *testing.T, query string) []opsapi.IncidentView {
	t.Helper()
	operator := w.As(t, "ops.bai")
	Eventually(t, "a sweep that ends before its request", SweepLimit, func() bool {
		var swept opsapi.Swept
		require.Equal(t, http.StatusOK, operator.Post(t, "/incidents/sweep", nil, &swept).Status)
		return swept.Done
	})

	var page record.Page[opsapi.IncidentView]
	operator.Get(t, "/incidents?limit=200&"+query, &page)
	return page.Items
}

// Batch reads a batch of remedies as the operator.
func (w *Town) Batch(t *testing.T, id string) opsapi.BatchView {
	t.Helper()
	var b opsapi.BatchView
	w.As(t, "ops.bai").Get(t, "/batches/"+id, &b)
	return b
}

// BatchItems lists the items of a batch that are in a state.
func (w *Town) BatchItems(t *testing.T, id, state string) []ops.BatchItem {
	t.Helper()
	var page record.Page[ops.BatchItem]
	w.As(t, "ops.bai").Get(t, "/batches/"+id+"/items?limit=200&state="+state, &page)
	return page.Items
}

// DecideBatch has the operator run, stop or resume a batch.
func (w *Town) DecideBatch(t *testing.T, id, what string, version int64) opsapi.BatchView {
	t.Helper()
	var b opsapi.BatchView
	w.As(t, "ops.bai").Post(t, "/batches/"+id+"/"+what, map[string]any{"version": version}, &b)
	return b
}

// Stuck has the detectors look, and returns what is on the list of a kind.
func (w *Town) Stuck(t *testing.T, kind ops.Kind) []opsapi.IncidentView {
	t.Helper()
	return w.Incidents(t, "kind="+string(kind))
}

// OnlyIncident is the one incident of a kind.
func (w *Town) OnlyIncident(t *testing.T, kind ops.Kind) opsapi.IncidentView {
	t.Helper()
	list := w.Stuck(t, kind)
	require.Len(t, list, 1)
	return list[0]
}

// WaitForIncident waits until there is exactly one incident of a kind, and returns it.
func (w *Town) WaitForIncident(t *testing.T, kind ops.Kind, within time.Duration) opsapi.IncidentView {
	t.Helper()
	var list []opsapi.IncidentView
	Eventually(t, "one incident of the kind "+string(kind), within, func() bool {
		list = w.Stuck(t, kind)
		return len(list) == 1
	})
	return list[0]
}

// Remedy mends an incident and returns what came of it.
func (w *Town) Remedy(t *testing.T, i opsapi.IncidentView, order map[string]any) opsapi.RemedyResult {
	t.Helper()
	order["version"] = i.Version
	if order["reason"] == nil {
		order["reason"] = "群众来电"
	}
	var r opsapi.RemedyResult
	got := w.As(t, "ops.bai").Post(t, "/incidents/"+i.ID+"/remedies", order, &r)
	require.Equal(t, http.StatusOK, got.Status, "%s", got)
	return r
}

// Intervene has the operator propose to end a case or to send it back, and a supervisor agree.
func (w *Town) Intervene(t *testing.T, number string, order opsapi.CaseRemedyOrder) {
	t.Helper()
	var proposed, done opsapi.RemedyResult
	w.As(t, "ops.bai").Post(t, "/cases/"+number+"/remedies", order, &proposed)
	require.Empty(t, proposed.Results)

	w.As(t, "dc.hua").Post(t, "/remedies/"+proposed.Pending+"/confirm", map[string]any{"reason": "已核对"}, &done)
	require.Len(t, done.Results, 1)
	require.True(t, done.Results[0].Done, "%+v", done)
}

// Abandon ends the case of an incident, which takes two people.
func (w *Town) Abandon(t *testing.T, i opsapi.IncidentView) (r opsapi.RemedyResult) {
	t.Helper()
	proposed := w.Remedy(t, i, map[string]any{"remedy": "abandon"})
	require.Empty(t, proposed.Results)
	alone := w.As(t, "ops.bai").Do(t, apiclient.Request{
		Method: "POST",
		Path:   "/remedies/" + proposed.Pending + "/confirm",
		Body:   map[string]any{"reason": "同意"},
	})
	require.GreaterOrEqual(t, alone.Status, http.StatusBadRequest, "%s", alone)
	got := w.As(t, "dc.hua").Post(t, "/remedies/"+proposed.Pending+"/confirm", map[string]any{"reason": "已核对"}, &r)
	require.Equal(t, http.StatusOK, got.Status, "%s", got)
	return r
}
