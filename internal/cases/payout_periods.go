package cases

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/procedure/flow"
)

// A periodic payment has one open task at a time. This file derives what is owed for the periods that have ended while
// that task is open.

// addLaterPeriods returns the row of an open task, and a copy for each later period that has ended before today.
func (r payoutReader) addLaterPeriods(rows []payout, t record.Task, form payoutForm, today calendar.Date) []payout {
	stage, _ := r.proc.Stage(t.Stage)
	if form.repetition == nil || t.Set != (procedure.Set{}) || len(stage.Asks) > 0 {
		return rows
	}
	first, isKnown := r.findFirstDayOfPeriods(t, form)
	if !isKnown {
		return rows
	}

	every := form.repetition.Every
	for n := t.Round + 1; n <= every.Times && every.LastDay(first, n).Before(today); n++ {
		p := rows[0]
		p.task.Subject = every.DescribePeriod(first, n)
		p.ID = fmt.Sprintf("%s%s.period%d", PaymentIDPrefix, t.ID, n)
		p.Purpose = strings.TrimSpace(t.Title + " " + p.task.Subject)
		p.Day = every.LastDay(first, n).AddDays(1)
		p.Notes = append(slices.Clone(p.Notes), "前一期登记发放后，本期的待办随即到达")
		rows = append(rows, p)
	}
	return rows
}

// findFirstDayOfPeriods returns the day from which the periods of a task's stage count. isKnown is false unless the
// rounds of the stage are the numbers of these periods, as they are not after the case has begun the periods anew.
func (r payoutReader) findFirstDayOfPeriods(t record.Task, form payoutForm) (first calendar.Date, isKnown bool) {
	reached := t.OpenedAt
	for _, o := range r.Tasks {
		if o.Stage == t.Stage && o.OpenedAt.Before(reached) {
			reached = o.OpenedAt
		}
	}

	every := form.repetition.Every
	from := flow.Values{{Name: every.From, Is: form.text(flow.Field{Name: every.From})}}
	first = every.FirstDay(from, calendar.DateOf(reached))
	for _, e := range r.events {
		var wait procedure.Waiting
		if e.Type != procedure.WaitOpened || json.Unmarshal(e.Data, &wait) != nil || wait.What != form.repetition.Name {
			continue
		}
		if e.At.Before(reached) {
			reached = e.At
			first = every.FirstDay(from, calendar.DateOf(reached))
		}

		period := 1
		for _, o := range r.Tasks {
			if o.Stage == t.Stage && !o.OpenedAt.After(e.At) {
				period = max(period, o.Round+1)
			}
		}
		if wait.Until == nil || !wait.Until.Equal(every.LastDay(first, period).End()) {
			return first, false
		}
	}
	return first, !form.hides(every.From)
}
