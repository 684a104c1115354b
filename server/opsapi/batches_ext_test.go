package opsapi_test

import (
	"errors"
	"fmt"
	"net/http"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/notify"
	"gongzhi/internal/ops"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/opsapi"
	"gongzhi/server/rest"
	"gongzhi/server/servertest"
)

// addCases puts cases into the world, each with a task at the same bureau. It returns the tasks as a batch lists
// them: newest first.
func addCases(w *servertest.World, n int) (tasks []string) {
	for i := range n {
		c := servertest.SampleCase()
		c.Title = fmt.Sprintf("第 %d 件", i+1)
		tasks = append(tasks, w.OpenTask(w.FileCase(c), servertest.SampleTask()))
	}
	slices.Reverse(tasks)
	return tasks
}

func itemsOf(w *servertest.World, c *servertest.Client, b opsapi.BatchView) []ops.BatchItem {
	w.T.Helper()
	return servertest.Read[record.Page[ops.BatchItem]](w.T, c.Do(http.MethodGet, "/batches/"+b.ID+"/items", nil)).Items
}

// carry carries out a batch until nothing is left to be done at once.
func carry(w *servertest.World, b opsapi.BatchView) {
	w.T.Helper()
	for range 100 {
		more, after, err := w.App.Ops.RunItems(w.T.Context(), b.ID, 2, func() bool { return true })
		require.NoError(w.T, err)
		if !more || after > 0 {
			return
		}
	}
	w.T.Fatal("the batch does not end")
}

const urgeAll = `{"cases":{"kind":"admission"},"remedy":"urge","reason":"群众来电"}`

// The cases are chosen once; what would happen to each is said, and nothing is done before somebody says so. What is
// done is the operator's own action on each case, once.
func TestBatch_DryRunThenRun(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	tasks := addCases(w, 3)
	w.AgreeTask(w.TaskID, "member") // the sample case waits for nobody
	c := w.As("operator")
	b := w.Make(c, urgeAll)
	require.Equal(t, ops.BatchCounts{Total: 4, Planned: 3, Skipped: 1}, b.Counts)
	require.Equal(t, "未办结的办件，社区工作准入", b.Chosen)
	require.Equal(t, opsapi.BatchRights{Run: true}, b.May)
	require.Empty(t, w.Commands(), "nothing is done yet")
	items := itemsOf(w, c, b)
	require.Equal(t, "本办件当前无待办，无法「催办」。", items[3].Plan)
	require.Equal(t, ops.ItemSkipped, items[3].State)
	require.Equal(t, "催办：「会审」，现由区财政局（联审成员）办理。", items[0].Plan)
	require.Equal(t, tasks[0], items[0].Task)

	addCases(w, 5) // what comes later does not belong to it
	b = w.Decide(c, b, "run")
	require.Equal(t, ops.BatchRunning, b.State)
	require.Equal(t, opsapi.BatchRights{Stop: true}, b.May)
	require.Equal(t, []string{b.ID}, w.Inspector.Started)
	carry(w, b)
	b = servertest.Read[opsapi.BatchView](t, c.Do(http.MethodGet, "/batches/"+b.ID, nil))
	require.Equal(t, ops.BatchDone, b.State)
	require.Equal(t, ops.BatchCounts{Total: 4, Done: 3, Skipped: 1}, b.Counts)
	require.Len(t, w.Sent, 3)
	for i, sent := range w.Sent {
		require.Equal(t, procedure.ActUrge, sent.Action)
		require.Equal(t, tasks[i], sent.Task)
		require.Equal(t, "operator", sent.Actor.User)
		require.Equal(t, procedure.Operator, sent.Actor.Role)
		require.Equal(t, "群众来电", sent.Opinion)
	}
	require.Zero(t, w.Rows("drafts"))
	carry(w, b)
	require.Len(t, w.Sent, 3, "what is done is not done again")
	require.Len(t,
		servertest.Read[record.Page[opsapi.BatchView]](t, w.As("auditor").Do(http.MethodGet, "/batches", nil)).Items, 1)
	require.Empty(t, servertest.Read[record.Page[opsapi.BatchView]](t,
		c.Do(http.MethodGet, "/batches?limit=1", nil)).Items[0].History[0].Incident)
}

// What cannot be undone waits for another person than the one who made it and the one who runs it.
func TestBatch_SecondPerson(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	first, second := w.As("operator"), w.As("inspector")
	b := w.Make(first, `{"cases":{"kind":"admission"},"remedy":"terminate","reason":"区划调整。"}`)
	require.True(t, b.Second)
	require.Equal(t, opsapi.BatchRights{}, b.May)

	at := "/batches/" + b.ID
	servertest.RefusedWith(t, first.Do(http.MethodPost, at+"/run", `{"version":1}`), http.StatusConflict,
		ops.CodeBatchUnconfirmed)
	servertest.RefusedWith(t, first.Do(http.MethodPost, at+"/confirm", `{"version":1,"reason":"同意"}`),
		http.StatusConflict, ops.CodeBatchSame)
	require.Equal(t, http.StatusUnprocessableEntity, second.Do(http.MethodPost, at+"/confirm", `{"version":1}`).Code,
		"a reason is compulsory")

	seen := servertest.Read[opsapi.BatchView](t, second.Do(http.MethodGet, at, nil))
	require.Equal(t, opsapi.BatchRights{Confirm: true}, seen.May)
	b = servertest.Read[opsapi.BatchView](t,
		second.Do(http.MethodPost, at+"/confirm", `{"version":1,"reason":"文件已核对"}`))
	require.Equal(t, "示例-郭三", b.ConfirmerName)
	require.Equal(t, http.StatusForbidden, second.Do(http.MethodPost, at+"/run", `{"version":2}`).Code)

	servertest.RefusedWith(t, w.As("inspector").Do(http.MethodPost, at+"/confirm", `{"version":2,"reason":"同意"}`),
		http.StatusConflict, ops.CodeBatchState)
	require.Empty(t, w.Commands())
	carry(w, w.Decide(first, b, "run"))
	require.Len(t, w.Sent, 1)
	require.Equal(t, "区划调整（示例-郭三复核）", w.Sent[0].Opinion)
	require.Equal(t, "operator", w.Sent[0].Actor.User)
}

func TestBatch_Incidents(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	tasks := addCases(w, 2)
	w.Stuck(ops.Overdue, "XW-CZ", tasks...)
	again := w.Stuck(ops.Overdue, "XW-CZ", tasks[1])
	w.Stuck(ops.Overdue, "HC", "XW-ZR-2026-014")
	c := w.As("operator")
	b := w.Make(c, `{"incidents":{"kind":"overdue","unit":"XW-CZ"},"remedy":"escalate","reason":"久未办"}`)
	require.Equal(t, ops.BatchCounts{Total: 2, Planned: 2}, b.Counts, "each once, and nothing of another district")
	require.Equal(t, "卡点：超期未办，区财政局", b.Chosen)
	b = w.Make(c, `{"incidents":{"kind":"overdue","id":"`+again+`"},"remedy":"urge","reason":"久未办"}`)
	require.Equal(t, 1, b.Counts.Total)

	// What works on the machine is done in the name of the operator, under one id for each case.
	w.Stuck(ops.Disagree, "", "XW-ZR-2026-101", "XW-ZR-2026-102")
	carry(w, w.Decide(c, w.Make(c, `{"incidents":{"kind":"disagree"},"remedy":"reconcile","reason":"校正"}`), "run"))
	require.Equal(t, []string{
		"reconcile XW-ZR-2026-101 operator 校正",
		"reconcile XW-ZR-2026-102 operator 校正",
	}, w.Inspector.Done)
	w.Stuck(ops.Retrying, "", "XW-ZR-2026-101")
	b = w.Make(c, `{"incidents":{"kind":"retrying"},"remedy":"retry","reason":"磁盘已清理"}`)
	require.Contains(t, itemsOf(w, c, b)[0].Plan, "可能已恢复")
	servertest.RefusedWith(t, c.Do(http.MethodPost, "/batches/"+b.ID+"/run", `{"version":1}`), http.StatusConflict,
		ops.CodeBatchNothing)

	// A fault of the machine is a result of its case, and says nothing of what is inside.
	b = w.Decide(c, w.Make(c, `{"incidents":{"kind":"disagree"},"remedy":"reconcile","reason":"校正"}`), "run")
	w.Inspector.Refuse = errors.New("the engine does not answer")
	carry(w, b)
	it := itemsOf(w, c, b)[0]
	require.Equal(t, ops.ItemFailed, it.State)
	require.NotContains(t, it.Text, "engine")
}

// What did not arrive is sent again, case by case: how much that is, is said before; where nothing is left to
// send, nothing is done.
func TestBatch_Redeliver(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	addCases(w, 2)
	w.Stuck(ops.Undelivered, "XW-CZ", "XW-ZR-2026-014", "XW-ZR-2026-101", "XW-ZR-2026-102")
	w.Chooses("member", notify.SMS) // which does not arrive
	w.Urged("member", "XW-ZR-2026-014", "one")
	w.Urged("member", "XW-ZR-2026-014", "two")
	w.Urged("member", "XW-ZR-2026-101", "three")
	w.Urged("colleague", "XW-ZR-2026-102", "four")
	queued := func(number string) int {
		return w.Number("SELECT count(*) FROM deliveries WHERE state = 'queued' AND case_number = '" + number + "'")
	}
	c := w.As("operator")
	b := w.Make(c, `{"incidents":{"kind":"undelivered"},"remedy":"redeliver","reason":"号码已更正"}`)
	require.Equal(t, ops.BatchCounts{Total: 3, Planned: 2, Skipped: 1}, b.Counts)
	items := itemsOf(w, c, b)
	require.Equal(t, "重新发送：未送达的通知 2 条。", items[0].Plan)
	require.Equal(t, "重新发送：未送达的通知 1 条。", items[1].Plan)
	require.Equal(t, "本办件暂无待重发的通知，可能已由他人重发。", items[2].Plan)
	require.Zero(t, queued("XW-ZR-2026-014"), "it was a dry run")

	// somebody else was first
	w.Exec("UPDATE deliveries SET state = 'queued' WHERE state = 'failed' AND case_number = 'XW-ZR-2026-101'")
	carry(w, w.Decide(c, b, "run"))
	items = itemsOf(w, c, b)
	require.Equal(t, 2, queued("XW-ZR-2026-014"))
	require.Equal(t, "已重新发送。", items[0].Text)
	require.Equal(t, ops.ItemSkipped, items[1].State)
	servertest.RefusedWith(t, c.Do(http.MethodPost, "/batches", `{"cases":{},"remedy":"redeliver","reason":"x"}`),
		http.StatusUnprocessableEntity, "remedy.machine")
}

func TestBatch_Refusals(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	late := w.Stuck(ops.Overdue, "XW-CZ", "XW-ZR-2026-014")
	c := w.As("operator")
	for body, code := range map[string]string{
		`{"remedy":"urge","reason":"x"}`:                                                              "batch.choice",
		`{"cases":{},"incidents":{"kind":"overdue"},"remedy":"urge","reason":"x"}`:                    "batch.choice",
		`{"cases":{},"remedy":"urge"}`:                                                                "input.invalid",
		`{"cases":{},"remedy":"send_back","reason":"x"}`:                                              "input.invalid",
		`{"cases":{},"remedy":"retry","reason":"x"}`:                                                  "remedy.machine",
		`{"incidents":{"kind":"overdue"},"remedy":"reconcile","reason":"x"}`:                          "remedy.kind",
		`{"cases":{},"remedy":"reassign","reason":"x"}`:                                               "target.choice",
		`{"cases":{},"remedy":"reassign","reason":"x","target":{"unit":"nowhere","role":"operator"}}`: "target.unit",
		`{"cases":{},"remedy":"urge","reason":"x","target":{"unit":"XW","role":"operator"}}`:          "target.unexpected",
		`{"cases":{},"remedy":"urge","reason":"x","days":3}`:                                          "extend.unexpected",
		`{"cases":{},"remedy":"extend","reason":"x"}`:                                                 "extend.days",
		`{"cases":{"stage":"nowhere"},"remedy":"urge","reason":"x"}`:                                  "batch.empty",
		`{"incidents":{"kind":"silent","id":"` + late + `"},"remedy":"urge","reason":"x"}`:            "batch.kind",
		`{"incidents":{"kind":"overdue","id":"foreign"},"remedy":"urge","reason":"x"}`:                "incident.not_found",
	} {
		r := c.Do(http.MethodPost, "/batches", body)
		require.GreaterOrEqual(t, r.Code, 400, body)
		require.Equal(t, code, servertest.Read[rest.Problem](t, r).Code, body)
	}
	require.Zero(t, w.Rows("batches"))
	servertest.RefusedWith(t, w.As("auditor").Do(http.MethodGet, "/batches/none", nil), http.StatusNotFound,
		"batch.not_found")
	servertest.RefusedWith(t, c.Do(http.MethodGet, "/batches/none/items", nil), http.StatusNotFound, "batch.not_found")

	// Another district's batch is not there.
	w.StockBatches()
	require.Equal(t, http.StatusOK, c.Do(http.MethodGet, "/batches/b1", nil).Code)
	w.Exec("UPDATE batches SET area = '/YT/HC/' WHERE id = 'b1'")
	servertest.RefusedWith(t, c.Do(http.MethodGet, "/batches/b1", nil), http.StatusNotFound, "batch.not_found")
}

// Only the remedies listed for batches are accepted.
func TestBatch_Remedies(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	c := w.As("operator")

	offered := func(query string) (list []ops.Remedy) {
		for _, o := range servertest.Read[[]opsapi.RemedyAction](
			t, c.Do(http.MethodGet, "/batches/remedies"+query, nil),
		) {
			require.True(t, o.Allowed)
			list = append(list, o.Remedy)
		}
		return list
	}
	require.NotContains(t, offered(""), ops.Retry)
	require.Contains(t, offered(""), ops.Terminate)
	require.Equal(t, []ops.Remedy{ops.Retry, ops.Hold}, offered("?kind=retrying"))
	require.NotContains(t, offered("?kind=overdue"), ops.SendBack)
	for _, k := range ops.Kinds() {
		for _, remedy := range opsapi.Batched(k) {
			require.Contains(t, k.Remedies(), remedy)
		}
	}
}

func TestBatch_ThePreviewSaysWhoGetsTheTaskAndWithWhatDeadline(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	c := w.As("operator")
	plan := func(order string) string {
		return itemsOf(w, c, w.Make(c, `{"cases":{},"reason":"x",`+order+`}`))[0].Plan
	}
	holder := servertest.SampleTask().Holder
	reassign := fmt.Sprintf(`"remedy":"reassign","target":{"unit":%q,"role":%q}`, holder.Unit, procedure.DepartmentHead)

	require.Contains(t, plan(reassign), "改派，转交 ")
	require.NotContains(t, plan(reassign), "下一个工作日")

	w.Now = w.Now.AddDate(0, 2, 0)
	c = w.As("operator")
	require.Contains(t, plan(reassign), "接收人的期限为下一个工作日")
	require.Contains(t, plan(`"remedy":"escalate"`), "上报上级，发给 ")
	require.NotContains(t, plan(`"remedy":"escalate"`), "（）")
}
