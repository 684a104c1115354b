package interpreter_test

import (
	"encoding/json"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	wt "gongzhi/workflows/workflowtest"
)

// flowTimeScripts have a period of work that a correction shortens, one that ends an unanswered confirmation, and
// answers that are typed late.
func flowTimeScripts(set wt.ScriptSet) []wt.Script {
	report := set.Get("flow-report")
	var urgent map[string]any
	if err := json.Unmarshal(reportFiling("井盖缺失等安全隐患", "紧急").Facts, &urgent); err != nil {
		panic(err)
	}

	topic := wt.Slip{By: hotline, Before: report.Filing.Facts, Right: urgent}.Corrected("2026-11-20 20:00").
		WithCommands(func(cmd *procedure.Command) { cmd.Correction.Fields = []string{"topic"} })
	moved := wt.Slip{By: hotline, Before: report.Filing.Facts, Rework: wt.AskingAgain("grid"), Confirmer: gridWorker}

	backfilled := wt.Says("2026-09-15 10:00", "view", procedure.Agree, wt.Street("XW-01")).
		WithCommands(func(cmd *procedure.Command) {
			cmd.Happened = &procedure.Happened{Day: wt.Date("2026-09-08"), Backfilled: true}
			cmd.BackfillCopy = &procedure.Copied{To: wt.Holder(procedure.StreetHead, "XW-01"), Why: "记为事后补录"}
		})

	return []wt.Script{
		set.Get("flow-verbs").Branch("flow-verbs-backfilled", "2026-09-08", procedure.Rejected,
			backfilled,
			wt.Says("2026-09-15 11:00", "decide", procedure.Object, wt.Meeting)),
		report.Branch("flow-report-unconfirmed", "2026-11-21", procedure.Terminated,
			moved.Corrected("2026-11-20 20:00"),
			wt.Passes("2026-11-25 20:00"),
			wt.Passes("2026-11-26 20:00"),
			wt.Terminates("2026-11-26 21:00")),
		report.Branch("flow-report-urgent-after-all", "2026-11-21", procedure.Terminated,
			topic,
			wt.Passes("2026-11-20 22:00"),
			wt.Terminates("2026-11-20 22:30")),
		set.Get("flow-verbs").Branch("flow-verbs-earlier-day", "2026-09-08", procedure.Rejected,
			wt.Says("2026-09-15 10:00", "view", procedure.Agree, wt.Street("XW-01")).HappenedOn("2026-09-08"),
			wt.Says("2026-09-15 11:00", "decide", procedure.Object, wt.Meeting).HappenedOn("2026-09-09")),
		lateAcceptanceScript(),
		latePeriodScript(),
	}
}

// rewindScripts go back in a case of a definition: from a stage, and from the lanes that run after it.
func rewindScripts(set wt.ScriptSet) []wt.Script {
	office, s := wt.Street("XW-01"), set.Get("flow-verbs")
	var before struct{ Values flow.Values }
	if err := json.Unmarshal(s.Filing.Facts, &before); err != nil {
		panic(err)
	}

	right := before.Values.With(flow.Value{Name: "begins", Is: "2026-10-12", Text: "10月12日"})
	begins := wt.Slip{
		By:        office,
		Before:    s.Filing.Facts,
		Right:     map[string]any{"values": right},
		Rework:    wt.AskingAgain("view"),
		Confirmer: wt.Meeting,
	}

	named := func(c wt.Scene) wt.Scene {
		return c.WithCommands(func(cmd *procedure.Command) { cmd.Correction.Fields = []string{"begins"} })
	}
	late := begins
	late.Rework = wt.AskingAgain("decide")

	return []wt.Script{
		s.Branch("flow-verbs-rewound", "2026-09-09", procedure.Rejected,
			named(begins.Corrected("2026-09-09 10:00")),
			named(begins.Confirmed("2026-09-09 11:00", procedure.Agree)),
			wt.Says("2026-09-09 14:00", "view", procedure.Agree, office),
			wt.Says("2026-09-10 10:00", "decide", procedure.Object, wt.Meeting)),
		s.Branch("flow-verbs-rewound-lanes", "2026-09-15", procedure.Terminated,
			named(late.Corrected("2026-09-15 10:00")),
			named(late.Confirmed("2026-09-15 11:00", procedure.Agree)),
			wt.Says("2026-09-16 10:00", "decide", procedure.Agree, wt.Meeting),
			wt.Passes("2026-09-25 01:00"),
			wt.Passes("2026-10-12 01:00"),
			wt.Terminates("2026-10-12 10:00")),
	}
}
