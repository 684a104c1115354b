package awaited

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/polls/convention"
)

func TestAConventionsMeetingIsExpectedByItsPlannedDay(t *testing.T) {
	t.Parallel()
	require.False(t, convention.Assembly.Lengthy, "entering a meeting's result does not take months")

	fields := convention.Assembly.PlannedIn
	for form, want := range map[string]string{
		`{"meeting_day":"2026-10-20"}`:                                 "2026-10-20",
		`{"meeting_day":"2026-10-20","next_meeting_day":"2026-12-01"}`: "2026-12-01",
		`{"meeting_day":"2027-01-05","next_meeting_day":"2026-12-01"}`: "2027-01-05",
	} {
		day, err := ReadPlannedDay([]byte(form), fields)
		require.NoError(t, err)
		require.Equal(t, want, day.String())
	}

	day, err := ReadPlannedDay([]byte(`{}`), fields)
	require.NoError(t, err)
	require.True(t, day.IsZero())
}
