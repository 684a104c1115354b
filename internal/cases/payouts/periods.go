package payouts

import (
	"cmp"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/payments/money"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// FindDueTime returns since when the payment of a task is due. For a period, that may be before the task has opened.
// answered is as in money.FindPeriod.
func (l Ledger) FindDueTime(events []procedure.Event, answered int, t record.Task) time.Time {
	stage, _ := l.Proc.Stage(t.Stage)
	return cmp.Or(money.FindPeriod(l.Proc, events, answered, stage, t.Round).Due, t.OpenedAt)
}

// listLaterPeriods returns what is owed for the periods that have ended before today, while the task of an earlier one
// is open. A periodic payment has one open task at a time.
func (r Reader) listLaterPeriods(open taskTransfer, today calendar.Date) (all []taskTransfer) {
	t := open.Task
	stage, _ := r.Proc.Stage(t.Stage)
	periods := r.Proc.PeriodRuns[t.Stage]
	if !t.Unfinished() || t.Set != (procedure.Set{}) || len(stage.Asks) > 0 || open.today.Hides(periods.From) {
		return nil
	}

	first, isKnown := money.FindFirstDay(r.Proc, r.Events, t.Stage)
	for n := t.Round + 1; isKnown && n <= periods.Times && periods.LastDay(first, n).Before(today); n++ {
		later := open
		later.Task.Round, later.Task.Subject = n, periods.DescribePeriod(first, n)
		later.Day = periods.LastDay(first, n).AddDays(1)
		later.hasNoTaskYet = true
		all = append(all, later)
	}
	return all
}
