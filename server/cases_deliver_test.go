package server

import (
	"context"
	"net/http"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/server/rest"
)

// TestRefusalIsRepeated: a refused command gives the same answer again: status, code, sentence, and what was kept, however the
// case has changed since.
func TestRefusalIsRepeated(t *testing.T) {
	t.Parallel()
	for _, kind := range []procedure.Refusal{procedure.Invalid, procedure.Conflict, procedure.Forbidden, procedure.NotFound} {
		status := rest.StatusOf(kind)
		t.Run(string(kind), func(t *testing.T) {
			t.Parallel()
			w := newWorld(t)
			w.engine = func(record.Command) (procedure.Receipt, error) {
				return procedure.Receipt{}, procedure.Errorf(kind, "answer.refused", "办件不接受。")
			}
			c := w.as("member")
			for method, body := range map[string]map[string]any{
				w.taskPath(w.taskID) + "/actions": {"action": "answer", "answer": "object", "opinion": "经费未落实"},
				"/cases/XW-ZR-2026-014/actions":   {"action": "copy", "target": map[string]string{"unit": "XW-02", "role": "street.office"}},
				"/cases":                          {"kind": "admission", "form": map[string]any{"title": "摸底"}},
			} {
				by := c
				if method == "/cases" {
					by = w.as("clerk")
				}
				key, sent := newKey(), len(w.sent)
				first := refusedWith(t, by.keyed(key, http.MethodPost, method, body), status, "answer.refused")
				require.Equal(t, kind == procedure.Conflict && body["opinion"] != nil, first.Kept != "", "an opinion that came too late is kept")
				w.tasks[1].State, w.tasks[1].ActorName = record.TaskDone, "示例-王五"
				for range 2 {
					require.Equal(t, first, refusedWith(t, by.keyed(key, http.MethodPost, method, body), status, "answer.refused"))
				}
				require.Len(t, w.sent, sent+1, "the engine is asked once")
				w.tasks[1].State, w.tasks[1].ActorName = record.TaskOpen, ""
			}
		})
	}
}

// interrupted lets something happen just before the next case is read.
type interrupted struct {
	Reader
	by func()
}

func (o *interrupted) CaseDesk(ctx context.Context, s record.Scope, number string) (record.Desk, error) {
	if by := o.by; by != nil {
		o.by = nil
		by()
	}
	return o.Reader.CaseDesk(ctx, s, number)
}

// TestDoubleClick: of two requests with one key, one is done while the other is on its way. That one is told so too, and not that somebody
// was quicker.
func TestDoubleClick(t *testing.T) {
	t.Parallel()
	reader := &interrupted{}
	w := newWorld(t, func(o *Options) { reader.Reader, o.Reader = o.Reader, reader })
	c, key := w.as("member"), newKey()
	click := func(key string) int {
		return c.keyed(key, http.MethodPost, w.taskPath(w.taskID)+"/actions", map[string]any{"action": "answer", "answer": "agree"}).Code
	}
	reader.by = func() {
		require.Equal(t, http.StatusOK, click(key))
		w.tasks[1].State = record.TaskDone
	}
	require.Equal(t, http.StatusOK, click(key))
	require.Len(t, w.sent, 1)
	require.Equal(t, http.StatusConflict, click(newKey()), "another request is too late")
}

// TestDoubleClickOnACase: the same of an action on the case, which its twin has ended.
func TestDoubleClickOnACase(t *testing.T) {
	t.Parallel()
	reader := &interrupted{}
	w := newWorld(t, func(o *Options) { reader.Reader, o.Reader = o.Reader, reader })
	c, key, number := w.as("clerk"), newKey(), "XW-ZR-2026-014"
	click := func(key string) int {
		return c.keyed(key, http.MethodPost, "/cases/"+number+"/actions", map[string]any{"action": "withdraw", "opinion": "不再需要"}).Code
	}
	reader.by = func() {
		require.Equal(t, http.StatusOK, click(key))
		kase := w.cases[number]
		kase.State = procedure.Withdrawn
		w.cases[number] = kase
	}
	require.Equal(t, http.StatusOK, click(key))
	require.Len(t, w.sent, 1)
	require.Equal(t, http.StatusConflict, click(newKey()), "another request is too late")
}

// crossed is an intake in whose check something else happens, once; it then finds the application filed already.
type crossed struct {
	intake
	by *func()
}

func (c crossed) Check(ctx context.Context, form []byte, who procedure.Filer, now time.Time) (procedure.Check, error) {
	if by := *c.by; by != nil {
		*c.by = nil
		by()
		return procedure.Check{}, conflict("case.running", "已有相同的申请。")
	}
	return c.intake.Check(ctx, form, who, now)
}

// TestDoubleClickOnFiling: the same of an application, in whose way its own twin stands.
func TestDoubleClickOnFiling(t *testing.T) {
	t.Parallel()
	var by func()
	w := newWorld(t, func(o *Options) { o.Intakes["admission"] = crossed{by: &by} })
	c, key := w.as("clerk"), newKey()
	click := func(key string) int {
		return c.keyed(key, http.MethodPost, "/cases", map[string]any{"kind": "admission", "form": map[string]any{"title": "摸底"}}).Code
	}
	by = func() { require.Equal(t, http.StatusCreated, click(key)) }
	require.Equal(t, http.StatusCreated, click(key))
	require.Len(t, w.sent, 1)
	by = func() {}
	require.Equal(t, http.StatusConflict, click(newKey()), "another request is refused")
}

// TestRefusedLater: the answer was lost at first, and the case refuses when the command comes again. What was written is kept
// then; and what the relay has found meanwhile is said in its words.
func TestRefusedLater(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	c := w.as("member")
	path, body := w.taskPath(w.taskID)+"/actions", map[string]any{"action": "answer", "answer": "object", "opinion": "经费未落实"}
	w.engine = func(record.Command) (procedure.Receipt, error) { return procedure.Receipt{}, context.DeadlineExceeded }
	key, other := newKey(), newKey()
	for _, k := range []string{key, other} {
		require.Equal(t, 202, c.keyed(k, http.MethodPost, path, body).Code)
	}
	refusal := conflict("task.blocked", "须等加签人先办理。")
	w.engine = func(record.Command) (procedure.Receipt, error) { return procedure.Receipt{}, refusal }
	first := refusedWith(t, c.keyed(key, http.MethodPost, path, body), 409, "task.blocked")
	require.NotEmpty(t, first.Kept)
	require.Equal(t, 1, w.rows("drafts"))
	drafts, err := w.Drafts(t.Context(), "member")
	require.NoError(t, err)
	require.Contains(t, string(drafts[0].Form), "经费未落实")
	require.Contains(t, string(drafts[0].Form), w.taskID)
	require.Equal(t, first, refusedWith(t, c.keyed(key, http.MethodPost, path, body), 409, "task.blocked"))

	forbidden := procedure.Errorf(procedure.Forbidden, "task.holder", "这件待办由他人办理。")
	require.NoError(t, w.SettleCommand(t.Context(), other, record.Refused(forbidden)))
	late := refusedWith(t, c.keyed(other, http.MethodPost, path, body), 403, "task.holder")
	require.Equal(t, forbidden.Message, late.Detail)
}

// TestReapplicationTooLate: the check found nothing, but somebody else was quicker. Nothing is started, and the draft stays.
func TestReapplicationTooLate(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	c := w.as("clerk")
	w.starting = conflict("case.reapplied", "办件 XW-ZR-2026-001 已有人再次申请，一件只能再申请 1 次")
	d := read[record.Draft](t, c.do(http.MethodPost, "/drafts", `{"kind":"admission","title":"x","form":{}}`))
	refusedWith(t, c.do(http.MethodPost, "/cases", `{"kind":"admission","form":{"title":"摸底"},"draft":"`+d.ID+`"}`), 409, "case.reapplied")
	require.Empty(t, w.sent)
	require.Equal(t, 1, w.rows("drafts"))
}

// TestCopyOfAClosedCase is read without the engine, which has nobody to ask any more.
func TestCopyOfAClosedCase(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	kase := w.cases["XW-ZR-2026-014"]
	kase.State = procedure.Completed
	w.cases[kase.Number] = kase
	path := "/copies/" + kase.Number + ".5/read"
	c := w.as("street")
	key := newKey()
	first := c.keyed(key, http.MethodPost, path, nil)
	require.Equal(t, 200, first.Code, first.Body.String())
	require.Empty(t, w.sent)
	require.Equal(t, "示例-周六", w.copies[0].ReadBy)
	require.Equal(t, w.now, *w.copies[0].ReadAt)
	again := c.keyed(key, http.MethodPost, path, nil)
	require.Equal(t, 200, again.Code)
	require.JSONEq(t, first.Body.String(), again.Body.String())
	refusedWith(t, c.do(http.MethodPost, path, nil), 409, "copy.read")
	refusedWith(t, w.as("street2").do(http.MethodPost, path, nil), 404, "not_found")

	open := newWorld(t) // while the case is open its workflow records the reading
	require.Equal(t, 200, open.as("street").do(http.MethodPost, path, nil).Code)
	require.Equal(t, procedure.ActRead, open.sent[0].Action)
	require.Nil(t, open.copies[0].ReadAt)
}

// TestLateAnswerIsRecorded: the engine answers when the request has given up. Nobody has to wait for the relay.
func TestLateAnswerIsRecorded(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	request, giveUp := context.WithCancel(t.Context())
	defer giveUp()
	w.engine = func(record.Command) (procedure.Receipt, error) {
		w.engine = nil
		giveUp()
		return procedure.Receipt{}, context.Canceled
	}
	late := command("c1", "member")
	late.State = record.CommandPending
	_, err := w.s.send(request, late)
	require.ErrorIs(t, err, context.Canceled)
	require.Eventually(t, func() bool {
		c, err := w.Command(t.Context(), "c1")
		return err == nil && c.State == record.CommandDone
	}, time.Minute, time.Millisecond)
}
