package cases

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/record"
	"gongzhi/procedure"
)

func TestOnlyAnotherDayCorrectsTheDayOfAnAnswer(t *testing.T) {
	t.Parallel()
	noon := func(day int) time.Time { return time.Date(2026, time.October, day, 12, 0, 0, 0, calendar.Zone) }
	task := record.Task{OpenedAt: noon(19), HappenedOn: calendar.DateOf(noon(21)), ClosedAt: new(noon(23))}
	for typed, want := range map[string]*procedure.CorrectedDay{
		"":           nil,
		"2026-10-21": nil,
		"2026-10-20": {Was: task.HappenedOn, Is: calendar.DateOf(noon(20))},
	} {
		got, err := casePast{}.correctDay(task, typed)
		require.NoError(t, err, typed)
		require.Equal(t, want, got, typed)
	}
}
