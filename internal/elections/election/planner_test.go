package election

import (
	"encoding/json"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/elections/election/timetable"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

// record is that of an election that was filed on 23 September. done are pairs of a stage and the day on
// which it was answered.
func record(t *testing.T, f Form, figures map[string]int64, done ...string) []procedure.Event {
	t.Helper()
	form, err := json.Marshal(f)
	require.NoError(t, err)
	event := func(kind procedure.EventType, on string, payload any) procedure.Event {
		return procedure.NewEvent(kind, day(t, on).Start(), procedure.SystemEngine, "", payload)
	}

	events := []procedure.Event{
		event(procedure.CaseStarted, "2026-09-23", procedure.Started{Filing: procedure.Filing{Figures: figures}}),
	}
	for pair := range slices.Chunk(done, 2) {
		answered := event(procedure.TaskAnswered, pair[1], procedure.Answered{
			Stage:  pair[0],
			Amends: &procedure.Amends{},
		})
		answered.Fields = form
		events = append(events, answered, event(procedure.StageLeft, pair[1], procedure.Left{
			Stage:  pair[0],
			Answer: procedure.Submit,
		}))
	}

	return events
}

// An election that was filed before its residents met the candidates in a step of its own goes on without it.
func TestOldElectionsHaveNoCandidatesMeeting(t *testing.T) {
	t.Parallel()
	f := Form{Community: "0201", Term: 7, Day: day(t, "2026-11-22"), Chooser: Representatives}.InTodaysSteps()
	figures := pack(t).Values()
	met := func() bool {
		p, err := f.PlanFrom(calendar.Official(), record(t, f, figures), calendar.Date{}, day(t, "2026-09-23"))
		require.NoError(t, err)
		_, has := p.Step(Meeting.Name)
		return has
	}
	require.True(t, met())
	delete(figures, "plan_candidates_meeting")
	require.False(t, met())
}

// While people register, nobody is told to hurry with the first day of it.
func TestWhatPassesByItselfIsNotLate(t *testing.T) {
	t.Parallel()
	f := Form{Community: "0201", Term: 7, Day: day(t, "2026-11-22"), Chooser: Representatives}.InTodaysSteps()
	done := record(t, f, pack(t).Values(), "audit", "2026-10-08", "committee", "2026-10-13", "method", "2026-10-16")
	at := func(today string) []string {
		p, err := f.PlanFrom(calendar.Official(), done, calendar.Date{}, day(t, today))
		require.NoError(t, err)
		return found(p)
	}
	require.Empty(t, at("2026-10-28"))
	require.Equal(t, []string{"warn election.passed roll"}, at("2026-10-29"))
}

func TestOnlyThePlatformsLimitForTheNomineesCanBeWaived(t *testing.T) {
	t.Parallel()
	waived := timetable.Draft{Running: true, VetsLate: true}
	milestone := func(key string, tag rules.Confidence) (s timetable.Milestone) {
		s.Key, s.Basis.Tag = key, tag
		return s
	}
	require.True(t, waived.IsWaived(milestone(Nominees.Name, rules.Default)))
	require.False(t, waived.IsWaived(milestone(Nominees.Name, rules.TextRead)))
	require.False(t, waived.IsWaived(milestone(Final.Name, rules.Default)))
}
