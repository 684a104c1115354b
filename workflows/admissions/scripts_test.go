package admissions

import (
	"slices"

	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/admissions/revision"
	"gongzhi/internal/procedure"
	wt "gongzhi/workflows/workflowtest"
)

// admitted are the scenes from acceptance to execution for two communities.
func admitted() []wt.Scene {
	return []wt.Scene{
		wt.Says("2026-09-07 10:00", "formal-review", procedure.Accept, wt.Office),
		wt.Says("2026-09-08 10:00", "street-hearing", procedure.Agree, wt.Actors(wt.Street, wt.Streets...)...),
		wt.Says("2026-09-09 10:00", "community-hearing", procedure.AgreeIf, wt.Director("0101"), wt.Director("0102")),
		wt.Says("2026-09-10 10:00", "joint-review", procedure.Agree, wt.Actors(wt.Member, wt.Members...)...),
		wt.Says("2026-09-11 10:00", "decision", procedure.Agree, wt.Meeting),
		wt.Says("2026-09-14 10:00", "publication", procedure.Publish, wt.Office),
		wt.Says("2026-09-15 10:00", "funding", procedure.Paid, wt.Clerk),
		wt.Says("2026-09-16 10:00", "handover", procedure.Received, wt.Director("0101")),
		wt.Says("2026-09-16 11:00", "handover", procedure.Missing, wt.Director("0102")),
		wt.Says("2026-09-17 10:00", "funding", procedure.Paid, wt.Clerk),
		wt.Says("2026-09-18 10:00", "handover", procedure.Received, wt.Director("0102")),
	}
}

// undecided takes the reports out of an application, for a script whose meeting chooses them.
func undecided(f *admission.Facts) { f.Reports = "" }

// admittedWith is admitted with a meeting that chooses the reports.
func admittedWith(reports admission.Reports) []wt.Scene {
	decided := two(func(f *admission.Facts) { f.Reports = reports })
	scenes := admitted()
	scenes[4] = wt.Does(scenes[4].At, "decision", procedure.Command{
		Action:  procedure.ActAnswer,
		Actor:   wt.Meeting,
		Answer:  procedure.Agree,
		Amended: &procedure.Amended{Facts: decided.Facts, Filled: true},
	})
	return scenes
}

// lastDayScript hands the review on on its last day, to somebody who answers on the next. A default period is then
// extended by more than its length.
func lastDayScript() wt.Script {
	colleague := wt.Person("吴六", wt.Office.Unit, wt.Office.Role)
	return wt.Script{
		Name:   "admission-last-day",
		Start:  wt.Monday,
		Filing: two(unchanged),
		State:  procedure.Withdrawn,
		Scenes: []wt.Scene{
			wt.Does("2026-09-10 16:00", "formal-review", procedure.Command{
				Action: procedure.ActTransfer,
				Actor:  wt.Office,
				Target: wt.Named(colleague),
			}),
			wt.Says("2026-09-11 10:00", "formal-review", procedure.Accept, colleague),
			wt.Does("2026-09-14 10:00", "community-hearing", procedure.Command{
				Action: procedure.ActExtend,
				Actor:  wt.Operator,
				Days:   8,
			}),
			wt.Does("2026-09-15 10:00", "", procedure.Command{Action: procedure.ActWithdraw, Actor: wt.Clerk}),
		},
	}
}

// admissionScripts returns the main paths of admissions, refusals and revisions.
func admissionScripts() []wt.Script {
	const start = wt.Monday
	subjects := slices.Concat(
		emergencyScripts(),
		periodScripts(),
		withdrawalScripts(),
		trueEntryScripts(),
		addedCommunityScripts(),
		deferralScripts(),
	)
	return slices.Concat(subjects, []wt.Script{
		silentReviewScript(),
		closedReviewScript(),
		lastDayScript(),
		{
			Name:   "admission-exit",
			Start:  start,
			Filing: two(unchanged),
			State:  procedure.Completed,
			Scenes: append(admitted(),
				wt.Says("2026-11-20 10:00", "progress", procedure.Report, wt.Director("0101"), wt.Director("0102")),
				wt.Passes("2026-11-26 01:00"),
				wt.Says("2026-12-22 10:00", "progress", procedure.Report, wt.Director("0101"), wt.Director("0102"))),
		},
		{
			Name:   "admission-silent",
			Start:  start,
			Filing: two(unchanged),
			Until:  "2026-12-26 00:00",
			State:  procedure.Completed,
			Scenes: append(admitted()[:8],
				wt.Says("2026-11-20 10:00", "progress", procedure.Report, wt.Director("0101"))),
		},
		{
			Name:   "admission-late",
			Start:  start,
			Filing: two(unchanged),
			Until:  "2026-12-26 00:00",
			State:  procedure.Completed,
			Scenes: append(admitted()[:8],
				wt.Says("2026-12-01 10:00", "handover", procedure.Received, wt.Director("0102"))),
		},
		{
			Name:   "admission-narrowed",
			Start:  start,
			Filing: two(unchanged),
			Until:  "2026-11-21 00:00",
			State:  procedure.Lapsed,
			Scenes: slices.Concat(admitted()[:4], []wt.Scene{
				wt.Does("2026-09-11 10:00", "decision", narrowing()),
			}, admitted()[5:7]),
		},
		{
			Name:   "admission-final-report",
			Start:  start,
			Filing: two(undecided),
			Until:  "2026-12-26 00:00",
			State:  procedure.Completed,
			Scenes: append(admittedWith(admission.FinalReport),
				wt.Says("2026-12-18 10:00", "progress", procedure.Report, wt.Director("0101"))),
		},
		{
			Name:   "admission-late-report",
			Start:  start,
			Filing: two(undecided),
			Until:  "2026-12-26 00:00",
			State:  procedure.Completed,
			Scenes: append(
				admittedWith(admission.MonthlyReports),
				wt.Says("2026-11-20 10:00", "progress", procedure.Report, wt.Director("0101")),
				wt.Scene{
					At: "2026-11-30 10:00",
					Acts: func(c *wt.Harness) []procedure.Command {
						late := c.OpenedAt("progress", "0102")[0].Task
						return []procedure.Command{{
							Action: procedure.ActAnswer,
							Task:   late,
							Actor:  wt.Director("0102"),
							Answer: procedure.Report,
						}}
					},
				},
			),
		},
		{
			Name:   "admission-abandoned",
			Start:  start,
			Filing: two(unchanged),
			Until:  "2026-12-21 00:00",
			State:  procedure.Lapsed,
			Scenes: []wt.Scene{wt.Says("2026-09-08 10:00", "formal-review", procedure.Supplement, wt.Office)},
		},
		{
			Name:   "admission-correction",
			Start:  start,
			Filing: two(unchanged),
			State:  procedure.Refused,
			Scenes: []wt.Scene{
				wt.Says("2026-09-08 10:00", "formal-review", procedure.Supplement, wt.Office),
				wt.Says("2026-09-14 10:00", "correction", procedure.Submit, wt.Clerk),
				wt.Says("2026-09-17 10:00", "formal-review", procedure.Refuse, wt.Office),
			},
		},
		{
			Name:   "admission-return",
			Start:  start,
			Filing: two(unchanged),
			State:  procedure.Rejected,
			Scenes: []wt.Scene{
				wt.Says("2026-09-07 10:00", "formal-review", procedure.Accept, wt.Office),
				wt.Undoes("2026-09-07 11:00", "formal-review", wt.Office),
				wt.Says("2026-09-07 12:00", "formal-review", procedure.Accept, wt.Office),
				wt.Says("2026-09-08 10:00", "community-hearing", procedure.Object, wt.Director("0101"),
					wt.Director("0102")),
				wt.Says("2026-09-15 10:00", "joint-review", procedure.Agree, wt.Actors(wt.Member, wt.Members...)...),
				wt.Does("2026-09-16 10:00", "decision", wt.Returning(wt.Meeting, "joint-review", procedure.Straight)),
				wt.Does("2026-09-16 11:00", "", wt.Pausing("review")),
				wt.Does("2026-09-18 10:00", "", wt.Resuming),
				wt.Says("2026-09-20 10:00", "joint-review", procedure.AgreeIf, wt.Actors(wt.Member, wt.Members...)...),
				wt.Does("2026-09-21 10:00", "decision",
					wt.Handing(procedure.ActAddBefore, wt.Meeting, wt.Named(wt.Helper))),
				wt.Says("2026-09-21 11:00", "decision", procedure.Agree, wt.Helper),
				wt.Does("2026-09-21 12:00", "decision",
					wt.Handing(procedure.ActDelegate, wt.Meeting, wt.Named(wt.Third))),
				wt.Does("2026-09-21 13:00", "decision", procedure.Command{
					Action: procedure.ActAnswer,
					Actor:  wt.Third,
					Answer: procedure.Known,
				}),
				wt.Says("2026-10-20 10:00", "decision", procedure.Object, wt.Meeting),
			},
		},
		{
			Name:   "admission-revoked",
			Start:  start,
			Filing: two(unchanged),
			State:  procedure.Revoked,
			Scenes: append(admitted(),
				wt.Does("2026-11-02 10:00", "", complaining(wt.Director("0102"))),
				wt.Says("2026-11-03 10:00", "inquiry", procedure.Revoke, wt.Office)),
		},
		{
			Name:   "admission-lapsed",
			Start:  start,
			Until:  "2026-09-29 00:00",
			State:  procedure.Lapsed,
			Filing: two(func(f *admission.Facts) { f.Urgent = true }),
			Scenes: []wt.Scene{wt.Says("2026-09-07 10:00", "formal-review", procedure.Accept, wt.Office)},
		},
		{
			Name:   "admission-withdrawn",
			Start:  start,
			Filing: two(unchanged),
			State:  procedure.Cancelled,
			Scenes: append(admitted(), wt.Does("2026-11-02 10:00", "", wt.Withdrawing(wt.Clerk))),
		},
		{
			Name:  "revision",
			Start: start,
			State: procedure.Completed,
			Filing: filing(revision.Kind, wt.Office, revision.Form{
				Title: "2026 年清单调整",
				Why:   "年度调整",
				Changes: []procedure.ListChange{
					{Op: "add", Item: procedure.ListItem{Title: "防汛巡查", Kind: "assist"}},
				},
			}),
			Scenes: []wt.Scene{
				wt.Says("2026-09-07 10:00", "hearing", procedure.Agree, wt.Street("XW-01")),
				wt.Says("2026-09-15 10:00", "decision", procedure.Agree, wt.Meeting), // one street stayed silent
				wt.Says("2026-09-16 10:00", "publication", procedure.Publish, wt.Office),
			},
		},
		{
			Name:  "revision-steps",
			Start: start,
			State: procedure.Completed, // nothing but decisions, for counting what a step costs
			Filing: filing(revision.Kind, wt.Office, revision.Form{
				Title: "2026 年清单调整",
				Why:   "年度调整",
				Changes: []procedure.ListChange{
					{Op: "add", Item: procedure.ListItem{Title: "防汛巡查", Kind: "assist"}},
				},
			}),
			Scenes: []wt.Scene{
				wt.Says(start, "hearing", procedure.Agree, wt.Actors(wt.Street, wt.Streets...)...),
				wt.Says(start, "decision", procedure.Agree, wt.Meeting),
				wt.Says(start, "publication", procedure.Publish, wt.Office),
			},
		},
	})
}

// variants derives the scripts with corrections, and those that continue as new.
func variants(main []wt.Script) []wt.Script {
	set := wt.NewScriptSet(main)
	office := wt.Street("XW-02")
	admitted := set.Get("admission-exit")
	workload := wt.Slip{By: wt.Clerk, Before: admitted.Filing.Facts, Right: map[string]any{"person_days": 1}}
	report := procedure.Correction{Confirmers: []procedure.Confirmer{wt.AsConfirmer(office)}}
	report.Titles, report.Opinions = []string{"执行进展的意见"}, []procedure.CorrectedOpinion{{Stage: "progress"}}

	correctedReport := set.Get("admission-final-report").Branch(
		"admission-report-corrected",
		"2026-12-19",
		procedure.Completed,
		wt.Scene{
			At: "2026-12-19 10:00",
			Acts: func(c *wt.Harness) []procedure.Command {
				proposed := report
				proposed.Base = c.Head()
				return []procedure.Command{
					{Action: procedure.ActCorrect, Actor: wt.Director("0101"), Correction: &proposed},
				}
			},
		},
		wt.Passes("2026-12-21 01:00"),
		wt.Says("2026-12-22 10:00", procedure.ConfirmationStage, procedure.Object, office),
	)
	correctedReport.Until = "2026-12-26 00:00"

	return slices.Concat(correctedMoneyScripts(), []wt.Script{
		correctedReport,
		admitted.Branch("admission-workload-corrected", "2026-09-17", procedure.Terminated,
			workload.Corrected("2026-09-17 10:00"),
			wt.Terminates("2026-09-17 11:00")),
		admitted.AskedAgain("admission-back", 3),
		set.Get("revision").AskedAgain("revision-back", 1),
		admitted.ContinuedFrom("2026-09-15 10:00"),
		set.Get("admission-late-report").ContinuedFrom("2026-11-20 10:00"), // the late report is taken in the next run
	})
}

func filing(kind procedure.Kind, by procedure.Actor, facts any) procedure.Filing {
	f := wt.SampleFiling()
	f.Kind = kind
	f.Initiator = by
	f.Facts = wt.Marshalled(facts)
	return f
}
