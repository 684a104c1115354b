package elections

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/test/sim"
)

func TestElection_SecondBallotTakesAWithdrawalAndAnotherDay(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		amend := func() *sim.Response {
			defer e.W.Observe()
			return e.Act(e.organiser, sim.Object{"action": "amend", "stage": "move_next"})
		}
		e.untilOneSeatIsOpen()
		e.refused(amend(), "amend.closed", "公布以后")
		e.submit("arrange", sim.Object{"next": "2026-11-28"})
		e.refused(e.try(e.organiser, "stand_down", "submit", sim.Object{"withdrawn": []string{"委甲"}}),
			"election.withdrawn", "已经当选")
		e.submit("stand_down", sim.Object{"withdrawn": []string{"委乙"}})
		e.submit("renomination", sim.Object{}) // nobody else is willing
		e.do(e.street, "revetting", "agree", nil)

		amend().Must()
		e.refused(e.try(e.organiser, "move_next", "submit", sim.Object{"next": "2027-02-01"}), "election.next", "不能晚于")
		e.submit("move_next", sim.Object{"next": "2026-11-30"})
		require.Contains(t, e.lastNotice("再次投票公告"), "2026年11月30日")
		require.Contains(t, e.lastNotice("再次投票公告"), "改期理由：台风\n这次是另行选举，只选缺额，已经当选的不受影响。\n委员（应选 1 人）：委丙")
		e.to("2026-11-28")
		require.Len(t, e.board().Ballots, 1)
		e.to("2026-11-30")
		require.Equal(t, []string{"count"}, e.openStages())
		require.Equal(t, []string{"委丙"}, e.board().Ballots[1].Contests[0].Candidates)
	})
}

func TestElection_RepeatedBallotTakesAWithdrawal(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilPoll("一站")
		e.sheet("一站", 850, 851, scriptedWinners)
		e.confirm()
		e.submit("arrange", sim.Object{"next": "2026-11-24"})
		e.submit("stand_down", sim.Object{"withdrawn": []string{"主乙"}})
		e.to("2026-11-25") // the further nomination takes too long
		e.renominate("主丙")
		e.submit("arrange", sim.Object{"next": "2026-11-28"})
		require.Contains(t, e.lastNotice("再次投票公告"), "主任（应选 1 人）：主甲、主丙")
		e.to("2026-11-28")
		require.Equal(t, []string{"主甲", "主丙"}, e.board().Ballots[1].Contests[0].Candidates)
	})
}

func TestElection_SomebodyVoidedGetsNoSeatAsAWriteInAndNoCertificate(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilElected()
		e.do(e.street, "review", "object", nil)
		e.do(e.street, "bar", "submit", sim.Object{"barred": []string{"主甲"}})
		e.paper("report", "&id=1", "主甲的当选后来公告无效")
		e.paper("report", "&id=1-2", "不能任职", "缺额：主任 1 人")
		e.submit("arrange", sim.Object{"next": "2026-11-22"})
		offices := []sim.Object{
			{"office": "chair", "votes": []sim.Object{{"name": "主乙", "for": 250}, {"name": "主 甲", "for": 350}}},
		}
		e.agreeOn(sim.Object{"station": "一站", "count": sim.Object{"issued": 600, "returned": 600, "offices": offices}})
		e.confirm()
		require.Equal(t, "主乙", e.seated()[0])
		e.do(e.street, "review", "agree", nil)
		require.NotContains(t, e.paper("certificates", "", "主乙："), "主甲")
	})
}

func TestElection_ASuccessorStandsInTheRepeatedBallotOrIsRefused(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		with := func(names ...string) []sim.Object {
			return scriptedPeople(slices.Concat(scriptedNames, []string{"委丁"}, names)...)
		}
		e.untilNomination()
		e.untilFinal(with("主丙", "委己", "委庚"))
		e.submit("preselection", sim.Object{"people": with()})
		e.submit("final", sim.Object{})
		e.place("一站")
		e.submit("candidates_meeting", nil)
		e.to("2026-11-22")
		e.sheet("一站", 850, 851, scriptedWinners)
		e.confirm()
		e.submit("arrange", sim.Object{"next": "2026-11-28"})

		needless := sim.Object{"withdrawn": []string{"委丁"}, "people": with("委己")}
		e.refused(e.try(e.organiser, "stand_down", "submit", needless), "election.successor", "委己不会列入选票")
		e.submit("stand_down", sim.Object{"withdrawn": []string{"主乙"}, "people": with("主丙")})
		e.to("2026-11-28")
		require.Equal(t, []string{"主甲", "主丙"}, e.board().Ballots[1].Contests[0].Candidates)

		e.vote(400, map[string]int{"主甲": 300})
		e.do(e.street, "new_day", "submit", sim.Object{"day": "2026-12-13"})
		require.Contains(t, e.lastNotice("选举日变更公告"), "主任（应选 1 人）：主丙、主甲")
	})
}

func TestElection_AFailedBallotIsRepeatedWithEnoughCandidates(t *testing.T) {
	for name, c := range map[string]struct{ issued, returned int }{"invalid": {850, 851}, "too few": {400, 400}} {
		t.Run(name, func(t *testing.T) {
			scriptElection(t, func(e *scriptedElection) {
				e.untilPoll("一站")
				e.sheet("一站", c.issued, c.returned, map[string]int{"主甲": 300})
				e.submit("count", nil)
				e.leaves("late_leave", "deceased", "主乙").Must()
				e.do(e.witness, "witness", "agree", nil)
				if c.issued == c.returned {
					e.do(e.street, "new_day", "submit", sim.Object{"day": "2026-12-06"})
				}
				require.Equal(t, []string{"renomination"}, e.openStages())
				e.renominate("主丙")
				require.Subset(t, []string{"arrange", "place", "stand_down"}, e.openStages())
				require.NotEmpty(t, e.openStages())
			})
		})
	}
}
