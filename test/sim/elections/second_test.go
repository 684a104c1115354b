package elections

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/test/sim"
)

func TestElection_SecondBallotTakesAWithdrawalAndAnotherDay(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		amend := func() *sim.Response {
			defer e.W.Observe()
			return e.Act(e.Organiser, sim.Object{"action": "amend", "stage": "move_next"})
		}
		e.UntilOneSeatIsOpen()
		e.Refused(amend(), "amend.closed", "公布后")
		e.Submit("arrange", sim.Object{"next": "2026-11-28"})
		e.Refused(e.Decide(e.Organiser, "stand_down", sim.Object{"withdrawn": []string{"委甲"}}),
			"election.withdrawn", "已当选")
		e.Decided(e.Organiser, "stand_down", sim.Object{"withdrawn": []string{"委乙"}})
		e.Submit("renomination", sim.Object{}) // nobody else is willing
		e.Do(e.Street, "revetting", "agree", nil)

		amend().Must()
		e.Refused(e.Try(e.Organiser, "move_next", "submit", sim.Object{"next": "2027-02-01"}), "election.next", "不得晚于")
		e.Submit("move_next", sim.Object{"next": "2026-11-30"})
		require.Contains(t, e.LastNotice("另行选举公告"), "2026年11月30日")
		require.Contains(t, e.LastNotice("另行选举公告"), "原定日期：2026年11月28日")
		require.Contains(t, e.LastNotice("另行选举公告"), "改期理由：台风\n本次为另行选举，仅选举缺额，已当选人员不受影响。\n委员（应选 1 人）：委丙")
		e.To("2026-11-28")
		require.Len(t, e.Board().Ballots, 1)
		e.To("2026-11-30")
		require.Equal(t, []string{"count"}, e.OpenStages())
		require.Equal(t, []string{"委丙"}, e.Board().Ballots[1].Contests[0].Candidates)
	})
}

func TestElection_RepeatedBallotTakesAWithdrawal(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.UntilPoll("一站")
		e.Sheet("一站", 850, 851, ScriptedWinners)
		e.Confirm()
		e.Submit("arrange", sim.Object{"next": "2026-11-24"})
		e.Decided(e.Organiser, "stand_down", sim.Object{"withdrawn": []string{"主乙"}})
		e.To("2026-11-25") // the further nomination takes too long
		e.Renominate("主丙")
		e.Submit("arrange", sim.Object{"next": "2026-11-28"})
		require.Contains(t, e.LastNotice("再次投票公告"), "主任（应选 1 人）：主甲、主丙")
		e.To("2026-11-28")
		require.Equal(t, []string{"主甲", "主丙"}, e.Board().Ballots[1].Contests[0].Candidates)
	})
}

func TestElection_SomebodyVoidedGetsNoSeatAsAWriteInAndNoCertificate(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.UntilElected()
		e.Do(e.Street, "review", "object", nil)
		e.Do(e.Street, "bar", "submit", sim.Object{"barred": []string{"主甲"}})
		e.Paper("report", "&id=1", "主甲的当选已公告无效")
		e.Paper("report", "&id=1-2", "不得任职", "缺额：主任 1 人")
		e.Submit("arrange", sim.Object{"next": "2026-11-22"})
		offices := []sim.Object{
			{"office": "chair", "votes": []sim.Object{{"name": "主乙", "for": 250}, {"name": "主 甲", "for": 350}}},
		}
		e.AgreeOn(sim.Object{"station": "一站", "count": sim.Object{"issued": 600, "returned": 600, "offices": offices}})
		e.Confirm()
		require.Equal(t, "主乙", e.Seated()[0])
		e.Do(e.Street, "review", "agree", nil)
		require.NotContains(t, e.Paper("certificates", "", "主乙："), "主甲")
	})
}

func TestElection_ASuccessorStandsInTheRepeatedBallotOrIsRefused(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		with := func(names ...string) []sim.Object {
			return ScriptedPeople(slices.Concat(ScriptedNames, []string{"委丁"}, names)...)
		}
		e.UntilNomination()
		e.UntilFinal(with("主丙", "委己", "委庚"))
		var ranked []sim.Object
		for i, name := range []string{"主甲", "主乙", "主丙", "委甲", "委乙", "委丙", "委戊", "委丁", "委己", "委庚"} {
			ranked = append(ranked, sim.Object{"name": name, "votes": 400 - i})
		}
		e.Submit("preselection", sim.Object{"pre_issued": 700, "pre_returned": 700, "pre_votes": ranked})
		e.PublishFinal("一站")
		e.Submit("candidates_meeting", nil)
		e.To("2026-11-22")
		e.Sheet("一站", 850, 851, ScriptedWinners)
		e.Confirm()
		e.Submit("arrange", sim.Object{"next": "2026-11-28"})

		needless := sim.Object{"withdrawn": []string{"委丁"}, "people": with("委己", "委庚")}
		e.Refused(e.Decide(e.Organiser, "stand_down", needless), "election.successor", "委庚不会列入选票")
		e.Decided(e.Organiser, "stand_down", sim.Object{"withdrawn": []string{"主乙"}, "people": with("委己", "主丙")})
		e.To("2026-11-28")
		require.Equal(t, []string{"主甲", "主丙"}, e.Board().Ballots[1].Contests[0].Candidates)

		e.Vote(400, map[string]int{"主甲": 300})
		e.Do(e.Street, "new_day", "submit", sim.Object{"day": "2026-12-13"})
		require.Contains(t, e.LastNotice("选举日变更公告"), "主任（应选 1 人）：主甲、主丙")
	})
}

func TestElection_AFailedBallotIsRepeatedWithEnoughCandidates(t *testing.T) {
	for name, c := range map[string]struct{ issued, returned int }{"invalid": {850, 851}, "too few": {400, 400}} {
		t.Run(name, func(t *testing.T) {
			ScriptElection(t, func(e *ScriptedElection) {
				e.UntilPoll("一站")
				e.Sheet("一站", c.issued, c.returned, map[string]int{"主甲": 300})
				e.Leaves("late_leave", "deceased", "主乙").Must()
				e.Confirm()
				if c.issued == c.returned {
					e.Do(e.Street, "new_day", "submit", sim.Object{"day": "2026-12-06"})
				}
				require.Equal(t, []string{"renomination"}, e.OpenStages())
				e.Renominate("主丙")
				require.Subset(t, []string{"arrange", "place"}, e.OpenStages())
				require.NotEmpty(t, e.OpenStages())
			})
		})
	}
}
