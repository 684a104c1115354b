package system

import (
	"net/http"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	_ "modernc.org/sqlite"

	"gongzhi/internal/ops"
	"gongzhi/procedure"
	"gongzhi/procedure/admission"
	"gongzhi/server/admin"
	"gongzhi/server/opsapi"
)

// stuck has the detectors look, and returns what is on the list of a kind.
func (w *town) stuck(t *testing.T, kind ops.Kind) []opsapi.IncidentView {
	t.Helper()
	return w.incidents(t, "kind="+string(kind))
}

// only is the one incident of a kind.
func (w *town) only(t *testing.T, kind ops.Kind) opsapi.IncidentView {
	t.Helper()
	list := w.stuck(t, kind)
	require.Len(t, list, 1)
	return list[0]
}

// waitForIncident waits until there is exactly one incident of a kind, and returns it.
func (w *town) waitForIncident(t *testing.T, kind ops.Kind, within time.Duration) opsapi.IncidentView {
	t.Helper()
	var list []opsapi.IncidentView
	eventually(t, "one incident of the kind "+string(kind), within, func() bool {
		list = w.stuck(t, kind)
		return len(list) == 1
	})
	return list[0]
}

// remedy mends an incident and returns what came of it.
func (w *town) remedy(t *testing.T, i opsapi.IncidentView, order map[string]any) opsapi.RemedyResult {
	t.Helper()
	order["version"] = i.Version
	if order["reason"] == nil {
		order["reason"] = "群众来电"
	}
	var r opsapi.RemedyResult
	got := w.as(t, "ops.bai").post(t, "/incidents/"+i.ID+"/remedies", order, &r)
	require.Equal(t, http.StatusOK, got.Status, "%s", got)
	return r
}

// abandon ends the case of an incident, which takes two people.
func (w *town) abandon(t *testing.T, i opsapi.IncidentView) (r opsapi.RemedyResult) {
	t.Helper()
	proposed := w.remedy(t, i, fields{"remedy": "abandon"})
	require.Empty(t, proposed.Results)
	alone := w.as(t, "ops.bai").do(t, request{
		Method: "POST",
		Path:   "/remedies/" + proposed.Pending + "/confirm",
		Body:   fields{"reason": "同意"},
	})
	require.GreaterOrEqual(t, alone.Status, http.StatusBadRequest, "%s", alone)
	got := w.as(t, "dc.hua").post(t, "/remedies/"+proposed.Pending+"/confirm", fields{"reason": "已核对"}, &r)
	require.Equal(t, http.StatusOK, got.Status, "%s", got)
	return r
}

// TestStuckWorkIsFoundAndMended plays an operator's morning against the program: each trouble is made for real, is seen
// with its sentence, is mended from the list, and is gone.
func TestStuckWorkIsFoundAndMended(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	_, w := startDemo(t, nil, dir)
	number := w.file(t, "tjj.sun", admission.Kind, application("卡住", "0101"))
	review := w.task(t, number, "formal-review", "office.qian")
	require.Empty(t, w.stuck(t, ""))

	// A person is late. Urging does not mend it, and the list says so; extending the period does.
	w.jump(t, review.Due.AddDate(0, 0, 1))
	late := w.only(t, ops.Overdue)
	require.Contains(t, late.Sentence.Text, "区委社会工作部")
	require.Contains(t, late.Sentence.Text, "超期")
	require.Equal(t, number, late.Cases[0].Number)
	require.NotEmpty(t, late.Basis.Text, "the article that is breached")
	r := w.remedy(t, late, map[string]any{"remedy": "urge"})
	require.True(t, r.Results[0].Done, "%+v", r)
	require.False(t, r.Mended)
	require.Equal(t, 1, w.byID(t, number, review.ID).Urged)
	r = w.remedy(t, w.only(t, ops.Overdue), map[string]any{"remedy": "extend", "days": 3, "reason": "系统停机三日"})
	require.True(t, r.Mended, "%+v", r)
	require.Empty(t, w.stuck(t, ""))

	// Nobody can act: the only holder of a post leaves it. Whoever is given the task can.
	w.answer(t, "office.qian", number, "formal-review", procedure.Accept, "")
	w.answer(t, "jd01.jin", number, "street-hearing", procedure.Agree, "")
	hearing := w.task(t, number, "community-hearing", "sq0101.tao")
	var people []admin.Person
	w.as(t, "admin.shui").get(t, "/units/0101/people", &people)
	n := slices.IndexFunc(people, func(u admin.Person) bool { return u.User == "sq0101.tao" })
	require.GreaterOrEqual(t, n, 0)
	gone := w.as(t, "admin.shui").do(t, request{Method: "DELETE", Path: "/posts/" + people[n].Posts[0].ID})
	require.Less(t, gone.Status, 300, "%s", gone)
	empty := w.only(t, ops.Unmanned)
	require.Contains(t, empty.Sentence.Text, "无人可办")
	r = w.remedy(t, empty, map[string]any{"remedy": "reassign", "target": to("sq0101.jing", "0101")})
	require.True(t, r.Mended, "%+v", r)
	require.Equal(t, "sq0101.jing", w.byID(t, number, hearing.ID).Holder.User)

	// Engine and record disagree: the row that the pages read is lost. The record itself is whole.
	before := w.look(t, number)
	execOn(t, filepath.Join(dir, "gongzhi.db"), "DELETE FROM cases WHERE number = ?", number)
	lost := w.waitForIncident(t, ops.Disagree, settleLimit) // what the engine lists may be a little behind
	require.Contains(t, lost.Sentence.Text, "记录显示无此办件")
	r = w.remedy(t, lost, map[string]any{"remedy": "reconcile", "cases": []string{number}})
	require.True(t, r.Results[0].Done, "%+v", r)
	require.Equal(t, before.Case.Title, w.look(t, number).Case.Title)
}

// TestACaseThatTheEngineHasEnded: somebody ends a workflow beside us, with the engine's own tools. The list says so,
// and after reconciling the case goes on.
func TestACaseThatTheEngineHasEnded(t *testing.T) {
	t.Parallel()
	c := newCluster(t, sweepsNamespace())
	c.worker(t)
	w := newTown(c.server(t).url, c.password)
	number := w.file(t, "tjj.sun", admission.Kind, soon("被结束"))
	w.task(t, number, "formal-review", "office.qian")
	direct := dialEngine(t, c.engine)
	require.NoError(t, direct.TerminateWorkflow(t.Context(), procedure.WorkflowID(number), "", "beside the platform"))

	lost := w.waitForIncident(t, ops.Disagree, 2*settleLimit)
	require.Contains(t, lost.Sentence.Text, "引擎显示已被强制结束")
	before := w.events(t, number)
	r := w.remedy(t, lost, map[string]any{"remedy": "reconcile"})
	require.True(t, r.Results[0].Done, "%+v", r)
	require.Equal(t, before, w.events(t, number))
	w.answer(t, "office.qian", number, "formal-review", procedure.Accept, "")
	w.task(t, number, "street-hearing", "jd01.jin")
	w.requireWhole(t, number)
}
