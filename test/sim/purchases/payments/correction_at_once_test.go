package payments

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/test/sim"
	"gongzhi/test/sim/purchases"
)

func TestACorrectedVoucherWaitsForItsConfirmer(t *testing.T) {
	purchases.PlaySmall(t, func(s purchases.ScriptedSmall) {
		c := s.File(3000, nil)
		s.Answer(c, "approval", "agree", nil).Must()
		s.Accept(c, 3000).Must()
		s.Pay(c, "记-0013").Must()

		require.NotEmpty(t, sim.CorrectAtOnce(c, s.Clerk(), sim.Object{"voucher": "记-0031"}).Confirmers)
		require.Equal(t, "记-0013", c.Form()["voucher"])
	})
}
