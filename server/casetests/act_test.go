package casetests

import (
	"context"
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/internal/platform/idempotency"
	"gongzhi/internal/platform/urlpath"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/blocks"
	"gongzhi/internal/record"
	"gongzhi/server/auth"
	"gongzhi/server/caseapi"
	"gongzhi/server/servertest"
)

// recordAnswers makes the engine record each command as the answer to its task.
func recordAnswers(w *servertest.World) {
	w.OnSend = func(c record.Command) error {
		w.RecordCommand(c, procedure.TaskAnswered, procedure.Answered{Task: c.Task, Answer: c.Answer})
		return nil
	}
}

func TestAnswerTravels(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	recordAnswers(w)
	c := w.As("member")
	key := servertest.NewKey()
	r := c.Keyed(key, http.MethodPost, w.TaskPath(w.TaskID)+"/actions", map[string]any{
		"action":    "answer",
		"answer":    "return",
		"opinion":   " 请补充经费说明 ",
		"return_to": "file",
		"mode":      "straight",
		"fields":    map[string]any{"days": 3},
	})
	require.Equal(t, 200, r.Code, r.Body.String())
	res := servertest.Read[cases.ActionResult](t, r)
	require.Equal(t, record.CommandDone, res.State)
	require.Equal(t, int64(8), res.Seq)
	require.Equal(t, "XW-ZR-2026-014", res.Case.Number)
	require.Len(t, w.Sent, 1)
	got := w.Sent[0]
	require.Equal(t, procedure.Command{
		ID:       key,
		Case:     "XW-ZR-2026-014",
		Action:   procedure.ActAnswer,
		Task:     w.TaskID,
		Answer:   procedure.Return,
		ReturnTo: "file",
		Mode:     procedure.Straight,
		Head:     7,
		Actor:    procedure.Actor{User: "member", Name: "示例-李四", Unit: "XW-CZ", Role: procedure.AdmissionMember},
		At:       w.Now.UTC(),
	}, got.Command)
	require.Equal(t, "请补充经费说明", got.Opinion)
	require.JSONEq(t, `{"days":3}`, string(got.Fields))

	where := servertest.Read[caseapi.CommandView](t, c.Do(http.MethodGet, "/commands/"+key, nil))
	require.Equal(t, caseapi.CommandView{ID: key, State: record.CommandDone, Case: "XW-ZR-2026-014", Seq: 8}, where)
}

// TestIdempotency repeats requests: with the same content, with another, by another person, and after a refusal.
func TestIdempotency(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	client := w.As("member")
	for key, code := range map[string]string{
		"":                       "idempotency.missing",
		"short":                  "idempotency.invalid",
		"with space in it 12345": "idempotency.invalid",
	} {
		servertest.RefusedWith(t,
			client.Keyed(key, http.MethodPost, w.TaskPath(w.TaskID)+"/actions",
				map[string]any{"action": "answer", "answer": "agree"}),
			422,
			code,
		)
	}
	require.Empty(t, w.Sent)

	key := servertest.NewKey()
	recordAnswers(w)
	code, first := w.Answer(client, key, map[string]any{"answer": "agree", "opinion": "同意"})
	require.Equal(t, 200, code, first)
	code, second := w.Answer(client, key, map[string]any{"opinion": "同意", "answer": "agree"})
	require.Equal(t, 200, code)
	require.Equal(t, first, second)
	require.Len(t, w.Sent, 1, "the engine was asked once")

	r := client.Keyed(key, http.MethodPost, w.TaskPath(w.TaskID)+"/actions", map[string]any{
		"action":  "answer",
		"answer":  "agree",
		"opinion": "另一意见",
	})
	servertest.RefusedWith(t, r, 409, "idempotency.conflict")
	r = w.As("colleague").Keyed(key, http.MethodPost, w.TaskPath(w.TaskID)+"/actions", map[string]any{
		"action":  "answer",
		"answer":  "agree",
		"opinion": "同意",
	})
	servertest.RefusedWith(t, r, 409, "idempotency.conflict")

	// A write that is not a command.
	key = servertest.NewKey()
	d := servertest.Read[record.Draft](t,
		client.Keyed(key, http.MethodPost, "/drafts", `{"kind":"admission","title":"x","form":{"b":1,"a":2}}`))
	again := servertest.Read[record.Draft](t,
		client.Keyed(key, http.MethodPost, "/drafts", ` {"form":{"a":2,"b":1},"title":"x","kind":"admission"}`))
	require.Equal(t, d, again)
	require.Equal(t, 1, w.Rows("drafts"))
	servertest.RefusedWith(t,
		client.Keyed(key, http.MethodPost, "/drafts", `{"kind":"admission","title":"y","form":{}}`),
		409,
		"idempotency.conflict",
	)
	servertest.RefusedWith(t,
		client.Keyed(key, http.MethodPost, "/delegations", `{"to":"clerk","begin":"2026-09-21","end":"2026-09-30"}`),
		409,
		"idempotency.conflict",
	)
	// The key is given back after a refusal.
	key = servertest.NewKey()
	servertest.RefusedWith(t, client.Keyed(key, http.MethodPost, "/drafts", `{"kind":"nothing","title":"y","form":{}}`),
		404, "procedure.not_found")
	require.Equal(t, 200,
		client.Keyed(key, http.MethodPost, "/drafts", `{"kind":"admission","title":"y","form":{}}`).Code)
}

func TestPasswordsLeaveNoDigest(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	key := servertest.NewKey()
	c := w.As("admin")
	require.Equal(t, 200,
		c.Keyed(key, http.MethodPost, "/users", `{"id":"newbie","name":"示例-新","password":"Lingqi-2026-ab"}`).Code)
	answer, fresh, err := w.ReserveKey(t.Context(), "admin", key,
		idempotency.Digest(http.MethodPost, urlpath.API+"/users", "p-admin", []byte(nil)))
	require.NoError(t, err, "the digest is of nothing")
	require.False(t, fresh)
	require.NotContains(t, string(answer), "Lingqi")
}

// TestRefusals is what the API refuses before anything is stored.
func TestRefusals(t *testing.T) {
	t.Parallel()
	for name, test := range map[string]struct {
		by     string
		body   map[string]any
		status int
		code   string
	}{
		"not the holder": {
			by:     "office",
			body:   map[string]any{"action": "answer", "answer": "agree"},
			status: 403,
			code:   "task.not_holder",
		},
		"unknown answer": {
			by:     "member",
			body:   map[string]any{"action": "answer", "answer": "silent"},
			status: 422,
			code:   "answer.unknown",
		},
		"no opinion": {
			by:     "member",
			body:   map[string]any{"action": "answer", "answer": "object", "opinion": " \n"},
			status: 422,
			code:   "opinion.required",
		},
		"no file": {
			by:     "member",
			body:   map[string]any{"action": "answer", "answer": "paid"},
			status: 422,
			code:   "attachment.required",
		},
		"foreign file": {
			by:     "member",
			body:   map[string]any{"action": "answer", "answer": "paid", "files": []string{"f1"}},
			status: 422,
			code:   "attachment.unknown",
		},
		"file of another case": {
			by:     "member",
			body:   map[string]any{"action": "answer", "answer": "paid", "files": []string{"f2"}},
			status: 422,
			code:   "attachment.used",
		},
		"nowhere to return": {
			by: "member",
			body: map[string]any{
				"action":    "answer",
				"answer":    "return",
				"opinion":   "x",
				"return_to": "review",
				"mode":      "rerun",
			},
			status: 422,
			code:   "return.stage",
		},
		"return without a mode": {
			by:     "member",
			body:   map[string]any{"action": "answer", "answer": "return", "opinion": "x", "return_to": "file"},
			status: 422,
			code:   "return.mode",
		},
		"return where none is": {
			by:     "member",
			body:   map[string]any{"action": "answer", "answer": "agree", "return_to": "file"},
			status: 422,
			code:   "return.unexpected",
		},
		"a signer where none is": {
			by:     "member",
			body:   map[string]any{"action": "answer", "answer": "agree", "removed": "x"},
			status: 422,
			code:   "signer.unexpected",
		},
		"days where none are": {
			by:     "member",
			body:   map[string]any{"action": "answer", "answer": "agree", "days": 3},
			status: 422,
			code:   "extend.unexpected",
		},
		"no target": {
			by:     "member",
			body:   map[string]any{"action": "transfer"},
			status: 422,
			code:   "target.choice",
		},
		"post and person": {
			by: "member",
			body: map[string]any{
				"action": "transfer",
				"target": map[string]string{"unit": "XW-TJ", "role": "admin", "user": "clerk"},
			},
			status: 422,
			code:   "target.choice",
		},
		"an operator to himself": {
			by:     "operator",
			body:   map[string]any{"action": "transfer", "target": map[string]string{"unit": "XW", "user": "operator"}},
			status: 422,
			code:   "target.self",
		},
		"to the own post": {
			by:     "operator",
			body:   map[string]any{"action": "transfer", "target": map[string]string{"unit": "XW", "role": "operator"}},
			status: 422,
			code:   "target.self",
		},
		"unknown unit": {
			by:     "member",
			body:   map[string]any{"action": "transfer", "target": map[string]string{"unit": "ZZ", "role": "admin"}},
			status: 422,
			code:   "target.unit",
		},
		"unknown role": {
			by:     "member",
			body:   map[string]any{"action": "transfer", "target": map[string]string{"unit": "XW", "role": "king"}},
			status: 422,
			code:   "target.role",
		},
		"person elsewhere": {
			by:     "member",
			body:   map[string]any{"action": "delegate", "target": map[string]string{"unit": "XW", "user": "clerk"}},
			status: 422,
			code:   "target.absent",
		},
		"target where none is": {
			by:     "member",
			body:   map[string]any{"action": "read", "target": map[string]string{"unit": "XW", "user": "operator"}},
			status: 422,
			code:   "target.unexpected",
		},
		"nobody to remove": {
			by:     "member",
			body:   map[string]any{"action": "remove_signer", "removed": "x"},
			status: 409,
			code:   "signer.none",
		},
		"nothing to take back": {
			by:     "member",
			body:   map[string]any{"action": "take_back"},
			status: 409,
			code:   "task.not_answered",
		},
		"urging oneself": {
			by:     "member",
			body:   map[string]any{"action": "urge"},
			status: 409,
			code:   "urge.self",
		},
		"case action on a task": {
			by:     "member",
			body:   map[string]any{"action": "terminate"},
			status: 422,
			code:   "input.invalid",
		},
		"unknown task in scope": {
			by:     "stranger",
			body:   map[string]any{"action": "answer", "answer": "agree"},
			status: 404,
			code:   "task.not_found",
		},
		"delegating for another": {
			by: "office",
			body: map[string]any{
				"action": "delegate",
				"target": map[string]string{"unit": "XW-CZ", "user": "colleague"},
			},
			status: 403,
			code:   "task.not_holder",
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := servertest.New(t)
			w.Uploaded(servertest.Attachment("f1", "clerk"))
			used := servertest.Attachment("f2", "member")
			used.Case = "XW-ZR-2026-001"
			w.Uploaded(used)
			r := w.As(test.by).Do(http.MethodPost, w.TaskPath(w.TaskID)+"/actions", test.body)
			if test.code == "input.invalid" {
				servertest.RefusedWithin(t, r, test.status, "input.choice")
			} else {
				servertest.RefusedWith(t, r, test.status, test.code)
			}
			require.Empty(t, w.Sent)
			require.Empty(t, w.Commands())
		})
	}
}

// TestTooLate is the race of two colleagues: the loser's opinion is kept.
func TestTooLate(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	c := w.As("colleague")

	// The colleague was first by so little that only the engine knows.
	w.OnSend = func(record.Command) error {
		w.AgreeTask(w.TaskID, "member")
		return procedure.AnsweredBefore("member", "示例-李四", "同意", procedure.Actor{User: "colleague"})
	}
	body := map[string]any{"action": "answer", "answer": "object", "opinion": "经费未落实"}
	key := servertest.NewKey()
	r := c.Keyed(key, http.MethodPost, w.TaskPath(w.TaskID)+"/actions", body)

	p := servertest.RefusedWith(t, r, 409, "task.closed")
	require.Equal(t, "本待办已由示例-李四先行办理，办理结果为「同意」。您填写的意见已保存为草稿。", p.Detail)
	require.NotEmpty(t, p.Kept)
	require.Equal(t, record.CommandRefused, w.Commands()[key].State)
	require.Equal(t, 1, w.Rows("drafts"))
	// The same key gives the same refusal, and the engine is not asked again.
	require.Equal(t,
		p,
		servertest.RefusedWith(t, c.Keyed(key, http.MethodPost, w.TaskPath(w.TaskID)+"/actions", body), 409,
			"task.closed"),
	)
	require.Len(t, w.Sent, 1)

	// Another try is refused before it is stored; the draft is the same one, with the newer text.
	body["opinion"] = "经费仍未落实"
	servertest.RefusedWith(t, c.Do(http.MethodPost, w.TaskPath(w.TaskID)+"/actions", body), 409, "task.closed")
	drafts := servertest.Read[[]record.Draft](t, c.Do(http.MethodGet, "/drafts", nil))
	require.Len(t, drafts, 1)
	require.Contains(t, string(drafts[0].Form), "经费仍未落实")
	require.Contains(t, string(drafts[0].Form), w.TaskID)
}

// TestUnknown is a time-out: the command stays pending, 202 says where to look, and a repeat with the
// same key finishes it.
func TestUnknown(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	c := w.As("member")
	w.OnSend = func(record.Command) error { return context.DeadlineExceeded }
	key := servertest.NewKey()
	code, text := w.Answer(c, key, map[string]any{"answer": "agree"})
	require.Equal(t, 202, code, text)
	require.JSONEq(t, `{"command":"`+key+`","state":"pending","where":"/api/v1/commands/`+key+`"}`, text)
	require.Equal(t, record.CommandPending, w.Commands()[key].State)
	w.OnSend = nil
	code, text = w.Answer(c, key, map[string]any{"answer": "agree"})
	require.Equal(t, 200, code, text)
}

// TestDeputy acts under a delegation: «B 代 A».
func TestDeputy(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	w.Delegates(servertest.Delegation("g1", "member", "street2"))
	c := w.As("street2")
	me := servertest.Read[auth.Me](t, c.Do(http.MethodGet, "/session", nil))
	require.Equal(t, "member", me.Represents[0].User)
	require.Equal(t, 1, me.Counts.Todo)
	code, text := w.Answer(c, servertest.NewKey(), map[string]any{"answer": "agree"})
	require.Equal(t, 200, code, text)
	require.Equal(t, "示例-吴七 代 示例-李四", w.Sent[0].Actor.Title())
	require.Equal(t, "XW-CZ", w.Sent[0].Actor.Unit)
}

func TestOperatorReassigns(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	r := w.As("operator").Do(http.MethodPost, w.TaskPath(w.TaskID)+"/actions", map[string]any{
		"action": "transfer",
		"target": map[string]string{"unit": "XW-CZ", "user": "colleague"},
	})
	require.Equal(t, 200, r.Code, r.Body.String())
	require.Equal(t, procedure.Holder{
		Unit:     "XW-CZ",
		UnitName: "区财政局",
		User:     "colleague",
		UserName: "示例-王五",
	}, *w.Sent[0].Target)
	require.Equal(t, "operator", w.Sent[0].Actor.User)
}

func TestCaseActions(t *testing.T) {
	t.Parallel()
	for name, test := range map[string]struct {
		by     string
		body   map[string]any
		status int
		code   string
	}{
		"withdraw": {
			by:     "clerk",
			body:   map[string]any{"action": "withdraw", "opinion": "不再需要"},
			status: 200,
			code:   "",
		},
		"withdraw of others": {
			by:     "office",
			body:   map[string]any{"action": "withdraw", "opinion": "x"},
			status: 403,
			code:   "case.not_initiator",
		},
		"withdraw says nothing": {
			by:     "clerk",
			body:   map[string]any{"action": "withdraw"},
			status: 422,
			code:   "opinion.required",
		},
		"terminate without a second person": {
			by:     "operator",
			body:   map[string]any{"action": "terminate", "opinion": "重复立项"},
			status: 403,
			code:   "action.needs_review",
		},
		"pause": {
			by:     "office",
			body:   map[string]any{"action": "pause", "ground": "hearing", "opinion": "召开听证会"},
			status: 200,
			code:   "",
		},
		"pause without a ground": {
			by:     "office",
			body:   map[string]any{"action": "pause", "opinion": "x"},
			status: 422,
			code:   "ground.choice",
		},
		"pause by the applicant": {
			by:     "clerk",
			body:   map[string]any{"action": "pause", "ground": "hearing", "opinion": "x"},
			status: 403,
			code:   "auth.forbidden",
		},
		"resume what runs": {
			by:     "office",
			body:   map[string]any{"action": "resume"},
			status: 409,
			code:   "clock.running",
		},
		"copy": {
			by: "clerk",
			body: map[string]any{
				"action": "copy",
				"target": map[string]string{"unit": "XW-02", "role": "street.office"},
			},
			status: 200,
			code:   "",
		},
		"suspend": {
			by:     "operator",
			body:   map[string]any{"action": "suspend", "opinion": "核查"},
			status: 200,
			code:   "",
		},
		"suspend says nothing": {
			by:     "operator",
			body:   map[string]any{"action": "suspend"},
			status: 422,
			code:   "opinion.required",
		},
		"suspend by the office": {
			by:     "office",
			body:   map[string]any{"action": "suspend", "opinion": "核查"},
			status: 403,
			code:   "auth.forbidden",
		},
		"continue what runs": {
			by:     "operator",
			body:   map[string]any{"action": "continue", "opinion": "查清"},
			status: 409,
			code:   "case.not_suspended",
		},
		"display again": {
			by:     "operator",
			body:   map[string]any{"action": "republish", "opinion": "公示不足", "notice": "n1", "days": 15},
			status: 200,
			code:   "",
		},
		"display what stays": {
			by:     "operator",
			body:   map[string]any{"action": "republish", "opinion": "公示不足", "notice": "n2", "days": 15},
			status: 422,
			code:   "notice.choice",
		},
		"display for no days": {
			by:     "operator",
			body:   map[string]any{"action": "republish", "opinion": "公示不足", "notice": "n1"},
			status: 422,
			code:   "notice.days",
		},
		"display for too long": {
			by:     "operator",
			body:   map[string]any{"action": "republish", "opinion": "公示不足", "notice": "n1", "days": 91},
			status: 422,
			code:   "input.invalid",
		},
		"display by the office": {
			by:     "office",
			body:   map[string]any{"action": "republish", "opinion": "公示不足", "notice": "n1", "days": 15},
			status: 403,
			code:   "auth.forbidden",
		},
		"a notice nobody asked": {
			by:     "operator",
			body:   map[string]any{"action": "terminate", "opinion": "x", "notice": "n1"},
			status: 422,
			code:   "notice.unexpected",
		},
		"a ground nobody asked": {
			by:     "operator",
			body:   map[string]any{"action": "terminate", "opinion": "x", "ground": "hearing"},
			status: 422,
			code:   "ground.unexpected",
		},
		"complain too early": {
			by:     "director",
			body:   map[string]any{"action": "complain", "opinion": "要求加装台账"},
			status: 409,
			code:   "complain.early",
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := servertest.New(t)
			w.Stock()
			w.OpenTask(servertest.SampleNumber, procedure.Opened{
				Holder: procedure.Holder{Unit: "0101", Role: procedure.CommunityDirector},
			})

			w.Record(servertest.SampleNumber, procedure.NoticePosted, procedure.Posted{
				Notice: "n1",
				Title:  "表决公告",
				Text:   "全文",
				Until:  "2026-09-12",
			})

			w.Record(servertest.SampleNumber, procedure.NoticePosted, procedure.Posted{Notice: "n2", Title: "清单变更"})
			r := w.As(test.by).Do(http.MethodPost, "/cases/XW-ZR-2026-014/actions", test.body)
			if test.code != "" {
				servertest.RefusedWith(t, r, test.status, test.code)
				return
			}

			require.Equal(t, test.status, r.Code, r.Body.String())
			require.Equal(t, procedure.Action(test.body["action"].(string)), w.Sent[0].Action)
			if test.body["notice"] != nil {
				require.Equal(t, &procedure.Posted{
					Title: "表决公告",
					Text:  "全文",
					Body:  blocks.Text("全文"),
				}, w.Sent[0].Notice)
				require.Equal(t, 15, w.Sent[0].Days)
			}
		})
	}
}

// An answer may name to whom the case goes (派单). The page learns who may be named, and what it sends is checked and
// travels.
func TestAnswerNamesSomebody(t *testing.T) {
	t.Parallel()
	to := &procedure.Addressee{Role: procedure.CommunityDirector, Levels: []procedure.Level{procedure.Community}}
	for name, test := range map[string]struct {
		target map[string]string
		code   string // empty: it travels
		want   procedure.Holder
	}{
		"the unit alone": {
			target: map[string]string{"unit": "0101"},
			code:   "",
			want: procedure.Holder{
				Unit:     "0101",
				UnitName: "槐荫社区",
				Role:     procedure.CommunityDirector,
				RoleName: procedure.CommunityDirector.Title(),
			},
		},
		"a person": {
			target: map[string]string{"unit": "0101", "user": "director"},
			code:   "",
			want: procedure.Holder{
				Unit:     "0101",
				UnitName: "槐荫社区",
				Role:     procedure.CommunityDirector,
				User:     "director",
				UserName: "示例-郑八",
			},
		},
		"nobody": {target: nil, code: "target.choice", want: procedure.Holder{}},
		"another post": {
			target: map[string]string{"unit": "0101", "role": "street.office"},
			code:   "target.post",
			want:   procedure.Holder{},
		},
		"another level": {
			target: map[string]string{"unit": "XW-01"},
			code:   "target.level",
			want:   procedure.Holder{},
		},
		"somebody else's": {
			target: map[string]string{"unit": "XW-01", "user": "street"},
			code:   "target.post",
			want:   procedure.Holder{},
		},
		"a person not there": {
			target: map[string]string{"unit": "0101", "user": "clerk"},
			code:   "target.absent",
			want:   procedure.Holder{},
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			option := procedure.Option{Answer: procedure.Accept, Label: "受理，派给…", Effect: procedure.Forward, To: to}
			w := servertest.New(t, servertest.WithOptions(option))
			client := w.As("member")
			actions := servertest.Read[cases.TaskDetail](t,
				client.Do(http.MethodGet, w.TaskPath(w.TaskID), nil)).Actions
			require.True(t, actions[0].Needs.Target)
			require.Equal(t, to, actions[0].Needs.To)

			body := map[string]any{"action": "answer", "answer": "accept"}
			if test.target != nil {
				body["target"] = test.target
			}

			r := client.Do(http.MethodPost, w.TaskPath(w.TaskID)+"/actions", body)
			if test.code != "" {
				servertest.RefusedWith(t, r, 422, test.code)
				require.Empty(t, w.Sent)
				return
			}

			require.Equal(t, 200, r.Code, r.Body.String())
			require.Equal(t, test.want, *w.Sent[0].Command.Target)
			require.Equal(t, procedure.Community, w.Sent[0].Command.Level)
		})
	}
}
