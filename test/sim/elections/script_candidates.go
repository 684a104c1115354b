package elections

import (
	"encoding/json"
	"slices"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/server/elections"
	"gongzhi/test/sim"
)

// StrikeFirst strikes the first voter off the published roll, and returns the key that restores him.
func (e *ScriptedElection) StrikeFirst() string {
	e.W.Advance(e.W.Now().Add(time.Hour))
	e.Organiser.Post("/elections/"+e.Number+"/roll/corrections",
		sim.Object{"strike": []string{"00001"}, "why": "重复登记"}).Must()
	var roll elections.ElectorateView
	e.Organiser.Get("/elections/" + e.Number + "/roll").Into(&roll)
	return roll.Struck[0].Key
}

// UntilArrangedWithReserves leaves 主丙 and then 主丁 as reserves.
func (e *ScriptedElection) UntilArrangedWithReserves() {
	e.UntilNomination()
	e.UntilFinal(ScriptedPeople(append([]string{"主丙", "主丁"}, ScriptedNames...)...))
	e.Preselect()
}

// Preselect puts 主甲 and 主乙 before 主丙 and 主丁, and publishes the candidates and one station.
func (e *ScriptedElection) Preselect() {
	e.Send(e.Organiser, "preselection", "submit", sim.Object{
		"pre_issued":   700,
		"pre_returned": 700,
		"pre_votes": []sim.Object{
			{"name": "主甲", "votes": 400},
			{"name": "主乙", "votes": 300},
			{"name": "主丙", "votes": 150},
			{"name": "主丁", "votes": 10},
		},
	}).Must()
	e.PublishFinal("一站")
}

// Choices are the sorted names in one of the lists that the form offers.
func (e *ScriptedElection) Choices(list string) (names []string) {
	var all elections.FormChoices
	e.Organiser.Get("/elections/" + e.Number + "/choices").Into(&all)
	for _, c := range all.Lists[list] {
		names = append(names, c.Name)
	}
	slices.Sort(names)
	return names
}

// ElectWinners holds a poll at 一站 that elects the scripted winners.
func (e *ScriptedElection) ElectWinners() {
	e.To("2026-11-22")
	e.Vote(850, ScriptedWinners)
}

func (e *ScriptedElection) Disqualifies(name string) {
	e.T.Helper()
	e.Decided(e.Street, "disqualify", Decisions([]string{name}, name, "convicted", UnfitReason))
}

// UntilArrangedOnRoll publishes the candidates and one station. The imported roll begins with some other voters.
func (e *ScriptedElection) UntilArrangedOnRoll(others ...string) {
	e.UntilNominationOnRoll(others...)
	e.UntilFinal(ScriptedPeople(ScriptedNames...))
	e.PublishFinal("一站")
}

// ElectOnRoll holds the poll of an election with ten voters until the street is asked to file it.
func (e *ScriptedElection) ElectOnRoll() {
	e.Vote(8, map[string]int{"主甲": 8, "副甲": 8, "委甲": 8, "委乙": 8, "委戊": 8})
}

// Send answers a stage with only the fields that it writes, as the console does.
func (e *ScriptedElection) Send(by *sim.Actor, stage string, answer procedure.Answer, fields sim.Object) *sim.Response {
	return sim.SendAnswer(e.Case, stage, answer, sim.Reply{By: by, Opinion: "已核实", Form: fields})
}

// Checked returns what the page is told about a form, as JSON.
func (e *ScriptedElection) Checked(by *sim.Actor, stage string, fields sim.Object) string {
	e.T.Helper()
	var check hook.Check
	by.Post("/tasks/"+e.OpenTask(stage).ID+"/check", sim.Object{"form": fields}).Into(&check)
	text, err := json.Marshal(check)
	require.NoError(e.T, err)
	return string(text)
}

// Decisions finds some people fit, and one unfit on a ground.
func Decisions(names []string, unfit, ground, reason string) sim.Object {
	var rows []sim.Object
	for _, name := range names {
		row := sim.Object{"name": name, "result": "fit"}
		if name == unfit {
			row = sim.Object{"name": name, "result": "unfit", "ground": ground, "reason": reason}
		}
		rows = append(rows, row)
	}
	return sim.Object{"checks": rows}
}

// Leaves reports a withdrawal or a death.
func (e *ScriptedElection) Leaves(stage, field, name string) *sim.Response {
	e.T.Helper()
	e.Amend(e.Organiser, stage)
	return e.Send(e.Organiser, stage, "submit", sim.Object{field: []string{name}})
}

// Candidates are those of the last ballot's last contest.
func (e *ScriptedElection) Candidates() []string {
	ballots := e.Board().Ballots
	contests := ballots[len(ballots)-1].Contests
	return contests[len(contests)-1].Candidates
}
