package sim

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/sampleform"
	"gongzhi/procedure"
)

// TestAdmissionSeeds plays seeds that together reach the hearings, every reminder and the execution.
func TestAdmissionSeeds(t *testing.T) {
	t.Parallel()
	reached := Coverage{}
	for _, seed := range []uint64{1, 2, 7, 8} {
		r, err := onSQLite(t.Context(), seed, admissionModel())
		requireSound(t, r, err)
		for key, n := range r.Coverage {
			reached[key] += n
		}
	}
	for _, key := range []string{
		"admission/correction/submit", "admission/street-hearing/agree", "admission/community-hearing/object", "admission/joint-review/object",
		"admission/decision/return", "admission/handover/missing", "admission/progress/report", "admission/inquiry",
		"reminder/early", "reminder/yellow", "reminder/due", "reminder/red", "reminder/escalate", ownDeadlineMissed, deputyReminded,
	} {
		require.Positive(t, reached[key], key)
	}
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
	require.Equal(t, day("2026-10-09"), addWorkingDays(day("2026-09-24"), 5))
	require.Equal(t, day("2027-02-01"), addWorkingDays(day("2027-01-29"), 2))
	require.Equal(t, day("2026-09-29"), addWorkingDays(day("2026-11-16"), -30))
	require.Equal(t, day("2026-03-12"), countPeriod(day("2026-02-13"), within(15, calendar.Workday), nil))
	require.Equal(t, day("2026-10-08"), countPeriod(day("2026-09-22"), within(10, calendar.Day), nil))
	pause := []dayInterval{{day("2026-03-03"), day("2026-03-05")}}
	require.Equal(t, day("2026-03-09"), countPeriod(day("2026-03-02"), within(3, calendar.Workday), pause))
	require.Equal(t, day("2026-02-28"), addCivilMonths(day("2026-01-31"), 1))
}

// requireNoticed audits a closed case anew with each fault in its record, and expects the rule of the fault.
func requireNoticed(t *testing.T, c *Case, faults []recordFault) {
	t.Helper()
	require.Empty(t, rulesOf(c.W.violations))
	require.False(t, c.Open())
	audit := func() {
		unchecked := &Case{W: c.W, Number: c.Number, CaseDetail: c.CaseDetail, Events: c.Events, model: c.model}
		unchecked.checkReminders(c.Events)
		c.model.Drive(unchecked).Check()
	}
	require.Empty(t, violationsOf(c.W, audit))
	for _, f := range faults {
		require.Contains(t, violationsInRecord(t, c, f, audit), f.rule, "%+v", f)
	}
}

// inCalmDistrict runs a script in a district in which every post of an admission is held.
func inCalmDistrict(t *testing.T, script func(w *World)) {
	t.Helper()
	playScript(t, scriptSeed, admissionModel(), func(w *World) {
		staffDepartments(w)
		script(w)
	})
}

// staffDepartments puts somebody into every post of the district's departments.
func staffDepartments(w *World) {
	for _, d := range departments {
		for _, role := range d.roles {
			w.Actor(DistrictCode+"-"+d.code, role)
		}
	}
}

// answerStage has the holder of a stage of an admission give an answer that must be accepted.
func answerStage(c *Case, stage string, answer procedure.Answer) {
	r := reply{opinion: "已核对。", attach: answer == procedure.Paid}
	if answer == procedure.Submit {
		r.form = c.Form()
	}
	sendAnswer(c, stage, answer, r).Must()
}

func passWorkingDays(w *World, n int) { w.Advance(atHour(addWorkingDays(w.Today(), n), 11)) }

// fileSampleAdmission files an application for two communities of different streets, with two reporting periods.
func fileSampleAdmission(w *World, urgent bool) *Case {
	start := addWorkingDays(w.Today(), admissionLeadDays+10)
	form := admissionApplication(w, start)
	form["end"] = start.AddDays(40).String()
	form["communities"] = []string{"0101", "0201"}
	if urgent {
		form["urgent"] = true
		form["declaration"] = "临政发7号"
	}
	return mustFile(w.Actor(DistrictCode+"-TJJ", procedure.DepartmentClerk), "admission", form)
}

func TestACommunityIsReportedToItsOwnStreet(t *testing.T) {
	t.Parallel()
	inCalmDistrict(t, func(w *World) {
		c := fileSampleAdmission(w, false)
		answerStage(c, "formal-review", procedure.Accept)
		for _, task := range c.OpenTasks() {
			if task.Stage == "community-hearing" {
				act(w.Operator, task.ID, Object{"action": procedure.ActEscalate, "opinion": "请督促。"}).Must()
			}
		}
		var told []string
		for _, e := range EventsOf[procedure.Reminded](c, procedure.TaskReminded) {
			told = append(told, e.Value.To.Unit)
		}
		require.Equal(t, []string{w.StreetOf("0101"), w.StreetOf("0201")}, told)
	})
}

// playEventfulAdmission plays a case with a correction, an extension, silence, delays, missing money and a complaint to its end.
func playEventfulAdmission(w *World) *Case {
	c := fileSampleAdmission(w, false)
	answerStage(c, "formal-review", procedure.Supplement)
	passWorkingDays(w, 2)
	answerStage(c, "correction", procedure.Submit)
	w.Operator.Post("/tasks/"+c.OpenTasks()[0].ID+"/actions", Object{"action": procedure.ActExtend, "days": 2, "opinion": "材料较多。"}).Must()
	passWorkingDays(w, 6)
	answerStage(c, "formal-review", procedure.Accept)
	answerStage(c, "community-hearing", procedure.Object)
	passWorkingDays(w, 16)
	answerStage(c, "joint-review", procedure.Object)
	passWorkingDays(w, 1)
	answerStage(c, "decision", procedure.Agree)
	answerStage(c, "publication", procedure.Publish)
	answerStage(c, "funding", procedure.Paid)
	answerStage(c, "handover", procedure.Missing)
	answerStage(c, "funding", procedure.Paid)
	answerStage(c, "handover", procedure.Received)
	answerStage(c, "handover", procedure.Received)
	w.Advance(atHour(admissionFormOf(c).Start, 11))
	c.Act(w.Actor("0101", procedure.CommunityDirector), Object{"action": procedure.ActComplain, "opinion": "要求另报一张表。"}).Must()
	w.Observe()
	answerStage(c, "inquiry", procedure.Keep)
	w.PlayOut()
	return c
}

// TestAdmissionInvariants is the control of the invariants of admissions and of reminders.
func TestAdmissionInvariants(t *testing.T) {
	t.Parallel()
	inCalmDistrict(t, func(w *World) {
		c := playEventfulAdmission(w)
		firstTask := c.Tasks[0].ID
		requireNoticed(t, c, []recordFault{
			{rule: "admission.unheard", on: `task.opened .*"community-hearing".*"0201"`, from: `"0201"`, to: `"0101"`},
			{rule: "admission.unheard", on: `task.opened .*"street-hearing".*"LH-02"`, from: `"LH-02"`, to: `"LH-01"`},
			{rule: "admission.unheard", on: `task.opened .*"joint-review"`, from: `"LH-CZJ"`, to: `"LH-MZJ"`},
			{rule: "admission.unheard", on: `task.closed .*逾期未反馈`, drop: true},
			{rule: "admission.asked", on: `task.opened .*"stage":"decision"`, from: string(procedure.JointMeeting), to: string(procedure.AdmissionOffice)},
			{rule: "admission.answerer", on: `task.opened .*"stage":"publication"`, from: `"LH-SGB"`, to: `"LH-MZJ"`},
			{rule: "admission.order", on: `task.answered .*"stage":"decision"`, from: `"agree"`, to: `"object"`},
			{rule: "admission.result", on: `stage.left .*"street-hearing"`, from: `"answer":"\w+"`, to: `"answer":"agree"`},
			{rule: "admission.outcome", on: `case.closed`, from: string(procedure.Completed), to: string(procedure.Revoked)},
			{rule: "admission.period", on: `clock.started .*听取社区意见`, from: `"n":5`, to: `"n":4`},
			{rule: "admission.period", on: `clock.paused`, drop: true},
			{rule: "admission.period", on: `clock.started .*执行进展`, from: `"day":"\d+`, to: `"day":"2025`},
			{rule: "admission.unfunded", on: `task.answered .*"handover".*"0201"`, from: `"received"`, to: `"missing"`},
			{rule: "admission.reports", on: `task.opened .*"stage":"progress"`, from: `"0201"`, to: `"0101"`},
			{rule: "admission.order", on: `case.phased`, drop: true},
			{rule: "admission.list", on: `list.published .*"add"`, drop: true},
			{rule: "admission.complaint", on: `case.copied`, drop: true},
			{rule: "deadline.day", on: `clock.started .*听取社区意见`, from: `"n":5`, to: `"n":4`},
			{rule: "deadline.resumed", on: `clock.resumed`, from: `"n":3`, to: `"n":4`},
			{rule: "deadline.extended", on: `clock.redated`, repeat: true},
			{rule: "deadline.task", on: `task.opened .*"stage":"publication"`, from: `"due":"\d+`, to: `"due":"2025`},
			{rule: "deadline.own", on: `task.opened .*"stage":"decision"`, from: `"due":"\d+`, to: `"due":"2027`},
			{rule: "reminder.missing", on: `task.reminded .*"early"`, drop: true},
			{rule: "reminder.missing", on: `task.reminded .*"yellow"`, drop: true},
			{rule: "reminder.missing", on: `task.reminded .*"due"`, drop: true},
			{rule: "reminder.missing", on: `task.reminded .*"red"`, drop: true},
			{rule: "reminder.missing", on: `task.reminded .*"escalate"`, drop: true},
			{rule: "reminder.extra", on: `task.reminded .*"escalate"`, shift: -24 * time.Hour},
			{rule: "reminder.extra", on: `task.reminded .*"yellow"`, repeat: true},
			{rule: "reminder.closed", on: `stage.left .*"formal-review"`, from: `^.+`, to: `task.reminded {"task":"` + firstTask + `"}`},
			{rule: "reminder.silence", on: `task.closed .*逾期未反馈`, drop: true},
			{rule: "reminder.superior", on: `task.reminded .*"escalate"`, from: string(procedure.GovernmentOffice), to: string(procedure.Supervision)},
		})
		emergency := fileSampleAdmission(w, true)
		passWorkingDays(w, admissionRegulariseDays+1)
		requireNoticed(t, emergency, []recordFault{
			{rule: "admission.emergency", on: `case.copied .*"0201"`, drop: true},
			{rule: "admission.emergency", on: `case.closed`, shift: 24 * time.Hour},
		})
	})
}

// TestListInvariants is the control of the invariants of a refusal and of a revision of the list.
func TestListInvariants(t *testing.T) {
	t.Parallel()
	inCalmDistrict(t, func(w *World) {
		fileRefusal(w)
		w.PlayOut()
		requireNoticed(t, w.Cases[0], []recordFault{
			{rule: "refusal.unheard", on: `task.opened .*"department-knows"`, from: `"unit":"[\w-]+"`, to: `"unit":"LH-CY"`},
			{rule: "refusal.outcome", on: `stage.left .*"supervision-knows"`, drop: true},
			{rule: "refusal.receipt", on: `receipt.issued`, drop: true},
		})
		revision := mustFile(w.Actor(social, procedure.AdmissionOffice), "revision", sampleform.Revision())
		w.PlayOut()
		requireNoticed(t, revision, []recordFault{
			{rule: "revision.unheard", on: `task.opened .*"hearing"`, from: `"LH-02"`, to: `"LH-01"`},
			{rule: "revision.order", on: `task.answered .*"decision"`, from: `"agree"`, to: `"object"`},
			{rule: "revision.period", on: `clock.started`, from: `"n":15`, to: `"n":16`},
		})
	})
}

// TestSpoiledResponsesAreNoticed is the control of the invariants that read more than the record.
func TestSpoiledResponsesAreNoticed(t *testing.T) {
	t.Parallel()
	inCalmDistrict(t, func(w *World) {
		clerk := w.Actor(DistrictCode+"-TJJ", procedure.DepartmentClerk)
		probe := func() { probeAdmissionDates(clerk, admissionApplication(w, w.Today())) }
		missDeadline := func() {
			plan := admissionPlan{delays: delayPlan{checksMessages: true}}
			c, r := w.FileDriven(clerk, "admission", admissionApplication(w, w.Today().AddDays(90)), plan.drive)
			r.Must()
			passWorkingDays(w, admissionReviewDays+1)
			answerStage(c, "formal-review", procedure.Refuse)
		}
		decide := func() {
			c := fileSampleAdmission(w, false)
			answerStage(c, "formal-review", procedure.Accept)
			passWorkingDays(w, admissionHearingDays+1)
			answerStage(c, "joint-review", procedure.Object)
			w.PlayOut()
		}
		for _, tc := range []struct {
			script func()
			fault  plantedFault
			rules  []string
		}{
			{probe, plantedFault{on: "/check", from: `"ok":false`, to: `"ok":true`}, []string{"admission.filing"}},
			{probe, plantedFault{on: "/check", from: `"due_day":"\d+`, to: `"due_day":"2025`}, []string{"admission.timetable"}},
			{missDeadline, plantedFault{on: "/deliveries", from: `"user":"`, to: `"user":"other-`}, []string{"message.extra", "message.missing"}},
			{missDeadline, plantedFault{on: "GET /cases/", from: `("escalate_to":\{"role":")[\w.]+`, to: `${1}`}, []string{"admission.overdue"}},
			{decide, plantedFault{on: "GET /tasks/", from: `("answer":"agree_if"[^{}]*"allowed":)true`, to: `${1}false`}, []string{"admission.expired"}},
		} {
			require.Subset(t, violationsWithFault(&Case{W: w}, tc.fault, tc.script), tc.rules)
		}
	})
}

func TestAdmissionThatIsAbandonedLapsesOnItsCorrectedLastDay(t *testing.T) {
	admissionStory(t, func(w *World, c *Case) {
		answerStage(c, "formal-review", procedure.Supplement)
		end := admissionFormOf(c).End.AddDays(20)
		correctAndConfirm(c, Object{"end": end})
		w.loseEngine()
		w.Advance(atHour(end, 11))
		require.True(t, c.Open())
		reasons := copyReasons(c)
		requireWords(t, reasons[len(reasons)-1], end.Long(), "申请失效")
		w.Advance(atHour(end.AddDays(1), 11))
		require.Equal(t, procedure.Lapsed, c.Case.State)
	})
}
