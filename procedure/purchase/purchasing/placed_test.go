package purchasing

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/procedure"
)

func TestOnlyAnEarlierPlacementOfTheResultNamesADay(t *testing.T) {
	t.Parallel()
	step := calendar.Date{Year: 2026, Month: 10, Day: 23}
	result, earlier := NoticeDuty{ResultDay: step}, step.AddDays(-1)

	require.Equal(t, &procedure.Placed{Day: earlier}, result.PlacedOn(earlier))
	for _, day := range []calendar.Date{step, step.AddDays(1), {}} {
		require.Equal(t, &procedure.Placed{}, result.PlacedOn(day))
	}
	require.Nil(t, NoticeDuty{}.PlacedOn(earlier))
}
