package purchases

import (
	"testing"

	"gongzhi/procedure"
	"gongzhi/test/sim"
)

func TestAReservedPurchaseNeedsOnlyTheWinnersDeclaration(t *testing.T) {
	playTender(t, func(s *scriptedTender) {
		s.c = sim.MustFile(s.clerk(), "purchase", s.talksForm(second(sim.Object{"reserve": "whole", "kept_why": ""})))
		s.answer(s.c, "need", "submit", s.needFields(sim.Object{"deduction": 0})).Must()
		s.answer(s.c, "funding", "accept", nil).Must()
		s.passReviews()
		s.publishInvitation(nil).Must()
		s.answer(s.c, "open", "submit", sim.Object{"bidders": qualified(3)}).Must()
		offers := paperOffers()
		report := sim.Object{"offers": offers, "judges": threeJudges, "sheets": markSheets(70)}
		s.refused(s.answer(s.c, "report", "submit", report), "purchase.declaration")
		offers[0]["declared"] = "从业人员 12 人"
		s.answer(s.c, "report", "submit", report).Must()

		s.answer(s.c, "decide", "next", nil).Must()
		s.answer(s.c, "decide", "agree", nil).Must()
		s.refused(s.answer(s.c, "result", "publish", nil), "purchase.declaration")
		offers[1]["declared"] = "从业人员 34 人"
		s.clerk().Post("/cases/"+s.c.Number+"/corrections", sim.Object{
			"values": sim.Object{"offers": offers},
			"reason": "补填声明函。",
		}).Must()
		s.w.Observe()
		if s.c.At(procedure.ConfirmationStage) {
			sim.SendAnswer(s.c, procedure.ConfirmationStage, procedure.Agree, sim.Reply{}).Must()
		}
		s.answer(s.c, "result", "publish", nil).Must()
		sim.RequireWords(t, sim.NoticeTexts(s.c, "result-2")[0], "从业人员 34 人")
	})
}
