package sim

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/internal/sampleform"
	"gongzhi/procedure"
)

// scriptSeed generates the district of the scripted tests.
const scriptSeed = 1

// runScript plays a script in a calm world, in place of the model's own cases. What the script leaves open stays open. finished is false
// if a violation has ended the seed first.
func runScript(t *testing.T, seed uint64, m Model, script func(*World)) (r Result, finished bool) {
	t.Helper()
	m.File = func(w *World) {
		w.Calm = true
		script(w)
		finished = true
		panic(abort{})
	}
	r, err := onSQLite(t.Context(), seed, m)
	require.NoError(t, err)
	return r, finished
}

// playScript is runScript for a script that must finish without a violation.
func playScript(t *testing.T, seed uint64, m Model, script func(*World)) Result {
	t.Helper()
	r, finished := runScript(t, seed, m, script)
	for _, v := range r.Violations {
		t.Error(&Finding{Violation: v, Count: 1})
	}
	require.True(t, finished)
	return r
}

// playRound plays one round of a model with other cases than its own, to their end.
func playRound(t *testing.T, m Model, file func(*World)) Result {
	t.Helper()
	m.Rounds = 1
	m.File = file
	r, err := onSQLite(t.Context(), scriptSeed, m)
	require.NoError(t, err)
	return r
}

// story plays a script with the model of admissions.
func story(t *testing.T, script func(*World)) {
	t.Helper()
	t.Parallel()
	playScript(t, scriptSeed, admissionModel(), script)
}

// requireWords expects a text to contain some words, and returns it.
func requireWords(t *testing.T, text string, words ...string) string {
	t.Helper()
	for _, w := range words {
		require.Contains(t, text, w)
	}
	return text
}

// dismissAll leaves a post vacant. An empty unit or role matches any.
func dismissAll(w *World, unit string, role procedure.Role) {
	for _, a := range w.Holders(unit, role) {
		w.Dismiss(a)
	}
}

// only leaves a post with one new holder.
func only(w *World, unit string, role procedure.Role) *Actor {
	dismissAll(w, unit, role)
	return w.Appoint(unit, role)
}

func act(by *Actor, task string, body Object) *Response {
	r := by.Post("/tasks/"+task+"/actions", body)
	by.w.Observe()
	return r
}

func say(by *Actor, task string, a procedure.Answer) *Response {
	return act(by, task, Object{"action": procedure.ActAnswer, "answer": a, "opinion": "已核对。"})
}

func hand(by *Actor, task string, how procedure.Action, to *Actor) *Response {
	return act(by, task, Object{"action": how, "target": Object{"unit": to.Unit, "user": to.User}, "opinion": "请办理。"})
}

// stepUntil plays one case until a condition holds. It is a dead end if the case closes first, or takes too many steps.
func stepUntil(c *Case, reached func() bool) {
	for n := 0; !reached(); n++ {
		if !c.Open() || n > maxCalmRounds {
			c.deadEnd()
		}
		c.W.step([]*Case{c})
	}
}

// stepTo plays one case until a stage is open.
func stepTo(c *Case, stage string) *Case {
	stepUntil(c, func() bool { return c.At(stage) })
	return c
}

// openTask returns the first open task of a stage.
func openTask(c *Case, stage string) cases.TaskView {
	for _, task := range c.OpenTasks() {
		if task.Stage == stage {
			return task
		}
	}
	c.W.Fatalf("script.stage", c.Number, "no task of %s is open: %s", stage, c.Sentence.Text)
	return cases.TaskView{}
}

// reply is who gives an answer, and with what. Empty members are not sent.
type reply struct {
	by       *Actor // nil: a holder of the task's post
	opinion  string
	form     Object
	attach   bool   // a new file
	happened string // an earlier day of the step
}

// sendAnswer answers the first open task of a stage.
func sendAnswer(c *Case, stage string, answer procedure.Answer, r reply) *Response {
	task := openTask(c, stage)
	if r.by == nil {
		r.by = c.W.Actor(task.Holder.Unit, task.Holder.Role)
	}
	body := Object{"action": procedure.ActAnswer, "answer": answer}
	if r.opinion != "" {
		body["opinion"] = r.opinion
	}
	if r.form != nil {
		body["form"] = r.form
	}
	if r.happened != "" {
		body["happened"] = Object{"day": r.happened, "reason": "当天已经办了，经办人外出"}
	}
	if r.attach {
		body["files"] = []string{r.by.Attach()}
	}
	return act(r.by, task.ID, body)
}

// wholeForm returns the form in force with some fields replaced, as released clients send it. Without fields it is nil.
func wholeForm(c *Case, fields Object) Object {
	if fields == nil {
		return nil
	}
	return sampleform.Override(c.Form(), fields)
}

// mustFile files an application that must be accepted.
func mustFile(by *Actor, kind procedure.Kind, form any) *Case {
	c, r := by.w.File(by, kind, form)
	r.Must()
	return c
}
