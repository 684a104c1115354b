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
	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/server/opsapi"
	"gongzhi/server/rest"
	"gongzhi/server/servertest"
)

// addCases puts cases into the world, each with a task at the same bureau.
func addCases(w *servertest.World, n int) (tasks []string) {
	for i := range n {
		number := fmt.Sprintf("XW-ZR-2026-%03d", 101+i)
		first := w.CaseRows["XW-ZR-2026-014"]
		first.Number, first.Title = number, fmt.Sprintf("第 %d 件", i+1)
		w.CaseRows[number], w.Paths[number] = first, "/YT/XW/XW-TJ/"
		t := w.TaskRows[1]
		t.ID, t.Case = number+".2", number
		w.TaskRows = append(w.TaskRows, t)
		tasks = append(tasks, t.ID)
	}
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

// The cases are chosen once; what would happen to each is said, and nothing is done before somebody says so. What is done is the
// operator's own action on each case, once.
func TestBatch_DryRunThenRun(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	tasks := addCases(w, 3)
	w.CaseRows["XW-ZR-2026-014"] = record.Case{Number: "XW-ZR-2026-014", Kind: "admission", Title: "无人等待", State: procedure.Running}
	w.TaskRows = slices.DeleteFunc(w.TaskRows, func(t record.Task) bool { return t.ID == w.TaskID })
	c := w.As("operator")
	b := w.Make(c, urgeAll)
	require.Equal(t, ops.BatchCounts{Total: 4, Planned: 3, Skipped: 1}, b.Counts)
	require.Equal(t, "未办结的办件，社区工作准入", b.Chosen)
	require.Equal(t, opsapi.BatchRights{Run: true}, b.May)
	require.Empty(t, w.Commands, "nothing is done yet")
	items := itemsOf(w, c, b)
	require.Equal(t, "这件办件没有正在等待的待办，不能「催办」。", items[0].Plan)
	require.Equal(t, ops.ItemSkipped, items[0].State)
	require.Equal(t, "催办：「会审」，现由区财政局联审成员办理。", items[1].Plan)
	require.Equal(t, tasks[0], items[1].Task)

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
	require.Len(t, servertest.Read[record.Page[opsapi.BatchView]](t, w.As("auditor").Do(http.MethodGet, "/batches", nil)).Items, 1)
	require.Empty(t, servertest.Read[record.Page[opsapi.BatchView]](t, c.Do(http.MethodGet, "/batches?limit=1", nil)).Items[0].History[0].Incident)
}

// A case that has moved on, or cannot be done any more, is skipped with the sentence of its own refusal, and leaves no draft behind.
func TestBatch_MovedOn(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	tasks := addCases(w, 4)
	w.TaskRows = slices.DeleteFunc(w.TaskRows, func(t record.Task) bool { return t.ID == w.TaskID })
	delete(w.CaseRows, "XW-ZR-2026-014")
	c := w.As("operator")
	b := w.Decide(c, w.Make(c, urgeAll), "run")
	for i := range w.TaskRows {
		if w.TaskRows[i].ID == tasks[0] {
			w.TaskRows[i].State, w.TaskRows[i].ActorName, w.TaskRows[i].Label = record.TaskDone, "示例-李四", "同意"
		}
	}
	refused := procedure.Errorf(procedure.Conflict, "task.closed", "刚刚办结")
	w.OnSend = func(c record.Command) (procedure.Receipt, error) {
		if c.Task == tasks[1] {
			return procedure.Receipt{}, refused
		}
		return procedure.Receipt{}, nil
	}
	delete(w.Paths, "XW-ZR-2026-103") // out of sight
	w.TaskRows = slices.DeleteFunc(w.TaskRows, func(t record.Task) bool { return t.ID == tasks[2] })
	carry(w, b)
	items := itemsOf(w, c, b)
	require.Equal(t, []ops.ItemState{ops.ItemSkipped, ops.ItemSkipped, ops.ItemSkipped, ops.ItemDone},
		[]ops.ItemState{items[0].State, items[1].State, items[2].State, items[3].State})
	for _, it := range items {
		require.NotEmpty(t, it.Text)
		require.Equal(t, procedure.FullStop(it.Text), it.Text)
	}
	require.Equal(t, "刚刚办结。", items[1].Text)
	require.Equal(t, record.CommandRefused, w.Commands[w.Sent[0].ID].State)
	require.Zero(t, w.Rows("drafts"))

	// Of a case as a whole: the tasks that were open are not those that are open now.
	body := `{"cases":{"text":"第"},"remedy":"copy","reason":"请协调","target":{"unit":"XW-01","role":"street.office"}}`
	b = w.Decide(c, w.Make(c, body), "run")
	for i := range w.TaskRows {
		if w.TaskRows[i].ID == tasks[3] {
			w.TaskRows[i].State = record.TaskDone
		}
	}
	carry(w, b)
	items = itemsOf(w, c, b)
	require.Contains(t, items[len(items)-1].Text, "有了新的进展")
	require.Equal(t, ops.ItemDone, items[0].State, "the control: what has not moved is done")
}

// A case that does not answer holds up no other; it is asked again under the same id until its fate is known.
func TestBatch_NoAnswer(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	addCases(w, 2)
	c := w.As("operator")
	b := w.Decide(c, w.Make(c, urgeAll), "run")
	silent := "XW-ZR-2026-101"
	w.OnSend = func(c record.Command) (procedure.Receipt, error) {
		if c.Case == silent {
			return procedure.Receipt{}, errors.New("no answer")
		}
		return procedure.Receipt{}, nil
	}
	carry(w, b)
	require.Equal(t, 1, servertest.Read[opsapi.BatchView](t, c.Do(http.MethodGet, "/batches/"+b.ID, nil)).Counts.Sent)
	carry(w, b)
	carry(w, b)
	now := servertest.Read[opsapi.BatchView](t, c.Do(http.MethodGet, "/batches/"+b.ID, nil))
	require.Equal(t, ops.BatchCounts{Total: 3, Sent: 1, Done: 2}, now.Counts)
	require.Equal(t, ops.BatchRunning, now.State, "it does not end before each has its result")
	silent = ""
	carry(w, b)
	now = servertest.Read[opsapi.BatchView](t, c.Do(http.MethodGet, "/batches/"+b.ID, nil))
	require.Equal(t, ops.BatchCounts{Total: 3, Done: 3}, now.Counts)
	require.Equal(t, ops.BatchDone, now.State)
	require.Len(t, w.Commands, 3, "one command a case, however often it was sent")
}

// Whoever died after the command and before its result is found again by the id of the command: it is not done again, and it is not
// taken for one that cannot be done any more.
func TestBatch_DiedBetween(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	c := w.As("operator")
	b := w.Decide(c, w.Make(c, urgeAll), "run")
	carry(w, b)
	require.Len(t, w.Sent, 1)
	w.Exec("UPDATE batch_items SET state = 'planned'")
	w.Exec("UPDATE batches SET state = 'running', body = json_set(body, '$.state', 'running')")
	for i := range w.TaskRows {
		w.TaskRows[i].State = record.TaskDone
	}
	carry(w, b)
	require.Equal(t, ops.ItemDone, itemsOf(w, c, b)[0].State)
	require.Len(t, w.Sent, 1)
}

// Stop lets nothing else begin; resume goes on with what is left, in the name of whoever resumes it.
func TestBatch_StopResume(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	addCases(w, 4)
	c := w.As("operator")
	b := w.Decide(c, w.Make(c, urgeAll), "run")
	more, _, err := w.App.Ops.RunItems(t.Context(), b.ID, 2, func() bool { return true })
	require.NoError(t, err)
	require.True(t, more)
	stopped := w.Decide(c, b, "stop")
	carry(w, b)
	require.Len(t, w.Sent, 2)
	servertest.RefusedWith(t, c.Do(http.MethodPost, "/batches/"+b.ID+"/run", fmt.Sprintf(`{"version":%d}`, stopped.Version)), http.StatusConflict, ops.CodeBatchState)
	p := servertest.RefusedWith(t, c.Do(http.MethodPost, "/batches/"+b.ID+"/resume", `{"version":1}`), http.StatusConflict, ops.CodeBatchStale)
	require.Contains(t, p.Detail, "示例-冯九已先一步在9月21日（周一） 10:00停止了执行")

	w.Hires("second", "示例-又一", "XW", procedure.Operator)
	b = w.Decide(w.As("second"), stopped, "resume")
	require.Equal(t, "示例-又一", b.RunnerName)
	carry(w, b)
	require.Len(t, w.Sent, 5)
	require.Equal(t, "second", w.Sent[4].Actor.User)
	require.Equal(t, "operator", w.Sent[0].Actor.User)
	var what []string
	for _, e := range servertest.Read[opsapi.BatchView](t, c.Do(http.MethodGet, "/batches/"+b.ID, nil)).History {
		what = append(what, e.What)
	}
	require.Equal(t, []string{ops.BatchMade, ops.BatchRun, ops.BatchStop, ops.BatchResume, ops.BatchEnd}, what)
}

// Whoever has lost the post does nothing any more: the batch stops, and says why.
func TestBatch_RunnerGone(t *testing.T) {
	t.Parallel()
	for name, lose := range map[string]func(w *servertest.World){
		"disabled": func(w *servertest.World) { w.Shuts("operator") },
		"no post":  func(w *servertest.World) { w.Leaves("operator") },
		"another role": func(w *servertest.World) {
			require.NoError(t, w.SavePost(t.Context(), servertest.Post("operator", "XW", procedure.Auditor)))
		},
	} {
		w := servertest.New(t)
		c := w.As("operator")
		b := w.Decide(c, w.Make(c, urgeAll), "run")
		lose(w)
		w.App.Access.Forget()
		carry(w, b)
		require.Empty(t, w.Sent, name)
		now := servertest.Read[opsapi.BatchView](t, w.As("auditor").Do(http.MethodGet, "/batches/"+b.ID, nil))
		require.Equal(t, ops.BatchStopped, now.State, name)
		require.Contains(t, now.Why, "已不在原岗位", name)
	}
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
	servertest.RefusedWith(t, first.Do(http.MethodPost, at+"/run", `{"version":1}`), http.StatusConflict, ops.CodeBatchUnconfirmed)
	servertest.RefusedWith(t, first.Do(http.MethodPost, at+"/confirm", `{"version":1,"reason":"同意"}`), http.StatusConflict, ops.CodeBatchSame)
	require.Equal(t, http.StatusUnprocessableEntity, second.Do(http.MethodPost, at+"/confirm", `{"version":1}`).Code, "a reason is compulsory")
	seen := servertest.Read[opsapi.BatchView](t, second.Do(http.MethodGet, at, nil))
	require.Equal(t, opsapi.BatchRights{Confirm: true}, seen.May)
	b = servertest.Read[opsapi.BatchView](t, second.Do(http.MethodPost, at+"/confirm", `{"version":1,"reason":"文件已核对"}`))
	require.Equal(t, "示例-郭三", b.ConfirmerName)
	require.Equal(t, http.StatusForbidden, second.Do(http.MethodPost, at+"/run", `{"version":2}`).Code)
	servertest.RefusedWith(t, w.As("inspector").Do(http.MethodPost, at+"/confirm", `{"version":2,"reason":"同意"}`), http.StatusConflict, ops.CodeBatchState)
	require.Empty(t, w.Commands)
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
	require.Equal(t, "卡住的事：超期未办，区财政局", b.Chosen)
	b = w.Make(c, `{"incidents":{"kind":"overdue","id":"`+again+`"},"remedy":"urge","reason":"久未办"}`)
	require.Equal(t, 1, b.Counts.Total)

	// What works on the machine is done in the name of the operator, under one id for each case.
	w.Stuck(ops.Disagree, "", "XW-ZR-2026-101", "XW-ZR-2026-102")
	carry(w, w.Decide(c, w.Make(c, `{"incidents":{"kind":"disagree"},"remedy":"reconcile","reason":"校正"}`), "run"))
	require.Equal(t, []string{"reconcile XW-ZR-2026-101 operator 校正", "reconcile XW-ZR-2026-102 operator 校正"}, w.Inspector.Done)
	w.Stuck(ops.Retrying, "", "XW-ZR-2026-101")
	b = w.Make(c, `{"incidents":{"kind":"retrying"},"remedy":"retry","reason":"磁盘已清理"}`)
	require.Contains(t, itemsOf(w, c, b)[0].Plan, "可能已经恢复")
	servertest.RefusedWith(t, c.Do(http.MethodPost, "/batches/"+b.ID+"/run", `{"version":1}`), http.StatusConflict, ops.CodeBatchNothing)

	// A fault of the machine is a result of its case, and says nothing of what is inside.
	b = w.Decide(c, w.Make(c, `{"incidents":{"kind":"disagree"},"remedy":"reconcile","reason":"校正"}`), "run")
	w.Inspector.Refuse = errors.New("the engine does not answer")
	carry(w, b)
	it := itemsOf(w, c, b)[0]
	require.Equal(t, ops.ItemFailed, it.State)
	require.NotContains(t, it.Text, "engine")
}

// What did not arrive is sent again, case by case: how much that is, is said before; where nothing is left to send, nothing is done.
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
	require.Equal(t, "重新发送：没有送达的通知 2 条。", items[0].Plan)
	require.Equal(t, "重新发送：没有送达的通知 1 条。", items[1].Plan)
	require.Equal(t, "这件办件没有需要重发的通知，可能已有人重发。", items[2].Plan)
	require.Zero(t, queued("XW-ZR-2026-014"), "it was a dry run")

	w.Exec("UPDATE deliveries SET state = 'queued' WHERE state = 'failed' AND case_number = 'XW-ZR-2026-101'") // somebody else was first
	carry(w, w.Decide(c, b, "run"))
	items = itemsOf(w, c, b)
	require.Equal(t, 2, queued("XW-ZR-2026-014"))
	require.Equal(t, "已重新发送。", items[0].Text)
	require.Equal(t, ops.ItemSkipped, items[1].State)
	servertest.RefusedWith(t, c.Do(http.MethodPost, "/batches", `{"cases":{},"remedy":"redeliver","reason":"x"}`), http.StatusUnprocessableEntity, "remedy.machine")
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
	servertest.RefusedWith(t, w.As("auditor").Do(http.MethodGet, "/batches/none", nil), http.StatusNotFound, "batch.not_found")
	servertest.RefusedWith(t, c.Do(http.MethodGet, "/batches/none/items", nil), http.StatusNotFound, "batch.not_found")

	// Another district's batch is not there.
	w.StockBatches()
	require.Equal(t, http.StatusOK, c.Do(http.MethodGet, "/batches/b1", nil).Code)
	w.Exec("UPDATE batches SET area = '/YT/HC/' WHERE id = 'b1'")
	servertest.RefusedWith(t, c.Do(http.MethodGet, "/batches/b1", nil), http.StatusNotFound, "batch.not_found")

	addCases(w, opsapi.MaxFiltered)
	p := servertest.RefusedWith(t, c.Do(http.MethodPost, "/batches", urgeAll), http.StatusUnprocessableEntity, "batch.many")
	require.Contains(t, p.Detail, "1000")
}

// The engine that cannot be told now is told by housekeeping: the batch runs, as is on record.
func TestBatch_EngineAway(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	c := w.As("operator")
	b := w.Make(c, urgeAll)
	w.Inspector.Away = errors.New("no engine")
	require.Equal(t, ops.BatchRunning, w.Decide(c, b, "run").State)

	// The same request again makes the same batch.
	key := servertest.NewKey()
	one := servertest.Read[opsapi.BatchView](t, c.Keyed(key, http.MethodPost, "/batches", urgeAll))
	require.Equal(t, one.ID, servertest.Read[opsapi.BatchView](t, c.Keyed(key, http.MethodPost, "/batches", urgeAll)).ID)
	require.Equal(t, 2, w.Rows("batches"))
}

// Only the remedies listed for batches are accepted.
func TestBatch_Remedies(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	c := w.As("operator")
	offered := func(query string) (list []ops.Remedy) {
		for _, o := range servertest.Read[[]opsapi.RemedyAction](t, c.Do(http.MethodGet, "/batches/remedies"+query, nil)) {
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
