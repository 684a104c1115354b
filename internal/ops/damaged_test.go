package ops

import (
	"context"
	"errors"
	"log/slog"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/domain/awaited"
	"gongzhi/internal/domain/damage"
	"gongzhi/internal/platform/each"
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
