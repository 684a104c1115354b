package interpreter_test

import (
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"go.temporal.io/sdk/converter"
	"go.temporal.io/sdk/workflow"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/library"
	"gongzhi/internal/record"
	"gongzhi/workflows/caserun"
	"gongzhi/workflows/gate"
	"gongzhi/workflows/interpreter"
	wt "gongzhi/workflows/workflowtest"
)

func TestJournal_ANewRunAtEveryStepChangesNothing(t *testing.T) {
	t.Parallel()
	for _, s := range flowScripts() {
		if s.Name == "flow-call" {
			continue
		}
		t.Run(s.Name, func(t *testing.T) {
			t.Parallel()
			family.PerformInManyRuns(t, s)
		})
	}
}

// monthly has each community report, and the street accept, in each of some months.
func monthly(months int) *flow.Definition {
	stage := func(name string, who flow.Who) flow.Line {
		return flow.Line{
			Name: name,
			Ask: &flow.Stage{
				Title:   name,
				Who:     who,
				Basis:   ownBasis,
				Answers: []flow.Answer{{Answer: procedure.Agree, Label: "好"}},
			},
		}
	}

	d := library.Template("simple")
	d.Form = []flow.Field{{Name: "places", Title: "社区", Type: procedure.FieldUnits}}
	every := &flow.Every{
		Period: flow.Period{N: 1, Unit: calendar.Month},
		Times:  months,
		Basis:  ownBasis,
		Do: []flow.Line{
			stage("report", flow.Who{Role: procedure.CommunityDirector, At: flow.Unit}),
		},
	}

	d.Order = []flow.Line{
		{Name: "all", Each: &flow.Each{Of: "places", Do: []flow.Line{{Name: "months", Every: every}}}},
		{End: &flow.End{State: procedure.Completed, Text: "已报"}},
	}
	return d
}

// What a repeating case passes on does not grow with its past, also while one community is a month behind.
func TestJournal_ACheckpointDoesNotGrow(t *testing.T) {
	c := wt.NewParallel(t)
	const months = 12
	f := flowFiling(monthly(months), wt.Street("XW-01"), flow.Values{unitsValue("places", "0101", "0102")})
	c.SetContinueAsNewSuggested(true)
	for n := 1; n <= months+1; n++ {
		moment := wt.At(wt.Monday).AddDate(0, n, 3).Format("2006-01-02 15:04")
		if n <= months {
			c.Say(moment, "report", wt.Director("0101"), procedure.Agree, "")
		}
		if n > 1 {
			c.Say(moment, "report", wt.Director("0102"), procedure.Agree, "")
		}
	}

	require.Equal(t, procedure.Completed, c.Play(interpreter.Flow, f).State)

	require.Equal(t, 2*months, c.Count(procedure.TaskAnswered))
	require.Equal(t, 2*months, c.Count(procedure.TaskOpened))
	early := slices.Max(c.Runs[:len(c.Runs)/3])
	require.Less(t, slices.Max(c.Runs), early+early/4)
}

// A run of an earlier release has no journal. A defined procedure gets one with its first checkpoint.
func TestJournal_AnEarlierRunChangesOver(t *testing.T) {
	c := wt.NewParallel(t)
	f := flowFiling(monthly(2), wt.Street("XW-01"), flow.Values{unitsValue("places", "0101", "0102")})
	c.Say("2026-10-09 10:00", "report", wt.Director("0101"), procedure.Agree, "")
	c.At("2026-10-09 10:30", func() { c.SetContinueAsNewSuggested(true) })
	c.ExecuteWorkflow(interpreter.Flow, f)
	var next *workflow.ContinueAsNewError
	require.ErrorAs(t, c.GetWorkflowError(), &next)
	c.Must(converter.GetDefaultDataConverter().FromPayloads(next.Input, &f))
	require.Equal(t, c.Head(), f.Resume.Seq)

	second := wt.New(t, "2026-10-09 11:00")
	second.Events, second.Sent = c.Events, 1000
	second.Say("2026-10-10 10:00", "report", wt.Director("0102"), procedure.Agree, "")
	second.Say("2026-11-10 10:00", "report", wt.Director("0101"), procedure.Agree, "")
	second.Say("2026-11-10 11:00", "report", wt.Director("0102"), procedure.Agree, "")

	require.Equal(t, procedure.Completed, second.Play(interpreter.Flow, f).State)
	require.Equal(t, 4, second.Count(procedure.TaskOpened))
	require.Equal(t, 4, second.Count(procedure.WaitClosed))
	require.Equal(t, 1, second.Checkpoints())
}

// A change that is made after a move was recorded does not apply to that move.
func TestJournal_KeepsTheCodePathsThatItTook(t *testing.T) {
	release := func(changes ...string) caserun.Func {
		return func(ctx workflow.Context, f procedure.Filing) (procedure.Outcome, error) {
			c := caserun.NewCase(ctx, procedure.Procedure{Kind: "trial"}, f, caserun.Facts{Title: "试办"})
			taken := slices.DeleteFunc(slices.Clone(changes), func(change string) bool {
				return !c.UsesNewPath(gate.ID(change))
			})
			return c.Close(procedure.Completed, strings.Join(taken, " "))
		}
	}
	c := wt.NewParallel(t)
	require.Equal(t, "first", c.Play(release("first"), wt.SampleFiling()).Result)

	f, moves, _ := c.RecordedMoves(wt.SampleFiling())
	replayed, err := wt.ReplayMoves(release("first", "second"), f, moves)

	require.NoError(t, err)
	require.Equal(t, "first",
		wt.Payload[procedure.Closed](wt.FirstOf(replayed.Events, procedure.CaseClosed)).Outcome.Result)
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
	c := wt.NewParallel(t)
	require.Equal(t, "first", c.Play(release("first"), wt.SampleFiling()).Result)

	c.RequireReplay(release("second"), wt.SampleFiling())
}

// A new run whose code makes more of the journal than was recorded must not append that to the record.
func TestJournal_ANewRunThatDiffersWaitsForOtherCode(t *testing.T) {
	c := wt.NewParallel(t)
	script, err := caserun.Script{
		Journal: true,
		Exact:   true,
		Moves:   []caserun.Move{{At: wt.At(wt.Monday), Begin: true}},
	}.Encode()
	require.NoError(t, err)
	closing := func(ctx workflow.Context, f procedure.Filing) (procedure.Outcome, error) {
		return caserun.NewCase(ctx, procedure.Procedure{Kind: "trial"}, f, caserun.Facts{}).
			Close(procedure.Completed, "")
	}

	c.ExecuteWorkflow(caserun.Recovered(func(procedure.Filing) caserun.Func { return closing }), wt.SampleFiling(),
		int64(1), script)

	require.ErrorContains(t, c.GetWorkflowError(), "leads to event 2, not 1")
	require.Empty(t, c.Events)
}

func TestJournal_AnEarlierRunWithManyLanesChangesOverAtOnce(t *testing.T) {
	c := wt.NewParallel(t)
	c.OnGetVersion(string(gate.Journal), workflow.DefaultVersion, 1).Return(workflow.DefaultVersion)
	units := []string{"01", "02", "03", "04", "05", "06", "07", "08", "09"}

	c.ExecuteWorkflow(caserun.Journalled(interpreter.Flow),
		flowFiling(monthly(2), wt.Street("XW-01"), flow.Values{unitsValue("places", units...)}))

	require.True(t, workflow.IsContinueAsNewError(c.GetWorkflowError()))
	require.Equal(t, len(units), c.Count(procedure.WaitOpened))
	require.Zero(t, c.Count(procedure.WaitClosed))
}

func TestJournal_ManyLanesGetARunWithALongerTimeout(t *testing.T) {
	c := wt.NewParallel(t)
	var units []string
	for n := range 30 {
		units = append(units, strconv.Itoa(n))
	}

	c.ExecuteWorkflow(caserun.Journalled(interpreter.Flow),
		flowFiling(monthly(2), wt.Street("XW-01"), flow.Values{unitsValue("places", units...)}))

	var next *workflow.ContinueAsNewError
	require.ErrorAs(t, c.GetWorkflowError(), &next)
	require.Equal(t, record.LongTaskTimeout, next.WorkflowTaskTimeout)
}
