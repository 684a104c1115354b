package cases

import (
	"cmp"
	"encoding/json"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/domain/money"
	"gongzhi/internal/domain/payments"
	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/procedure/slicex"
)

// This file derives the transfers of a case's paying tasks from its events. A task has one transfer, and another for
// each that the bank has returned. A correction of the form does not change what the bank was told to pay.

// transfer is a payment of a task that is due or has been made.
type transfer struct {
	task            record.Task
	nth             int // counts the task's transfers from 1
	state           payments.State
	day, returnedOn calendar.Date
	// made is the index of the event at which the form had the values that were paid. The events from until on follow
	// the transfer's return.
	made, until int
	proof       procedure.Event // that has recorded it
}

// HasPayments reports whether a designed procedure has a paying stage.
func HasPayments(p procedure.Procedure) bool { return p.Definition != "" && recordsPayments(p) }

// recordsPayments reports whether a procedure has a stage whose answer records a transfer.
func recordsPayments(p procedure.Procedure) bool {
	return slices.ContainsFunc(p.Stages, func(stage procedure.Stage) bool { return isPayingStage(p, stage) })
}

// isPayingStage reports whether a stage pays, and no contract's book has its payments.
func isPayingStage(p procedure.Procedure, stage procedure.Stage) bool {
	return stage.CanPay() && (p.Definition != "" || (stage.Pays != nil && !stage.Pays.IsInBook))
}

// hasPaid reports whether the answer to a task records a payment of a designed procedure.
func (loaded Loaded) hasPaid(t record.Task) bool {
	stage, _ := loaded.proc.Stage(t.Stage)
	option, _ := stage.Option(t.Answer)
	return loaded.proc.Definition != "" && t.State == record.TaskDone && t.Added == "" && option.IsPayment()
}

// answerDay returns the day on which the step of an answered task took place.
func answerDay(t record.Task) calendar.Date {
	return cmp.Or(t.HappenedOn, calendar.DateOf(*t.ClosedAt))
}

// payingTasks returns one task for each payment that is due or has been made, oldest first. Where several people sign
// a payment, it is due until all have.
func (loaded Loaded) payingTasks() (tasks []record.Task) {
	for _, t := range loaded.Tasks {
		stage, _ := loaded.proc.Stage(t.Stage)
		option, _ := stage.Option(t.Answer)
		isPaid := t.State == record.TaskDone && option.IsPayment()
		if t.Added != "" || !isPayingStage(loaded.proc, stage) || (!isPaid && !t.Unfinished()) {
			continue
		}

		cosigned := slices.IndexFunc(tasks, func(o record.Task) bool {
			return o.Stage == t.Stage && o.Set == t.Set && o.Round == t.Round
		})
		switch {
		case cosigned < 0:
			tasks = append(tasks, t)
		case t.Unfinished() && !tasks[cosigned].Unfinished():
			tasks[cosigned] = t
		}
	}
	return tasks
}

// listTransfers returns the transfers of a paying task, oldest first. events are those of money.EventTypes, and begin
// with the filed form.
func listTransfers(events []procedure.Event, t record.Task) []transfer {
	due := transfer{task: t, nth: 1, state: payments.Due, made: len(events) - 1, until: len(events)}
	all := []transfer{due}
	if t.Unfinished() {
		all[0].day, _ = calendar.ParseDate(t.AsOwed().Day) // zero without a deadline
		return all
	}

	for i, e := range events {
		last := &all[len(all)-1]
		made, _ := e.AsCorrected()
		switch later := made.Transfer; {
		case e.Type == procedure.TaskAnswered && answersTask(e, t.ID): // it replaces an answer that was taken back
			all = []transfer{due}
			all[0].notePaid(answerDay(t), i, e)
		case later == nil || later.Task != t.ID:
		case later.IsReturn:
			last.state = payments.Returned
			last.returnedOn, last.until = later.Day, i
			next := due
			next.nth = len(all) + 1
			all = append(all, next)
		default:
			last.notePaid(later.Day, i, e)
		}
	}

	all[0].made = findFormerRepayment(events[:all[0].until], t, all[0].made)
	return all
}

func (tr *transfer) notePaid(day calendar.Date, at int, e procedure.Event) {
	tr.state, tr.day = payments.Paid, day
	tr.made, tr.proof = at, e
}

func answersTask(e procedure.Event, task string) bool {
	var answered struct{ Task string }
	return json.Unmarshal(e.Data, &answered) == nil && answered.Task == task
}

// restated returns the events up to the transfer, with the corrections that precede its return.
func (tr transfer) restated(events []procedure.Event) []procedure.Event {
	return procedure.Restate(events[:tr.until])[:tr.made+1]
}

// readSum returns the amount of a transfer.
func (loaded Loaded) readSum(events []procedure.Event, tr transfer) money.Sum {
	stage, _ := loaded.proc.Stage(tr.task.Stage)
	sumAfter := func(events []procedure.Event) money.Sum {
		payment := money.NewPayment(loaded.proc, procedure.Intake{}, events, stage, tr.task.Set, procedure.Actor{}, nil)
		if tr.task.Unfinished() {
			return payment.SumToPay()
		}
		return payment.SumPaidBy(tr.task.ID)
	}
	if loaded.proc.Definition == "" { // its reports count the corrected amount too
		return sumAfter(tr.restated(events))
	}

	sum := sumAfter(events[:tr.until])
	isCorrection := func(e procedure.Event) bool { return e.Type == procedure.CaseCorrected }
	if slices.ContainsFunc(events[tr.made+1:], isCorrection) && !loaded.isTypedByPayer(stage, sum.Fields) {
		return sumAfter(events[:tr.made+1])
	}
	return sum
}

// isTypedByPayer reports whether a paying stage asks for one of some fields, or for what it is computed from. Such a
// field records the payment, so its correction says what was really paid.
func (loaded Loaded) isTypedByPayer(stage procedure.Stage, fields []string) bool {
	isAsked := func(field string) bool { return slices.Contains(stage.Asks, field) }
	return slices.ContainsFunc(fields, func(field string) bool {
		return isAsked(field) || slices.ContainsFunc(loaded.proc.AmountSources[field], isAsked)
	})
}

// PaidTotal is what a case has paid in all, without what the bank has returned. It is zero if that is nothing.
type PaidTotal struct {
	LastDay calendar.Date
	Fen     int64
	NoSum   string // why Fen is not given, or ""
}

// addUpPaid returns the total of a case's payments for a user who may not read the hidden fields. It is zero without
// events.
func (loaded Loaded) addUpPaid(events []procedure.Event, hidden []string) (total PaidTotal) {
	if len(events) == 0 {
		return total
	}
	hidden = loaded.withFieldsOfTables(hidden)
	hides := func(field string) bool { return slices.Contains(hidden, field) }

	all := slicex.FlatMap(loaded.payingTasks(), func(t record.Task) []transfer { return listTransfers(events, t) })
	for _, tr := range all {
		if tr.state != payments.Paid {
			continue
		}
		total.LastDay = calendar.Later(total.LastDay, tr.day)

		switch sum := loaded.readSum(events, tr); {
		case slices.ContainsFunc(sum.Fields, hides):
			total.NoSum = hiddenPayoutCell
		case len(sum.Fields) == 0:
			total.NoSum = cmp.Or(total.NoSum, emptyPayoutCell)
		default:
			total.Fen += sum.Fen
		}
	}

	if total.NoSum != "" {
		total.Fen = 0
	}
	return total
}
