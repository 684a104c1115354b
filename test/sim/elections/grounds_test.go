package elections

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	electionapi "gongzhi/features/elections/api"
	"gongzhi/procedure"
	"gongzhi/test/sim"
)

// untilTwoStandForTheChair holds a first ballot that fills every seat but the chair's.
func (e *scriptedElection) untilTwoStandForTheChair() {
	e.untilPoll("一站")
	e.vote(850, winnersBut("主甲", 400))
}

func TestDisqualify_BeforeASecondBallotBringsAFurtherNomination(t *testing.T) {
	arrange := func(e *scriptedElection) { e.submit("arrange", sim.Object{"next": "2026-11-24"}) }
	t.Run("after its day is published", func(t *testing.T) {
		scriptElection(t, func(e *scriptedElection) {
			e.untilTwoStandForTheChair()
			arrange(e)
			e.amend(e.street, "disqualify")
			require.Contains(t,
				e.checked(e.street, "disqualify", decisions([]string{"主乙"}, "主乙", "convicted", unfitReason)), "须补充提名")
			e.disqualifies("主乙")
			e.renominate("主丙")
			e.to("2026-11-24")
			require.ElementsMatch(t, []string{"主甲", "主丙"}, e.candidates())
		})
	})
	t.Run("before", func(t *testing.T) {
		scriptElection(t, func(e *scriptedElection) {
			e.untilTwoStandForTheChair()
			e.disqualifies("主乙")
			arrange(e)
			e.renominate("主丙")
			arrange(e)
			e.to("2026-11-24")
			require.ElementsMatch(t, []string{"主甲", "主丙"}, e.candidates())
		})
	})
}

func TestDisqualify_TheOnlyWomanWhileTheWitnessConfirmsReservesASeat(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		people := scriptedPeople(scriptedNames...)
		people[0]["sex"] = "female"
		e.untilNomination()
		e.untilFinal(people)
		e.submit("final", sim.Object{})
		e.place("一站")
		e.to("2026-11-22")
		e.sheet("一站", 850, 850, map[string]int{"主甲": 600, "副甲": 600, "委甲": 600, "委乙": 590, "委丙": 580, "委戊": 430})
		e.submit("count", nil)
		e.disqualifies("主甲")
		e.do(e.witness, "witness", "agree", nil)
		require.ElementsMatch(t, []string{"副甲", "委甲", "委乙", "委戊"}, e.seated())
		require.Contains(t, e.lastNotice("选举结果"), "委丙：原来公布当选，现在不再当选：妇女的当选无效以后")
	})
}

// strikeFirst strikes the first voter off the published roll, and returns the key that restores him.
func (e *scriptedElection) strikeFirst() string {
	e.W.Advance(e.W.Now().Add(time.Hour))
	e.organiser.Post("/elections/"+e.Number+"/roll/corrections",
		sim.Object{"strike": []string{"00001"}, "why": "重复登记"}).Must()
	var roll electionapi.ElectorateView
	e.organiser.Get("/elections/" + e.Number + "/roll").Into(&roll)
	return roll.Struck[0].Key
}

func (e *scriptedElection) restores(by *sim.Actor, key string) *sim.Response {
	defer e.W.Observe()
	return by.Post("/elections/"+e.Number+"/roll/corrections", sim.Object{"restore": []string{key}, "why": "申诉成立"})
}

func TestRestoring_PutsNobodyOnTwoRolls(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		w := e.W
		other := w.CommunitiesOf(w.StreetOf(scriptedCommunity))[1]
		next := *e
		next.director = w.Actor(other.Code, procedure.CommunityDirector)
		next.organiser = w.Appoint(other.Code, procedure.ElectionCommittee)

		next.file("election", sim.Object{
			"community": other.Code,
			"term":      7,
			"day":       "2026-11-22",
			"chooser":   "representatives",
		})

		next.untilMethod()
		next.method()
		e.untilNominationOnRoll("李明")
		key := e.strikeFirst()
		next.importRoll("李明")
		e.untilFinal(scriptedPeople(scriptedNames...))
		e.refused(e.restores(e.organiser, key), "electorate.twice", other.Name)
	})
}

func TestRestoring_ByTheStreetIsPublishedAndNamesADroppedNominee(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		all := scriptedPeople(append([]string{"委己"}, scriptedNames...)...)
		e.untilNominationOnRoll("委己")
		e.submit("nomination", sim.Object{"people": all})
		key := e.strikeFirst()
		e.to("2026-11-03")
		e.submit("decision", nil)
		e.vetAndPublish()
		e.to("2026-11-16")
		e.submit("final", sim.Object{"people": all[1:]})

		answer := sim.RequireWords(t, string(e.restores(e.street, key).Must().Body), "委己曾经是本次选举的被提名人")
		require.NotContains(t, answer, "更正公告")
		require.Contains(t, e.lastNotice("更正公告"), "恢复 1 人")
	})
}
