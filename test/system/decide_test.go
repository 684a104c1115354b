package system

import (
	"crypto/rand"
	"encoding/json"
	"net/http"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/procedure"
	"gongzhi/procedure/admission"
	"gongzhi/store/storetest"
)

func mustJSON(t *testing.T, v any) []byte {
	t.Helper()
	b, err := json.Marshal(v)
	require.NoError(t, err)
	return b
}

// together sends requests at the same moment and returns their answers in order.
func together(t *testing.T, calls ...func() (reply, error)) []reply {
	t.Helper()
	replies := make([]reply, len(calls))
	storetest.RunConcurrently(t, len(calls), func(i int) (err error) {
		replies[i], err = calls[i]()
		return err
	})
	for _, r := range replies {
		require.Empty(t, r.fault())
	}
	return replies
}

// answers counts the decisions in a case's record that one command made; an empty command counts all of a stage.
func answers(t *testing.T, w *town, number, stage, command string) int {
	t.Helper()
	n := 0
	for _, e := range w.events(t, number) {
		var a procedure.Answered
		if e.Type == procedure.TaskAnswered && json.Unmarshal(e.Data, &a) == nil && a.Stage == stage &&
			(command == "" || e.Command == command) {
			n++
		}
	}
	return n
}

// testTwoOfficialsDecideAtOnce: one is first; the other is told who, and loses nothing of what he wrote.
func testTwoOfficialsDecideAtOnce(t *testing.T, w *town) {
	names := map[int]string{0: "示例-钱二", 1: "示例-徐明"}
	officials := []*person{w.as(t, "office.qian"), w.as(t, "office.xu")}
	for round := range 8 {
		number := w.file(t, "tjj.sun", admission.Kind, application("两人同办"))
		task := w.task(t, number, "formal-review", "office.qian")
		const opinion = "材料不全，请补正"

		replies := together(t,
			func() (reply, error) {
				return officials[0].send(request{
					Method: "POST",
					Path:   actions(task.ID),
					Body:   decision(procedure.Accept, ""),
				})
			},
			func() (reply, error) {
				return officials[1].send(request{
					Method: "POST",
					Path:   actions(task.ID),
					Body:   decision(procedure.Supplement, opinion),
				})
			})

		first := slices.IndexFunc(replies, func(r reply) bool { return r.Status == http.StatusOK })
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
			officials[1].get(t, "/drafts", &drafts)
			require.True(t, slices.ContainsFunc(drafts, func(d struct {
				Form struct{ Opinion, Task string }
			}) bool {
				return d.Form.Task == task.ID && d.Form.Opinion == opinion
			}), "round %d: the opinion is lost", round)
		}

		require.Equal(t, 1, answers(t, w, number, "formal-review", ""), "round %d", round)
	}
}

// testSameKey: repeated it is the same answer and one effect; with other content it is a conflict.
func testSameKey(t *testing.T, town *town) {
	clerk := town.as(t, "tjj.sun")
	office := town.as(t, "office.qian")
	key := rand.Text()

	file := request{Method: "POST", Path: "/cases", Body: filing(admission.Kind, application("只此一件")), Key: key}
	first := clerk.expect(t, http.StatusCreated, file)
	var filed result
	first.read(t, &filed)
	var again result
	clerk.do(t, file).read(t, &again)
	require.Equal(t, filed, again)
	// The order of names and white space are no other content.
	clerk.do(t, request{
		Method: "POST",
		Path:   "/cases",
		Key:    key,
		Body: `{ "files": [], "form": ` + string(mustJSON(t, application("只此一件"))) +
			`, "kind": "admission" }`,
	}).read(t, &again)
	require.Equal(t, filed, again)

	for name, other := range map[string]request{
		"another body": {Method: "POST", Path: "/cases", Body: filing(admission.Kind, application("另一件")), Key: key},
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
			who = town.as(t, "ops.bai")
		}
		r := who.do(t, other)
		require.Equal(t, http.StatusConflict, r.Status, "%s: %s", name, r)
		require.Equal(t, "idempotency.conflict", r.Refusal().Code, name)
	}

	task := town.task(t, filed.Number, "formal-review", "office.qian")
	act := request{Method: "POST", Path: actions(task.ID), Body: decision(procedure.Accept, ""), Key: rand.Text()}
	send := func() (reply, error) { return office.send(act) }
	replies := together(t, send, send, send, send)
	for _, r := range replies {
		require.Equal(t, http.StatusOK, r.Status, "%s", r)
		var a, b result
		r.read(t, &a)
		replies[0].read(t, &b)
		require.Equal(t, b.Command, a.Command)
	}
	require.Equal(t, 1, answers(t, town, filed.Number, "formal-review", ""))
	require.Equal(t, http.StatusOK, office.do(t, act).Status, "also when the task is long closed")
	act.Body = decision(procedure.Refuse, "改主意了")
	r := office.do(t, act)
	require.Equal(t, "idempotency.conflict", r.Refusal().Code, "%s", r)

	// Of what is no command, too: one draft, however often it is sent.
	save := request{
		Method: "POST",
		Path:   "/drafts",
		Key:    rand.Text(),
		Body:   map[string]any{"kind": "admission", "title": "草稿", "form": map[string]any{}},
	}
	one, two := clerk.do(t, save), clerk.do(t, save)
	require.Equal(t, one.Status, two.Status)
	require.JSONEq(t, string(one.Body), string(two.Body))
	save.Body = map[string]any{"kind": "admission", "title": "别的", "form": map[string]any{}}
	require.Equal(t, "idempotency.conflict", clerk.do(t, save).Refusal().Code)

	// A refusal by the case is remembered as well: the same key never turns into another answer.
	closed := request{Method: "POST", Path: actions(task.ID), Body: decision(procedure.Accept, ""), Key: rand.Text()}
	x, y := office.do(t, closed), office.do(t, closed)
	require.Equal(t, http.StatusConflict, x.Status)
	require.Equal(t, x.Refusal().Code, y.Refusal().Code)
}

// testActionsThatAreRefused: on closed tasks, in another's place, with too little: a reason each, and the
// record stays as it was.
func testActionsThatAreRefused(t *testing.T, town *town) {
	number := town.file(t, "tjj.sun", admission.Kind, application("不该办的"))
	done := town.task(t, number, "formal-review", "office.qian")
	town.answer(t, "office.qian", number, "formal-review", procedure.Accept, "")
	open := town.task(t, number, "street-hearing", "jd01.jin")
	town.task(t, number, "community-hearing", "sq0202.zou") // all tasks stand: nothing moves by itself now
	before := town.look(t, number).Head

	for name, test := range map[string]struct {
		login  string
		path   string
		body   map[string]any
		status int
		code   string
	}{
		"closed": {
			login:  "office.xu",
			path:   actions(done.ID),
			body:   decision(procedure.Accept, ""),
			status: 409,
			code:   "task.closed",
		},
		"another's": {
			login:  "ops.bai",
			path:   actions(open.ID),
			body:   decision(procedure.Agree, ""),
			status: 403,
			code:   "task.not_holder",
		},
		"the applicant": {
			login:  "tjj.sun",
			path:   actions(open.ID),
			body:   decision(procedure.Agree, ""),
			status: 403,
			code:   "task.not_holder",
		},
		"another street": {
			login:  "jd02.wei",
			path:   actions(open.ID),
			body:   decision(procedure.Agree, ""),
			status: 403,
			code:   "task.not_holder",
		},
		"no opinion": {
			login:  "jd01.jin",
			path:   actions(open.ID),
			body:   decision(procedure.Object, ""),
			status: 422,
			code:   "opinion.required",
		},
		"white opinion": {
			login:  "jd01.jin",
			path:   actions(open.ID),
			body:   decision(procedure.Object, " \n\t "),
			status: 422,
			code:   "opinion.required",
		},
		"no such answer": {
			login:  "jd01.jin",
			path:   actions(open.ID),
			body:   decision("maybe", ""),
			status: 422,
			code:   "answer.unknown",
		},
		"no answer": {
			login:  "jd01.jin",
			path:   actions(open.ID),
			body:   map[string]any{"action": "answer"},
			status: 422,
			code:   "answer.unknown",
		},
		"no such action": {
			login:  "jd01.jin",
			path:   actions(open.ID),
			body:   map[string]any{"action": "burn"},
			status: 422,
			code:   "input.choice",
		},
		"action of a case": {
			login:  "jd01.jin",
			path:   actions(open.ID),
			body:   map[string]any{"action": "terminate"},
			status: 422,
			code:   "input.choice",
		},
		"no action": {
			login:  "jd01.jin",
			path:   actions(open.ID),
			body:   map[string]any{},
			status: 422,
			code:   "input.required",
		},
		"a target too many": {
			login: "jd01.jin",
			path:  actions(open.ID),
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
			path:   actions(open.ID),
			body:   map[string]any{"action": "transfer"},
			status: 422,
			code:   "target.choice",
		},
		"hand to no unit": {
			login: "jd01.jin",
			path:  actions(open.ID),
			body: map[string]any{
				"action": "transfer",
				"target": map[string]any{"unit": "??", "role": "street_office"},
			},
			status: 422,
			code:   "target.unit",
		},
		"hand to no role": {
			login:  "jd01.jin",
			path:   actions(open.ID),
			body:   map[string]any{"action": "transfer", "target": map[string]any{"unit": "XW-02", "role": "king"}},
			status: 422,
			code:   "target.role",
		},
		"hand to a stranger": {
			login:  "jd01.jin",
			path:   actions(open.ID),
			body:   map[string]any{"action": "transfer", "target": map[string]any{"unit": "XW-02", "user": "nobody"}},
			status: 404,
		},
		"hand to an absentee": {
			login:  "jd01.jin",
			path:   actions(open.ID),
			body:   map[string]any{"action": "transfer", "target": map[string]any{"unit": "XW-02", "user": "tjj.sun"}},
			status: 422,
			code:   "target.absent",
		},
		"urge oneself": {
			login:  "jd01.jin",
			path:   actions(open.ID),
			body:   map[string]any{"action": "urge"},
			status: 409,
			code:   "urge.self",
		},
		"another's file": {
			login:  "jd01.jin",
			path:   actions(open.ID),
			body:   decision(procedure.Agree, "", "AAAA"),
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
		r := town.as(t, test.login).do(t, request{Method: "POST", Path: test.path, Body: test.body})
		if r.Status != test.status || (test.code != "" && !r.says(test.code)) {
			t.Errorf("%s: want %d %s, got %s", name, test.status, test.code, r)
		}
	}
	require.Equal(t, before, town.look(t, number).Head, "a refused action left something in the record")
	// The control: what is allowed changes it.
	town.answer(t, "jd01.jin", number, "street-hearing", procedure.Agree, "")
	require.NotEqual(t, before, town.look(t, number).Head)
}
