package contracts

import (
	"gongzhi/calendar"
	"gongzhi/rules"
)

// DayOff records that a payment deadline falls on a weekend or holiday, and the next working day, to which it moves
// (民法典第二百零三条).
type DayOff struct {
	Day  calendar.Date `json:"day"`
	Next calendar.Date `json:"next"`
}

// FindDaysOff returns the days off on which e makes an advance, a repayment or a returned payment due under the terms
// t. Other entries state their own last day. A grant's first instalment has its period in the case.
func (e Entry) FindDaysOff(t Terms, cal *calendar.Calendar) (list []DayOff) {
	note := func(day calendar.Date) {
		if day.Valid() && !cal.IsWorkday(day) {
			next, _ := cal.AddWorkdays(day, 1)
			list = append(list, DayOff{Day: day, Next: next})
		}
	}
	switch {
	case e.Agreed != nil && t.Channel != rules.Grant:
		for _, m := range e.Agreed.Milestones {
			if m.Advance {
				note(m.Due)
			}
		}
	case e.Supplement != nil && e.Supplement.Milestone.Advance:
		note(e.Supplement.Milestone.Due)
	case e.BankReturn != nil:
		note(e.BankReturn.Day.AddDays(t.PayWithin))
	case e.Reduction != nil:
		note(e.Reduction.Signed.AddDays(t.PayWithin))
	}
	return list
}

// lastDayFor returns the last day for a payment that the contract makes due on a day.
func (b *Book) lastDayFor(day calendar.Date) calendar.Date {
	for _, e := range b.Entries {
		for _, off := range e.DaysOff {
			if off.Day == day {
				return off.Next
			}
		}
	}
	return day
}
