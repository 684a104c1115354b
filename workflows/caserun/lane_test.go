package caserun_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"go.temporal.io/sdk/workflow"

	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/workflows/caserun"
	"gongzhi/workflows/gate"
	wt "gongzhi/workflows/workflowtest"
)

// Chains side by side: each returns and takes back within its own lane.

var (
	inspector = wt.Person("郑七", "XW-DC", procedure.Supervision)
	governor  = wt.Person("冯八", "XW-ZFB", procedure.GovernmentOffice)

	leftFirst, leftLast   = wt.StageA, stageC
	rightFirst, rightLast = wt.TrialStage("d", supervisionSeat, procedure.Single),
		wt.TrialStage("e", wt.SuperiorSeat, procedure.Single)
)

// lanesOf are the rounds of either chain in the order they were entered: which of two lanes comes first is not fixed.
func lanesOf(c *wt.Harness) (left, right string) {
	for _, round := range strings.Fields(c.Path()) {
		if strings.ContainsAny(round, "ac") {
			left += round + " "
		} else {
			right += round + " "
		}
	}
	return strings.TrimSpace(left), strings.TrimSpace(right)
}

// sideBySide runs two chains at once.
func sideBySide(c caserun.Case) (procedure.Outcome, error) {
	var left, right procedure.Answer
	c.Together(
		func(c caserun.Case) { left = c.Chain(caserun.One(leftFirst), caserun.One(leftLast)) },
		func(c caserun.Case) { right = c.Chain(caserun.One(rightFirst), caserun.One(rightLast)) },
	)
	return c.Close(procedure.Completed, string(left+"、"+right))
}

func TestSideBySide_EachReturnsWithinItsOwn(t *testing.T) {
	c := wt.NewParallel(t)
	c.Say("2026-09-07 10:00", "a", wt.Office, procedure.Agree, "")
	c.Say("2026-09-07 11:00", "d", inspector, procedure.Agree, "")
	c.On("2026-09-08 10:00", "c", "", wt.Returning(wt.Meeting, "d", procedure.Rerun), "return.stage")
	c.On("2026-09-08 11:00", "c", "", wt.Returning(wt.Meeting, "a", procedure.Rerun), "")
	c.On("2026-09-08 12:00", "e", "", wt.Returning(governor, "a", procedure.Straight), "return.stage")
	c.On("2026-09-08 13:00", "e", "", wt.Returning(governor, "d", procedure.Straight), "")
	c.Say("2026-09-09 10:00", "d", inspector, procedure.AgreeIf, "")
	c.Say("2026-09-09 11:00", "a", wt.Office, procedure.Agree, "")
	c.Say("2026-09-10 10:00", "e", governor, procedure.AgreeIf, "")
	c.Say("2026-09-10 11:00", "c", wt.Meeting, procedure.Agree, "")

	o := c.Trial(sideBySide)

	require.Equal(t, "agree、agree_if", o.Result)
	left, right := lanesOf(c)
	require.Equal(t, "a1 c1 a2 c2", left)
	require.Equal(t, "d1 e1 d2 e2", right)
	require.Equal(t, []string{"a"}, c.OpenedAt("c", "")[0].Returns, "the record says where one can return to")
	require.Equal(t, []string{"d"}, c.OpenedAt("e", "")[0].Returns)
	require.Equal(t, []string{}, c.OpenedAt("d", "")[0].Returns, "nowhere, which is not the same as not said")
}

func TestSideBySide_EachTakesBackWithinItsOwn(t *testing.T) {
	c := wt.NewParallel(t)
	c.Say("2026-09-07 10:00", "a", wt.Office, procedure.Agree, "")
	c.Say("2026-09-07 11:00", "d", inspector, procedure.Agree, "") // e opens after c
	c.Again("2026-09-07 12:00", "a", "", 0, procedure.Command{Action: procedure.ActTakeBack, Actor: wt.Office}, "")
	c.Say("2026-09-07 13:00", "e", governor, procedure.Agree, "") // what runs beside it has not been asked again
	c.Say("2026-09-07 14:00", "a", wt.Office, procedure.AgreeIf, "")
	// nobody after him has acted
	c.Again("2026-09-07 15:00", "a", "", 1, procedure.Command{Action: procedure.ActTakeBack, Actor: wt.Office}, "")
	c.Again("2026-09-07 15:10", "d", "", 0, procedure.Command{
		Action: procedure.ActTakeBack,
		Actor:  inspector,
	}, "take_back.late")
	c.Say("2026-09-07 16:00", "a", wt.Office, procedure.Agree, "")
	c.Say("2026-09-07 17:00", "c", wt.Meeting, procedure.Agree, "")

	o := c.Trial(sideBySide)

	require.Equal(t, "agree、agree", o.Result)
	left, right := lanesOf(c)
	require.Equal(t, "a1 c1 a2 c2 a3 c3", left)
	require.Equal(t, "d1 e1", right)
}

// What an operator sends back ends what runs beside it in the same step, and nothing else.
func TestSideBySide_AnOperatorSendsBackOneOfThem(t *testing.T) {
	c := wt.NewParallel(t)
	c.Say("2026-09-07 10:00", "a", wt.Office, procedure.Agree, "")
	c.On("2026-09-07 11:00", "c", "", procedure.Command{
		Action:   procedure.ActSendBack,
		Actor:    wt.Ops,
		ReturnTo: "d",
		Mode:     procedure.Rerun,
	}, "return.stage")
	c.On("2026-09-07 12:00", "c", "", procedure.Command{
		Action:   procedure.ActSendBack,
		Actor:    wt.Ops,
		ReturnTo: "a",
		Mode:     procedure.Straight,
	}, "")
	c.Say("2026-09-07 13:00", "d", inspector, procedure.Agree, "")
	c.Say("2026-09-07 14:00", "e", governor, procedure.Agree, "")
	c.Say("2026-09-07 15:00", "a", wt.Office, procedure.Agree, "")
	c.Say("2026-09-07 16:00", "c", wt.Meeting, procedure.Agree, "")

	c.Trial(sideBySide)

	left, right := lanesOf(c)
	require.Equal(t, "a1 c1 a2 c2", left)
	require.Equal(t, "d1 e1", right)
}

// A chain within a step of another ends, and the one around it goes on as if it had not been.
func TestSideBySide_AChainWithinAStep(t *testing.T) {
	c := wt.NewParallel(t)
	c.Say("2026-09-07 10:00", "a", wt.Office, procedure.Agree, "")
	// the first of its own
	c.On("2026-09-07 11:00", "d", "", wt.Returning(inspector, "a", procedure.Rerun), "return.nowhere")
	c.Say("2026-09-07 12:00", "d", inspector, procedure.Agree, "")
	c.On("2026-09-07 13:00", "e", "", wt.Returning(governor, "d", procedure.Rerun), "")
	c.Say("2026-09-07 14:00", "d", inspector, procedure.Agree, "")
	c.Say("2026-09-07 15:00", "e", governor, procedure.Agree, "")
	c.On("2026-09-07 16:00", "c", "", wt.Returning(wt.Meeting, "a", procedure.Straight), "")
	c.Say("2026-09-07 17:00", "a", wt.Office, procedure.Agree, "")
	c.Say("2026-09-07 18:00", "c", wt.Meeting, procedure.Agree, "")

	c.Trial(func(c caserun.Case) (procedure.Outcome, error) {
		within := caserun.One(stageC).Before(func(c caserun.Case, _ bool) {
			if c.Rounds(stageC) == 0 {
				c.Chain(caserun.One(rightFirst), caserun.One(rightLast))
			}
		})
		return c.Close(procedure.Completed, string(c.Chain(caserun.One(wt.StageA), within)))
	})

	require.Equal(t, "a1 d1 e1 d2 e2 c1 a2 c2", c.Path())
}

// A case that opened such rounds before the gate has one name for both clocks in its record, and must keep it.
func TestSideBySide_EachSeriesHasItsOwnClockNameExceptInEarlierCases(t *testing.T) {
	t.Parallel()
	asking := func(series string) func(caserun.Case) {
		return func(c caserun.Case) { c.Decide(wt.StageA, caserun.InSeries(series)) }
	}

	trial := func(ctx workflow.Context, f procedure.Filing) (procedure.Outcome, error) {
		c := caserun.NewCase(ctx, procedure.Procedure{Kind: f.Kind}, f, caserun.Facts{Title: "试办"})
		c.Together(asking("0101"), asking("0102"))
		return c.Close(procedure.Completed, "办成")
	}
	for version, want := range map[workflow.Version]int{workflow.DefaultVersion: 1, 1: 2} {
		c := wt.New(t, wt.Monday)
		c.OnGetVersion(string(gate.ClockOfSeries), workflow.DefaultVersion, 1).Return(version)
		c.Order("2026-09-07 10:00", wt.Withdrawing(wt.Clerk), "")

		c.ExecuteWorkflow(trial, wt.SampleFiling())

		require.NoError(t, c.GetWorkflowError())
		names := slicex.Map(wt.All[procedure.Clocked](c, procedure.ClockStarted), func(k procedure.Clocked) string {
			return k.Clock
		})
		require.Len(t, names, 2)
		require.Len(t, slices.Compact(names), want, "version %d", version)
	}
}

func TestSideBySide_AStageIsNotEnteredIfTheCaseEndsWhileItsHoldersAreLookedUp(t *testing.T) {
	c := wt.NewParallel(t)

	c.Trial(func(c caserun.Case) (procedure.Outcome, error) {
		c.Together(
			func(c caserun.Case) { c.Decide(wt.StageA) },
			func(c caserun.Case) { c.End(procedure.Outcome{State: procedure.Terminated}, wt.Ops) })
		return c.Close(procedure.Completed, "办成")
	})

	require.Empty(t, c.Path())
	require.Zero(t, c.Count(procedure.TaskOpened))
}
