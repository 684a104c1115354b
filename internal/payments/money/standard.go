package money

import (
	"cmp"
	"encoding/json"
	"maps"
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// Paid is an answer that records a payment.
type Paid struct {
	procedure.Event
	Day  calendar.Date
	Form json.RawMessage // that has decided its amount

	decided int    // the number of events that precede it
	period  Period // zero unless Form is a PeriodForm
}

// isUnder reports whether a standard with a first day applies to the payment.
func (paid Paid) isUnder(from calendar.Date) bool {
	return !paid.Day.Before(from) && !paid.period.precedes(from)
}

// ListPaid returns the payments among some restated events to which a standard from the day since applies.
func ListPaid(p procedure.Procedure, events []procedure.Event, since calendar.Date) (all []Paid) {
	opened := map[string]procedure.Event{}
	for i, e := range events {
		if e.Type == procedure.TaskOpened {
			opened[procedure.PayloadOf[procedure.Tasked](e).Task] = e
		}
		if e.Type != procedure.TaskAnswered {
			continue
		}

		answer := Approval{Event: e, Answered: procedure.PayloadOf[procedure.Answered](e)}
		stage, _ := p.Stage(answer.Stage)
		paid := Paid{Event: e, Day: calendar.DateOf(answer.moment().At), decided: i + 1}
		if option, _ := stage.Option(answer.Answer); !option.IsPayment() || paid.Day.Before(since) {
			continue
		}

		period := FindPeriod(p, events, i, stage, answer.Round)
		if last := FindFormOfDay(events[:i], paid.Day, cmp.Or(period.Due, opened[answer.Task].At)); last < i-1 {
			paid.decided = last + 1
		}
		paid.Form = procedure.FormBefore(events[:paid.decided], e.Seq+1)
		if found, exists := period.FindForm(events, paid.decided, len(events)); exists {
			paid.Form, paid.period = found.Form, period
		}
		if paid.isUnder(since) {
			all = append(all, paid)
		}
	}
	return all
}

// DescribeArrear describes an arrear with the period of its payment, and with the day and the state that this has now.
func (t *Trail) DescribeArrear(a procedure.Arrear) string {
	answer, _ := slicex.Find(t.events, func(e procedure.Event) bool { return e.Seq == a.Payment })
	task := procedure.PayloadOf[procedure.Tasked](answer).Task
	paid, isRecorded := t.transfers[task]
	if !isRecorded {
		return a.Describe()
	}

	a.Day = paid.day
	text := a.Describe()
	if paid.returnedAt != 0 {
		difference := rules.Yuan(max(a.Is-a.Was, a.Was-a.Is)) + " 元"
		text = procedure.WithoutWeekdays(a.Day.Long()) + "的付款已退票，"
		switch {
		case paid.isWaived:
			text += "经确认不再发放；差额 " + difference + "请核实"
		case a.Is < a.Was:
			text += "原金额多计 " + difference
		default:
			text += "除原金额外另应补发 " + difference
		}
	}

	opening, _ := slicex.Find(t.events, func(e procedure.Event) bool {
		return e.Type == procedure.TaskOpened && procedure.PayloadOf[procedure.Tasked](e).Task == task
	})
	return strings.TrimPrefix(procedure.PayloadOf[procedure.Opened](opening).Subject+"，"+text, "，")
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

// ListArrears returns the differences that later standards have made to the payment, oldest first. A standard has
// listed them itself, unless the payment or its day was entered afterwards.
func (paid Paid) ListArrears(events []procedure.Event) (all []procedure.Arrear) {
	due := valuesOf(paid.Form)
	for i, e := range events {
		standard := e.AsStandard()
		if i < paid.decided || standard == nil || !paid.isUnder(standard.From) {
			continue
		}

		listed := slicex.Filter(standard.Arrears, func(a procedure.Arrear) bool { return a.Payment == paid.Seq })
		if len(listed) > 0 {
			all = append(all, listed...)
			continue
		}

		approver := procedure.Holder{Unit: standard.Approver.Unit, Role: standard.Approver.Role}
		lastDue := func(field string) int64 {
			for _, a := range slices.Backward(all) {
				if a.Field == field {
					return a.Is
				}
			}
			return due.fen(field)
		}

		changes := standard.Changes
		if period := paid.period; period.proc != nil { // the case's amount may not be the period's
			changes = []procedure.AmountChange{{
				Field: period.amount,
				Title: TitleOf(*period.proc, period.amount),
				Was:   lastDue(period.amount),
				Is:    valuesOf(period.recompute(paid.Form, events[i+1:])).fen(period.amount),
			}}
		}
		for _, change := range changes {
			if change.Was == lastDue(change.Field) && change.Was != change.Is {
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
