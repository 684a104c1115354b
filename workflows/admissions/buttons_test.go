package admissions

import (
	"slices"
	"testing"

	"gongzhi/internal/procedure"
	wt "gongzhi/workflows/workflowtest"
)

// helped is a story in which people do what the others leave out.
func helped() wt.Script {
	of := func(unit string, cmd procedure.Command) func(*wt.Harness) []procedure.Command {
		return func(c *wt.Harness) []procedure.Command {
			cmd.Task = c.Task("joint-review", unit).Task
			return []procedure.Command{cmd}
		}
	}

	finance := wt.Member("XW-CZJ")
	others := slices.DeleteFunc(slices.Clone(wt.Members), func(u string) bool { return u == finance.Unit })
	return wt.Script{
		Name:   "helped",
		Start:  wt.Monday,
		Filing: two(unchanged),
		State:  procedure.Rejected,
		Scenes: []wt.Scene{
			wt.Does("2026-09-07 10:00", "", wt.Pausing("hearing")),
			// now the procedure holds the clock too
			wt.Says("2026-09-07 11:00", "formal-review", procedure.Supplement, wt.Office),
			wt.Says("2026-09-07 12:00", "correction", procedure.Submit, wt.Clerk),
			wt.Does("2026-09-07 13:00", "", wt.Resuming),
			wt.Says("2026-09-07 14:00", "formal-review", procedure.Accept, wt.Office),
			wt.Does("2026-09-07 15:00", "street-hearing", procedure.Command{
				Action: procedure.ActUrge,
				Actor:  wt.Clerk,
			}),
			wt.Does("2026-09-07 17:30", "street-hearing", procedure.Command{
				Action: procedure.ActUrge,
				Actor:  wt.Clerk,
			}),
			wt.Does("2026-09-07 18:00", "street-hearing", procedure.Command{
				Action: procedure.ActEscalate,
				Actor:  wt.Operator,
			}),
			wt.Does("2026-09-08 09:00", "street-hearing", procedure.Command{
				Action: procedure.ActExtend,
				Actor:  wt.Operator,
				Days:   1,
			}),
			wt.Does("2026-09-08 10:00", "", wt.Suspending),
			wt.Does("2026-09-08 11:00", "", wt.Continuing),
			wt.Says("2026-09-08 12:00", "street-hearing", procedure.Agree, wt.Actors(wt.Street, wt.Streets...)...),
			wt.Says("2026-09-08 13:00", "community-hearing", procedure.Agree, wt.Director("0101"), wt.Director("0102")),
			{
				At:   "2026-09-09 10:00",
				Acts: of(finance.Unit, wt.Handing(procedure.ActAddAfter, finance, wt.Named(wt.Third))),
			},
			// he can still do without the signer after him
			wt.Says("2026-09-09 11:00", "joint-review", procedure.Agree, finance),
			wt.Says("2026-09-09 12:00", "joint-review", procedure.Agree, wt.Actors(wt.Member, others...)...),
			{At: "2026-09-09 13:00", Acts: of(wt.Third.Unit, wt.Agreeing(wt.Third))},
			wt.Does("2026-09-10 10:00", "decision", procedure.Command{
				Action:   procedure.ActSendBack,
				Actor:    wt.Operator,
				ReturnTo: "joint-review",
				Mode:     procedure.Straight,
			}),
			wt.Says("2026-09-11 10:00", "joint-review", procedure.Object, finance),
			wt.Says("2026-09-11 11:00", "decision", procedure.Object, wt.Meeting),
		},
	}
}

func TestButtonsAndCasesAgree(t *testing.T) {
	t.Parallel()
	family.CheckButtons(t, helped())
}
