package memengine

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"go.temporal.io/sdk/workflow"
	"golang.org/x/sync/errgroup"
)

var begin = time.Date(2026, time.March, 2, 9, 0, 0, 0, time.UTC)

type log struct {
	lines    []string
	failures int
}

func (l *log) Note(_ context.Context, line string) error {
	if l.failures > 0 {
		l.failures--
		return errors.New("planted")
	}
	l.lines = append(l.lines, line)
	return nil
}

// sleeper sleeps, notes its name with the time, and continues as new while it has more to sleep.
func sleeper(ctx workflow.Context, name string, hours []int) error {
	if err := workflow.Sleep(ctx, time.Duration(hours[0])*time.Hour); err != nil {
		return err
	}
	ctx = workflow.WithStartToCloseTimeout(ctx, time.Minute)
	err := workflow.ExecuteActivity(ctx, "Note", name+workflow.Now(ctx).UTC().Format(" 2 15:04")).Get(ctx, nil)
	if err != nil || len(hours) == 1 {
		return err
	}
	return workflow.NewContinueAsNewError(ctx, "sleeper", name, hours[1:])
}

func newEngine(t *testing.T, l *log) *Engine {
	t.Helper()
	e := New(begin, map[string]any{"sleeper": sleeper})
	e.Register(l)
	t.Cleanup(e.Close)
	return e
}

func TestTimersOfAllWorkflowsFireInOrder(t *testing.T) {
	t.Parallel()
	l := &log{}
	e := newEngine(t, l)
	e.start("a", sleeper, "a", []int{1, 3})
	e.start("b", sleeper, "b", []int{2, 8})
	require.Empty(t, l.lines, "time passes only when it is advanced")
	e.Advance(begin.Add(5 * time.Hour))
	require.Equal(t, []string{"a 2 10:00", "b 2 11:00", "a 2 13:00"}, l.lines)
	next, ok := e.NextTimer()
	require.True(t, ok)
	require.WithinDuration(t, begin.Add(10*time.Hour), next, time.Millisecond)
	require.Empty(t, e.Faults())
	require.Equal(t, []string{"a", "b"}, e.Changed())
}

func TestAFailingActivityIsReportedAndRetried(t *testing.T) {
	t.Parallel()
	l := &log{failures: 1}
	e := newEngine(t, l)
	e.start("a", sleeper, "a", []int{1})
	e.Advance(begin.Add(2 * time.Hour))
	faults := e.Faults()
	require.Len(t, faults, 1)
	require.Equal(t, "Note", faults[0].Activity)
	require.Empty(t, l.lines)
	e.Advance(begin.Add(2*time.Hour + retryInterval))
	require.Len(t, l.lines, 1)
}

func TestAPanicIsReported(t *testing.T) {
	t.Parallel()
	e := newEngine(t, &log{})
	require.ErrorContains(t, e.Run(func(workflow.Context) error { panic("planted") }), "planted")
	require.Len(t, e.Faults(), 1)
}

func TestOneCallersQueriesTakeTurns(t *testing.T) {
	t.Parallel()
	e := newEngine(t, &log{})
	e.start("a", func(ctx workflow.Context) error {
		if err := workflow.SetQueryHandler(ctx, "name", func() (string, error) { return "a", nil }); err != nil {
			return err
		}
		return workflow.Sleep(ctx, time.Hour)
	})

	ctx := AsOneCaller(t.Context())
	var queries errgroup.Group
	for range 200 {
		queries.Go(func() error {
			_, err := e.QueryWorkflow(ctx, "a", "", "name")
			return err
		})
	}

	require.NoError(t, queries.Wait())
}
