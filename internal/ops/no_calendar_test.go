package ops

import (
	"context"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/slicex"
)

type fixedCalendar struct{ current *calendar.Calendar }

func (f fixedCalendar) Calendar(context.Context, string) (*calendar.Calendar, error) {
	return f.current, nil
}

func TestAYearWithoutHolidaysIsAnIncidentFromNewYear(t *testing.T) {
	t.Parallel()
	whole := calendar.Official()
	through2026, err := calendar.New(whole.Years()[:2]...)
	require.NoError(t, err)
	newYear := time.Date(2027, time.January, 1, 0, 0, 0, 0, calendar.Zone)
	eve := newYear.Add(-time.Second)

	detect := func(cal *calendar.Calendar, caseTime, realTime time.Time) []string {
		detector := CalendarDetector{Calendars: fixedCalendar{cal}, Engine: func() time.Time { return realTime }}
		found, err := detector.Detect(t.Context(), caseTime)
		require.NoError(t, err)
		return slicex.Map(found, func(f Finding) string { return f.Cause })
	}

	require.Empty(t, detect(through2026, eve, eve))
	require.Equal(t, []string{"2027"}, detect(through2026, newYear, newYear))
	require.Empty(t, detect(whole, newYear, newYear), "the year is loaded")
	require.Empty(t, detect(through2026, newYear, eve), "a demo has run ahead")
	require.Empty(t, detect(through2026, eve, newYear), "a demo plays an earlier year")
}
