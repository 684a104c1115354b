# A definition whose answers declare no meanings.
format: 1
name: 一般申请
summary: 社区提出申请，街道审核后答复。
duration: 5 个工作日
prepare: [申请什么、为什么]
prefix: SQ
starts: [community.director]
title: "{matter}"
above: {role: street.head, at: streets}
form:
  - {name: matter, title: 申请事项, type: text}
  - {name: reason, title: 理由, type: long}
order:
  - name: review
    ask:
      title: 街道审核
      does: 审核申请
      who: {role: street.office, at: streets}
      within: [{n: 5, unit: workday}]
      basis: {text: 本区设定, tag: D}
      answers:
        - {answer: agree, label: 同意}
        - {answer: object, label: 不同意, opinion: true, danger: true, then: rejected}
  - {name: done, end: {state: completed, text: 街道已同意}}
  - {name: rejected, end: {state: rejected, text: 街道没有同意}}
