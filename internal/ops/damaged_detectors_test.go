package ops

import (
	"context"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/cases/damage"
	"gongzhi/internal/platform/each"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// partlyDamaged has a readable case "good", and a case "bad" whose tasks, notices and returns cannot be read.
type partlyDamaged struct{ Displays }

func (partlyDamaged) damage() error {
	return &each.Error{Items: []each.Failure{{Name: "办件 bad", Cause: damage.Of("bad", damage.ErrDerived)}}}
}

func (p partlyDamaged) FailedChildTasks(context.Context) ([]record.Task, error) {
	return []record.Task{{Case: "good"}}, p.damage()
}

func (p partlyDamaged) Circles(context.Context, int) ([]Circle, error) {
	return []Circle{{Case: "good"}}, p.damage()
}

func (p partlyDamaged) OpenDisplays(context.Context) ([]Shown, error) { return nil, p.damage() }

func (partlyDamaged) CaseNotices(context.Context, string) ([]record.Notice, error) { return nil, nil }

func (p partlyDamaged) Begun(context.Context, procedure.Kind, []string) ([]Begun, error) {
	return []Begun{{Case: "bad"}, {Case: "good"}}, p.damage()
}

func (partlyDamaged) Calendar(context.Context, string) (*calendar.Calendar, error) {
	return new(calendar.Calendar), nil
}

func (partlyDamaged) CaseTitles(context.Context, []string) (map[string]string, error) {
	return map[string]string{}, nil
}

func TestDetectorsSkipOnlyTheDamagedCase(t *testing.T) {
	t.Parallel()
	noStages := func(procedure.Kind, string) (s procedure.Stage, ok bool) { return s, false }
	procedures := func() []procedure.Procedure {
		return []procedure.Procedure{{Displays: []procedure.Display{{What: "list"}}}}
	}

	for _, d := range []Detector{
		ChildDetector{Tasks: partlyDamaged{}},
		CirclingDetector{Cases: partlyDamaged{}, Stages: noStages},
		ClockDetector{Displays: partlyDamaged{}, Procedures: procedures},
	} {
		found, err := d.Detect(t.Context(), morning)
		require.Error(t, err, d.Kind())
		require.NoError(t, skipUnreadable(damage.WithNotes(t.Context()), err), d.Kind())
		require.Len(t, found, 1, d.Kind())
		require.Equal(t, "good", found[0].Cases[0].Number)
	}
}
