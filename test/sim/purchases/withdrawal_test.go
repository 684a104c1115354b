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
