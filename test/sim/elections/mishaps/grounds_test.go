package mishaps

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
	"gongzhi/test/sim/elections"
)

// untilTwoStandForTheChair holds a first ballot that fills every seat but the chair's.
func untilTwoStandForTheChair(e *elections.ScriptedElection) {
	e.UntilPoll("一站")
	e.Vote(850, elections.WinnersBut("主甲", 400))
}

func TestDisqualify_BeforeASecondBallotBringsAFurtherNomination(t *testing.T) {
	arrange := func(e *elections.ScriptedElection) { e.Submit("arrange", sim.Object{"next": "2026-11-24"}) }
	t.Run("after its day is published", func(t *testing.T) {
		elections.ScriptElection(t, func(e *elections.ScriptedElection) {
			untilTwoStandForTheChair(e)
			arrange(e)
			e.Amend(e.Street, "disqualify")
			require.Contains(t,
				e.Checked(e.Street, "disqualify",
					elections.Decisions([]string{"主乙"}, "主乙", "convicted", elections.UnfitReason)), "须补充提名")
			e.Disqualifies("主乙")
			e.Renominate("主丙")
			e.To("2026-11-24")
			require.ElementsMatch(t, []string{"主甲", "主丙"}, e.Candidates())
		})
	})
	t.Run("before", func(t *testing.T) {
		elections.ScriptElection(t, func(e *elections.ScriptedElection) {
			untilTwoStandForTheChair(e)
			e.Disqualifies("主乙")
			arrange(e)
			e.Renominate("主丙")
			arrange(e)
			e.To("2026-11-24")
			require.ElementsMatch(t, []string{"主甲", "主丙"}, e.Candidates())
		})
	})
}

func TestDisqualify_TheOnlyWomanWhileTheWitnessConfirmsReservesASeat(t *testing.T) {
	elections.ScriptElection(t, func(e *elections.ScriptedElection) {
		people := elections.ScriptedPeople(elections.ScriptedNames...)
		people[0]["sex"] = "female"
		e.UntilNomination()
		e.UntilFinal(people)
		e.PublishFinal("一站")
		e.To("2026-11-22")
		e.Sheet("一站", 850, 850, map[string]int{"主甲": 600, "副甲": 600, "委甲": 600, "委乙": 590, "委丙": 580, "委戊": 430})
		e.Disqualifies("主甲")
		e.Confirm()
		require.ElementsMatch(t, []string{"副甲", "委甲", "委乙", "委戊"}, e.Seated())
		require.Contains(t, e.LastNotice("选举结果"), "委丙：原公布当选，现不再当选：妇女的当选无效后")
	})
}

func restores(e *elections.ScriptedElection, by *sim.Actor, key string) *sim.Response {
	defer e.W.Observe()
	return by.Post("/elections/"+e.Number+"/roll/corrections", sim.Object{"restore": []string{key}, "why": "申诉成立"})
}

func TestRestoring_PutsNobodyOnTwoRolls(t *testing.T) {
	elections.ScriptElection(t, func(e *elections.ScriptedElection) {
		w := e.W
		other := w.CommunitiesOf(w.StreetOf(elections.ScriptedCommunity))[1]
		next := *e
		next.Director = w.Actor(other.Code, procedure.CommunityDirector)
		next.Organiser = w.Appoint(other.Code, procedure.ElectionCommittee)

		next.File("election", sim.Object{
			"community": other.Code,
			"term":      7,
			"day":       "2026-11-22",
			"chooser":   "representatives",
		})

		next.UntilMethod()
		next.Method()
		e.UntilNominationOnRoll("李明")
		key := e.StrikeFirst()
		next.ImportRoll("李明")
		e.UntilFinal(elections.ScriptedPeople(elections.ScriptedNames...))
		e.Refused(restores(e, e.Organiser, key), "electorate.twice", other.Name)
	})
}

func TestRestoring_ByTheStreetIsPublishedAndNamesADroppedNominee(t *testing.T) {
	elections.ScriptElection(t, func(e *elections.ScriptedElection) {
		all := elections.ScriptedPeople(append([]string{"委己"}, elections.ScriptedNames...)...)
		e.UntilNominationOnRoll("委己")
		e.Submit("nomination", sim.Object{"people": all})
		key := e.StrikeFirst()
		e.To("2026-11-03")
		e.Submit("decision", nil)
		e.Vet()
		e.To("2026-11-16")
		e.TryFinal(sim.Object{"people": all[1:]}).Must()

		answer := sim.RequireWords(t, string(restores(e, e.Street, key).Must().Body), "委己曾是本次选举的被提名人")
		require.NotContains(t, answer, "更正公告")
		require.Contains(t, e.LastNotice("更正公告"), "恢复 1 人")
	})
}
