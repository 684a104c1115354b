package reporting

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

func TestAPeriodIsComparedWithTheSameDaysBeforeIt(t *testing.T) {
	t.Parallel()
	today := calendar.Date{Year: 2027, Month: 3, Day: 30}
	for name, want := range map[string]string{
		"month":      "3 月 {2027-03-01 2027-03-30} {2027-02-01 2027-02-28}",
		"last_month": "2 月 {2027-02-01 2027-02-28} {2027-01-01 2027-01-31}",
		"quarter":    "第一季度 {2027-01-01 2027-03-30} {2026-10-01 2026-12-30}",
		"year":       "2027 年 {2027-01-01 2027-03-30} {2026-01-01 2026-03-30}",
	} {
		p := periodNamed(name, today)
		require.Equal(t, want, fmt.Sprintf("%s %v %v", p.Title, p.Days, p.Previous))
	}
}

func TestTheBacklogCountsACaseOnceADay(t *testing.T) {
	t.Parallel()
	day := func(n int) calendar.Date { return calendar.Date{Year: 2026, Month: 9, Day: n} }
	backlog := countBacklog([]record.LateSpan{
		{Case: "a", Days: record.Days{From: day(1), To: day(11)}},
		{Case: "a", Days: record.Days{From: day(11), To: day(12)}},
		{Case: "b", Days: record.Days{From: day(12)}},
		{Case: "ended on the day of its delay", Days: record.Days{From: day(12), To: day(11)}},
	}, record.Days{From: day(10), To: day(13)})

	require.Equal(t, []int{1, 1, 2, 1}, slicex.Map(backlog, func(d BacklogDay) int { return d.Cases }))
}
