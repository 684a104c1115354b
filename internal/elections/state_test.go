package elections

import (
	"encoding/json"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
)

func TestFold(t *testing.T) {
	t.Parallel()
	hour := func(n int) time.Time { return time.Date(2026, 11, 22, n, 0, 0, 0, time.UTC) }
	var events []procedure.Event
	add := func(kind procedure.EventType, payload any) {
		events = append(events, procedure.NewEvent(kind, hour(len(events)), procedure.SystemEngine, "", payload))
	}
	add(procedure.CaseStarted, procedure.Started{Title: "选举"})
	add(procedure.TaskAnswered, procedure.Answered{Stage: "final", Holder: procedure.Holder{Unit: "0101"}})
	add(procedure.StageLeft, procedure.Left{Stage: "final", Answer: procedure.Submit})
	add(procedure.BallotCounted, procedure.Counted{Ballot: 1})
	events[3].Fields = json.RawMessage(`{"women":["甲"]}`)
	add(procedure.TaskAnswered, procedure.Answered{Stage: "final", Holder: procedure.Holder{Unit: "01"}})
	add(procedure.StageLeft, procedure.Left{Stage: "final", Answer: procedure.Abandon})
	add(procedure.StageLeft, procedure.Left{Stage: "arrange", Answer: procedure.Submit})

	s, err := Fold(events)
	require.NoError(t, err)
	require.Equal(t, "选举", s.Title)
	require.Equal(t, []Confirmed{
		{Counted: procedure.Counted{Ballot: 1}, At: hour(3), Tally: &Tally{Women: []string{"甲"}}, Listed: hour(2)},
	}, s.Confirmed("final", "arrange"))
	require.Equal(t, hour(2), s.LastPassed("final"), "giving a stage up does not pass it")
	require.Equal(t, hour(6), s.LastPassed("final", "arrange"))
	require.Equal(t, "0101", s.DecidingUnit("final", procedure.Submit))
	require.Equal(t, Fact{At: hour(2)}, s.Fact("final", procedure.Submit, "以后"))
	require.Equal(t, Fact{WaitsFor: "以后"}, s.SinceCount().Fact("final", procedure.Submit, "以后"))

	add(procedure.StageEntered, procedure.Entered{Stage: "final"})
	s, err = Fold(events)
	require.NoError(t, err)
	require.Equal(t, Fact{WaitsFor: "以后"}, s.Fact("final", procedure.Submit, "以后"), "the stage is open again")

	add(procedure.CaseClosed, procedure.Closed{})
	s, err = Fold(events)
	require.NoError(t, err)
	require.Equal(t, Fact{WaitsFor: "以后"}, s.Fact("final", procedure.Submit, "以后"),
		"the end of the case does not finish the stage")
	require.True(t, s.IsAnyUnfinished("arrange", "final"))

	events[3].Fields = json.RawMessage(`{"women":1}`)
	_, err = Fold(events)
	require.Error(t, err)
}

func TestFoldReadsTheEffectOfVoidBoxes(t *testing.T) {
	t.Parallel()
	for fields, want := range map[string]VoidEffect{
		`{"incidents":["一站的票箱作废。","换了说法。"],"voided":"changes"}`: VoidChanges,
		`{"incidents":["一站的票箱作废。","作废的选票数足以改变结果。"]}`:            VoidMayChange, // of an earlier release
		`{"incidents":["一站已经重新投票。"]}`:                           "",
	} {
		e := procedure.NewEvent(procedure.BallotCounted, time.Time{}, procedure.SystemEngine, "",
			procedure.Counted{Ballot: 1})
		e.Fields = json.RawMessage(fields)
		s, err := Fold([]procedure.Event{e})
		require.NoError(t, err)
		require.Equal(t, want, s.LastCount().Tally.Voided, fields)
	}
}
