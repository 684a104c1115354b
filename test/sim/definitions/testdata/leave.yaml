# A request for leave that a post of the street's own approves, and that its filer ends.
format: 10
name: 请假
summary: 街道的工作人员请假：半天以内由分管领导审批，更长的再报街道负责人，假满本人销假。
duration: 1 至 2 个工作日
prepare: [病假要有诊断书或者就诊记录]
prefix: QJ
starts: [staff.street]
confined: true
title: "{case.filer}请{sort}"
above: {role: street.head, at: streets}
form:
  - {name: sort, title: 假别, type: choice, choices: [{title: 事假}, {title: 病假}, {title: 年休假}, {title: 婚丧假}, {title: 产假或陪产假}]}
  - {name: first, title: 开始日期, type: date}
  - {name: last, title: 结束日期, type: date, within: first}
  - {name: days, title: 起止天数, type: number, computed: {op: days, of: [first, last]}}
  - {name: half, title: 只请半天, type: yes}
  - {name: reason, title: 事由, type: long, most: 500, only: &approvers [deputy, head]}
  - {name: certificate, title: 诊断书或者就诊记录, type: file, when: [{of: sort, is: [病假]}], only: *approvers}
order:
  - name: deputy
    when: [{of: case.filer, is: &leaders [own.street.分管领导, street.head], not: true}]
    ask:
      title: 分管领导审批
      segment: 审批
      does: 审批请假
      who: {role: own.street.分管领导, at: streets}
      within: &one [{n: 1, unit: workday}]
      basis: &suggested {text: 模板建议：1 个工作日, tag: D}
      answers: &decide
        - {answer: agree, label: 同意, means: consent}
        - {answer: object, label: 不同意, means: refusal, opinion: true, danger: true, then: rejected}
      supplement: &amend {within: [{n: 2, unit: workday}], then: deputy}
  - name: head
    when: [{of: half, is: [yes], not: true, or: [{of: days, at_least: 2}, {of: case.filer, is: *leaders}]}]
    ask:
      title: 街道负责人审批
      segment: 审批
      does: 审批请假
      who: {role: street.head, at: streets}
      above: {role: government.office, at: district}
      within: *one
      basis: {text: 模板建议：超过半天的和领导本人的，由街道负责人审批，1 个工作日。请按本单位的制度调整, tag: D}
      answers: *decide
      supplement: *amend
  - {name: attendance, copy: {who: {role: street.office, at: streets}, why: "请记入考勤：{first}至{last}"}}
  - {name: granted, phase: "已准假，{first}至{last}"}
  - {name: away, wait: {title: 假期结束, until: last, through: true, basis: &own {text: 按请假的日期, tag: D}}}
  - name: returned
    ask:
      title: 销假
      segment: 销假
      does: 回岗以后销假
      who: {at: case.filer}
      within: *one
      basis: *suggested
      answers: [{answer: done, label: 已回岗，销假, means: done, said: 已销假}]
  - {name: done, end: {state: completed, text: 已销假}}
  - {name: rejected, end: {state: rejected, text: 没有准假}}
  - name: early
    ask:
      title: 提前销假
      segment: 销假
      does: 写明哪一天回岗，或者不休了
      anytime: true
      who: {at: case.filer}
      undated: 提前回岗或者不休了，随时办理
      basis: *own
      answers: [{answer: done, label: 提前回岗或者不休了，销假, means: done, said: 已销假, opinion: true}]
  - {name: early_attendance, copy: {who: {role: street.office, at: streets}, why: 已提前销假，请更正考勤}}
  - {name: cut_short, end: {state: completed, text: 已提前销假}}
