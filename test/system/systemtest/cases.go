package systemtest

import (
	"crypto/rand"
	"encoding/json"
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/apiclient"
	"gongzhi/internal/app/demo"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/opsapi"
)

// Act sends an action on a task and expects a status; with a refusal also its code.
func (w *Town) Act(t *testing.T, login, task string, status int, code string, body map[string]any) {
	t.Helper()
	r := w.As(t, login).Expect(t, status, apiclient.Request{Method: "POST", Path: ActionsPath(task), Body: body})
	if code != "" {
		require.Equal(t, code, r.Refusal().Code, "%s", r)
	}
}

// OnCase sends an action on a case.
func (w *Town) OnCase(t *testing.T, login, number string, status int, code string, body map[string]any) {
	t.Helper()
	r := w.As(t, login).
		Expect(t, status, apiclient.Request{Method: "POST", Path: "/cases/" + number + "/actions", Body: body})
	if code != "" {
		require.Equal(t, code, r.Refusal().Code, "%s", r)
	}
}

// Recipient names the user, with the unit, to whom a task is handed.
func Recipient(login, unit string) map[string]any { return map[string]any{"user": login, "unit": unit} }

// TaskByID reads one task of a case.
func (w *Town) TaskByID(t *testing.T, number, id string) record.Task {
	t.Helper()
	for _, task := range w.Look(t, number).Tasks {
		if task.ID == id {
			return task
		}
	}
	t.Fatalf("no task %s", id)
	return record.Task{}
}

// CountAnswers counts the decisions in a case's record that one command made; an empty command counts all of a stage.
func CountAnswers(t *testing.T, w *Town, number, stage, command string) int {
	t.Helper()
	n := 0
	for _, e := range w.Events(t, number) {
		var a procedure.Answered
		if e.Type == procedure.TaskAnswered && json.Unmarshal(e.Data, &a) == nil && a.Stage == stage &&
			(command == "" || e.Command == command) {
			n++
		}
	}
	return n
}

// FileAtLength files an application with a cluster that has just started, and may only promise it at first.
func (w *Town) FileAtLength(t *testing.T, title string) string {
	t.Helper()
	var r apiclient.Result
	q := apiclient.Request{Method: "POST", Path: "/cases", Body: Filing(admission.Kind, Soon(title)), Key: rand.Text()}
	Eventually(t, "it is filed", SweepLimit, func() bool {
		got := w.As(t, "tjj.sun").Do(t, q)
		require.Less(t, got.Status, 300, "%s", got)
		got.Read(t, &r)
		return got.Status == http.StatusCreated
	})
	return r.Number
}

// Approve has everybody agree from acceptance to publication.
func (w *Town) Approve(t *testing.T, number string, directors ...string) {
	t.Helper()
	w.Consult(t, number, directors...)
	w.Answer(t, "lxh.zhao", number, "decision", procedure.Agree, "")
	w.Answer(t, "office.xu", number, "publication", procedure.Publish, "")
}

// Consult has everybody agree from acceptance to the joint review.
func (w *Town) Consult(t *testing.T, number string, directors ...string) {
	t.Helper()
	w.Answer(t, "office.qian", number, "formal-review", procedure.Accept, "")
	for _, login := range []string{"jd01.jin", "jd02.wei"} {
		w.Answer(t, login, number, "street-hearing", procedure.Agree, "")
	}
	for _, login := range directors {
		w.Answer(t, login, number, "community-hearing", procedure.Agree, "")
	}
	for _, login := range []string{"zzb.he", "sgb.lv", "mzj.shi", "czj.zhang", "sfj.kong", "jw.cao"} {
		w.Answer(t, login, number, "joint-review", procedure.Agree, "")
	}
}

// List reads a version of the district's list of admitted work.
func (w *Town) List(t *testing.T, version string) record.ListVersion {
	t.Helper()
	var v record.ListVersion
	w.As(t, "office.qian").Get(t, "/lists/"+demo.District+"/versions/"+version, &v)
	return v
}

// Inside reads what the operator sees of a case in the engine.
func (w *Town) Inside(t *testing.T, number string) opsapi.InsideView {
	t.Helper()
	var v opsapi.InsideView
	w.As(t, "ops.bai").Get(t, "/cases/"+number+"/inside", &v)
	return v
}
