package spreadsheet_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/spreadsheet"
)

// TestDay: a day is the same however it is typed, and one that may be two is none.
func TestDay(t *testing.T) {
	for _, text := range []string{
		"2026-03-02", "2026-3-2", "2026/3/2", "2026.3.2", "2026年3月2日", "2026年03月02日", "２０２６年３月２日", "20260302",
		" 2026-03-02 00:00:00", "2026-03-02T00:00:00", "2026. 3. 2",
	} {
		day, why := spreadsheet.Cell{Text: text}.Day()
		require.Empty(t, why, text)
		require.Equal(t, calendar.Date{Year: 2026, Month: 3, Day: 2}, day, text)
	}

	for _, text := range []string{
		"", "3/4/2026", "26-3-2", "2026-02-30", "2026年3月", "2026-03-02 08:30", "昨天", "2026年3月2日至3日",
	} {
		day, why := spreadsheet.Cell{Text: text}.Day()
		require.Contains(t, why, "2026-03-02", text)
		require.True(t, day.IsZero(), text)
	}

	_, why := spreadsheet.Cell{Text: "46083", Number: true}.Day()
	require.Contains(t, why, "日期格式")
}

// TestSpan: a month or a year stands for all of its days, and a notation that may be two for both.
func TestSpan(t *testing.T) {
	for cell, want := range map[spreadsheet.Cell]string{
		{Text: "1950-03-02"}: "1950-03-02 1950-03-02",
		{Text: "1950.03"}:    "1950-03-01 1950-03-31",
		{Text: "195002"}:     "1950-02-01 1950-02-28",
		{Text: "1950.1"}:     "1950-01-01 1950-10-31",
		{Text: "50年1月"}:      "1950-01-01 1950-01-31",
		{Text: "15年6月"}:      "1915-06-01 2015-06-30",
		{Text: "2019"}:       "2019-01-01 2019-12-31",
		{Text: "1950-03-01", Date: true, Month: true}: "1950-03-01 1950-03-31",
	} {
		first, last, why := cell.Span()
		require.Empty(t, why, cell.Text)
		require.Equal(t, want, first.String()+" "+last.String(), cell.Text)
	}
	_, _, why := spreadsheet.Cell{Text: "2020-13"}.Span()
	require.NotEmpty(t, why)
}
