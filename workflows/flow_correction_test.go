package workflows

import (
	"encoding/json"

	"gongzhi/procedure"
	"gongzhi/procedure/flow"
)

// flowTimeScripts have a period of work that a correction shortens, one that ends an unanswered confirmation, and answers that
// are typed late.
func flowTimeScripts(set scriptSet) []script {
	report := set.get("flow-report")
	var urgent map[string]any
	if err := json.Unmarshal(reportFiling("井盖缺失等安全隐患", "紧急").Facts, &urgent); err != nil {
		panic(err)
	}
	topic := slip{by: hotline, before: report.filing.Facts, right: urgent}.corrected("2026-11-20 20:00").
		withCommands(func(cmd *procedure.Command) { cmd.Correction.Fields = []string{"topic"} })
	moved := slip{by: hotline, before: report.filing.Facts, rework: askingAgain("grid"), confirmer: gridWorker}
	return []script{
		report.branch("flow-report-unconfirmed", "2026-11-21", procedure.Terminated,
			moved.corrected("2026-11-20 20:00"),
			passes("2026-11-21 20:00"),
			passes("2026-11-22 20:00"),
			terminates("2026-11-22 21:00")),
		report.branch("flow-report-urgent-after-all", "2026-11-21", procedure.Terminated,
			topic,
			passes("2026-11-20 22:00"),
			terminates("2026-11-20 22:30")),
		set.get("flow-verbs").branch("flow-verbs-earlier-day", "2026-09-08", procedure.Rejected,
			says("2026-09-15 10:00", "view", procedure.Agree, street("XW-01")).happenedOn("2026-09-08"),
			says("2026-09-15 11:00", "decide", procedure.Object, meeting).happenedOn("2026-09-09")),
	}
}

// rewindScripts go back in a case of a definition: from a stage, and from the lanes that run after it.
func rewindScripts(set scriptSet) []script {
	office, s := street("XW-01"), set.get("flow-verbs")
	var before struct{ Values flow.Values }
	if err := json.Unmarshal(s.filing.Facts, &before); err != nil {
		panic(err)
	}
	right := before.Values.With(flow.Value{Name: "begins", Is: "2026-10-12", Text: "10月12日"})
	begins := slip{by: office, before: s.filing.Facts, right: map[string]any{"values": right}, rework: askingAgain("view"), confirmer: meeting}
	named := func(c scene) scene {
		return c.withCommands(func(cmd *procedure.Command) { cmd.Correction.Fields = []string{"begins"} })
	}
	late := begins
	late.rework = askingAgain("decide")
	return []script{
		s.branch("flow-verbs-rewound", "2026-09-09", procedure.Rejected,
			named(begins.corrected("2026-09-09 10:00")),
			named(begins.confirmed("2026-09-09 11:00", procedure.Agree)),
			says("2026-09-09 14:00", "view", procedure.Agree, office),
			says("2026-09-10 10:00", "decide", procedure.Object, meeting)),
		s.branch("flow-verbs-rewound-lanes", "2026-09-15", procedure.Terminated,
			named(late.corrected("2026-09-15 10:00")),
			named(late.confirmed("2026-09-15 11:00", procedure.Agree)),
			says("2026-09-16 10:00", "decide", procedure.Agree, meeting),
			passes("2026-09-25 01:00"),
			passes("2026-10-12 01:00"),
			terminates("2026-10-12 10:00")),
	}
}
