// Package payouts derives the transfers of a case's paying tasks from its events, and describes them as rows. A task
// has
// one transfer, and another for each that the bank has returned. A correction of the form does not change what the bank
// was told to pay.
//
// Begin with [Ledger.ListTransfers]. [Reader.ReadRows] describes the transfers as far as a user may read them.
package payouts

import (
	"cmp"
	"encoding/json"
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/payments"
	"gongzhi/internal/payments/money"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// Ledger is a case with the tasks from which its payments are derived.
type Ledger struct {
	Proc  procedure.Procedure
	Tasks []record.Task
}

// Transfer is a payment of a task that is due or has been made.
type Transfer struct {
	Task            record.Task
	Nth             int // counts the task's transfers from 1
	State           payments.State
	Day, returnedOn calendar.Date
	// made is the index of the event that has recorded it, and inForce of the one after which the form had the values
	// that were paid. The events from until on follow the transfer's return.
	made, inForce, until int
	answered             int             // the index of the task's answer, or the number of events if it has none
	proof                procedure.Event // that has recorded it
	returnReport         procedure.Event // that has proposed its return, with the bank's reason

	// decided is the number of events before the task's first transfer. A later standard gives an arrear instead.
	decided int

	// Of a transfer that repeats a returned one: the day of that return, and the time of its confirmation.
	DueOn    calendar.Date
	DueSince time.Time
	// Of a due transfer: the day of an entry of it that has been revoked. The money may have gone all the same.
	revokedDay calendar.Date

	isWaived     bool // it has been returned, and is not made again
	hasNoTaskYet bool // see listLaterPeriods
}

// HasPayments reports whether a designed procedure has a paying stage.
func HasPayments(p procedure.Procedure) bool { return p.Definition != "" && RecordsPayments(p) }

// RecordsPayments reports whether a procedure has a stage whose answer records a transfer.
func RecordsPayments(p procedure.Procedure) bool {
	return slices.ContainsFunc(p.Stages, func(stage procedure.Stage) bool { return isPayingStage(p, stage) })
}

// isPayingStage reports whether a stage pays, and no contract's book has its payments.
func isPayingStage(p procedure.Procedure, stage procedure.Stage) bool {
	return stage.CanPay() && (p.Definition != "" || (stage.Pays != nil && !stage.Pays.IsInBook))
}

// HasPaid reports whether the answer to a task records a payment of a designed procedure.
func (l Ledger) HasPaid(t record.Task) bool {
	stage, _ := l.Proc.Stage(t.Stage)
	option, _ := stage.Option(t.Answer)
	return l.Proc.Definition != "" && t.State == record.TaskDone && t.Added == "" && option.IsPayment()
}

// AnswerDay returns the day on which the step of an answered task took place.
func AnswerDay(t record.Task) calendar.Date {
	return cmp.Or(t.HappenedOn, calendar.DateOf(*t.ClosedAt))
}

// PayingTasks returns one task for each payment that is due or has been made, oldest first. Where several people sign
// a payment, it is due until all have.
func (l Ledger) PayingTasks() (tasks []record.Task) {
	for _, t := range l.Tasks {
		stage, _ := l.Proc.Stage(t.Stage)
		option, _ := stage.Option(t.Answer)
		isPaid := t.State == record.TaskDone && option.IsPayment()
		if t.Added != "" || !isPayingStage(l.Proc, stage) || (!isPaid && !t.Unfinished()) {
			continue
		}

		cosigned := slices.IndexFunc(tasks, func(o record.Task) bool {
			return o.Stage == t.Stage && o.Set == t.Set && o.Round == t.Round
		})
		switch {
		case isPaid && l.hasFailedSigning(t):
		case cosigned < 0:
			tasks = append(tasks, t)
		case t.Unfinished() && !tasks[cosigned].Unfinished():
			tasks[cosigned] = t
		}
	}
	return tasks
}

// hasFailedSigning reports whether the round of a task that several must sign has ended without their consent.
func (l Ledger) hasFailedSigning(t record.Task) bool {
	stage, _ := l.Proc.Stage(t.Stage)
	var seats, signed int64
	for _, o := range l.Tasks {
		isInRound := o.Stage == t.Stage && o.Set == t.Set && o.Round == t.Round && o.Added == ""
		if !isInRound || o.DropCause == procedure.DropSeated || o.DropCause == procedure.DropSilent {
			continue
		}
		seats++
		if option, _ := stage.Option(o.Answer); o.Unfinished() || option.IsPayment() {
			signed++
		}
	}

	if stage.Sign == procedure.ByQuorum {
		return signed < stage.Quorum.Needed(seats)
	}
	return (stage.Sign == procedure.All || stage.Sign == procedure.InTurn) && signed < seats
}

// ListTransfers returns the transfers of a paying task, oldest first. events are those of money.EventTypes, and begin
// with the filed form.
func (l Ledger) ListTransfers(events []procedure.Event, t record.Task) []Transfer {
	now := len(events) - 1
	due := Transfer{Task: t, Nth: 1, State: payments.Due, made: now, inForce: now, until: len(events)}
	due.answered, due.decided = len(events), len(events)
	all := []Transfer{due}
	if t.Unfinished() {
		all[0].Day, _ = calendar.ParseDate(t.AsOwed().Day) // zero without a deadline
		return all
	}

	for i, e := range events {
		last := &all[len(all)-1]
		made, _ := e.AsCorrected()
		switch later := made.Transfer; {
		case e.Type == procedure.TaskAnswered && answersTask(e, t.ID): // it replaces an answer that was taken back
			due.answered = i
			all = []Transfer{due}
			all[0].notePaid(events[:i+1], l.firstDayPaid(events, t), l.FindDueTime(events, i, t))
			due.decided = all[0].inForce + 1
			all[0].decided = due.decided
			if repaid := findFormerRepayment(events, t, i); repaid > i {
				all[0].made, all[0].inForce = repaid, repaid
			}
		case later == nil || later.Task != t.ID:
		case later.IsReturn:
			last.noteReturned(events[:i], later.Day)
			last.returnReport, _ = slicex.Find(events, func(o procedure.Event) bool { return o.Seq == made.Proposal })
			next := due
			next.Nth = len(all) + 1
			next.DueOn, next.DueSince = later.Day, e.At
			all = append(all, next)
		case later.IsRepeat():
			last.notePaid(events[:i+1], later.Day, last.DueSince)
		case later.Waiver == procedure.NotRepeated:
			again := due
			again.Nth, again.revokedDay = last.Nth, last.Day
			again.DueOn, again.DueSince = last.DueOn, last.DueSince
			*last = again
		case len(all) > 1:
			all = all[:len(all)-1]
			all[len(all)-1].noteWaived(later.Waiver, len(events))
		}
	}
	return all
}

// firstDayPaid returns the day of the transfer that the answer to a task records: the form's, if the stage asks for it.
func (l Ledger) firstDayPaid(events []procedure.Event, t record.Task) calendar.Date {
	day := AnswerDay(t)
	if stage, _ := l.Proc.Stage(t.Stage); stage.DayField != "" {
		var values map[string]json.RawMessage
		_ = json.Unmarshal(formAfter(events), &values)   // it is a stored form
		_ = json.Unmarshal(values[stage.DayField], &day) // a field without a value leaves the answer's day
	}
	return day
}

// notePaid notes that the last of some events records the transfer.
func (tr *Transfer) notePaid(events []procedure.Event, day calendar.Date, dueSince time.Time) {
	tr.State, tr.Day = payments.Paid, day
	tr.made, tr.proof = len(events)-1, events[len(events)-1]
	tr.inForce = tr.made
	if before := money.FindFormOfDay(events[:tr.made], day, dueSince); before < tr.made-1 {
		tr.inForce = before
	}
}

// noteReturned notes a return that is confirmed after some events. What was corrected from its day on is meant for the
// next transfer, even if the return was reported later.
func (tr *Transfer) noteReturned(events []procedure.Event, day calendar.Date) {
	tr.State, tr.returnedOn = payments.Returned, day
	tr.until = tr.made + 1
	for tr.until < len(events) && calendar.DateOf(events[tr.until].At).Before(day) {
		tr.until++
	}
}

// followsReturnOf reports whether a transfer was made after the return of another. On the day of that return, the order
// of the entries decides.
func (tr Transfer) followsReturnOf(returned Transfer) bool {
	if tr.Day == returned.returnedOn {
		return tr.proof.Seq > returned.returnReport.Seq
	}
	return tr.Day.After(returned.returnedOn)
}

// noteWaived notes that a returned transfer is not repeated, in a case with so many events.
func (tr *Transfer) noteWaived(waiver procedure.Waiver, events int) {
	tr.isWaived = waiver == procedure.NotOwed
	if waiver == procedure.NotReturned {
		tr.State, tr.returnedOn = payments.Paid, calendar.Date{}
		tr.until = events
	}
}

func answersTask(e procedure.Event, task string) bool {
	var answered struct{ Task string }
	return json.Unmarshal(e.Data, &answered) == nil && answered.Task == task
}

// withOwnCorrections returns the events whose corrections of what the payer has typed apply to the transfer. A second
// transfer that was entered after a change of the form has none of them.
func (tr Transfer) withOwnCorrections(events []procedure.Event) []procedure.Event {
	if tr.Nth > 1 && tr.inForce < tr.made {
		return events[:tr.inForce+1]
	}
	return events[:tr.until]
}

// restated returns the events up to the transfer, with its own corrections.
func (tr Transfer) restated(events []procedure.Event) []procedure.Event {
	events = procedure.Restate(tr.withOwnCorrections(events))
	return events[:min(len(events), tr.made+1)]
}

// readSum returns the amount of a transfer.
func (l Ledger) readSum(events []procedure.Event, tr Transfer) money.Sum {
	stage, _ := l.Proc.Stage(tr.Task.Stage)
	sumAfter := func(events []procedure.Event) money.Sum {
		payment := money.NewPayment(l.Proc, hook.Intake{}, events, stage, tr.Task.Set, procedure.Actor{}, nil)
		if tr.Task.Unfinished() || len(events) <= tr.answered {
			return payment.SumToPay()
		}
		return payment.SumPaidBy(tr.Task.ID)
	}
	if l.Proc.Definition == "" { // its reports count the corrected amount too
		return sumAfter(tr.restated(events))
	}

	period := money.FindPeriod(l.Proc, events, tr.answered, stage, tr.Task.Round)
	if found, exists := period.FindForm(events, tr.decided, max(tr.decided, tr.inForce+1)); exists {
		return found.Sum
	}

	sum := sumAfter(tr.withOwnCorrections(events))
	isCorrection := func(e procedure.Event) bool { return e.Type == procedure.CaseCorrected }
	hasChanged := tr.inForce < tr.made || slices.ContainsFunc(events[tr.inForce+1:], isCorrection)
	switch {
	case l.isTypedByPayer(stage, sum.Fields):
	case tr.Nth > 1 && tr.decided <= tr.answered: // it repeats a backdated transfer, with the corrections since then
		return sumAfter(procedure.Restate(events[:tr.inForce+1])[:min(tr.decided, tr.inForce+1)])
	case hasChanged:
		return sumAfter(events[:tr.inForce+1])
	}
	return sum
}

// explainNoSum returns why a user for whom some fields are hidden is not given the sum of a transfer, or "".
func (tr Transfer) explainNoSum(sum money.Sum, hides func(field string) bool) string {
	switch {
	case slices.ContainsFunc(sum.Fields, hides):
		return hiddenCell
	case len(sum.Fields) == 0 && !tr.Task.Unfinished():
		return EmptyCell
	}
	return ""
}

// isTypedByPayer reports whether a paying stage asks for one of some fields, or for what it is computed from. Such a
// field records the payment, so its correction says what was really paid.
func (l Ledger) isTypedByPayer(stage procedure.Stage, fields []string) bool {
	isAsked := func(field string) bool { return slices.Contains(stage.Asks, field) }
	return slices.ContainsFunc(fields, func(field string) bool {
		return isAsked(field) || slices.ContainsFunc(l.Proc.AmountSources[field], isAsked)
	})
}

// PaidTotal is what a case has paid in all, without what the bank has returned. It is zero if that is nothing.
type PaidTotal struct {
	LastDay calendar.Date
	Fen     int64
	NoSum   string // why Fen is not given, or ""
}

// AddUpPaid returns the total of a case's payments for a user who may not read the hidden fields. It is zero without
// events.
func (l Ledger) AddUpPaid(events []procedure.Event, hidden []string) (total PaidTotal) {
	if len(events) == 0 {
		return total
	}
	hidden = l.WithFieldsOfTables(hidden)
	hides := func(field string) bool { return slices.Contains(hidden, field) }

	transfersOf := func(t record.Task) []Transfer { return l.ListTransfers(events, t) }
	for _, tr := range slicex.FlatMap(l.PayingTasks(), transfersOf) {
		if tr.State == payments.Paid {
			sum := l.readSum(events, tr)
			total.LastDay = calendar.Later(total.LastDay, tr.Day)
			total.NoSum = cmp.Or(total.NoSum, tr.explainNoSum(sum, hides))
			total.Fen += sum.Fen
		}
	}

	if total.NoSum != "" {
		total.Fen = 0
	}
	return total
}

// StagesAwaitingAnswer returns the stages that have an unfinished task.
func (l Ledger) StagesAwaitingAnswer() []procedure.Stage {
	return slicex.Filter(l.Proc.Stages, func(stage procedure.Stage) bool {
		return slices.ContainsFunc(l.Tasks, func(t record.Task) bool {
			return t.Stage == stage.Name && t.Unfinished()
		})
	})
}

// NeedsVoucherFile reports whether the answer to a paying task needed an attachment.
func (l Ledger) NeedsVoucherFile(t record.Task) bool {
	stage, _ := l.Proc.Stage(t.Stage)
	option, _ := stage.Option(t.Answer)
	return option.Attachment
}

// StateBefore returns the state of the transfer to which a movement applies.
func StateBefore(moved procedure.Transfer) payments.State {
	if moved.LeavesUnpaid() {
		return payments.Paid
	}
	return payments.Due
}
