package record

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
)

func TestOnlyAnswersThatStandAndPrevailAreDecisive(t *testing.T) {
	t.Parallel()
	event := func(kind procedure.EventType, name string, payload any) procedure.Event {
		data, err := json.Marshal(payload)
		require.NoError(t, err)
		return procedure.Event{Type: kind, Actor: procedure.Actor{User: name, Name: name}, Data: data}
	}

	says := func(name string, answer procedure.Answer) procedure.Event {
		return event(procedure.TaskAnswered, name, procedure.Answered{Task: name, Stage: "review", Answer: answer})
	}

	left := event(procedure.StageLeft, "", procedure.Left{Stage: "review", Answer: procedure.Agree})
	for name, events := range map[string][]procedure.Event{
		"another answer": {says("甲", "abstain"), says("乙", procedure.Agree), left},
		"taken back": {
			says("甲", procedure.Agree),
			event(procedure.TaskReopened, "甲", procedure.Tasked{Task: "甲"}),
			says("乙", procedure.Agree),
			left,
		},
		"an earlier round": {says("甲", procedure.Agree), left, says("乙", procedure.Agree), left},
	} {
		require.Equal(t, []string{"乙"}, slicex.Map(DecisiveAnswers(events, "review", nil), func(a StageAnswer) string {
			return a.Event.Actor.Name
		}), name)
	}
}
