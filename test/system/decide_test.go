package system

import (
	"crypto/rand"
	"net/http"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/procedure"
	"gongzhi/test/system/systemtest"
)

// testTwoOfficialsDecideAtOnce: one is first; the other is told who, and loses nothing of what he wrote.
func testTwoOfficialsDecideAtOnce(t *testing.T, w *systemtest.Town) {
	names := map[int]string{0: "示例-钱二", 1: "示例-徐明"}
	officials := []*systemtest.Person{w.As(t, "office.qian"), w.As(t, "office.xu")}
	for round := range 8 {
		number := w.File(t, "tjj.sun", admission.Kind, systemtest.Application("两人同办"))
		task := w.Task(t, number, "formal-review", "office.qian")
		const opinion = "材料不全，请补正"

		replies := systemtest.Together(t,
			func() (systemtest.Reply, error) {
				return officials[0].Send(request{
					Method: "POST",
					Path:   systemtest.ActionsPath(task.ID),
					Body:   systemtest.Decision(procedure.Accept, ""),
				})
			},
			func() (systemtest.Reply, error) {
				return officials[1].Send(request{
					Method: "POST",
					Path:   systemtest.ActionsPath(task.ID),
					Body:   systemtest.Decision(procedure.Supplement, opinion),
				})
			})

		first := slices.IndexFunc(replies, func(r systemtest.Reply) bool { return r.Status == http.StatusOK })
		require.GreaterOrEqual(t, first, 0, "round %d: nobody was first: %s | %s", round, replies[0], replies[1])
		second := 1 - first
		require.Equal(t, http.StatusConflict, replies[second].Status, "round %d: %s", round, replies[second])
		p := replies[second].Refusal()
		require.Equal(t, "task.closed", p.Code, "round %d", round)
		require.Contains(t, p.Detail, names[first]+"先行办理", "round %d", round)

		if second == 1 {
			require.Contains(t, p.Detail, "已保存为草稿", "round %d", round)
			var drafts []struct {
				Form struct{ Opinion, Task string }
			}
			officials[1].Get(t, "/drafts", &drafts)
			require.True(t, slices.ContainsFunc(drafts, func(d struct {
				Form struct{ Opinion, Task string }
			}) bool {
				return d.Form.Task == task.ID && d.Form.Opinion == opinion
			}), "round %d: the opinion is lost", round)
		}

		require.Equal(t, 1, systemtest.CountAnswers(t, w, number, "formal-review", ""), "round %d", round)
	}
}

// testSameKey: repeated it is the same answer and one effect; with other content it is a conflict.
func testSameKey(t *testing.T, town *systemtest.Town) {
	clerk := town.As(t, "tjj.sun")
	office := town.As(t, "office.qian")
	key := rand.Text()

	file := request{
		Method: "POST",
		Path:   "/cases",
		Body:   systemtest.Filing(admission.Kind, systemtest.Application("只此一件")),
		Key:    key,
	}
	first := clerk.Expect(t, http.StatusCreated, file)
	var filed result
	first.Read(t, &filed)
	var again result
	clerk.Do(t, file).Read(t, &again)
	require.Equal(t, filed, again)
	// The order of names and white space are no other content.
	clerk.Do(t, request{
		Method: "POST",
		Path:   "/cases",
		Key:    key,
		Body: `{ "files": [], "form": ` + string(systemtest.MustJSON(t, systemtest.Application("只此一件"))) +
			`, "kind": "admission" }`,
	}).Read(t, &again)
	require.Equal(t, filed, again)

	for name, other := range map[string]request{
		"another body": {
			Method: "POST",
			Path:   "/cases",
			Body:   systemtest.Filing(admission.Kind, systemtest.Application("另一件")),
			Key:    key,
		},
		"another route": {
			Method: "POST",
			Path:   "/cases/" + filed.Number + "/actions",
			Body:   map[string]any{"action": "withdraw", "opinion": "x"},
			Key:    key,
		},
		"another person": {
			Method: "POST",
			Path:   "/cases/" + filed.Number + "/actions",
			Body:   map[string]any{"action": "terminate", "opinion": "x"},
			Key:    key,
		},
	} {
		who := clerk
		if name == "another person" {
			who = town.As(t, "ops.bai")
		}
		r := who.Do(t, other)
		require.Equal(t, http.StatusConflict, r.Status, "%s: %s", name, r)
		require.Equal(t, "idempotency.conflict", r.Refusal().Code, name)
	}

	task := town.Task(t, filed.Number, "formal-review", "office.qian")
	act := request{
		Method: "POST",
		Path:   systemtest.ActionsPath(task.ID),
		Body:   systemtest.Decision(procedure.Accept, ""),
		Key:    rand.Text(),
	}
	send := func() (systemtest.Reply, error) { return office.Send(act) }
	replies := systemtest.Together(t, send, send, send, send)
	for _, r := range replies {
		require.Equal(t, http.StatusOK, r.Status, "%s", r)
		var a, b result
		r.Read(t, &a)
		replies[0].Read(t, &b)
		require.Equal(t, b.Command, a.Command)
	}
	require.Equal(t, 1, systemtest.CountAnswers(t, town, filed.Number, "formal-review", ""))
	require.Equal(t, http.StatusOK, office.Do(t, act).Status, "also when the task is long closed")
	act.Body = systemtest.Decision(procedure.Refuse, "改主意了")
	r := office.Do(t, act)
	require.Equal(t, "idempotency.conflict", r.Refusal().Code, "%s", r)

	// Of what is no command, too: one draft, however often it is sent.
	save := request{
		Method: "POST",
		Path:   "/drafts",
		Key:    rand.Text(),
		Body:   map[string]any{"kind": "admission", "title": "草稿", "form": map[string]any{}},
	}
	one, two := clerk.Do(t, save), clerk.Do(t, save)
	require.Equal(t, one.Status, two.Status)
	require.JSONEq(t, string(one.Body), string(two.Body))
	save.Body = map[string]any{"kind": "admission", "title": "别的", "form": map[string]any{}}
	require.Equal(t, "idempotency.conflict", clerk.Do(t, save).Refusal().Code)

	// A refusal by the case is remembered as well: the same key never turns into another answer.
	closed := request{
		Method: "POST",
		Path:   systemtest.ActionsPath(task.ID),
		Body:   systemtest.Decision(procedure.Accept, ""),
		Key:    rand.Text(),
	}
	x, y := office.Do(t, closed), office.Do(t, closed)
	require.Equal(t, http.StatusConflict, x.Status)
	require.Equal(t, x.Refusal().Code, y.Refusal().Code)
}

// testActionsThatAreRefused: on closed tasks, in another's place, with too little: a reason each, and the
// record stays as it was.
func testActionsThatAreRefused(t *testing.T, town *systemtest.Town) {
	number := town.File(t, "tjj.sun", admission.Kind, systemtest.Application("不该办的"))
	done := town.Task(t, number, "formal-review", "office.qian")
	town.Answer(t, "office.qian", number, "formal-review", procedure.Accept, "")
	open := town.Task(t, number, "street-hearing", "jd01.jin")
	town.Task(t, number, "community-hearing", "sq0202.zou") // all tasks stand: nothing moves by itself now
	before := town.Look(t, number).Head

	for name, test := range map[string]struct {
		login  string
		path   string
		body   map[string]any
		status int
		code   string
	}{
		"closed": {
			login:  "office.xu",
			path:   systemtest.ActionsPath(done.ID),
			body:   systemtest.Decision(procedure.Accept, ""),
			status: 409,
			code:   "task.closed",
		},
		"another's": {
			login:  "ops.bai",
			path:   systemtest.ActionsPath(open.ID),
			body:   systemtest.Decision(procedure.Agree, ""),
			status: 403,
			code:   "task.not_holder",
		},
		"the applicant": {
			login:  "tjj.sun",
			path:   systemtest.ActionsPath(open.ID),
			body:   systemtest.Decision(procedure.Agree, ""),
			status: 403,
			code:   "task.not_holder",
		},
		"another street": {
			login:  "jd02.wei",
			path:   systemtest.ActionsPath(open.ID),
			body:   systemtest.Decision(procedure.Agree, ""),
			status: 403,
			code:   "task.not_holder",
		},
		"no opinion": {
			login:  "jd01.jin",
			path:   systemtest.ActionsPath(open.ID),
			body:   systemtest.Decision(procedure.Object, ""),
			status: 422,
			code:   "opinion.required",
		},
		"white opinion": {
			login:  "jd01.jin",
			path:   systemtest.ActionsPath(open.ID),
			body:   systemtest.Decision(procedure.Object, " \n\t "),
			status: 422,
			code:   "opinion.required",
		},
		"no such answer": {
			login:  "jd01.jin",
			path:   systemtest.ActionsPath(open.ID),
			body:   systemtest.Decision("maybe", ""),
			status: 422,
			code:   "answer.unknown",
		},
		"no answer": {
			login:  "jd01.jin",
			path:   systemtest.ActionsPath(open.ID),
			body:   map[string]any{"action": "answer"},
			status: 422,
			code:   "answer.unknown",
		},
		"no such action": {
			login:  "jd01.jin",
			path:   systemtest.ActionsPath(open.ID),
			body:   map[string]any{"action": "burn"},
			status: 422,
			code:   "input.choice",
		},
		"action of a case": {
			login:  "jd01.jin",
			path:   systemtest.ActionsPath(open.ID),
			body:   map[string]any{"action": "terminate"},
			status: 422,
			code:   "input.choice",
		},
		"no action": {
			login:  "jd01.jin",
			path:   systemtest.ActionsPath(open.ID),
			body:   map[string]any{},
			status: 422,
			code:   "input.required",
		},
		"a target too many": {
			login: "jd01.jin",
			path:  systemtest.ActionsPath(open.ID),
			body: map[string]any{
				"action": "answer",
				"answer": "agree",
				"target": map[string]any{"unit": "XW-02", "role": "street_office"},
			},
			status: 422,
			code:   "target.unexpected",
		},
		"hand to nobody": {
			login:  "jd01.jin",
			path:   systemtest.ActionsPath(open.ID),
			body:   map[string]any{"action": "transfer"},
			status: 422,
			code:   "target.choice",
		},
		"hand to no unit": {
			login: "jd01.jin",
			path:  systemtest.ActionsPath(open.ID),
			body: map[string]any{
				"action": "transfer",
				"target": map[string]any{"unit": "??", "role": "street_office"},
			},
			status: 422,
			code:   "target.unit",
		},
		"hand to no role": {
			login:  "jd01.jin",
			path:   systemtest.ActionsPath(open.ID),
			body:   map[string]any{"action": "transfer", "target": map[string]any{"unit": "XW-02", "role": "king"}},
			status: 422,
			code:   "target.role",
		},
		"hand to a stranger": {
			login:  "jd01.jin",
			path:   systemtest.ActionsPath(open.ID),
			body:   map[string]any{"action": "transfer", "target": map[string]any{"unit": "XW-02", "user": "nobody"}},
			status: 404,
		},
		"hand to an absentee": {
			login:  "jd01.jin",
			path:   systemtest.ActionsPath(open.ID),
			body:   map[string]any{"action": "transfer", "target": map[string]any{"unit": "XW-02", "user": "tjj.sun"}},
			status: 422,
			code:   "target.absent",
		},
		"urge oneself": {
			login:  "jd01.jin",
			path:   systemtest.ActionsPath(open.ID),
			body:   map[string]any{"action": "urge"},
			status: 409,
			code:   "urge.self",
		},
		"another's file": {
			login:  "jd01.jin",
			path:   systemtest.ActionsPath(open.ID),
			body:   systemtest.Decision(procedure.Agree, "", "AAAA"),
			status: 422,
			code:   "attachment.unknown",
		},
		"terminate": {
			login:  "tjj.sun",
			path:   "/cases/" + number + "/actions",
			body:   map[string]any{"action": "terminate", "opinion": "x"},
			status: 403,
		},
		"terminate in silence": {
			login:  "ops.bai",
			path:   "/cases/" + number + "/actions",
			body:   map[string]any{"action": "terminate"},
			status: 422,
			code:   "opinion.required",
		},
		"withdraw another's": {
			login:  "ops.bai",
			path:   "/cases/" + number + "/actions",
			body:   map[string]any{"action": "withdraw", "opinion": "x"},
			status: 403,
			code:   "case.not_initiator",
		},
		"complain too early": {
			login:  "sq0101.tao",
			path:   "/cases/" + number + "/actions",
			body:   map[string]any{"action": "complain", "opinion": "x"},
			status: 409,
			code:   "complain.early",
		},
		"pause without ground": {
			login:  "office.qian",
			path:   "/cases/" + number + "/actions",
			body:   map[string]any{"action": "pause", "opinion": "x", "ground": "weather"},
			status: 422,
			code:   "ground.choice",
		},
		"resume what runs": {
			login:  "office.qian",
			path:   "/cases/" + number + "/actions",
			body:   map[string]any{"action": "resume"},
			status: 409,
			code:   "clock.running",
		},
	} {
		r := town.As(t, test.login).Do(t, request{Method: "POST", Path: test.path, Body: test.body})
		if r.Status != test.status || (test.code != "" && !r.Says(test.code)) {
			t.Errorf("%s: want %d %s, got %s", name, test.status, test.code, r)
		}
	}
	require.Equal(t, before, town.Look(t, number).Head, "a refused action left something in the record")
	// The control: what is allowed changes it.
	town.Answer(t, "jd01.jin", number, "street-hearing", procedure.Agree, "")
	require.NotEqual(t, before, town.Look(t, number).Head)
}
