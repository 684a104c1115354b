package cases

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"gongzhi/internal/access"
	"gongzhi/internal/platform/idempotency"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/claims"
	"gongzhi/internal/record"
)

// A user's request is first stored as a command, and then sent to the case's workflow in Temporal (the engine). This
// file does both idempotently. A command whose outcome is not known in time stays pending, and a background job (the
// relay) sends it again.

// SendBudget is how long a request waits for the engine. After that its result is pending, and the stored command is
// retried.
const SendBudget = 5 * time.Second

// backgroundTimeout is how long the server keeps waiting for a command after SendBudget. By then the
// relay has taken over.
const backgroundTimeout = time.Minute

// ReplayStoredCommand returns the result of the command stored under the call's idempotency key, or nil if there is
// none. A pending command is sent again. It ignores the case's state, which the first request has changed.
func (s *Service) ReplayStoredCommand(ctx context.Context, call idempotency.Call) (*ActionResult, error) {
	stored, err := s.storedCommand(ctx, call)
	if stored == nil || err != nil {
		return nil, err
	}
	return s.deliver(ctx, *stored, nil)
}

// RefuseOrReplay returns the result of the command that the same request has already stored, even a moment ago, and
// resends it if it is pending. If there is none, it returns why, the error from validating the action a, and may save
// a's input (see saveDraftOnRefusal). A valid action needs no such lookup: storing it finds the duplicate.
func (s *Service) RefuseOrReplay(
	ctx context.Context, call idempotency.Call, a Prepared, why error,
) (*ActionResult, error) {
	if out, err := s.ReplayStoredCommand(ctx, call); out != nil || err != nil {
		return out, err
	}
	return nil, s.saveDraftOnRefusal(ctx, a.Case.Number, a.Task, a.Input, why)
}

// StoredOnce returns the command stored under the call's idempotency key, or calls store to validate and store it.
// If store fails it looks again, because a concurrent duplicate may be the cause.
func (s *Service) StoredOnce(
	ctx context.Context, call idempotency.Call, store func() (*record.Command, error),
) (*record.Command, error) {
	stored, err := s.storedCommand(ctx, call)
	if stored != nil || err != nil {
		return stored, err
	}
	if stored, err = store(); err != nil {
		if twin, _ := s.storedCommand(ctx, call); twin != nil {
			return twin, nil
		}
	}
	return stored, err
}

// storedCommand returns the command stored under the call's key, or nil. It returns ErrKeyReused for another user's or
// request's command.
func (s *Service) storedCommand(ctx context.Context, call idempotency.Call) (*record.Command, error) {
	stored, err := s.Reader.Command(ctx, call.Key)
	switch {
	case procedure.IsNotFound(err):
		return nil, nil
	case err != nil:
		return nil, err
	case stored.Actor.User != access.From(ctx).User.ID || stored.Request != call.Digest:
		return nil, ErrKeyReused
	}
	return &stored, nil
}

// ErrKeyReused is returned when an idempotency key is reused for a different request.
var ErrKeyReused = procedure.Conflictf("idempotency.conflict",
	"该 Idempotency-Key 已用于另一个请求，请刷新页面后重试。")

// Store stores a command as pending under the call's key. If the same call has stored one before, it returns that one.
func (s *Service) Store(ctx context.Context, call idempotency.Call, c record.Command) (*record.Command, error) {
	if err := s.addToldOfIrregular(ctx, &c); err != nil {
		return nil, err
	}

	c.ID, c.Request = call.Key, call.Digest
	c.State = record.CommandPending
	c.At = s.Clock.Now()
	c.Stored = s.Clock.Engine()
	stored, _, err := s.Commands.SubmitCommand(ctx, c)
	if err != nil {
		return nil, err
	}
	return &stored, nil
}

// StoreAndDeliver stores a command with the user's input, sends it to the workflow and returns the result.
func (s *Service) StoreAndDeliver(
	ctx context.Context, call idempotency.Call, kase record.Case, t *record.Task, c procedure.Command, w Input,
) (*ActionResult, error) {
	stored, err := s.storeWithInput(ctx, call, kase, t, c, w)
	if err != nil {
		return nil, err
	}
	return s.deliver(ctx, *stored, t)
}

// storeWithInput stores a command with the user's input. If the store refuses it, the input may be saved as a draft.
func (s *Service) storeWithInput(
	ctx context.Context, call idempotency.Call, kase record.Case, t *record.Task, c procedure.Command, w Input,
) (*record.Command, error) {
	c.Head = kase.Seq
	stored, err := s.Store(ctx, call, record.Command{
		Command:       c,
		Opinion:       strings.TrimSpace(w.Opinion),
		Fields:        w.Fields,
		Files:         record.AppendAttachmentIDs(w.Files, w.FormAttachments),
		Papers:        w.FormAttachments,
		Persons:       w.Persons,
		Warnings:      w.Warnings,
		EndedDoubts:   w.EndedDoubts,
		NoticeTexts:   w.NoticeTexts,
		Opinions:      w.Opinions,
		LateReason:    w.lateReason,
		ToldOfPayment: w.toldOfPayment,
		SecondPerson:  w.secondPerson,
	})
	if claims.IsConcurrent(err) { // the request is checked again
		return nil, err
	}

	if err != nil {
		return nil, s.saveDraftOnRefusal(ctx, kase.Number, t, w, err)
	}
	return stored, nil
}

// deliver sends a stored command to the engine, unless its outcome is known, and returns the outcome with the updated
// case. t is the command's task, and may be nil.
func (s *Service) deliver(ctx context.Context, c record.Command, t *record.Task) (*ActionResult, error) {
	return s.deliverWith(ctx, c, t, nil)
}

// deliverWith is deliver that also stores a change of the clerks, if there is one and the command is not refused. After
// that, after a change of the form, and in a case with money or corrections, it reassigns the open tasks.
func (s *Service) deliverWith(
	ctx context.Context, c record.Command, t *record.Task, clerks *record.ClerkChange,
) (*ActionResult, error) {
	receipt, err := s.sendForUser(ctx, c, t)
	isAccepted := err == nil || errors.Is(err, ErrUnconfirmed)
	if clerks != nil && isAccepted {
		// The command takes effect even if the client has disconnected.
		if err := s.Commands.ChangeClerks(context.WithoutCancel(ctx), *clerks); err != nil {
			return nil, err
		}
	}

	if errors.Is(err, ErrUnconfirmed) {
		return &ActionResult{Command: c.ID, State: record.CommandPending}, nil
	}
	if err != nil {
		return nil, err
	}

	if t != nil && s.ProcedureOfTask(*t).EndsOffices {
		s.Reseater().StaffChanged(ctx)
	}
	kase, err := s.Access.VisibleCase(ctx, c.Case)

	mayReachAuthor := t != nil &&
		c.Action == procedure.ActAnswer &&
		t.Sign != procedure.Collect &&
		len(s.ProcedureOfTask(*t).TypedMoney()) > 0
	if c.Amended != nil || mayReachAuthor || (t != nil && t.Stage == procedure.ConfirmationStage) ||
		len(kase.Correctors) > 0 || clerks != nil {
		s.reseatAfterChange(ctx, c.Case)
		kase, err = s.Access.VisibleCase(ctx, c.Case)
	}

	out := ActionResult{Command: c.ID, State: record.CommandDone, Seq: receipt.Seq}
	switch {
	case err == nil:
		out.Case = &kase
		if c.Correction != nil {
			if err := s.followClosedCase(ctx, kase); err != nil {
				return nil, err
			}
		}
		if c.Action == procedure.ActAnswer || c.Correction != nil {
			if kase, err = s.followInModule(ctx, kase); err != nil {
				return nil, err
			}
		}
		if c.Action == procedure.ActAmend {
			if out.Task, err = s.findOpenTask(ctx, access.From(ctx).Scope, c.Case, c.Stage); err != nil {
				return nil, err
			}
		}
	case procedure.IsNotFound(err): // the user transferred the task and can no longer see the case
	default:
		return nil, err
	}

	return &out, nil
}

// Send delivers a pending command to the engine and waits up to SendBudget; after that it returns an error and waits on
// in the background. For a finished command it returns the stored receipt or refusal.
func (s *Service) Send(ctx context.Context, c record.Command) (procedure.Receipt, error) {
	switch c.State {
	case record.CommandDone:
		return procedure.Receipt{Command: c.ID, Case: c.Case, Seq: c.Seq}, nil
	case record.CommandRefused:
		return procedure.Receipt{}, &procedure.Error{
			Kind:    cmp.Or(c.Refusal, procedure.Conflict),
			Code:    c.Code,
			Message: c.Reason,
			Kept:    c.Kept,
		}
	}

	budget, cancel := context.WithTimeout(ctx, SendBudget)
	defer cancel()
	receipt, err := s.Engine.Send(budget, c)
	if err != nil && budget.Err() != nil {
		s.awaitInBackground(ctx, c)
	}

	return receipt, err
}

// awaitInBackground keeps waiting for a command after its request has timed out. Only a sender records a command's
// outcome, so otherwise a result that is a second late would show a minute later. A refusal is left to the relay.
func (s *Service) awaitInBackground(ctx context.Context, c record.Command) {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), backgroundTimeout)
	go func() {
		defer cancel()
		_, _ = s.Engine.Send(ctx, c) // whatever fails, the command stays pending
	}()
}

// ErrUnconfirmed means that the engine has not confirmed a command in time. The command stays pending, and the
// relay sends it again.
var ErrUnconfirmed = errors.New("the command is not confirmed yet")

// SendAndSettle sends a command to the engine. If the case refuses it, the refusal is stored as its outcome, so that a
// repeated request gets the same one. It returns nil once the command is done, and otherwise that refusal,
// ErrUnconfirmed or an internal error.
func (s *Service) SendAndSettle(ctx context.Context, c record.Command) error {
	_, err := s.sendAndSettle(ctx, c, func(refusal *procedure.Error) *procedure.Error { return refusal })
	return err
}

// sendAndSettle is SendAndSettle that also returns the receipt. complete may change a new refusal before it is stored.
func (s *Service) sendAndSettle(ctx context.Context, c record.Command, complete func(*procedure.Error) *procedure.Error,
) (procedure.Receipt, error) {
	receipt, err := s.Send(ctx, c)
	if err == nil || c.State == record.CommandRefused {
		return receipt, err
	}
	refusal, refused := errors.AsType[*procedure.Error](err)
	if !refused {
		s.Logger.WarnContext(ctx, "command is not confirmed yet", "command", c.ID, "case", c.Case, "error", err)
		return receipt, fmt.Errorf("%w: %w", ErrUnconfirmed, err)
	}
	refusal = complete(refusal)
	if err := s.Commands.SettleCommand(context.WithoutCancel(ctx), c.ID, record.Refused(refusal)); err != nil {
		return receipt, fmt.Errorf("refused (%s) and not settled: %w", refusal.Code, err)
	}
	return receipt, refusal
}

// sendForUser sends a command of the session's user and stores a refusal, like SendAndSettle. If the case refuses it,
// the user's input is saved as a draft.
func (s *Service) sendForUser(ctx context.Context, c record.Command, t *record.Task) (procedure.Receipt, error) {
	return s.sendAndSettle(ctx, c, func(refusal *procedure.Error) *procedure.Error {
		if c.Action == procedure.ActCorrect { // a draft could hold only its reason
			return refusal
		}
		if now, err := s.Reader.Task(ctx, access.From(ctx).Scope, c.Task); err == nil {
			t = &now
		}
		typed := Input{Opinion: c.Opinion, Files: c.Files, Fields: c.TypedFields()}
		return procedure.AsError(s.saveDraftOnRefusal(ctx, c.Case, t, typed, refusal))
	})
}
