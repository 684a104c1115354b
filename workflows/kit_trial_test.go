package workflows

import (
	"go.temporal.io/sdk/workflow"

	"gongzhi/calendar"
	"gongzhi/procedure"
	"gongzhi/workflows/caserun"
)

// What the kit can do and no procedure of the catalogue does yet has a procedure of its own here: a history of it is kept too, so that
// the first case that runs on it survives the next release.

const trialKind procedure.Kind = "kit"

// dispatched gives a matter to a community and has another office look at it, each in a chain of its own, while the inspectors watch
// over the whole.
func dispatched(ctx workflow.Context, f procedure.Filing) (procedure.Outcome, error) {
	c := caserun.NewCase(ctx, procedure.Procedure{Kind: trialKind}, f, caserun.Facts{Title: "路灯不亮", Communities: communities})
	dispatch, sign := dispatching()
	dispatch.Within = &procedure.Span{Figure: "hearing", Unit: calendar.Hour}
	whole := c.Start("whole", "全程时限", *fiveDays, procedure.Basis{})
	c.Watch(whole, func(k caserun.Case) {
		k.CopyTo("逾期未办结，请督办", supervisionSeat, "")
		k.Decide(trialStage("why", superiorSeat, procedure.Single))
	})
	var handler procedure.Holder
	c.Together(
		func(k caserun.Case) {
			k.Chain(dispatchTo(dispatch, &handler), caserun.One(sign, caserun.To(&handler)))
		},
		func(k caserun.Case) { k.Chain(caserun.One(rightFirst), caserun.One(rightLast)) },
	)
	c.Stop(whole)
	return c.Close(procedure.Completed, handler.UnitName+"已办理")
}

func trialScript() script {
	f := e6()
	f.Kind = trialKind
	to := func(unit string) procedure.Command {
		return naming(unit, procedure.CommunityDirector, procedure.Community)
	}
	return script{name: string(trialKind), start: monday, filing: f, state: procedure.Completed, scenes: []scene{
		does("2026-09-07 10:00", "dispatch", to("0101")),
		undoes("2026-09-07 11:00", "dispatch", office),
		says("2026-09-07 12:00", "d", procedure.Agree, inspector),
		does("2026-09-07 15:00", "dispatch", to("0102")),
		does("2026-09-08 10:00", "sign", returning(director("0102"), "dispatch", procedure.Rerun)),
		does("2026-09-08 11:00", "dispatch", to("0103")),
		does("2026-09-08 12:00", "e", returning(governor, "d", procedure.Straight)),
		says("2026-09-09 10:00", "d", procedure.AgreeIf, inspector),
		says("2026-09-15 10:00", "why", procedure.Agree, governor), // five working days have passed
		says("2026-09-16 10:00", "e", procedure.Agree, governor),
		says("2026-09-17 10:00", "sign", procedure.Agree, director("0103")),
	}}
}
