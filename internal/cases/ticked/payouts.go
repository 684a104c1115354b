package ticked

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"gongzhi/internal/cases"
	"gongzhi/internal/cases/payouts"
	"gongzhi/internal/payments"
	"gongzhi/internal/payments/money"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// ListPayouts returns all payments of some cases. It leaves out a due payment that is not ready to be made, or about
// which the payer is warned.
func (s Service) ListPayouts(ctx context.Context, numbers []string) ([]payments.Row, []LeftOut, error) {
	var listed []payouts.Payout
	left, err := Visit(ctx, s.Cases, numbers, func(loaded cases.Loaded) (reasons []string, _ error) {
		all, err := s.readPayoutsOfCase(ctx, loaded)
		if err != nil || len(all) == 0 {
			return []string{explainNoPayment(loaded)}, err
		}

		for _, p := range all {
			whyNot, err := s.explainUnpayable(ctx, loaded, p)
			switch {
			case err != nil:
				return nil, err
			case whyNot != "":
				reasons = append(reasons, strings.TrimPrefix(p.Task.Subject+"："+whyNot, "："))
			default:
				listed = append(listed, p)
			}
		}
		return reasons, nil
	})
	if err != nil {
		return nil, nil, err
	}

	rows, err := s.Cases.WithVouchers(ctx, listed)
	return rows, left, err
}

// readPayoutsOfCase returns the rows of a case with the remarks on the whole case. A payment of zero that has been
// recorded has no row.
func (s Service) readPayoutsOfCase(ctx context.Context, loaded cases.Loaded) ([]payouts.Payout, error) {
	events, err := s.Cases.LoadMoneyEvents(ctx, loaded.Case)
	if err != nil {
		return nil, err
	}
	hidden, err := loaded.HiddenFields()
	if err != nil {
		return nil, err
	}
	all, err := s.Cases.NewPayoutReader(ctx, loaded, events, hidden, loaded.Reading(ctx)).ReadRows(ctx)
	if err != nil {
		return nil, err
	}

	warned, err := s.Lists.WarnedPaymentsOf(ctx, []string{loaded.Case.Number})
	return slicex.FilterMap(all, func(p payouts.Payout) (payouts.Payout, bool) {
		if ended := DescribeEarlyEnd(loaded); ended != "" && p.Stopped == "" {
			p.Notes = append(p.Notes, ended)
		}
		for _, payment := range warned[loaded.Case.Number] {
			isOfOtherTask := slices.ContainsFunc(loaded.Tasks, func(t record.Task) bool {
				return t.ID == payment.Source && t.ID != p.Task.ID
			})
			if !isOfOtherTask && (p.State == payments.Paid || p.Task.ReturnedAt != nil) {
				p.Notes = record.AppendOnce(p.Notes, "已付款项有疑点："+payment.Reason)
			}
		}
		return p, p.HasSum() || p.State == payments.Due
	}), err
}

func explainNoPayment(loaded cases.Loaded) string {
	switch {
	case !payouts.HasPayments(loaded.Proc):
		return "该事项没有付款环节"
	case loaded.Case.State.Open():
		return "尚未到付款环节"
	}
	return cmp.Or(DescribeEarlyEnd(loaded), "办件已办结") + "，没有付款"
}

// explainUnpayable returns why a due payment must not be made from a list, or "".
func (s Service) explainUnpayable(ctx context.Context, loaded cases.Loaded, p payouts.Payout) (string, error) {
	if p.State != payments.Due {
		return "", nil
	}
	if p.Revoked != "" {
		return p.Revoked + "；确未付款的，请单独付款后在办件页登记", nil
	}
	if p.Stopped != "" {
		return p.Stopped + "。退回的款项仍应发放的，请单独付款后在办件页「登记重新付款」；不应发放的，请登记「不再发放」", nil
	}

	t := p.Task
	var payer procedure.Actor // nobody, if the user only reads the task
	if loaded.HoldsTask(t) {
		payer = loaded.ActorForTask(t)
	}
	stage, _ := loaded.Proc.Stage(t.Stage)
	payment, err := s.Cases.LoadPayment(ctx, loaded, stage, t, payer, nil)
	if err != nil {
		return "", err
	}
	payment.Hidden = loaded.Ledger().WithFieldsOfTables(p.Hidden)

	var singly string
	if p.Unchanged == "" || loaded.Case.Correction != nil { // the task's warning of a refusal says less than the row
		singly, err = s.Cases.ExplainSingly(ctx, loaded, t)
	}
	whyNot := findPayoutObstacle(loaded.Case, t, payment, singly)
	switch {
	case whyNot != "":
	case !p.HasSum():
		whyNot = "没有应发金额，或金额尚未填写"
	case p.Account == payouts.EmptyCell:
		whyNot = "未填写收款账号。请" + explainAccountEntry(loaded, t) + "；以现金等方式发放的，请单独办理"
	case p.Unchanged != "":
		whyNot = p.Unchanged + "。请" + explainAccountEntry(loaded, t) + "正确的收款信息；核实无误的，请单独付款后在办件页登记"
	}
	return whyNot, err
}

// explainAccountEntry says in Chinese where the account of a paying task is entered.
func explainAccountEntry(loaded cases.Loaded, t record.Task) string {
	paying, _ := loaded.Proc.Stage(t.Stage)
	accounts := loaded.Ledger().RecipientFields(paying).Accounts
	sources := slices.Clone(accounts)
	for _, stage := range loaded.Proc.Stages {
		sources = append(sources, slicex.Map(accounts, func(field string) string { return stage.Adopts[field] })...)
	}
	entersAccount := func(stage procedure.Stage) bool {
		return slices.ContainsFunc(slices.Concat(stage.Asks, stage.Writes), func(field string) bool {
			return slices.Contains(sources, field)
		})
	}

	change, hasChange := slicex.Find(loaded.Proc.Amendments(), entersAccount)
	switch {
	case entersAccount(paying) && t.Unfinished():
		return "在办理「" + paying.Title + "」时填写"
	case hasChange && loaded.Case.State == procedure.Executing:
		return "在办件页通过「" + change.Title + "」补报"
	}
	return "在办件页通过「更正」补填"
}

// findPayoutObstacle returns why the due payment of a task must not be made from a list, or "". singly is what
// ExplainSingly says of the task.
func findPayoutObstacle(c record.Case, t record.Task, payment money.Payment, singly string) string {
	found := payment.Doubts()
	if t.ReturnedAt != nil {
		found = payouts.DoubtsOfRepeat(payment)
	}

	doubts := slicex.Map(found, func(f procedure.Finding) string { return f.Message })
	switch {
	case len(doubts) > 0:
		return "付款有疑点，请打开办件核实：" + strings.Join(doubts, "；")
	case c.Suspended != nil:
		return "办件已挂起"
	case t.State == record.TaskBlocked:
		return "付款环节正在等待他人的意见"
	}
	return singly
}
