package server

import (
	"encoding/json"
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/record"
	"gongzhi/procedure"
)

// correcting is a world in which the clerk has been asked to correct his application.
func correcting(t *testing.T) *world {
	w := newWorld(t)
	w.kind.Schema, w.kind.Fixed = []byte(`{"properties":{"title":{"title":"事项"},"urgent":{"title":"紧急通道"}}}`), []string{"urgent"}
	review := &w.kind.Stages[0]
	review.Options = append(options(), procedure.Option{Answer: procedure.Supplement, Label: "退回补正", Effect: procedure.Forward, Opinion: true, Then: []string{"correction"}})
	submit := []procedure.Option{{Answer: procedure.Submit, Label: "提交补正", Effect: procedure.Forward, Then: []string{"review"}}}
	w.kind.Stages = append(w.kind.Stages, procedure.Stage{Name: "correction", Title: "补正材料", Corrects: true, Writes: []string{procedure.Application}, Options: submit,
		Seat: procedure.Seat{Role: procedure.DepartmentClerk, Where: procedure.AtInitiator}})
	w.tasks[1].Options = review.Options
	before := w.now.Add(-w.now.Sub(w.tasks[1].OpenedAt) / 2)
	asked := w.tasks[1]
	asked.ID = "XW-ZR-2026-014.8"
	asked.State = record.TaskDone
	asked.ClosedAt = &before
	asked.Answer = procedure.Supplement
	asked.Label = "退回补正"
	asked.ActorName, asked.Opinion, asked.Disputed = "示例-李四", "事项写得不清", []string{"title"}
	w.tasks = append(w.tasks, asked, record.Task{ID: "XW-ZR-2026-014.9", Case: asked.Case, Kind: asked.Kind, Stage: "correction", Title: "补正材料",
		Does: "补正材料", State: record.TaskOpen, Options: submit, OpenedAt: w.now,
		Holder: procedure.Holder{Unit: "XW-TJ", UnitName: "区统计局", Role: procedure.DepartmentClerk}})
	return w
}

func TestCorrection_TheReasonComesFirst(t *testing.T) {
	t.Parallel()
	w := correcting(t)
	d := read[TaskDetail](t, w.as("clerk").do(http.MethodGet, w.taskPath("XW-ZR-2026-014.9"), nil))
	require.Equal(t, &Asked{By: "示例-李四", How: "退回补正", Text: "事项写得不清", Disputed: []string{"title"}}, d.Task.Asked)
	require.True(t, d.Actions[0].Needs.Form)
}

// Whoever is asked for an opinion (加签) is told by whom and what, before all else that led to the task.
func TestAddedSigner_TheQuestionComesFirst(t *testing.T) {
	t.Parallel()
	w := correcting(t)
	signer := &w.tasks[len(w.tasks)-1]
	signer.Parent, signer.Added = w.taskID, "before"
	signer.Handed = &record.Handed{By: "示例-张三", How: procedure.ActAddBefore, Text: "请看依据是否充分"}
	d := read[TaskDetail](t, w.as("clerk").do(http.MethodGet, w.taskPath(signer.ID), nil))
	require.Equal(t, &Asked{By: "示例-张三", How: procedure.ActAddBefore.Title(), Text: "请看依据是否充分"}, d.Task.Asked)
}

func TestCorrection_OfTheApplicationItself(t *testing.T) {
	t.Parallel()
	w := correcting(t)
	path := w.taskPath("XW-ZR-2026-014.9")
	submit := func(form string) map[string]any {
		body := map[string]any{"action": "answer", "answer": "submit", "opinion": "已更正"}
		if form != "" {
			body["form"] = json.RawMessage(form)
		}
		return body
	}
	c := w.as("clerk")
	// It is judged as a new one is, while it is typed and when it is sent; what followed from the first cannot be changed.
	check := read[procedure.Check](t, c.do(http.MethodPost, path+"/check", `{"form":{"title":"扫码率"}}`))
	require.False(t, check.OK)
	refusedWith(t, c.do(http.MethodPost, path+"/actions", submit(`{"title":"扫码率"}`)), 422, "case.blocked")
	p := refusedWith(t, c.do(http.MethodPost, path+"/actions", submit(`{"title":"x","urgent":true}`)), 422, "case.blocked")
	require.Equal(t, "form.urgent", p.Errors[0].Path)
	refusedWith(t, w.as("member").do(http.MethodPost, path+"/check", `{"form":{}}`), 403, "task.not_holder")
	refusedWith(t, w.as("member").do(http.MethodPost, w.taskPath(w.taskID)+"/check", `{"form":{}}`), 422, "form.unexpected")
	refusedWith(t, w.as("member").do(http.MethodPost, w.taskPath(w.taskID)+"/actions", map[string]any{"action": "answer", "answer": "agree", "form": json.RawMessage(`{}`)}), 422, "form.unexpected")
	require.Empty(t, w.sent)

	require.Equal(t, 200, c.do(http.MethodPost, path+"/actions", submit(`{"title":"网点登记","urgent":false}`)).Code)
	require.Equal(t, &procedure.Amended{Title: "摸底登记", Facts: []byte(`{}`), Base: w.sent[0].Head}, w.sent[0].Amended)
	require.JSONEq(t, `{"title":"网点登记"}`, string(w.sent[0].Fields))
	for _, same := range []string{"", `{"title":"x"}`} { // who changes nothing sends words and files, as ever
		require.Equal(t, 200, c.do(http.MethodPost, path+"/actions", submit(same)).Code)
		require.Nil(t, w.sent[len(w.sent)-1].Amended)
	}
}

func TestCorrection_NamesWhatIsDisputed(t *testing.T) {
	t.Parallel()
	w := correcting(t)
	c := w.as("member")
	path := w.taskPath(w.taskID) + "/actions"
	body := map[string]any{"action": "answer", "answer": "supplement", "opinion": "请更正", "disputed": []string{"nothing"}}
	refusedWith(t, c.do(http.MethodPost, path, body), 422, "disputed.unexpected")
	body["disputed"] = []string{"title"}
	require.Equal(t, 200, c.do(http.MethodPost, path, body).Code)
	require.JSONEq(t, `{"disputed":["title"]}`, string(w.sent[0].Fields))
	body["answer"] = "agree"
	refusedWith(t, c.do(http.MethodPost, path, body), 422, "disputed.unexpected")
}
