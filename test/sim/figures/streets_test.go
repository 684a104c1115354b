package figures_test

import (
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/server/reporting"
	"gongzhi/test/sim"
)

// playTwoStreets plays work that is admitted for a community in each of two streets, of which only the second misses
// its report. Beside it, another bureau's application for the first street waits too long for its decision.
func playTwoStreets(w *sim.World, check func(when string)) {
	const punctual, silent = "0101", "0201"
	admitted := sim.FileSampleAdmission(w, false)
	agreeUntil(admitted, "decision")
	twoPeriods := sim.Object{"reports": "monthly", "end": dayOf(admitted, "start").AddDays(50).String()}
	ordered := sim.Reply{Opinion: "按月报送。", Form: sim.WholeForm(admitted, twoPeriods)}
	sim.SendAnswer(admitted, "decision", procedure.AgreeIf, ordered).Must()

	isOverdue := func(t cases.TaskView) bool { return t.Holder.Unit == silent && t.Due != nil && t.Due.Before(w.Now()) }
	isDueToday := func(t cases.TaskView) bool { return t.Stage == "progress" && t.Day == w.Today().String() }

	lastDay := dayOf(admitted, "end").AddDays(30)
	for !slices.ContainsFunc(admitted.OpenTasks(), isOverdue) {
		if w.Today().After(lastDay) {
			w.Fatalf("script.overdue", admitted.Number, "no report became overdue")
		}
		answerAllBut(admitted, "progress", silent)
		w.Advance(sim.AtHour(w.Today().AddDays(1), 11))
		if slices.ContainsFunc(admitted.OpenTasks(), isDueToday) {
			check("on the last day of a report")
		}
	}
	check("with a report that is overdue in one street")

	expectLate := func(reader *sim.Actor, want int) {
		var overview reporting.OverviewView
		reader.Get("/overview").Must().Into(&overview)
		if overview.Total.Late != want {
			w.Fatalf(
				"script.late",
				admitted.Number,
				"%s has %d late cases, not %d",
				reader.Unit,
				overview.Total.Late,
				want,
			)
		}
	}
	expectLate(w.Actor(w.StreetOf(punctual), procedure.StreetHead), 0)
	expectLate(w.Actor(w.StreetOf(silent), procedure.StreetHead), 1)
	expectLate(w.Actor(sim.StatisticsBureau, procedure.DepartmentHead), 0)

	admitted.Act(w.Operator, sim.Object{"action": procedure.ActSuspend, "opinion": "等待核实。"}).Must()
	check("while the case with the overdue report is suspended")
	admitted.Act(w.Operator, sim.Object{"action": procedure.ActContinue, "opinion": "已经核实。"}).Must()

	waiting := sim.Apply(w, w.Actor(sim.DistrictCode+"-MZJ", procedure.DepartmentClerk))
	agreeUntil(waiting, "decision")
	w.Advance(sim.AtHour(calendar.DateOf(*waiting.OpenTasks()[0].Due), 11))
	check("with a decision that is overdue at the district")
	expectLate(w.Actor(w.StreetOf(punctual), procedure.StreetHead), 0)
}

// answerAllBut gives the first answer to every task, except those of one unit at a stage.
func answerAllBut(c *sim.Case, stage, unit string) {
	isAnswered := func(t cases.TaskView) bool { return t.Stage != stage || t.Holder.Unit != unit }
	for slices.ContainsFunc(c.OpenTasks(), isAnswered) {
		t := c.OpenTasks()[slices.IndexFunc(c.OpenTasks(), isAnswered)]
		by := c.W.Actor(t.Holder.Unit, t.Holder.Role)
		body := sim.Object{"action": procedure.ActAnswer, "answer": t.Options[0].Answer, "opinion": "已核对。"}
		if t.Options[0].Answer == procedure.Paid {
			body["files"] = []string{by.Attach()}
		}
		sim.Act(by, t.ID, body).Must()
	}
}
