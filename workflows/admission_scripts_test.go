package workflows

import (
	"slices"

	"gongzhi/procedure"
	"gongzhi/procedure/admission"
	"gongzhi/procedure/refusal"
	"gongzhi/procedure/revision"
)

// admitted are the scenes from acceptance to execution for two communities.
func admitted() []scene {
	return []scene{
		says("2026-09-07 10:00", "formal-review", procedure.Accept, office),
		says("2026-09-08 10:00", "street-hearing", procedure.Agree, actors(street, streets...)...),
		says("2026-09-09 10:00", "community-hearing", procedure.AgreeIf, director("0101"), director("0102")),
		says("2026-09-10 10:00", "joint-review", procedure.Agree, actors(member, members...)...),
		says("2026-09-11 10:00", "decision", procedure.Agree, meeting),
		says("2026-09-14 10:00", "publication", procedure.Publish, office),
		says("2026-09-15 10:00", "funding", procedure.Paid, clerk),
		says("2026-09-16 10:00", "handover", procedure.Received, director("0101")),
		says("2026-09-16 11:00", "handover", procedure.Missing, director("0102")),
		says("2026-09-17 10:00", "funding", procedure.Paid, clerk),
		says("2026-09-18 10:00", "handover", procedure.Received, director("0102")),
	}
}

// admittedWith is admitted with a meeting that chooses the reports.
func admittedWith(reports admission.Reports) []scene {
	decided := two(func(f *admission.Facts) { f.Reports = reports })
	scenes := admitted()
	scenes[4] = does(scenes[4].at, "decision", procedure.Command{Action: procedure.ActAnswer, Actor: meeting, Answer: procedure.Agree,
		Amended: &procedure.Amended{Facts: decided.Facts, Filled: true}})
	return scenes
}

// admissionScripts returns the main paths of admissions, refusals and revisions.
func admissionScripts() []script {
	const start = monday
	return []script{
		{name: "admission-exit", start: start, filing: two(unchanged), until: "2026-12-21 00:00", state: procedure.Completed,
			scenes: append(admitted(), says("2026-11-20 10:00", "progress", procedure.Report, director("0101"), director("0102")))},
		{name: "admission-silent", start: start, filing: two(unchanged), until: "2026-12-21 00:00", state: procedure.Completed,
			scenes: append(admitted()[:8], says("2026-11-20 10:00", "progress", procedure.Report, director("0101")))},
		{name: "admission-late", start: start, filing: two(unchanged), until: "2026-12-21 00:00", state: procedure.Completed,
			scenes: append(admitted()[:8], says("2026-12-01 10:00", "handover", procedure.Received, director("0102")))},
		{name: "admission-narrowed", start: start, filing: two(unchanged), until: "2026-11-21 00:00", state: procedure.Lapsed,
			scenes: slices.Concat(admitted()[:4], []scene{does("2026-09-11 10:00", "decision", narrowing())}, admitted()[5:7])},
		{name: "admission-final-report", start: start, filing: two(unchanged), until: "2026-12-21 00:00", state: procedure.Completed,
			scenes: append(admittedWith(admission.FinalReport), says("2026-12-18 10:00", "progress", procedure.Report, director("0101")))},
		{name: "admission-late-report", start: start, filing: two(unchanged), until: "2026-12-21 00:00", state: procedure.Completed,
			scenes: append(admittedWith(admission.MonthlyReports), says("2026-11-20 10:00", "progress", procedure.Report, director("0101")),
				scene{at: "2026-11-30 10:00", acts: func(c *harness) []procedure.Command {
					late := c.openedAt("progress", "0102")[0].Task
					return []procedure.Command{{Action: procedure.ActAnswer, Task: late, Actor: director("0102"), Answer: procedure.Report}}
				}})},
		{name: "admission-abandoned", start: start, filing: two(unchanged), until: "2026-12-21 00:00", state: procedure.Lapsed,
			scenes: []scene{says("2026-09-08 10:00", "formal-review", procedure.Supplement, office)}},
		{name: "admission-correction", start: start, filing: two(unchanged), state: procedure.Refused, scenes: []scene{
			says("2026-09-08 10:00", "formal-review", procedure.Supplement, office),
			says("2026-09-14 10:00", "correction", procedure.Submit, clerk),
			says("2026-09-17 10:00", "formal-review", procedure.Refuse, office),
		}},
		{name: "admission-return", start: start, filing: two(unchanged), state: procedure.Rejected, scenes: []scene{
			says("2026-09-07 10:00", "formal-review", procedure.Accept, office),
			undoes("2026-09-07 11:00", "formal-review", office),
			says("2026-09-07 12:00", "formal-review", procedure.Accept, office),
			says("2026-09-08 10:00", "community-hearing", procedure.Object, director("0101"), director("0102")),
			says("2026-09-15 10:00", "joint-review", procedure.Agree, actors(member, members...)...),
			does("2026-09-16 10:00", "decision", returning(meeting, "joint-review", procedure.Straight)),
			does("2026-09-16 11:00", "", pausing("review")),
			does("2026-09-18 10:00", "", resuming),
			says("2026-09-20 10:00", "joint-review", procedure.AgreeIf, actors(member, members...)...),
			does("2026-09-21 10:00", "decision", handing(procedure.ActAddBefore, meeting, named(helper))),
			says("2026-09-21 11:00", "decision", procedure.Agree, helper),
			does("2026-09-21 12:00", "decision", handing(procedure.ActDelegate, meeting, named(third))),
			does("2026-09-21 13:00", "decision", procedure.Command{Action: procedure.ActAnswer, Actor: third, Answer: procedure.Known}),
			says("2026-10-20 10:00", "decision", procedure.Object, meeting),
		}},
		{name: "admission-revoked", start: start, filing: two(unchanged), state: procedure.Revoked, scenes: append(admitted(),
			does("2026-11-02 10:00", "", complaining(director("0102"))),
			says("2026-11-03 10:00", "inquiry", procedure.Revoke, office))},
		{name: "admission-lapsed", start: start, until: "2026-09-21 00:00", state: procedure.Lapsed,
			filing: two(func(f *admission.Facts) { f.Urgent = true }),
			scenes: []scene{says("2026-09-07 10:00", "formal-review", procedure.Accept, office)}},
		{name: "admission-withdrawn", start: start, filing: two(unchanged), state: procedure.Cancelled,
			scenes: append(admitted(), does("2026-11-02 10:00", "", withdrawing(clerk)))},
		{name: "refusal", start: start, state: procedure.Completed,
			filing: filing(refusal.Kind, director("0101"), refusal.Facts{Title: "拒绝商户扫码率", Community: "0101", Department: "XW-TJJ", Receipt: "不在清单"}),
			scenes: []scene{
				says("2026-09-07 10:00", "office-knows", procedure.Known, office),
				says("2026-09-07 11:00", "department-knows", procedure.Known, clerk),
				says("2026-09-08 10:00", "supervision-knows", procedure.Known, person("郑七", "XW-DC", procedure.Supervision)),
			}},
		{name: "revision", start: start, state: procedure.Completed,
			filing: filing(revision.Kind, office, revision.Form{Title: "2026 年清单调整", Why: "年度调整", Changes: []procedure.ListChange{
				{Op: "add", Item: procedure.ListItem{Title: "防汛巡查", Kind: "assist"}}}}),
			scenes: []scene{
				says("2026-09-07 10:00", "hearing", procedure.Agree, street("XW-01")),
				says("2026-09-15 10:00", "decision", procedure.Agree, meeting), // one street stayed silent
				says("2026-09-16 10:00", "publication", procedure.Publish, office),
			}},
		{name: "revision-steps", start: start, state: procedure.Completed, // nothing but decisions, for counting what a step costs
			filing: filing(revision.Kind, office, revision.Form{Title: "2026 年清单调整", Why: "年度调整", Changes: []procedure.ListChange{
				{Op: "add", Item: procedure.ListItem{Title: "防汛巡查", Kind: "assist"}}}}),
			scenes: []scene{
				says(start, "hearing", procedure.Agree, actors(street, streets...)...),
				says(start, "decision", procedure.Agree, meeting),
				says(start, "publication", procedure.Publish, office),
			}},
	}
}

// admissionVariants derives the scripts with corrections, and those that continue as new.
func admissionVariants(main []script) []script {
	set := newScriptSet(main)
	office := street("XW-02")
	admitted := set.get("admission-exit")
	workload := slip{by: clerk, before: admitted.filing.Facts, right: map[string]any{"person_days": 1}}
	report := procedure.Correction{Confirmers: []procedure.Confirmer{asConfirmer(office)}}
	report.Titles, report.Opinions = []string{"执行进展的意见"}, []procedure.CorrectedOpinion{{Stage: "progress"}}
	return []script{
		set.get("admission-final-report").branch("admission-report-corrected", "2026-12-19", procedure.Completed,
			scene{at: "2026-12-19 10:00", acts: func(c *harness) []procedure.Command {
				proposed := report
				proposed.Base = c.head()
				return []procedure.Command{{Action: procedure.ActCorrect, Actor: director("0101"), Correction: &proposed}}
			}},
			passes("2026-12-21 01:00"),
			says("2026-12-22 10:00", procedure.ConfirmationStage, procedure.Object, office)),
		admitted.branch("admission-workload-corrected", "2026-09-17", procedure.Terminated,
			workload.corrected("2026-09-17 10:00"),
			terminates("2026-09-17 11:00")),
		admitted.askedAgain("admission-back", 3),
		set.get("revision").askedAgain("revision-back", 1),
		admitted.continuedFrom("2026-09-15 10:00"),
		set.get("admission-late-report").continuedFrom("2026-11-20 10:00"), // the late report is taken in the next run
	}
}
