# 街道经费报销, for a street's own staff. It follows no published rule: the posts, the limit and the periods are suggestions.
format: 10
name: 街道经费报销
summary: 街道的工作人员凭票据报销。
duration: 约 2 周
prepare: [每张票据的日期、用途和金额, 票据的照片或扫描件, 收款人的账号]
prefix: BX
starts: [staff.street]
title: "经费报销：{purpose}"
above: {role: street.head, at: streets}
form:
  - {name: purpose, title: 报销事由, type: text, most: 40}
  - name: receipts
    title: 票据明细
    type: rows
    most: 50
    columns:
      - {name: day, title: 开票日期, type: date, happened: by_today}
      - {name: item, title: 用途, type: text, most: 40}
      - {name: number, title: 票据号码, type: text, most: 30, optional: true, unique: true}
      - {name: amount, title: 金额, type: money, least: 1, most: 100000000}
  - {name: total, title: 报销金额, type: money, computed: {op: sum, of: [receipts], column: amount}}
  - {name: vouchers, title: 票据和支出凭证, type: file, most: 30, only: &staff [leader_signs, deputy_approves, chief_approves, recheck, pay]}
  - {name: payee, title: 收款户名、开户银行和账号, type: text, most: 120, only: *staff}
order:
  - name: leader_signs
    when: [{of: case.filer, is: [street.head], not: true}]
    ask:
      title: 直接领导签字
      segment: 审批
      does: 核对支出是否属实
      who: {at: initiator, leader: office}
      within: &two [{n: 2, unit: workday}]
      basis: &order {text: 模板建议：2 个工作日, tag: D}
      answers: &decide
        - {answer: agree, label: 同意, means: consent}
        - {answer: object, label: 不予报销, means: refusal, opinion: true, danger: true, then: rejected}
      supplement: &amend {label: 请报销人更正, within: [{n: 5, unit: workday}], then: leader_signs}
  - name: deputy_approves
    when: [{of: total, more_than: 200000, not: true}]
    ask:
      title: 分管领导审批
      segment: 审批
      does: 审批报销
      who: {at: streets, leader: superior}
      within: *two
      basis: &limit {text: 模板建议：2000 元（含）以下由分管领导审批，超过的由主要领导审批，2 个工作日。请按本单位的制度调整, tag: D}
      answers: *decide
      supplement: *amend
  - name: chief_approves
    when: [{of: total, more_than: 200000}]
    ask: {title: 主要领导审批, segment: 审批, does: 审批报销, who: {role: street.head, at: streets}, within: *two, basis: *limit, answers: *decide, supplement: *amend}
  - name: recheck
    ask:
      title: 财务复核
      segment: 付款
      does: 复核票据、金额和收款账号
      who: {role: own.street.财务, at: streets}
      within: *two
      basis: *order
      answers: [{answer: agree, label: 复核无误, means: consent}]
      # The check approves a corrected account. A changed amount leads back to the first signature by itself.
      supplement: &checked {<<: *amend, then: recheck}
  - name: pay
    ask:
      title: 出纳付款
      segment: 付款
      does: 付款，上传凭证
      who: {role: own.street.出纳, at: streets}
      within: *two
      basis: *order
      payment: {amount: total, payees: [payee], accounts: [payee]}
      answers: [{answer: paid, label: 已付款, means: done, attachment: true, pays: true}]
      supplement: *checked
  - {name: listed, enter: {register: 街道经费支出, fields: [purpose, total], state: 已报销, readers: case, key: case}}
  - {name: done, end: {state: completed, text: "已报销 {total}"}}
  - {name: rejected, end: {state: rejected, text: 不予报销}}
