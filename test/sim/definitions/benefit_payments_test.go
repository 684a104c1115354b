package definitions

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/procedure"
	"gongzhi/test/sim"
)

// grantSubsistenceToAccount is grantSubsistence for a household that has reported its account.
func grantSubsistenceToAccount(w *sim.World) (c *sim.Case, director, payer *sim.Actor) {
	c, director = grantSubsistence(w, publishBound(w, "subsistence"))
	beginChange(c, director, "moved").Must()
	reportAccount(c, director, "62220001").Must()
	sim.SendAnswer(c, "rebank", "changed", sim.Reply{}).Must()
	return c, director, w.Actor(w.StreetOf(c.Case.Unit), procedure.StreetOffice)
}

func TestEveryUnpaidMonthIsDueUntilADeath(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		c, director, payer := grantSubsistenceToAccount(w)
		granted := w.Today()
		const due, paid = "due 62220001 1600", "paid 62220001 1600"
		pay := func() { sim.SendAnswer(c, "monthly_pay", procedure.Paid, sim.Reply{By: payer}).Must() }

		w.Advance(granted.AddMonths(3).Start())
		requirePayments(t, payer, c, due, due)
		pay()
		w.Advance(granted.AddMonths(3).End())
		third := requirePayments(t, payer, c, paid, due, due)[2]
		require.Equal(t, map[string]string{"待发放": "3200", "已发放": "1600"}, readPayoutList(t, payer, c).totals)
		pay()
		require.Equal(t, third.Purpose, requirePayments(t, payer, c, paid, paid, due)[2].Purpose)
		pay()

		w.Advance(w.Now().AddDate(0, 0, 5))
		beginChange(c, director, "died").Must()
		reportDeath(c, director, granted.AddMonths(3)).Must()
		listed := sim.PaymentWarnings(c)
		sim.RequireWords(t, listed, "第 2 期", "第 3 期", "晚于「去世日期」")
		require.NotContains(t, listed, "第 1 期", "it was paid on the day of the death")

		exported := payer.Post("/documents/payout-list.xlsx", sim.Object{"cases": []string{c.Number}}).Sheets()["已发放"]
		for i, doubts := range []int{0, 1, 1} {
			require.Equal(t, doubts, strings.Count(exported[i]["备注"], "晚于"), "period %d", i+1)
		}

		for _, corrected := range []struct{ months, listed int }{{2, 3}, {3, 2}} {
			sim.Correct(c, director, sim.Object{"died_on": granted.AddMonths(corrected.months)}).Must()
			if c.Case.Correction != nil {
				sim.ConfirmCorrection(c)
			}
			require.Equal(t, corrected.listed, strings.Count(sim.PaymentWarnings(c), "晚于"))
		}
	})
}

func TestALoweredBenefitWaitsForItsCheck(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		c, director, payer := grantSubsistenceToAccount(w)
		w.Advance(w.Now().AddDate(0, 1, 1))
		report := func() {
			beginChange(c, director, "reported").Must()
			sim.SendAnswer(c, "reported", "changed", sim.Reply{Opinion: "家庭有变化"}).Must()
		}
		lower := func() {
			form := pickUpdated(c)
			form["verified"] = 1000_00
			sim.SendAnswer(c, "readjust", "adjust", sim.Reply{Opinion: "已经就业", Form: form}).Must()
		}

		report()
		require.Equal(t, "1600", readPayoutList(t, payer, c).totals["待发放"])
		lower()
		sim.RequireWords(t, readPayoutList(t, payer, c).leftOut[c.Number], "「复核按变化的调整」尚未办理")
		sim.SendAnswer(c, "readjust_check", "again", sim.Reply{Opinion: "收入有误"}).Must()
		require.Contains(t, readPayoutList(t, payer, c).leftOut, c.Number)
		lower()
		sim.AgreeAt(c, "readjust_check")
		require.Equal(t, "600", readPayoutList(t, payer, c).totals["待发放"])

		sim.SendAnswer(c, "monthly_pay", procedure.Paid, sim.Reply{By: payer}).Must()
		require.Empty(t, sim.PaymentWarnings(c))
		beginChange(c, director, "died").Must()
		reportDeath(c, director, w.Today()).Must()
		require.Empty(t, sim.PaymentWarnings(c))
	})
}
