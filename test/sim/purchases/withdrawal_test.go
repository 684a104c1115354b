package purchases

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

func TestPurchase_CanBeWithdrawnWhileNoResultStands(t *testing.T) {
	PlayTender(t, func(s *ScriptedTender) {
		withdrawal := sim.Object{"action": procedure.ActWithdraw, "opinion": "预算已经收回。"}
		s.announce(withoutDeposit(nil))
		s.evaluateOnPaper()
		for range 2 {
			s.award(s.C)
			s.Refused(s.C.Act(s.Clerk(), withdrawal), "case.sealed")
			s.Answer(s.C, "signed", "declined", nil).Must()
		}
		s.Answer(s.C, "decide", "anew", nil).Must()
		s.C.Act(s.Clerk(), withdrawal).Must()
		s.W.Observe()
		require.Equal(t, "采购未成交，街道不再采购", s.C.Case.Result)
	})
}
