package figures_test

import (
	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

// playAdmissions plays admissions side by side, in which everybody is honest but some are slow or silent. Only the
// operator moves a deadline that has passed, and he does so once.
func playAdmissions(w *sim.World, check func(when string)) {
	file := func() *sim.Case { return sim.FileSampleAdmission(w, false) }
	ordinary := file()
	unpaid := file()
	unreported := file()
	late := file()
	extended := file()
	extendedLate := file()
	withdrawn := file()
	refused := file()
	rejected := file()
	supplemented := file()
	ofAnotherBureau := sim.Apply(w, w.Actor(sim.DistrictCode+"-MZJ", procedure.DepartmentClerk))
	passWorkingDays := func(n int) { w.Advance(sim.AtHour(sim.AddWorkingDays(w.Today(), n), 11)) }

	for _, admitted := range []*sim.Case{ordinary, unpaid, unreported, ofAnotherBureau} {
		agreeUntil(admitted, "funding")
	}
	agreeUntil(rejected, "decision")
	answer(refused, procedure.Refuse)
	answer(supplemented, procedure.Supplement)
	extend(extended)
	emergency := fileBegunEmergency(w)
	withdraw(emergency)

	passWorkingDays(3)
	check("on the last day of the formal review")
	agreeUntil(emergency, "")
	agreeUntil(ordinary, "")
	agreeUntil(unreported, "")
	answer(supplemented, procedure.Submit)
	answer(supplemented, procedure.Refuse)
	answer(rejected, procedure.Object)
	check("while admitted work waits for its first day")

	passWorkingDays(2)
	unpaid.Act(w.Operator, sim.Object{"action": procedure.ActSuspend, "opinion": "等待核实。"}).Must()
	check("with overdue reviews")
	unpaid.Act(w.Operator, sim.Object{"action": procedure.ActContinue, "opinion": "已经核实。"}).Must()
	answer(extended, procedure.Refuse)
	withdraw(withdrawn)
	extend(extendedLate)
	answer(extendedLate, procedure.Refuse)
	answer(late, procedure.Accept)

	passWorkingDays(4)
	check("during the hearings")
	passWorkingDays(3) // nobody answers them
	agreeUntil(late, "decision")
	answer(late, procedure.Object)

	w.Advance(sim.AtHour(dayOf(unpaid, "start").AddDays(3), 11))
	check("with overdue payments")
	end := dayOf(ordinary, "end")
	for ordinary.Open() && !w.Today().After(end) {
		agreeUntil(ordinary, "")
		w.Advance(sim.AtHour(w.Today().AddDays(1), 11))
	}

	passWorkingDays(10)
	check("after the work has ended")
}

// fileBegunEmergency files an emergency whose work starts today, so that a withdrawal leaves it open for its payment.
func fileBegunEmergency(w *sim.World) *sim.Case {
	form := sim.AdmissionApplication(w, w.Today())
	form["end"] = w.Today().AddDays(40).String()
	form["communities"] = []string{"0101"}
	form["urgent"] = true
	form["declaration"] = "临政发7号"
	return sim.MustFile(w.Actor(sim.StatisticsBureau, procedure.DepartmentClerk), "admission", form)
}

// agreeUntil gives the first answer to every task until a stage is open, or no task is left.
func agreeUntil(c *sim.Case, stage string) {
	for !c.At(stage) && len(c.OpenTasks()) > 0 {
		answer(c, c.OpenTasks()[0].Options[0].Answer)
	}
}

// answer answers the first open task.
func answer(c *sim.Case, a procedure.Answer) {
	reply := sim.Reply{Opinion: "已核对。", Attach: a == procedure.Paid}
	if a == procedure.Submit {
		reply.Form = c.Form()
	}
	sim.SendAnswer(c, c.OpenTasks()[0].Stage, a, reply).Must()
}

func extend(c *sim.Case) {
	sim.Act(c.W.Operator, c.OpenTasks()[0].ID, sim.Object{
		"action":  procedure.ActExtend,
		"days":    3,
		"opinion": "材料较多。",
	}).Must()
}

func withdraw(c *sim.Case) {
	c.Act(sim.ApplicantOf(c), sim.Object{"action": procedure.ActWithdraw, "opinion": "不再开展。"}).Must()
	c.W.Observe()
}

func dayOf(c *sim.Case, field string) calendar.Date {
	text, _ := c.Form()[field].(string)
	day, err := calendar.ParseDate(text)
	if err != nil {
		c.W.Fatalf("script.form", c.Number, "%s: %v", field, err)
	}
	return day
}
