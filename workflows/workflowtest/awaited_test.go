package workflowtest

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
)

func TestConformance_NoticesAWaitWithoutADay(t *testing.T) {
	t.Parallel()
	event := func(when string, kind procedure.EventType, payload any) procedure.Event {
		return procedure.NewEvent(kind, At(when), procedure.SystemEngine, "", payload)
	}

	wait := procedure.Waiting{Wait: "w", What: "reply", For: "回复", Outside: true}
	require.Equal(t,
		[]string{
			"the wait 回复 has no day, no owner and no linked case",
			"after event 0 the case rests without a task or a wait",
		},
		AwaitedFaults(procedure.Procedure{}, []procedure.Event{
			event("2026-09-07 10:00", procedure.WaitOpened, wait),
			event("2026-09-08 10:00", procedure.WaitClosed, wait),
			event("2026-09-09 10:00", procedure.CaseClosed, procedure.Closed{}),
		}),
	)
}
