package cases

import (
	"cmp"
	"context"
	"net/url"
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/cases/awaited"
	"gongzhi/internal/payments"
	"gongzhi/internal/payments/money"
	"gongzhi/internal/platform/each"
	"gongzhi/internal/platform/idempotency"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// This file records that a bank has returned a payment (退票) and that it has been made again or waived: see
// procedure.Transfer. In between, the payer has a duty.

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

// WaivePayment proposes that the row with an id, which is due since a return, is not paid, or that its second transfer
// is revoked. Whoever confirms a return confirms this too.
func (s *Service) WaivePayment(
	ctx context.Context, call idempotency.Call, id string, in payments.Waiver,
) (*ActionResult, error) {
	moved := procedure.Transfer{Day: calendar.DateOf(s.Clock.Now()), Waiver: in.Ground}
	return s.sendTransfer(ctx, call, id, moved, input{Opinion: in.Why, files: in.Files})
}

func (s *Service) sendTransfer(
	ctx context.Context, call idempotency.Call, id string, moved procedure.Transfer, entered input,
) (*ActionResult, error) {
	a, err := s.prepareTransfer(ctx, id, moved, entered)
	if err != nil {
		return s.RefuseOrReplay(ctx, call, Prepared{Case: a.Case}, err)
	}
	return s.StoreAndDeliver(ctx, call, a.Case, nil, a.Command, a.Input)
}

var errPaymentChanged = procedure.Conflictf("payment.changed", "该笔款项的状态已变化，请刷新后核对。")

// prepareTransfer validates a movement of the row with an id, and returns its command. Nothing is stored.
func (s *Service) prepareTransfer(
	ctx context.Context, id string, moved procedure.Transfer, entered input,
) (a Prepared, _ error) {
	number, _, _ := strings.Cut(strings.TrimPrefix(id, PaymentIDPrefix), ".")
	loaded, err := s.LoadForReading(ctx, number)
	if err != nil {
		return a, err
	}
	past, err := s.loadPast(ctx, loaded)
	if err != nil {
		return a, err
	}

	a = Prepared{Case: loaded.Case, Input: entered}
	task, _ := strings.CutPrefix(id[:max(strings.LastIndex(id, "."), 0)], PaymentIDPrefix)
	last := past.lastTransfer(task)
	if last.id() != id {
		return a, errPaymentChanged
	}
	by, no := loaded.payerOf(last.task)
	if no != nil {
		return a, no
	}

	moved.Task, moved.Title = last.task.ID, last.task.Title
	impact, err := s.assessTransfer(ctx, past, last, moved, by)
	if err != nil {
		return a, err
	}
	a.Command = procedure.Command{Case: number, Action: procedure.ActCorrect, Actor: by}
	impact.addTo(&a)
	if no := loaded.withSnapshot().snapshot.May(a.Command); no != nil {
		return a, no
	}

	needs := Needs{Opinion: true, Attachment: moved.IsRepeat() && loaded.needsVoucherFile(last.task)}
	if !moved.IsRepeat() {
		a.Command.Amended = nil // it waits for its confirmation
	} else if err := s.guardRepeat(ctx, past, last, moved.Day, &a); err != nil {
		return a, err
	}
	action := Action{ActionView: ActionView{Label: impact.Titles[0], Needs: needs}}
	return a, s.validateInput(ctx, action, a.Input, number)
}

// lastTransfer returns the last transfer of the task with an id. It is zero unless the task has paid one payee.
func (p casePast) lastTransfer(id string) transfer {
	t, pays := slicex.Find(p.payingTasks(), func(t record.Task) bool { return t.ID == id })
	stage, _ := p.Proc.Stage(t.Stage)
	if !pays || t.Unfinished() || p.recipientFields(stage).Each != "" {
		return transfer{}
	}
	all := p.listTransfers(p.stored, t)
	return all[len(all)-1]
}

// needsVoucherFile reports whether the answer to a paying task needed an attachment.
func (loaded Loaded) needsVoucherFile(t record.Task) bool {
	stage, _ := loaded.Proc.Stage(t.Stage)
	option, _ := stage.Option(t.Answer)
	return option.Attachment
}

// payerOf returns the actor as which the user holds the post that has answered a paying task, or a refusal.
func (loaded Loaded) payerOf(t record.Task) (procedure.Actor, *procedure.Error) {
	for _, post := range []procedure.Holder{t.Holder, t.Post()} {
		if by, holds := loaded.Who.ActorFor(post, loaded.Case.Kind); holds {
			return by, loaded.checkStageRecusal(by, t.Stage, post.Unit)
		}
	}
	return procedure.Actor{}, procedure.Errorf(procedure.Forbidden, "payment.not_yours", "请由%s登记。", t.Holder.Post())
}

// assessTransfer returns the correction with which by records a movement of a task's last transfer, or why it makes no
// sense.
func (s *Service) assessTransfer(
	ctx context.Context, past casePast, last transfer, moved procedure.Transfer, by procedure.Actor,
) (_ impact, err error) {
	if last.state != stateBefore(moved) || (moved.Waiver == procedure.NotRepeated && last.nth == 1) {
		return impact{}, errPaymentChanged
	}
	if earliest := cmp.Or(last.day, last.dueOn); moved.Day.Before(earliest) || moved.Day.After(past.progress.Today) {
		return impact{}, procedure.Invalidf("payment.day", "%s的日期须在%s至今天之间。", moved.Name(), earliest.Long())
	}

	a := assessment{Service: s, casePast: past}
	a.by, a.Transfer = by, &moved
	a.wanted, a.impact.form = past.form, past.form
	a.amended = procedure.Amended{Title: past.Case.Title, Urgency: past.Case.Urgency}
	a.Titles, a.Fields = []string{moved.Title + "：" + moved.Name()}, []string{}
	a.Base, a.Since = past.Case.Seq, past.Case.Seq
	a.ByEffects, a.AtOnce = true, true
	if moved.IsRepeat() {
		return a.impact, nil
	}

	superior, err := a.findSuperior(ctx, last.task.Stage)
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

// stateBefore returns the state of the transfer to which a movement applies.
func stateBefore(moved procedure.Transfer) payments.State {
	if moved.LeavesUnpaid() {
		return payments.Paid
	}
	return payments.Due
}

// describeTransfer returns the one change of a correction that moves a payment, and nothing for another correction.
func describeTransfer(c procedure.CorrectedFields) []procedure.ChangedValue {
	if c.Transfer == nil {
		return nil
	}
	was := stateBefore(*c.Transfer)
	return []procedure.ChangedValue{
		{Field: c.Transfer.Task, Title: c.Titles[0], Was: was.Title(), Now: c.Transfer.Describe()},
	}
}

// guardRepeat refuses a second transfer to an account that is being corrected, or that the payer alone has chosen. Any
// other unapproved account, and a sum or an account that has been replaced since the transfer's day, is stored with a
// as a doubt, and reported to her superior.
func (s *Service) guardRepeat(ctx context.Context, past casePast, due transfer, day calendar.Date, a *Prepared) error {
	loaded, t := past.Loaded, due.task
	stage, _ := loaded.Proc.Stage(t.Stage)
	if pending := loaded.Case.Correction; pending != nil {
		proposed, entered := correctedFieldsOf(past.stored[pending.Seq-1]), loaded.recipientFields(stage).Entered
		isRecipient := func(field string) bool { return field == entered.Payee || field == entered.Account }
		isWaiver := proposed.Transfer != nil && proposed.Transfer.Task == t.ID
		if pending.Monetary || isWaiver || slices.ContainsFunc(proposed.Fields, isRecipient) {
			return procedure.Conflictf("correction.holds", "%s正在更正%s。请在更正处理完毕后重新付款。",
				pending.By.Name, procedure.QuoteTitles(pending.Titles))
		}
	}

	untilDay := past.stored[:money.FindFormOfDay(past.stored, day, due.dueSince)+1]
	payment := money.NewPayment(loaded.Proc, past.intake, untilDay, stage, t.Set, a.Command.Actor, nil)
	if payment.IsRedirectedByPayer() {
		return procedure.Conflictf("payment.own_payee",
			"收款人或账号由您修改，未经他人确认。请由本岗位的其他人员核对后付款，或通过「更正」修改并经确认。")
	}

	payment.Open = loaded.stagesAwaitingAnswer()
	a.Input.warnings = slices.Concat(doubtsOfRepeat(payment), loaded.findOutdated(past.stored, t, day, due.dueSince))
	if len(a.Input.warnings) == 0 {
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
	if c.Suspended != nil {
		return nil, nil
	}

	for _, id := range c.Unpaid {
		t, err := s.Reader.Task(ctx, access.Everything, id)
		if err != nil {
			return nil, err
		}
		if t.ReturnedAt == nil { // it has been paid since the case was read
			continue
		}
		day, err := s.lastDayToRepeat(ctx, c, t)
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

// lastDayToRepeat returns the deadline for the second transfer of a task whose payment has been returned. It begins
// anew when a suspension of the case ends.
func (s *Service) lastDayToRepeat(ctx context.Context, c record.Case, t record.Task) (calendar.Date, error) {
	cal, err := s.Reader.Calendar(ctx, "")
	if err != nil {
		return calendar.Date{}, err
	}
	continued, err := s.Reader.EventsOfTypes(ctx, c.Number, c.Seq, []procedure.EventType{procedure.CaseContinued})
	if err != nil {
		return calendar.Date{}, err
	}

	first := calendar.DateOf(*t.ReturnedAt)
	for _, e := range continued {
		first = calendar.Later(first, calendar.DateOf(e.At))
	}
	day, _ := cal.AddWorkdays(first, workdaysToRepeat)
	return day, nil
}
