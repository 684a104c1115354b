package workflowtest

import (
	"encoding/json"
	"errors"
	"log/slog"
	"slices"
	"time"

	"github.com/stretchr/testify/require"
	"go.temporal.io/sdk/converter"
	"go.temporal.io/sdk/log"
	"go.temporal.io/sdk/testsuite"
	"go.temporal.io/sdk/worker"
	"go.temporal.io/sdk/workflow"

	"gongzhi/internal/procedure"
	"gongzhi/workflows/caserun"
)

// ReplayMoves runs a workflow on the moves of a journal.
func ReplayMoves(wf caserun.Func, f procedure.Filing, moves []caserun.Move) (out caserun.Replayed, err error) {
	var s testsuite.WorkflowTestSuite
	s.SetLogger(log.NewStructuredLogger(slog.New(slog.DiscardHandler)))
	env := s.NewTestWorkflowEnvironment()
	env.SetWorkflowRunTimeout(0)
	env.SetTestTimeout(DeadlockTimeout)
	env.SetWorkerOptions(worker.Options{DeadlockDetectionTimeout: DeadlockTimeout})
	env.ExecuteWorkflow(func(ctx workflow.Context) error {
		out, err = caserun.Replay(ctx, wf, f, moves, time.Time{})
		return nil
	})
	return out, errors.Join(err, env.GetWorkflowError())
}

// RecordedMoves returns the journal that came with the events since the last checkpoint, its filing, and those events.
func (c *Harness) RecordedMoves(f procedure.Filing) (procedure.Filing, []caserun.Move, []procedure.Event) {
	var moves []caserun.Move
	events := c.Events
	for i, e := range c.Events {
		if e.Inputs == nil {
			continue
		}
		var more []caserun.Move
		c.Must(json.Unmarshal(e.Inputs.Moves, &more))
		if len(more) > 0 && more[0].Begin {
			moves = nil
			events = c.Events[i:]
		}
		if saved := e.Inputs.Checkpoint; saved != nil {
			text := f.Text
			f = *saved
			f.Text = text
		}
		moves = append(moves, more...)
	}

	for i, m := range moves {
		if m.CommandID != "" {
			n := slices.IndexFunc(c.commands, func(cmd procedure.Command) bool { return cmd.ID == m.CommandID })
			moves[i].Command = &c.commands[n]
		}
	}

	return f, moves, events
}

// RequireReplay checks that the journal of a case gives its record again, to the last byte.
func (c *Harness) RequireReplay(wf caserun.Func, f procedure.Filing) {
	c.T.Helper()
	f, moves, recorded := c.RecordedMoves(f)
	replayed, err := ReplayMoves(wf, f, moves)
	c.Must(err)
	require.Len(c.T, replayed.Events, len(recorded))
	for i, e := range recorded {
		if again := replayed.Events[i]; e.Type != procedure.CaseStarted && e.Sum() != again.Sum() {
			require.Failf(c.T, "the replay differs", "event %d: %s %s\nreplayed: %s %s",
				e.Seq, e.Type, e.Data, again.Type, again.Data)
		}
	}
}

// restarting is Journalled within one test environment, which starts no new runs itself.
func (c *Harness) restarting(wf caserun.Func) caserun.Func {
	return func(ctx workflow.Context, f procedure.Filing) (procedure.Outcome, error) {
		outcome, err := caserun.Journalled(wf)(ctx, f)
		for next := new(workflow.ContinueAsNewError); errors.As(err, &next); {
			var filing procedure.Filing
			var head int64
			var script []byte
			c.Must(converter.GetDefaultDataConverter().FromPayloads(next.Input, &filing, &head, &script))
			c.Runs = append(c.Runs, next.Input.Size())
			outcome, err = caserun.Recovered(func(procedure.Filing) caserun.Func { return wf })(ctx, filing,
				head, script)
		}
		return outcome, err
	}
}

func (c *Harness) Checkpoints() int {
	n := 0
	for _, e := range c.Events {
		if e.Inputs != nil && e.Inputs.Checkpoint != nil {
			n++
		}
	}
	return n
}
