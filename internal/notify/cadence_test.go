package notify

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/cases/awaited"
)

func TestARequestAtShortNoticeServesAsTheWarning(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		request Message
		want    bool
	}{
		"seven working days": {Message{Kind: Opened, Day: "2026-09-10"}, true},
		"eight working days": {Message{Kind: Opened, Day: "2026-09-11"}, false},
		"handed on":          {Message{Kind: Moved, Day: "2026-09-03"}, true},
		"reopened":           {Message{Kind: Reopened, Day: "2026-09-03"}, true},
		"urged":              {Message{Kind: Urged, Day: "2026-09-03"}, false},
		"in hours":           {Message{Kind: Opened, Day: "2026-09-03 12:00"}, false},
		"a legal day":        {Message{Kind: Opened, Day: "2026-09-03", LegalDay: true}, false},
		"an emergency":       {Message{Kind: Opened, Day: "2026-09-03", Emergency: true}, false},
	} {
		c.request.At = calendar.Date{Year: 2026, Month: 9, Day: 1}.Start()
		require.Equal(t, c.want, c.request.servesAsWarning(calendar.Official()), name)
	}
}

func TestDigestsAfterADeadlineOnFriday(t *testing.T) {
	t.Parallel()
	cal := calendar.Official()
	friday := calendar.Date{Year: 2026, Month: 11, Day: 6}
	for pressing, want := range map[bool][]int{false: {10, 11, 12, 16}, true: {9, 10, 11, 12, 13, 16, 17}} {
		item := awaited.Item{Day: friday, Due: friday.End(), Deadline: true, Pressing: pressing}
		var days []int
		for day := friday; day.Day <= 17; day, _ = cal.AddWorkdays(day, 1) {
			m := DigestInput{Now: DigestTime(day), Calendar: cal}
			if m.needsDigest(item) {
				days = append(days, day.Day)
			}
		}
		require.Equal(t, want, days)
	}
}

func TestAPersonIsWarnedOnceOfEachDeadline(t *testing.T) {
	t.Parallel()
	li := Person{User: "li"}
	about := func(k Kind) Message {
		return Message{Kind: k, Task: "N.1", Day: "2026-11-20", At: november(16).Start()}
	}
	for first, warns := range map[Kind]bool{Early: true, Yellow: true, Opened: true, Urged: false} {
		all := Warnings{}
		all.Add(Delivery{Task: "N.1", Person: li, Message: about(first)}, calendar.Official())
		yellow := about(Yellow)
		require.Equal(t, warns, all.Repeats(yellow, li), first)
		due := about(Due)
		require.Equal(t, first == Early || first == Yellow, all.Repeats(due, li), "in the same minute")
		due.At = due.At.Add(15 * time.Minute)
		require.False(t, all.Repeats(due, li))
		require.False(t, all.Repeats(yellow, Person{User: "successor"}))
		yellow.Day = "2026-11-27"
		require.False(t, all.Repeats(yellow, li), "the deadline has moved")
	}

	require.False(t, Message{Kind: Early}.IsWarning(), "a duty's reminder has no task")
}

func TestTheReminderOfTheLastDayOvertakesAWarning(t *testing.T) {
	t.Parallel()
	yellow := Message{Kind: Yellow, Task: "N.1", Day: "2026-11-20"}
	due := Message{Kind: Due, Task: "N.1", Day: "2026-11-20"}
	ofAnother := Message{Kind: Due, Task: "N.2", Day: "2026-11-20"}

	require.True(t, yellow.IsOvertaken([]Message{yellow, due}))
	require.False(t, due.IsOvertaken([]Message{yellow, due}))
	require.False(t, yellow.IsOvertaken([]Message{yellow, ofAnother}))
}

func TestReportsCountForAMonth(t *testing.T) {
	t.Parallel()
	in := digestInputOn(16, taskDueOn(2), awaited.Item{Reason: awaited.Owed})
	require.Equal(t, calendar.Date{Year: 2026, Month: 10, Day: 17}.Start(), in.ReportsSince())
	require.Equal(t, []string{
		"weekly.2026-10-12", "weekly.2026-10-19", "weekly.2026-10-26", "weekly.2026-11-02", "weekly.2026-11-09",
		"weekly.2026-11-16",
	}, in.ReportSources())
}
