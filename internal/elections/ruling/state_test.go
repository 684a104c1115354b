package ruling

import (
	"encoding/json"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/elections/election"
	"gongzhi/internal/procedure"
)

func TestFoldTakesTheReasonOfTheDecidingLevel(t *testing.T) {
	t.Parallel()
	answer := func(stage procedure.Stage, a procedure.Answer, note string) procedure.Event {
		e := procedure.NewEvent(procedure.TaskAnswered, time.Time{}, procedure.SystemEngine, "",
			procedure.Answered{Stage: stage.Name, Answer: a})
		e.Note = note
		return e
	}

	filing := procedure.Filing{Facts: json.RawMessage(`{"district":true}`)}
	events := []procedure.Event{
		procedure.NewEvent(procedure.CaseStarted, time.Time{}, procedure.SystemEngine, "",
			procedure.Started{Filing: filing}),
		answer(District.Decide, election.Recount, "计票有疑问"),
		answer(District.Decide, procedure.Agree, "加签人的意见"),
		answer(District.Recount, election.Annul, "当选人有误"),
	}
	for n, want := range map[int]string{1: "", 3: "计票有疑问", 4: "当选人有误"} {
		s, err := Fold(events[:n])
		require.NoError(t, err)
		require.True(t, s.District)
		require.Equal(t, want, s.Reason)
	}
}
