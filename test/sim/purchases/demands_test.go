package purchases

import (
	"testing"

	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

func TestAReservedPurchaseNeedsOnlyTheWinnersDeclaration(t *testing.T) {
	PlayTender(t, func(s *ScriptedTender) {
		reserved := withoutDeposit(sim.Object{"reserve": "whole", "kept_why": ""})
		s.C = sim.MustFile(s.Clerk(), "purchase", s.talksForm(reserved))
		s.Answer(s.C, "need", "submit", s.needFields(sim.Object{"deduction": 0})).Must()
		s.Answer(s.C, "funding", "accept", nil).Must()
		s.passReviews()
		s.publishInvitation(nil).Must()
		s.Answer(s.C, "open", "submit", sim.Object{"bidders": qualified(3)}).Must()
		offers := paperOffers()
		report := sim.Object{"offers": offers, "judges": threeJudges, "sheets": markSheets(70)}
		s.Refused(s.Answer(s.C, "report", "submit", report), "purchase.declaration")
		offers[0]["declared"] = "从业人员 12 人"
		s.Answer(s.C, "report", "submit", report).Must()

		s.Answer(s.C, "decide", "next", nil).Must()
		s.Answer(s.C, "decide", "agree", nil).Must()
		s.Refused(s.Answer(s.C, "result", "publish", nil), "purchase.declaration")
		offers[1]["declared"] = "从业人员 34 人"
		s.Clerk().Post("/cases/"+s.C.Number+"/corrections", sim.Object{
			"values": sim.Object{"offers": offers},
			"reason": "补填声明函。",
		}).Must()
		s.W.Observe()
		if s.C.At(procedure.ConfirmationStage) {
			sim.SendAnswer(s.C, procedure.ConfirmationStage, procedure.Agree, sim.Reply{}).Must()
		}
		s.Answer(s.C, "result", "publish", nil).Must()
		sim.RequireWords(t, sim.NoticeTexts(s.C, "result-2")[0], "从业人员 34 人")
	})
}
