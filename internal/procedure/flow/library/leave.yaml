# 请假. No national rule says who approves how many days: the limit of one day and the periods are suggestions.
format: 11
name: 请假
summary: 街道和社区的工作人员请假，可事后补办手续。
duration: 1 至 2 个工作日
prefix: QJ
starts: [staff.street, staff.community]
confined: true
title: "{case.filer}请{sort}"
above: {role: street.head, at: streets}
form:
  - name: sort
    title: 假别
    type: choice
    choices: [{title: 事假}, {title: 病假}, {title: 年休假}, {title: 调休}, {title: 婚丧假}, {title: 产假或陪产假}, {title: 其他假}]
  - {name: first, title: 开始日期, type: date}
  - {name: last, title: 结束日期, type: date, within: first}
  - name: half
    title: 半天
    type: choice
    optional: true
    choices: [{title: 上午}, {title: 下午}]
    help: 全天请假无需选择。连续多日请假的，「上午」指末日仅上午请假，「下午」指首日仅下午请假
  - {name: days, title: 天数（含休息日）, type: number, computed: {op: days, of: [first, last]}}
  - {name: reason, title: 事由, type: long, most: 500, optional: true, only: &readers [deputy, head, early]}
  - {name: certificate, title: 诊断书或就诊记录, type: file, optional: true, when: [{of: sort, is: [病假]}], only: *readers, help: 暂无材料的可先请假，事后在办件页点击「更正」补交}
  - {name: resumed, title: 回岗日期, type: date, at: early, within: first}
order:
  - name: deputy
    when: [{of: case.filer, is: &leaders [street.head], not: true}]
    ask:
      title: 直接领导审批
      segment: 审批
      does: 审批请假
      who: {at: initiator, leader: office}
      within: &one [{n: 1, unit: workday}]
      basis: {text: 模板建议：1 个工作日, tag: D}
      answers: &decide
        - {answer: agree, label: 同意, means: consent}
        - {answer: object, label: 不同意, means: refusal, opinion: true, danger: true, then: rejected}
      supplement: &amend {label: 请本人补充或修改, within: [{n: 2, unit: workday}], then: deputy}
  - name: head
    when: [{of: days, at_least: 2, or: [{of: case.filer, is: *leaders}]}]
    ask:
      title: 主要领导审批
      segment: 审批
      does: 审批请假
      who: {role: street.head, at: streets}
      above: {role: government.office, at: district}
      within: *one
      basis: {text: 模板建议：超过一天的由街道负责人审批，其本人的申请由书记审批，1 个工作日。请按本单位的制度调整, tag: D}
      answers: *decide
      supplement: *amend
  - name: attendance
    when: [&whole {of: half, is: [上午, 下午], not: true}, &several {of: days, at_least: 2}]
    copy: {who: &keeper {role: street.office, at: streets}, why: "请记入考勤：{case.filer}请{sort}，{first}至{last}"}
  - name: attendance_day
    when: [*whole, &single {of: days, at_least: 2, not: true}]
    copy: {who: *keeper, why: "请记入考勤：{case.filer}请{sort}，{first}，全天"}
  - name: attendance_half
    when: [{of: half, is: [上午, 下午]}, *single]
    copy: {who: *keeper, why: "请记入考勤：{case.filer}请{sort}，{first}{half}，半天"}
  - name: attendance_to_noon
    when: [{of: half, is: [上午]}, *several]
    copy: {who: *keeper, why: "请记入考勤：{case.filer}请{sort}，{first}至{last}上午"}
  - name: attendance_from_noon
    when: [{of: half, is: [下午]}, *several]
    copy: {who: *keeper, why: "请记入考勤：{case.filer}请{sort}，{first}下午至{last}"}
  - {name: granted, phase: 已准假}
  - {name: away, wait: {title: 假期结束, until: last, through: true, basis: &own {text: 以请假日期为准, tag: D}}}
  - {name: done, end: {state: completed, text: 已准假，假期已满}}
  - {name: rejected, end: {state: rejected, text: 未予准假}}
  - name: early
    ask:
      title: 提前销假
      segment: 执行
      does: 填写回岗日期，或取消请假
      anytime: true
      who: {at: case.filer}
      undated: 提前回岗或取消请假时随时办理
      basis: *own
      answers:
        - {answer: done, label: 提前回岗, means: done, said: 已提前销假}
        - {answer: unused, label: 取消请假, means: done, said: 已取消请假, skips_form: true, then: unused_attendance}
  - {name: early_attendance, copy: {who: *keeper, why: "请更正考勤：{case.filer}的{sort}原定至{last}，改为{resumed}回岗"}}
  - {name: cut_short, end: {state: completed, text: "已销假，{resumed}回岗"}}
  - {name: unused_attendance, copy: {who: *keeper, why: "请更正考勤：{case.filer}{first}起的{sort}已取消，未休假"}}
  - {name: cancelled, end: {state: completed, text: 已取消，未休假}}
