package purchase

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure/schedule"
)

func day(t testing.TB, s string) calendar.Date {
	t.Helper()
	d, err := calendar.ParseDate(s)
	require.NoError(t, err)
	return d
}

func days(t testing.TB, pairs ...string) map[string]calendar.Date {
	t.Helper()
	m := map[string]calendar.Date{}
	for i := 0; i < len(pairs); i += 2 {
		m[pairs[i]] = day(t, pairs[i+1])
	}
	return m
}

// read returns the day of a step of the plan.
func read(t testing.TB, p schedule.DayPlan, key string) string {
	t.Helper()
	s, there := p.Step(key)
	require.True(t, there, key)
	require.NotEmpty(t, s.Title)
	require.NotEmpty(t, s.Basis.Text, key)
	return s.Day.String()
}
