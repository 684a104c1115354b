package caserun_test

import (
	"go.temporal.io/sdk/workflow"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/workflows/caserun"
	wt "gongzhi/workflows/workflowtest"
)

// What the kit can do and no procedure of the catalogue does yet has a procedure of its own here: a history of it is
// kept too, so that the first case that runs on it survives the next release.

const trialKind procedure.Kind = "kit"

// dispatched gives a matter to a community and has another office look at it, each in a chain of its own, while the
// inspectors watch over the whole.
func dispatched(ctx workflow.Context, f procedure.Filing) (procedure.Outcome, error) {
	c := caserun.NewCase(ctx, procedure.Procedure{Kind: trialKind}, f, caserun.Facts{
		Title:       "路灯不亮",
		Communities: wt.Communities,
	})
	dispatch, sign := dispatching()
	dispatch.Within = &procedure.Span{Figure: "hearing", Unit: calendar.Hour}
	whole := c.StartClock("whole", "全程时限", *wt.FiveDays, procedure.Basis{})
	c.Deadlines().Watch(whole, func(c caserun.Case) {
		c.CopyTo("逾期未办结，请督办", supervisionSeat, "")
		c.Decide(wt.TrialStage("why", wt.SuperiorSeat, procedure.Single))
	})
	var handler procedure.Holder

	c.Together(
		func(c caserun.Case) {
			c.Chain(dispatchTo(dispatch, &handler), caserun.One(sign, caserun.To(&handler)))
		},
		func(c caserun.Case) { c.Chain(caserun.One(rightFirst), caserun.One(rightLast)) },
	)

	c.StopClock(whole)
	return c.Close(procedure.Completed, handler.UnitName+"已办理")
}

func trialScript() wt.Script {
	f := wt.SampleFiling()
	f.Kind = trialKind
	to := func(unit string) procedure.Command {
		return naming(unit, procedure.CommunityDirector, procedure.Community)
	}

	return wt.Script{
		Name:   string(trialKind),
		Start:  wt.Monday,
		Filing: f,
		State:  procedure.Completed,
		Scenes: []wt.Scene{
			wt.Does("2026-09-07 10:00", "dispatch", to("0101")),
			wt.Undoes("2026-09-07 11:00", "dispatch", wt.Office),
			wt.Says("2026-09-07 12:00", "d", procedure.Agree, inspector),
			wt.Does("2026-09-07 15:00", "dispatch", to("0102")),
			wt.Does("2026-09-08 10:00", "sign", wt.Returning(wt.Director("0102"), "dispatch", procedure.Rerun)),
			wt.Does("2026-09-08 11:00", "dispatch", to("0103")),
			wt.Does("2026-09-08 12:00", "e", wt.Returning(governor, "d", procedure.Straight)),
			wt.Says("2026-09-09 10:00", "d", procedure.AgreeIf, inspector),
			wt.Says("2026-09-15 10:00", "why", procedure.Agree, governor), // five working days have passed
			wt.Says("2026-09-16 10:00", "e", procedure.Agree, governor),
			wt.Says("2026-09-17 10:00", "sign", procedure.Agree, wt.Director("0103")),
		},
	}
}
