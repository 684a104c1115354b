package definitions

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/procedure"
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

func TestAReturnedPaymentIsListedAsItWasPaid(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		kind := sim.PublishFile(t, w, heatingFile).Kind
		director := sim.AppointOnly(w, w.Communities[0].Code, procedure.CommunityDirector)
		c := sim.MustFile(director, kind, sim.Object{"name": "丁一", "amount": 500_00, "account": "62220001"})
		sim.AgreeAt(c, "approve")
		task := sim.OpenTask(c, "pay")
		payer := w.Actor(task.Holder.Unit, task.Holder.Role)
		require.Equal(t, []string{"", ""}, readPaidCells(t, payer, kind, c))

		requireListed := func(account, sum, day string) string {
			row := readPayoutList(t, payer, c).rows[c.Number]
			require.Equal(t, []string{account, sum, day}, []string{row["账号"], row["金额（元）"], row["发放日期"]})
			require.Equal(t, []string{day, sum}, readPaidCells(t, payer, kind, c))
			return row["备注"]
		}
		correctPayment := func(text, day string) *sim.Response {
			opinions := []cases.RightOpinion{{Task: task.ID, Text: text, Day: day}}
			r := payer.Post("/cases/"+c.Number+"/corrections", sim.Object{"opinions": opinions, "reason": "银行退票。"})
			w.Observe()
			return r
		}

		sim.SendAnswer(c, "pay", procedure.Paid, sim.Reply{By: payer}).Must()
		paidOn := w.Today().String()
		w.Advance(w.Now().AddDate(0, 0, 3))
		correctPayment("银行退票", "").Must()
		sim.ConfirmCorrection(c)
		sim.Correct(c, director, sim.Object{"account": "62220002", "amount": 400_00}).Must()
		sim.ConfirmCorrection(c)
		sim.RequireWords(t, requireListed("62220001", "500", paidOn),
			"更正了付款的意见", "账号于 "+w.Today().String()+" 改为 62220002", "金额更正为 400.00 元")

		head := w.Actor(task.Holder.Unit, procedure.StreetHead)
		row := readPayoutList(t, head, c).rows[c.Number]
		require.Equal(t, "（无权查看）", row["账号"])
		require.NotContains(t, row["备注"], "6222")

		w.Advance(w.Now().AddDate(0, 0, 2))
		require.False(t, correctPayment("", w.Now().AddDate(0, 0, 2).Format("2006-01-02")).OK())
		correctPayment("银行退票，已重新付款", w.Today().String()).Must()
		sim.ConfirmCorrection(c)
		require.NotContains(t, requireListed("62220002", "400", w.Today().String()), "62220002")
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

func TestOnlyADayAfterItsEntryMakesAPaymentARepayment(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		c, director := fileHeating(t, w, heatingFile, sim.Object{"amount": 500_00})
		sim.AgreeAt(c, "approve")
		payer, row := batchRow(t, c, "pay")
		backdated := w.Today().String()
		w.Advance(w.Now().AddDate(0, 0, 2))
		entered := w.Today().String()
		body := tickedAnswer(row, procedure.Paid)
		body["happened"] = sim.Object{"day": backdated}
		sim.Act(payer, row.Task.ID, body).Must()
		w.Observe()
		sim.Correct(c, director, sim.Object{"account": "62220002", "amount": 400_00}).Must()
		sim.ConfirmCorrection(c)

		requireListedAfter := func(day, account, sum string) string {
			opinions := []cases.RightOpinion{{Task: row.Task.ID, Day: day}}
			payer.Post("/cases/"+c.Number+"/corrections", sim.Object{"opinions": opinions, "reason": "日期有误。"}).Must()
			w.Observe()
			sim.ConfirmCorrection(c)

			listed := readPayoutList(t, payer, c).rows[c.Number]
			require.Equal(t, []string{account, sum}, []string{listed["账号"], listed["金额（元）"]})
			require.Equal(t, []string{day, sum}, readPaidCells(t, payer, c.Case.Kind, c))
			return listed["备注"]
		}
		sim.RequireWords(t, requireListedAfter(entered, "62220001", "500"), "当日重新付款", "改为 62220002")

		w.Advance(w.Now().AddDate(0, 0, 1))
		require.NotContains(t, requireListedAfter(w.Today().String(), "62220002", "400"), "当日重新付款")
		require.NotContains(t, requireListedAfter(backdated, "62220001", "500"), "发放日期经更正")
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
