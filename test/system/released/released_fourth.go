package released

import (
	"gongzhi/procedure"
)

// fourthVersions has a running case of every procedure whose steps have a version 4.
func (s *Script) fourthVersions() {
	s.shortPurchase(4, "purchase 4 in service", "送药服务", Civil("2026-11-11"), Civil("2026-12-01"))

	// The agreement departs from the approved terms, so since version 4 the head reviews it before it is paid.
	reviews := books(buyerHead, fields{"review": fields{"seq": 1, "approved": true}})
	s.fundedGrant(4, "助幼公益创投", supplier{"示例-春苗服务", "52110108MJ01234575"}, reviews)
}

// declaredPayment says which stage only advises and what is paid to whom, as only format 9 can.
const declaredPayment = `format: 9
name: 活动补助
summary: 社区申请活动的补助。
prefix: HDBZ
starts: [community.director]
title: "{matter}"
above: {role: street.head, at: streets}
form:
  - {name: matter, title: 事项, type: text}
  - {name: amount, title: 金额, type: money, least: 1}
  - {name: payee, title: 收款人, type: text}
order:
  - name: advice
    ask:
      title: 街道意见
      does: 提出意见
      who: {role: street.office, at: streets}
      undated: 随时
      basis: &own {text: 本区设定, tag: D}
      advises: true
      answers: [{answer: agree, label: 建议补助, means: consent}]
  - name: head
    ask:
      title: 负责人审批
      does: 审批补助
      who: {role: street.head, at: streets}
      undated: 随时
      basis: *own
      answers:
        - {answer: agree, label: 同意, means: consent}
        - {answer: object, label: 不同意, means: refusal, opinion: true, then: rejected}
  - name: pay
    ask:
      title: 出纳付款
      does: 付款
      who: {role: own.street.出纳, at: streets}
      undated: 随时
      basis: *own
      payment: {amount: amount, payees: [payee]}
      answers: [{answer: paid, label: 已付款, means: done, pays: true}]
  - {name: done, end: {state: completed, text: "已补助 {amount}"}}
  - {name: rejected, end: {state: rejected, text: 不予补助}}
`

// ninthFormat has a case that is advised and approved, and waits for its payment on keptOn.
func (s *Script) ninthFormat() {
	const definition, story, cashier = "definition of format 9", "case of format 9", "jd01.chu"
	form := fields{"matter": "迎新联欢", "amount": 800_00, "payee": "示例-东风商行"}
	s.on(definition, Civil("2026-12-21"), imports(declaredPayment))
	s.on(story, Civil("2026-12-21"), filesImported("sq0101.tao", definition, form), Says(buyer, "advice", "agree"),
		Says(buyerHead, "head", "agree"), reaches(cashier, "pay"))
	s.on(story, KeptOn, Says(cashier, "pay", "paid"), endsWith(procedure.Completed, "已补助 800.00 元"))
}
