package money

import (
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// This file compares the amount that a stage pays with the approved ones. Several payments from one approved amount
// are added up.

// instalment is an amount that one payment has paid.
type instalment struct {
	task, stage, field string
	fen                int64
	isOfOtherSet       bool // see followOtherSet
}

// instalmentsAt returns what a stage of a definition pays now. A built-in procedure adds up no payments here, because
// it either pays once or keeps a contract's ledger.
func (t *Trail) instalmentsAt(stage procedure.Stage, task string) []instalment {
	switch {
	case t.proc.Definition == "":
		return nil
	case stage.Pays == nil:
		return t.guessInstalments(stage, task)
	}

	field := stage.Pays.Amount
	return []instalment{{task: task, stage: stage.Name, field: field, fen: t.form.fen(field)}}
}

// correctInstalment gives the latest payment of a field its corrected amount.
func (t *Trail) correctInstalment(field string) {
	for i, part := range slices.Backward(t.instalments) {
		if !part.isOfOtherSet && slices.Contains(t.sourcesOf(part.field), field) {
			t.instalments[i].fen = t.form.fen(part.field)
			return
		}
	}
}

func (t *Trail) isPeriodic(stage string) bool { return slices.Contains(t.proc.PeriodicStages, stage) }

// paidField returns the declared amount or, while that is empty, its limit.
func (p Payment) paidField() string {
	if p.form.has(p.stage.Pays.Amount) {
		return p.stage.Pays.Amount
	}
	return p.stage.Pays.Limit
}

// amountsToPay returns the amounts that the payment may pay. If it is not known which, these are all of the form.
func (p Payment) amountsToPay() map[string]int64 {
	if p.stage.Pays == nil || p.paidField() == "" {
		return p.currentAmounts()
	}
	return map[string]int64{p.paidField(): p.form.fen(p.paidField())}
}

// findUncovered compares the payment with some approvals.
func (p Payment) findUncovered(approvals []Approval) procedure.Findings {
	approved := latestAmounts(approvals)
	if p.stage.Pays == nil {
		return p.findUncoveredByTitles(approved)
	}

	field, toPay := p.paidField(), p.amountsToPay()
	limit := p.stage.Pays.Limit
	if approved[field] > 0 {
		limit = field
	}

	// The payer who is about to enter the amount reads beforehand that nothing is approved.
	awaitsAmount := field == "" && p.stage.Pays.Amount != ""
	switch {
	case awaitsAmount && len(approved) == 0 && len(toPay) > 0:
		return p.doubtOfUnapproved(toPay)
	case toPay[field] == 0:
		return nil
	case approved[limit] == 0:
		return p.doubtOfUnapproved(toPay)
	case toPay[field] > approved[limit]:
		return p.doubtOfExcess(p.describe(toPay, field), approved, limit)
	case limit == field || p.isPeriodic(p.stage.Name):
		return nil
	}

	return p.findExcessOfSum(slices.Concat(p.paidFrom(limit), p.paying), approved, limit)
}

// paidFrom returns the earlier payments that count against an approved amount. Periodic ones do not.
func (t *Trail) paidFrom(limit string) []instalment {
	return slicex.Filter(t.instalments, func(i instalment) bool {
		stage, _ := t.proc.Stage(i.stage)
		hasSameLimit := stage.Pays != nil && stage.Pays.Limit == limit
		return (hasSameLimit || i.field == limit) && !t.isPeriodic(i.stage)
	})
}

// findExcessOfSum returns a doubt if some payments together exceed the approved amount limit.
func (p Payment) findExcessOfSum(parts []instalment, approved map[string]int64, limit string) procedure.Findings {
	var sum int64
	for _, part := range parts {
		sum += part.fen
	}
	if sum <= approved[limit] {
		return nil
	}

	total := "各次付款合计"
	if !slices.ContainsFunc(parts, func(i instalment) bool { return slices.Contains(p.Hidden, i.field) }) {
		total += " " + rules.Yuan(sum) + " 元"
	}
	return p.doubtOfExcess(total, approved, limit)
}

func (p Payment) doubtOfUnapproved(toPay map[string]int64) (found procedure.Findings) {
	found.Doubt(CodeUnapproved, "", "%s，未经他人批准", p.describe(toPay, p.proc.Amounts...))
	return found
}

func (p Payment) doubtOfExcess(paid string, approved map[string]int64, limit string) (found procedure.Findings) {
	found.Doubt(CodeAboveApproval, "", "%s，高于批准的%s，超出部分未经批准", paid, p.describe(approved, limit))
	return found
}
