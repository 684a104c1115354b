package casetests

import (
	"context"
	"net/http"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/record"
	"gongzhi/server/servertest"
)

// TestRefusalIsRepeated: a refused command gives the same answer again: status, code, sentence, and what was kept,
// however the case has changed since.
func TestRefusalIsRepeated(t *testing.T) {
	t.Parallel()
	statuses := map[procedure.Refusal]int{
		procedure.Invalid:   422,
		procedure.Conflict:  409,
		procedure.Forbidden: 403,
		procedure.NotFound:  404,
	}
	for kind, status := range statuses {
		t.Run(string(kind), func(t *testing.T) {
			t.Parallel()
			w := servertest.New(t)
			w.OnSend = func(record.Command) error {
				return procedure.Errorf(kind, "answer.refused", "办件不接受。")
			}

			c := w.As("member")
			for method, body := range map[string]map[string]any{
				w.TaskPath(w.TaskID) + "/actions": {"action": "answer", "answer": "object", "opinion": "经费未落实"},
				"/cases/XW-ZR-2026-014/actions": {
					"action": "copy",
					"target": map[string]string{"unit": "XW-02", "role": "street.office"},
				},
				"/cases": {"kind": "admission", "form": map[string]any{"title": "摸底"}},
			} {
				by := c
				if method == "/cases" {
					by = w.As("clerk")
				}
				key, sent := servertest.NewKey(), len(w.Sent)
				first := servertest.RefusedWith(t, by.Keyed(key, http.MethodPost, method, body), status,
					"answer.refused")
				require.Equal(t, kind == procedure.Conflict && body["opinion"] != nil, first.Kept != "",
					"an opinion that came too late is kept")

				w.AgreeTask(w.TaskID, "colleague")
				for range 2 {
					require.Equal(t,
						first,
						servertest.RefusedWith(t, by.Keyed(key, http.MethodPost, method, body), status,
							"answer.refused"),
					)
				}

				require.Len(t, w.Sent, sent+1, "the engine is asked once")
				w.Record(servertest.SampleNumber, procedure.TaskReopened, procedure.Tasked{Task: w.TaskID})
			}
		})
	}
}

// interrupted lets something happen just before the next case is read.
type interrupted struct {
	servertest.Reader
	by func()
}

func (o *interrupted) interrupt() {
	if by := o.by; by != nil {
		o.by = nil
		by()
	}
}

func (o *interrupted) CaseDesk(ctx context.Context, s record.Scope, number string) (record.Desk, error) {
	o.interrupt()
	return o.Reader.CaseDesk(ctx, s, number)
}

func (o *interrupted) CurrentDesk(ctx context.Context, s record.Scope, number string) (record.Desk, error) {
	o.interrupt()
	return o.Reader.CurrentDesk(ctx, s, number)
}

// TestDoubleClick: of two requests with one key, one is done while the other is on its way. That one is told so too,
// and not that somebody was quicker.
func TestDoubleClick(t *testing.T) {
	t.Parallel()
	reader := &interrupted{}
	w := servertest.New(t, func(o *servertest.Config) { reader.Reader, o.Reader = o.Reader, reader })
	c, key := w.As("member"), servertest.NewKey()
	click := func(key string) int {
		return c.Keyed(key, http.MethodPost, w.TaskPath(w.TaskID)+"/actions",
			map[string]any{"action": "answer", "answer": "agree"}).Code
	}

	reader.by = func() {
		require.Equal(t, http.StatusOK, click(key))
		w.AgreeTask(w.TaskID, "member")
	}
	require.Equal(t, http.StatusOK, click(key))
	require.Len(t, w.Sent, 1)
	require.Equal(t, http.StatusConflict, click(servertest.NewKey()), "another request is too late")
}

// TestDoubleClickOnACase: the same of an action on the case, which its twin has ended.
func TestDoubleClickOnACase(t *testing.T) {
	t.Parallel()
	reader := &interrupted{}
	w := servertest.New(t, func(o *servertest.Config) { reader.Reader, o.Reader = o.Reader, reader })
	c := w.As("clerk")
	key := servertest.NewKey()
	number := "XW-ZR-2026-014"
	click := func(key string) int {
		return c.Keyed(key, http.MethodPost, "/cases/"+number+"/actions",
			map[string]any{"action": "withdraw", "opinion": "不再需要"}).Code
	}

	reader.by = func() {
		require.Equal(t, http.StatusOK, click(key))
		w.CloseCase(number, procedure.Withdrawn)
	}
	require.Equal(t, http.StatusOK, click(key))
	require.Len(t, w.Sent, 1)
	require.Equal(t, http.StatusConflict, click(servertest.NewKey()), "another request is too late")
}

// crossed is an intake in whose check something else happens, once; it then finds the application filed already.
func crossed(pending *func()) hook.Intake {
	intake := servertest.Intake()
	intake.Check = func(ctx context.Context, form []byte, who procedure.Filer, now time.Time) (hook.Check, error) {
		if by := *pending; by != nil {
			*pending = nil
			by()
			return hook.Check{}, procedure.Conflictf("case.running", "已有相同的申请。")
		}
		return servertest.Intake().Check(ctx, form, who, now)
	}
	return intake
}

// TestDoubleClickOnFiling: the same of an application, in whose way its own twin stands.
func TestDoubleClickOnFiling(t *testing.T) {
	t.Parallel()
	var by func()
	w := servertest.New(t, func(o *servertest.Config) { o.Intakes["admission"] = crossed(&by) })
	c, key := w.As("clerk"), servertest.NewKey()

	click := func(key string) int {
		return c.Keyed(key, http.MethodPost, "/cases", map[string]any{
			"kind": "admission",
			"form": map[string]any{"title": "摸底"},
		}).Code
	}

	by = func() { require.Equal(t, http.StatusCreated, click(key)) }
	require.Equal(t, http.StatusCreated, click(key))
	require.Len(t, w.Sent, 1)
	by = func() {}
	require.Equal(t, http.StatusConflict, click(servertest.NewKey()), "another request is refused")
}

// TestRefusedLater: the answer was lost at first, and the case refuses when the command comes again. What was written
// is kept then; and what the relay has found meanwhile is said in its words.
func TestRefusedLater(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	c := w.As("member")
	path := w.TaskPath(w.TaskID) + "/actions"
	body := map[string]any{"action": "answer", "answer": "object", "opinion": "经费未落实"}
	w.OnSend = func(record.Command) error { return context.DeadlineExceeded }
	key, other := servertest.NewKey(), servertest.NewKey()
	for _, k := range []string{key, other} {
		require.Equal(t, 202, c.Keyed(k, http.MethodPost, path, body).Code)
	}
	refusal := procedure.Conflictf("task.blocked", "须待加签人先行办理。")
	w.OnSend = func(record.Command) error { return refusal }
	first := servertest.RefusedWith(t, c.Keyed(key, http.MethodPost, path, body), 409, "task.blocked")
	require.NotEmpty(t, first.Kept)
	require.Equal(t, 1, w.Rows("drafts"))
	drafts, err := w.Drafts(t.Context(), "member")
	require.NoError(t, err)
	require.Contains(t, string(drafts[0].Form), "经费未落实")
	require.Contains(t, string(drafts[0].Form), w.TaskID)
	require.Equal(t, first, servertest.RefusedWith(t, c.Keyed(key, http.MethodPost, path, body), 409, "task.blocked"))

	forbidden := procedure.Errorf(procedure.Forbidden, "task.holder", "本待办由他人办理。")
	require.NoError(t, w.SettleCommand(t.Context(), other, record.Refused(forbidden)))
	late := servertest.RefusedWith(t, c.Keyed(other, http.MethodPost, path, body), 403, "task.holder")
	require.Equal(t, forbidden.Message, late.Detail)
}

// TestReapplicationTooLate: the check found nothing, but somebody else was quicker. Nothing is started,
// and the draft stays.
func TestReapplicationTooLate(t *testing.T) {
	t.Parallel()
	w := servertest.New(t, func(o *servertest.Config) { o.Intakes["admission"] = reapplying() })
	c := w.As("clerk")
	earlier := servertest.SampleCase()
	earlier.Filing.Follows, earlier.Filing.Most = servertest.SampleNumber, 1
	w.FileCase(earlier)
	d := servertest.Read[record.Draft](t,
		c.Do(http.MethodPost, "/drafts", `{"kind":"admission","title":"x","form":{}}`))

	servertest.RefusedWith(t,
		c.Do(http.MethodPost, "/cases", `{"kind":"admission","form":{"title":"摸底"},"draft":"`+d.ID+`"}`),
		409,
		"case.reapplied",
	)
	require.Empty(t, w.Sent)
	require.Equal(t, 1, w.Rows("drafts"))
}

// TestCopyOfAClosedCase is read without the engine, which has nobody to ask any more.
func TestCopyOfAClosedCase(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	w.CopyToStreet()
	w.CloseCase(servertest.SampleNumber, procedure.Completed)
	path := "/copies/" + servertest.CopyID + "/read"
	copyOf := func(w *servertest.World) record.Copy {
		copies, err := w.CaseCopies(t.Context(), servertest.SampleNumber)
		require.NoError(t, err)
		return copies[0]
	}
	c := w.As("street")
	key := servertest.NewKey()
	first := c.Keyed(key, http.MethodPost, path, nil)
	require.Equal(t, 200, first.Code, first.Body.String())
	require.Empty(t, w.Sent)
	require.Equal(t, "示例-周六", copyOf(w).ReadBy)
	require.Equal(t, w.Now.UTC(), copyOf(w).ReadAt.UTC())
	again := c.Keyed(key, http.MethodPost, path, nil)
	require.Equal(t, 200, again.Code)
	require.JSONEq(t, first.Body.String(), again.Body.String())
	servertest.RefusedWith(t, c.Do(http.MethodPost, path, nil), 409, "copy.read")
	servertest.RefusedWith(t, w.As("street2").Do(http.MethodPost, path, nil), 404, "not_found")

	open := servertest.New(t) // while the case is open its workflow records the reading
	open.CopyToStreet()
	require.Equal(t, 200, open.As("street").Do(http.MethodPost, path, nil).Code)
	require.Equal(t, procedure.ActRead, open.Sent[0].Action)
	require.Nil(t, copyOf(open).ReadAt)
}

// TestLateAnswerIsRecorded: the engine answers when the request has given up. Nobody has to wait for the relay.
func TestLateAnswerIsRecorded(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	request, giveUp := context.WithCancel(t.Context())
	defer giveUp()
	w.OnSend = func(record.Command) error {
		w.OnSend = nil
		giveUp()
		return context.Canceled
	}

	late, _, err := w.SubmitCommand(t.Context(), servertest.NewCommand("member", servertest.SampleNumber))
	require.NoError(t, err)
	_, err = w.App.Cases.Send(request, late)
	require.ErrorIs(t, err, context.Canceled)
	require.Eventually(t, func() bool {
		c, err := w.Command(t.Context(), late.ID)
		return err == nil && c.State == record.CommandDone
	}, time.Minute, time.Millisecond)
}

// reapplying is an intake that accepts every form as the one reapplication that the sample case allows.
func reapplying() hook.Intake {
	intake := servertest.Intake()
	intake.File = func(
		ctx context.Context, form []byte, who procedure.Filer, at time.Time,
	) (procedure.Filing, string, error) {
		filing, title, err := servertest.Intake().File(ctx, form, who, at)
		filing.Follows, filing.Most = servertest.SampleNumber, 1
		return filing, title, err
	}
	return intake
}
