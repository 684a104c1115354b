package definitions

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

// No title in repairFile says who is paid. The clerk advises, the head approves, and the payer can return the
// application to the filer.
const repairFile = `format: 9
name: 维修付款
summary: 示例事项
prefix: XP
starts: [community.director]
title: "{matter}"
above: {role: street.head, at: streets}
form:
  - {name: matter, title: 事项, type: text}
  - {name: firm, title: 施工单位, type: text}
  - {name: bank, title: 汇入, type: text}
  - {name: cost, title: 工程款, type: money}
  - {name: actual, title: 实际付给, type: text, at: pay}
order:
  - name: advice
    ask:
      <<: &usual {does: 办理, within: [{n: 3, unit: workday}], basis: {text: 本区设定, tag: D}}
      title: 科室意见
      who: {role: street.office, at: streets}
      advises: true
      answers: &agree [{answer: agree, label: 同意, means: consent}]
  - {name: review, ask: {<<: *usual, title: 领导审批, who: {role: street.head, at: streets}, answers: *agree}}
  - name: pay
    ask:
      <<: *usual
      title: 办理
      who: {role: street.party, at: streets}
      payment: {amount: cost, payees: [firm, actual], accounts: [bank]}
      answers: [{answer: done, label: 已办好, means: done, pays: true}]
      supplement: {then: pay}
  - {name: done, end: {state: completed, text: 已付款}}
`

func TestAPaymentIsComparedInItsDeclaredFields(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		kind := sim.PublishFile(t, w, repairFile).Kind
		pay := func(field, corrected, payee string) string {
			form := sim.Object{"matter": "修屋顶", "firm": "示例甲防水公司", "bank": "62220001", "cost": 36000_00}
			c := sim.MustFile(w.Actor(w.Communities[0].Code, procedure.CommunityDirector), kind, form)
			sim.AgreeAt(c, "advice")
			sim.AgreeAt(c, "review")
			require.Contains(t, sim.PayersFindings(c, "pay"), "领导审批")
			require.NotContains(t, sim.PayersFindings(c, "pay"), "科室意见")

			form[field] = corrected
			sim.SendAnswer(c, "pay", "more", sim.Reply{Opinion: "请核对"}).Must()
			sim.SendAnswer(c, "pay_supply", procedure.Submit, sim.Reply{Form: form}).Must()
			sim.SendAnswer(c, "pay", "done", sim.Reply{Form: sim.Object{"actual": payee}}).Must()
			return sim.PaymentWarnings(c)
		}

		require.Empty(t, pay("matter", "修东侧屋顶", "示例甲防水公司"))
		sim.RequireWords(t, pay("matter", "修屋顶", "示例丁商行"), "「实际付给」与先前填写的「施工单位」不一致")
		sim.RequireWords(t, pay("bank", "62220002", "示例甲防水公司"), "「汇入」由")
	})
}
