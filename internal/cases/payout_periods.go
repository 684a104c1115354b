package cases

import (
	"gongzhi/calendar"
	"gongzhi/internal/domain/money"
	"gongzhi/procedure"
)

// listLaterPeriods returns what is owed for the periods that have ended before today, while the task of an earlier one
// is open. A periodic payment has one open task at a time.
func (r payoutReader) listLaterPeriods(open taskTransfer, today calendar.Date) (all []taskTransfer) {
	t := open.task
	stage, _ := r.proc.Stage(t.Stage)
	periods := r.proc.PeriodRuns[t.Stage]
	if !t.Unfinished() || t.Set != (procedure.Set{}) || len(stage.Asks) > 0 || open.today.hides(periods.From) {
		return nil
	}

	first, isKnown := money.FindFirstDay(r.proc, r.events, t.Stage)
	for n := t.Round + 1; isKnown && n <= periods.Times && periods.LastDay(first, n).Before(today); n++ {
		later := open
		later.task.Round, later.task.Subject = n, periods.DescribePeriod(first, n)
		later.day = periods.LastDay(first, n).AddDays(1)
		later.hasNoTaskYet = true
		all = append(all, later)
	}
	return all
}
