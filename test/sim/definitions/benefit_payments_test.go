package definitions

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/cases/corrections"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/server/definitions"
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

func reportChange(c *sim.Case, director *sim.Actor) {
	beginChange(c, director, "reported").Must()
	sim.SendAnswer(c, "reported", "changed", sim.Reply{Opinion: "家庭有变化"}).Must()
}

// readjust sets the income of a household whose benefit is 1,600 yuan without one.
func readjust(c *sim.Case, income int64) {
	form := pickUpdated(c)
	form["verified"] = income
	sim.SendAnswer(c, "readjust", "adjust", sim.Reply{Opinion: "收入有变化", Form: form}).Must()
}

func TestALoweredBenefitWaitsForItsCheck(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		c, director, payer := grantSubsistenceToAccount(w)
		reportChange(c, director)
		readjust(c, 1200_00)
		w.Advance(w.Now().AddDate(0, 1, 3))

		sim.RequireWords(t, readPayoutList(t, payer, c).leftOut[c.Number], "「复核按变化的调整」尚未办理")
		sim.SendAnswer(c, "readjust_check", "again", sim.Reply{Opinion: "收入有误"}).Must()
		require.Contains(t, readPayoutList(t, payer, c).leftOut, c.Number)
		readjust(c, 1000_00)
		sim.AgreeAt(c, "readjust_check")
		require.Equal(t, "600", readPayoutList(t, payer, c).totals["待发放"])

		sim.SendAnswer(c, "monthly_pay", procedure.Paid, sim.Reply{By: payer}).Must()
		require.Empty(t, sim.PaymentWarnings(c))
		beginChange(c, director, "died").Must()
		reportDeath(c, director, w.Today()).Must()
		require.Empty(t, sim.PaymentWarnings(c))
	})
}

func TestAnUnpaidMonthKeepsItsAmountAndGoesToTheNewAccount(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		c, director, payer := grantSubsistenceToAccount(w)
		granted := w.Today()
		w.Advance(granted.AddMonths(2).End().Add(time.Hour))
		reportChange(c, director)
		readjust(c, 0)
		sim.SendAnswer(c, "readjust_check", "again", sim.Reply{Opinion: "收入有误"}).Must()
		readjust(c, 1000_00)
		require.Equal(t, "3200", readPayoutList(t, payer, c).totals["待发放"], "they do not wait for the check")
		sim.AgreeAt(c, "readjust_check")

		beginChange(c, director, "moved").Must()
		reportAccount(c, director, "62220002").Must()
		require.Contains(t, readPayoutList(t, payer, c).leftOut, c.Number)
		sim.SendAnswer(c, "rebank", "changed", sim.Reply{}).Must()

		w.Advance(granted.AddMonths(3).AddDays(3).Start())
		requirePayments(t, payer, c, "due 62220002 1600", "due 62220002 1600", "due 62220002 600")
		for _, fen := range []int64{1600_00, 1600_00, 600_00} {
			require.Equal(t, fen, sim.DeskTasksOf(payer, c.Number)[0].Payment.Fen)
			said := sim.PayersFindings(c, "monthly_pay")
			require.Equal(t, fen > 600_00, strings.Contains(said, "本期按调整前的每月低保金 1,600.00 元发放"), said)
			sim.SendAnswer(c, "monthly_pay", procedure.Paid, sim.Reply{By: payer}).Must()
		}

		rows := requirePayments(t, payer, c, "paid 62220002 1600", "paid 62220002 1600", "paid 62220002 600")
		require.Equal(t, []string{"本期到期后金额有调整，按调整前的金额计"}, rows[0].Notes)
		require.Empty(t, sim.PaymentWarnings(c))
	})
}

// adjustAfterTwoMonths lowers a benefit from 1,600 to 600 yuan while two months are unpaid, and waits for the third.
func adjustAfterTwoMonths(w *sim.World) (c *sim.Case, payer *sim.Actor, granted calendar.Date) {
	c, director, payer := grantSubsistenceToAccount(w)
	granted = w.Today()
	w.Advance(granted.AddMonths(2).End().Add(time.Hour))
	reportChange(c, director)
	readjust(c, 1000_00)
	sim.AgreeAt(c, "readjust_check")
	w.Advance(granted.AddMonths(3).AddDays(3).Start())
	return c, payer, granted
}

// payMonth pays the open month, whose task must have a sum.
func payMonth(t *testing.T, c *sim.Case, payer *sim.Actor, fen int64) {
	require.Equal(t, fen, sim.DeskTasksOf(payer, c.Number)[0].Payment.Fen)
	sim.SendAnswer(c, "monthly_pay", procedure.Paid, sim.Reply{By: payer}).Must()
}

func TestAnUnpaidMonthFollowsACorrectionOfItsOwnFigures(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		c, payer, _ := adjustAfterTwoMonths(w)
		payMonth(t, c, payer, 1600_00)

		sim.Correct(c, payer, sim.Object{"standard": 850_00}).Must()
		sim.ConfirmCorrection(c)
		rows := requirePayments(t, payer, c, "paid 62220001 1600", "due 62220001 1700", "due 62220001 700")
		require.Contains(t, rows[0].Notes, "付款后金额更正为 1,700.00 元，本行为更正前的金额")

		head := w.Actor(payer.Unit, procedure.StreetHead)
		sim.Correct(c, head, sim.Object{"verified": 900_00}).Must()
		sim.ConfirmCorrection(c)
		require.Equal(t, "2500", readPayoutList(t, payer, c).totals["待发放"])
		payMonth(t, c, payer, 1700_00)
		payMonth(t, c, payer, 800_00)
		requirePayments(t, payer, c, "paid 62220001 1600", "paid 62220001 1700", "paid 62220001 800")
		require.Empty(t, sim.PaymentWarnings(c))
	})
}

func TestAnAdjustmentOnTheDueDayLeavesThatMonth(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		c, director, payer := grantSubsistenceToAccount(w)
		w.Advance(w.Today().AddMonths(1).End())
		reportChange(c, director)
		readjust(c, 1000_00)
		sim.AgreeAt(c, "readjust_check")
		payMonth(t, c, payer, 1600_00)
	})
}

func TestAPeriodicAdjustmentLeavesTheMonthsThatAreDue(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		c, _, payer := grantSubsistenceToAccount(w)
		w.Advance(w.Today().AddMonths(6).End().Add(9 * time.Hour))
		for range 5 {
			payMonth(t, c, payer, 1600_00)
		}

		sim.SendAnswer(c, "periodic", "changed", sim.Reply{Opinion: "家庭有变化"}).Must()
		form := pickUpdated(c)
		form["verified"] = 1000_00
		sim.SendAnswer(c, "adjust", "adjust", sim.Reply{Opinion: "收入有变化", Form: form}).Must()
		sim.AgreeAt(c, "adjust_check")
		payMonth(t, c, payer, 1600_00)

		listed := slicex.Map(payer.ListPayments(), func(row sim.Payment) int64 { return row.Fen })
		require.Equal(t, slices.Repeat([]int64{1600_00}, 6), listed)
	})
}

func TestAReplacedFigureIsCorrectedByUndoingTheAdjustment(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		c, director, payer := grantSubsistenceToAccount(w)
		granted := w.Today()
		w.Advance(granted.AddMonths(2).End().Add(time.Hour))
		adjust := func() {
			reportChange(c, director)
			readjust(c, 1000_00)
			sim.AgreeAt(c, "readjust_check")
		}
		adjust()

		head := w.Actor(payer.Unit, procedure.StreetHead)
		for _, step := range []struct {
			by     *sim.Actor
			income int64
		}{{head, 0}, {payer, 200_00}} {
			sim.Correct(c, step.by, sim.Object{"verified": step.income}).Must()
			sim.ConfirmCorrection(c)
		}

		adjust()
		w.Advance(granted.AddMonths(3).AddDays(3).Start())
		requirePayments(t, payer, c, "due 62220001 1400", "due 62220001 1400", "due 62220001 600")
	})
}

func TestAMonthGetsAStandardOnceAndOnlyFromItsDay(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		c, payer, granted := adjustAfterTwoMonths(w)
		head := w.Actor(payer.Unit, procedure.StreetHead)
		raise := func(fen int64, from calendar.Date) {
			raiseSubsistence(t, w, head, c.Case.Kind, fen, from)
		}
		arrears := func() []int64 {
			rows := readStandard(payer, c.Case.Kind).Arrears
			return slicex.Map(rows, func(row definitions.ArrearRow) int64 { return row.Fen })
		}

		raise(850_00, granted.AddMonths(2))
		requirePayments(t, payer, c, "due 62220001 1600", "due 62220001 1700", "due 62220001 700")
		require.Equal(t, "4000", readPayoutList(t, payer, c).totals["待发放"])
		payMonth(t, c, payer, 1600_00)
		require.Empty(t, arrears())

		paidOn := w.Today().String()
		w.Advance(w.Now().AddDate(0, 0, 2))
		raise(900_00, granted.AddMonths(2))
		require.Empty(t, arrears(), "the first month has ended before that day, although it was paid after it")
		sim.SendAnswer(c, "monthly_pay", procedure.Paid, sim.Reply{By: payer, Happened: paidOn}).Must()
		require.Equal(t, []int64{100_00}, arrears())
		payMonth(t, c, payer, 800_00)

		raise(1000_00, granted)
		require.ElementsMatch(t, []int64{400_00, 300_00, 200_00}, arrears())
		requirePayments(t, payer, c, "paid 62220001 1600", "paid 62220001 1700", "paid 62220001 800")
	})
}

func TestAMonthBeforeAStandardKeepsTheOldRate(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		c, _, payer := grantSubsistenceToAccount(w)
		granted := w.Today()
		w.Advance(granted.AddMonths(2).AddDays(3).Start())
		raiseSubsistence(t, w, w.Actor(payer.Unit, procedure.StreetHead), c.Case.Kind, 900_00, granted.AddMonths(2))

		payMonth(t, c, payer, 1600_00)
		payMonth(t, c, payer, 1800_00)
		requirePayments(t, payer, c, "paid 62220001 1600", "paid 62220001 1800")
		require.Empty(t, sim.PaymentWarnings(c))
	})
}

func TestMonthsThatAreEnteredLateHaveTheAccountOfTheirDay(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		c, director, payer := grantSubsistenceToAccount(w)
		granted := w.Today()
		w.Advance(granted.AddMonths(2).AddDays(5).Start())
		beginChange(c, director, "moved").Must()
		reportAccount(c, director, "62220002").Must()
		sim.SendAnswer(c, "rebank", "changed", sim.Reply{}).Must()

		for month := 1; month <= 2; month++ {
			day := granted.AddMonths(month).AddDays(2).String()
			sim.SendAnswer(c, "monthly_pay", procedure.Paid, sim.Reply{By: payer, Happened: day}).Must()
		}
		requirePayments(t, payer, c, "paid 62220001 1600", "paid 62220001 1600")
	})
}

func TestADeathReportThatIsOpenAtTheApprovalNeedsItsDay(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		c, director := displaySubsistence(w, publishBound(w, "subsistence"), 1)
		beginChange(c, director, "died").Must()
		passDisplay(w)
		sim.AgreeAt(c, "confirm")

		lapsed := sim.SendAnswer(c, "died", "lapsed", sim.Reply{By: director, Opinion: "已去世"})
		require.True(t, lapsed.Says("amend.overtaken"), lapsed)
		sim.SendAnswer(c, "died", procedure.Abandon, sim.Reply{By: director}).Must()
		beginChange(c, director, "died").Must()
		reportDeath(c, director, w.Today()).Must()
		require.Equal(t, procedure.Completed, c.Case.State)
	})
}

func TestOnlyThePresentStreetIsOfferedAChangeOfAccount(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		c, _, former := grantSubsistenceToAccount(w)
		street := w.Streets[1].Code
		present := sim.AppointOnly(w, street, procedure.StreetOffice)
		w.Admin.Post("/units/"+c.Case.Unit+"/reorganisation", sim.Object{"action": "move", "to": street}).Must()

		require.NotContains(t, offeredChanges(former, c), "变更账号")
		require.Contains(t, offeredChanges(present, c), "变更账号")
		beginChange(c, present, "moved").Must()
	})
}

func TestTheTaskOfAMonthWarnsOfARefusedAccount(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		c, _, payer := grantSubsistenceToAccount(w)
		w.Advance(w.Now().AddDate(0, 1, 1))
		payMonth(t, c, payer, 1600_00)
		returnPayment(payer, sim.PaymentsOf(c, payer)[0]).Must()
		sim.ConfirmCorrection(c)
		w.Advance(w.Now().AddDate(0, 1, 1))

		sim.RequireWords(t, sim.PayersFindings(c, "monthly_pay"), "payment.refused_payee", "均未变更")
		require.NotContains(t, readPayoutList(t, payer, c).leftOut[c.Number], "须单独办理")
		payMonth(t, c, payer, 1600_00)
		sim.RequireWords(t, sim.PaymentWarnings(c), "被银行退回", "均未变更")
	})
}

func TestTheTaskOfAMonthQuotesOnlyItsOwnFigures(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		c, payer, granted := adjustAfterTwoMonths(w)
		payMonth(t, c, payer, 1600_00)
		sim.Correct(c, payer, sim.Object{"standard": 850_00}).Must()
		sim.ConfirmCorrection(c)
		sim.RequireWords(t, sim.PayersFindings(c, "monthly_pay"), "850.00 元", "合计 1,700.00 元")

		raiseSubsistence(t, w, w.Actor(payer.Unit, procedure.StreetHead), c.Case.Kind, 900_00, granted.AddMonths(2))
		sim.RequireWords(t, sim.PayersFindings(c, "monthly_pay"), "900.00 元", "合计 1,800.00 元，每月低保金 1,800.00 元")
	})
}

func TestAnArrearNamesItsMonthAndWhatBecameOfThePayment(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		c, _, payer := grantSubsistenceToAccount(w)
		head, granted := w.Actor(payer.Unit, procedure.StreetHead), w.Today()
		w.Advance(granted.AddMonths(1).AddDays(2).Start())
		day := w.Today()
		w.Advance(day.AddDays(2).Start())
		payMonth(t, c, payer, 1600_00)

		redated := []corrections.RightOpinion{{Task: sim.LastTaskOf(c, "monthly_pay").ID, Day: day.String()}}
		payer.Post("/cases/"+c.Number+"/corrections", sim.Object{"opinions": redated, "reason": "日期有误"}).Must()
		w.Observe()
		if c.Case.Correction != nil {
			sim.ConfirmCorrection(c)
		}
		require.Empty(t, raiseSubsistence(t, w, head, c.Case.Kind, 850_00, day.AddDays(1)))

		raiseSubsistence(t, w, head, c.Case.Kind, 900_00, granted)
		text := func() string { return readStandard(payer, c.Case.Kind).Arrears[0].Text }
		sim.RequireWords(t, text(), "第 1 期", procedure.WithoutWeekdays(day.Long())+"发放的应补发 200.00 元")

		returnPayment(payer, sim.PaymentsOf(c, payer)[0]).Must()
		sim.ConfirmCorrection(c)
		sim.RequireWords(t, text(), "第 1 期", "已退票", "200.00 元")
		require.NotContains(t, text(), "发放的")
	})
}

func TestALaterMonthIsListedAfterAPunctualOne(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		c, _, payer := grantSubsistenceToAccount(w)
		granted := w.Today()
		w.Advance(granted.AddMonths(1).AddDays(2).Start())
		payMonth(t, c, payer, 1600_00)
		w.Advance(granted.AddMonths(3).AddDays(3).Start())

		requirePayments(t, payer, c, "paid 62220001 1600", "due 62220001 1600", "due 62220001 1600")
		require.Equal(t, "3200", readPayoutList(t, payer, c).totals["待发放"])
	})
}

func TestALateEntryDoesNotMakeTheNextMonthDueBeforeItsEnd(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		c, _, payer := grantSubsistenceToAccount(w)
		granted := w.Today()
		w.Advance(granted.AddMonths(2).AddDays(3).Start())
		day := granted.AddMonths(1).AddDays(2).String()
		sim.SendAnswer(c, "monthly_pay", procedure.Paid, sim.Reply{By: payer, Happened: day}).Must()

		second := requirePayments(t, payer, c, "paid 62220001 1600", "due 62220001 1600")[1]
		require.True(t, second.Day.After(granted.AddMonths(2)), second.Day)
	})
}

func TestOnlyAPaymentAfterAReturnIsDoubtedForItsAccount(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		c, _, payer := grantSubsistenceToAccount(w)
		granted := w.Today()
		w.Advance(granted.AddMonths(2).AddDays(3).Start())
		paidOn := w.Today().String()
		sim.SendAnswer(c, "monthly_pay", procedure.Paid, sim.Reply{By: payer}).Must()

		w.Advance(w.Now().AddDate(0, 0, 2))
		returnPayment(payer, sim.PaymentsOf(c, payer)[0]).Must()
		sim.ConfirmCorrection(c)

		w.Advance(w.Now().AddDate(0, 0, 1))
		sim.SendAnswer(c, "monthly_pay", procedure.Paid, sim.Reply{By: payer, Happened: paidOn}).Must()
		require.NotContains(t, sim.PaymentWarnings(c), "此前的付款于")

		w.Advance(granted.AddMonths(3).AddDays(3).Start())
		sim.SendAnswer(c, "monthly_pay", procedure.Paid, sim.Reply{By: payer}).Must()
		require.Contains(t, sim.PaymentWarnings(c), "此前的付款于")
	})
}
