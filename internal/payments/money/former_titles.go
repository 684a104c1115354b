package money

import (
	"cmp"
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/finance"
	"gongzhi/internal/slicex"
)

// Before format 9, a definition does not declare what its stages pay. This file guesses that from the titles and the
// order of its fields. Published definitions depend on these rules.

// titleOf returns a field's title. It reads the schema at its first call.
func (t *Trail) titleOf(field string) finance.FieldTitle {
	if t.titles == nil {
		t.titles, _ = t.proc.Fields()
	}
	return finance.FieldTitle(cmp.Or(t.titles[field], field))
}

// GuessRecipients returns the fields that are titled as the payee's name or account. The Payees of such a definition
// are all texts that might be, identity numbers among them.
func GuessRecipients(p procedure.Procedure) procedure.Payout {
	return (&Trail{proc: p}).guessRecipients()
}

// guessRecipients returns which of the fields that may say who is paid are titled as a name or as an account.
func (t *Trail) guessRecipients() procedure.Payout {
	return procedure.Payout{
		Payees:   slicex.Filter(t.proc.Payees, func(field string) bool { return t.titleOf(field).NamesPayee() }),
		Accounts: slicex.Filter(t.proc.Payees, func(field string) bool { return t.titleOf(field).NamesAccount() }),
	}
}

// findUncoveredByTitles compares every amount with the approved ones, first one by one and then as instalments.
func (p Payment) findUncoveredByTitles(approved map[string]int64) (found procedure.Findings) {
	toPay := p.currentAmounts()
	if len(approved) == 0 && len(toPay) > 0 {
		return p.doubtOfUnapproved(toPay)
	}

	for _, field := range p.proc.Amounts {
		limit := p.limitOf(field, approved)
		if limit != "" && toPay[field] > approved[limit] {
			found = append(found, p.doubtOfExcess(p.describe(toPay, field), approved, limit)...)
		}
	}

	if len(found) > 0 {
		return found
	}
	return p.findExcessOfInstalments(approved)
}

// guessInstalments returns what a stage pays now. That is what the payer enters, or else the next amount that is titled
// as an instalment, or else the unapproved amount that was entered since the last payment.
func (t *Trail) guessInstalments(stage procedure.Stage, task string) []instalment {
	approved := latestAmounts(t.Approvals)
	var entered, planned, claimed []instalment
	for _, field := range t.proc.Amounts {
		part := instalment{task: task, stage: stage.Name, field: field, fen: t.form.fen(field)}
		_, isComputed := t.proc.AmountSources[field]
		isTitled := t.titleOf(field).Instalment() != ""
		isRunningTotal := t.paidAt > 0 && t.titleOf(field).IsTotal()
		switch {
		case part.fen == 0 || isRunningTotal:
		case slices.Contains(stage.Asks, field), slices.Contains(stage.Writes, field) && !isComputed:
			entered = append(entered, part)
		case isTitled && !t.wasPaid(field):
			planned = append(planned, part)
		case approved[field] == 0 && t.isWrittenSince(field, t.paidAt+1) && !t.hasPaidTitledInstalment():
			claimed = append(claimed, part)
		}
	}

	switch {
	case len(entered) > 0:
		return t.selectPaid(entered)
	case len(planned) > 0:
		return planned[:1]
	}

	return t.selectPaid(claimed)
}

// selectPaid returns which of the amounts of one step are paid: one for each instalment that their titles name, or else
// the last one whose title speaks of paying, or else the largest.
func (t *Trail) selectPaid(parts []instalment) []instalment {
	if len(parts) == 0 {
		return nil
	}
	word := func(i instalment) string { return t.titleOf(i.field).Instalment() }
	if titled := slicex.Filter(parts, func(i instalment) bool { return word(i) != "" }); len(titled) > 0 {
		return slices.CompactFunc(titled, func(a, b instalment) bool { return word(a) == word(b) })
	}
	for _, part := range slices.Backward(parts) {
		if t.titleOf(part.field).IsPaidRatherThan("") {
			return []instalment{part}
		}
	}
	return []instalment{slices.MaxFunc(parts, func(a, b instalment) int { return cmp.Compare(a.fen, b.fen) })}
}

func (t *Trail) wasPaid(field string) bool {
	word := t.titleOf(field).Instalment()
	return slices.ContainsFunc(t.instalments, func(i instalment) bool {
		return i.field == field || (word != "" && word == t.titleOf(i.field).Instalment())
	})
}

// hasPaidTitledInstalment reports whether something like an advance was paid. A later claim without such a
// title includes it.
func (t *Trail) hasPaidTitledInstalment() bool {
	return slices.ContainsFunc(t.instalments, func(i instalment) bool { return t.titleOf(i.field).Instalment() != "" })
}

// limitOf returns the approved amount that limits a field, or "": the field itself, or else the last one before it.
// Another instalment is the limit only if nothing else is approved.
func (t *Trail) limitOf(field string, approved map[string]int64) (limit string) {
	word := t.titleOf(field).Instalment()
	for _, earlier := range t.proc.Amounts[:slices.Index(t.proc.Amounts, field)+1] {
		other := t.titleOf(earlier).Instalment()
		isSame := earlier == field || (word != "" && other == word)
		isAnother := !isSame && (t.wasPaid(earlier) || (word != "" && other != ""))
		if approved[earlier] > 0 && (limit == "" || !isAnother) {
			limit = earlier
		}
	}
	return limit
}

// findExcessOfInstalments returns a doubt if this payment is not approved by itself, and exceeds its limit with
// the earlier ones.
func (p Payment) findExcessOfInstalments(approved map[string]int64) procedure.Findings {
	if len(p.paying) == 0 {
		return nil
	}

	last := p.paying[len(p.paying)-1]
	limit := p.limitOf(last.field, approved)
	if limit == "" || limit == last.field || p.titleOf(limit).Instalment() != "" {
		return nil
	}

	earlier := slicex.Filter(p.instalments, func(i instalment) bool { return p.sharesLimit(i, last, limit) })
	return p.findExcessOfSum(slices.Concat(earlier, p.paying), approved, limit)
}

// sharesLimit reports whether an earlier payment counts against the limit of the last one. Periodic payments do not.
// One that was made before the limit was entered counts only if the limit is titled as a total.
func (p Payment) sharesLimit(earlier, last instalment, limit string) bool {
	if p.isPeriodic(last.stage) || p.isPeriodic(earlier.stage) {
		return false
	}
	followsLimit := slices.Index(p.proc.Amounts, earlier.field) >= slices.Index(p.proc.Amounts, limit)
	return followsLimit || p.titleOf(limit).IsTotal()
}
