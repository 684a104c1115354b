package casetests

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/server/caseapi"
	"gongzhi/server/servertest"
)

const (
	amendedCase   = "/cases/XW-ZR-2026-014"
	correctionID  = servertest.SupplementID
	amendmentTask = "XW-ZR-2026-014.11"
)

// amendable is a world in which the clerk corrects the title, and may move the day meanwhile.
func amendable(t *testing.T) *servertest.World {
	w := servertest.Supplementing(t)
	w.Kind.Schema = []byte(`{"properties":{"title":{"title":"事项"},"day":{"title":"日期","format":"date"}}}`)
	w.Kind.UI = []byte(`{}`)
	w.Kind.Stages[len(w.Kind.Stages)-1].Writes = []string{"title"}

	w.Kind.Stages = append(w.Kind.Stages, procedure.Stage{
		Name:     "move",
		Title:    "改期",
		Editing:  procedure.Editing{EditsForm: true, Writes: []string{"day"}},
		Optional: true,
		Binding:  true,
		Options:  procedure.AmendmentOptions("改期"),
		Seat:     procedure.Seat{Role: procedure.DepartmentClerk, Where: procedure.AtInitiator},
		Amends:   &procedure.Amendment{During: []string{"correction"}, Closed: "已经受理，不能改期，请撤销后重新申请"},
	})

	return w
}

// withAmendment opens the task of the amendment, as the case would.
func withAmendment(w *servertest.World) *servertest.World {
	task := servertest.SupplementTask()
	task.Task = amendmentTask
	task.Stage, task.Title = "move", "改期"
	task.Options = procedure.AmendmentOptions("改期")
	w.OpenTask(servertest.SampleNumber, task)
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
		actions := servertest.Read[cases.CaseDetail](t, w.As(who).Do(http.MethodGet, amendedCase, nil)).Actions
		return actions[slices.IndexFunc(actions, func(o cases.ActionView) bool { return o.Stage == "move" })].Allowed
	}
	require.False(t, offered("member"))
	servertest.RefusedWith(t, w.As("member").Do(http.MethodPost, amendedCase+"/actions", open), 403,
		"amend.not_decider")
	c := w.As("clerk")
	servertest.RefusedWith(t, c.Do(http.MethodPost, amendedCase+"/actions", map[string]any{
		"action": "amend",
		"stage":  "correction",
	}), 422, "amend.unknown")
	servertest.RefusedWith(t, c.Do(http.MethodPost, amendedCase+"/actions", map[string]any{
		"action": "resume",
		"stage":  "move",
	}), 422, "stage.unexpected")
	require.Empty(t, w.Sent)

	require.True(t, offered("clerk"))
	require.Equal(t, 200, c.Do(http.MethodPost, amendedCase+"/actions", open).Code)
	require.Equal(t, "move", w.Sent[0].Stage)

	w.Record(servertest.SampleNumber, procedure.TaskClosed, procedure.Dropped{Task: correctionID})
	require.False(t, offered("clerk"))
	p := servertest.RefusedWith(t, c.Do(http.MethodPost, amendedCase+"/actions", open), 409, "amend.closed")
	require.Equal(t, "已经受理，不能改期，请撤销后重新申请。", p.Detail)
}

func TestAmendment_NeedsAChangeAndAReason(t *testing.T) {
	t.Parallel()
	w := withAmendment(amendable(t))
	c, path := w.As("clerk"), w.TaskPath(amendmentTask)+"/actions"
	servertest.RefusedWith(t, c.Do(http.MethodPost, path, submitting("台风", `null`)), 422, "case.blocked")
	servertest.RefusedWithin(t, c.Do(http.MethodPost, path, submitting("台风", `{}`)), 422, "amend.unchanged")
	servertest.RefusedWith(t, c.Do(http.MethodPost, path, submitting("", `{"day":"2026-12-06"}`)), 422,
		"opinion.required")
	servertest.RefusedWithin(t, c.Do(http.MethodPost, path, submitting("台风", `{"day":"9999-12-31"}`)), 422,
		"form.date_range")
	p := servertest.RefusedWithin(t,
		c.Do(http.MethodPost, w.TaskPath(correctionID)+"/actions", submitting("", `{"title":"x","day":"2026-12-06"}`)),
		422,
		"form.fixed",
	)
	require.Equal(t, "「日期」已确定，此处不得更改。如需更改，请办理「改期」。", p.Detail)
	require.Empty(t, w.Sent)

	require.Equal(t, 200, c.Do(http.MethodPost, path, submitting("台风", `{"day":"2026-12-06"}`)).Code)
	require.JSONEq(t, `{"title":"x","day":"2026-12-06"}`, string(w.Sent[0].Fields))
}

// One person has two tasks with a form.
func TestTask_HasItsOwnLayout(t *testing.T) {
	t.Parallel()
	w := withAmendment(amendable(t))
	c := w.As("clerk")
	d := servertest.Read[cases.CaseDetail](t, c.Do(http.MethodGet, amendedCase, nil))
	for id, want := range map[string]string{
		correctionID:  `{"later":null,"settled":["day"]}`,
		amendmentTask: `{"later":null,"settled":["title"]}`,
	} {
		require.JSONEq(t, want,
			string(d.Tasks[slices.IndexFunc(d.Tasks, func(v cases.TaskView) bool { return v.ID == id })].UI))
		require.JSONEq(t, want,
			string(servertest.Read[cases.TaskDetail](t, c.Do(http.MethodGet, w.TaskPath(id), nil)).Task.UI))
	}

	require.JSONEq(t, `{"later":null,"settled":["day"]}`, string(d.Filing.UI),
		"that of the first, for released clients")
}

func TestRefusedForm_IsKeptUntilTheTaskIsAnswered(t *testing.T) {
	t.Parallel()
	w := amendable(t)
	c, path := w.As("clerk"), w.TaskPath(correctionID)
	kept := func() *cases.KeptAnswer {
		return servertest.Read[cases.TaskDetail](t, c.Do(http.MethodGet, path, nil)).Task.Kept
	}
	require.Nil(t, kept())

	p := servertest.RefusedWith(t, c.Do(http.MethodPost, path+"/actions", submitting("已更正", `{"title":"扫码率"}`)), 422,
		"case.blocked")
	require.Contains(t, p.Kept, "已保存为草稿")
	require.Equal(t, "已更正", kept().Opinion)
	require.JSONEq(t, `{"title":"扫码率"}`, string(kept().Form))

	require.Equal(t, 200, c.Do(http.MethodPost, path+"/actions", submitting("已更正", `{"title":"网点登记"}`)).Code)
	require.Empty(t, servertest.Read[[]caseapi.DraftView](t, c.Do(http.MethodGet, "/drafts", nil)))
}

func TestTypedDays_AreBounded(t *testing.T) {
	t.Parallel()
	w := amendable(t)
	c := w.As("clerk")
	filing := func(day string) string {
		return `{"kind":"admission","files":[],"form":{"title":"x","day":"` + day + `"}}`
	}
	servertest.RefusedWithin(t, c.Do(http.MethodPost, "/cases", filing("9999-12-31")), 422, "form.date_range")
	require.Equal(t, 201, c.Do(http.MethodPost, "/cases", filing("2099-12-31")).Code)
	for path, body := range map[string]string{
		"/delegations":            `{"to":"member","begin":"2026-10-01","end":"9999-12-31"}`,
		amendedCase + "/forecast": `{"assumed":[{"step":"review#1","day":"2926-10-01"}]}`,
	} {
		p := servertest.RefusedWithin(t, c.Do(http.MethodPost, path, body), 422, "input.date_range")
		require.Contains(t, p.Detail, "1900 年至 2099 年")
	}
}

func TestAmendment_IsNotForWhoeverWasHandedATask(t *testing.T) {
	t.Parallel()
	open := func(seat *procedure.Holder) *httptest.ResponseRecorder {
		w := amendable(t)
		w.Kind.Stages[len(w.Kind.Stages)-1].Seat = procedure.Seat{
			Role:  procedure.CommunityDirector,
			Where: procedure.AtTarget,
		}
		task := procedure.Opened{
			Stage:  "handover",
			Holder: procedure.Holder{Unit: "0101", Role: procedure.CommunityDirector},
			Seat:   seat,
		}
		w.AgreeTask(w.OpenTask(servertest.SampleNumber, task), "director")
		return w.As("director").Do(http.MethodPost, amendedCase+"/actions",
			map[string]any{"action": "amend", "stage": "move"})
	}
	require.Equal(t, 200, open(nil).Code, "control: the stage named his community")
	servertest.RefusedWith(t, open(&procedure.Holder{
		Unit: "0102",
		Role: procedure.CommunityDirector,
	}), 403, "amend.not_decider")
}
