package caserun_test

import (
	"testing"

	"github.com/stretchr/testify/require"
	"go.temporal.io/sdk/workflow"

	"gongzhi/internal/procedure"
	"gongzhi/workflows/caserun"
	wt "gongzhi/workflows/workflowtest"
)

// A case of an earlier version is never asked a stage that a later version has added.
func TestAbsentIn_AnEarlierCasePassesOverTheStage(t *testing.T) {
	t.Parallel()
	const noAudit procedure.Difference = "no audit"
	review := wt.TrialStage("review", wt.OfficeSeat, procedure.Single)
	audit := wt.TrialStage("audit", wt.OfficeSeat, procedure.Single)
	audit.AbsentIn = noAudit
	earlier := procedure.Procedure{Kind: "trial", Differences: procedure.Differences{noAudit}}

	for name, ask := range map[string]func(caserun.Case) procedure.Answer{
		"Decide": func(c caserun.Case) procedure.Answer { return c.Decide(audit) + c.Decide(review) },
		"first in a chain": func(c caserun.Case) procedure.Answer {
			return c.Chain(caserun.One(audit), caserun.One(review))
		},
		"last in a chain": func(c caserun.Case) procedure.Answer {
			return c.Chain(caserun.One(review), caserun.One(audit))
		},
		"alone in a chain": func(c caserun.Case) procedure.Answer {
			return c.Chain(caserun.One(audit)) + c.Decide(review)
		},
		"beside another": func(c caserun.Case) procedure.Answer { return c.Chain(caserun.Side(review, audit)) },
	} {
		t.Run(name, func(t *testing.T) {
			c := wt.NewParallel(t)
			c.Say("2026-09-07 10:00", "review", wt.Office, procedure.Agree, "")

			outcome := c.Play(func(ctx workflow.Context, f procedure.Filing) (procedure.Outcome, error) {
				opened := caserun.NewCase(ctx, earlier, f, caserun.Facts{Title: "试办"})
				return opened.Close(procedure.Completed, string(ask(opened)))
			}, wt.SampleFiling())

			require.Equal(t, string(procedure.Agree), outcome.Result)
			require.Contains(t, c.Transcript(), "开启 review")
			require.NotContains(t, c.Transcript(), "开启 audit")
		})
	}
}

// A stage that a later version has put beside the review does not keep an earlier case from taking the review back.
func TestAbsentIn_AnEarlierCaseCanStillTakeBackTheStageBesideIt(t *testing.T) {
	const noAudit procedure.Difference = "no audit"
	review := wt.TrialStage("review", wt.OfficeSeat, procedure.Single)
	approval := wt.TrialStage("approval", wt.OfficeSeat, procedure.Single)
	audit := wt.TrialStage("audit", wt.OfficeSeat, procedure.Single)
	audit.AbsentIn = noAudit
	earlier := procedure.Procedure{Kind: "trial", Differences: procedure.Differences{noAudit}}

	c := wt.NewParallel(t)
	c.Say("2026-09-07 10:00", "review", wt.Office, procedure.Agree, "")
	c.Again("2026-09-07 11:00", "review", "", 0, procedure.Command{Action: procedure.ActTakeBack, Actor: wt.Office}, "")
	c.Say("2026-09-07 12:00", "review", wt.Office, procedure.Agree, "")
	c.Say("2026-09-07 13:00", "approval", wt.Office, procedure.Agree, "")
	c.Play(func(ctx workflow.Context, f procedure.Filing) (procedure.Outcome, error) {
		opened := caserun.NewCase(ctx, earlier, f, caserun.Facts{Title: "试办"})
		answer := opened.Chain(caserun.Side(review, audit), caserun.One(approval))
		return opened.Close(procedure.Completed, string(answer))
	}, wt.SampleFiling())

	require.Contains(t, c.Transcript(), "开启 review#2")
}
