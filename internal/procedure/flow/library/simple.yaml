# The smallest procedure, for whoever begins one of his own. It has no description, which would be wrong after the first edit.
format: 11
name: 一般申请
summary: ""
prefix: SQ
starts: [community.director]
title: "{matter}"
above: {role: street.head, at: streets}
form:
  - {name: matter, title: 申请事项, type: text}
  - {name: reason, title: 理由, type: long, optional: true}
order:
  - name: review
    ask:
      title: 街道审核
      does: 审核申请
      who: {role: street.office, at: streets}
      within: [{n: 5, unit: workday}]
      basis: {text: 本区设定, tag: D}
      answers:
        - {answer: agree, label: 同意, means: consent}
        - {answer: object, label: 不同意, means: refusal, opinion: true, danger: true, then: rejected}
  - {name: done, end: {state: completed, text: 已同意}}
  - {name: rejected, end: {state: rejected, text: 申请未获同意}}
