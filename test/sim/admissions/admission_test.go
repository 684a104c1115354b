package admissions

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/sampleform"
	"gongzhi/test/sim"
)

// TestAdmissionSeeds plays a planned case and seeds that together reach the hearings, every reminder and the execution.
func TestAdmissionSeeds(t *testing.T) {
	t.Parallel()
	returned := sim.PlayRound(t, admissionModel(), fileWithDetours)
	sim.RequireSound(t, returned, nil)
	reached := returned.Coverage
	for _, seed := range []uint64{1, 2, 7, 8} {
		r, err := sim.OnSQLite(t.Context(), seed, admissionModel())
		sim.RequireSound(t, r, err)
		for key, n := range r.Coverage {
			reached[key] += n
		}
	}

	for _, key := range []string{
		"admission/correction/submit", "admission/street-hearing/agree", "admission/community-hearing/object",
		"admission/joint-review/object", "admission/decision/return", "admission/handover/missing",
		"admission/progress/report", "admission/inquiry", "reminder/early", "reminder/yellow", "reminder/due",
		"reminder/red", "reminder/escalate", sim.OwnDeadlineMissed, sim.DeputyReminded,
	} {
		assert.Positive(t, reached[key], key)
	}
}

// fileWithDetours files an application that is returned, lacks its money once, and is complained of.
func fileWithDetours(w *sim.World) {
	w.Calm = true
	sim.StaffDepartments(w)
	plan := admissionPlan{
		detours:    map[string][]procedure.Answer{"decision": {procedure.Return}, "handover": {procedure.Missing}},
		reports:    "monthly",
		complaints: 2,
	}

	form := sim.AdmissionApplication(w, sim.AddWorkingDays(w.Today(), sim.AdmissionLeadDays))
	_, r := w.FileDriven(w.Actor(sim.StatisticsBureau, procedure.DepartmentClerk), "admission", form, plan.drive)
	r.Must()
}

// TestCountingDays compares the simulator's own count with dates that were worked out from the State Council's notices.
func TestCountingDays(t *testing.T) {
	t.Parallel()
	day := func(text string) calendar.Date {
		d, err := calendar.ParseDate(text)
		require.NoError(t, err)
		return d
	}

	within := func(n int, unit calendar.Unit) calendar.Rule {
		return calendar.Within(calendar.Period{N: n, Unit: unit})
	}
	require.Equal(t, day("2026-10-09"), sim.AddWorkingDays(day("2026-09-24"), 5))
	require.Equal(t, day("2027-02-01"), sim.AddWorkingDays(day("2027-01-29"), 2))
	require.Equal(t, day("2026-09-29"), sim.AddWorkingDays(day("2026-11-16"), -30))
	require.Equal(t, day("2026-03-12"), sim.CountPeriod(day("2026-02-13"), within(15, calendar.Workday), nil))
	require.Equal(t, day("2026-10-08"), sim.CountPeriod(day("2026-09-22"), within(10, calendar.Day), nil))

	pause := []sim.DayInterval{{After: day("2026-03-03"), Through: day("2026-03-05")}}
	require.Equal(t, day("2026-03-09"), sim.CountPeriod(day("2026-03-02"), within(3, calendar.Workday), pause))
	require.Equal(t, day("2026-02-28"), sim.AddCivilMonths(day("2026-01-31"), 1))
}

// requireNoticed audits a closed case anew with each fault in its record, and expects the rule of the fault.
func requireNoticed(t *testing.T, c *sim.Case, faults []sim.RecordFault) {
	t.Helper()
	require.Empty(t, sim.RulesOf(c.W.Violations))
	require.False(t, c.Open())
	audit := func() {
		unchecked := &sim.Case{W: c.W, Number: c.Number, CaseDetail: c.CaseDetail, Events: c.Events, Model: c.Model}
		unchecked.CheckReminders(c.Events)
		c.Model.Drive(unchecked).Check()
	}
	require.Empty(t, sim.ViolationsOf(c.W, audit))
	for _, f := range faults {
		require.Contains(t, sim.ViolationsInRecord(t, c, f, audit), f.Rule, "%+v", f)
	}
}

// answerStage has the holder of a stage of an admission give an answer that must be accepted.
func answerStage(c *sim.Case, stage string, answer procedure.Answer) {
	r := sim.Reply{Opinion: "已核对。", Attach: answer == procedure.Paid}
	if answer == procedure.Submit {
		r.Form = c.Form()
	}
	sim.SendAnswer(c, stage, answer, r).Must()
}

func passWorkingDays(w *sim.World, n int) {
	w.Advance(sim.AtHour(sim.AddWorkingDays(w.Today(), n), 11))
}

func TestACommunityIsReportedToItsOwnStreet(t *testing.T) {
	t.Parallel()
	sim.InCalmDistrict(t, func(w *sim.World) {
		c := sim.FileSampleAdmission(w, false)
		answerStage(c, "formal-review", procedure.Accept)
		for _, task := range c.OpenTasks() {
			if task.Stage == "community-hearing" {
				sim.Act(w.Operator, task.ID, sim.Object{"action": procedure.ActEscalate, "opinion": "请督促。"}).Must()
			}
		}
		var told []string
		for _, e := range sim.EventsOf[procedure.Reminded](c, procedure.TaskReminded) {
			told = append(told, e.Value.To.Unit)
		}
		require.Equal(t, []string{w.StreetOf("0101"), w.StreetOf("0201")}, told)
	})
}

// playEventfulAdmission plays a case with a correction, an extension, silence, delays, missing money and a
// complaint to its end.
func playEventfulAdmission(w *sim.World) *sim.Case {
	c := sim.FileSampleAdmission(w, false)
	answerStage(c, "formal-review", procedure.Supplement)
	passWorkingDays(w, 2)
	answerStage(c, "correction", procedure.Submit)

	w.Operator.Post("/tasks/"+c.OpenTasks()[0].ID+"/actions", sim.Object{
		"action":  procedure.ActExtend,
		"days":    2,
		"opinion": "材料较多。",
	}).Must()

	passWorkingDays(w, 6)
	answerStage(c, "formal-review", procedure.Accept)
	answerStage(c, "community-hearing", procedure.Object)
	longer := sim.Object{"action": procedure.ActExtend, "days": 11, "opinion": "社区正忙于换届。"}
	sim.Act(w.Operator, sim.OpenTask(c, "community-hearing").ID, longer).Must()
	passWorkingDays(w, 17) // the hearing outlasts the period of the decision
	answerStage(c, "joint-review", procedure.Object)
	passWorkingDays(w, 1)
	sim.SendAnswer(c, "decision", procedure.Agree, sim.Reply{Form: sim.Object{"reports": "monthly"}}).Must()
	answerStage(c, "publication", procedure.Publish)
	answerStage(c, "funding", procedure.Paid)
	answerStage(c, "handover", procedure.Missing)
	answerStage(c, "funding", procedure.Paid)
	answerStage(c, "handover", procedure.Received)
	answerStage(c, "handover", procedure.Received)
	w.Advance(sim.AtHour(admissionFormOf(c).Start, 11))
	c.Act(w.Actor("0101", procedure.CommunityDirector), sim.Object{
		"action":  procedure.ActComplain,
		"opinion": "要求另报一张表。",
	}).Must()
	w.Observe()
	answerStage(c, "inquiry", procedure.Keep)
	w.PlayOut()
	return c
}

// TestAdmissionInvariants is the control of the invariants of admissions and of reminders.
func TestAdmissionInvariants(t *testing.T) {
	t.Parallel()
	sim.InCalmDistrict(t, func(world *sim.World) {
		c := playEventfulAdmission(world)
		firstTask := c.Tasks[0].ID
		requireNoticed(t, c, []sim.RecordFault{
			{Rule: "admission.unheard", On: `task.opened .*"community-hearing".*"0201"`, From: `"0201"`, To: `"0101"`},
			{Rule: "admission.unheard", On: `task.opened .*"street-hearing".*"LH-02"`, From: `"LH-02"`, To: `"LH-01"`},
			{Rule: "admission.unheard", On: `task.opened .*"joint-review"`, From: `"LH-CZJ"`, To: `"LH-MZJ"`},
			{Rule: "admission.unheard", On: `task.closed .*逾期未反馈`, Drop: true},
			{
				Rule: "admission.asked",
				On:   `task.opened .*"stage":"decision"`,
				From: string(procedure.JointMeeting),
				To:   string(procedure.AdmissionOffice),
			},
			{Rule: "admission.answerer", On: `task.opened .*"stage":"publication"`, From: `"LH-SGB"`, To: `"LH-MZJ"`},
			{Rule: "admission.order", On: `task.answered .*"stage":"decision"`, From: `"agree"`, To: `"object"`},
			{
				Rule: "admission.result",
				On:   `stage.left .*"street-hearing"`,
				From: `"answer":"\w+"`,
				To:   `"answer":"agree"`,
			},
			{
				Rule: "admission.outcome",
				On:   `case.closed`,
				From: string(procedure.Completed),
				To:   string(procedure.Revoked),
			},
			{Rule: "admission.period", On: `clock.started .*听取社区意见`, From: `"n":5`, To: `"n":4`},
			{Rule: "admission.period", On: `clock.paused`, Drop: true},
			{Rule: "admission.period", On: `clock.started .*执行进展`, From: `"day":"\d+`, To: `"day":"2025`},
			{Rule: "admission.unfunded", On: `task.answered .*"handover".*"0201"`, From: `"received"`, To: `"missing"`},
			{Rule: "admission.reports", On: `task.opened .*"stage":"progress"`, From: `"0201"`, To: `"0101"`},
			{Rule: "admission.order", On: `case.phased`, Drop: true},
			{Rule: "admission.list", On: `list.published .*"add"`, Drop: true},
			{Rule: "admission.complaint", On: `case.copied`, Drop: true},
			{Rule: "deadline.day", On: `clock.started .*听取社区意见`, From: `"n":5`, To: `"n":4`},
			{Rule: "deadline.resumed", On: `clock.resumed`, From: `"n":3`, To: `"n":4`},
			{Rule: "deadline.extended", On: `clock.redated`, Repeat: true},
			{Rule: "deadline.task", On: `task.opened .*"stage":"publication"`, From: `"due":"\d+`, To: `"due":"2025`},
			{Rule: "deadline.own", On: `task.opened .*"stage":"decision"`, From: `"due":"\d+`, To: `"due":"2027`},
			{Rule: "reminder.missing", On: `task.reminded .*"early"`, Drop: true},
			{Rule: "reminder.missing", On: `task.reminded .*"yellow"`, Drop: true},
			{Rule: "reminder.missing", On: `task.reminded .*"due"`, Drop: true},
			{Rule: "reminder.missing", On: `task.reminded .*"red"`, Drop: true},
			{Rule: "reminder.missing", On: `task.reminded .*"escalate"`, Drop: true},
			{Rule: "reminder.extra", On: `task.reminded .*"escalate"`, Shift: -24 * time.Hour},
			{Rule: "reminder.extra", On: `task.reminded .*"yellow"`, Repeat: true},
			{
				Rule: "reminder.closed",
				On:   `stage.left .*"formal-review"`,
				From: `^.+`,
				To:   `task.reminded {"task":"` + firstTask + `"}`,
			},
			{Rule: "reminder.silence", On: `task.closed .*逾期未反馈`, Drop: true},
			{
				Rule: "reminder.superior",
				On:   `task.reminded .*"escalate"`,
				From: string(procedure.GovernmentOffice),
				To:   string(procedure.Supervision),
			},
		})

		emergency := sim.FileSampleAdmission(world, true)
		passWorkingDays(world, admissionRegulariseDays+1)
		requireNoticed(t, emergency, []sim.RecordFault{
			{Rule: "admission.emergency", On: `case.copied .*"0201"`, Drop: true},
			{Rule: "admission.emergency", On: `case.closed`, Shift: 24 * time.Hour},
		})
	})
}

// TestListInvariants is the control of the invariants of a refusal and of a revision of the list.
func TestListInvariants(t *testing.T) {
	t.Parallel()
	sim.InCalmDistrict(t, func(w *sim.World) {
		fileFormerRefusal(w)
		w.PlayOut()
		requireNoticed(t, w.Cases[0], []sim.RecordFault{
			{
				Rule: "refusal.unheard",
				On:   `task.opened .*"department-knows"`,
				From: `"unit":"[\w-]+"`,
				To:   `"unit":"LH-CY"`,
			},
			{Rule: "refusal.outcome", On: `stage.left .*"supervision-knows"`, Drop: true},
			{Rule: "refusal.receipt", On: `receipt.issued`, Drop: true},
		})

		revision := sim.MustFile(w.Actor(sim.SocialWorkOffice, procedure.AdmissionOffice), "revision",
			sampleform.Revision())
		w.PlayOut()

		requireNoticed(t, revision, []sim.RecordFault{
			{Rule: "revision.unheard", On: `task.opened .*"hearing"`, From: `"LH-02"`, To: `"LH-01"`},
			{Rule: "revision.order", On: `task.answered .*"decision"`, From: `"agree"`, To: `"object"`},
			{Rule: "revision.period", On: `clock.started`, From: `"n":15`, To: `"n":16`},
		})
	})
}

// TestSpoiledResponsesAreNoticed is the control of the invariants that read more than the record.
func TestSpoiledResponsesAreNoticed(t *testing.T) {
	t.Parallel()
	sim.InCalmDistrict(t, func(world *sim.World) {
		clerk := world.Actor(sim.DistrictCode+"-TJJ", procedure.DepartmentClerk)
		probe := func() { probeAdmissionDates(clerk, sim.AdmissionApplication(world, world.Today())) }
		missDeadline := func() {
			plan := admissionPlan{delays: sim.DelayPlan{ChecksMessages: true}}
			c, r := world.FileDriven(clerk, "admission",
				sim.AdmissionApplication(world, world.Today().AddDays(90)), plan.drive)
			r.Must()
			world.RunPeriodicWork()
			// Only somebody who has not got the request is warned of so short a period.
			world.Appoint(sim.DepartmentsWith(procedure.AdmissionOffice)[0], procedure.AdmissionOffice)
			// a longer jump would make the early reminder outdated
			world.Advance(sim.AtHour(sim.AddWorkingDays(world.Today(), 1), 10))
			world.RunPeriodicWork()
			passWorkingDays(world, admissionReviewDays)
			answerStage(c, "formal-review", procedure.Refuse)
		}

		decide := func() {
			c := sim.FileSampleAdmission(world, false)
			answerStage(c, "formal-review", procedure.Accept)
			passWorkingDays(world, admissionHearingDays+1)
			answerStage(c, "joint-review", procedure.Object)
			world.PlayOut()
		}
		for _, tc := range []struct {
			script func()
			fault  sim.PlantedFault
			rules  []string
		}{
			{
				script: probe,
				fault:  sim.PlantedFault{On: "/check", From: `"ok":false`, To: `"ok":true`},
				rules:  []string{"admission.filing"},
			},
			{
				script: probe,
				fault:  sim.PlantedFault{On: "/check", From: `"due_day":"\d+`, To: `"due_day":"2025`},
				rules:  []string{"admission.timetable"},
			},
			{
				script: missDeadline,
				fault:  sim.PlantedFault{On: "/deliveries", From: `"user":"`, To: `"user":"other-`},
				rules:  []string{"message.extra", "message.missing"},
			},
			{
				script: missDeadline,
				fault:  sim.PlantedFault{On: "/deliveries", From: `(\{[^{}]*"kind":"early"[^{}]*\})`, To: `$1,$1`},
				rules:  []string{"message.repeated"},
			},
			{
				script: missDeadline,
				fault:  sim.PlantedFault{On: "GET /cases/", From: `("escalate_to":\{"role":")[\w.]+`, To: `${1}`},
				rules:  []string{"admission.overdue"},
			},
			{
				script: decide,
				fault: sim.PlantedFault{
					On:   "GET /tasks/",
					From: `("answer":"agree_if"[^{}]*"allowed":)true`,
					To:   `${1}false`,
				},
				rules: []string{"admission.expired"},
			},
		} {
			require.Subset(t, sim.ViolationsWithFault(&sim.Case{W: world}, tc.fault, tc.script), tc.rules)
		}
	})
}

func TestAdmissionThatIsAbandonedLapsesOnItsCorrectedLastDay(t *testing.T) {
	admissionStory(t, func(w *sim.World, c *sim.Case) {
		answerStage(c, "formal-review", procedure.Supplement)
		end := admissionFormOf(c).End.AddDays(20)
		sim.CorrectAndConfirm(c, sim.Object{"end": end})
		w.LoseEngine()
		w.Advance(sim.AtHour(end, 11))
		require.True(t, c.Open())
		reasons := sim.CopyReasons(c)
		sim.RequireWords(t, reasons[len(reasons)-1], end.Long(), "申请失效")
		w.Advance(sim.AtHour(end.AddDays(1), 11))
		require.Equal(t, procedure.Lapsed, c.Case.State)
	})
}
