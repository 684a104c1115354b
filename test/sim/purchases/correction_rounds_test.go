package purchases

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/server/purchases/tenders"
	"gongzhi/test/sim"
)

// correctAsClerk has the clerk correct values, and whoever is asked confirm.
func (s *ScriptedTender) correctAsClerk(values sim.Object) {
	s.Helper()
	sim.Correct(s.C, s.Clerk(), values).Must()
	sim.ConfirmCorrection(s.C)
}

// failFirstTender plays a 磋商 whose only bidder is too few.
func (s *ScriptedTender) failFirstTender() {
	s.announce(withoutDeposit(nil))
	s.Answer(s.C, "open", "submit", sim.Object{"bidders": qualified(1)}).Must()
}

func TestAReviewThatOnlyASlipHasOpenedEndsWithItsCorrection(t *testing.T) {
	PlayTender(t, func(s *ScriptedTender) {
		s.prepare(s.talksForm(withoutDeposit(nil)))
		s.publishInvitation(sim.Object{"no_consortia": true}).Must()
		require.Equal(t, []string{"counsel"}, sim.OpenStageNames(s.C))
		s.correctAsClerk(sim.Object{"no_consortia": false})
		require.Equal(t, []string{"start"}, sim.OpenStageNames(s.C))
		s.publishInvitation(nil).Must()
		require.Len(t, sim.NoticeTexts(s.C, "start"), 1)
	})
}

func TestACorrectionEndsOnlyTheReviewsThatItMakesNeedless(t *testing.T) {
	PlayTender(t, func(s *ScriptedTender) {
		s.failFirstTender()
		before := s.C.Form()
		s.Answer(s.C, "again", "submit", sim.Object{
			"start":       s.W.Today().String(),
			"budget_line": "别的经费",
			"need":        "每周上门三次。",
		}).Must()
		require.Equal(t, []string{"funding"}, sim.OpenStageNames(s.C))
		s.correctAsClerk(sim.Object{"budget_line": before["budget_line"]})
		require.Equal(t, []string{"counsel"}, sim.OpenStageNames(s.C), "the need is still a new one")
		s.correctAsClerk(sim.Object{"need": before["need"]})
		require.Equal(t, []string{"start"}, sim.OpenStageNames(s.C))
	})
}

func TestAMistypedContactIsCorrectedInTheNoticeOfAnEndedRound(t *testing.T) {
	PlayTender(t, func(s *ScriptedTender) {
		s.failFirstTender()
		s.Answer(s.C, "again", procedure.Abandon, nil).Must()
		s.correctAsClerk(sim.Object{
			"contact": sim.Object{
				"name":    "示例-岑戊",
				"phone":   sampleContact["phone"],
				"address": sampleContact["address"],
			},
		})
		var corrected []string
		for _, n := range s.C.Notices {
			if len(sim.CorrectionsOf(sim.CaseEnding{Notices: s.C.Notices}, n.ID)) > 0 {
				corrected = append(corrected, n.What)
			}
		}
		require.Contains(t, corrected, "start")
	})
}

func TestACorrectedMemberRenamesItsConsortiumOnEverySheet(t *testing.T) {
	for _, moment := range []string{"before the report", "after the report"} {
		t.Run(moment, func(t *testing.T) {
			PlayTender(t, func(s *ScriptedTender) {
				bidders := func(member string) []sim.Object {
					rows := qualified(3)
					rows[0]["members"] = []sim.Object{
						{"name": paperBidders[0], "code": ScriptedFirms[0].Code, "share": 60},
						{"name": member, "code": ScriptedFirms[1].Code, "share": 40},
					}
					return rows
				}

				report := func(member string) sim.Object {
					sheets := markSheets(70)[len(paperBidders):] // the first judge scores online
					for i := 0; i < len(sheets); i += len(paperBidders) {
						sheets[i]["bidder"] = "联合体（" + paperBidders[0] + "、" + member + "）"
					}
					return sim.Object{"offers": paperOffers(), "judges": threeJudges, "sheets": sheets}
				}

				s.announce(withoutDeposit(nil))
				s.Answer(s.C, "open", "submit", sim.Object{"bidders": bidders("示例-了")}).Must()
				s.Task(s.C, "report")
				var link tenders.ScoringLink
				s.Clerk().Post("/cases/"+s.C.Number+"/evaluation/links",
					sim.Object{"name": "评一", "form": report("示例-了")}).Must().Into(&link)
				judge := expertAt(s.W, "评一", link.URL)
				judge.enter().Must()
				mustPage(judge.declare("none", ""))
				mustPage(judge.score("70", "65", "60"))

				if moment == "before the report" {
					s.correctAsClerk(sim.Object{"bidders": bidders("示例-丁")})
					s.Answer(s.C, "report", "submit", report("示例-丁")).Must()
				} else {
					s.Answer(s.C, "report", "submit", report("示例-了")).Must()
					s.correctAsClerk(sim.Object{"bidders": bidders("示例-丁")})
				}

				require.NotContains(t, fmt.Sprint(s.C.Form()), "示例-了")
				require.Equal(t, len(threeJudges), strings.Count(fmt.Sprint(s.C.Form()["sheets"]), "示例-丁"))
				s.requireCandidate("联合体（示例-甲、示例-丁）")
			})
		})
	}
}
