package purchases

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
)

func TestAPlacementTellsTheCaseWhatMovesAPeriodOrPrecedesItsStep(t *testing.T) {
	t.Parallel()
	step := calendar.Date{Year: 2026, Month: 10, Day: 23}
	earlier, later := step.AddDays(-1), step.AddDays(1)
	result := NoticeDuty{Earliest: earlier, Timing: NoticeTiming{StepDay: step, StartsPeriod: true}}

	require.Equal(t, &procedure.Placed{Day: earlier}, result.PlacedOn(earlier))
	require.Equal(t, &procedure.Placed{Later: later}, result.PlacedOn(later))
	for _, day := range []calendar.Date{step, {}} {
		require.Equal(t, &procedure.Placed{}, result.PlacedOn(day))
	}

	other := NoticeDuty{Timing: NoticeTiming{StepDay: step, Possible: step.AddDays(-9)}}
	require.Equal(t, &procedure.Placed{Day: earlier, BeforeStep: true}, other.PlacedOn(earlier))
	require.Nil(t, other.PlacedOn(later))
	require.Equal(t, step.AddDays(-9), other.FirstDay(step))
	require.Nil(t, NoticeDuty{}.PlacedOn(earlier))
}
