# 居委会经费报销, by the rules of 上海市普陀区长寿路街道 (2017): they give the posts, their order and the limit of 2,000 yuan, and no periods.
format: 11
name: 居委会经费报销
summary: 社区的工作人员凭票据报销居委会的经费。
duration: 约 3 周
prepare: [每张票据的日期、用途和金额, 票据的照片或扫描件, 收款人的开户银行和账号]
prefix: JF
starts: [staff.community]
title: "经费报销：{purpose}"
above: {role: street.head, at: streets}
form:
  - {name: purpose, title: 报销事由, type: text, most: 40}
  - {name: heading, title: 列支科目, type: choice, choices: [{title: 办公经费}, {title: 日常工作经费}, {title: 专项工作经费}]}
  - name: receipts
    title: 票据明细
    type: rows
    most: 50
    columns:
      - {name: day, title: 开票日期, type: date, happened: by_today}
      - {name: item, title: 用途, type: text, most: 40}
      - {name: number, title: 票据号码, type: text, most: 30, optional: true, invoice: number}
      - {name: code, title: 发票代码, type: text, most: 20, optional: true, invoice: code, help: 票面没有代码的不填}
      - {name: amount, title: 金额, type: money, least: 1, most: 100000000}
  - {name: total, title: 报销金额, type: money, computed: {op: sum, of: [receipts], column: amount}}
  - {name: vouchers, title: 票据和支出凭证, type: file, most: 30, only: &staff [secretary_signs, director_signs, peer_signs, office_checks, deputy_approves, chief_approves, recheck, pay]}
  - {name: payee, title: 收款户名, type: text, most: 60, only: *staff}
  - {name: bank, title: 开户银行, type: text, most: 60, only: *staff, help: 如：中国银行某某支行}
  - {name: account, title: 银行账号, type: account, only: *staff}
order:
  - name: secretary_signs
    when: &others [{of: case.filer, is: &leaders [party.secretary, community.director], not: true}]
    ask:
      title: 书记签字
      segment: 社区
      does: 核对支出是否属实
      who: {role: party.secretary, at: initiator}
      within: &two [{n: 2, unit: workday}]
      basis: &order {text: 上海市普陀区长寿路街道的做法（2017年）；2 个工作日为模板建议, tag: X}
      answers: &decide
        - {answer: agree, label: 同意, means: consent}
        - {answer: object, label: 不予报销, means: refusal, opinion: true, danger: true, then: rejected}
      supplement: &amend {label: 请报销人更正, within: [{n: 5, unit: workday}], then: secretary_signs}
  - name: director_signs
    when: *others
    ask: {title: 主任签字, segment: 社区, does: 核对支出是否属实, who: {role: community.director, at: initiator}, within: *two, basis: *order, answers: *decide, supplement: *amend}
  - name: office_checks
    ask: {title: 街道科室审核, segment: 审批, does: 审核用途和预算, who: {role: street.office, at: streets}, within: *two, basis: *order, answers: *decide, supplement: *amend}
  # If the filer holds both posts, this goes to his superior in the street, who can sign it together with the approval.
  - name: peer_signs
    when: [{of: case.filer, is: *leaders}]
    ask:
      title: 另一位负责人签字
      segment: 审批
      does: 核对支出是否属实
      who: {at: initiator, leader: superior}
      within: *two
      basis: {text: 模板建议：书记、主任本人报销的由另一位负责人签字，2 个工作日, tag: D}
      answers: *decide
      supplement: *amend
  - name: deputy_approves
    when: [{of: total, more_than: 200000, not: true}]
    ask:
      title: 分管领导审批
      segment: 审批
      does: 审批报销
      who: {at: streets, leader: superior}
      within: *two
      basis: &limit {text: 上海市普陀区长寿路街道的做法（2017年）：2000 元（含）以下由分管领导审批，超过的由主要领导审批，请按本地规定调整；2 个工作日为模板建议, tag: X}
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
      payment: {amount: total, payees: [payee], bank: bank, accounts: [account]}
      answers: [{answer: paid, label: 已付款, means: done, attachment: true, pays: true}]
      supplement: *checked
  - {name: listed, enter: {register: 居委会经费支出, fields: [purpose, heading, total], state: 已报销, readers: case, key: case}}
  - {name: done, end: {state: completed, text: "已报销 {total}"}}
  - {name: rejected, end: {state: rejected, text: 不予报销}}
