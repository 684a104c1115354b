package caserun_test

import (
	"testing"

	"go.temporal.io/sdk/workflow"
	"pgregory.net/rapid"

	"gongzhi/internal/procedure"
	"gongzhi/test/need"
	"gongzhi/workflows/caserun"
	wt "gongzhi/workflows/workflowtest"
)

// Random officials do random things to a case. Whatever they do, the record stays in order. The seed is fixed;
// -rapid.seed=0 draws another, which a failure prints.

// everything is a chain of every way of signing on one running clock, with another chain and a single stage beside it.
func everything(ctx workflow.Context, f procedure.Filing) (procedure.Outcome, error) {
	c := caserun.NewCase(ctx, procedure.Procedure{
		Kind:   "trial",
		Pauses: procedure.AdmissionOffice,
	}, f, caserun.Facts{Title: "试办", Communities: wt.Communities})
	hearS := wt.TrialStage("hear-s", streetSeat, procedure.Collect)
	hearC := wt.TrialStage("hear-c", communitySeat, procedure.Collect)
	hearS.Silence, hearC.Silence = procedure.Noted, procedure.Noted
	b, last := stageB, stageC
	b.Clock, last.Clock = "whole", "whole"
	c.EarlyEnd().SetCleanup(procedure.Cleanup{Rows: []procedure.Registered{{Register: "项目清单", State: "已中止"}}})
	c.Deadlines().Watch(c.StartClock("whole", "总期限", tenDays, procedure.Basis{}), func(c caserun.Case) {
		c.CopyTo("逾期未办结，请督办", supervisionSeat, "")
		c.Decide(wt.TrialStage("pressed", wt.SuperiorSeat, procedure.Single))
	})
	var end procedure.Answer

	c.Together(
		func(c caserun.Case) {
			end = c.Chain(
				caserun.One(wt.StageA),
				caserun.Side(hearS, hearC),
				caserun.One(b),
				caserun.One(wt.TrialStage("turn", communitySeat, procedure.InTurn)),
				caserun.One(wt.TrialStage("any", memberSeat, procedure.Any)),
				caserun.One(last),
			)
		},
		func(c caserun.Case) {
			c.Chain(caserun.One(wt.TrialStage("left", supervisionSeat, procedure.Single)),
				caserun.One(wt.TrialStage("right", wt.SuperiorSeat, procedure.Single)))
		},
		func(c caserun.Case) { c.Decide(wt.TrialStage("beside", clerkSeat, procedure.Single)) },
	)

	return c.Close(procedure.Completed, string(end))
}

var communitySeat = procedure.Seat{Role: procedure.CommunityDirector, Where: procedure.AtCommunities}

func TestProperty_TheKitHolds(t *testing.T) {
	t.Parallel()
	need.Time(t)
	f := wt.SampleFiling()
	f.Kind = "trial"
	stages := []string{"a", "hear-s", "hear-c", "b", "turn", "any", "c", "left", "right", "nowhere"}
	rapid.Check(t, func(t *rapid.T) { wt.PlayRandomly(t, everything, f, stages) })
}
