package tenders

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/placement"
	"gongzhi/internal/record"
)

func TestOnlyARunningCaseTakesAPlacementBeforeItsStep(t *testing.T) {
	t.Parallel()
	now := time.Date(2026, 10, 20, 4, 0, 0, 0, time.UTC)
	posted := calendar.DateOf(now)
	duty := purchases.NoticeDuty{Timing: purchases.NoticeTiming{Possible: posted.AddDays(-9)}}
	on := func(day calendar.Date) placement.Placement {
		return placement.Placement{Medium: "政府采购网", Where: "第 7 号", Day: day, At: now}
	}
	running, closed := record.Case{State: procedure.Running}, record.Case{State: procedure.Completed}
	early := on(posted.AddDays(-1))
	var none placement.Placement

	require.NoError(t, checkPlacement(running, duty, posted, none, early))
	require.ErrorContains(t, checkPlacement(closed, duty, posted, none, early), "办件已结束")
	require.NoError(t, checkPlacement(closed, duty, posted, none, on(posted)))
	require.NoError(t, checkPlacement(closed, duty, posted, early, early), "the day is on record already")
}
