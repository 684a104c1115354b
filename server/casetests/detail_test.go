package casetests

import (
	"fmt"
	"net/http"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/servertest"
)

// TestCasePage reads the page of a case: the sentence, every action with its reason, and lists that are never null.
func TestCasePage(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	w.Stock()
	r := w.As("office").Do(http.MethodGet, "/cases/XW-ZR-2026-014", nil)
	require.Equal(t, 200, r.Code, r.Body.String())
	require.NotContains(t, r.Body.String(), `":null`)
	d := servertest.Read[cases.CaseDetail](t, r)
	require.Equal(t, "当前等待 区财政局 填报会审意见，9月23日（周三） 前，剩余 2 个工作日。", d.Sentence.Text)
	require.False(t, d.Tasks[1].My)
	require.Empty(t, d.Deadlines[0].Deadline.Deadline.Ledger)
	for _, a := range d.Actions {
		require.Equal(t, a.Allowed, a.WhyNot == "", "%+v", a)
	}
	i := slices.IndexFunc(d.Actions, func(a cases.ActionView) bool { return a.Answer == procedure.Agree })
	require.Equal(t, "本待办由区财政局的联审成员办理，您不是办理人。", d.Actions[i].WhyNot)

	ledger := servertest.Read[record.Deadline](t,
		w.As("office").Do(http.MethodGet, "/cases/XW-ZR-2026-014/deadlines/approval", nil))
	require.Equal(t, "2026-09-28", ledger.Deadline.Day.String())
	require.NotEmpty(t, ledger.Deadline.Ledger)
	named := servertest.ApprovalClock(t)
	named.Deadline.Rule = calendar.Rule{} // its day was named, not counted
	w.Record(servertest.SampleNumber, procedure.ClockRedated, named)
	ledger = servertest.Read[record.Deadline](t,
		w.As("office").Do(http.MethodGet, "/cases/XW-ZR-2026-014/deadlines/approval", nil))
	require.Equal(t, "2026-09-28", ledger.Deadline.Day.String())
	require.Empty(t, ledger.Deadline.Ledger)
	servertest.RefusedWith(t, w.As("office").Do(http.MethodGet, "/cases/XW-ZR-2026-014/deadlines/none", nil), 404,
		"deadline.not_found")

	rows := servertest.Read[record.Page[cases.TaskRow]](t, w.As("member").Do(http.MethodGet, "/tasks", nil))
	require.Len(t, rows.Items, 1)
	require.True(t, rows.Items[0].Task.My)
	require.Equal(t, "同意", rows.Items[0].Actions[0].Label)
	require.True(t, rows.Items[0].Actions[0].Main)
}

func TestVerifyAndEvents(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	verify := func() cases.Verification {
		return servertest.Read[cases.Verification](t,
			w.As("auditor").Do(http.MethodGet, "/cases/XW-ZR-2026-014/verify", nil))
	}
	w.CopyToStreet()
	events, err := w.Events(t.Context(), servertest.SampleNumber, 0, 0)
	require.NoError(t, err)
	good := verify()
	require.True(t, good.OK)
	require.EqualValues(t, len(events), good.Events)
	w.Exec("UPDATE events SET note = '改过' WHERE seq = 2")
	bad := verify()
	require.False(t, bad.OK)
	require.Equal(t, []cases.Broken{{Seq: 2, Why: "内容与摘要不符，记录被改动过"}}, bad.Broken)
	events[1].Note = "改过"
	w.Exec("UPDATE events SET hash = ? WHERE seq = 2", events[1].Sum())
	require.Equal(t, []cases.Broken{{Seq: 3, Why: "与上一项记录的摘要不符"}}, verify().Broken)

	w.Record(servertest.SampleNumber, procedure.TaskRead, procedure.Tasked{Task: servertest.CopyID})
	w.Record(servertest.SampleNumber, procedure.TaskReminded, procedure.Reminded{
		Task: w.TaskID,
		Rung: procedure.RungYellow,
	})
	later := fmt.Sprint("/cases/XW-ZR-2026-014/events?after_seq=", len(events))
	lines := servertest.Read[[]cases.EventView](t, w.As("auditor").Do(http.MethodGet, later, nil))
	require.Len(t, lines, 2)
	require.Equal(t, "系统已阅。", lines[0].Text)
	require.Empty(t, lines[0].About, "a copy is no task")
	require.Equal(t, "区财政局「会审」", lines[1].About)
}
