package ops

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases/awaited"
	"gongzhi/internal/cases/damage"
	"gongzhi/internal/platform/each"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
)

func TestADamagedCaseKeepsOnlyItsOwnIncidents(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		incidentOf string
		cause      error
		want       State
	}{
		{"XW-001", damage.Of("XW-001", damage.ErrDerived), Open},
		{"XW-002", damage.Of("XW-001", damage.ErrDerived), Resolved},
		{"XW-002", errors.New("a cause that may hide other cases"), Open},
	} {
		finding := newItemFinding(awaited.Item{Cause: "a", Case: c.incidentOf, Stage: "review"})
		known := map[Kind][]Incident{Overdue: {{Kind: Overdue, State: Open, Finding: finding}}}
		var unread each.Error
		unread.Add("办件 XW-001", c.cause)
		s := Sweep{
			Detectors: []Detector{looking{Overdue, func() ([]Finding, error) { return nil, errors.Join(&unread) }}},
			Store:     &shelf{known: known, runs: map[Kind]Run{}},
			Now:       func(context.Context) (time.Time, error) { return nine, nil },
			Watch:     func() time.Time { return nine },
			Logger:    slog.New(slog.DiscardHandler),
		}

		require.NoError(t, s.Run(t.Context()))

		require.Equal(t, c.want, known[Overdue][0].State, c)
		require.Equal(t, damage.Is(c.cause), len(known[Sweeping]) == 0, c)
	}
}

// damagedCases are open cases that cannot be read. Their sample is empty.
type damagedCases struct {
	SuspectCases
	suspects, quiet []string
}

func (damagedCases) CasesAfter(context.Context, string, int) ([]string, error) { return nil, nil }
func (damagedCases) Suspect(context.Context, []string) error                   { return nil }
func (damagedCases) ClearSuspicion(context.Context, ...string) error           { return nil }
func (c damagedCases) Suspects(context.Context) ([]string, error)              { return c.suspects, nil }
func (c damagedCases) QuietCauses(context.Context, Kind) ([]string, error)     { return c.quiet, nil }

func (damagedCases) CheckCase(_ context.Context, number string) error {
	return damage.Of(number, errors.New("lost"))
}

func (damagedCases) CaseState(context.Context, string) (procedure.CaseState, error) {
	return procedure.Running, nil
}

func (damagedCases) CaseTitles(context.Context, []string) (map[string]string, error) { return nil, nil }

func TestClosedIncidentsLeaveRoomForOtherSuspects(t *testing.T) {
	t.Parallel()
	var cases damagedCases
	for i := range maxSuspects {
		cases.quiet = append(cases.quiet, fmt.Sprintf("XW-%03d", i))
	}
	cases.suspects = slices.Concat(cases.quiet, []string{"XW-999"})

	found, err := UnreadableDetector{Cases: cases, Last: new(atomic.Value)}.Detect(t.Context(), nine)

	require.NoError(t, err)
	require.ElementsMatch(t, cases.suspects, slicex.Map(found, func(f Finding) string { return f.Cause }))
}
