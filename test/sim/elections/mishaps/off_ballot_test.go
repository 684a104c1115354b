package mishaps

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/test/sim"
	"gongzhi/test/sim/elections"
)

func TestOffBallot_AMistakenDeathIsTakenBackAfterThePoll(t *testing.T) {
	elections.ScriptElection(t, func(e *elections.ScriptedElection) {
		e.UntilArrangedWithReserves()
		e.Leaves("stand_down", "deceased", "主甲").Must()
		e.To("2026-11-22")
		writeIn(e, "主甲")
		require.NotContains(t, e.Seated(), "主甲")
		e.Refused(e.Leaves("late_leave", "reinstated", "主乙"), "election.reinstated", "可撤销的人员：主甲")
		e.Leaves("late_leave", "reinstated", "主甲").Must()
		require.Contains(t, e.LastNotice("当选人变动"), "作为另选人的得票仍作为当选依据：主甲")
		require.NotContains(t, e.LastNotice("当选人变动"), "退出：")
		require.Contains(t, e.Seated(), "主甲")
		require.Empty(t, e.Choices("reinstatable"))
	})
}

func TestOffBallot_ADeathBarsFromTheRepeatedElectionUntilItIsTakenBack(t *testing.T) {
	elections.ScriptElection(t, func(e *elections.ScriptedElection) {
		e.UntilElected()
		e.Leaves("late_leave", "deceased", "副乙").Must()
		complaint := e.Complain(nil)
		complaint.Do(e.Street, "decide", "annul", nil)
		complaint.Do(e.Street, "annul", "submit", sim.Object{
			"scope":   "winners",
			"winners": []string{"副甲"},
			"reason":  "贿选",
		})
		appeal := sim.Object{"round": "appeal", "appeals": complaint.Number, "received": e.W.Today(), "by": "副甲"}
		review := e.Another(government(e), "election-complaint", e.About(appeal))
		require.Equal(t, "副甲", review.Form()["by"], "another person may ask for the review")
		require.Nil(t, review.Form()["phone"], "another person may ask for the review")

		again, people := complaint.RepeatOn("2026-12-20"), elections.ScriptedPeople("副甲", "副乙")
		e.Refused(again.Send(e.Organiser, "nomination", "submit", sim.Object{"people": people}),
			"election.deceased", "撤销误登记")
		require.Contains(t,
			again.Send(e.Organiser, "nomination", "submit", sim.Object{"people": people}).String(), "去世")
		again.Send(e.Organiser, "nomination", "submit",
			sim.Object{"people": elections.ScriptedPeople("副甲", "副丙")}).Must()
		e.Refused(again.Decide(e.Organiser, "more_nominees", sim.Object{
			"people":     people,
			"reinstated": []string{"副甲"},
		}), "election.reinstated", "无需撤销")
		again.Decided(e.Organiser, "more_nominees", sim.Object{"people": people, "reinstated": []string{"副乙"}})
		again.Decided(e.Organiser, "more_nominees", sim.Object{"people": people})
		again.To("2026-12-04")
		require.Contains(t, again.Checked(e.Street, "vetting", sim.Object{}), "副甲上一次的当选被认定无效")
	})
}

func TestSelection_AnUntouchedWithdrawalChangesNothing(t *testing.T) {
	elections.ScriptElection(t, func(e *elections.ScriptedElection) {
		e.UntilArrangedWithReserves()
		e.Amend(e.Organiser, "stand_down")
		preview := string(e.Organiser.Post("/tasks/"+e.OpenTask("stand_down").ID+"/notices",
			sim.Object{"answer": "submit", "form": sim.Object{}}).Must().Body)
		require.Contains(t, preview, "主乙")
		require.NotContains(t, preview, "无候选人")
		e.Leaves("stand_down", "withdrawn", "主乙").Must()
		e.Refused(e.Leaves("stand_down", "withdrawn", "主乙"), "election.withdrawn", "无新增变动")
	})
}
