package flow

import (
	"cmp"
	"encoding/json"
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
)

// Larger amounts often need more approvals, and each such threshold is called a tier. The thresholds should test the
// same amount that is later paid. The checker warns the author of a definition if they do not, and the same list of
// tiers is used to warn the payer in a running case.

// tier is an amount from which a case needs another approval, with the step (line) that tests it.
type tier struct {
	procedure.Tier
	line *Line
}

func (d *Definition) tiersByPayment() map[string][]tier {
	tiers := map[string][]tier{}
	for _, l := range d.Lines() {
		if l.Ask.recordsPayment() {
			tiers[l.Name] = d.tiersBefore(l.Name)
		}
	}
	return tiers
}

// tiersBefore returns the tiers that a case passes before a paying stage.
func (d *Definition) tiersBefore(payment string) (tiers []tier) {
	var implied []tier // the tiers implied by the upper limit of a lower approval, or by a jump
	for _, l := range d.Lines() {
		if !d.isLater(payment, l.Name) || !d.choosesApproval(l) {
			continue
		}
		for _, t := range flattenTests(l.When) {
			least, _ := t.threshold()
			if f := d.Field(t.Of); least <= 1 || f == nil || f.Type != procedure.FieldMoney {
				continue
			}
			found := tier{procedure.Tier{Reads: t.Of, Least: least, Paid: d.amountsPaidFor(t.Of, payment)}, l}
			if t.Not || l.Go != "" {
				implied = append(implied, found)
				continue
			}
			found.Below, found.Stages = upperLimit(l.When, t.Of), d.approvalsOfSamePost(l)
			tiers = append(tiers, found)
		}
	}

	for _, t := range implied {
		if !slices.ContainsFunc(tiers, func(o tier) bool { return o.Reads == t.Reads && o.Least == t.Least }) {
			tiers = append(tiers, t)
		}
	}

	return tiers
}

// choosesApproval reports whether the conditions of l decide who approves: it has an approval, or jumps
// to one or over one.
func (d *Definition) choosesApproval(l *Line) bool {
	if l.Go == "" {
		return slices.ContainsFunc(flattenLines([]Line{*l}), canConsent)
	}
	to := lineIndex(d.Order, l.Go)
	isOnTheWay := func(o *Line) bool { return canConsent(o) && d.isLater(o.Name, l.Name) && !d.isLater(o.Name, l.Go) }
	return (to < 0 || !isRefusal(d.Order, to)) && d.hasLine(isOnTheWay)
}

// upperLimit returns the figure below which tests want a field to be, or 0.
func upperLimit(tests []Test, field string) int64 {
	for _, t := range tests {
		if limit, isFigure := t.threshold(); isFigure && t.Not && t.Of == field {
			return limit
		}
	}
	return 0
}

// approvalsOfSamePost returns the first approval in l, and then the other approvals that its post gives.
func (d *Definition) approvalsOfSamePost(l *Line) []string {
	own, found := slicex.Find(flattenLines([]Line{*l}), asksConsent)
	if !found {
		return nil
	}
	stages := []string{own.Name}
	for _, o := range d.Lines() {
		if asksConsent(o) && d.isSamePost(o.Ask, own.Ask) {
			stages = appendMissing(stages, o.Name)
		}
	}
	return stages
}

// amountsPaidFor returns the paid amounts that an approval tier applies to, if the tier tests the field named by reads.
// These are that field, its totals, and the amounts that are entered later or paid in its place. It omits an amount
// that has tiers of its own.
func (d *Definition) amountsPaidFor(reads, payment string) []string {
	declared := d.Stage(payment).Payment
	return slices.DeleteFunc(d.paidAmounts(), func(name string) bool {
		f, read := d.Field(name), d.Field(reads)
		if name == reads {
			return false
		}
		if declared != nil && name != declared.Amount {
			return true
		}

		hasOwnTier := d.hasLine(func(l *Line) bool {
			isFigure := func(t Test) bool { return t.Of == name && (t.Share == nil || l.Go != "") }
			return slices.ContainsFunc(flattenTests(l.When), isFigure) && (l.Go != "" || d.choosesApproval(l))
		})
		isTotal := (f.op() == OpSum || f.op() == OpProduct) && slices.Contains(f.sources(), reads)
		isLater := d.isLater(f.At, read.At) && !d.isLater(f.At, payment) && (declared != nil || d.isFinalAmount(*f))
		isInItsPlace := d.isEnteredBeside(*f, *read) && (declared != nil || f.isTitledAsPaid(*read))
		return hasOwnTier || (!isTotal && !isLater && !isInItsPlace)
	})
}

// isEnteredBeside reports whether f is entered in the same step as the amount that a tier reads, and is not its basis.
func (d *Definition) isEnteredBeside(f, read Field) bool {
	isBasis := read.Within == f.Name || slices.Contains(d.withSources([]string{read.Name}), f.Name)
	isBeside := f.At == read.At || d.areParallel(f.At, read.At)
	return isBeside && !isBasis
}

// tiersOfCase implements hook.Intake.Tiers.
func (d *Definition) tiersOfCase(payment string, form map[string]json.RawMessage) []procedure.Tier {
	var values Values
	for _, f := range d.Form {
		if v, err := f.parseValue(form[f.Name]); err == nil {
			values = append(values, v)
		}
	}
	return slicex.FilterMap(d.tiersBefore(payment), func(t tier) (procedure.Tier, bool) {
		isUndecided := func(name string) bool { return name == t.Reads || d.Field(name) == nil }
		others := slices.DeleteFunc(slices.Clone(t.line.When), func(o Test) bool {
			return slices.ContainsFunc(namesIn(o), isUndecided)
		})
		return t.Tier, values.Hold(others)
	})
}

// staysBelow reports whether an amount cannot reach a tier in a case that has skipped it.
func (d *Definition) staysBelow(name string, t tier) bool {
	f := cmp.Or(d.Field(name), &Field{})
	switch {
	case name == t.Reads || (f.Most > 0 && f.Most < t.Least):
		return true
	case f.op() == OpDifference:
		return d.staysBelow(f.Computed.Of[0], t)
	}
	return f.Within != "" && d.staysBelow(f.Within, t)
}

// warnOfUntieredAmount warns if the stage l pays an amount that a skipped tier has not read, and that may belong to it.
func (e *explorer) warnOfUntieredAmount(l Line, s state) {
	if l.Unapproved != "" {
		return
	}
	for _, t := range e.tiers[l.Name] {
		for _, name := range t.Paid {
			f := e.d.Field(name)
			seesAmount := func(stage string) bool { return stage != t.Stages[0] && !e.d.isLater(f.At, stage) }
			isSkipped := s.values().Get(t.Reads).number() < t.Least && !slices.ContainsFunc(t.Stages, seesAmount)
			isTotal := f.op() != OpDifference && slices.Contains(f.sources(), t.Reads) // warnOfSkippedTier has it
			if isSkipped && !isTotal && !e.d.staysBelow(name, t) {
				read, paid := e.d.displayName(t.Reads), e.d.displayName(name)
				e.warnOnPath(
					l.Name,
					s,
					"tier.amount",
					"审批按"+read+"分档，但实际支付的是另行填写的"+paid+"，该金额超过档次上限时不会提级审批",
					"请限定"+paid+"不超过"+read+"，或在该金额填写后据此再次分档审批",
				)
			}
		}
	}
}

// stagesForAmount implements procedure.CorrectionRules.StagesForAmount. It returns the approvals that a test of money
// adds: the line's own, the one to which it jumps, or those over which it does not jump.
func (d *Definition) stagesForAmount(form, _ json.RawMessage) (stages []string) {
	values := d.parseStoredForm(form)
	testsMoney := func(t Test) bool { return cmp.Or(d.Field(t.Of), &Field{}).Type == procedure.FieldMoney }
	holds := func(l *Line) bool { // a form does not tell how its stages were answered, or who has filed it
		return values.Hold(slicex.Filter(l.When, func(t Test) bool { return d.Field(t.Of) != nil }))
	}

	for _, tier := range d.Lines() {
		if !slices.ContainsFunc(flattenTests(tier.When), testsMoney) {
			continue
		}
		for _, l := range d.Lines() {
			isChosen := holds(tier) && l.Name == cmp.Or(tier.Go, tier.Name)
			isNotSkipped := !holds(tier) && tier.Go != "" && d.isLater(l.Name, tier.Name) && d.isLater(tier.Go, l.Name)
			if (isChosen || isNotSkipped) && asksConsent(l) && holds(l) {
				stages = append(stages, l.Name)
			}
		}
	}
	return stages
}
