package payments

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/test/sim"
	"gongzhi/test/sim/purchases"
)

func TestASmallPurchasesReturnedRowKeepsItsDayAndAccount(t *testing.T) {
	purchases.PlaySmall(t, func(s purchases.ScriptedSmall) {
		w, payer := s.W, s.Clerk()
		c := s.File(3000, sim.Object{"supplier": "示例-东风商行"})
		s.Answer(c, "approval", "agree", nil).Must()
		s.Answer(c, "acceptance", "submit", sim.Object{"accepted_on": w.Today().String(), "final": 2800_00}).Must()
		paidOn := w.Today()
		w.Advance(w.Now().AddDate(0, 0, 3))
		s.Answer(c, "payment", "paid", sim.Object{"paid_on": paidOn, "voucher": "记-1", "account": "1111"}).Must()

		correct := func(account string) {
			sim.Correct(c, payer, sim.Object{"account": account}).Must()
			require.NotNil(t, c.Case.Correction)
		}
		correct("2222")
		sim.ConfirmCorrection(c)
		report := sim.Object{"day": paidOn.AddDays(1), "why": "账号不存在", "slip": payer.Attach()}
		payer.Post("/payments/"+sim.PaymentsOf(c, payer)[0].ID+"/return", report).Must()
		w.Observe()
		sim.ConfirmCorrection(c)

		rows := sim.PaymentsOf(c, payer)
		require.Equal(t, paidOn, rows[0].Day)
		require.Equal(t, []string{"尾号 1111", "尾号 2222"}, []string{rows[0].Account, rows[1].Account})

		correct("3333")
		again := sim.Object{"day": w.Today(), "voucher": "记-2"}
		require.True(t, payer.Post("/payments/"+rows[1].ID+"/transfer", again).Says("correction.holds"))
	})
}
