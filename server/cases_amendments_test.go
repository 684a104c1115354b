package server

import (
	"encoding/json"
	"net/http"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/record"
	"gongzhi/procedure"
)

const (
	amendedCase   = "/cases/XW-ZR-2026-014"
	correctionID  = "XW-ZR-2026-014.9"
	amendmentTask = "XW-ZR-2026-014.10"
)

// amendable is a world in which the clerk corrects the title, and may move the day meanwhile.
func amendable(t *testing.T) *world {
	w := correcting(t)
	w.kind.Schema, w.kind.UI = []byte(`{"properties":{"title":{"title":"事项"},"day":{"title":"日期","format":"date"}}}`), []byte(`{}`)
	w.kind.Stages[len(w.kind.Stages)-1].Writes = []string{"title"}
	w.kind.Stages = append(w.kind.Stages, procedure.Stage{Name: "move", Title: "改期", Corrects: true, Optional: true, Binding: true,
		Writes: []string{"day"}, Options: procedure.AmendmentOptions("改期"), Seat: procedure.Seat{Role: procedure.DepartmentClerk, Where: procedure.AtInitiator},
		Amends: &procedure.Amendment{During: []string{"correction"}, Closed: "已经受理，不能改期，请撤销后重新申请"}})
	return w
}

// withAmendment opens the task of the amendment, as the case would.
func (w *world) withAmendment() *world {
	t := w.tasks[len(w.tasks)-1]
	t.ID, t.Stage, t.Title, t.Options = amendmentTask, "move", "改期", procedure.AmendmentOptions("改期")
	w.tasks = append(w.tasks, t)
	return w
}

func submitting(opinion, form string) map[string]any {
	return map[string]any{"action": "answer", "answer": "submit", "opinion": opinion, "form": json.RawMessage(form)}
}

func TestAmendment_IsOpenedByItsDecider(t *testing.T) {
	t.Parallel()
	w := amendable(t)
	open := map[string]any{"action": "amend", "stage": "move"}
	offered := func(who string) bool {
		actions := read[CaseDetail](t, w.as(who).do(http.MethodGet, amendedCase, nil)).Actions
		return actions[slices.IndexFunc(actions, func(o ActionOffer) bool { return o.Stage == "move" })].Allowed
	}
	require.False(t, offered("member"))
	refusedWith(t, w.as("member").do(http.MethodPost, amendedCase+"/actions", open), 403, "amend.not_decider")
	c := w.as("clerk")
	refusedWith(t, c.do(http.MethodPost, amendedCase+"/actions", map[string]any{"action": "amend", "stage": "correction"}), 422, "amend.unknown")
	refusedWith(t, c.do(http.MethodPost, amendedCase+"/actions", map[string]any{"action": "resume", "stage": "move"}), 422, "stage.unexpected")
	require.Empty(t, w.sent)

	require.True(t, offered("clerk"))
	require.Equal(t, 200, c.do(http.MethodPost, amendedCase+"/actions", open).Code)
	require.Equal(t, "move", w.sent[0].Stage)

	w.tasks[len(w.tasks)-1].State = record.TaskClosed
	require.False(t, offered("clerk"))
	p := refusedWith(t, c.do(http.MethodPost, amendedCase+"/actions", open), 409, "amend.closed")
	require.Equal(t, "已经受理，不能改期，请撤销后重新申请。", p.Detail)
}

func TestAmendment_NeedsAChangeAndAReason(t *testing.T) {
	t.Parallel()
	w := amendable(t).withAmendment()
	c, path := w.as("clerk"), w.taskPath(amendmentTask)+"/actions"
	refusedWith(t, c.do(http.MethodPost, path, submitting("台风", `null`)), 422, "form.required")
	refusedWithin(t, c.do(http.MethodPost, path, submitting("台风", `{}`)), 422, "amend.unchanged")
	refusedWith(t, c.do(http.MethodPost, path, submitting("", `{"day":"2026-12-06"}`)), 422, "opinion.required")
	refusedWithin(t, c.do(http.MethodPost, path, submitting("台风", `{"day":"9999-12-31"}`)), 422, "form.date_range")
	p := refusedWithin(t, c.do(http.MethodPost, w.taskPath(correctionID)+"/actions", submitting("", `{"title":"x","day":"2026-12-06"}`)), 422, "form.fixed")
	require.Equal(t, "「日期」已经确定，这里不能更改。需要更改的，请办理「改期」。", p.Detail)
	require.Empty(t, w.sent)

	require.Equal(t, 200, c.do(http.MethodPost, path, submitting("台风", `{"day":"2026-12-06"}`)).Code)
	require.JSONEq(t, `{"title":"x","day":"2026-12-06"}`, string(w.sent[0].Fields))
}

// One person has two tasks with a form.
func TestTask_HasItsOwnLayout(t *testing.T) {
	t.Parallel()
	w := amendable(t).withAmendment()
	c := w.as("clerk")
	d := read[CaseDetail](t, c.do(http.MethodGet, amendedCase, nil))
	for id, want := range map[string]string{correctionID: `{"later":null,"settled":["day"]}`, amendmentTask: `{"later":null,"settled":["title"]}`} {
		require.JSONEq(t, want, string(d.Tasks[slices.IndexFunc(d.Tasks, func(v TaskView) bool { return v.ID == id })].UI))
		require.JSONEq(t, want, string(read[TaskDetail](t, c.do(http.MethodGet, w.taskPath(id), nil)).Task.UI))
	}
	require.JSONEq(t, `{"later":null,"settled":["day"]}`, string(d.Filing.UI), "that of the first, for released clients")
}

func TestRefusedForm_IsKeptUntilTheTaskIsAnswered(t *testing.T) {
	t.Parallel()
	w := amendable(t)
	c, path := w.as("clerk"), w.taskPath(correctionID)
	kept := func() *KeptAnswer { return read[TaskDetail](t, c.do(http.MethodGet, path, nil)).Task.Kept }
	require.Nil(t, kept())

	p := refusedWith(t, c.do(http.MethodPost, path+"/actions", submitting("已更正", `{"title":"扫码率"}`)), 422, "case.blocked")
	require.Equal(t, formKept, p.Kept)
	require.Equal(t, "已更正", kept().Opinion)
	require.JSONEq(t, `{"title":"扫码率"}`, string(kept().Form))

	require.Equal(t, 200, c.do(http.MethodPost, path+"/actions", submitting("已更正", `{"title":"网点登记"}`)).Code)
	require.Empty(t, read[[]DraftView](t, c.do(http.MethodGet, "/drafts", nil)))
}

func TestTypedDays_AreBounded(t *testing.T) {
	t.Parallel()
	w := amendable(t)
	c := w.as("clerk")
	filing := func(day string) string {
		return `{"kind":"admission","files":[],"form":{"title":"x","day":"` + day + `"}}`
	}
	refusedWithin(t, c.do(http.MethodPost, "/cases", filing("9999-12-31")), 422, "form.date_range")
	require.Equal(t, 201, c.do(http.MethodPost, "/cases", filing("2099-12-31")).Code)
	for path, body := range map[string]string{
		"/delegations":            `{"to":"member","begin":"2026-10-01","end":"9999-12-31"}`,
		amendedCase + "/forecast": `{"assumed":[{"step":"review#1","day":"2926-10-01"}]}`,
	} {
		p := refusedWithin(t, c.do(http.MethodPost, path, body), 422, "input.date_range")
		require.Contains(t, p.Detail, "1900 年至 2099 年")
	}
}
