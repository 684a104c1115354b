package sim

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	purchaseapi "gongzhi/features/purchases/api"
	"gongzhi/procedure"
)

// correctAsClerk has the clerk correct values, and whoever is asked confirm.
func (s *scriptedTender) correctAsClerk(values Object) {
	s.Helper()
	correct(s.c, s.clerk(), values).Must()
	confirmCorrection(s.c)
}

// failFirstTender plays a 磋商 whose only bidder is too few.
func (s *scriptedTender) failFirstTender() {
	s.announce(second(nil))
	s.answer(s.c, "open", "submit", Object{"bidders": qualified(1)}).Must()
}

func TestAReviewThatOnlyASlipHasOpenedEndsWithItsCorrection(t *testing.T) {
	playTender(t, func(s *scriptedTender) {
		s.prepare(s.talksForm(second(nil)))
		s.publishInvitation(Object{"no_consortia": true}).Must()
		require.Equal(t, []string{"counsel"}, openStageNames(s.c))
		s.correctAsClerk(Object{"no_consortia": false})
		require.Equal(t, []string{"start"}, openStageNames(s.c))
		s.publishInvitation(nil).Must()
		require.Len(t, noticeTexts(s.c, "start"), 1)
	})
}

func TestACorrectionEndsOnlyTheReviewsThatItMakesNeedless(t *testing.T) {
	playTender(t, func(s *scriptedTender) {
		s.failFirstTender()
		before := s.c.Form()
		s.answer(s.c, "again", "submit", Object{"start": s.w.Today().String(), "budget_line": "别的经费", "need": "每周上门三次。"}).Must()
		require.Equal(t, []string{"funding"}, openStageNames(s.c))
		s.correctAsClerk(Object{"budget_line": before["budget_line"]})
		require.Equal(t, []string{"counsel"}, openStageNames(s.c), "the need is still a new one")
		s.correctAsClerk(Object{"need": before["need"]})
		require.Equal(t, []string{"start"}, openStageNames(s.c))
	})
}

func TestAMistypedContactIsCorrectedInTheNoticeOfAnEndedRound(t *testing.T) {
	playTender(t, func(s *scriptedTender) {
		s.failFirstTender()
		s.answer(s.c, "again", procedure.Abandon, nil).Must()
		s.correctAsClerk(Object{"contact": Object{"name": "示例-岑戊", "phone": sampleContact["phone"], "address": sampleContact["address"]}})
		var corrected []string
		for _, n := range s.c.Notices {
			if len(correctionsOf(caseEnding{notices: s.c.Notices}, n.ID)) > 0 {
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
				bidders := func(member string) []Object {
					rows := qualified(3)
					rows[0]["members"] = []Object{
						{"name": paperBidders[0], "code": scriptedFirms[0].code, "share": 60}, {"name": member, "code": scriptedFirms[1].code, "share": 40},
					}
					return rows
				}
				report := func(member string) Object {
					sheets := markSheets(70)[len(paperBidders):] // the first judge scores online
					for i := 0; i < len(sheets); i += len(paperBidders) {
						sheets[i]["bidder"] = "联合体（" + paperBidders[0] + "、" + member + "）"
					}
					return Object{"offers": paperOffers(), "judges": threeJudges, "sheets": sheets}
				}
				s.announce(second(nil))
				s.answer(s.c, "open", "submit", Object{"bidders": bidders("示例-了")}).Must()
				s.task(s.c, "report")
				var link purchaseapi.ScoringLink
				s.clerk().Post("/cases/"+s.c.Number+"/evaluation/links", Object{"name": "评一", "form": report("示例-了")}).Must().Into(&link)
				judge := s.w.expertAt("评一", link.URL)
				judge.enter().Must()
				judge.declare("none", "").mustPage()
				judge.score("70", "65", "60").mustPage()
				if moment == "before the report" {
					s.correctAsClerk(Object{"bidders": bidders("示例-丁")})
					s.answer(s.c, "report", "submit", report("示例-丁")).Must()
				} else {
					s.answer(s.c, "report", "submit", report("示例-了")).Must()
					s.correctAsClerk(Object{"bidders": bidders("示例-丁")})
				}
				require.NotContains(t, fmt.Sprint(s.c.Form()), "示例-了")
				require.Equal(t, len(threeJudges), strings.Count(fmt.Sprint(s.c.Form()["sheets"]), "示例-丁"))
				s.requireCandidate("联合体（示例-甲、示例-丁）")
			})
		})
	}
}
