package opsapi_test

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/internal/ops"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/blocks"
	"gongzhi/internal/procedure/wording"
	"gongzhi/internal/record"
	"gongzhi/server/opsapi"
	"gongzhi/server/servertest"
)

// subKeyOf is the id of the one command there is.
func subKeyOf(t *testing.T, w *servertest.World) string {
	t.Helper()
	require.Len(t, w.Commands(), 1)
	for id := range w.Commands() {
		return id
	}
	return ""
}

// A remedy on a case is the operator's own action: checked, stored and sent like any other, with the reason as its
// opinion; its refusal is the case's, in words; and whether it helped is said.
func TestRemedy_OnACase(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	late := "/incidents/" + w.Stuck(ops.Overdue, "XW-CZ", w.TaskID)
	c := w.As("operator")
	offers := servertest.Read[opsapi.IncidentPage](t, c.Do(http.MethodGet, late, nil)).Remedies
	require.Len(t, offers, 6)
	require.Equal(t, ops.Urge, offers[0].Remedy)
	require.True(t, offers[0].Allowed)
	require.True(t, offers[4].Second, "to send back cannot be undone")
	require.NotEmpty(t, offers[4].Needs.ReturnTo)

	r := servertest.Read[opsapi.RemedyResult](t,
		c.Do(http.MethodPost, late+"/remedies", `{"remedy":"urge","version":1,"reason":"群众来电"}`))
	require.Equal(t, []opsapi.CaseRemedied{
		{Case: "XW-ZR-2026-014", Title: "摸底登记", Done: true, Text: "已催办。"},
	}, r.Results)
	require.False(t, r.Mended)
	require.Equal(t, ops.Stands, r.Outcome)
	require.Equal(t, "已处置 1 件；原因尚未消除：卡住了。催办仅起提醒作用，待办完成后卡点方可消除。", r.Text)
	stored := w.Commands()[subKeyOf(t, w)]
	require.Equal(t, procedure.ActUrge, stored.Action)
	require.Equal(t, "operator", stored.Actor.User)
	require.Equal(t, "群众来电", stored.Opinion)

	// The second operator has read an older incident: nothing of his is done.
	n := len(w.Commands())
	p := servertest.RefusedWith(t,
		c.Do(http.MethodPost, late+"/remedies", `{"remedy":"urge","version":1,"reason":"再催"}`),
		http.StatusConflict,
		ops.CodeStale,
	)
	require.Contains(t, p.Detail, "示例-冯九")
	require.Len(t, w.Commands(), n)
}

func TestRemedy_OnACaseBeyondTheFirstPage(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	var held []string
	for i := range 50 {
		held = append(held, fmt.Sprintf("XW-AA-2026-%03d", i+1))
	}
	remedies := "/incidents/" + w.Stuck(ops.Overdue, "XW-CZ", append(held, w.TaskID)...) + "/remedies"
	c := w.As("operator")
	all := c.Do(http.MethodPost, remedies, `{"remedy":"urge","version":1,"reason":"群众来电"}`)
	servertest.RefusedWith(t, all, http.StatusUnprocessableEntity, "remedy.many")
	last := c.Do(http.MethodPost, remedies, `{"remedy":"urge","version":1,"reason":"群众来电","cases":["XW-ZR-2026-014"]}`)
	require.True(t, servertest.Read[opsapi.RemedyResult](t, last).Results[0].Done)
}

// A task without a deadline can be urged, reassigned and reported, also where its stage names no superior.
func TestRemedy_OnATaskWithoutADeadline(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	task := servertest.SampleNumber + ".99"
	w.Record(servertest.SampleNumber, procedure.TaskOpened, procedure.Opened{
		Task:   task,
		Stage:  "handover",
		Title:  "接收任务",
		Does:   "接收任务",
		Round:  1,
		Holder: procedure.Holder{Unit: "0101", UnitName: "槐荫社区", Role: procedure.CommunityDirector},
	})
	c := w.As("operator")
	page := servertest.Read[cases.TaskDetail](t, c.Do(http.MethodGet, "/tasks/"+task, nil))
	require.NotEmpty(t, page.Task.Expected)
	require.Contains(t, page.Sentence.Text, "当前等待 槐荫社区 接收任务，预计 ")

	silent := "/incidents/" + w.Stuck(ops.Silent, "0101", task)
	var allowed []ops.Remedy
	for _, o := range servertest.Read[opsapi.IncidentPage](t, c.Do(http.MethodGet, silent, nil)).Remedies {
		if o.Allowed {
			allowed = append(allowed, o.Remedy)
		}
	}
	require.Equal(t, []ops.Remedy{ops.Urge, ops.Reassign, ops.Escalate}, allowed)
	r := servertest.Read[opsapi.RemedyResult](t,
		c.Do(http.MethodPost, silent+"/remedies", `{"remedy":"escalate","version":1,"reason":"久未确认"}`))
	require.True(t, r.Results[0].Done, r.Results[0].Text)
	to := w.Commands()[subKeyOf(t, w)].Target
	require.Equal(t, "XW-01", to.Unit)
	require.Equal(t, procedure.StreetOffice, to.Role)
}

// The second person reads what exactly is to be done; where several cases are concerned each is sent back by itself.
func TestRemedy_SendBackSaysWhere(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	late := "/incidents/" + w.Stuck(ops.Overdue, "XW-CZ", w.TaskID)
	two := "/incidents/" + w.Stuck(ops.Overdue, "XW-CZ", "XW-ZR-2026-014", "XW-ZR-2026-015")
	c := w.As("operator")
	r := servertest.Read[opsapi.RemedyResult](t, c.Do(http.MethodPost, late+"/remedies",
		`{"remedy":"send_back","version":1,"reason":"材料有误","return_to":"file","mode":"straight"}`))
	require.NotEmpty(t, r.Pending)
	list := servertest.Read[[]ops.Proposal](t, c.Do(http.MethodGet, "/remedies", nil))
	require.Equal(t, "退回到「申请」，补办后直达本环节", list[0].Details)
	for _, o := range servertest.Read[opsapi.IncidentPage](t, c.Do(http.MethodGet, two, nil)).Remedies {
		require.Equal(t, o.Remedy != ops.SendBack, o.Allowed, o.Remedy)
	}
}

// Nobody is asked to confirm what cannot be done, and what can no longer be done is not confirmed: nothing
// of it is on record.
func TestRemedy_LooksFirst(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	late := "/incidents/" + w.Stuck(ops.Overdue, "XW-CZ", w.TaskID)
	first, second := w.As("operator"), w.As("inspector")
	propose := func(to string) *httptest.ResponseRecorder {
		return first.Do(http.MethodPost, late+"/remedies",
			`{"remedy":"send_back","version":1,"reason":"材料有误","return_to":"`+to+`","mode":"straight"}`)
	}
	past := func() int {
		return len(servertest.Read[opsapi.IncidentPage](t, first.Do(http.MethodGet, late, nil)).History)
	}
	before := past()
	servertest.RefusedWith(t, propose("moon"), http.StatusConflict, "remedy.impossible")
	require.Equal(t, before, past())
	require.Empty(t, servertest.Read[[]ops.Proposal](t, first.Do(http.MethodGet, "/remedies", nil)))

	r := servertest.Read[opsapi.RemedyResult](t, propose("file"))
	before = past()
	w.CloseCase(servertest.SampleNumber, procedure.Completed)
	servertest.RefusedWith(t, second.Do(http.MethodPost, "/remedies/"+r.Pending+"/confirm", `{"reason":"同意"}`),
		http.StatusConflict, "remedy.impossible")
	require.Equal(t, before, past())
	require.Len(t, servertest.Read[[]ops.Proposal](t, second.Do(http.MethodGet, "/remedies", nil)), 1,
		"it can be declined")
}

func TestRemedy_Refusals(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	late, none := w.Stuck(ops.Overdue, "XW-CZ", w.TaskID, "XW-ZR-2026-015"), w.Stuck(ops.Overdue, "XW-CZ")
	c := w.As("operator")
	post := func(id, body string) int { return c.Do(http.MethodPost, "/incidents/"+id+"/remedies", body).Code }
	require.Equal(t, http.StatusUnprocessableEntity, post(late, `{"remedy":"urge","version":1}`),
		"a reason is compulsory")
	require.Equal(t, http.StatusUnprocessableEntity, post(late, `{"remedy":"rewind","version":1,"reason":"x"}`),
		"not for this kind")
	require.Equal(t, http.StatusConflict, post(none, `{"remedy":"urge","version":1,"reason":"x"}`), "nothing to mend")
	require.Equal(t, http.StatusNotFound, post("foreign", `{"remedy":"urge","version":1,"reason":"x"}`))
	require.Equal(t,
		http.StatusForbidden,
		w.As("auditor").Do(http.MethodPost, "/incidents/"+late+"/remedies",
			`{"remedy":"urge","version":1,"reason":"x"}`).Code,
	)

	// One of two cannot be done: it has no task that is known. Each says for itself.
	r := servertest.Read[opsapi.RemedyResult](t,
		c.Do(http.MethodPost, "/incidents/"+late+"/remedies", `{"remedy":"urge","version":1,"reason":"来电"}`))
	require.True(t, r.Results[0].Done)
	require.False(t, r.Results[1].Done)
	require.NotEmpty(t, r.Results[1].Text)
}

// What is displayed again is the notice that the incident is about, for as many days as it misses; one that was never
// displayed has no text, and the button says what can be done instead.
func TestRemedy_Republish(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	short := "/incidents/" + w.Finds(ops.Clock, ops.Finding{
		Unit:  "XW-CZ",
		Cases: []ops.Affected{{Number: "XW-ZR-2026-014"}},
		Facts: map[string]string{ops.FactNotice: "roll", ops.FactTitle: "清册公示", ops.FactLeast: "15"},
	})
	c := w.As("operator")
	offer := func() opsapi.RemedyAction {
		o := servertest.Read[opsapi.IncidentPage](t, c.Do(http.MethodGet, short, nil)).Remedies[0]
		require.Equal(t, ops.Republish, o.Remedy)
		return o
	}
	refused := func(why string) {
		o := offer()
		require.False(t, o.Allowed, why)
		require.Contains(t, o.WhyNot, "「清册公示」从未公示，没有可补充公示的内容。", why)
	}
	refused("none")
	w.Record(servertest.SampleNumber, procedure.NoticePosted, procedure.Posted{
		Notice: "n2",
		Title:  "听雨花园：表决公告",
		What:   "vote",
		Until:  "2026-09-20",
	})
	refused("another one")

	roll := procedure.Posted{Notice: "n1", Title: "听雨花园：名册公示", What: "roll", Text: "全文", Until: "2026-09-12"}
	w.Record(servertest.SampleNumber, procedure.NoticePosted, roll)
	o := offer()
	require.True(t, o.Allowed)
	require.Equal(t, []cases.NoticeRef{{Notice: "n1", Title: "听雨花园：名册公示", Until: "2026-09-12"}}, o.Needs.Notice)
	require.Equal(t, 15, o.Needs.Least)
	require.Equal(t, procedure.MaxDisplay, o.Needs.Days)

	r := servertest.Read[opsapi.RemedyResult](t, c.Do(http.MethodPost, short+"/remedies",
		`{"remedy":"republish","version":1,"reason":"公示不足","notice":"n1","days":15}`))
	require.True(t, r.Results[0].Done, r.Results[0].Text)
	stored := w.Commands()[subKeyOf(t, w)]
	require.Equal(t, &procedure.Posted{
		What:  "roll",
		Title: roll.Title,
		Text:  roll.Text,
		Body:  blocks.Text(roll.Text),
	}, stored.Notice)
	require.Equal(t, 15, stored.Days)

	w.CloseCase(servertest.SampleNumber, procedure.Completed)
	require.Equal(t, "办件已结束，无法继续操作。", offer().WhyNot, "what says more comes first")
}

// What works on the machine is done in the name of the operator, a fault of it is not the caller's, and the sweep says
// whether it helped.
func TestRemedy_OnTheMachine(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	retries := w.Stuck(ops.Retrying, "", "XW-ZR-2026-014")
	w.Mend(retries)
	c := w.As("operator")
	r := servertest.Read[opsapi.RemedyResult](t,
		c.Do(http.MethodPost, "/incidents/"+retries+"/remedies", `{"remedy":"retry","version":1,"reason":"磁盘已清理"}`))
	require.True(t, r.Mended)
	require.Equal(t, ops.Mended, r.Outcome)
	require.Equal(t, "原因已消除：10:00:00 检测时仍存在，处置后未再检出。", r.Text)
	require.Equal(t, []string{"retry XW-ZR-2026-014 operator 磁盘已清理"}, w.Inspector.Done)

	again := w.Stuck(ops.Disagree, "", "XW-ZR-2026-014")
	w.Inspector.Refuse = errors.New("the engine does not answer")
	r = servertest.Read[opsapi.RemedyResult](t,
		c.Do(http.MethodPost, "/incidents/"+again+"/remedies", `{"remedy":"reconcile","version":1,"reason":"校正"}`))
	require.False(t, r.Results[0].Done)
	require.NotContains(t, r.Results[0].Text, "engine", "what a fault says is for the log")
}

// remedy orders a remedy that asks for no more than a reason.
func remedy(w *servertest.World, id string, c ops.Remedy) opsapi.RemedyResult {
	w.T.Helper()
	i, err := w.Store.Incident(w.T.Context(), "/", id)
	require.NoError(w.T, err)
	order := fmt.Sprintf(`{"remedy":%q,"version":%d,"reason":"已联系"}`, c, i.Version)
	return servertest.Read[opsapi.RemedyResult](w.T,
		w.As("operator").Do(http.MethodPost, "/incidents/"+id+"/remedies", order))
}

// What a remedy has come to is said as far as it is known, and it is in the history of the incident.
func TestRemedy_Outcomes(t *testing.T) {
	t.Parallel()
	ago := func(w *servertest.World, d time.Duration) *time.Time { at := w.Now.Add(-d); return &at }
	for name, test := range map[string]struct {
		before func(w *servertest.World, i *ops.Incident)       // what was known of the incident
		sweep  func(w *servertest.World, i *ops.Incident) error // what the detectors make of it; nil: they see it still
		want   ops.Outcome
		text   string
		mended bool
	}{
		"mended by it": {
			before: nil,
			sweep:  func(_ *servertest.World, i *ops.Incident) error { i.State = ops.Resolved; return nil },
			want:   ops.Mended,
			text:   "原因已消除：10:00:00 检测时仍存在，处置后未再检出。",
			mended: true,
		},
		"gone before it": {
			before: func(w *servertest.World, i *ops.Incident) { i.Missing = ago(w, 40*time.Second) },
			sweep:  func(_ *servertest.World, i *ops.Incident) error { i.State = ops.Resolved; return nil },
			want:   ops.Gone,
			text:   "原因已在处置前消除：自 09:59:20 起未再检出。",
			mended: true,
		},
		"still there": {before: nil, want: ops.Stands, text: "已处置 1 件；原因尚未消除：卡住了。重试需要一定时间，请查看下一次检测结果（每分钟一次）。"},
		"not known yet": {
			before: nil,
			sweep:  func(w *servertest.World, i *ops.Incident) error { i.Missing = ago(w, 0); return nil },
			want:   ops.Waiting,
			text:   "已处置 1 件；该卡点自 10:00:00 起未再检出；因可能再次出现，10:00:30 后的检测（每分钟一次）仍未检出的，方视为消除。",
		},
		"closed by somebody": {
			before: nil,
			sweep: func(_ *servertest.World, i *ops.Incident) error {
				i.State, i.Quiet = ops.Resolved, true
				return nil
			},
			want: ops.Closed,
			text: "已处置 1 件；该卡点已人工关闭，未再检测原因是否消除。",
		},
		"the detectors do not come to an end": {
			before: nil,
			sweep:  func(*servertest.World, *ops.Incident) error { return errors.New("no engine") },
			want:   ops.Unknown,
			text:   "已处置 1 件；检测尚未完成，暂无法确认原因是否消除；检测完成后清单将自动更新。",
		},
		"its detector fails": {
			before: nil,
			sweep: func(w *servertest.World, _ *ops.Incident) error {
				ran(w, ops.Run{Kind: ops.Retrying, Error: "no database"}, 0)
				return nil
			},
			want: ops.Unknown,
			text: "已处置 1 件；「反复重试」的检测出错，暂无法确认原因是否消除；检测恢复后清单将自动更新。",
		},
		"it stands still for another reason": {
			before: nil,
			sweep: func(w *servertest.World, i *ops.Incident) error {
				i.State = ops.Resolved
				w.Finds(ops.Retrying, ops.Finding{
					Sentence: wording.Sentence{Text: "「写入记录」第 3 次重试仍失败：磁盘已满"},
					Cases:    []ops.Affected{{Number: "XW-ZR-2026-014"}},
				})
				return nil
			},
			want: ops.Stands,
			text: "已处置 1 件；该卡点已不再检出，但办件仍有其他卡点：「写入记录」第 3 次重试仍失败：磁盘已满。",
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := servertest.New(t)
			retries := w.Stuck(ops.Retrying, "", "XW-ZR-2026-014")
			if test.before != nil {
				require.NoError(t, w.Alter(retries, func(i *ops.Incident) { test.before(w, i) }))
			}

			if test.sweep != nil {
				w.Inspector.Sweeping = func(context.Context) error {
					i, err := w.Store.Incident(t.Context(), "/", retries)
					if err := errors.Join(err, test.sweep(w, &i)); err != nil ||
						(i.State == ops.Open && i.Missing == nil) {
						return err // it is as it was
					}
					return w.Alter(retries, func(now *ops.Incident) { *now = i })
				}
			}

			r := remedy(w, retries, ops.Retry)
			require.True(t, r.Results[0].Done)
			require.Equal(t, test.want, r.Outcome, r.Text)
			require.Equal(t, test.text, r.Text)
			require.Equal(t, test.mended, r.Mended)
			require.Equal(t, test.want == ops.Waiting, r.Until != nil)

			history, err := w.IncidentHistory(t.Context(), retries)
			require.NoError(t, err)
			require.Equal(t, "立即重试：1 件已执行，0 件未执行。", history[2].Text)
			if test.want == ops.Mended { // the detectors say so themselves
				require.Len(t, history, 3)
				return
			}

			require.Equal(t, "处置后检测："+test.text, history[3].Text)
		})
	}
}

// Where tasks are late, another late task of the same case is not what the remedy was for; the same task for
// another reason is.
func TestRemedy_AnotherTask(t *testing.T) {
	t.Parallel()
	for task, want := range map[string]ops.Outcome{"XW-ZR-2026-014.7": ops.Stands, "XW-ZR-2026-014.9": ops.Mended} {
		w := servertest.New(t)
		late := w.Stuck(ops.Overdue, "XW-CZ", w.TaskID)
		w.Stuck(ops.Overdue, "XW-CZ", task)
		w.Mend(late)
		r := remedy(w, late, ops.Urge)
		require.Equal(t, want, r.Outcome, r.Text)
	}
}

// A remedy that could not be done on any case is not what mended it.
func TestRemedy_NothingDone(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	retries := w.Stuck(ops.Retrying, "", "XW-ZR-2026-014")
	w.Inspector.Refuse = procedure.Conflictf("machine.idle", "没有失败的动作")
	w.Mend(retries)
	r := remedy(w, retries, ops.Retry)
	require.False(t, r.Results[0].Done)
	require.Equal(t, ops.Gone, r.Outcome)
	require.Equal(t, "办件已恢复，无需重试；原因已消除，但与本次处置无关。", r.Text)
}

// The address in Temporal's own console is for operators, of an installation that has one.
func TestCaseInside_Console(t *testing.T) {
	t.Parallel()
	const path = "/cases/XW-ZR-2026-014/inside"
	require.Empty(t,
		servertest.Read[opsapi.InsideView](t, servertest.New(t).As("operator").Do(http.MethodGet, path, nil)).URL)
	w := servertest.New(t)
	w.App.Ops.Console = func(workflow, run string) string { return "https://console.example/" + workflow + "/" + run }
	require.Equal(t, "https://console.example/case:XW-ZR-2026-014/r1",
		servertest.Read[opsapi.InsideView](t, w.As("operator").Do(http.MethodGet, path, nil)).URL)
	w.Inspector.Pending = []record.Unfinished{{ID: "7", Type: "Record"}}
	v := servertest.Read[opsapi.InsideView](t, w.As("auditor").Do(http.MethodGet, path, nil))
	require.Equal(t, "Running", v.Status, "the control: the rest is shown")
	require.Equal(t, "写入记录", v.Pending[0].Title)
	require.Empty(t, v.URL)
}

// What cannot be undone waits for another person; it is carried out in the name of whoever proposed it.
func TestRemedy_SecondPerson(t *testing.T) {
	t.Parallel()
	world := servertest.New(t)
	broken := world.Stuck(ops.Code, "", "XW-ZR-2026-014")
	first := world.As("operator")
	result := servertest.Read[opsapi.RemedyResult](t,
		first.Do(http.MethodPost, "/incidents/"+broken+"/remedies", `{"remedy":"rewind","version":1,"reason":"新版已修复"}`))
	require.NotEmpty(t, result.Pending)
	require.Empty(t, world.Inspector.Done, "nothing is done yet")
	confirm := "/remedies/" + result.Pending + "/confirm"
	servertest.RefusedWith(t, first.Do(http.MethodPost, confirm, `{"reason":"同意"}`), http.StatusConflict,
		"remedy.same_person")
	require.Equal(t, http.StatusForbidden, world.As("auditor").Do(http.MethodPost, confirm, `{"reason":"同意"}`).Code)
	require.Empty(t, world.Inspector.Done)

	second := world.As("inspector")
	list := servertest.Read[[]opsapi.ProposalView](t, second.Do(http.MethodGet, "/remedies", nil))
	require.Len(t, list, 1)
	require.True(t, list[0].MayDecide)
	own := servertest.Read[[]opsapi.ProposalView](t, first.Do(http.MethodGet, "/remedies", nil))
	require.False(t, own[0].MayDecide)
	require.Contains(t, own[0].WhyNot, "其他人员")
	others := servertest.Read[[]opsapi.ProposalView](t, world.As("auditor").Do(http.MethodGet, "/remedies", nil))
	require.Equal(t, opsapi.ProposalView{Proposal: others[0].Proposal}, others[0], "who only reads is told nothing")
	require.Equal(t, "新版已修复", list[0].Reason)
	world.Mend(broken)
	result = servertest.Read[opsapi.RemedyResult](t, second.Do(http.MethodPost, confirm, `{"reason":"已核对发布记录"}`))
	require.True(t, result.Mended)
	require.Equal(t, []string{"rewind XW-ZR-2026-014 operator 新版已修复（示例-郭三复核）"}, world.Inspector.Done)
	require.Empty(t, servertest.Read[[]ops.Proposal](t, second.Do(http.MethodGet, "/remedies", nil)))

	theirs := world.Stuck(ops.Code, "HC", "XW-ZR-2026-014")
	require.NoError(t, world.Propose(t.Context(), ops.Proposal{
		ID:       "theirs",
		Incident: theirs,
		Remedy:   ops.Rewind,
		By:       "operator",
		Post:     "p-operator",
		At:       world.Now,
		State:    ops.Pending,
		Order:    []byte(`{"remedy":"rewind"}`),
	}))
	require.Empty(t, servertest.Read[[]ops.Proposal](t, second.Do(http.MethodGet, "/remedies", nil)))
	for _, decision := range []string{"confirm", "decline"} {
		require.Equal(t, http.StatusNotFound,
			second.Do(http.MethodPost, "/remedies/theirs/"+decision, `{"reason":"同意"}`).Code)
	}
	foreign, err := world.Proposal(t.Context(), "/", "theirs")
	require.NoError(t, err)
	require.Equal(t, ops.Pending, foreign.State, "a 404 has decided nothing")

	other := world.Stuck(ops.Code, "", "XW-ZR-2026-014")
	result = servertest.Read[opsapi.RemedyResult](t,
		first.Do(http.MethodPost, "/incidents/"+other+"/remedies", `{"remedy":"rewind","version":1,"reason":"再试"}`))
	require.Equal(t, http.StatusNoContent,
		second.Do(http.MethodPost, "/remedies/"+result.Pending+"/decline", `{"reason":"先查原因"}`).Code)

	last := world.Stuck(ops.Code, "", "XW-ZR-2026-014")
	result = servertest.Read[opsapi.RemedyResult](t,
		first.Do(http.MethodPost, "/incidents/"+last+"/remedies", `{"remedy":"rewind","version":1,"reason":"再试"}`))
	world.Leaves("operator")
	world.App.Access.InvalidateCache()
	servertest.RefusedWith(t, second.Do(http.MethodPost, "/remedies/"+result.Pending+"/confirm", `{"reason":"同意"}`),
		http.StatusConflict, "remedy.proposer")
	require.Len(t, world.Inspector.Done, 1)
}
