package workflows

import (
	"encoding/json"
	"errors"
	"log/slog"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"go.temporal.io/sdk/converter"
	"go.temporal.io/sdk/log"
	"go.temporal.io/sdk/testsuite"
	"go.temporal.io/sdk/worker"
	"go.temporal.io/sdk/workflow"

	"gongzhi/calendar"
	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/procedure/flow"
	"gongzhi/workflows/caserun"
	"gongzhi/workflows/gate"
	"gongzhi/workflows/interpreter"
)

// recordedMoves returns the journal that came with the events since the last checkpoint, its filing, and those events.
func (c *harness) recordedMoves(f procedure.Filing) (procedure.Filing, []caserun.Move, []procedure.Event) {
	var moves []caserun.Move
	events := c.events
	for i, e := range c.events {
		if e.Inputs == nil {
			continue
		}
		var more []caserun.Move
		c.must(json.Unmarshal(e.Inputs.Moves, &more))
		if len(more) > 0 && more[0].Begin {
			moves = nil
			events = c.events[i:]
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

func replayMoves(wf caserun.Func, f procedure.Filing, moves []caserun.Move) (out caserun.Replayed, err error) {
	var s testsuite.WorkflowTestSuite
	s.SetLogger(log.NewStructuredLogger(slog.New(slog.DiscardHandler)))
	env := s.NewTestWorkflowEnvironment()
	env.SetWorkflowRunTimeout(0)
	env.SetTestTimeout(patience)
	env.SetWorkerOptions(worker.Options{DeadlockDetectionTimeout: patience})
	env.ExecuteWorkflow(func(ctx workflow.Context) error {
		out, err = caserun.Replay(ctx, wf, f, moves, time.Time{})
		return nil
	})
	return out, errors.Join(err, env.GetWorkflowError())
}

// requireReplay checks that the journal of a case gives its record again, to the last byte.
func (c *harness) requireReplay(wf caserun.Func, f procedure.Filing) {
	c.t.Helper()
	f, moves, recorded := c.recordedMoves(f)
	replayed, err := replayMoves(wf, f, moves)
	c.must(err)
	require.Len(c.t, replayed.Events, len(recorded))
	for i, e := range recorded {
		if again := replayed.Events[i]; e.Type != procedure.CaseStarted && e.Sum() != again.Sum() {
			require.Failf(c.t, "the replay differs", "event %d: %s %s\nreplayed: %s %s", e.Seq, e.Type, e.Data, again.Type, again.Data)
		}
	}
}

// restarting is Journalled within one test environment, which starts no new runs itself.
func (c *harness) restarting(wf caserun.Func) caserun.Func {
	return func(ctx workflow.Context, f procedure.Filing) (procedure.Outcome, error) {
		outcome, err := caserun.Journalled(wf)(ctx, f)
		for next := new(workflow.ContinueAsNewError); errors.As(err, &next); {
			var filing procedure.Filing
			var head int64
			var script []byte
			c.must(converter.GetDefaultDataConverter().FromPayloads(next.Input, &filing, &head, &script))
			c.runs = append(c.runs, next.Input.Size())
			outcome, err = caserun.Recovered(func(procedure.Filing) caserun.Func { return wf })(ctx, filing, head, script)
		}
		return outcome, err
	}
}

func (c *harness) checkpoints() int {
	n := 0
	for _, e := range c.events {
		if e.Inputs != nil && e.Inputs.Checkpoint != nil {
			n++
		}
	}
	return n
}

func TestJournal_ANewRunAtEveryStepChangesNothing(t *testing.T) {
	t.Parallel()
	for _, s := range flowScripts() {
		if s.name == "flow-call" {
			continue
		}
		t.Run(s.name, func(t *testing.T) {
			t.Parallel()
			flowFamily.performInManyRuns(t, s)
		})
	}
}

// monthly has each community report, and the street accept, in each of some months.
func monthly(months int) *flow.Definition {
	stage := func(name string, who flow.Who) flow.Line {
		return flow.Line{Name: name, Ask: &flow.Stage{Title: name, Who: who, Basis: ownBasis, Answers: []flow.Answer{{Answer: procedure.Agree, Label: "好"}}}}
	}
	d := flow.Template("simple")
	d.Form = []flow.Field{{Name: "places", Title: "社区", Type: procedure.FieldUnits}}
	every := &flow.Every{Period: flow.Period{N: 1, Unit: calendar.Month}, Times: months, Basis: ownBasis, Do: []flow.Line{
		stage("report", flow.Who{Role: procedure.CommunityDirector, At: flow.Unit}),
	}}
	d.Order = []flow.Line{
		{Name: "all", Each: &flow.Each{Of: "places", Do: []flow.Line{{Name: "months", Every: every}}}},
		{End: &flow.End{State: procedure.Completed, Text: "已报"}},
	}
	return d
}

// What a repeating case passes on does not grow with its past, also while one community is a month behind.
func TestJournal_ACheckpointDoesNotGrow(t *testing.T) {
	c := trialHarness(t)
	const months = 12
	f := flowFiling(monthly(months), street("XW-01"), flow.Values{unitsValue("places", "0101", "0102")})
	c.SetContinueAsNewSuggested(true)
	for n := 1; n <= months+1; n++ {
		moment := at(monday).AddDate(0, n, 3).Format("2006-01-02 15:04")
		if n <= months {
			c.say(moment, "report", director("0101"), procedure.Agree, "")
		}
		if n > 1 {
			c.say(moment, "report", director("0102"), procedure.Agree, "")
		}
	}

	require.Equal(t, procedure.Completed, c.play(interpreter.Flow, f).State)

	require.Equal(t, 2*months, c.count(procedure.TaskAnswered))
	require.Equal(t, 2*months, c.count(procedure.TaskOpened))
	early := slices.Max(c.runs[:len(c.runs)/3])
	require.Less(t, slices.Max(c.runs), early+early/4)
}

// A run of an earlier release has no journal. A defined procedure gets one with its first checkpoint.
func TestJournal_AnEarlierRunChangesOver(t *testing.T) {
	c := trialHarness(t)
	f := flowFiling(monthly(2), street("XW-01"), flow.Values{unitsValue("places", "0101", "0102")})
	c.say("2026-10-09 10:00", "report", director("0101"), procedure.Agree, "")
	c.at("2026-10-09 10:30", func() { c.SetContinueAsNewSuggested(true) })
	c.ExecuteWorkflow(interpreter.Flow, f)
	var next *workflow.ContinueAsNewError
	require.ErrorAs(t, c.GetWorkflowError(), &next)
	c.must(converter.GetDefaultDataConverter().FromPayloads(next.Input, &f))
	require.Equal(t, c.head(), f.Resume.Seq)

	second := newHarness(t, "2026-10-09 11:00")
	second.events, second.n = c.events, 1000
	second.say("2026-10-10 10:00", "report", director("0102"), procedure.Agree, "")
	second.say("2026-11-10 10:00", "report", director("0101"), procedure.Agree, "")
	second.say("2026-11-10 11:00", "report", director("0102"), procedure.Agree, "")

	require.Equal(t, procedure.Completed, second.play(interpreter.Flow, f).State)
	require.Equal(t, 4, second.count(procedure.TaskOpened))
	require.Equal(t, 4, second.count(procedure.WaitClosed))
	require.Equal(t, 1, second.checkpoints())
}

// A change that is made after a move was recorded does not apply to that move.
func TestJournal_KeepsTheCodePathsThatItTook(t *testing.T) {
	release := func(changes ...string) caserun.Func {
		return func(ctx workflow.Context, f procedure.Filing) (procedure.Outcome, error) {
			c := caserun.NewCase(ctx, procedure.Procedure{Kind: "trial"}, f, caserun.Facts{Title: "试办"})
			taken := slices.DeleteFunc(slices.Clone(changes), func(change string) bool { return !c.UsesNewPath(gate.ID(change)) })
			return c.Close(procedure.Completed, strings.Join(taken, " "))
		}
	}
	c := trialHarness(t)
	require.Equal(t, "first", c.play(release("first"), e6()).Result)

	f, moves, _ := c.recordedMoves(e6())
	replayed, err := replayMoves(release("first", "second"), f, moves)

	require.NoError(t, err)
	require.Equal(t, "first", payload[procedure.Closed](firstOf(replayed.Events, procedure.CaseClosed)).Outcome.Result)
}

// A decision is read from the journal, so the rule that made it can change.
func TestJournal_KeepsADecision(t *testing.T) {
	release := func(rule string) caserun.Func {
		return func(ctx workflow.Context, f procedure.Filing) (procedure.Outcome, error) {
			c := caserun.NewCase(ctx, procedure.Procedure{Kind: "trial"}, f, caserun.Facts{Title: "试办"})
			var result string
			c.Fail(caserun.Control{Case: c}.ComputeOnce(func() any { return rule }, &result))
			return c.Close(procedure.Completed, result)
		}
	}
	c := trialHarness(t)
	require.Equal(t, "first", c.play(release("first"), e6()).Result)

	c.requireReplay(release("second"), e6())
}

// A new run whose code makes more of the journal than was recorded must not append that to the record.
func TestJournal_ANewRunThatDiffersWaitsForOtherCode(t *testing.T) {
	c := trialHarness(t)
	script, err := caserun.Script{Journal: true, Exact: true, Moves: []caserun.Move{{At: at(monday), Begin: true}}}.Encode()
	require.NoError(t, err)
	closing := func(ctx workflow.Context, f procedure.Filing) (procedure.Outcome, error) {
		return caserun.NewCase(ctx, procedure.Procedure{Kind: "trial"}, f, caserun.Facts{}).Close(procedure.Completed, "")
	}

	c.ExecuteWorkflow(caserun.Recovered(func(procedure.Filing) caserun.Func { return closing }), e6(), int64(1), script)

	require.ErrorContains(t, c.GetWorkflowError(), "leads to event 2, not 1")
	require.Empty(t, c.events)
}

func TestJournal_AnEarlierRunWithManyLanesChangesOverAtOnce(t *testing.T) {
	c := trialHarness(t)
	c.OnGetVersion(string(gate.Journal), workflow.DefaultVersion, 1).Return(workflow.DefaultVersion)
	units := []string{"01", "02", "03", "04", "05", "06", "07", "08", "09"}

	c.ExecuteWorkflow(caserun.Journalled(interpreter.Flow), flowFiling(monthly(2), street("XW-01"), flow.Values{unitsValue("places", units...)}))

	require.True(t, workflow.IsContinueAsNewError(c.GetWorkflowError()))
	require.Equal(t, len(units), c.count(procedure.WaitOpened))
	require.Zero(t, c.count(procedure.WaitClosed))
}

func TestJournal_ManyLanesGetARunWithALongerTimeout(t *testing.T) {
	c := trialHarness(t)
	var units []string
	for n := range 30 {
		units = append(units, strconv.Itoa(n))
	}

	c.ExecuteWorkflow(caserun.Journalled(interpreter.Flow), flowFiling(monthly(2), street("XW-01"), flow.Values{unitsValue("places", units...)}))

	var next *workflow.ContinueAsNewError
	require.ErrorAs(t, c.GetWorkflowError(), &next)
	require.Equal(t, record.LongTaskTimeout, next.WorkflowTaskTimeout)
}
