package remedy

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
)

func TestFoldTakesNoReasonsFromAnAdviser(t *testing.T) {
	t.Parallel()
	event := func(kind procedure.EventType, payload any, note string) procedure.Event {
		e := procedure.NewEvent(kind, time.Time{}, procedure.SystemEngine, "", payload)
		e.Note = note
		return e
	}

	s, err := Fold([]procedure.Event{
		event(procedure.TaskOpened, procedure.Opened{Task: "2", Stage: Answer.Name, Added: "after"}, ""),
		event(procedure.TaskAnswered, procedure.Answered{
			Task:   "1",
			Stage:  Answer.Name,
			Answer: procedure.Object,
		}, "没有证据"),
		event(procedure.TaskAnswered, procedure.Answered{
			Task:   "2",
			Stage:  Answer.Name,
			Answer: procedure.Object,
		}, "内部意见"),
		event(procedure.StageLeft, procedure.Left{Stage: Answer.Name, Answer: procedure.Object}, ""),
	})
	require.NoError(t, err)
	require.Equal(t, procedure.Object, s.Ruling.Answer)
	require.Equal(t, "没有证据", s.Reasons)
}
