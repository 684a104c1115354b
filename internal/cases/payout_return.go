package cases

import (
	"context"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/cases/payouts"
	"gongzhi/internal/payments/money"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// Once a bank has returned a payment (退票), the payer has the duty to make it again. This file guards that second
// transfer. Package corrections records both movements.

// LastTransfer returns the last transfer of the task with an id. It is zero unless the task has paid one payee.
func (p CasePast) LastTransfer(id string) payouts.Transfer {
	t, pays := slicex.Find(p.Ledger().PayingTasks(), func(t record.Task) bool { return t.ID == id })
	stage, _ := p.Proc.Stage(t.Stage)
	if !pays || t.Unfinished() || p.Ledger().RecipientFields(stage).Each != "" {
		return payouts.Transfer{}
	}
	all := p.Ledger().ListTransfers(p.Stored, t)
	return all[len(all)-1]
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

// GuardRepeat refuses a second transfer to an account that is being corrected, or that the payer alone has chosen. Any
// other unapproved account, and a sum or an account that has been replaced since the transfer's day, is stored with a
// as a doubt, and reported to her superior.
func (s *Service) GuardRepeat(
	ctx context.Context,
	past CasePast,
	due payouts.Transfer,
	day calendar.Date,
	a *Prepared,
) error {
	loaded, t := past.Loaded, due.Task
	stage, _ := loaded.Proc.Stage(t.Stage)
	if pending := loaded.Case.Correction; pending != nil {
		proposed, entered := CorrectedFieldsOf(
			past.Stored[pending.Seq-1],
		), loaded.Ledger().
			RecipientFields(stage).
			Entered
		isRecipient := func(field string) bool { return field == entered.Payee || field == entered.Account }
		isWaiver := proposed.Transfer != nil && proposed.Transfer.Task == t.ID
		if pending.Monetary || isWaiver || slices.ContainsFunc(proposed.Fields, isRecipient) {
			return procedure.Conflictf("correction.holds", "%s正在更正%s。请在更正处理完毕后重新付款。",
				pending.By.Name, procedure.QuoteTitles(pending.Titles))
		}
	}

	untilDay := past.Stored[:money.FindFormOfDay(past.Stored, day, due.DueSince)+1]
	payment := money.NewPayment(loaded.Proc, past.Intake, untilDay, stage, t.Set, a.Command.Actor, nil)
	if payment.IsRedirectedByPayer() {
		return procedure.Conflictf("payment.own_payee",
			"收款人或账号由您修改，未经他人确认。请由本岗位的其他人员核对后付款，或通过「更正」修改并经确认。")
	}

	payment.Open = loaded.Ledger().StagesAwaitingAnswer()
	a.Input.Warnings = slices.Concat(
		payouts.DoubtsOfRepeat(payment),
		loaded.FindOutdated(past.Stored, t, day, due.DueSince),
	)
	if len(a.Input.Warnings) == 0 {
		return nil
	}
	superior, err := s.findSuperiorOfAnswer(ctx, loaded, t, a.Command.Actor)
	if !superior.IsMissing() {
		a.Input.toldOfPayment = []procedure.Holder{superior}
	}
	return err
}
