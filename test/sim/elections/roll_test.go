package elections

import (
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	electionapi "gongzhi/features/elections/api"
	"gongzhi/procedure"
	"gongzhi/test/sim"
)

func TestElection_SizeOfAPaperRollChangesWithANotice(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilRoll()
		e.submit("roll", sim.Object{"voters": 300, "representatives": []string{"代甲", "代乙"}})
		e.untilFinal(scriptedPeople(scriptedNames...))
		require.Empty(t, e.notices("更正公告"))

		e.submit("final", sim.Object{"voters": 298, "roll_note": "两人重复登记", "representatives": []string{"代甲", "代丙"}})
		require.Contains(t, e.lastNotice("更正公告"), "更正后共 298 人")
		require.Contains(t, e.lastNotice("更正公告"), "两人重复登记")
		require.Contains(t, e.lastNotice("居民代表名单"), "代甲、代丙")
		e.place("一站")
		e.to("2026-11-22")
		require.EqualValues(t, 298, e.board().Ballots[0].Voters)
	})
}

func TestElection_CorrectionAtTheObjectionsIsTheReasonForAnotherSize(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilRoll()
		e.submit("roll", sim.Object{"voters": 300})
		e.submit("nomination", sim.Object{"people": scriptedPeople(scriptedNames...)})
		e.to("2026-11-03")
		e.do(e.organiser, "decision", "publish", nil)
		e.vetAndPublish()
		e.submit("final", sim.Object{"voters": 302})
		require.Contains(t, e.lastNotice("更正公告"), "更正后共 302 人")
		require.Len(t, sim.CopyReasons(e.Case), 1, "only a cut is copied to the street")
	})
}

func TestElection_NomineeWhoIsStruckOffIsNoCandidate(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilNominationOnRoll("李明", "委丁")
		strike := func(no string) (v electionapi.CorrectionView) {
			e.organiser.Post("/elections/"+e.Number+"/roll/corrections",
				sim.Object{"strike": []string{no}, "why": "迁出"}).Into(&v)
			return v
		}
		people := scriptedPeople(append([]string{"委丁"}, scriptedNames...)...)
		e.submit("nomination", sim.Object{"people": people})
		require.Empty(t, strike("00001").Warnings)
		require.Contains(t, fmt.Sprint(strike("00002").Warnings), "委丁是本次选举的被提名人")
		e.untilFinal(people)

		e.refused(e.try(e.organiser, "final", "submit", nil), "election.struck", "委丁已经从选民名单上除名")
		e.refused(e.try(e.organiser, "final", "submit", sim.Object{"people": people[1:], "voters": 3}),
			"election.voters", "选民名单上有 8 人")
		e.submit("final", sim.Object{"people": people[1:]})
		require.Contains(t, e.lastNotice("正式候选人公告"), "已经从选民名单上除名：委丁")
		require.Len(t, e.notices("更正公告"), 1)
	})
}

func TestElection_WriteInsAreLinesOfTheRoll(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilNominationOnRoll("王芳", "王芳", "王芳", "李明") // 委甲 is line 9
		e.untilFinal(append(scriptedPeople(scriptedNames...), sim.Object{
			"name":   "王芳",
			"no":     "2",
			"office": "member",
			"sex":    "female",
			"by":     "party",
		}))
		e.submit("final", sim.Object{})
		e.place("一站")
		e.to("2026-11-22")

		lines := func(votes ...any) (all []sim.Object) {
			for pair := range slices.Chunk(votes, 2) {
				all = append(all, sim.Object{"name": pair[0], "for": pair[1]})
			}
			return all
		}
		offices := []sim.Object{
			{"office": "chair", "votes": lines("主甲", 12, "主乙", 0)},
			{"office": "vice_chair", "votes": lines("副甲", 12, "副乙", 0)},
			{
				"office": "member",
				"votes": lines("委甲", 5, "委乙", 8, "委丙", 0, "委戊", 0, "王芳", 4, "委甲（00009）", 1, "委甲（9-101）", 1, "王芳(2)", 3,
					"王芳（3）", 1, "王芳（00003）", 1, "李明", 1, "李明（4）", 2),
			},
		}
		e.agreeOn(sim.Object{"station": "一站", "count": sim.Object{"issued": 12, "returned": 12, "offices": offices}})
		e.confirm()
		require.ElementsMatch(t, []string{"主甲", "副甲", "委甲", "委乙", "王芳"}, e.seated())
		sim.RequireWords(t, e.lastNotice("结果"), "委甲 7 票", "王芳 7 票", "王芳（00003） 2 票", "李明 3 票")
	})
}

func TestElection_WithdrawalTakesNoSignerAfterIt(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilPlace()
		add := func(stage, action string) *sim.Response {
			return e.organiser.Post("/tasks/"+e.open(stage).ID+"/actions", sim.Object{
				"action": action,
				"target": sim.Object{"unit": e.W.StreetOf(scriptedCommunity), "user": e.street.User},
			})
		}
		e.refused(add("stand_down", "add_after"), "amend.add_after", "前加签")
		add("stand_down", "add_before").Must()
		add("place", "add_after").Must()
	})
}

func TestElection_WhoSubmitsTheCountDoesNotConfirmIt(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		for _, other := range e.W.Holders(scriptedCommunity, procedure.Witness) {
			if other != e.witness {
				e.W.Dismiss(other)
			}
		}

		e.untilPoll("一站")
		e.sheet("一站", 900, 900, map[string]int{"主甲": 800, "副甲": 800, "委甲": 800, "委乙": 800, "委戊": 800})
		e.organiser.Post("/tasks/"+e.open("count").ID+"/actions", sim.Object{
			"action":  "transfer",
			"opinion": "请代办",
			"target":  sim.Object{"unit": scriptedCommunity, "user": e.witness.User},
		}).Must()

		e.W.Observe()
		e.do(e.witness, "count", "submit", nil)
		e.refused(e.try(e.witness, "witness", "agree", nil), "task.recused", "办理了「投票计票」")
		e.W.Housekeep()
		require.Equal(t, procedure.StreetOffice, e.open("witness").Holder.Role)

		e.do(e.street, "witness", "agree", nil)
		require.Len(t, e.seated(), 5)
	})
}

func TestElection_VoidingTakesNoSignerAfterIt(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilElected()
		e.do(e.street, "review", "object", nil)
		signer := e.W.Appoint(sim.GovernmentOffice, procedure.GovernmentOffice)
		add := func(action string) *sim.Response {
			return e.street.Post("/tasks/"+e.open("bar").ID+"/actions",
				sim.Object{"action": action, "target": sim.Object{"unit": sim.GovernmentOffice, "user": signer.User}})
		}
		e.refused(add("add_after"), "amend.add_after", "前加签")
		add("add_before").Must()
	})
}
