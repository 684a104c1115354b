package caserun

import "gongzhi/calendar"

// LastWorkday returns the last working day up to day. It does not search further back than today.
func (c Deadlines) LastWorkday(day calendar.Date) calendar.Date {
	for day.After(c.Today()) && !c.IsOver() {
		next := c.DeadlineFrom(day.AddDays(-1).Start(), "最后一个工作日", calendar.Period{N: 1, Unit: calendar.Workday})
		if next.Day == day {
			break
		}
		day = day.AddDays(-1)
	}
	return day
}
