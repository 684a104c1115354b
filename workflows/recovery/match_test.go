package recovery

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
)

func TestMatches(t *testing.T) {
	t.Parallel()
	const recorded = `{"task":"a.4","title":"形式审查","holder":{"unit":"0101","unit_name":"槐荫社区"},"day":"2026-09-10","returns":["x"]}`
	for emitted, want := range map[string]bool{
		recorded: true,
		`{"task":"a.4","title":"审查","holder":{"unit":"0101","unit_name":"新名"},"day":"2026-09-10","returns":["x"]}`: true,
		`{"task":"a.4","holder":{"unit":"0101"},"day":"2026-09-10","returns":["x"],"sign":"any"}`:                  true,
		`{"task":"a.5","holder":{"unit":"0101"},"day":"2026-09-10","returns":["x"]}`:                               false,
		`{"task":"a.4","holder":{"unit":"0102"},"day":"2026-09-10","returns":["x"]}`:                               false,
		`{"task":"a.4","holder":{"unit":"0101"},"day":"2026-09-11","returns":["x"]}`:                               false,
		`{"task":"a.4","holder":{"unit":"0101"},"day":"2026-09-10","returns":["x","y"]}`:                           false,
		`{"task":"a.4","holder":{"unit":"0101"},"day":"2026-09-10","returns":["x"],"recused":{}}`:                  false,
		`{"task":"a.4","day":"2026-09-10","returns":["x"]}`:                                                        false,
	} {
		event := func(data string) procedure.Event {
			return procedure.Event{Type: procedure.TaskOpened, Data: json.RawMessage(data)}
		}
		require.Equal(t, want, eventsMatch(event(recorded), event(emitted)), emitted)
	}

	e := procedure.Event{Type: procedure.TaskRead, Command: "c", Actor: procedure.Actor{User: "u"}}
	require.True(t, eventsMatch(e, e))
	for _, other := range []procedure.Event{
		{Type: procedure.TaskUrged, Command: "c", Actor: e.Actor},
		{Type: e.Type, Actor: e.Actor},
		{Type: e.Type, Command: "c"},
	} {
		require.False(t, eventsMatch(e, other), other)
	}
}

func TestAnEarlierDayMatchesWithoutItsReason(t *testing.T) {
	t.Parallel()
	for _, kind := range []procedure.EventType{procedure.TaskAnswered, procedure.CorrectionProposed} {
		event := func(happened string) procedure.Event {
			return procedure.Event{Type: kind, Data: json.RawMessage(`{"task":"a.4","happened":` + happened + `}`)}
		}
		recorded := event(`{"day":"2026-09-10","reason":"经办人外出"}`)
		require.True(t, eventsMatch(recorded, event(`{"day":"2026-09-10"}`)), kind)
		require.False(t, eventsMatch(recorded, event(`{"day":"2026-09-11"}`)), kind)
	}
}

func TestAnEarlierDayMatchesWhateverItsStageAsks(t *testing.T) {
	t.Parallel()
	proposal := func(task string, fields ...string) procedure.Event {
		data, err := json.Marshal(procedure.Proposal{
			CorrectedFields: procedure.CorrectedFields{Fields: fields},
			Task:            task,
		})
		require.NoError(t, err)
		return procedure.Event{Type: procedure.CorrectionProposed, Data: data}
	}

	require.True(t, eventsMatch(proposal("a.4", "final"), proposal("a.4", "final", "own_contract")))
	require.False(t, eventsMatch(proposal("a.4", "final"), proposal("a.5", "final")))
	require.False(t, eventsMatch(proposal("", "final"), proposal("", "amount")), "a correction of other fields")
}

func TestATaskMatchesWhateverDayItsAnswerMayName(t *testing.T) {
	t.Parallel()
	opened := func(reached string) procedure.Event {
		data := `{"task":"a.4","reached":"` + reached + `"}`
		return procedure.Event{Type: procedure.TaskOpened, Data: json.RawMessage(data)}
	}
	require.True(t, eventsMatch(opened("2026-11-03"), opened("2026-11-02")))
}
