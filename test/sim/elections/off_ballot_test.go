package elections

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/test/sim"
)

// untilPlaceWithReserves leaves 主丙 and then 主丁 as reserves.
func (e *scriptedElection) untilPlaceWithReserves() {
	e.untilNomination()
	e.untilFinal(scriptedPeople(append([]string{"主丙", "主丁"}, scriptedNames...)...))
	e.preselect()
}

func TestOffBallot_AMistakenDeathIsTakenBackAfterThePoll(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilPlaceWithReserves()
		e.leaves("stand_down", "deceased", "主甲").Must()
		e.to("2026-11-22")
		e.writeIn("主甲")
		require.NotContains(t, e.seated(), "主甲")
		e.refused(e.leaves("late_leave", "reinstated", "主乙"), "election.reinstated", "可以撤销的：主甲")
		e.leaves("late_leave", "reinstated", "主甲").Must()
		require.Contains(t, e.lastNotice("当选人变动"), "另选得票照常计入当选：主甲")
		require.NotContains(t, e.lastNotice("当选人变动"), "退出：")
		require.Contains(t, e.seated(), "主甲")
		require.Empty(t, e.choices("reinstatable"))
	})
}

func TestOffBallot_ADeathBarsFromTheRepeatedElectionUntilItIsTakenBack(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilElected()
		e.leaves("late_leave", "deceased", "副乙").Must()
		complaint := e.complain(nil)
		complaint.do(e.street, "decide", "annul", nil)
		complaint.do(e.street, "annul", "submit", sim.Object{
			"scope":   "winners",
			"winners": []string{"副甲"},
			"reason":  "贿选",
		})
		appeal := sim.Object{"round": "appeal", "appeals": complaint.Number, "received": e.W.Today(), "by": "副甲"}
		review := e.another(e.government(), "election-complaint", e.about(appeal))
		require.Equal(t, []any{"副甲", nil}, []any{review.Form()["by"], review.Form()["phone"]},
			"another person may ask for the review")

		again, people := complaint.repeatOn("2026-12-20"), scriptedPeople("副甲", "副乙")
		e.refused(again.send(e.organiser, "nomination", "submit", sim.Object{"people": people}),
			"election.deceased", "登记错了，撤销")
		require.Contains(t,
			again.send(e.organiser, "nomination", "submit", sim.Object{"people": people}).String(), "去世")
		again.send(e.organiser, "nomination", "submit", sim.Object{"people": scriptedPeople("副甲", "副丙")}).Must()
		e.refused(again.send(e.organiser, "nomination", "submit", sim.Object{
			"people":     people,
			"reinstated": []string{"副甲"},
		}), "election.reinstated", "不用撤销")
		again.send(e.organiser, "nomination", "submit", sim.Object{"people": people, "reinstated": []string{"副乙"}}).
			Must()
		again.send(e.organiser, "nomination", "submit", sim.Object{"people": people}).Must()
		again.to("2026-12-04")
		require.Contains(t, again.checked(e.street, "vetting", sim.Object{}), "副甲上一次的当选被认定无效")
	})
}

func TestSelection_AnUntouchedWithdrawalChangesNothing(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilPlaceWithReserves()
		preview := string(e.organiser.Post("/tasks/"+e.open("stand_down").ID+"/notices",
			sim.Object{"answer": "submit", "form": sim.Object{}}).Must().Body)
		require.Contains(t, preview, "主乙")
		require.NotContains(t, preview, "没有候选人")
		e.leaves("stand_down", "withdrawn", "主乙").Must()
		e.refused(e.leaves("stand_down", "withdrawn", "主乙"), "election.withdrawn", "没有新的变动")
	})
}

// preselect puts 主甲 and 主乙 before 主丙 and 主丁, and publishes the candidates and one station.
func (e *scriptedElection) preselect() {
	e.send(e.organiser, "preselection", "submit", sim.Object{
		"pre_issued":   700,
		"pre_returned": 700,
		"pre_votes": []sim.Object{
			{"name": "主甲", "votes": 400},
			{"name": "主乙", "votes": 300},
			{"name": "主丙", "votes": 150},
			{"name": "主丁", "votes": 10},
		},
	}).Must()
	e.submit("final", sim.Object{})
	e.place("一站")
}
