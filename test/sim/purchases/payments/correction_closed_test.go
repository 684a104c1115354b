package payments

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
	"gongzhi/test/sim/purchases"
)

func TestAPaidSmallPurchaseGetsItsVoucherCorrectedWithASecondPerson(t *testing.T) {
	purchases.PlaySmall(t, func(s purchases.ScriptedSmall) {
		c := s.File(3000, nil)
		s.Answer(c, "approval", "agree", nil).Must()
		s.Accept(c, 3000).Must()
		s.Pay(c, "记-0013").Must()
		s.W.Observe()
		require.Equal(t, procedure.Completed, c.Case.State)
		sim.Correct(c, s.Clerk(), sim.Object{"voucher": "记-0031"}).Must()
		require.Equal(t, "记-0013", c.Form()["voucher"])
		sim.ConfirmCorrection(c)
		require.Equal(t, "记-0031", c.Form()["voucher"])
		require.NotContains(t, c.Case.ResultNote, "记-0031", "the result does not quote it")
		require.Equal(t, procedure.Completed, c.Case.State)
	})
}
