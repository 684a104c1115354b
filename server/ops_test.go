package server

import (
	"context"
	"errors"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/danielgtaylor/huma/v2"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/ops"
	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/server/rest"
)

const viewID = "view-0123456789abcdef"

// opsSamples are the samples of the routes of 运行监控, see samples.
func opsSamples() map[string]sample {
	i := "/incidents/{incident}"
	return map[string]sample{
		"incidents":           {path: "/incidents?kind=overdue&state=all&unit=XW-CZ&assignee=me&case=XW-ZR-2026-014&text=x", by: "auditor"},
		"incidentCounts":      {path: "/incidents/counts", by: "admin"},
		"incidentRuns":        {path: "/incidents/runs", by: "operator"},
		"opsHealth":           {path: "/ops/health", by: "inspector"},
		"sweepIncidents":      {path: "/incidents/sweep", by: "operator"},
		"incident":            {path: i, by: "admin"},
		"acknowledgeIncident": {path: i + "/acknowledge", by: "operator", body: `{"version":1}`},
		"assignIncident":      {path: i + "/assign", by: "operator", body: `{"version":1,"user":"auditor"}`},
		"commentIncident":     {path: i + "/comment", by: "operator", body: `{"version":1,"text":"已联系"}`},
		"resolveIncident":     {path: i + "/resolve", by: "operator", body: `{"version":1,"text":"重复"}`},
		"remedyIncident":      {path: i + "/remedies", by: "operator", body: `{"remedy":"urge","version":1,"reason":"来电"}`},
		"remedies":            {path: "/remedies?state=confirmed", by: "auditor"},
		"confirmRemedy":       {path: "/remedies/r1/confirm", by: "inspector", body: `{"reason":"同意"}`},
		"declineRemedy":       {path: "/remedies/r1/decline", by: "operator", body: `{"reason":"不同意"}`, status: 204},
		"batches":             {path: "/batches", by: "auditor"},
		"createBatch":         {path: "/batches", by: "operator", body: `{"cases":{"kind":"admission"},"remedy":"urge","reason":"来电"}`},
		"batchRemedies":       {path: "/batches/remedies?kind=overdue", by: "auditor"},
		"batch":               {path: "/batches/b1", by: "inspector"},
		"batchItems":          {path: "/batches/b1/items?state=planned", by: "admin"},
		"confirmBatch":        {path: "/batches/b1/confirm", by: "inspector", body: `{"version":1,"reason":"同意"}`},
		"runBatch":            {path: "/batches/b2/run", by: "operator", body: `{"version":1}`},
		"stopBatch":           {path: "/batches/b3/stop", by: "operator", body: `{"version":1}`},
		"resumeBatch":         {path: "/batches/b4/resume", by: "operator", body: `{"version":1}`},
		"caseInside":          {path: "/cases/XW-ZR-2026-014/inside", by: "operator"},
		"views":               {path: "/views?page=ops", by: "auditor"},
		"view":                {path: "/views/" + viewID, by: "auditor"},
		"saveView":            {path: "/views/" + viewID, by: "operator", body: `{"page":"ops","name":"超期","query":"kind=overdue"}`},
		"deleteView":          {path: "/views/" + viewID, by: "operator", status: 204},
	}
}

func (w *world) stockOps() {
	w.incident = w.stuck(ops.Overdue, "XW-CZ", "XW-ZR-2026-014")
	require.NoError(w.t, w.Propose(w.t.Context(), ops.Proposal{ID: "r1", Incident: w.incident, Remedy: ops.Hold, By: "clerk", Post: "p-clerk", At: w.now,
		State: ops.Pending, Order: []byte(`{"remedy":"hold","reason":"x"}`)}))
	w.stockBatches()
	_, err := w.SaveView(w.t.Context(), ops.View{ID: viewID, User: "operator", Page: "ops", Name: "超期", Query: "kind=overdue"})
	require.NoError(w.t, err)
}

func TestIncidents_Area(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	mine := w.stuck(ops.Overdue, "XW-CZ", "XW-ZR-2026-001", "XW-ZR-2026-002", "XW-ZR-2026-003", "XW-ZR-2026-004")
	theirs := w.stuck(ops.Overdue, "HC")
	w.stuck(ops.Code, "")
	c := w.as("operator")
	page := read[record.Page[IncidentView]](t, c.do(http.MethodGet, "/incidents", nil))
	require.Len(t, page.Items, 2)
	i := page.Items[1]
	require.Equal(t, mine, i.ID)
	require.Equal(t, "超期未办", i.KindTitle)
	require.Equal(t, "区财政局", i.UnitName)
	require.Len(t, i.Cases, shownCases)
	require.Equal(t, 4, i.Count)
	require.Equal(t, IncidentRights{Acknowledge: true, Assign: true, Comment: true, Resolve: true}, i.May)
	refusedWith(t, c.do(http.MethodGet, "/incidents/"+theirs, nil), http.StatusNotFound, "incident.not_found")
	refusedWith(t, c.do(http.MethodPost, "/incidents/"+theirs+"/comment", `{"version":1,"text":"x"}`), http.StatusNotFound, "incident.not_found")
	require.Equal(t, 2, read[ops.Counts](t, c.do(http.MethodGet, "/incidents/counts", nil)).Total)
	detail := read[IncidentPage](t, c.do(http.MethodGet, "/incidents/"+mine, nil))
	require.Len(t, detail.History, 1)
	require.Len(t, detail.Cases.Items, 4)
	assigned := "/incidents?assignee=me"
	require.Empty(t, read[record.Page[IncidentView]](t, c.do(http.MethodGet, assigned, nil)).Items)
	require.Equal(t, 200, c.do(http.MethodPost, "/incidents/"+mine+"/assign", `{"version":1,"user":"operator"}`).Code)
	require.Len(t, read[record.Page[IncidentView]](t, c.do(http.MethodGet, assigned, nil)).Items, 1)

	// Who only reads is offered nothing.
	page = read[record.Page[IncidentView]](t, w.as("auditor").do(http.MethodGet, "/incidents", nil))
	require.Equal(t, IncidentRights{}, page.Items[0].May)
}

// Two operators who act on the same incident: the second is told what the first one did, and nothing of his is done.
// TestOperations_AnotherDistrict: for an operator nothing exists that stands still in another district, nor what is done about it.
func TestOperations_AnotherDistrict(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.stock()
	w.hires("far", "示例-远一", "HC", procedure.Operator)
	before, far, near := w.kept(), w.as("far"), w.as("operator")
	samples := w.samples()
	for _, r := range w.s.table {
		s := samples[r.id]
		s.path = w.withIncident(s.path)
		switch {
		case slices.ContainsFunc([]string{"/incidents/{", "/remedies/{", "/batches/{", "/cases/{number}/inside", "/cases/{number}/deliveries/{"}, func(p string) bool { return strings.HasPrefix(r.path, p) }):
			require.Equal(t, http.StatusNotFound, s.send(far, r.method), r.id)
		case slices.Contains([]string{"/incidents", "/remedies", "/batches"}, r.path) && r.method == http.MethodGet:
			require.NotContains(t, far.do(r.method, r.path, nil).Body.String(), `"id"`, r.id)
			require.Contains(t, near.do(r.method, r.path, nil).Body.String(), `"id"`, "control")
		}
	}
	whole := `{"incidents":{"kind":"overdue","id":"` + w.incident + `"},"remedy":"urge","reason":"来电"}`
	refusedWith(t, far.do(http.MethodPost, "/batches", whole), http.StatusNotFound, "incident.not_found")
	require.Equal(t, before, w.kept(), "a 404 has done nothing")
	require.Equal(t, http.StatusOK, near.do(http.MethodPost, "/batches", whole).Code, "control")
}

func TestIncidents_TwoOperators(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.stockOps()
	first, second := w.as("operator"), w.as("operator")
	path := "/incidents/" + w.incident
	known := read[IncidentView](t, first.do(http.MethodPost, path+"/acknowledge", `{"version":1,"text":"正在查"}`))
	require.Equal(t, ops.Acknowledged, known.State)
	require.False(t, known.May.Acknowledge)
	p := refusedWith(t, second.do(http.MethodPost, path+"/resolve", `{"version":1,"text":"重复"}`), http.StatusConflict, ops.CodeStale)
	require.Contains(t, p.Detail, "示例-冯九已先一步在9月21日（周一） 10:00登记了知悉")

	refusedWith(t, second.do(http.MethodPost, path+"/assign", `{"version":2,"user":"clerk"}`), http.StatusConflict, "incident.assignee")
	refusedWith(t, second.do(http.MethodPost, path+"/assign", `{"version":2,"user":"stranger"}`), http.StatusConflict, "incident.assignee")
	foreign := w.stuck(ops.Overdue, "HC")
	refusedWith(t, second.do(http.MethodPost, "/incidents/"+foreign+"/assign", `{"version":1,"user":"clerk"}`), http.StatusNotFound, "incident.not_found")
	given := read[IncidentView](t, second.do(http.MethodPost, path+"/assign", `{"version":2,"user":"auditor"}`))
	require.Equal(t, "auditor", given.Assignee)
	require.Equal(t, "示例-褚一", given.Named)
	refusedWith(t, second.do(http.MethodPost, path+"/resolve", `{"version":3,"text":""}`), http.StatusUnprocessableEntity, "input.invalid")
	ended := read[IncidentView](t, second.do(http.MethodPost, path+"/resolve", `{"version":3,"text":"重复"}`))
	require.Equal(t, IncidentRights{Comment: true}, ended.May)
	refusedWith(t, second.do(http.MethodPost, path+"/assign", `{"version":4,"user":"auditor"}`), http.StatusConflict, ops.CodeOver)
	history := read[IncidentPage](t, second.do(http.MethodGet, path, nil)).History
	require.Len(t, history, 4)
	require.Equal(t, "人工关闭：重复。", history[3].Text)

	// The same request again is done once.
	key := newKey()
	body := `{"version":4,"text":"已核实"}`
	require.Equal(t, http.StatusOK, second.keyed(key, http.MethodPost, path+"/comment", body).Code)
	require.Equal(t, http.StatusOK, second.keyed(key, http.MethodPost, path+"/comment", body).Code)
	require.Len(t, read[IncidentPage](t, second.do(http.MethodGet, path, nil)).History, 5)
}

func TestIncidents_Runs(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	c := w.as("operator")
	w.ran(ops.Run{Kind: ops.Overdue, Took: 30 * time.Millisecond, Found: 2}, 0)
	w.ran(ops.Run{Kind: ops.Silent}, 90*time.Second)
	w.ran(ops.Run{Kind: ops.Silent, Error: "no answer"}, 0)
	v := read[RunsView](t, c.do(http.MethodGet, "/incidents/runs", nil))
	require.Equal(t, int64(90), v.Lag)
	require.Equal(t, int64(30), v.Runs[0].TookMS)
	require.Equal(t, "外部未回复", v.Runs[1].Title)
	w.ran(ops.Run{Kind: ops.Circling, Error: "no answer"}, 0) // as ever
	require.Equal(t, int64(-1), read[RunsView](t, c.do(http.MethodGet, "/incidents/runs", nil)).Lag)
}

func TestIncidents_Sweep(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	c := w.as("operator")
	key := newKey()
	r := c.keyed(key, http.MethodPost, "/incidents/sweep", nil)
	require.True(t, read[Swept](t, r).Done)
	require.Equal(t, []string{key}, w.machine.swept, "the same request waits for the same sweep")

	w.machine.sweeping = func(context.Context) error { return errors.New("no engine") }
	require.Equal(t, http.StatusInternalServerError, c.do(http.MethodPost, "/incidents/sweep", nil).Code)

	// Whoever waits longer than a request may, is told that it goes on.
	w.s.sweepWithin = time.Millisecond
	w.machine.sweeping = func(ctx context.Context) error { <-ctx.Done(); return ctx.Err() }
	r = c.do(http.MethodPost, "/incidents/sweep", nil)
	require.Equal(t, http.StatusOK, r.Code, r.Body.String())
	require.False(t, read[Swept](t, r).Done)
}

func TestViews(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.stockOps()
	mine := w.as("operator")
	require.Len(t, read[[]ops.View](t, mine.do(http.MethodGet, "/views", nil)), 1)
	other := w.as("admin")
	require.Empty(t, read[[]ops.View](t, other.do(http.MethodGet, "/views", nil)))
	require.Equal(t, "kind=overdue", read[ops.View](t, other.do(http.MethodGet, "/views/"+viewID, nil)).Query, "whoever has the link")
	change := `{"page":"ops","name":"x","query":"kind=code"}`
	refusedWith(t, other.do(http.MethodPut, "/views/"+viewID, change), http.StatusNotFound, "view.not_found")
	refusedWith(t, other.do(http.MethodDelete, "/views/"+viewID, nil), http.StatusNotFound, "view.not_found")
	saved := read[ops.View](t, mine.do(http.MethodPut, "/views/"+viewID, change))
	require.Equal(t, "kind=code", saved.Query)
	require.Equal(t, "示例-冯九", saved.UserName)
	require.Equal(t, http.StatusUnprocessableEntity, mine.do(http.MethodPut, "/views/short", change).Code)
	require.Equal(t, http.StatusNoContent, mine.do(http.MethodDelete, "/views/"+viewID, nil).Code)
	require.Empty(t, read[[]ops.View](t, mine.do(http.MethodGet, "/views", nil)))
}

// A change of the list reaches those who watch over it, and nobody else.
func TestStream_Incidents(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	watcher, member := w.listen("operator", ""), w.listen("member", "")
	require.Equal(t, ": ok", watcher.first())
	require.Equal(t, ": ok", member.first())
	w.change(1, "", 0, ops.ChangeType)
	m := watcher.next()
	require.Equal(t, "incidents", m.event)
	require.Equal(t, "1", m.id)
	w.change(2, "XW-ZR-2026-014", 2, procedure.TaskAnswered)
	require.Equal(t, "change", member.next().event, "of the list nothing was said")
	require.Equal(t, "change", watcher.next().event)
}

// The kinds in the document are those there are, in the order of the list.
func TestIncidentKindsInTheDocument(t *testing.T) {
	t.Parallel()
	var want []any
	for _, k := range ops.Kinds() {
		want = append(want, string(k))
	}
	doc, err := document()
	require.NoError(t, err)
	require.Equal(t, want, doc.Components.Schemas.Map()["IncidentView"].Properties["kind"].Enum)
	params := doc.Paths[rest.Prefix+"/incidents"].Get.Parameters
	i := slices.IndexFunc(params, func(p *huma.Param) bool { return p.Name == "kind" })
	require.Equal(t, want, params[i].Schema.Enum)
}
