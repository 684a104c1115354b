package interpreter_test

import (
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow/library"
	wt "gongzhi/workflows/workflowtest"
)

// officeScript has a task of an office that loses its last member, and then gets a new one.
func officeScript() wt.Script {
	office := wt.Holder(procedure.OfficeRole(procedure.Street, "民政科"), "XW-01")
	d := library.Template("simple")
	d.Stage("review").Who.Role = office.Role

	moves := func(moment string, from, to procedure.Holder) wt.Scene {
		seats := []procedure.Assignment{{Holder: from, Restored: &to}}
		return wt.Does(moment, "review", procedure.Command{
			Action: procedure.ActReseat,
			Actor:  procedure.SystemEngine,
			Seats:  seats,
		})
	}
	return wt.Script{
		Name:   "flow-office",
		Start:  wt.Monday,
		Filing: flowFiling(d, wt.Director("0101"), nil),
		State:  procedure.Completed,
		Street: "XW-01",
		Scenes: []wt.Scene{
			moves("2026-09-07 10:00", office, office.HeadOfUnit()),
			moves("2026-09-08 10:00", office.HeadOfUnit(), office),
			wt.Says("2026-09-09 10:00", "review", procedure.Agree, wt.Person("科员", office.Unit, office.Role)),
		},
	}
}
