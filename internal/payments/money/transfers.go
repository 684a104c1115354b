package money

import (
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
)

// This file follows the transfers of a case, and finds the values that each has paid.

// transfer is the latest payment of a task.
type transfer struct {
	stage      string
	day        calendar.Date
	dueSince   time.Time
	made       int       // the index of the event that has recorded it
	repeats    *transfer // the returned one that it follows, or nil
	returnedAt int64     // the event of its return, or 0 if it stands
	isWaived   bool      // it has been returned, and is not made again
}

// PaysPeriodically reports whether a procedure has a paying stage that is repeated in each period.
func PaysPeriodically(p procedure.Procedure) bool {
	return slices.ContainsFunc(p.Stages, func(stage procedure.Stage) bool {
		return stage.CanPay() && slices.Contains(p.PeriodicStages, stage.Name)
	})
}

// FindFormOfDay returns the index of the last event before the form was changed on a later day than that of a transfer.
// If the transfer precedes the day since which the case has it as due, then the case was written up afterwards, and
// all events count.
func FindFormOfDay(events []procedure.Event, day calendar.Date, dueSince time.Time) int {
	changed := slices.IndexFunc(events, func(e procedure.Event) bool {
		return calendar.DateOf(e.At).After(day) && e.CarriedForm() != nil
	})
	if changed < 1 || day.Before(calendar.DateOf(dueSince)) {
		return len(events) - 1
	}
	return changed - 1
}

// noteTransfer notes that the latest event records the payment of a task.
func (t *Trail) noteTransfer(task string, paid transfer) {
	paid.made, paid.dueSince = len(t.events)-1, t.dueSince[task]
	t.transfers[task] = paid
}

// followTransfer takes up the later movement of a task's payment that an event records.
func (t *Trail) followTransfer(e procedure.Event, moved procedure.Transfer) {
	paid := t.transfers[moved.Task]
	switch {
	case moved.IsRepeat():
		t.noteTransfer(moved.Task, transfer{stage: paid.stage, day: moved.Day, repeats: &paid})
		return
	case moved.Waiver == procedure.NotRepeated && paid.repeats != nil:
		paid = *paid.repeats
	case moved.IsReturn:
		paid.returnedAt = e.Seq
	case moved.Waiver == procedure.NotReturned:
		paid.returnedAt = 0
	}
	paid.isWaived = moved.Waiver == procedure.NotOwed
	t.transfers[moved.Task] = paid

	if moved.IsReturn {
		t.dueSince[moved.Task] = e.At
	}
}

// findLastInForce returns the number of the last event whose values a transfer has paid. A built-in procedure pays
// those of the entry.
func (t *Trail) findLastInForce(paid transfer) int64 {
	last := FindFormOfDay(t.events[:paid.made], paid.day, paid.dueSince)
	if last == paid.made-1 || t.proc.Definition == "" {
		last = paid.made
	}
	return t.events[last].Seq
}

// findLastAccepted returns the number of the last event whose values a bank has accepted. A transfer that was recorded
// before a return does not count.
func (t *Trail) findLastAccepted() (seq int64) {
	var returnedAt int64
	for _, paid := range t.transfers {
		returnedAt = max(returnedAt, paid.returnedAt)
	}

	for _, paid := range t.transfers {
		if t.events[paid.made].Seq > returnedAt {
			seq = max(seq, t.findLastInForce(paid))
		}
	}
	return seq
}
