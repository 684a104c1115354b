package cases

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"time"

	"gongzhi/internal/access"
	"gongzhi/internal/platform/urlpath"
	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/server/rest"
)

// SendBudget is how long a request waits for the engine. After that the response is 202, and the stored command is
// retried.
const SendBudget = 5 * time.Second

// followTimeout is how long the server goes on waiting after that. By then the relay has taken over.
const followTimeout = time.Minute

// repeated returns the response for an idempotency key that is already stored, whatever the case's state, since the
// first request has changed it.
func (s *Service) repeated(ctx context.Context) (*rest.StatusReply[ActionResult], error) {
	stored, err := s.storedCommand(ctx)
	if stored == nil || err != nil {
		return nil, err
	}
	return s.deliver(ctx, *stored, nil)
}

// refuseOrReplay refuses an action that is not possible now, unless that is because the same request already did it,
// even a moment ago. A possible action needs no lookup of its key: storing it finds the duplicate.
func (s *Service) refuseOrReplay(ctx context.Context, a Prepared, why error) (*rest.StatusReply[ActionResult], error) {
	if out, err := s.repeated(ctx); out != nil || err != nil {
		return out, err
	}
	return nil, s.keep(ctx, a.Case, a.Task, a.Input, why)
}

// StoredOnce returns the command stored under the request's idempotency key, or calls store to validate and store it.
// If store fails it looks again, because a concurrent duplicate may be the cause.
func (s *Service) StoredOnce(ctx context.Context, store func() (*record.Command, error)) (*record.Command, error) {
	stored, err := s.storedCommand(ctx)
	if stored != nil || err != nil {
		return stored, err
	}
	if stored, err = store(); err != nil {
		if twin, _ := s.storedCommand(ctx); twin != nil {
			return twin, nil
		}
	}
	return stored, err
}

// storedCommand finds the command of the request's key.
func (s *Service) storedCommand(ctx context.Context) (*record.Command, error) {
	c := rest.CallOf(ctx)
	stored, err := s.Reader.Command(ctx, c.Key)
	var refusal *procedure.Error
	switch {
	case errors.As(err, &refusal) && refusal.Kind == procedure.NotFound:
		return nil, nil
	case err != nil:
		return nil, err
	case stored.Actor.User != access.From(ctx).User.ID || stored.Request != c.Digest:
		return nil, ErrKeyReused
	}
	return &stored, nil
}

// ErrKeyReused is returned when an idempotency key is reused for a different request.
var ErrKeyReused = procedure.Conflictf("idempotency.conflict", "这个 Idempotency-Key 已用于另一个请求，请刷新页面后重试。")

// submit stores a command, sends it, and answers with the state of the case after it.
func (s *Service) submit(ctx context.Context, kase record.Case, t *record.Task, c procedure.Command, w input) (*rest.StatusReply[ActionResult], error) {
	call := rest.CallOf(ctx)
	c.ID, c.At, c.Head = call.Key, s.Clock.Now(), kase.Seq
	stored, _, err := s.Commands.SubmitCommand(ctx, record.Command{
		Command: c, Opinion: strings.TrimSpace(w.Opinion), Fields: w.fields, Files: record.WithPapers(w.files, w.papers), Papers: w.papers,
		Persons: w.persons, Warnings: w.warnings,
		Request: call.Digest, State: record.CommandPending, Stored: s.Clock.Engine(),
	})
	if procedure.IsConcurrent(err) { // the request is checked again
		return nil, err
	}
	if err != nil {
		return nil, s.keep(ctx, kase, t, w, err)
	}
	return s.deliver(ctx, stored, t)
}

// deliver sends a stored command to the engine, unless its end is known, and answers with what has become of it. t is the task
// it acts on, if that is at hand.
func (s *Service) deliver(ctx context.Context, c record.Command, t *record.Task) (*rest.StatusReply[ActionResult], error) {
	receipt, err := s.Send(ctx, c)
	var refusal *procedure.Error
	var answered *rest.Problem
	switch {
	case errors.As(err, &answered):
		return nil, answered
	case errors.As(err, &refusal):
		return nil, s.refuse(ctx, c, t, refusal)
	case err != nil:
		s.Logger.WarnContext(ctx, "command is not confirmed yet", "command", c.ID, "case", c.Case, "error", err)
		return &rest.StatusReply[ActionResult]{Status: http.StatusAccepted, Body: ActionResult{
			Command: c.ID, State: record.CommandPending, Where: rest.Path(ctx, urlpath.API+"/commands/"+c.ID),
		}}, nil
	}
	if c.Amended != nil {
		s.formChanged(ctx, c.Case)
	}
	kase, err := s.Access.VisibleCase(ctx, c.Case)
	out := ActionResult{Command: c.ID, State: record.CommandDone, Seq: receipt.Seq}
	var gone *procedure.Error
	switch {
	case err == nil:
		out.Case = &kase
		if c.Action == procedure.ActAmend {
			if out.Task, err = s.openTask(ctx, c.Case, c.Stage); err != nil {
				return nil, err
			}
		}
	case errors.As(err, &gone) && gone.Kind == procedure.NotFound: // one has handed it on, and no longer sees it
	default:
		return nil, err
	}
	return &rest.StatusReply[ActionResult]{Status: http.StatusOK, Body: out}, nil
}

// Send delivers a command to the engine. For a finished command it returns the stored receipt, and for a refused one
// the *rest.Problem that its sender got.
func (s *Service) Send(ctx context.Context, c record.Command) (procedure.Receipt, error) {
	switch c.State {
	case record.CommandDone:
		return procedure.Receipt{Command: c.ID, Case: c.Case, Seq: c.Seq}, nil
	case record.CommandRefused:
		p := rest.NewProblem(cmp.Or(rest.StatusOf(c.Refusal), http.StatusConflict), c.Code, c.Reason)
		p.Kept = c.Kept
		return procedure.Receipt{}, p
	}
	budget, cancel := context.WithTimeout(ctx, SendBudget)
	defer cancel()
	receipt, err := s.Engine.Send(budget, c)
	if err != nil && budget.Err() != nil {
		s.follow(ctx, c)
	}
	return receipt, err
}

// follow waits for a command that its request has stopped waiting for. Only a sender records what comes of a command: without one, an
// answer that is a second late would show a minute later. A refusal is left to the relay.
func (s *Service) follow(ctx context.Context, c record.Command) {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), followTimeout)
	go func() {
		defer cancel()
		_, _ = s.Engine.Send(ctx, c) // whatever fails, the command stays pending
	}()
}

// refuse answers a command that its case refuses, and settles it with that answer: a repeat is answered the same.
func (s *Service) refuse(ctx context.Context, c record.Command, t *record.Task, refusal *procedure.Error) error {
	kase := record.Case{Number: c.Case}
	if now, err := s.Access.VisibleCase(ctx, c.Case); err == nil {
		kase = now
	}
	if now, err := s.Reader.Task(ctx, access.From(ctx).Scope, c.Task); err == nil {
		t = &now
	}
	p := rest.Explain(ctx, s.Logger, s.keep(ctx, kase, t, input{Opinion: c.Opinion, files: c.Files, fields: c.Fields}, refusal))
	end := record.CommandEnd{State: record.CommandRefused, Refusal: refusal.Kind, Code: p.Code, Reason: p.Detail, Kept: p.Kept}
	if err := s.Commands.SettleCommand(context.WithoutCancel(ctx), c.ID, end); err != nil {
		return fmt.Errorf("refused (%s) and not settled: %w", refusal.Code, err)
	}
	return p
}

// keep turns a refusal into an answer that loses nothing: on a conflict, and when a form is refused, what the person wrote becomes a draft.
func (s *Service) keep(ctx context.Context, kase record.Case, t *record.Task, w input, err error) error {
	var refusal *procedure.Error
	if !errors.As(err, &refusal) || refusal.Kind != procedure.Conflict || refusal.Code == "idempotency.conflict" {
		return s.keepForm(ctx, kase, t, w, err)
	}
	p := rest.NewProblem(http.StatusConflict, refusal.Code, procedure.FullStop(refusal.Message))
	if !w.command().HasWords() || access.From(ctx).Service != nil {
		return p
	}
	if s.keepDraft(ctx, kase, t, w) != nil {
		p.Detail += "您填写的意见未能保存，请先自行复制。"
		return p
	}
	p.Kept = record.OpinionKept
	p.Detail += p.Kept
	return p
}
