package cases

import (
	"context"
	"net/url"
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/domain/awaited"
	"gongzhi/internal/domain/money"
	"gongzhi/internal/domain/payments"
	"gongzhi/internal/platform/each"
	"gongzhi/internal/platform/idempotency"
	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/procedure/slicex"
)

// This file records that a bank has returned a payment (退票) and that it has been made again: see procedure.Transfer.
// In between, the payer has a duty.

// workdaysToRepeat is the payer's time for the second transfer. No law sets it.
const workdaysToRepeat = 5

// ReturnPayment proposes the return of the paid row with an id. It takes effect when the payer's superior confirms it.
func (s *Service) ReturnPayment(
	ctx context.Context, call idempotency.Call, id string, in payments.Return,
) (*ActionResult, error) {
	moved := procedure.Transfer{Day: in.Day, IsReturn: true}
	return s.sendTransfer(ctx, call, id, moved, input{Opinion: in.Why, files: []string{in.Slip}})
}

// RepeatPayment records the transfer of the row with an id, which is due since a return.
func (s *Service) RepeatPayment(
	ctx context.Context, call idempotency.Call, id string, in payments.Repeat,
) (*ActionResult, error) {
	return s.sendTransfer(ctx, call, id, procedure.Transfer{Day: in.Day}, input{Opinion: in.Voucher, files: in.Files})
}

func (s *Service) sendTransfer(
	ctx context.Context, call idempotency.Call, id string, moved procedure.Transfer, entered input,
) (*ActionResult, error) {
	a, err := s.prepareTransfer(ctx, id, moved, entered)
	if err != nil {
		return s.refuseOrReplay(ctx, call, Prepared{Case: a.Case}, err)
	}
	return s.storeAndDeliver(ctx, call, a.Case, nil, a.Command, a.Input)
}

var errPaymentChanged = procedure.Conflictf("payment.changed", "该笔款项的状态已变化，请刷新后核对。")

// prepareTransfer validates a movement of the row with an id, and returns its command. Nothing is stored.
func (s *Service) prepareTransfer(
	ctx context.Context, id string, moved procedure.Transfer, entered input,
) (a Prepared, _ error) {
	number, _, _ := strings.Cut(strings.TrimPrefix(id, PaymentIDPrefix), ".")
	loaded, err := s.loadForReading(ctx, number)
	if err != nil {
		return a, err
	}
	past, err := s.loadPast(ctx, loaded)
	if err != nil {
		return a, err
	}

	a = Prepared{Case: loaded.Case, Input: entered}
	last, exists := slicex.Find(past.lastTransfers(), func(tr transfer) bool { return tr.id() == id })
	if !exists {
		return a, errPaymentChanged
	}
	by, no := loaded.payerOf(last.task)
	if no != nil {
		return a, no
	}

	moved.Task, moved.Title = last.task.ID, last.task.Title
	impact, err := s.assessTransfer(ctx, past, moved, by)
	if err != nil {
		return a, err
	}
	a.Command = procedure.Command{Case: number, Action: procedure.ActCorrect, Actor: by}
	impact.addTo(&a)
	if no := loaded.withSnapshot().snapshot.May(a.Command); no != nil {
		return a, no
	}

	if moved.IsReturn {
		a.Command.Amended = nil // it waits for its confirmation
	} else if err := s.guardRepeat(ctx, loaded, last.task, &a); err != nil {
		return a, err
	}
	needs := Action{ActionView: ActionView{Label: impact.Titles[0], Needs: Needs{Opinion: true}}}
	return a, s.validateInput(ctx, needs, a.Input, number)
}

// lastTransfers returns the last transfer of each answered task that pays one payee.
func (p casePast) lastTransfers() []transfer {
	return slicex.FilterMap(p.payingTasks(), func(t record.Task) (transfer, bool) {
		stage, _ := p.proc.Stage(t.Stage)
		all := listTransfers(p.stored, t)
		return all[len(all)-1], !t.Unfinished() && p.recipientFields(stage).Each == ""
	})
}

// payerOf returns the actor as which the user holds the post that has answered a paying task, or a refusal.
func (loaded Loaded) payerOf(t record.Task) (procedure.Actor, *procedure.Error) {
	for _, post := range []procedure.Holder{t.Holder, t.Post()} {
		if by, holds := loaded.who.ActorFor(post, loaded.Case.Kind); holds {
			return by, loaded.checkStageRecusal(by, t.Stage, post.Unit)
		}
	}
	return procedure.Actor{}, procedure.Errorf(procedure.Forbidden, "payment.not_yours", "请由%s登记。", t.Holder.Post())
}

// assessTransfer returns the correction with which by records a movement of a payment, or why it makes no sense.
func (s *Service) assessTransfer(
	ctx context.Context, past casePast, moved procedure.Transfer, by procedure.Actor,
) (_ impact, err error) {
	last, exists := slicex.Find(past.lastTransfers(), func(tr transfer) bool { return tr.task.ID == moved.Task })
	if !exists || moved.IsReturn != (last.state == payments.Paid) {
		return impact{}, errPaymentChanged
	}

	title, earliest := "银行退票", last.day
	if !moved.IsReturn {
		title, earliest = "重新付款", listTransfers(past.stored, last.task)[last.nth-2].returnedOn
	}
	if moved.Day.Before(earliest) || moved.Day.After(past.progress.Today) {
		return impact{}, procedure.Invalidf("payment.day", "%s的日期须在%s至今天之间。", title, earliest.Long())
	}

	a := assessment{Service: s, casePast: past}
	a.by, a.Transfer = by, &moved
	a.wanted, a.impact.form = past.form, past.form
	a.amended = procedure.Amended{Title: past.Case.Title, Urgency: past.Case.Urgency}
	a.Titles, a.Fields = []string{moved.Title + "：" + title}, []string{}
	a.Base, a.Since = past.Case.Seq, past.Case.Seq
	a.ByEffects, a.AtOnce = true, true
	if !moved.IsReturn {
		return a.impact, nil
	}

	superior, err := a.findSuperior(ctx, last.task.Stage)
	if err != nil {
		return impact{}, err
	}
	a.Confirmers = []procedure.Confirmer{{Holder: superior, Why: "银行退票，请核对退票回单"}}
	a.steps = []string{"该笔款项改为待发放，由付款岗位重新付款"}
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
	was := payments.Returned
	if c.Transfer.IsReturn {
		was = payments.Paid
	}
	return []procedure.ChangedValue{
		{Field: c.Transfer.Task, Title: c.Titles[0], Was: was.Title(), Now: c.Transfer.Describe()},
	}
}

// guardRepeat refuses a second transfer to an account that is being corrected, or that the payer alone has chosen. Any
// other unapproved account is stored with a as a doubt, and reported to her superior.
func (s *Service) guardRepeat(ctx context.Context, loaded Loaded, t record.Task, a *Prepared) error {
	if pending := loaded.Case.Correction; pending != nil && pending.Monetary {
		return procedure.Conflictf("correction.holds", "%s正在更正%s。请在更正处理完毕后重新付款。",
			pending.By.Name, procedure.QuoteTitles(pending.Titles))
	}

	stage, _ := loaded.proc.Stage(t.Stage)
	payment, err := s.loadPayment(ctx, loaded, stage, t.Set, a.Command.Actor, nil)
	if err != nil {
		return err
	}
	if payment.IsRedirectedByPayer() {
		return procedure.Conflictf("payment.own_payee",
			"收款人或账号由您修改，未经他人确认。请由本岗位的其他人员核对后付款，或通过「更正」修改并经确认。")
	}

	if a.Input.warnings = doubtsOfRepeat(payment); len(a.Input.warnings) == 0 {
		return nil
	}
	superior, err := s.findSuperiorOfAnswer(ctx, loaded, t, a.Command.Actor)
	if !superior.IsMissing() {
		a.Input.toldOfPayment = []procedure.Holder{superior}
	}
	return err
}

// doubtsOfRepeat returns the doubts about the payee of a second transfer. Its amount was checked with the first.
func doubtsOfRepeat(payment money.Payment) procedure.Findings {
	return slices.DeleteFunc(payment.Doubts(), func(f procedure.Finding) bool { return f.Code != money.CodeNewPayee })
}

// RepeatSource derives the duties to make returned payments again.
func (s *Service) RepeatSource() awaited.DutySource {
	return awaited.DutySource{List: s.listRepeats, OfCase: s.listRepeatsOf}
}

func (s *Service) listRepeats(ctx context.Context, _ awaited.DutyFilter) ([]awaited.Duty, error) {
	unpaid, err := s.Lists.UnpaidCases(ctx)
	if err := each.IgnoreBadItems(err); err != nil {
		return nil, err
	}
	return each.Collect(ctx, unpaid, awaited.NameCase, func(c record.Case) ([]awaited.Duty, error) {
		return s.listRepeatsOf(ctx, c)
	})
}

func (s *Service) listRepeatsOf(ctx context.Context, c record.Case) (duties []awaited.Duty, _ error) {
	for _, id := range c.Unpaid {
		t, err := s.Reader.Task(ctx, access.Everything, id)
		if err != nil {
			return nil, err
		}
		if t.ReturnedAt == nil { // it has been paid since the case was read
			continue
		}
		day, err := s.lastDayToRepeat(ctx, t)
		if err != nil {
			return nil, err
		}

		duties = append(duties, awaited.Duty{
			Key:         "repeat/" + id + "/" + t.ReturnedAt.UTC().Format("20060102150405"),
			Title:       "退票后重新付款",
			Note:        "账号有误的，先由填写人更正",
			Case:        c,
			Page:        "/cases/" + url.PathEscape(c.Number) + "#payments",
			Holders:     record.AppendOnce([]procedure.Holder{t.Holder}, t.Post()),
			Since:       *t.ReturnedAt,
			Day:         day,
			HasDeadline: true,
		})
	}
	return duties, nil
}

// lastDayToRepeat returns the deadline for the second transfer of a task whose payment has been returned.
func (s *Service) lastDayToRepeat(ctx context.Context, t record.Task) (calendar.Date, error) {
	cal, err := s.Reader.Calendar(ctx, "")
	if err != nil {
		return calendar.Date{}, err
	}
	day, _ := cal.AddWorkdays(calendar.DateOf(*t.ReturnedAt), workdaysToRepeat)
	return day, nil
}
