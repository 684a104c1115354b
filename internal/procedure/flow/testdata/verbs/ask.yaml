form: [{name: sum, title: 金额, type: money}]
order:
  - name: large
    when: [{of: sum, more_than: 200000}]
    ask:
      title: 主任审批
      does: 审批超过两千元的申请
      who: {role: street.head, at: streets}
      within: [{n: 3, unit: workday}]
      basis: {text: 本区设定, tag: D}
      supplement: {}
      answers:
        - {answer: agree, label: 同意, means: consent}
        - {answer: object, label: 不同意, means: refusal, opinion: true, then: rejected}
