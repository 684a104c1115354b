package elections

import (
	"fmt"
	"maps"

	"github.com/stretchr/testify/require"

	"gongzhi/test/sim"
)

// Amend opens an amendment unless it is open.
func (e *ScriptedElection) Amend(by *sim.Actor, stage string) {
	e.T.Helper()
	if !e.At(stage) {
		e.Act(by, sim.Object{"action": "amend", "stage": stage}).Must()
		e.W.Observe()
	}
}

// Decide opens and answers an amendment, or the ruling on a suspension, with only its own fields, as the console does.
func (e *ScriptedElection) Decide(by *sim.Actor, stage string, fields sim.Object) *sim.Response {
	e.T.Helper()
	if stage != StageRuling {
		e.Amend(by, stage)
	}
	return sim.SendAnswer(e.Case, stage, "submit", sim.Reply{By: by, Opinion: "票箱被人抢走", Form: fields})
}

func (e *ScriptedElection) Decided(by *sim.Actor, stage string, fields sim.Object) {
	e.T.Helper()
	r := e.Decide(by, stage, fields)
	require.True(e.T, r.OK(), "%s: %s", stage, r)
}

func Boxes(names ...string) sim.Object { return sim.Object{"boxes": names} }

// Confirm has the witness confirm the count.
func (e *ScriptedElection) Confirm() {
	e.T.Helper()
	e.Do(e.Witness, "witness", "agree", nil)
}

// EvenVotes gives some people the same votes, and one fewer to each after the first so that nobody ties.
func EvenVotes(votes int, names ...string) map[string]int {
	all := map[string]int{}
	for i, name := range names {
		all[name] = votes - i
	}
	return all
}

var FiveWinners = []string{"主甲", "副甲", "委甲", "委乙", "委戊"}

// ProposeRecount has by propose that the sheets of a ballot are entered again.
func (e *ScriptedElection) ProposeRecount(by *sim.Actor, ballot int) *sim.Response {
	defer e.W.Observe()
	return by.Post("/cases/"+e.Number+"/corrections", sim.Object{"ballot": ballot, "reason": "两人都抄错了一行。"})
}

// Recounts is ProposeRecount with its confirmation.
func (e *ScriptedElection) Recounts(by *sim.Actor, ballot int) {
	e.T.Helper()
	e.ProposeRecount(by, ballot).Must()
	sim.ConfirmCorrection(e.Case)
}

// WinnersBut returns the votes of the scripted winners, with other votes for one person.
func WinnersBut(name string, votes int) map[string]int {
	all := maps.Clone(ScriptedWinners)
	all[name] = votes
	return all
}

// UntilSecondBallot enters 委乙's votes as too few, and plays to the morning of the second ballot.
func (e *ScriptedElection) UntilSecondBallot() {
	e.UntilOneSeatIsOpen()
	e.Submit("arrange", sim.Object{"next": "2026-11-24"})
	e.To("2026-11-24")
}

func WithMobileVoters(named ...string) sim.Object {
	return sim.Object{"stations": MobileArrangements(named...)["stations"]}
}

// MobileArrangements has one station, a mobile box for the named voters, and one for two voters who are not named.
func MobileArrangements(named ...string) sim.Object {
	return sim.Object{
		"hours": "8:00 至 18:00",
		"stations": []sim.Object{
			{"name": "一站", "place": "服务中心"},
			{"name": "东箱", "place": "幸福路", "voters": named},
			{"name": "西箱", "place": "潮声路", "mobile": 2},
		},
	}
}

// ScriptedWinners fill all five seats when 850 vote.
var ScriptedWinners = map[string]int{"主甲": 600, "主乙": 200, "副甲": 600, "委甲": 700, "委乙": 650, "委戊": 600}

// BalancedSheet is a sheet of the first ballot on which every ballot names the same five people.
func BalancedSheet(station string, issued, returned int) sim.Object {
	office := func(office string, names ...string) sim.Object {
		var lines []sim.Object
		for _, name := range names {
			lines = append(lines, sim.Object{"name": name, "for": returned})
		}
		return sim.Object{"office": office, "votes": lines}
	}
	return sim.Object{
		"station": station,
		"count": sim.Object{
			"issued":   issued,
			"returned": returned,
			"offices": []sim.Object{
				office("chair", "主甲"),
				office("vice_chair", "副甲"),
				office("member", "委甲", "委乙", "委戊"),
			},
		},
	}
}

func (e *ScriptedElection) PostSheet(by *sim.Actor, n int, body sim.Object) *sim.Response {
	return by.Post(fmt.Sprintf("/elections/%s/ballots/%d/sheets", e.Number, n), body)
}

// AgreeOn has two people enter the same sheets once the polls of the last ballot have closed.
func (e *ScriptedElection) AgreeOn(bodies ...sim.Object) {
	ballot := e.ClosePolls()
	for _, body := range bodies {
		e.PostSheet(e.Organiser, ballot, body).Must()
		e.PostSheet(e.Witness, ballot, body).Must()
	}
	e.W.Observe() // the last sheet ends the count
}
