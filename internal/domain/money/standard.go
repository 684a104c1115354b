package money

import (
	"cmp"
	"maps"
	"slices"

	"gongzhi/calendar"
	"gongzhi/procedure"
	"gongzhi/procedure/slicex"
)

// Paid is an answer that records a payment.
type Paid struct {
	procedure.Event
	Day    calendar.Date
	Events []procedure.Event // that have decided its amount, from the first of the case
}

// ListPaid returns the answers among some restated events that record a payment since a day.
func ListPaid(p procedure.Procedure, events []procedure.Event, since calendar.Date) (all []Paid) {
	opened := map[string]procedure.Event{}
	for i, e := range events {
		if e.Type == procedure.TaskOpened {
			opened[payloadOf[procedure.Tasked](e).Task] = e
		}
		if e.Type != procedure.TaskAnswered {
			continue
		}

		answer := Approval{Event: e, Answered: payloadOf[procedure.Answered](e)}
		stage, _ := p.Stage(answer.Stage)
		paid := Paid{Event: e, Day: calendar.DateOf(answer.moment().At), Events: events[:i+1]}
		if option, _ := stage.Option(answer.Answer); !option.IsPayment() || paid.Day.Before(since) {
			continue
		}

		period := FindPeriod(p, events, i, stage, answer.Round)
		if last := FindFormOfDay(events[:i], paid.Day, cmp.Or(period.Due, opened[answer.Task].At)); last < i-1 {
			paid.Events = events[:last+1]
		}
		paid.Events, _ = period.BeforeAdjustment(paid.Events)
		all = append(all, paid)
	}
	return all
}

// Arrear returns the difference that a change makes to the payment. Another system has no desk, so the post approver
// owes what it has paid.
func (paid Paid) Arrear(change procedure.AmountChange, approver procedure.Holder) procedure.Arrear {
	payer := procedure.Holder{Unit: paid.Actor.Unit, Role: paid.Actor.Role}
	if payer.Role == procedure.Service {
		payer = procedure.Holder{Unit: approver.Unit, Role: approver.Role}
	}
	return procedure.Arrear{AmountChange: change, Payment: paid.Seq, Day: paid.Day, Payer: payer}
}

// ListArrears returns the differences that the standards which apply on the payment's day have made to it, oldest
// first. A standard has listed them itself, unless the payment or its day was entered afterwards.
func (paid Paid) ListArrears(events []procedure.Event) (all []procedure.Arrear) {
	form := formAfter(paid.Events)
	for _, e := range events[len(paid.Events):] {
		standard := e.AsStandard()
		if standard == nil || paid.Day.Before(standard.From) {
			continue
		}

		listed := slicex.Filter(standard.Arrears, func(a procedure.Arrear) bool { return a.Payment == paid.Seq })
		if len(listed) > 0 {
			all = append(all, listed...)
			continue
		}

		approver := procedure.Holder{Unit: standard.Approver.Unit, Role: standard.Approver.Role}
		for _, change := range standard.Changes {
			leadsHere := func(a procedure.Arrear) bool { return a.Field == change.Field && a.Is == change.Was }
			if form.fen(change.Field) == change.Was || slices.ContainsFunc(all, leadsHere) {
				all = append(all, paid.Arrear(change, approver))
			}
		}
	}
	return all
}

// followStandard handles the event by which a case adopts a changed standard, which is a rate that a procedure's
// formulas use. The administrator is the author of the new amounts, and whoever confirmed the standard approves them.
// That person has not checked what was typed into the case, so an amount that lacked an approval still lacks it.
func (t *Trail) followStandard(e procedure.Event) {
	standard := e.AsStandard()
	if standard == nil {
		return
	}

	t.enter(e.Seq, e.CarriedForm())
	approved := latestAmounts(t.Approvals)
	confirmation := Approval{
		Event:       procedure.Event{Seq: e.Seq, Actor: standard.Approver, At: standard.ApprovedAt},
		Amounts:     map[string]int64{},
		coversMoney: true,
	}

	confirmation.Title = procedure.StandardStep
	for _, change := range standard.Changes {
		t.replaceAuthor(Author{By: e.Actor, Field: change.Field, At: e.At})
		if approved[change.Field] == change.Is && !t.hasWritten(standard.Approver, change.Field, procedure.Stage{}) {
			confirmation.Amounts[change.Field] = change.Is
		}
	}

	if len(confirmation.Amounts) > 0 {
		confirmation.signed = maps.Clone(confirmation.Amounts)
		t.Approvals = append(t.Approvals, confirmation)
	}
}
