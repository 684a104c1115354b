package purchases

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	purchaseapi "gongzhi/features/purchases/api"
	"gongzhi/procedure"
	"gongzhi/test/sim"
)

// correctAsClerk has the clerk correct values, and whoever is asked confirm.
func (s *scriptedTender) correctAsClerk(values sim.Object) {
	s.Helper()
	sim.Correct(s.c, s.clerk(), values).Must()
	sim.ConfirmCorrection(s.c)
}

// failFirstTender plays a 磋商 whose only bidder is too few.
func (s *scriptedTender) failFirstTender() {
	s.announce(second(nil))
	s.answer(s.c, "open", "submit", sim.Object{"bidders": qualified(1)}).Must()
}

func TestAReviewThatOnlyASlipHasOpenedEndsWithItsCorrection(t *testing.T) {
	playTender(t, func(s *scriptedTender) {
		s.prepare(s.talksForm(second(nil)))
		s.publishInvitation(sim.Object{"no_consortia": true}).Must()
		require.Equal(t, []string{"counsel"}, sim.OpenStageNames(s.c))
		s.correctAsClerk(sim.Object{"no_consortia": false})
		require.Equal(t, []string{"start"}, sim.OpenStageNames(s.c))
		s.publishInvitation(nil).Must()
		require.Len(t, sim.NoticeTexts(s.c, "start"), 1)
	})
}

func TestACorrectionEndsOnlyTheReviewsThatItMakesNeedless(t *testing.T) {
	playTender(t, func(s *scriptedTender) {
		s.failFirstTender()
		before := s.c.Form()
		s.answer(s.c, "again", "submit", sim.Object{
			"start":       s.w.Today().String(),
			"budget_line": "别的经费",
			"need":        "每周上门三次。",
		}).Must()
		require.Equal(t, []string{"funding"}, sim.OpenStageNames(s.c))
		s.correctAsClerk(sim.Object{"budget_line": before["budget_line"]})
		require.Equal(t, []string{"counsel"}, sim.OpenStageNames(s.c), "the need is still a new one")
		s.correctAsClerk(sim.Object{"need": before["need"]})
		require.Equal(t, []string{"start"}, sim.OpenStageNames(s.c))
	})
}

func TestAMistypedContactIsCorrectedInTheNoticeOfAnEndedRound(t *testing.T) {
	playTender(t, func(s *scriptedTender) {
		s.failFirstTender()
		s.answer(s.c, "again", procedure.Abandon, nil).Must()
		s.correctAsClerk(sim.Object{
			"contact": sim.Object{
				"name":    "示例-岑戊",
				"phone":   sampleContact["phone"],
				"address": sampleContact["address"],
			},
		})
		var corrected []string
		for _, n := range s.c.Notices {
			if len(sim.CorrectionsOf(sim.CaseEnding{Notices: s.c.Notices}, n.ID)) > 0 {
				corrected = append(corrected, n.What)
			}
		}
		require.Contains(t, corrected, "start")
	})
}

func TestACorrectedMemberRenamesItsConsortiumOnEverySheet(t *testing.T) {
	for _, moment := range []string{"before the report", "after the report"} {
		t.Run(moment, func(t *testing.T) {
			playTender(t, func(s *scriptedTender) {
				bidders := func(member string) []sim.Object {
					rows := qualified(3)
					rows[0]["members"] = []sim.Object{
						{"name": paperBidders[0], "code": scriptedFirms[0].code, "share": 60},
						{"name": member, "code": scriptedFirms[1].code, "share": 40},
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

				s.announce(second(nil))
				s.answer(s.c, "open", "submit", sim.Object{"bidders": bidders("示例-了")}).Must()
				s.task(s.c, "report")
				var link purchaseapi.ScoringLink
				s.clerk().Post("/cases/"+s.c.Number+"/evaluation/links",
					sim.Object{"name": "评一", "form": report("示例-了")}).Must().Into(&link)
				judge := expertAt(s.w, "评一", link.URL)
				judge.enter().Must()
				mustPage(judge.declare("none", ""))
				mustPage(judge.score("70", "65", "60"))

				if moment == "before the report" {
					s.correctAsClerk(sim.Object{"bidders": bidders("示例-丁")})
					s.answer(s.c, "report", "submit", report("示例-丁")).Must()
				} else {
					s.answer(s.c, "report", "submit", report("示例-了")).Must()
					s.correctAsClerk(sim.Object{"bidders": bidders("示例-丁")})
				}

				require.NotContains(t, fmt.Sprint(s.c.Form()), "示例-了")
				require.Equal(t, len(threeJudges), strings.Count(fmt.Sprint(s.c.Form()["sheets"]), "示例-丁"))
				s.requireCandidate("联合体（示例-甲、示例-丁）")
			})
		})
	}
}
