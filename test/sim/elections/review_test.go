package elections

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

// withoutOpinion answers a stage as the street, and gives no reason.
func (e *ScriptedElection) withoutOpinion(stage string, answer procedure.Answer) *sim.Response {
	return sim.SendAnswer(e.Case, stage, answer, sim.Reply{By: e.Street})
}

func TestElection_StruckCandidateIsCertifiedOnlyWithAReason(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.UntilArrangedOnRoll("李明", "王芳") // 主甲 is line 3
		e.Move("2026-12-27").Must()
		e.To("2026-12-01")
		e.Organiser.Post("/elections/"+e.Number+"/roll/corrections",
			sim.Object{"strike": []string{"00003"}, "why": "迁出"}).Must()
		e.Submit("roll", sim.Object{"voters": 9})
		e.To("2026-12-09")
		e.Place("一站")
		e.To("2026-12-27")
		e.ElectOnRoll()

		require.Contains(t, e.OpenTask("review").Subject, "有 1 人不在选民名单上")
		require.Contains(t, e.Board().Ballots[0].Result.Text, "主甲不在选民名单上")
		require.True(t, e.withoutOpinion("review", "agree").Says("opinion.required"))
		sim.SendAnswer(e.Case, "review", "agree", sim.Reply{By: e.Street, Opinion: "已核实，系名单漏登。"}).Must()
		require.True(t, e.At("handover"))
	})
}

func TestElection_WriteInWhoIsNoVoterIsCertifiedOnlyWithAReason(t *testing.T) {
	for name, voter := range map[string]bool{"李明": true, "赵外": false} {
		t.Run(name, func(t *testing.T) {
			ScriptElection(t, func(e *ScriptedElection) {
				e.UntilArrangedOnRoll("李明", "王芳")
				e.To("2026-11-22")
				line := func(name string, votes int) sim.Object { return sim.Object{"name": name, "for": votes} }

				offices := []sim.Object{
					{"office": "chair", "votes": []sim.Object{line("主甲", 0), line("主乙", 0), line(name, 8)}},
					{"office": "vice_chair", "votes": []sim.Object{line("副甲", 8), line("副乙", 0)}},
					{
						"office": "member",
						"votes":  []sim.Object{line("委甲", 8), line("委乙", 8), line("委丙", 0), line("委戊", 8)},
					},
				}

				e.AgreeOn(sim.Object{
					"station": "一站",
					"count":   sim.Object{"issued": 8, "returned": 8, "offices": offices},
				})
				e.Confirm()
				e.Do(e.Street, "write_in_vetting", "agree", nil)
				answered := e.withoutOpinion("review", "agree")
				require.Equal(t, voter, answered.OK())
				require.Equal(t, !voter, answered.Says("opinion.required"))
			})
		})
	}
}

func TestRecall_BaseThatNoRollConfirmsIsAcceptedOnlyWithAReason(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.UntilArrangedOnRoll("李明", "王芳")
		e.To("2026-11-22")
		e.ElectOnRoll()
		e.withoutOpinion("review", "agree").Must()
		petition := func(name, by string, all int) {
			e.File("recall", sim.Object{
				"community": ScriptedCommunity,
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
		require.Contains(t, e.OpenTask("check").Subject, "全体人数 3 人")
		require.True(t, e.withoutOpinion("check", "accept").Says("opinion.required"))
	})
}

func TestElection_FurtherNomineesAreComparedWithTheRoll(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.UntilNominationOnRoll("主丙")
		e.Organiser.Post("/elections/"+e.Number+"/roll/corrections",
			sim.Object{"strike": []string{"00001"}, "why": "迁出"}).Must()
		e.UntilFinal(ScriptedPeople(ScriptedNames...))
		e.PublishFinal("一站")
		e.Decided(e.Organiser, "stand_down", sim.Object{"withdrawn": []string{"主乙"}})
		with := func(name string) sim.Object {
			return sim.Object{"people": ScriptedPeople(append([]string{name}, ScriptedNames...)...)}
		}
		e.Refused(e.Try(e.Organiser, "renomination", "submit", with("主丙")), "election.struck", "请提名其他人选")
		e.Submit("renomination", with("主丁"))
		require.Contains(t, e.OpenTask("revetting").Subject, "有 1 位被提名人不在选民名单上")
	})
}
