package procedure

import (
	"encoding/json"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

func TestHistoryFold(t *testing.T) {
	t.Parallel()
	event := func(kind EventType, payload any) Event { return NewEvent(kind, time.Time{}, SystemEngine, "", payload) }
	amended := event(TaskAnswered, Answered{Stage: "a", Answer: Submit, Amends: &Amends{}})
	amended.Fields = json.RawMessage(`{"v":2}`)
	events := []Event{
		event(CaseStarted, Started{Filing: Filing{Case: "X-1"}}),
		event(NoticePosted, Posted{What: "first"}),
		event(StageEntered, Entered{Stage: "a"}),
		amended,
		event(StageLeft, Left{Stage: "a", Answer: Submit}),
		event(NoticePosted, Posted{What: "second"}),
		event(StageLeft, Left{Stage: "b", Answer: Abandon}),
		event(StageLeft, Left{Stage: "c"}),
		event(ChildOpened, Child{Case: "X-2"}),
		event(StageEntered, Entered{Stage: "d"}),
	}
	var h History
	require.NoError(t, h.Fold(events, nil))
	require.Equal(t, "X-1", h.Pinned.Case)
	require.Nil(t, h.Notices[0].Form)
	require.Equal(t, amended.Fields, h.Notices[1].Form)
	require.Equal(t, []bool{true, false, false}, []bool{h.HasPassed("a"), h.HasPassed("b"), h.HasPassed("c")})
	require.Equal(t, []bool{false, true}, []bool{h.IsStageOpen("a"), h.IsStageOpen("d")})
	require.Equal(t, "X-2", h.Children[0].Case)
	require.Empty(t, h.Outcomes)

	var closed History
	require.NoError(t, closed.Fold(append(events, event(CaseClosed, Closed{})), nil))
	require.False(t, closed.IsStageOpen("d"))

	damaged := Event{Case: "X-1", Seq: 7, Type: StageLeft, Data: json.RawMessage(`{"stage":1}`)}
	require.ErrorContains(t, new(History).Fold([]Event{damaged}, nil), "event 7 of X-1")
}

func TestLastOpinionPassesOverAdvice(t *testing.T) {
	t.Parallel()
	answer := func(stage string, a Answer, note string) Event {
		e := NewEvent(TaskAnswered, time.Time{}, SystemEngine, "", Answered{Stage: stage, Answer: a})
		e.Note = note
		return e
	}

	s := Stage{Name: "notice", Options: []Option{{Answer: Publish}}}
	events := []Event{
		answer("notice", Publish, "first"),
		answer("notice", Publish, "second"),
		answer("notice", Agree, "advice"),
		answer("other", Publish, "other"),
	}

	var all, advice History
	require.NoError(t, all.Fold(events, nil))
	require.Equal(t, "second", all.LastOpinion(s))
	require.NoError(t, advice.Fold(events[2:], nil))
	require.Empty(t, advice.LastOpinion(s))
}
