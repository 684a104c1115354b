package corrections

import (
	"cmp"
	"context"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/cases"
	"gongzhi/internal/cases/payouts"
	"gongzhi/internal/payments"
	"gongzhi/internal/platform/idempotency"
	"gongzhi/internal/procedure"
)

// This file records that a bank has returned a payment (退票) and that it has been made again or waived: see
// procedure.Transfer.

// ReturnPayment proposes the return of the paid row with an id. It takes effect when the payer's superior confirms it.
func (s *Service) ReturnPayment(
	ctx context.Context, call idempotency.Call, id string, in payments.Return,
) (*cases.ActionResult, error) {
	moved := procedure.Transfer{Day: in.Day, IsReturn: true}
	return s.sendTransfer(ctx, call, id, moved, cases.Input{Opinion: in.Why, Files: []string{in.Slip}})
}

// RepeatPayment records the transfer of the row with an id, which is due since a return.
func (s *Service) RepeatPayment(
	ctx context.Context, call idempotency.Call, id string, in payments.Repeat,
) (*cases.ActionResult, error) {
	return s.sendTransfer(
		ctx,
		call,
		id,
		procedure.Transfer{Day: in.Day},
		cases.Input{Opinion: in.Voucher, Files: in.Files},
	)
}

// WaivePayment proposes that the row with an id, which is due since a return, is not paid, or that its second transfer
// is revoked. Whoever confirms a return confirms this too.
func (s *Service) WaivePayment(
	ctx context.Context, call idempotency.Call, id string, in payments.Waiver,
) (*cases.ActionResult, error) {
	moved := procedure.Transfer{Day: calendar.DateOf(s.clock.Now()), Waiver: in.Ground}
	return s.sendTransfer(ctx, call, id, moved, cases.Input{Opinion: in.Why, Files: in.Files})
}

func (s *Service) sendTransfer(
	ctx context.Context, call idempotency.Call, id string, moved procedure.Transfer, entered cases.Input,
) (*cases.ActionResult, error) {
	a, err := s.prepareTransfer(ctx, id, moved, entered)
	if err != nil {
		return s.core.RefuseOrReplay(ctx, call, cases.Prepared{Case: a.Case}, err)
	}
	return s.core.StoreAndDeliver(ctx, call, a.Case, nil, a.Command, a.Input)
}

var errPaymentChanged = procedure.Conflictf("payment.changed", "该笔款项的状态已变化，请刷新后核对。")

// prepareTransfer validates a movement of the row with an id, and returns its command. Nothing is stored.
func (s *Service) prepareTransfer(
	ctx context.Context, id string, moved procedure.Transfer, entered cases.Input,
) (a cases.Prepared, _ error) {
	number, _, _ := strings.Cut(strings.TrimPrefix(id, payouts.IDPrefix), ".")
	loaded, err := s.core.LoadForReading(ctx, number)
	if err != nil {
		return a, err
	}
	past, err := s.readPast(ctx, loaded)
	if err != nil {
		return a, err
	}

	a = cases.Prepared{Case: loaded.Case, Input: entered}
	task, _ := strings.CutPrefix(id[:max(strings.LastIndex(id, "."), 0)], payouts.IDPrefix)
	last := past.LastTransfer(task)
	if last.ID() != id {
		return a, errPaymentChanged
	}
	by, no := loaded.PayerOf(last.Task)
	if no != nil {
		return a, no
	}

	moved.Task, moved.Title = last.Task.ID, last.Task.Title
	impact, err := s.assessTransfer(ctx, past, last, moved, by)
	if err != nil {
		return a, err
	}
	a.Command = procedure.Command{Case: number, Action: procedure.ActCorrect, Actor: by}
	impact.addTo(&a)
	if no := loaded.WithSnapshot().Snapshot.May(a.Command); no != nil {
		return a, no
	}

	needs := cases.Needs{Opinion: true, Attachment: moved.IsRepeat() && loaded.Ledger().NeedsVoucherFile(last.Task)}
	if !moved.IsRepeat() {
		a.Command.Amended = nil // it waits for its confirmation
	} else if err := s.core.GuardRepeat(ctx, past.CasePast, last, moved.Day, &a); err != nil {
		return a, err
	}
	action := cases.Action{ActionView: cases.ActionView{Label: impact.Titles[0], Needs: needs}}
	return a, s.core.ValidateInput(ctx, action, a.Input, number)
}

// assessTransfer returns the correction with which by records a movement of a task's last transfer, or why it makes no
// sense.
func (s *Service) assessTransfer(
	ctx context.Context, past casePast, last payouts.Transfer, moved procedure.Transfer, by procedure.Actor,
) (_ impact, err error) {
	if last.State != payouts.StateBefore(moved) || (moved.Waiver == procedure.NotRepeated && last.Nth == 1) {
		return impact{}, errPaymentChanged
	}
	if earliest := cmp.Or(last.Day, last.DueOn); moved.Day.Before(earliest) || moved.Day.After(past.Progress.Today) {
		return impact{}, procedure.Invalidf("payment.day", "%s的日期须在%s至今天之间。", moved.Name(), earliest.Long())
	}

	a := assessment{Service: s, casePast: past}
	a.by, a.Transfer = by, &moved
	a.wanted, a.impact.form = past.Form, past.Form
	a.amended = procedure.Amended{Title: past.Case.Title, Urgency: past.Case.Urgency}
	a.Titles, a.Fields = []string{moved.Title + "：" + moved.Name()}, []string{}
	a.Base, a.Since = past.Case.Seq, past.Case.Seq
	a.ByEffects, a.AtOnce = true, true
	if moved.IsRepeat() {
		return a.impact, nil
	}

	superior, err := a.findSuperior(ctx, last.Task.Stage)
	if err != nil {
		return impact{}, err
	}
	a.Confirmers = []procedure.Confirmer{{Holder: superior, Why: moved.Name() + "，请核对原因和所附材料"}}
	a.steps = []string{moved.Describe()}
	if past.Case.State.Open() {
		a.ConfirmWithin, err = s.daysToConfirm(ctx, past.Case.District)
	}
	return a.impact, err
}

// describeTransfer returns the one change of a correction that moves a payment, and nothing for another correction.
func describeTransfer(c procedure.CorrectedFields) []procedure.ChangedValue {
	if c.Transfer == nil {
		return nil
	}
	was := payouts.StateBefore(*c.Transfer)
	return []procedure.ChangedValue{
		{Field: c.Transfer.Task, Title: c.Titles[0], Was: was.Title(), Now: c.Transfer.Describe()},
	}
}
