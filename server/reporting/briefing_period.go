package reporting

import (
	"fmt"

	"gongzhi/calendar"
	"gongzhi/internal/record"
)

// BriefingPeriod is the days that a briefing covers, and those with which it compares them.
type BriefingPeriod struct {
	Title    string      `json:"title" doc:"the name of the period, such as 9 月"`
	Days     record.Days `json:"days" doc:"the period, which ends today unless it is last month"`
	Previous record.Days `json:"previous" doc:"the same days of the period before"`
	Against  string      `json:"against" doc:"the name of previous, such as 上月同期"`
	LateName string      `json:"late_name" doc:"the name of the figure late: 当前超期, or 月末超期 for last month"`
}

// periodNamed returns the period for a value of BriefingQuery.Period.
func periodNamed(name string, today calendar.Date) BriefingPeriod {
	first := calendar.Date{Year: today.Year, Month: today.Month, Day: 1}
	p := BriefingPeriod{Title: fmt.Sprintf("%d 月", today.Month), Against: "上月同期", LateName: "当前超期"}
	months := 1

	switch name {
	case "last_month":
		last, before := first.AddMonths(-1), first.AddMonths(-2)
		return BriefingPeriod{
			Title:    fmt.Sprintf("%d 月", last.Month),
			Days:     record.Days{From: last, To: first.AddDays(-1)},
			Previous: record.Days{From: before, To: last.AddDays(-1)},
			Against:  "前一月",
			LateName: "月末超期",
		}
	case "quarter":
		quarter := (today.Month - 1) / 3
		first.Month, months = quarter*3+1, 3
		p.Title, p.Against = "第"+[]string{"一", "二", "三", "四"}[quarter]+"季度", "上季度同期"
	case "year":
		first.Month, months = 1, 12
		p.Title, p.Against = fmt.Sprintf("%d 年", today.Year), "去年同期"
	}

	p.Days = record.Days{From: first, To: today}
	p.Previous = record.Days{From: first.AddMonths(-months), To: today.AddMonths(-months)}
	return p
}

// BacklogDay is the number of cases that were late at the end of a day.
type BacklogDay struct {
	Day   calendar.Date `json:"day"`
	Cases int           `json:"cases"`
}

// countBacklog counts for each of some days the cases that have a span on it.
func countBacklog(spans []record.LateSpan, days record.Days) []BacklogDay {
	backlog := make([]BacklogDay, days.From.DaysUntil(days.To)+1)
	for i := range backlog {
		backlog[i].Day = days.From.AddDays(i)
	}

	isLate := map[string][]bool{} // by case and day
	for _, span := range spans {
		last := len(backlog) - 1
		if !span.Days.To.IsZero() {
			last = min(last, days.From.DaysUntil(span.Days.To))
		}
		if isLate[span.Case] == nil {
			isLate[span.Case] = make([]bool, len(backlog))
		}

		counted := isLate[span.Case]
		for i := max(0, days.From.DaysUntil(span.Days.From)); i <= last; i++ {
			if !counted[i] {
				counted[i] = true
				backlog[i].Cases++
			}
		}
	}
	return backlog
}
