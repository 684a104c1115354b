package app

import (
	"context"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/store/storetest"
)

func TestABadDeadlineKeepsTheCalendarFromNoOtherCase(t *testing.T) {
	t.Parallel()
	url := storetest.SQLite(t)
	tables := storetest.Bundle{Store: storetest.OpenURL(t, url), URL: url}
	day := calendar.DateOf(storetest.Now).AddDays(30)
	units := map[string]calendar.Unit{"XW-1": calendar.Workday, "XW-2": "moon", "XW-3": calendar.Workday}
	for number, unit := range units {
		script := storetest.NewScript(number)
		script.Add(procedure.ClockStarted, procedure.SystemEngine, "", procedure.Clocked{
			Clock: "answer",
			Deadline: calendar.Deadline{
				Anchor:      storetest.Now,
				Rule:        calendar.Within(calendar.Period{N: 5, Unit: unit}),
				Day:         day,
				Due:         day.End(),
				Provisional: true,
			},
		})
		storetest.AppendAll(t, tables, script)
	}
	storetest.Exec(t, tables, "UPDATE deadlines SET body = '{' WHERE case_number = 'XW-1'")

	var told []string
	job := calendarJob(tables.Store, func(_ context.Context, numbers []string, _ string, _ any) error {
		told = append(told, numbers...)
		return nil
	})

	err := job.Run(t.Context())
	require.Equal(t, []string{"XW-3"}, told)
	require.ErrorContains(t, err, "办件 XW-1")
	require.ErrorContains(t, err, "办件 XW-2")

	storetest.Exec(t, tables, "DELETE FROM deadlines WHERE case_number <> 'XW-3'")
	require.NoError(t, job.Run(t.Context()))
	require.NoError(t, job.Run(t.Context()))
	require.Len(t, told, 2, "the job rests once no case fails")
}
