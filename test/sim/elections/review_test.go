package elections

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/procedure"
	"gongzhi/test/sim"
)

// withoutOpinion answers a stage as the street, and gives no reason.
func (e *scriptedElection) withoutOpinion(stage string, answer procedure.Answer) *sim.Response {
	return sim.SendAnswer(e.Case, stage, answer, sim.Reply{By: e.street})
}

// untilPlaceOnRoll publishes the candidates of an election whose imported roll begins with some other voters.
func (e *scriptedElection) untilPlaceOnRoll(others ...string) {
	e.untilNominationOnRoll(others...)
	e.untilFinal(scriptedPeople(scriptedNames...))
	e.submit("final", sim.Object{})
}

// electOnRoll holds the poll of an election with ten voters until the street is asked to file it.
func (e *scriptedElection) electOnRoll() {
	e.vote(8, map[string]int{"主甲": 8, "副甲": 8, "委甲": 8, "委乙": 8, "委戊": 8})
}

func TestElection_StruckCandidateIsCertifiedWithAReasonOrADoubt(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilPlaceOnRoll("李明", "王芳") // 主甲 is line 3
		e.move("2026-12-27").Must()
		e.to("2026-12-01")
		e.organiser.Post("/elections/"+e.Number+"/roll/corrections",
			sim.Object{"strike": []string{"00003"}, "why": "迁出"}).Must()
		e.submit("roll", sim.Object{"voters": 9})
		e.to("2026-12-09")
		e.submit("decision", nil)
		e.place("一站")
		e.to("2026-12-27")
		e.electOnRoll()

		require.Contains(t, e.open("review").Subject, "有 1 人不在选民名单上")
		require.Contains(t, e.board().Ballots[0].Result.Text, "主甲不在选民名单上")
		e.withoutOpinion("review", "agree").Must()
		sim.RequireDoubt(t, e.Case, e.organiser, "opinion.missing", "没有写明")
		require.True(t, e.At("handover"))
	})
}

func TestElection_WriteInWhoIsNoVoterIsCertifiedWithAReasonOrADoubt(t *testing.T) {
	for name, voter := range map[string]bool{"李明": true, "赵外": false} {
		t.Run(name, func(t *testing.T) {
			scriptElection(t, func(e *scriptedElection) {
				e.untilPlaceOnRoll("李明", "王芳")
				e.place("一站")
				e.to("2026-11-22")
				line := func(name string, votes int) sim.Object { return sim.Object{"name": name, "for": votes} }

				offices := []sim.Object{
					{"office": "chair", "votes": []sim.Object{line("主甲", 0), line("主乙", 0), line(name, 8)}},
					{"office": "vice_chair", "votes": []sim.Object{line("副甲", 8), line("副乙", 0)}},
					{
						"office": "member",
						"votes":  []sim.Object{line("委甲", 8), line("委乙", 8), line("委丙", 0), line("委戊", 8)},
					},
				}

				e.agreeOn(sim.Object{
					"station": "一站",
					"count":   sim.Object{"issued": 8, "returned": 8, "offices": offices},
				})
				e.confirm()
				e.do(e.street, "write_in_vetting", "agree", nil)
				e.withoutOpinion("review", "agree").Must()
				require.Equal(t, voter, len(sim.DoubtsOf(e.Case, e.organiser)) == 0)
			})
		})
	}
}

func TestRecall_BaseThatNoRollConfirmsIsAcceptedWithAReasonOrADoubt(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilPlaceOnRoll("李明", "王芳")
		e.place("一站")
		e.to("2026-11-22")
		e.electOnRoll()
		e.withoutOpinion("review", "agree").Must()
		petition := func(name, by string, all int) {
			e.file("recall", sim.Object{
				"community": scriptedCommunity,
				"received":  "2026-11-22",
				"by":        by,
				"signed":    1,
				"all":       all,
				"serving":   5,
				"people":    []sim.Object{{"name": name, "office": "member"}},
				"reasons":   "账目没有公开。",
			})
		}
		petition("委甲", "all_voters", 10)
		e.withoutOpinion("check", "accept").Must()

		petition("委乙", "resident_reps", 3)
		require.Contains(t, e.open("check").Subject, "全体人数 3 人")
		e.withoutOpinion("check", "accept").Must()
		sim.RequireDoubt(t, e.Case, e.street, "opinion.missing", "没有写明")
	})
}

func TestElection_FurtherNomineesAreComparedWithTheRoll(t *testing.T) {
	scriptElection(t, func(e *scriptedElection) {
		e.untilNominationOnRoll("主丙")
		e.organiser.Post("/elections/"+e.Number+"/roll/corrections",
			sim.Object{"strike": []string{"00001"}, "why": "迁出"}).Must()
		e.untilFinal(scriptedPeople(scriptedNames...))
		e.submit("final", sim.Object{})
		e.submit("stand_down", sim.Object{"withdrawn": []string{"主乙"}})
		with := func(name string) sim.Object {
			return sim.Object{"people": scriptedPeople(append([]string{name}, scriptedNames...)...)}
		}
		e.refused(e.try(e.organiser, "renomination", "submit", with("主丙")), "election.struck", "请提名别的人")
		e.submit("renomination", with("主丁"))
		require.Contains(t, e.open("revetting").Subject, "有 1 位被提名人不在选民名单上")
	})
}
