package elections

import (
	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/sampleform"
	"gongzhi/test/sim"
)

// Corrects has by correct some values, and everybody who is asked confirm that.
func (e *ScriptedElection) Corrects(by *sim.Actor, values sim.Object) {
	e.T.Helper()
	r := sim.Correct(e.Case, by, values)
	require.True(e.T, r.OK(), "%s", r)
	sim.ConfirmCorrection(e.Case)
}

// IsFinal expects a correction to be refused as final, with a remedy in some words.
func (e *ScriptedElection) IsFinal(by *sim.Actor, values sim.Object, remedy string) {
	e.T.Helper()
	e.Refused(sim.Correct(e.Case, by, values), "correction.final", remedy)
}

// CallRecall files the recall of 委甲, and has its vote called for a day.
func (e *ScriptedElection) CallRecall(day string) {
	e.File("recall", sim.Object{
		"community": ScriptedCommunity,
		"received":  "2026-11-22",
		"people":    []sim.Object{{"name": "委甲", "office": "member"}},
		"serving":   5,
		"reasons":   "不履行职责",
		"by":        "all_voters",
		"signed":    300,
		"all":       1000,
	})

	e.Do(e.Street, "check", "accept", nil)
	e.Do(e.Street, "defence", "submit", sim.Object{})
	e.Do(e.Director, "call", "submit", sim.Object{
		"mode":     "all_voters",
		"voters":   1000,
		"day":      day,
		"hours":    "8:00 至 18:00",
		"stations": []sim.Object{{"name": "一站", "place": "服务中心"}},
	})
}

// LastDayOf returns the day with which a task's period ends.
func LastDayOf(task cases.TaskView) string { return calendar.DateOf(*task.Due).AddDays(-1).String() }

// UntilFiled elects 主甲, 副甲, 委甲, 委乙 and 委戊 on 22 November.
func (e *ScriptedElection) UntilFiled() {
	e.UntilElected()
	e.Do(e.Street, "review", "agree", nil)
}

func (e *ScriptedElection) DuePosts() string {
	return string(e.W.Admin.Get("/elections/posts").Must().Body)
}

// Annul declares the whole election void, and returns the script of the ruling.
func (e *ScriptedElection) Annul(ground string) *ScriptedElection {
	e.T.Helper()
	void := e.Another(e.Street, "election-void", e.About(nil))
	void.Do(e.Street, "annul", "submit", sim.Object{"scope": "whole", "ground": ground, "reason": "经查属实"})
	return void
}

// UntilClosed plays the election to its end on 22 November.
func (e *ScriptedElection) UntilClosed() {
	e.UntilFiled()
	e.HandOver()
}

func (e *ScriptedElection) HandOver() {
	e.Do(e.Street, "handover", "submit", nil)
	e.Do(e.Street, "leaders", "submit", sim.Object{"supervisors": []string{"监甲", "监乙", "监丙"}})
}

// About returns a form about the election, with further fields.
func (e *ScriptedElection) About(more sim.Object) sim.Object {
	return sampleform.Override(sim.Object{
		"community": ScriptedCommunity,
		"election":  e.Number,
		"points":    "唱票没有公开",
	}, more)
}

// Another files a case and returns a script for it.
func (e *ScriptedElection) Another(by *sim.Actor, kind procedure.Kind, form sim.Object) *ScriptedElection {
	return e.On(sim.MustFile(by, kind, form))
}

func (e *ScriptedElection) On(c *sim.Case) *ScriptedElection {
	other := *e
	other.Case = c
	return &other
}

func (e *ScriptedElection) Complain(more sim.Object) *ScriptedElection {
	e.T.Helper()
	form := e.About(more)
	form["by"] = Complainant
	form["phone"] = "13900001111"
	form["received"] = e.W.Today()
	return e.Another(e.Street, "election-complaint", form)
}

// RepeatOn sets the day of the repeated election, and returns its script.
func (e *ScriptedElection) RepeatOn(day string) *ScriptedElection {
	e.T.Helper()
	e.Do(e.Street, "repeat", "submit", sim.Object{"day": day})
	opened := sim.EventsOf[procedure.Child](e.Case, procedure.ChildOpened)
	for _, refusal := range sim.EventsOf[procedure.Child](e.Case, procedure.ChildRefused) {
		e.T.Fatal(refusal.Value.Refused)
	}
	return e.On(e.W.Case(opened[0].Value.Case))
}
