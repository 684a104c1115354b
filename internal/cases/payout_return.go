package cases

import (
	"context"
	"net/url"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/cases/awaited"
	"gongzhi/internal/payments"
	"gongzhi/internal/payments/money"
	"gongzhi/internal/platform/each"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// Once a bank has returned a payment (退票), the payer has the duty to make it again. This file guards that second
// transfer and derives the duty. Package corrections records both movements.

// workdaysToRepeat is the payer's time for the second transfer. No law sets it.
const workdaysToRepeat = 5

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

// LastTransfer returns the last transfer of the task with an id. It is zero unless the task has paid one payee.
func (p CasePast) LastTransfer(id string) Transfer {
	t, pays := slicex.Find(p.payingTasks(), func(t record.Task) bool { return t.ID == id })
	stage, _ := p.Proc.Stage(t.Stage)
	if !pays || t.Unfinished() || p.recipientFields(stage).Each != "" {
		return Transfer{}
	}
	all := p.listTransfers(p.Stored, t)
	return all[len(all)-1]
}

// NeedsVoucherFile reports whether the answer to a paying task needed an attachment.
func (loaded Loaded) NeedsVoucherFile(t record.Task) bool {
	stage, _ := loaded.Proc.Stage(t.Stage)
	option, _ := stage.Option(t.Answer)
	return option.Attachment
}

// PayerOf returns the actor as which the user holds the post that has answered a paying task, or a refusal.
func (loaded Loaded) PayerOf(t record.Task) (procedure.Actor, *procedure.Error) {
	for _, post := range []procedure.Holder{t.Holder, t.Post()} {
		if by, holds := loaded.Who.ActorFor(post, loaded.Case.Kind); holds {
			return by, loaded.checkStageRecusal(by, t.Stage, post.Unit)
		}
	}
	return procedure.Actor{}, procedure.Errorf(procedure.Forbidden, "payment.not_yours", "请由%s登记。", t.Holder.Post())
}

// StateBefore returns the state of the transfer to which a movement applies.
func StateBefore(moved procedure.Transfer) payments.State {
	if moved.LeavesUnpaid() {
		return payments.Paid
	}
	return payments.Due
}

// GuardRepeat refuses a second transfer to an account that is being corrected, or that the payer alone has chosen. Any
// other unapproved account, and a sum or an account that has been replaced since the transfer's day, is stored with a
// as a doubt, and reported to her superior.
func (s *Service) GuardRepeat(ctx context.Context, past CasePast, due Transfer, day calendar.Date, a *Prepared) error {
	loaded, t := past.Loaded, due.Task
	stage, _ := loaded.Proc.Stage(t.Stage)
	if pending := loaded.Case.Correction; pending != nil {
		proposed, entered := CorrectedFieldsOf(past.Stored[pending.Seq-1]), loaded.recipientFields(stage).Entered
		isRecipient := func(field string) bool { return field == entered.Payee || field == entered.Account }
		isWaiver := proposed.Transfer != nil && proposed.Transfer.Task == t.ID
		if pending.Monetary || isWaiver || slices.ContainsFunc(proposed.Fields, isRecipient) {
			return procedure.Conflictf("correction.holds", "%s正在更正%s。请在更正处理完毕后重新付款。",
				pending.By.Name, procedure.QuoteTitles(pending.Titles))
		}
	}

	untilDay := past.Stored[:money.FindFormOfDay(past.Stored, day, due.dueSince)+1]
	payment := money.NewPayment(loaded.Proc, past.Intake, untilDay, stage, t.Set, a.Command.Actor, nil)
	if payment.IsRedirectedByPayer() {
		return procedure.Conflictf("payment.own_payee",
			"收款人或账号由您修改，未经他人确认。请由本岗位的其他人员核对后付款，或通过「更正」修改并经确认。")
	}

	payment.Open = loaded.stagesAwaitingAnswer()
	a.Input.Warnings = slices.Concat(doubtsOfRepeat(payment), loaded.FindOutdated(past.Stored, t, day, due.dueSince))
	if len(a.Input.Warnings) == 0 {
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
