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

// Tier is an amount from which a case needs another approval, with the step (line) that tests it.
type Tier struct {
	procedure.Tier
	Line *Line
}

// TiersBefore returns the tiers that a case passes before a paying stage.
func (d *Definition) TiersBefore(payment string) (tiers []Tier) {
	var implied []Tier // the tiers implied by the upper limit of a lower approval, or by a jump
	for _, l := range d.Lines() {
		if !d.IsLater(payment, l.Name) || !d.choosesApproval(l) {
			continue
		}
		for _, t := range FlattenTests(l.When) {
			least, _ := t.Threshold()
			if f := d.Field(t.Of); least <= 1 || f == nil || f.Type != procedure.FieldMoney {
				continue
			}
			found := Tier{procedure.Tier{Reads: t.Of, Least: least, Paid: d.amountsPaidFor(t.Of, payment)}, l}
			if t.Not || l.Go != "" {
				implied = append(implied, found)
				continue
			}
			found.Below, found.Stages = upperLimit(l.When, t.Of), d.approvalsOfSamePost(l)
			tiers = append(tiers, found)
		}
	}

	for _, t := range implied {
		if !slices.ContainsFunc(tiers, func(o Tier) bool { return o.Reads == t.Reads && o.Least == t.Least }) {
			tiers = append(tiers, t)
		}
	}

	return tiers
}

// choosesApproval reports whether the conditions of l decide who approves: it has an approval, or jumps
// to one or over one.
func (d *Definition) choosesApproval(l *Line) bool {
	if l.Go == "" {
		return slices.ContainsFunc(FlattenLines([]Line{*l}), CanConsent)
	}
	to := LineIndex(d.Order, l.Go)
	isOnTheWay := func(o *Line) bool { return CanConsent(o) && d.IsLater(o.Name, l.Name) && !d.IsLater(o.Name, l.Go) }
	return (to < 0 || !IsRefusal(d.Order, to)) && d.HasLine(isOnTheWay)
}

// upperLimit returns the figure below which tests want a field to be, or 0.
func upperLimit(tests []Test, field string) int64 {
	for _, t := range tests {
		if limit, isFigure := t.Threshold(); isFigure && t.Not && t.Of == field {
			return limit
		}
	}
	return 0
}

// approvalsOfSamePost returns the first approval in l, and then the other approvals that its post gives.
func (d *Definition) approvalsOfSamePost(l *Line) []string {
	own, found := slicex.Find(FlattenLines([]Line{*l}), AsksConsent)
	if !found {
		return nil
	}
	stages := []string{own.Name}
	for _, o := range d.Lines() {
		if AsksConsent(o) && d.IsSamePost(o.Ask, own.Ask) {
			stages = slicex.AppendMissing(stages, o.Name)
		}
	}
	return stages
}

// amountsPaidFor returns the paid amounts that an approval tier applies to, if the tier tests the field named by reads.
// These are that field, its totals, and the amounts that are entered later or paid in its place. It omits an amount
// that has tiers of its own.
func (d *Definition) amountsPaidFor(reads, payment string) []string {
	declared := d.Stage(payment).Payment
	return slices.DeleteFunc(d.PaidAmounts(), func(name string) bool {
		f, read := d.Field(name), d.Field(reads)
		if name == reads {
			return false
		}
		if declared != nil && name != declared.Amount {
			return true
		}

		hasOwnTier := d.HasLine(func(l *Line) bool {
			isFigure := func(t Test) bool { return t.Of == name && (t.Share == nil || l.Go != "") }
			return slices.ContainsFunc(FlattenTests(l.When), isFigure) && (l.Go != "" || d.choosesApproval(l))
		})
		isTotal := (f.Op() == OpSum || f.Op() == OpProduct) && slices.Contains(f.Sources(), reads)
		isLater := d.IsLater(f.At, read.At) && !d.IsLater(f.At, payment) && (declared != nil || d.IsFinalAmount(*f))
		isInItsPlace := d.isEnteredBeside(*f, *read) && (declared != nil || f.isTitledAsPaid(*read))
		return hasOwnTier || (!isTotal && !isLater && !isInItsPlace)
	})
}

// isEnteredBeside reports whether f is entered in the same step as the amount that a tier reads, and is not its basis.
func (d *Definition) isEnteredBeside(f, read Field) bool {
	isBasis := read.Within == f.Name || slices.Contains(d.WithSources([]string{read.Name}), f.Name)
	isBeside := f.At == read.At || d.AreParallel(f.At, read.At)
	return isBeside && !isBasis
}

// TiersOfCase implements hook.Intake.Tiers.
func (p *Published) TiersOfCase(payment string, form map[string]json.RawMessage) []procedure.Tier {
	d := p.Definition
	var values Values
	for _, f := range d.Form {
		if v, err := f.parseValue(form[f.Name]); err == nil {
			values = append(values, v)
		}
	}
	return slicex.FilterMap(d.TiersBefore(payment), func(t Tier) (procedure.Tier, bool) {
		isUndecided := func(name string) bool { return name == t.Reads || d.Field(name) == nil }
		others := slices.DeleteFunc(slices.Clone(t.Line.When), func(o Test) bool {
			return slices.ContainsFunc(NamesIn(o), isUndecided)
		})
		return t.Tier, values.Hold(others)
	})
}

// stagesForAmount implements procedure.CorrectionRules.StagesForAmount. It returns the approvals that a test of money
// adds: the line's own, the one to which it jumps, or those over which it does not jump.
func (p *Published) stagesForAmount(form, _ json.RawMessage) (stages []string) {
	d := p.Definition
	values := d.parseStoredForm(form)
	testsMoney := func(t Test) bool { return cmp.Or(d.Field(t.Of), &Field{}).Type == procedure.FieldMoney }
	holds := func(l *Line) bool { // a form does not tell how its stages were answered, or who has filed it
		return values.Hold(slicex.Filter(l.When, func(t Test) bool { return d.Field(t.Of) != nil }))
	}

	for _, tier := range d.Lines() {
		if !slices.ContainsFunc(FlattenTests(tier.When), testsMoney) {
			continue
		}
		for _, l := range d.Lines() {
			isChosen := holds(tier) && l.Name == cmp.Or(tier.Go, tier.Name)
			isNotSkipped := !holds(tier) && tier.Go != "" && d.IsLater(l.Name, tier.Name) && d.IsLater(tier.Go, l.Name)
			if (isChosen || isNotSkipped) && AsksConsent(l) && holds(l) {
				stages = append(stages, l.Name)
			}
		}
	}
	return stages
}
