package opsapi_test

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/ops"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/opsapi"
	"gongzhi/server/servertest"
)

func TestIncidents_Area(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	mine := w.Stuck(ops.Overdue, "XW-CZ", "XW-ZR-2026-001", "XW-ZR-2026-002", "XW-ZR-2026-003", "XW-ZR-2026-004")
	theirs := w.Stuck(ops.Overdue, "HC")
	w.Stuck(ops.Code, "")
	c := w.As("operator")
	page := servertest.Read[record.Page[opsapi.IncidentView]](t, c.Do(http.MethodGet, "/incidents", nil))
	require.Len(t, page.Items, 2)
	i := page.Items[1]
	require.Equal(t, mine, i.ID)
	require.Equal(t, "超期未办", i.KindTitle)
	require.Equal(t, "区财政局", i.UnitName)
	require.Len(t, i.Cases, opsapi.ShownCases)
	require.Equal(t, 4, i.Count)
	require.Equal(t, opsapi.IncidentRights{Acknowledge: true, Assign: true, Comment: true, Resolve: true}, i.May)
	servertest.RefusedWith(t, c.Do(http.MethodGet, "/incidents/"+theirs, nil), http.StatusNotFound,
		"incident.not_found")
	servertest.RefusedWith(t, c.Do(http.MethodPost, "/incidents/"+theirs+"/comment", `{"version":1,"text":"x"}`),
		http.StatusNotFound, "incident.not_found")
	require.Equal(t, 2, servertest.Read[ops.Counts](t, c.Do(http.MethodGet, "/incidents/counts", nil)).Total)
	detail := servertest.Read[opsapi.IncidentPage](t, c.Do(http.MethodGet, "/incidents/"+mine, nil))
	require.Len(t, detail.History, 1)
	require.Len(t, detail.Cases.Items, 4)
	assigned := "/incidents?assignee=me"
	require.Empty(t, servertest.Read[record.Page[opsapi.IncidentView]](t, c.Do(http.MethodGet, assigned, nil)).Items)
	require.Equal(t, 200, c.Do(http.MethodPost, "/incidents/"+mine+"/assign", `{"version":1,"user":"operator"}`).Code)
	require.Len(t, servertest.Read[record.Page[opsapi.IncidentView]](t, c.Do(http.MethodGet, assigned, nil)).Items, 1)

	// A read-only role gets no actions.
	page = servertest.Read[record.Page[opsapi.IncidentView]](t, w.As("auditor").Do(http.MethodGet, "/incidents", nil))
	require.Equal(t, opsapi.IncidentRights{}, page.Items[0].May)
}

func TestIncidents_TwoOperators(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	w.StockOps()
	first, second := w.As("operator"), w.As("operator")
	path := "/incidents/" + w.Incident
	known := servertest.Read[opsapi.IncidentView](t,
		first.Do(http.MethodPost, path+"/acknowledge", `{"version":1,"text":"正在查"}`))
	require.Equal(t, ops.Acknowledged, known.State)
	require.False(t, known.May.Acknowledge)
	p := servertest.RefusedWith(t, second.Do(http.MethodPost, path+"/resolve", `{"version":1,"text":"重复"}`),
		http.StatusConflict, ops.CodeStale)
	require.Contains(t, p.Detail, "示例-冯九已于9月21日（周一） 10:00登记知悉")

	servertest.RefusedWith(t, second.Do(http.MethodPost, path+"/assign", `{"version":2,"user":"clerk"}`),
		http.StatusConflict, "incident.assignee")
	servertest.RefusedWith(t, second.Do(http.MethodPost, path+"/assign", `{"version":2,"user":"stranger"}`),
		http.StatusConflict, "incident.assignee")
	foreign := w.Stuck(ops.Overdue, "HC")
	servertest.RefusedWith(t,
		second.Do(http.MethodPost, "/incidents/"+foreign+"/assign", `{"version":1,"user":"clerk"}`),
		http.StatusNotFound,
		"incident.not_found",
	)
	given := servertest.Read[opsapi.IncidentView](t,
		second.Do(http.MethodPost, path+"/assign", `{"version":2,"user":"auditor"}`))
	require.Equal(t, "auditor", given.Assignee)
	require.Equal(t, "示例-褚一", given.Named)
	servertest.RefusedWith(t, second.Do(http.MethodPost, path+"/resolve", `{"version":3,"text":""}`),
		http.StatusUnprocessableEntity, "input.invalid")
	ended := servertest.Read[opsapi.IncidentView](t,
		second.Do(http.MethodPost, path+"/resolve", `{"version":3,"text":"重复"}`))
	require.Equal(t, opsapi.IncidentRights{Comment: true}, ended.May)
	servertest.RefusedWith(t, second.Do(http.MethodPost, path+"/assign", `{"version":4,"user":"auditor"}`),
		http.StatusConflict, ops.CodeOver)
	history := servertest.Read[opsapi.IncidentPage](t, second.Do(http.MethodGet, path, nil)).History
	require.Len(t, history, 4)
	require.Equal(t, "人工关闭：重复。", history[3].Text)

	// The same request again is done once.
	key := servertest.NewKey()
	body := `{"version":4,"text":"已核实"}`
	require.Equal(t, http.StatusOK, second.Keyed(key, http.MethodPost, path+"/comment", body).Code)
	require.Equal(t, http.StatusOK, second.Keyed(key, http.MethodPost, path+"/comment", body).Code)
	require.Len(t, servertest.Read[opsapi.IncidentPage](t, second.Do(http.MethodGet, path, nil)).History, 5)
}

func TestIncidents_Runs(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	c := w.As("operator")
	ran(w, ops.Run{Kind: ops.Overdue, Took: 30 * time.Millisecond, Found: 2}, 0)
	ran(w, ops.Run{Kind: ops.Silent}, 90*time.Second)
	ran(w, ops.Run{Kind: ops.Silent, Error: "no answer"}, 0)
	v := servertest.Read[opsapi.RunsView](t, c.Do(http.MethodGet, "/incidents/runs", nil))
	require.Equal(t, int64(90), v.Lag)
	require.Equal(t, int64(30), v.Runs[0].TookMS)
	require.Equal(t, "长期未办", v.Runs[1].Title)
	ran(w, ops.Run{Kind: ops.Circling, Error: "no answer"}, 0) // as ever
	require.Equal(t, int64(-1), servertest.Read[opsapi.RunsView](t, c.Do(http.MethodGet, "/incidents/runs", nil)).Lag)
}

func TestIncidents_AJumpOfTheClockMakesNoRunStale(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	c := w.As("operator")
	ran(w, ops.Run{Kind: ops.Overdue}, 0)
	w.Clock = procedure.Clock{Since: w.Now.Add(-time.Second), At: w.Now.Add(23 * time.Hour), Speed: 1}

	v := servertest.Read[opsapi.RunsView](t, c.Do(http.MethodGet, "/incidents/runs", nil))
	require.Equal(t, "检测于 1 秒前", v.Fresh.Text)
}

func TestIncidents_Sweep(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	c := w.As("operator")
	key := servertest.NewKey()
	r := c.Keyed(key, http.MethodPost, "/incidents/sweep", nil)
	require.True(t, servertest.Read[opsapi.Swept](t, r).Done)
	require.Equal(t, []string{key}, w.Inspector.Swept, "the same request waits for the same sweep")

	w.Inspector.Sweeping = func(context.Context) error { return errors.New("no engine") }
	require.Equal(t, http.StatusInternalServerError, c.Do(http.MethodPost, "/incidents/sweep", nil).Code)

	// Whoever waits longer than a request may, is told that it goes on.
	w.App.Ops.SetSweepWithin(time.Millisecond)
	w.Inspector.Sweeping = func(ctx context.Context) error { <-ctx.Done(); return ctx.Err() }
	require.False(t, servertest.ReadOK[opsapi.Swept](t, c.Do(http.MethodPost, "/incidents/sweep", nil)).Done)
}

func TestViews(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	w.StockOps()
	mine := w.As("operator")
	require.Len(t, servertest.Read[[]ops.View](t, mine.Do(http.MethodGet, "/views", nil)), 1)

	other := w.As("admin")
	require.Empty(t, servertest.Read[[]ops.View](t, other.Do(http.MethodGet, "/views", nil)))
	require.Equal(t,
		"kind=overdue",
		servertest.Read[ops.View](t, other.Do(http.MethodGet, "/views/"+servertest.ViewID, nil)).Query,
		"whoever has the link",
	)

	change := `{"page":"ops","name":"x","query":"kind=code"}`
	servertest.RefusedWith(t, other.Do(http.MethodPut, "/views/"+servertest.ViewID, change), http.StatusNotFound,
		"view.not_found")
	servertest.RefusedWith(t, other.Do(http.MethodDelete, "/views/"+servertest.ViewID, nil), http.StatusNotFound,
		"view.not_found")

	saved := servertest.Read[ops.View](t, mine.Do(http.MethodPut, "/views/"+servertest.ViewID, change))
	require.Equal(t, "kind=code", saved.Query)
	require.Equal(t, "示例-冯九", saved.UserName)
	require.Equal(t, http.StatusUnprocessableEntity, mine.Do(http.MethodPut, "/views/short", change).Code)
	require.Equal(t, http.StatusNoContent, mine.Do(http.MethodDelete, "/views/"+servertest.ViewID, nil).Code)
	require.Empty(t, servertest.Read[[]ops.View](t, mine.Do(http.MethodGet, "/views", nil)))
}

// A change of the list reaches those who watch over it, and nobody else.
func TestStream_Incidents(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	watcher, member := w.Listen("operator", ""), w.Listen("member", "")
	require.Equal(t, ": ok", watcher.First())
	require.Equal(t, ": ok", member.First())
	w.Stuck(ops.Overdue, "XW-CZ", servertest.SampleNumber)
	id, err := w.LastChange(t.Context())
	require.NoError(t, err)
	m := watcher.Next()
	require.Equal(t, "incidents", m.Event)
	require.Equal(t, fmt.Sprint(id), m.Id)
	w.Touch(servertest.SampleNumber)
	require.Equal(t, "change", member.Next().Event, "of the list nothing was said")
	require.Equal(t, "change", watcher.Next().Event)
}

func TestTheIncidentOfADamagedCaseOpens(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	id := w.Stuck(ops.Overdue, "XW-CZ", w.TaskID)
	w.Exec("UPDATE tasks SET body = substr(body, 1, 40)")

	reply := w.As("operator").Do(http.MethodGet, "/incidents/"+id, nil)

	require.Equal(t, http.StatusOK, reply.Code)
	page := servertest.Read[opsapi.IncidentPage](t, reply)
	require.NotEmpty(t, page.Remedies)
	for _, offer := range page.Remedies {
		if _, onCase := offer.Remedy.Action(); onCase {
			require.Contains(t, offer.WhyNot, ops.Unreadable.Title())
		}
	}
}
