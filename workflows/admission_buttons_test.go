package workflows

import (
	"slices"
	"testing"

	"gongzhi/procedure"
)

// helped is a story in which people do what the others leave out.
func helped() script {
	of := func(unit string, cmd procedure.Command) func(*harness) []procedure.Command {
		return func(c *harness) []procedure.Command {
			cmd.Task = c.task("joint-review", unit).Task
			return []procedure.Command{cmd}
		}
	}
	finance := member("XW-CZJ")
	others := slices.DeleteFunc(slices.Clone(members), func(u string) bool { return u == finance.Unit })
	return script{name: "helped", start: monday, filing: two(unchanged), state: procedure.Rejected, scenes: []scene{
		does("2026-09-07 10:00", "", pausing("hearing")),
		says("2026-09-07 11:00", "formal-review", procedure.Supplement, office), // now the procedure holds the clock too
		says("2026-09-07 12:00", "correction", procedure.Submit, clerk),
		does("2026-09-07 13:00", "", resuming),
		says("2026-09-07 14:00", "formal-review", procedure.Accept, office),
		does("2026-09-07 15:00", "street-hearing", procedure.Command{Action: procedure.ActUrge, Actor: clerk}),
		does("2026-09-07 17:30", "street-hearing", procedure.Command{Action: procedure.ActUrge, Actor: clerk}),
		does("2026-09-07 18:00", "street-hearing", procedure.Command{Action: procedure.ActEscalate, Actor: operator}),
		does("2026-09-08 09:00", "street-hearing", procedure.Command{Action: procedure.ActExtend, Actor: operator, Days: 1}),
		does("2026-09-08 10:00", "", suspending),
		does("2026-09-08 11:00", "", continuing),
		says("2026-09-08 12:00", "street-hearing", procedure.Agree, actors(street, streets...)...),
		says("2026-09-08 13:00", "community-hearing", procedure.Agree, director("0101"), director("0102")),
		{at: "2026-09-09 10:00", acts: of(finance.Unit, handing(procedure.ActAddAfter, finance, named(third)))},
		says("2026-09-09 11:00", "joint-review", procedure.Agree, finance), // he can still do without the signer after him
		says("2026-09-09 12:00", "joint-review", procedure.Agree, actors(member, others...)...),
		{at: "2026-09-09 13:00", acts: of(third.Unit, agreeing(third))},
		does("2026-09-10 10:00", "decision", procedure.Command{Action: procedure.ActSendBack, Actor: operator, ReturnTo: "joint-review", Mode: procedure.Straight}),
		says("2026-09-11 10:00", "joint-review", procedure.Object, finance),
		says("2026-09-11 11:00", "decision", procedure.Object, meeting),
	}}
}

func TestButtonsAndCasesAgree(t *testing.T) {
	t.Parallel()
	admissionFamily.checkButtons(t, helped())
}
