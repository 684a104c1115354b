package activities

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
)

func TestAFixedDayRecordsHowItsCalendarTreatsFestivals(t *testing.T) {
	t.Parallel()
	withoutTables, err := calendar.New()
	require.NoError(t, err)
	midAutumn := calendar.Date{Year: 2027, Month: time.September, Day: 15}
	input := DeadlineInput{On: midAutumn, OnWorkday: true}

	for festivals, day := range map[bool]calendar.Date{false: midAutumn, true: midAutumn.AddDays(1)} {
		deadline := input.onFixedDay(withoutTables.WithFestivals(festivals))
		require.Equal(t, day, deadline.Day)
		require.Equal(t, festivals, deadline.Festivals)
	}
}
