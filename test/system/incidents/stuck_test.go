package incidents

import (
	"path/filepath"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/ops"
	"gongzhi/internal/procedure"
	"gongzhi/server/admin"
	"gongzhi/test/system/systemtest"
)

// TestStuckWorkIsFoundAndMended plays an operator's morning against the program: each trouble is made for real, is seen
// with its sentence, is mended from the list, and is gone.
func TestStuckWorkIsFoundAndMended(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	_, w := systemtest.StartDemo(t, nil, dir)
	number := w.File(t, "tjj.sun", admission.Kind, systemtest.Application("卡住", "0101"))
	review := w.Task(t, number, "formal-review", "office.qian")
	require.Empty(t, w.Stuck(t, ""))

	// A person is late. Urging does not mend it, and the list says so; extending the period does.
	w.Jump(t, review.Due.AddDate(0, 0, 1))
	late := w.OnlyIncident(t, ops.Overdue)
	require.Contains(t, late.Sentence.Text, "区委社会工作部")
	require.Contains(t, late.Sentence.Text, "超期")
	require.Equal(t, number, late.Cases[0].Number)
	require.NotEmpty(t, late.Basis.Text, "the article that is breached")
	r := w.Remedy(t, late, map[string]any{"remedy": "urge"})
	require.True(t, r.Results[0].Done, "%+v", r)
	require.False(t, r.Mended)
	require.Equal(t, 1, w.TaskByID(t, number, review.ID).Urged)
	r = w.Remedy(t, w.OnlyIncident(t, ops.Overdue), map[string]any{"remedy": "extend", "days": 3, "reason": "系统停机三日"})
	require.True(t, r.Mended, "%+v", r)
	require.Empty(t, w.Stuck(t, ""))

	// Nobody can act: the only holder of a post leaves it, and so has the head. Whoever is given the task can.
	w.Answer(t, "office.qian", number, "formal-review", procedure.Accept, "")
	w.Answer(t, "jd01.jin", number, "street-hearing", procedure.Agree, "")
	hearing := w.Task(t, number, "community-hearing", "sq0101.tao")
	var people []admin.Person
	w.As(t, "admin.shui").Get(t, "/units/0101/people", &people)
	for _, login := range []string{"sq0101.jing", "sq0101.tao"} {
		n := slices.IndexFunc(people, func(u admin.Person) bool { return u.User == login })
		require.GreaterOrEqual(t, n, 0)
		gone := w.As(t, "admin.shui").Do(t, request{Method: "DELETE", Path: "/posts/" + people[n].Posts[0].ID})
		require.Less(t, gone.Status, 300, "%s", gone)
	}
	empty := w.OnlyIncident(t, ops.Unmanned)
	require.Contains(t, empty.Sentence.Text, "无人可办")
	target := systemtest.Recipient("sq0101.zhong", "0101")
	r = w.Remedy(t, empty, map[string]any{"remedy": "reassign", "target": target})
	require.True(t, r.Mended, "%+v", r)
	require.Equal(t, "sq0101.zhong", w.TaskByID(t, number, hearing.ID).Holder.User)

	// Engine and record disagree: the row that the pages read is lost. The record itself is whole.
	before := w.Look(t, number)
	systemtest.ExecOn(t, filepath.Join(dir, "gongzhi.db"), "DELETE FROM cases WHERE number = ?", number)
	lost := w.WaitForIncident(t, ops.Disagree, systemtest.SettleLimit) // what the engine lists may be a little behind
	require.Contains(t, lost.Sentence.Text, "记录显示无此办件")
	r = w.Remedy(t, lost, map[string]any{"remedy": "reconcile", "cases": []string{number}})
	require.True(t, r.Results[0].Done, "%+v", r)
	require.Equal(t, before.Case.Title, w.Look(t, number).Case.Title)
}

// TestACaseThatTheEngineHasEnded: somebody ends a workflow beside us, with the engine's own tools. The list says so,
// and after reconciling the case goes on.
func TestACaseThatTheEngineHasEnded(t *testing.T) {
	t.Parallel()
	c := systemtest.NewCluster(t, systemtest.SweepsNamespace())
	c.Worker(t)
	w := systemtest.NewTown(c.Server(t).URL, c.Password)
	number := w.File(t, "tjj.sun", admission.Kind, systemtest.Soon("被结束"))
	w.Task(t, number, "formal-review", "office.qian")
	direct := systemtest.DialEngine(t, c.Engine)
	require.NoError(t, direct.TerminateWorkflow(t.Context(), procedure.WorkflowID(number), "", "beside the platform"))

	lost := w.WaitForIncident(t, ops.Disagree, 2*systemtest.SettleLimit)
	require.Contains(t, lost.Sentence.Text, "引擎显示已被强制结束")
	before := w.Events(t, number)
	r := w.Remedy(t, lost, map[string]any{"remedy": "reconcile"})
	require.True(t, r.Results[0].Done, "%+v", r)
	require.Equal(t, before, w.Events(t, number))
	w.Answer(t, "office.qian", number, "formal-review", procedure.Accept, "")
	w.Task(t, number, "street-hearing", "jd01.jin")
	w.RequireWhole(t, number)
}
