package sim

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/sampleform"
)

// ScriptSeed generates the district of the scripted tests.
const ScriptSeed = 1

// RunScript plays a script in a calm world, in place of the model's own cases. What the script leaves open stays open.
// finished is false if a violation has ended the seed first.
func RunScript(t *testing.T, seed uint64, m Model, script func(*World)) (r Result, finished bool) {
	t.Helper()
	m.File = func(w *World) {
		w.Calm = true
		script(w)
		finished = true
		panic(Abort{})
	}
	r, err := OnSQLite(t.Context(), seed, m)
	require.NoError(t, err)
	return r, finished
}

// PlayScript is RunScript for a script that must finish without a violation.
func PlayScript(t *testing.T, seed uint64, m Model, script func(*World)) Result {
	t.Helper()
	r, finished := RunScript(t, seed, m, script)
	for _, v := range r.Violations {
		t.Error(&Finding{Violation: v, Count: 1})
	}
	require.True(t, finished)
	return r
}

// PlayRound plays one round of a model with other cases than its own, to their end.
func PlayRound(t *testing.T, m Model, file func(*World)) Result {
	t.Helper()
	m.Rounds = 1
	m.File = file
	r, err := OnSQLite(t.Context(), ScriptSeed, m)
	require.NoError(t, err)
	return r
}

// Story plays a script in the district of ScriptSeed, in parallel with other tests.
func Story(t *testing.T, script func(*World)) {
	t.Helper()
	t.Parallel()
	PlayScript(t, ScriptSeed, Model{Name: "story"}, script)
}

// RequireWords expects a text to contain some words, and returns it.
func RequireWords(t *testing.T, text string, words ...string) string {
	t.Helper()
	for _, w := range words {
		require.Contains(t, text, w)
	}
	return text
}

// DismissAll leaves a post vacant. An empty unit or role matches any.
func DismissAll(w *World, unit string, role procedure.Role) {
	for _, a := range w.Holders(unit, role) {
		w.Dismiss(a)
	}
}

// AppointOnly leaves a post with one new holder.
func AppointOnly(w *World, unit string, role procedure.Role) *Actor {
	DismissAll(w, unit, role)
	return w.Appoint(unit, role)
}

// Act sends an action on a task, and checks the invariants.
func Act(by *Actor, task string, body Object) *Response {
	r := by.Post("/tasks/"+task+"/actions", body)
	by.W.Observe()
	return r
}

// Say answers a task with a fixed opinion and no form.
func Say(by *Actor, task string, a procedure.Answer) *Response {
	return Act(by, task, Object{"action": procedure.ActAnswer, "answer": a, "opinion": "已核对。"})
}

// Hand passes a task to another person by an action that has a target.
func Hand(by *Actor, task string, how procedure.Action, to *Actor) *Response {
	return Act(by, task, Object{"action": how, "target": Object{"unit": to.Unit, "user": to.User}, "opinion": "请办理。"})
}

// StepUntil plays one case until a condition holds. It is a dead end if the case closes first, or takes too many steps.
func StepUntil(c *Case, reached func() bool) {
	for n := 0; !reached(); n++ {
		if !c.Open() || n > maxCalmRounds {
			c.deadEnd()
		}
		c.W.step([]*Case{c})
	}
}

// StepTo plays one case until a stage is open.
func StepTo(c *Case, stage string) *Case {
	StepUntil(c, func() bool { return c.At(stage) })
	return c
}

// OpenTask returns the first open task of a stage.
func OpenTask(c *Case, stage string) cases.TaskView {
	for _, task := range c.OpenTasks() {
		if task.Stage == stage {
			return task
		}
	}
	c.W.Fatalf("script.stage", c.Number, "no task of %s is open: %s", stage, c.Sentence.Text)
	return cases.TaskView{}
}

// Reply is who gives an answer, and with what. Empty members are not sent.
type Reply struct {
	By       *Actor // nil: a holder of the task's post
	Opinion  string
	Form     Object
	Attach   bool   // a new file
	Happened string // an earlier day of the step
}

// SendAnswer answers the first open task of a stage.
func SendAnswer(c *Case, stage string, answer procedure.Answer, r Reply) *Response {
	task := OpenTask(c, stage)
	if r.By == nil {
		r.By = c.W.Actor(task.Holder.Unit, task.Holder.Role)
	}
	body := Object{"action": procedure.ActAnswer, "answer": answer}
	if r.Opinion != "" {
		body["opinion"] = r.Opinion
	}
	if r.Form != nil {
		body["form"] = r.Form
	}
	if r.Happened != "" {
		body["happened"] = Object{"day": r.Happened, "reason": "当天已经办了，经办人外出"}
	}
	if r.Attach {
		body["files"] = []string{r.By.Attach()}
	}

	return Act(r.By, task.ID, body)
}

// WholeForm returns the form in force with some fields replaced, as the console sends it. Without fields it is nil.
func WholeForm(c *Case, fields Object) Object {
	if fields == nil {
		return nil
	}
	return sampleform.Override(c.Form(), fields)
}

// MustFile files an application that must be accepted.
func MustFile(by *Actor, kind procedure.Kind, form any) *Case {
	c, r := by.W.File(by, kind, form)
	r.Must()
	return c
}

// ApplicantOf returns somebody in the post that has filed a case.
func ApplicantOf(c *Case) *Actor { return c.W.Actor(c.Case.Unit, c.Case.InitiatorRole) }

// AppointToNewPost creates a custom post with one duty, and returns a new person who holds it in a unit.
func AppointToNewPost(w *World, unit, title string, duty procedure.Role) *Actor {
	a := w.NewPerson(unit, duty)
	w.Admin.Post("/post-types", Object{"title": title, "duties": []procedure.Role{duty}}).Into(&a.Custom)
	w.Actors = append(w.Actors, w.GivePost(a))
	return a
}

// SecondPost gives somebody another post, and a session in it.
func SecondPost(w *World, of *Actor, unit string, role procedure.Role, from string) *Actor {
	a := w.NewActor(of.User, of.Name, unit, role)
	a.PostID = w.RequestPost(Object{"user": a.User, "unit": unit, "role": role, "from": from})
	w.Actors = append(w.Actors, a)
	w.Observe()
	return a
}

// RecordOf returns the sentences of a case's record.
func RecordOf(c *Case) string {
	var lines []string
	for _, e := range c.Events {
		lines = append(lines, e.Text)
	}
	return strings.Join(lines, "\n")
}

// FillPurchasePosts appoints whoever a purchase needs beside the clerk.
func FillPurchasePosts(w *World, street string) {
	for _, role := range []procedure.Role{procedure.StreetHead, procedure.StreetCounsel, procedure.PurchaseReview} {
		w.Actor(street, role)
	}
	w.Actor(DepartmentsWith(procedure.PurchaseOffice)[0], procedure.PurchaseOffice)
}

// RequireSound expects a run to have filed a case and to have broken no rule.
func RequireSound(t *testing.T, r Result, err error) {
	t.Helper()
	require.NoError(t, err)
	require.NotEmpty(t, r.Cases, "no case was filed")
	for _, v := range r.Violations {
		t.Error(&Finding{Violation: v, Count: 1})
	}
}
