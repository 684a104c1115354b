package definitions

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/cases/corrections"
	"gongzhi/internal/payments"
	"gongzhi/internal/procedure"
	"gongzhi/internal/reports/indicators"
	"gongzhi/internal/slicex"
	"gongzhi/test/filetest"
	"gongzhi/test/sim"
)

var heatingFile = sim.ExpandStages(`format: 2
name: 取暖补贴
summary: 示例事项
prefix: QN
starts: [community.director]
title: "{name}"
above: {role: street.head, at: streets}
form:
  - {name: name, title: 姓名, type: text}
  - {name: amount, title: 补贴金额, type: money}
  - {name: account, title: 收款账号, type: text, only: [pay]}
order:
  - {name: approve, ask: {title: 审批, who: {role: street.head, at: streets}, USUAL]}}
  - {name: pay, ask: {title: 付款, who: {role: street.party, at: streets}, does: 付款, undated: 随时, basis: {text: 本区设定, tag: D},
      answers: [{answer: paid, label: 已付款}]}}
  - end: {state: completed, text: 已付款}
`)

// readPaidCells returns the last day of payment and the paid sum of a case from the export of its procedure's cases.
func readPaidCells(t *testing.T, by *sim.Actor, kind procedure.Kind, c *sim.Case) []string {
	book := filetest.OpenWorkbook(t, by.Get("/cases.xlsx?fields=true&kind="+string(kind)).Must().Body)
	rows := filetest.Rows(t, book, "办件")
	at := slices.Index(rows[0], "最近付款日期")
	require.Equal(t, "已付金额（元）", rows[0][at+1])
	row := rows[slices.IndexFunc(rows, func(cells []string) bool { return cells[0] == c.Number })]
	return row[at : at+2]
}

// returnPayment reports the return of a row today.
func returnPayment(by *sim.Actor, row payments.Row) *sim.Response {
	defer by.W.Observe()
	return by.Post("/payments/"+row.ID+"/return", payments.Return{Day: by.W.Today(), Why: "账号不存在", Slip: by.Attach()})
}

// repeatPayment records the transfer of a row today.
func repeatPayment(by *sim.Actor, row payments.Row) *sim.Response {
	defer by.W.Observe()
	report := payments.Repeat{Day: by.W.Today(), Voucher: "记-2", Files: []string{by.Attach()}}
	return by.Post("/payments/"+row.ID+"/transfer", report)
}

func waivePayment(by *sim.Actor, row payments.Row, ground procedure.Waiver) *sim.Response {
	defer by.W.Observe()
	return by.Post("/payments/"+row.ID+"/waiver", payments.Waiver{Ground: ground, Why: "已向银行核实"})
}

// requirePayments returns the rows of a case. Each of want has a row's state, account and yuan.
func requirePayments(t *testing.T, by *sim.Actor, c *sim.Case, want ...string) []payments.Row {
	t.Helper()
	rows := sim.PaymentsOf(c, by)
	require.Equal(t, want, slicex.Map(rows, func(row payments.Row) string {
		return fmt.Sprint(row.State, " ", row.Account, " ", row.Fen/100)
	}))
	return rows
}

func hasDutyToRepeat(by *sim.Actor) bool {
	return by.Get("/duties").Must().Mentions("退票后重新付款")
}

// countRows returns how many rows of a register an indicator finds in a state, at the end of a day.
func countRows(t *testing.T, c *sim.Case, register, state string, day calendar.Date) int {
	source := indicators.Source{Way: indicators.States, Register: register, State: state}
	period := indicators.Period{First: day.AddDays(1)}
	question := indicators.Question{District: c.Case.District, Unit: c.Case.Unit, Period: period}
	tally, err := c.W.Program.Store.IndicatorTally(t.Context(), access.Everything, source, question)
	require.NoError(t, err)
	return int(tally.Part)
}

func TestAReturnedPaymentIsDueUntilItIsMadeAgain(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		c, director := fileHeating(t, w, heatingFile, sim.Object{"amount": 500_00})
		sim.AgreeAt(c, "approve")
		payer, _ := batchRow(t, c, "pay")
		head := w.Actor(w.StreetOf(c.Case.Unit), procedure.StreetHead)
		due := requirePayments(t, payer, c, "due 62220001 500")[0]
		require.True(t, repeatPayment(payer, due).Says("payment.changed"), "its task records the first transfer")

		sim.SendAnswer(c, "pay", procedure.Paid, sim.Reply{By: payer, Attach: true}).Must()
		paid := requirePayments(t, payer, c, "paid 62220001 500")[0]
		require.NotEmpty(t, paid.Voucher)
		require.True(t, paid.MayReturn)
		require.True(t, repeatPayment(payer, paid).Says("payment.changed"))
		require.True(t, returnPayment(head, paid).Says("payment.not_yours"))
		early := payments.Return{Day: w.Today().AddDays(-1), Why: "户名不符", Slip: payer.Attach()}
		require.True(t, payer.Post("/payments/"+paid.ID+"/return", early).Says("payment.day"))

		w.Advance(w.Now().AddDate(0, 0, 3))
		later := []corrections.RightOpinion{{Task: sim.LastTaskOf(c, "pay").ID, Day: w.Today().String()}}
		redated := payer.Post("/cases/"+c.Number+"/corrections", sim.Object{"opinions": later, "reason": "重付"})
		require.True(t, redated.Mentions("不能晚于"))

		returnPayment(payer, paid).Must()
		require.False(t, requirePayments(t, payer, c, "paid 62220001 500")[0].MayReturn)
		require.Len(t, sim.PendingCorrection(c, head).Attachments, 1, "the confirmer sees the slip")
		require.Equal(t, "确认银行退票", sim.OpenTask(c, procedure.ConfirmationStage).Title)
		sim.ConfirmCorrection(c)
		due = requirePayments(t, payer, c, "returned 62220001 500", "due 62220001 500")[1]
		require.True(t, due.MayRepeat)
		require.True(t, hasDutyToRepeat(payer))
		require.Contains(t, c.Case.NotedResult(), "银行退回")
		require.Equal(t, []string{"", ""}, readPaidCells(t, payer, c.Case.Kind, c))
		sim.RequireWords(t, readPayoutList(t, payer, c).leftOut[c.Number], "账号不存在", "「更正」", "单独付款")
		require.Contains(t, due.Notes, "退票原因：账号不存在")
		require.NotContains(t, fmt.Sprint(sim.PaymentsOf(c, head)), "账号不存在")

		sim.Correct(c, director, sim.Object{"account": "62220002"}).Must()
		require.True(t, repeatPayment(payer, due).Says("correction.holds"))
		require.Contains(t, readPayoutList(t, payer, c).leftOut, c.Number)
		sim.ConfirmCorrection(c)
		require.Contains(t, c.Case.ResultNote, "退票后更正了")
		list := readPayoutList(t, payer, c)
		require.Equal(t, map[string]string{"待发放": "500", "已退票": "500"}, list.totals)
		require.Equal(t, "62220002", list.rows[c.Number]["账号"])
		require.Empty(t, readPayoutList(t, head, c).leftOut, "a hidden account has changed too")

		repeatPayment(payer, due).Must()
		require.True(t, repeatPayment(payer, due).Says("payment.changed"))
		paid = requirePayments(t, payer, c, "returned 62220001 500", "paid 62220002 500")[1]
		require.Equal(t, "记-2", paid.Voucher)
		for daysAgo, want := range map[int]int{3: 1, 0: 1, -1: 0} {
			day := w.Today().AddDays(-daysAgo)
			f := payments.Filter{From: day, To: day, Units: []string{paid.Unit}, Kinds: []procedure.Kind{paid.Kind}}
			found, err := w.Program.Cases.Lists.PayingCases(t.Context(), access.Everything, f)
			require.NoError(t, err)
			require.Len(t, found, want, "a case is found by the day of each transfer: %s", day)
		}
		require.False(t, hasDutyToRepeat(payer))
		require.NotContains(t, c.Case.NotedResult(), "银行退回")

		sim.Correct(c, director, sim.Object{"account": "62220003", "amount": 400_00}).Must()
		sim.ConfirmCorrection(c)
		require.Equal(t, []string{w.Today().String(), "500"}, readPaidCells(t, payer, c.Case.Kind, c))
		sim.RequireWords(t, readPayoutList(t, payer, c).rows[c.Number]["备注"], "改为 62220003", "金额更正为 400.00 元")
		require.NotContains(t, fmt.Sprint(sim.PaymentsOf(c, head)), "6222")

		returnPayment(payer, paid).Must()
		sim.ConfirmCorrection(c)
		requirePayments(t, payer, c, "returned 62220001 500", "returned 62220002 500", "due 62220003 400")
	})
}

func TestAReturnInAnOpenCaseReachesTheResidentAndTheRegister(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		r := fileSmallRelief(w, true)
		advance := sim.Reply{Attach: true, Form: sim.Object{"advanced": 300_00}}
		sim.SendAnswer(r.Case, "advance", procedure.Paid, advance).Must()
		code := w.IssueSlip(sim.ApplicantOf(r.Case), r.Number)
		isMarked := func() []bool {
			return []bool{
				strings.Contains(readRegister(r.clerk, "临时救助发放"), "银行退票"),
				strings.Contains(FollowCode(w.Stranger("resident"), code).Sentence, "银行退回"),
				hasDutyToRepeat(r.clerk),
			}
		}

		returnPayment(r.clerk, sim.PaymentsOf(r.Case, r.clerk)[0]).Must()
		require.Equal(t, []bool{false, false, false}, isMarked())
		require.Equal(t, "确认银行退票", sim.OpenTask(r.Case, procedure.ConfirmationStage).Title)
		sim.ConfirmCorrection(r.Case)
		require.Equal(t, []bool{true, true, true}, isMarked())

		due := sim.PaymentsOf(r.Case, r.clerk)[1]
		unproven := payments.Repeat{Day: w.Today(), Voucher: "记-2"}
		require.True(t, r.clerk.Post("/payments/"+due.ID+"/transfer", unproven).Says("attachment.required"))

		r.Act(w.Operator, sim.Object{"action": procedure.ActSuspend, "opinion": "待核实。"}).Must()
		require.False(t, hasDutyToRepeat(r.clerk))
		require.Contains(t, readPayoutList(t, r.clerk, r.Case).leftOut[r.Number], "已挂起")
		r.Act(w.Operator, sim.Object{"action": procedure.ActContinue, "opinion": "已核实。"}).Must()

		repeatPayment(r.clerk, due).Must()
		require.Equal(t, []bool{false, false, false}, isMarked())
		r.propose(t, r.clerk)
		sim.AgreeAt(r.Case, "small")
		require.Equal(t, map[string]string{"待发放": "1700", "已发放": "300", "已退票": "300"},
			readPayoutList(t, r.clerk, r.Case).totals)

		sim.SendAnswer(r.Case, "pay", procedure.Paid, sim.Reply{Attach: true}).Must()
		listsAsPaid := func() bool {
			return r.clerk.Get("/registers/rows?register=临时救助发放&state=已发放").Must().Mentions(r.Number)
		}
		require.True(t, listsAsPaid())
		paidOn := w.Today()
		w.Advance(w.Now().AddDate(0, 0, 1))
		returnPayment(r.clerk, sim.PaymentsOf(r.Case, r.clerk)[2]).Must()
		sim.ConfirmCorrection(r.Case)
		require.False(t, listsAsPaid())
		require.True(t, r.clerk.Get("/registers").Must().Mentions("已退票"))
		require.Equal(t, 1, countRows(t, r.Case, "临时救助发放", "已发放", paidOn))
		require.Zero(t, countRows(t, r.Case, "临时救助发放", "已发放", w.Today()))

		letter := sim.Object{"code": code, "id": FollowCode(w.Stranger("resident"), code).Letters[0].ID}
		require.True(t, w.Stranger("resident").Post("/public/cases/letter", letter).Must().Mentions("款项被银行退回"))
	})
}

func TestAReturnedPaymentIsWaivedByTwoPeople(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		c, _ := fileHeating(t, w, heatingFile, sim.Object{"amount": 500_00})
		sim.AgreeAt(c, "approve")
		payer, _ := batchRow(t, c, "pay")
		sim.SendAnswer(c, "pay", procedure.Paid, sim.Reply{By: payer}).Must()
		paid := sim.PaymentsOf(c, payer)[0]
		require.True(t, waivePayment(payer, paid, procedure.NotOwed).Says("payment.changed"))

		for _, want := range []struct {
			ground procedure.Waiver
			state  string
		}{{procedure.NotReturned, "paid"}, {procedure.NotOwed, "returned"}} {
			returnPayment(payer, paid).Must()
			sim.ConfirmCorrection(c)
			due := sim.PaymentsOf(c, payer)[1]
			waivePayment(payer, due, want.ground).Must()
			require.True(t, hasDutyToRepeat(payer))
			require.True(t, repeatPayment(payer, due).Says("correction.holds"))

			sim.ConfirmCorrection(c)
			requirePayments(t, payer, c, want.state+" 62220001 500")
			require.False(t, hasDutyToRepeat(payer))
			require.True(t, repeatPayment(payer, due).Says("payment.changed"))
			require.Equal(t, want.ground == procedure.NotOwed, strings.Contains(c.Case.NotedResult(), "不再发放"))
		}
	})
}

func TestATransferHasTheAccountAndTheSumOfItsDay(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		c, director := fileHeating(t, w, heatingFile, sim.Object{"amount": 500_00})
		sim.AgreeAt(c, "approve")
		payer, _ := batchRow(t, c, "pay")
		correctNextDay := func(values sim.Object) (before calendar.Date) {
			before = w.Today()
			w.Advance(w.Now().AddDate(0, 0, 1))
			sim.Correct(c, director, values).Must()
			sim.ConfirmCorrection(c)
			return before
		}

		day := correctNextDay(sim.Object{"account": "62220002", "amount": 400_00})
		happened := sim.Object{"day": day}
		answer := sim.Object{"action": procedure.ActAnswer, "answer": procedure.Paid, "happened": happened}
		sim.Act(payer, sim.OpenTask(c, "pay").ID, answer).Must()
		w.Observe()
		sim.RequireWords(t, sim.PaymentWarnings(c), "改动前的金额", "「收款账号」在所填付款日期之后已有改动")
		returnPayment(payer, requirePayments(t, payer, c, "paid 62220001 500")[0]).Must()
		sim.ConfirmCorrection(c)

		day = correctNextDay(sim.Object{"account": "62220003", "amount": 300_00})
		listed := readPayoutList(t, payer, c).rows[c.Number]
		require.Equal(t, "待发放", listed["状态"])
		sim.RequireWords(t, listed["备注"], "已付款项有疑点")

		due := sim.PaymentsOf(c, payer)[1]
		payer.Post("/payments/"+due.ID+"/transfer", payments.Repeat{Day: day, Voucher: "记-2"}).Must()
		paid := requirePayments(t, payer, c, "returned 62220001 500", "paid 62220002 400")[1]
		sim.RequireWords(t, fmt.Sprint(paid.Notes), "改为 62220003", "300.00")
		warned, err := w.Program.Cases.Lists.WarnedPaymentsOf(t.Context(), []string{c.Number})
		require.NoError(t, err)
		require.Len(t, warned[c.Number], 2)
	})
}

func TestAPaymentThatIsRedatedToAnEarlierAccountIsListed(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		c, director := fileHeating(t, w, heatingFile, sim.Object{"amount": 500_00})
		sim.AgreeAt(c, "approve")
		payer, _ := batchRow(t, c, "pay")
		before := w.Today()
		w.Advance(w.Now().AddDate(0, 0, 1))
		sim.Correct(c, director, sim.Object{"account": "62220002"}).Must()
		sim.ConfirmCorrection(c)
		sim.SendAnswer(c, "pay", procedure.Paid, sim.Reply{By: payer}).Must()
		require.Empty(t, sim.PaymentWarnings(c))

		earlier := []corrections.RightOpinion{{Task: sim.LastTaskOf(c, "pay").ID, Day: before.String()}}
		payer.Post("/cases/"+c.Number+"/corrections", sim.Object{"opinions": earlier, "reason": "日期有误"}).Must()
		w.Observe()
		if c.Case.Correction != nil {
			sim.ConfirmCorrection(c)
		}
		requirePayments(t, payer, c, "paid 62220001 500")
		sim.RequireWords(t, sim.PaymentWarnings(c), "「收款账号」在所填付款日期之后已有改动")
	})
}

func TestAMistypedSecondTransferIsRevokedAndEnteredAgain(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		c, _ := fileHeating(t, w, heatingFile, sim.Object{"amount": 500_00})
		sim.AgreeAt(c, "approve")
		payer, _ := batchRow(t, c, "pay")
		sim.SendAnswer(c, "pay", procedure.Paid, sim.Reply{By: payer}).Must()
		first := sim.PaymentsOf(c, payer)[0]
		require.False(t, first.MayRevoke)
		require.True(t, waivePayment(payer, first, procedure.NotRepeated).Says("payment.changed"))

		returnPayment(payer, first).Must()
		sim.ConfirmCorrection(c)
		returnedOn := w.Today()
		w.Advance(w.Now().AddDate(0, 0, 2))
		repeatPayment(payer, sim.PaymentsOf(c, payer)[1]).Must()
		second := sim.PaymentsOf(c, payer)[1]
		require.True(t, second.MayRevoke)

		waivePayment(payer, second, procedure.NotRepeated).Must()
		requirePayments(t, payer, c, "returned 62220001 500", "paid 62220001 500")
		sim.ConfirmCorrection(c)
		require.Empty(t, requirePayments(t, payer, c, "returned 62220001 500", "due 62220001 500")[1].Voucher)
		require.True(t, hasDutyToRepeat(payer))
		sim.RequireWords(t, readPayoutList(t, payer, c).leftOut[c.Number], "登记已撤销", "勿再次付款")

		payer.Post("/payments/"+second.ID+"/transfer", payments.Repeat{Day: returnedOn, Voucher: "记-3"}).Must()
		second = requirePayments(t, payer, c, "returned 62220001 500", "paid 62220001 500")[1]
		require.Equal(t, []any{returnedOn, "记-3"}, []any{second.Day, second.Voucher})
		require.False(t, hasDutyToRepeat(payer))
	})
}

func TestNobodyAloneRedirectsAReturnedPayment(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		const end = "  - {name: done,"
		file := strings.NewReplacer("pay]}", "pay, rebank]}", end, `  - {name: begun, phase: 已批准}
  - name: rebank
    ask:
      <<: *usual
      title: 变更账号
      who: {role: street.office, at: streets}
      updates: [account]
      answers: [{answer: changed, label: 已变更, means: done}]
`+end).Replace(studyGrantFile)
		community := w.Communities[0]
		payer := sim.AppointOnly(w, community.Parent, procedure.StreetOffice)
		director := sim.AppointOnly(w, community.Code, procedure.CommunityDirector)
		c := sim.MustFile(director, sim.PublishFile(t, w, file).Kind, sim.Object{
			"student": "丁一",
			"card":    "11010519491231002X",
			"fees":    500_00,
			"bank":    "示例银行",
			"account": "62220001",
		})
		sim.AgreeAt(c, "review")
		sim.SendAnswer(c, "pay", procedure.Paid, sim.Reply{By: payer}).Must()
		returnPayment(payer, sim.PaymentsOf(c, payer)[0]).Must()
		sim.ConfirmCorrection(c)
		sim.SendAnswer(c, "rebank", "changed", sim.Reply{By: payer, Form: sim.Object{"account": "62229999"}}).Must()

		due := requirePayments(t, payer, c, "returned 62220001 500", "due 62229999 500")[1]
		require.True(t, repeatPayment(payer, due).Says("payment.own_payee"))
		require.Contains(t, readPayoutList(t, payer, c).leftOut, c.Number)

		colleague := w.Appoint(community.Parent, procedure.StreetOffice)
		sim.RequireWords(t, fmt.Sprint(sim.PaymentsOf(c, colleague)[1].Notes), "未经他人批准")
		repeatPayment(colleague, due).Must()
		sim.RequireWords(t, readPayoutList(t, payer, c).rows[c.Number]["备注"], "已付款项有疑点")
	})
}

func TestAReturnOfOneMonthOfABenefit(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		c, director := grantSubsistence(w, publishBound(w, "subsistence"))
		payer := w.Actor(w.StreetOf(c.Case.Unit), procedure.StreetOffice)
		lastRow := func() payments.Row {
			rows := sim.PaymentsOf(c, payer)
			return rows[len(rows)-1]
		}
		returnLast := func() {
			returnPayment(payer, lastRow()).Must()
			sim.ConfirmCorrection(c)
		}
		beginChange(c, director, "moved").Must()
		reportAccount(c, director, "62220001").Must()
		sim.SendAnswer(c, "rebank", "changed", sim.Reply{}).Must()

		beginChange(c, director, "reported").Must()
		sim.SendAnswer(c, "reported", "changed", sim.Reply{Opinion: "姓名有误"}).Must()
		form := pickUpdated(c)
		form["applicant"] = "丁本仁"
		form["household"].([]any)[0].(map[string]any)["name"] = "丁本仁"
		sim.SendAnswer(c, "readjust", "adjust", sim.Reply{Opinion: "姓名有误", Form: form}).Must()
		sim.AgreeAt(c, "readjust_check")
		for _, isDoubted := range []bool{true, false} {
			w.Advance(w.Now().AddDate(0, 1, 1))
			require.Equal(t, isDoubted, strings.Contains(sim.PayersFindings(c, "monthly_pay"), "原收款人"))
			sim.SendAnswer(c, "monthly_pay", "paid", sim.Reply{By: payer}).Must()
		}
		returnLast()
		require.Contains(t, fmt.Sprint(lastRow().Notes), "原收款人")

		beginChange(c, director, "moved").Must()
		reportAccount(c, director, "62220002").Must()
		repeatPayment(payer, lastRow()).Must()
		require.Contains(t, sim.PaymentWarnings(c), "已报告新的收款信息")
		sim.SendAnswer(c, "rebank", "changed", sim.Reply{}).Must()

		w.Advance(w.Now().AddDate(0, 1, 1))
		next := readPayoutList(t, payer, c).rows[c.Number]
		require.Equal(t, "待发放", next["状态"])
		require.NotContains(t, next["备注"], "已付款项有疑点")
		sim.SendAnswer(c, "monthly_pay", "paid", sim.Reply{By: payer}).Must()

		returnLast()
		sim.RequireWords(t, readPayoutList(t, payer, c).leftOut[c.Number], "账号不存在", "「变更账号」")
		code := w.IssueSlip(sim.ApplicantOf(c), c.Number)
		beginChange(c, director, "died").Must()
		reportDeath(c, director, w.Today()).Must()
		followed := FollowCode(w.Stranger("resident"), code)
		sim.RequireWords(t, followed.Sentence, "低保金停发", "银行退回")
		require.NotRegexp(t, "(将|须|待)重新", fmt.Sprint(followed), "nobody has decided that it is paid again")
		sim.RequireWords(t, readPayoutList(t, payer, c).leftOut[c.Number], "低保金停发", "单独付款", "「不再发放」")
		require.Contains(t, fmt.Sprint(lastRow().Notes), "低保金停发")
		waivePayment(payer, lastRow(), procedure.NotOwed).Must()
		sim.ConfirmCorrection(c)
		require.Equal(t, 1, countRows(t, c, "低保家庭", "已停发", w.Today()))
		sim.RequireWords(t, FollowCode(w.Stranger("resident"), code).Sentence, "不再发放")
	})
}

func TestARefusedAccountStaysOffTheListOfTheNextMonth(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		c, director := grantSubsistence(w, publishBound(w, "subsistence"))
		payer := w.Actor(w.StreetOf(c.Case.Unit), procedure.StreetOffice)
		beginChange(c, director, "moved").Must()
		reportAccount(c, director, "62220001").Must()
		sim.SendAnswer(c, "rebank", "changed", sim.Reply{}).Must()
		w.Advance(w.Now().AddDate(0, 1, 1))
		sim.SendAnswer(c, "monthly_pay", "paid", sim.Reply{By: payer}).Must()
		paid := slicex.Filter(sim.PaymentsOf(c, payer), func(row payments.Row) bool { return row.MayReturn })
		returnPayment(payer, paid[len(paid)-1]).Must()
		sim.ConfirmCorrection(c)

		w.Advance(w.Now().AddDate(0, 1, 1))
		require.NotContains(t, readPayoutList(t, payer, c).totals, "待发放")
		rows := sim.PaymentsOf(c, payer)
		require.Contains(t, rows[len(rows)-1].Notes, "退票原因：账号不存在")

		repeatPayment(payer, slicex.First(rows, func(row payments.Row) bool { return row.MayRepeat })).Must()
		require.Empty(t, readPayoutList(t, payer, c).leftOut, "the bank has accepted the account since")
	})
}

func TestTheExportHidesAPaidSumThatTheUserMayNotRead(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		file := strings.Replace(heatingFile, "type: money}", "type: money, only: [approve, pay]}", 1)
		kind := sim.PublishFile(t, w, file).Kind
		director := sim.AppointOnly(w, w.Communities[0].Code, procedure.CommunityDirector)
		c := sim.MustFile(director, kind, sim.Object{"name": "丁一", "amount": 500_00, "account": "62220001"})
		sim.AgreeAt(c, "approve")
		street := sim.OpenTask(c, "pay").Holder.Unit
		sim.SendAnswer(c, "pay", procedure.Paid, sim.Reply{}).Must()

		day := w.Today().String()
		require.Equal(t, []string{day, "500"}, readPaidCells(t, w.Auditor, kind, c))
		require.Equal(t, []string{day, "（无权查看）"}, readPaidCells(t, w.Actor(street, procedure.StreetOffice), kind, c))
	})
}

// fileHeating publishes a variant of heatingFile, and files a case with some amounts.
func fileHeating(t *testing.T, w *sim.World, file string, form sim.Object) (_ *sim.Case, director *sim.Actor) {
	kind := sim.PublishFile(t, w, file).Kind
	director = sim.AppointOnly(w, w.Communities[0].Code, procedure.CommunityDirector)
	form["name"], form["account"] = "丁一", "62220001"
	c := sim.MustFile(director, kind, form)
	return c, director
}
