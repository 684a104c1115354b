package money

import (
	"cmp"
	"encoding/json"
	"slices"
	"time"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/jsontree"
)

// A periodic payment has one open task at a time, so several periods may be unpaid when its amount changes. This file
// finds the form by which each is paid. An adjustment says what is true from now on, and counts only for the periods
// that fall due after it. A correction says what was true before, and a standard names its first day.

// PeriodForm is the form that is in force for a period.
type PeriodForm struct {
	Form json.RawMessage
	Sum  Sum

	events        []procedure.Event // that precede the first adjustment after the period
	isUnconfirmed bool              // it has a later correction that nobody has confirmed
}

// FindForm returns the form that is in force for the period. Of all events of its case, the first decided may adjust
// the amount or bring a standard, and the first known may correct it. exists is false for any other payment, and if the
// amount is entered for each period.
func (period Period) FindForm(events []procedure.Event, decided, known int) (found PeriodForm, exists bool) {
	if period.proc == nil || !formAfter(events[:decided]).has(period.amount) {
		return found, false
	}

	restated := procedure.Restate(events[:known])
	adjusted := period.findAdjustment(restated[:decided])
	found.events = events[:adjusted]
	form, isStale := formAfter(restated[:adjusted]), false
	for _, e := range events[adjusted:known] {
		made, _ := e.AsCorrected()
		if made.Since < events[adjusted].Seq && slices.ContainsFunc(made.Fields, period.isDecidedBy) {
			isStale = true
			found.isUnconfirmed = found.isUnconfirmed || made.Proposal == 0
		}
	}

	// The standards after the last one that applies are undone.
	rated, isBeforeStandard := len(events), false
	for i, e := range slices.Backward(events) {
		standard := e.AsStandard()
		if standard == nil {
			continue
		}
		if i < decided && !period.precedes(standard.From) {
			isStale = isStale || i >= adjusted
			break
		}

		rated, isBeforeStandard = i, i < decided
		if i < adjusted {
			isStale = true
			former := formAfter(restated[:i])
			for field := range standard.Replaced {
				form[field] = former[field]
			}
		}
	}

	found.Form, _ = json.Marshal(form) // it was read as JSON
	if isStale {
		found.Form = period.recompute(found.Form, events[rated:])
	}

	found.Sum = Sum{Fen: valuesOf(found.Form).fen(period.amount), Fields: []string{period.amount}}
	isOvertaken := adjusted < decided || isBeforeStandard
	found.Sum.IsSuperseded = isOvertaken && found.Sum.Fen != formAfter(events[:known]).fen(period.amount)
	return found, true
}

// recompute computes the amount of a form by the rates that the case had before its latest events.
func (period Period) recompute(form json.RawMessage, latest []procedure.Event) json.RawMessage {
	var undone []procedure.Standard
	for _, e := range latest {
		if standard := e.AsStandard(); standard != nil {
			undone = append(undone, *standard)
		}
	}
	return period.proc.Formulas.Recompute(form, period.amount, undone)
}

// findAdjustment returns the index of the first answer that has changed the amount or its sources after the period fell
// due, or the number of events. An answer that replaces a returned one has the time of that.
func (period Period) findAdjustment(events []procedure.Event) int {
	var entered time.Time
	isReturned := false
	for i, e := range events {
		if e.Type != procedure.TaskAnswered {
			continue
		}
		answer := Approval{Event: e, Answered: procedure.PayloadOf[procedure.Answered](e)}
		stage, _ := period.proc.Stage(answer.Stage)
		option, _ := stage.Option(answer.Answer)

		if slices.ContainsFunc(slices.Concat(stage.Asks, stage.Writes), period.isDecidedBy) {
			if !isReturned {
				entered = answer.moment().At
			}
			isReturned = false
			if form := e.CarriedForm(); form != nil && period.hasFallenDueBy(entered) {
				changed := jsontree.NewPatch(procedure.FormBefore(events, e.Seq), form).Members()
				if slices.ContainsFunc(changed, period.isDecidedBy) {
					return i
				}
			}
		}
		if stage.IsReviewOf(period.amount) && (option.Returns || option.IsConsent()) {
			isReturned = option.Returns
		}
	}
	return len(events)
}

// isDecidedBy reports whether a field is the period's amount, or one from which that is computed.
func (period Period) isDecidedBy(field string) bool {
	isSource := slices.Contains(period.proc.AmountSources[period.amount], field)
	return field == period.amount || isSource || field == procedure.Application
}

// OfRound returns the payment of one round of its stage. If that has another amount than today's form, it has the
// approvals from before the adjustment, and today's recipient.
func (p Payment) OfRound(round int) Payment {
	period := FindPeriod(p.proc, p.events, len(p.events), p.stage, round)
	found, _ := period.FindForm(p.events, len(p.events), len(p.events))
	if !found.Sum.IsSuperseded {
		return p
	}

	p.today, p.Trail = p.Trail, readFocused(p.proc, found.events, p.focus, p.onlyShown)
	was, own := p.form.fen(period.amount), valuesOf(found.Form)
	for _, field := range append([]string{period.amount}, p.proc.Amounts...) {
		p.form[field] = own[field]
	}
	for _, a := range p.Approvals { // whoever has confirmed a correction or a standard has approved the difference
		if a.Amounts[period.amount] == was && !found.isUnconfirmed {
			a.Amounts[period.amount] = found.Sum.Fen
			for field := range a.Amounts {
				a.Amounts[field] = own.fen(field)
			}
		}
	}
	p.paying = p.instalmentsAt(p.stage, "")
	return p
}

// withAllEvents undoes OfRound, for the checks of who is paid.
func (p Payment) withAllEvents() Payment {
	p.Trail = cmp.Or(p.today, p.Trail)
	return p
}
