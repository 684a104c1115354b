package awaited

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

func TestAnAmendmentWithADeadlineIsAwaited(t *testing.T) {
	t.Parallel()
	stage := procedure.Stage{
		Name:     "change",
		Optional: true,
		Amends:   &procedure.Amendment{},
		Within:   procedure.Workdays("notice"),
	}
	p := procedure.Procedure{Stages: []procedure.Stage{stage}}
	open := Open{Waits: []record.Wait{{}}}
	task := record.Task{Stage: stage.Name, State: record.TaskOpen}
	require.True(t, open.Optional(p, task))
	task.Due = new(time.Unix(1, 0))
	require.False(t, open.Optional(p, task))
}
