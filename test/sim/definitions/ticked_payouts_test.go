package definitions

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/test/sim"
)

// studyGrantFile pays the fees up to 4,000 yuan. Only the payer reads the account.
const studyGrantFile = `format: 9
name: 助学补助
summary: 示例事项
prefix: ZX
starts: [community.director]
title: "助学补助：{student}"
above: {role: street.head, at: streets}
form:
  - {name: student, title: 学生姓名, type: text}
  - {name: card, title: 身份证号码, type: id, only: [review, pay]}
  - {name: fees, title: 实缴学费, type: money}
  - {name: grant, title: 补助金额, type: money, computed: {op: sum, of: [fees], at_most: 400000}}
  - {name: bank, title: 开户银行, type: text, only: [pay]}
  - {name: account, title: 收款账号, type: text, only: [pay]}
order:
  - name: review
    ask:
      <<: &usual {does: 办理, within: [{n: 3, unit: workday}], basis: {text: 本区设定, tag: D}}
      title: 街道审核
      who: {role: street.head, at: streets}
      answers: [{answer: agree, label: 同意, means: consent}]
  - name: pay
    ask:
      <<: *usual
      title: 付款
      who: {role: street.office, at: streets}
      payment: {amount: grant, payees: [student], bank: bank, accounts: [account]}
      answers: [{answer: paid, label: 已付款, means: done, pays: true}]
  - {name: done, end: {state: completed, text: 已发放}}
`

func TestThePayoutListFollowsACappedAndACorrectedSum(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		kind, community := sim.PublishFile(t, w, studyGrantFile).Kind, w.Communities[0]
		director := sim.AppointOnly(w, community.Code, procedure.CommunityDirector)
		head := sim.AppointOnly(w, community.Parent, procedure.StreetHead)
		payer := sim.AppointOnly(w, community.Parent, procedure.StreetOffice)
		c := sim.MustFile(director, kind, sim.Object{
			"student": "丁一",
			"card":    "11010519491231002X",
			"fees":    5200_00,
			"bank":    "示例银行东湖支行",
			"account": "6222 0212 3456",
		})
		sim.AgreeAt(c, "review")

		row := readPayoutList(t, payer, c).rows[c.Number]
		require.Equal(t, []string{"丁一", "示例银行东湖支行", "622202123456", "4000"},
			[]string{row["收款人"], row["开户银行"], row["账号"], row["金额（元）"]})
		row = readPayoutList(t, head, c).rows[c.Number]
		require.Equal(t, []string{"（无权查看）", "（无权查看）"}, []string{row["开户银行"], row["账号"]})

		sim.Correct(c, director, sim.Object{"fees": 3000_00}).Must()
		require.Contains(t, readPayoutList(t, payer, c).leftOut, c.Number, "the correction is not confirmed")
		sim.ConfirmCorrection(c)
		require.Equal(t, 3000_00, readPayoutList(t, payer, c).fen(t, "合计"))

		sim.SendAnswer(c, "pay", procedure.Paid, sim.Reply{}).Must()
		list := readPayoutList(t, payer, c)
		require.Equal(t, "已发放", list.rows[c.Number]["状态"])
		require.Equal(t, 3000_00, list.fen(t, "合计"))
	})
}

func TestThePayoutListHasTheAdvanceOfAReliefAndThenItsRest(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		r := fileSmallRelief(w, true)
		require.Contains(t, readPayoutList(t, r.clerk, r.Case).leftOut, r.Number, "the advance has no sum yet")

		advance := sim.Reply{Attach: true, Form: sim.Object{"advanced": 300_00}}
		sim.SendAnswer(r.Case, "advance", procedure.Paid, advance).Must()
		require.Equal(t, 300_00, readPayoutList(t, r.clerk, r.Case).fen(t, r.Number))

		r.propose(t, r.clerk)
		sim.AgreeAt(r.Case, "small")
		requireRest := func(state, paid string) {
			list := readPayoutList(t, r.clerk, r.Case)
			require.Empty(t, list.leftOut)
			row := list.rows[r.Number]
			require.Equal(t, []string{"示例-王五", "1700", state}, []string{row["收款人"], row["金额（元）"], row["状态"]})
			require.Equal(t, paid, list.totals["已发放"])
		}
		requireRest("待发放", "300")
		sim.SendAnswer(r.Case, "pay", procedure.Paid, sim.Reply{Attach: true}).Must()
		requireRest("已发放", "2000")
	})
}

func TestThePayoutListWaitsForAnAccountAndItsVerification(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		c, director := grantSubsistence(w, publishBound(w, "subsistence"))
		w.Advance(w.Now().AddDate(0, 1, 1))
		payer, _ := batchRow(t, c, "monthly_pay")
		sim.RequireWords(t, readPayoutList(t, payer, c).leftOut[c.Number], "未填写收款账号", "「变更账号」")

		for _, account := range []string{"62220001", "62220002"} {
			beginChange(c, director, "moved").Must()
			reportAccount(c, director, account).Must()
			sim.RequireWords(t, readPayoutList(t, payer, c).leftOut[c.Number], "「核实账号」尚未办理")
			sim.RequireWords(t, sim.PayersFindings(c, "monthly_pay"), "「核实账号」尚未办理")

			sim.SendAnswer(c, "rebank", "changed", sim.Reply{}).Must()
			require.Equal(t, account, readPayoutList(t, payer, c).rows[c.Number]["账号"])
		}

		sim.SendAnswer(c, "monthly_pay", procedure.Paid, sim.Reply{By: payer}).Must()
		period := "第 1 期（至 " + w.Today().AddDays(-1).String() + "）"
		require.Equal(t, "按月发放 "+period, readPayoutList(t, payer, c).rows[c.Number]["用途"])
		followed := FollowCode(w.Stranger("resident"), w.IssueSlip(sim.ApplicantOf(c), c.Number))
		require.Contains(t, fmt.Sprint(followed.Steps), "已发放，"+period)
	})
}

func TestThePayoutListSaysThatACaseHasNoPayingStage(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		kind := publishBound(w, "subsistence")
		publishChange(t, w, kind, func(d *flow.Definition) {
			s := d.Stage("monthly_pay")
			s.Payment, s.Answers = nil, []flow.Answer{{Answer: "done", Label: "已核对", Means: flow.MeansDone}}
		})
		c, director := grantSubsistence(w, kind)

		list := readPayoutList(t, director, c)
		require.NotContains(t, list.rows, c.Number)
		sim.RequireWords(t, list.leftOut[c.Number], "没有付款环节")
	})
}

func TestAPaymentWithoutATickBoxIsLeftOffThePayoutList(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		const payment = "  - name: pay\n"
		file := strings.Replace(studyGrantFile, payment, payment+"    when: [{of: grant, more_than: 10000}]\n", 1)
		kind := sim.PublishFile(t, w, file).Kind
		director := sim.AppointOnly(w, w.Communities[0].Code, procedure.CommunityDirector)
		c := sim.MustFile(director, kind, sim.Object{
			"student": "丁一",
			"card":    "11010519491231002X",
			"fees":    5200_00,
			"bank":    "示例银行东湖支行",
			"account": "6222 0212 3456",
		})
		sim.AgreeAt(c, "review")
		payer, _ := batchRow(t, c, "pay")
		require.Contains(t, readPayoutList(t, payer, c).rows, c.Number)

		publishChange(t, w, kind, func(d *flow.Definition) { d.Field("grant").Computed.AtMost = 5000_00 })
		_, row := batchRow(t, c, "pay")
		require.NotEmpty(t, row.Batch.Singly)
		require.Equal(t, row.Batch.Singly, readPayoutList(t, payer, c).leftOut[c.Number])
	})
}
