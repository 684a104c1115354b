package purchases

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/procedure"
	"gongzhi/test/sim"
)

func TestPurchase_CanBeWithdrawnWhileNoResultStands(t *testing.T) {
	playTender(t, func(s *scriptedTender) {
		withdrawal := sim.Object{"action": procedure.ActWithdraw, "opinion": "预算已经收回。"}
		s.announce(second(nil))
		s.evaluateOnPaper()
		for range 2 {
			s.award(s.c)
			s.refused(s.c.Act(s.clerk(), withdrawal), "case.sealed")
			s.answer(s.c, "signed", "declined", nil).Must()
		}
		s.answer(s.c, "decide", "anew", nil).Must()
		s.c.Act(s.clerk(), withdrawal).Must()
		s.w.Observe()
		require.Equal(t, "采购没有成交，街道不再采购", s.c.Case.Result)
	})
}

func TestPurchase_IsNotWithdrawnWhileDepositsAreBeingReturned(t *testing.T) {
	playTender(t, func(s *scriptedTender) {
		s.announce(nil)
		s.answer(s.c, "open", "submit", sim.Object{"bidders": qualified(1)}).Must()
		refusal := s.withdraw(s.c)
		s.refused(refusal, "purchase.unrefunded")
		sim.RequireWords(t, string(refusal.Body), "请先办理「退还保证金」", "不再采购")

		s.answer(s.c, "bond_losers", "submit", nil).Must()
		s.withdraw(s.c).Must()
		s.w.Observe()
		require.False(t, s.c.Case.State.Open())
	})
}
