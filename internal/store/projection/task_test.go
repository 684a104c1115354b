package projection

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

func TestATaskThatNobodyCouldAnswerIsNoLapse(t *testing.T) {
	t.Parallel()
	for isUnmanned, want := range map[bool]int{false: 1, true: 0} {
		closed := record.Task{Stage: "report", Round: 1, DropCause: procedure.DropSilent, Unmanned: isUnmanned}
		f := Fold{Tasks: &Shelf[TaskDoc]{
			candidates: map[string]*Item[TaskDoc]{"closed": {Value: TaskDoc{Task: closed}}},
			isCurrent:  func(TaskDoc) bool { return true },
		}}

		lapsed, err := f.countLapses(procedure.Opened{Stage: "report", Round: 2})
		require.NoError(t, err)
		require.Equal(t, want, lapsed)
	}
}
