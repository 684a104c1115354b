# An approval that depends on an amount, which the applicant can correct after a return.
format: 1
name: 报销直达
summary: 报销直达
prefix: ED
starts: [community.director]
title: '{matter}'
above: {role: street.head, at: streets}
form:
  - {name: matter, title: 事项, type: text}
  - {name: amount, title: 金额, type: money}
order:
  - name: fix
    ask:
      title: 报账员填报
      does: 报账员填报
      who: {role: community.director, at: initiator}
      basis: {text: 本区设定, tag: D}
      within:
        - {n: 3, unit: workday}
      answers:
        - {answer: done, label: 提交}
      corrects: true
  - name: head
    when:
      - {of: amount, at_least: 200001}
    ask:
      title: 主要领导审批
      does: 主要领导审批
      who: {role: street.head, at: streets}
      basis: {text: 本区设定, tag: D}
      within:
        - {n: 3, unit: workday}
      answers:
        - {answer: agree, label: 同意}
        - {answer: object, label: 不同意, opinion: true, danger: true, then: rejected}
  - name: fin
    ask:
      title: 财务复核
      does: 财务复核
      who: {role: street.office, at: streets}
      basis: {text: 本区设定, tag: D}
      within:
        - {n: 3, unit: workday}
      answers:
        - {answer: agree, label: 同意}
        - {answer: object, label: 不同意, opinion: true, danger: true, then: rejected}
      back: [fix]
  - name: done
    end: {state: completed, text: 已办结}
  - name: rejected
    end: {state: rejected, text: 没有批准}
