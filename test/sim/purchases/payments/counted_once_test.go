package payments

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
	"gongzhi/test/sim/purchases"
)

func TestTheHeadConfirmsTheAmountOfAClosedPurchase(t *testing.T) {
	purchases.PlaySmall(t, func(s purchases.ScriptedSmall) {
		director := s.W.Actor(s.W.CommunitiesOf(s.Street)[0].Code, procedure.CommunityDirector)
		c := sim.MustFile(director, "small-purchase", s.Form(4500, nil))
		s.Answer(c, "approval", "agree", nil).Must()
		s.Accept(c, 4500).Must()
		s.Pay(c, "0012").Must()

		right := sim.Object{"amount": 45_000_00, "final": 45_000_00, "until": s.W.Today().String(), "why_few": "仅此一家供货"}
		require.Contains(t, sim.ConfirmingRoles(sim.PreviewCorrection(c, director, right)), procedure.StreetHead)
		sim.CorrectAndConfirm(c, right)

		sim.RequireWords(t, sim.ApprovalText(c, s.Clerk()),
			"不合规情形：按更正后的金额应当办理「签订合同」", "应当办理「会议研究」", "针对更正前的金额")
		require.True(t, s.W.Auditor.Get("/cases?altered=irregular").Must().Mentions(c.Number))

		sim.CorrectAndConfirm(c, sim.Object{"amount": 4500_00, "final": 4500_00})
		require.NotContains(t, sim.ApprovalText(c, s.Clerk()), "不合规情形：按更正后的金额")
	})
}

func TestAContractAndASmallPurchaseThatPayOneInvoiceAreDoubted(t *testing.T) {
	purchases.PlaySmall(t, func(s purchases.ScriptedSmall) {
		const invoice = "26332000000123456789"
		small := s.File(800, sim.Object{"item": "纸张"})
		s.Answer(small, "approval", "agree", nil).Must()
		s.Accept(small, 800).Must()
		paid := sim.Object{"paid_on": s.W.Today().String(), "voucher": "9", "invoice": invoice}
		s.Answer(small, "payment", "paid", paid).Must()

		c := signWithAdvance(s)
		payment := sim.Object{"milestone": 1, "fen": 100, "voucher": "P-1", "invoice": invoice}
		require.True(t, s.Enter(s.Clerk(), c, "already_paid", payment).Must().Mentions("是否重复报销"))
		sim.RequireWords(t, string(s.Clerk().Get("/cases/"+small.Number).Body), "已在办件 "+c.Number)
	})
}
