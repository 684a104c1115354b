package store_test

import (
	"encoding/json"
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/storetest"
)

// A calendar that an administrator of an earlier release saved opens, whatever it lacks, and gets the years that the
// program has learnt.
func testCalendarUpgrade(t *testing.T, b storetest.Bundle) {
	ctx := t.Context()
	const released = "2025-1+2026-1@195b2d988e98" // stands in the records of cases
	old, ok := calendar.Released(released)
	require.True(t, ok)
	before, err := b.Calendar(ctx, released)
	require.NoError(t, err)
	require.Equal(t, old.Years(), before.Years())

	// Such a table was accepted then: 春节 is missing.
	old, err = old.With(calendar.YearTable{
		Year:    2028,
		Source:  "测试",
		Version: "x",
		Off: []calendar.Date{
			{Year: 2028, Month: 5, Day: 1},
			{Year: 2028, Month: 5, Day: 2},
			{Year: 2028, Month: 10, Day: 2},
			{Year: 2028, Month: 10, Day: 3},
		},
	})
	require.NoError(t, err)
	tables, err := json.Marshal(old.Years())
	require.NoError(t, err)
	storetest.Exec(t,
		b,
		fmt.Sprintf("INSERT INTO calendars (n, version, tables, saved) VALUES (1, '%s', '%s', 0)",
			old.Version(), tables),
	)

	for range 2 { // each start asks for it
		require.NoError(t, b.AddReleasedYears(ctx))
		now, err := b.Calendar(ctx, "")
		require.NoError(t, err)
		require.Len(t, now.Years(), 4)
		require.False(t, now.IsWorkday(calendar.Date{Year: 2050, Month: 1, Day: 24}), "春节 of a year without a table")
		require.Equal(t, calendar.Official().Years()[2], now.Years()[2])
		require.Equal(t, old.Years()[1], now.Years()[1], "what was saved stays as it was saved")
		again, err := b.Calendar(ctx, now.Version())
		require.NoError(t, err, "deadlines are reckoned with it")
		require.Equal(t, now.Years(), again.Years())
	}
	was, err := b.Calendar(ctx, old.Version())
	require.NoError(t, err)
	require.False(t, was.Loaded(2027))

	lacking := calendar.Official().Years()[2]
	lacking.Off = lacking.Off[:3]
	lacking.Holidays = nil
	_, err = b.SaveCalendarYear(ctx, lacking)
	require.ErrorContains(t, err, "春节")
}

func testRunningDeadlines(t *testing.T, b storetest.Bundle) {
	clock := func(name, day string) procedure.Clocked {
		d, err := calendar.ParseDate(day)
		require.NoError(t, err)
		return procedure.Clocked{
			Clock: name,
			Title: name,
			Deadline: calendar.Deadline{
				Anchor: storetest.Now,
				Rule:   calendar.Within(calendar.Workdays(5)),
				Day:    d,
				Due:    d.End(),
			},
		}
	}
	open, closed := storetest.NewScript("XW-ZR-2026-001"), storetest.NewScript("XW-ZR-2026-002")
	for _, s := range []*storetest.Script{open, closed} {
		for _, name := range []string{"running", "paused", "stopped"} {
			s.Add(procedure.ClockStarted, procedure.SystemEngine, "", clock(name, "2026-09-30"))
		}
		s.Add(procedure.ClockPaused, procedure.SystemEngine, "", clock("paused", "2026-09-30"))
		s.Add(procedure.ClockStopped, procedure.SystemEngine, "", clock("stopped", "2026-09-30"))
	}
	closed.Ends(procedure.Completed)
	storetest.AppendAll(t, b, open)
	storetest.AppendAll(t, b, closed)

	got, err := b.RunningDeadlines(t.Context(), storetest.Everything)
	require.NoError(t, err)
	require.Len(t, got, 1)
	require.Equal(t, []string{open.Number, "running"}, []string{got[0].Case, got[0].Clock})
	require.NotEmpty(t, got[0].CaseTitle)
	next, moves, err := got[0].Recompute(calendar.Official())
	require.NoError(t, err)
	require.True(t, moves)
	require.Equal(t, calendar.Official().Version(), next.CalendarVersion)

	none, err := b.RunningDeadlines(t.Context(), record.Scope{{Paths: []string{"/nowhere/"}}})
	require.NoError(t, err)
	require.Empty(t, none)
}

// What is typed in full width finds what is kept in half width, and the other way round.
func testSearchWidth(t *testing.T, b storetest.Bundle) {
	storetest.AppendAll(t, b, storetest.NewScript("XW-ZR-2026-0001"))
	found := func(text string) int {
		t.Helper()
		page, err := b.Cases(t.Context(), storetest.Everything, record.CaseFilter{Text: text})
		require.NoError(t, err)
		return len(page.Items)
	}
	for _, text := range []string{"0001", "０００１", "ＸＷ－ＺＲ", "xw-zr-２０２６"} {
		require.Equal(t, 1, found(text), text)
	}
	require.Zero(t, found("０００２"))
	require.Zero(t, found("％"), "a sign of its own in full width too")
}
