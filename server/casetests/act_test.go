package casetests

import (
	"context"
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/internal/platform/idempotency"
	"gongzhi/internal/platform/urlpath"
	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/procedure/blocks"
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
		"action": "answer", "answer": "return", "opinion": " 请补充经费说明 ", "return_to": "file", "mode": "straight", "fields": map[string]any{"days": 3},
	})
	require.Equal(t, 200, r.Code, r.Body.String())
	res := servertest.Read[cases.ActionResult](t, r)
	require.Equal(t, record.CommandDone, res.State)
	require.Equal(t, int64(8), res.Seq)
	require.Equal(t, "XW-ZR-2026-014", res.Case.Number)
	require.Len(t, w.Sent, 1)
	got := w.Sent[0]
	require.Equal(t, procedure.Command{
		ID: key, Case: "XW-ZR-2026-014", Action: procedure.ActAnswer, Task: w.TaskID, Answer: procedure.Return, ReturnTo: "file", Mode: procedure.Straight, Head: 7,
		Actor: procedure.Actor{User: "member", Name: "示例-李四", Unit: "XW-CZ", Role: procedure.AdmissionMember}, At: w.Now.UTC(),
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
	c := w.As("member")
	for key, code := range map[string]string{"": "idempotency.missing", "short": "idempotency.invalid", "with space in it 12345": "idempotency.invalid"} {
		servertest.RefusedWith(t, c.Keyed(key, http.MethodPost, w.TaskPath(w.TaskID)+"/actions", map[string]any{"action": "answer", "answer": "agree"}), 422, code)
	}
	require.Empty(t, w.Sent)

	key := servertest.NewKey()
	recordAnswers(w)
	code, first := w.Answer(c, key, map[string]any{"answer": "agree", "opinion": "同意"})
	require.Equal(t, 200, code, first)
	code, second := w.Answer(c, key, map[string]any{"opinion": "同意", "answer": "agree"})
	require.Equal(t, 200, code)
	require.Equal(t, first, second)
	require.Len(t, w.Sent, 1, "the engine was asked once")

	r := c.Keyed(key, http.MethodPost, w.TaskPath(w.TaskID)+"/actions", map[string]any{"action": "answer", "answer": "agree", "opinion": "另一意见"})
	servertest.RefusedWith(t, r, 409, "idempotency.conflict")
	r = w.As("colleague").Keyed(key, http.MethodPost, w.TaskPath(w.TaskID)+"/actions", map[string]any{"action": "answer", "answer": "agree", "opinion": "同意"})
	servertest.RefusedWith(t, r, 409, "idempotency.conflict")

	// A write that is not a command.
	key = servertest.NewKey()
	d := servertest.Read[record.Draft](t, c.Keyed(key, http.MethodPost, "/drafts", `{"kind":"admission","title":"x","form":{"b":1,"a":2}}`))
	again := servertest.Read[record.Draft](t, c.Keyed(key, http.MethodPost, "/drafts", ` {"form":{"a":2,"b":1},"title":"x","kind":"admission"}`))
	require.Equal(t, d, again)
	require.Equal(t, 1, w.Rows("drafts"))
	servertest.RefusedWith(t, c.Keyed(key, http.MethodPost, "/drafts", `{"kind":"admission","title":"y","form":{}}`), 409, "idempotency.conflict")
	servertest.RefusedWith(t, c.Keyed(key, http.MethodPost, "/delegations", `{"to":"clerk","begin":"2026-09-21","end":"2026-09-30"}`), 409, "idempotency.conflict")
	// The key is given back after a refusal.
	key = servertest.NewKey()
	servertest.RefusedWith(t, c.Keyed(key, http.MethodPost, "/drafts", `{"kind":"nothing","title":"y","form":{}}`), 404, "procedure.not_found")
	require.Equal(t, 200, c.Keyed(key, http.MethodPost, "/drafts", `{"kind":"admission","title":"y","form":{}}`).Code)
}

func TestPasswordsLeaveNoDigest(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	key := servertest.NewKey()
	c := w.As("admin")
	require.Equal(t, 200, c.Keyed(key, http.MethodPost, "/users", `{"id":"newbie","name":"示例-新","password":"Lingqi-2026-ab"}`).Code)
	answer, fresh, err := w.ReserveKey(t.Context(), "admin", key, idempotency.Digest(http.MethodPost, urlpath.API+"/users", "p-admin", []byte(nil)))
	require.NoError(t, err, "the digest is of nothing")
	require.False(t, fresh)
	require.NotContains(t, string(answer), "Lingqi")
}

// TestRefusals is what the API refuses before anything is stored.
func TestRefusals(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		by     string
		body   map[string]any
		status int
		code   string
	}{
		"not the holder":         {"office", map[string]any{"action": "answer", "answer": "agree"}, 403, "task.not_holder"},
		"unknown answer":         {"member", map[string]any{"action": "answer", "answer": "silent"}, 422, "answer.unknown"},
		"no opinion":             {"member", map[string]any{"action": "answer", "answer": "object", "opinion": " \n"}, 422, "opinion.required"},
		"no file":                {"member", map[string]any{"action": "answer", "answer": "paid"}, 422, "attachment.required"},
		"foreign file":           {"member", map[string]any{"action": "answer", "answer": "paid", "files": []string{"f1"}}, 422, "attachment.unknown"},
		"file of another case":   {"member", map[string]any{"action": "answer", "answer": "paid", "files": []string{"f2"}}, 422, "attachment.used"},
		"nowhere to return":      {"member", map[string]any{"action": "answer", "answer": "return", "opinion": "x", "return_to": "review", "mode": "rerun"}, 422, "return.stage"},
		"return without a mode":  {"member", map[string]any{"action": "answer", "answer": "return", "opinion": "x", "return_to": "file"}, 422, "return.mode"},
		"return where none is":   {"member", map[string]any{"action": "answer", "answer": "agree", "return_to": "file"}, 422, "return.unexpected"},
		"a signer where none is": {"member", map[string]any{"action": "answer", "answer": "agree", "removed": "x"}, 422, "signer.unexpected"},
		"days where none are":    {"member", map[string]any{"action": "answer", "answer": "agree", "days": 3}, 422, "extend.unexpected"},
		"no target":              {"member", map[string]any{"action": "transfer"}, 422, "target.choice"},
		"post and person":        {"member", map[string]any{"action": "transfer", "target": map[string]string{"unit": "XW-TJ", "role": "admin", "user": "clerk"}}, 422, "target.choice"},
		"an operator to himself": {"operator", map[string]any{"action": "transfer", "target": map[string]string{"unit": "XW", "user": "operator"}}, 422, "target.self"},
		"to the own post":        {"operator", map[string]any{"action": "transfer", "target": map[string]string{"unit": "XW", "role": "operator"}}, 422, "target.self"},
		"unknown unit":           {"member", map[string]any{"action": "transfer", "target": map[string]string{"unit": "ZZ", "role": "admin"}}, 422, "target.unit"},
		"unknown role":           {"member", map[string]any{"action": "transfer", "target": map[string]string{"unit": "XW", "role": "king"}}, 422, "target.role"},
		"person elsewhere":       {"member", map[string]any{"action": "delegate", "target": map[string]string{"unit": "XW", "user": "clerk"}}, 422, "target.absent"},
		"target where none is":   {"member", map[string]any{"action": "read", "target": map[string]string{"unit": "XW", "user": "operator"}}, 422, "target.unexpected"},
		"nobody to remove":       {"member", map[string]any{"action": "remove_signer", "removed": "x"}, 409, "signer.none"},
		"nothing to take back":   {"member", map[string]any{"action": "take_back"}, 409, "task.not_answered"},
		"urging oneself":         {"member", map[string]any{"action": "urge"}, 409, "urge.self"},
		"case action on a task":  {"member", map[string]any{"action": "terminate"}, 422, "input.invalid"},
		"unknown task in scope":  {"stranger", map[string]any{"action": "answer", "answer": "agree"}, 404, "task.not_found"},
		"delegating for another": {"office", map[string]any{"action": "delegate", "target": map[string]string{"unit": "XW-CZ", "user": "colleague"}}, 403, "task.not_holder"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := servertest.New(t)
			w.Uploaded(servertest.Attachment("f1", "clerk"))
			used := servertest.Attachment("f2", "member")
			used.Case = "XW-ZR-2026-001"
			w.Uploaded(used)
			r := w.As(c.by).Do(http.MethodPost, w.TaskPath(w.TaskID)+"/actions", c.body)
			if c.code == "input.invalid" {
				servertest.RefusedWithin(t, r, c.status, "input.choice")
			} else {
				servertest.RefusedWith(t, r, c.status, c.code)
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
	require.Equal(t, "两位同事同时处理了这件待办，示例-李四已先一步「同意」。您填写的意见已保存为草稿。", p.Detail)
	require.NotEmpty(t, p.Kept)
	require.Equal(t, record.CommandRefused, w.Commands()[key].State)
	require.Equal(t, 1, w.Rows("drafts"))
	// The same key gives the same refusal, and the engine is not asked again.
	require.Equal(t, p, servertest.RefusedWith(t, c.Keyed(key, http.MethodPost, w.TaskPath(w.TaskID)+"/actions", body), 409, "task.closed"))
	require.Len(t, w.Sent, 1)
	// Another try is refused before it is stored; the draft is the same one, with the newer text.
	body["opinion"] = "经费仍未落实"
	servertest.RefusedWith(t, c.Do(http.MethodPost, w.TaskPath(w.TaskID)+"/actions", body), 409, "task.closed")
	drafts := servertest.Read[[]record.Draft](t, c.Do(http.MethodGet, "/drafts", nil))
	require.Len(t, drafts, 1)
	require.Contains(t, string(drafts[0].Form), "经费仍未落实")
	require.Contains(t, string(drafts[0].Form), w.TaskID)
}

// TestUnknown is a time-out: the command stays pending, 202 says where to look, and a repeat with the same key finishes it.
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
	r := w.As("operator").Do(http.MethodPost, w.TaskPath(w.TaskID)+"/actions", map[string]any{"action": "transfer", "target": map[string]string{"unit": "XW-CZ", "user": "colleague"}})
	require.Equal(t, 200, r.Code, r.Body.String())
	require.Equal(t, procedure.Holder{Unit: "XW-CZ", UnitName: "区财政局", User: "colleague", UserName: "示例-王五"}, *w.Sent[0].Target)
	require.Equal(t, "operator", w.Sent[0].Actor.User)
}

func TestCaseActions(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		by     string
		body   map[string]any
		status int
		code   string
	}{
		"withdraw":               {"clerk", map[string]any{"action": "withdraw", "opinion": "不再需要"}, 200, ""},
		"withdraw of others":     {"office", map[string]any{"action": "withdraw", "opinion": "x"}, 403, "case.not_initiator"},
		"withdraw says nothing":  {"clerk", map[string]any{"action": "withdraw"}, 422, "opinion.required"},
		"terminate":              {"operator", map[string]any{"action": "terminate", "opinion": "重复立项"}, 200, ""},
		"pause":                  {"office", map[string]any{"action": "pause", "ground": "hearing", "opinion": "召开听证会"}, 200, ""},
		"pause without a ground": {"office", map[string]any{"action": "pause", "opinion": "x"}, 422, "ground.choice"},
		"pause by the applicant": {"clerk", map[string]any{"action": "pause", "ground": "hearing", "opinion": "x"}, 403, "auth.forbidden"},
		"resume what runs":       {"office", map[string]any{"action": "resume"}, 409, "clock.running"},
		"copy":                   {"clerk", map[string]any{"action": "copy", "target": map[string]string{"unit": "XW-02", "role": "street.office"}}, 200, ""},
		"suspend":                {"operator", map[string]any{"action": "suspend", "opinion": "核查"}, 200, ""},
		"suspend says nothing":   {"operator", map[string]any{"action": "suspend"}, 422, "opinion.required"},
		"suspend by the office":  {"office", map[string]any{"action": "suspend", "opinion": "核查"}, 403, "auth.forbidden"},
		"continue what runs":     {"operator", map[string]any{"action": "continue", "opinion": "查清"}, 409, "case.not_suspended"},
		"display again":          {"operator", map[string]any{"action": "republish", "opinion": "公示不足", "notice": "n1", "days": 15}, 200, ""},
		"display what stays":     {"operator", map[string]any{"action": "republish", "opinion": "公示不足", "notice": "n2", "days": 15}, 422, "notice.choice"},
		"display for no days":    {"operator", map[string]any{"action": "republish", "opinion": "公示不足", "notice": "n1"}, 422, "notice.days"},
		"display for too long":   {"operator", map[string]any{"action": "republish", "opinion": "公示不足", "notice": "n1", "days": 91}, 422, "input.invalid"},
		"display by the office":  {"office", map[string]any{"action": "republish", "opinion": "公示不足", "notice": "n1", "days": 15}, 403, "auth.forbidden"},
		"a notice nobody asked":  {"operator", map[string]any{"action": "terminate", "opinion": "x", "notice": "n1"}, 422, "notice.unexpected"},
		"a ground nobody asked":  {"operator", map[string]any{"action": "terminate", "opinion": "x", "ground": "hearing"}, 422, "ground.unexpected"},
		"complain too early":     {"director", map[string]any{"action": "complain", "opinion": "要求加装台账"}, 409, "complain.early"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := servertest.New(t)
			w.Stock()
			w.OpenTask(servertest.SampleNumber, procedure.Opened{Holder: procedure.Holder{Unit: "0101", Role: procedure.CommunityDirector}})
			w.Record(servertest.SampleNumber, procedure.NoticePosted, procedure.Posted{Notice: "n1", Title: "表决公告", Text: "全文", Until: "2026-09-12"})
			w.Record(servertest.SampleNumber, procedure.NoticePosted, procedure.Posted{Notice: "n2", Title: "清单变更"})
			r := w.As(c.by).Do(http.MethodPost, "/cases/XW-ZR-2026-014/actions", c.body)
			if c.code != "" {
				servertest.RefusedWith(t, r, c.status, c.code)
				return
			}
			require.Equal(t, c.status, r.Code, r.Body.String())
			require.Equal(t, procedure.Action(c.body["action"].(string)), w.Sent[0].Action)
			if c.body["notice"] != nil {
				require.Equal(t, &procedure.Posted{Title: "表决公告", Text: "全文", Body: blocks.Text("全文")}, w.Sent[0].Notice)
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
	for name, c := range map[string]struct {
		target map[string]string
		code   string // empty: it travels
		want   procedure.Holder
	}{
		"the unit alone":     {map[string]string{"unit": "0101"}, "", procedure.Holder{Unit: "0101", UnitName: "槐荫社区", Role: procedure.CommunityDirector, RoleName: procedure.CommunityDirector.Title()}},
		"a person":           {map[string]string{"unit": "0101", "user": "director"}, "", procedure.Holder{Unit: "0101", UnitName: "槐荫社区", Role: procedure.CommunityDirector, User: "director", UserName: "示例-郑八"}},
		"nobody":             {nil, "target.choice", procedure.Holder{}},
		"another post":       {map[string]string{"unit": "0101", "role": "street.office"}, "target.post", procedure.Holder{}},
		"another level":      {map[string]string{"unit": "XW-01"}, "target.level", procedure.Holder{}},
		"somebody else's":    {map[string]string{"unit": "XW-01", "user": "street"}, "target.post", procedure.Holder{}},
		"a person not there": {map[string]string{"unit": "0101", "user": "clerk"}, "target.absent", procedure.Holder{}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			option := procedure.Option{Answer: procedure.Accept, Label: "受理，派给…", Effect: procedure.Forward, To: to}
			w := servertest.New(t, servertest.WithOptions(option))
			client := w.As("member")
			actions := servertest.Read[cases.TaskDetail](t, client.Do(http.MethodGet, w.TaskPath(w.TaskID), nil)).Actions
			require.True(t, actions[0].Needs.Target)
			require.Equal(t, to, actions[0].Needs.To)
			body := map[string]any{"action": "answer", "answer": "accept"}
			if c.target != nil {
				body["target"] = c.target
			}
			r := client.Do(http.MethodPost, w.TaskPath(w.TaskID)+"/actions", body)
			if c.code != "" {
				servertest.RefusedWith(t, r, 422, c.code)
				require.Empty(t, w.Sent)
				return
			}
			require.Equal(t, 200, r.Code, r.Body.String())
			require.Equal(t, c.want, *w.Sent[0].Command.Target)
			require.Equal(t, procedure.Community, w.Sent[0].Command.Level)
		})
	}
}
