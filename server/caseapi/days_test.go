package caseapi

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/cases/dayplan"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/schedule"
	"gongzhi/internal/record"
)

// TestProgress: what somebody works on runs until its task is due, and while a remedy holds a case the
// rest of it waits.
func TestProgress(t *testing.T) {
	t.Parallel()
	day := func(s string) calendar.Date {
		d, err := calendar.ParseDate(s)
		require.NoError(t, err)
		return d
	}

	mark := func(key, on, state string) dayplan.DayMark {
		return dayplan.DayMark{DayStep: schedule.DayStep{Key: key, Stage: key, Day: day(on)}, State: state}
	}

	plan := []dayplan.DayMark{
		mark("result", "2026-10-23", "done"),
		mark("bond", "2026-10-30", "late"),
		mark("signed", "2026-11-05", "late"),
		mark("filing", "2026-11-16", "coming"),
	}

	since, over := day("2026-11-02").Start(), day("2026-11-10").Start()
	held := record.Wait{Wait: "w1", What: procedure.WaitRemedy, For: "采购质疑（XW-ZY-1）处理完毕", Since: since}
	tasks := []record.Task{
		{Stage: "bond", State: record.TaskOpen, Day: "2026-11-09", Card: procedure.CardYellow},
		{Stage: "signed", State: record.TaskClosed},
		{ID: "t1", Stage: "opinion", Title: "意见", State: record.TaskOpen, Day: "2026-11-18"},
		{ID: "t2", Stage: "opinion", Title: "意见", State: record.TaskOpen, Day: "2026-11-18"},
	}

	say := func(tasks []record.Task, w record.Wait, today string) (all []string) {
		for _, m := range markProgress(procedure.Procedure{}, plan, tasks, []record.Wait{
			{What: "offers", Since: time.Time{}},
			w,
		}, day(today)) {
			all = append(all, m.Day.String()+" "+m.Key+" "+m.State+" "+m.Title+m.Risk)
		}
		return all
	}
	require.Equal(t, []string{
		"2026-10-23 result done ",
		"2026-11-02 held-w1 held 采购质疑（XW-ZY-1）处理完毕前暂停办理",
		"2026-11-05 signed held ",
		"2026-11-09 bond running 即将到期",
		"2026-11-16 filing held ",
		"2026-11-18 t1 running 意见",
	}, say(tasks, held, "2026-11-06"))

	held.Closed = &over
	tasks[1].State, tasks[1].Day = record.TaskOpen, "2026-11-30" // the days that were left are left
	require.Equal(t, []string{
		"2026-10-23 result done ",
		"2026-11-02 held-w1 held 采购质疑（XW-ZY-1）处理完毕前暂停办理，至2026年11月10日（周二）",
		"2026-11-09 bond late 即将到期",
		"2026-11-16 filing coming ",
		"2026-11-18 t1 running 意见",
		"2026-11-30 signed running ",
	}, say(tasks, held, "2026-11-12"))
	require.Equal(t, "late", plan[1].State, "others read the same plan")

	right := dayplan.DayMark{DayStep: schedule.DayStep{Key: "challenge", Day: day("2026-11-02")}, State: "done"}
	for today, want := range map[string]string{"2026-11-01": "coming", "2026-11-02": "done"} {
		require.Equal(t, want,
			markProgress(procedure.Procedure{}, []dayplan.DayMark{right}, nil, nil, day(today))[0].State, today)
	}
}
