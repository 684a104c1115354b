package procedure

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

func TestLastOpinionPassesOverAdvice(t *testing.T) {
	t.Parallel()
	answer := func(stage string, a Answer, note string) Event {
		e := NewEvent(TaskAnswered, time.Time{}, SystemEngine, "", Answered{Stage: stage, Answer: a})
		e.Note = note
		return e
	}
	s := Stage{Name: "notice", Options: []Option{{Answer: Publish}}}
	events := []Event{answer("notice", Publish, "first"), answer("notice", Publish, "second"), answer("notice", Agree, "advice"), answer("other", Publish, "other")}
	require.Equal(t, "second", s.LastOpinion(events))
	require.Empty(t, s.LastOpinion(events[2:]))
}
