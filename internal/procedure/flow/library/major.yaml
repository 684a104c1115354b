# 重大事项报告: a community's Party secretary asks before what is planned, and reports what has happened. What it is about is read only
# by those who decide; nothing is published. No law fixes the kinds or the periods.
format: 11
name: 重大事项报告
summary: 社区党组织书记向街道党工委报告重大事项：计划事项事前请示，突发事件立即报告，办理后报告结果。
duration: 街道 2 个工作日内批示，突发事件 2 小时内
prepare: [事件经过或工作计划, 突发事件须在 1 小时内口头报告，24 小时内通过本平台书面报告]
prefix: ZD
starts: [party.secretary]
title: "重大事项报告：{kind}"
above: {role: organisation, at: district}
retained: 本区设定：重大事项的情况和结果随办件存档
form:
  - name: kind
    title: 事项类别
    type: choice
    help: 须报告的外出天数和金额标准，以本区规定为准
    choices:
      - {title: 大额支出, group: 事前请示}
      - {title: 重大项目、合同、资产处置, group: 事前请示}
      - {title: 离开本地, group: 事前请示}
      - {title: 群体性事件、安全事故, group: 突发事件}
      - {title: 重要信访、舆情, group: 突发事件}
      - {title: 个人和家庭有关事项, group: 个人事项}
      - {title: 纪律方面的情况, group: 个人事项}
      - {title: 应报未报，事后补报, group: 补报}
  - {name: detail, title: 具体情况, type: long, only: [review, supplement, result, archive, inspect, remind], help: 仅批示、归档和抽查人员可查看，请勿在意见中复述}
  - {name: day, title: 拟办理日期, type: date, when: [{of: kind, is: [事前请示]}], ahead: {n: 3, unit: workday}, help: 本区设定：提前 3 个工作日}
  - name: power
    title: 对应的小微权力清单事项
    type: text
    optional: true
    when: [{of: kind, is: [大额支出, 重大项目、合同、资产处置]}]
    help: 写明决策主体和公开方式；街道同意不能代替上述程序
  - {name: oral, title: 发生时间和口头报告情况, type: text, most: 200, when: [{of: kind, is: [突发事件]}], help: 本区设定：1 小时内口头报告，24 小时内书面报告}
  - {name: outcome, title: 办理结果, type: long, at: result, only: [review, supplement, result, archive, inspect, remind]}
order:
  - name: review
    ask:
      title: 街道党工委批示
      segment: 批示
      does: 阅批重大事项报告
      who: &head {role: street.head, at: streets}
      within: [{n: 2, unit: hour, when: [{of: kind, is: [突发事件]}]}, {n: 2, unit: workday}]
      basis: {text: 本区设定：2 个工作日，突发事件 2 小时, tag: D}
      answers:
        - {answer: agree, label: 同意，办理后报告结果, means: consent, said: 同意, when: &planned [{of: kind, is: [事前请示]}]}
        - {answer: instruct, label: 作出批示，处置后报告结果, means: done, said: 已批示, opinion: true, when: [{of: kind, is: [突发事件, 个人事项]}]}
        - {answer: known, label: 已阅，交党建办归档, means: done, said: 已阅, when: [{of: kind, is: [个人事项]}], then: archive}
        - {answer: late, label: 已阅，对漏报作出处理, means: done, said: 漏报待处理, when: [{of: kind, is: [补报]}], then: remind}
        - {answer: object, label: 不同意，不得办理, means: refusal, said: 不同意, opinion: true, danger: true, when: *planned, then: rejected}
        - {answer: more, label: 情况不清，请书记补充, means: return, said: 请补充, opinion: true, then: supplement}
  - name: carry
    ask:
      title: 办理或处置
      segment: 办理
      does: 按批示办理；属于小微权力清单的，履行议决和公开程序
      who: &secretary {role: party.secretary, at: initiator}
      above: *head
      undated: 办理时长视具体情况而定
      basis: {text: 本区设定：按批示和小微权力清单办理, tag: D}
      answers:
        - {answer: done, label: 已完成，报告结果, means: done, said: 已完成}
        - {answer: abandon, label: 不再办理，说明原因, means: done, said: 不再办理, opinion: true, when: *planned, then: abandoned}
  - name: result
    ask:
      title: 报告结果
      segment: 办理
      does: 报告办理结果
      who: *secretary
      above: *head
      within: [{n: 5, unit: workday}]
      basis: {text: 本区设定：完成后 5 个工作日, tag: D}
      answers: [{answer: report, label: 报告结果，交街道归档, means: done, said: 已报告结果}]
  - name: archive
    ask:
      title: 核对归档
      segment: 归档
      does: 核对报告是否及时、属实，归档或提请抽查
      who: {role: street.party, at: streets}
      above: *head
      within: [{n: 5, unit: workday}]
      basis: &five {text: 本区设定：5 个工作日, tag: D}
      answers:
        - {answer: filed, label: 归档，办结, means: done, said: 已归档}
        - {answer: inspect, label: 提请抽查, means: done, said: 提请抽查, opinion: true, then: inspect}
        - {answer: late, label: 有迟报、漏报，请街道处理, means: done, said: 有迟报漏报, opinion: true, then: remind}
  - {name: carried_out, when: *planned, end: {state: completed, text: 已报告并归档}}
  - {name: done, unapproved: &reported 突发事件、个人事项和补报仅需批示或阅知, end: {state: completed, text: 已报告并归档}}
  - name: supplement # not the usual 补正: a report is no application, so it cannot be given up
    ask:
      title: 补充报告
      segment: 批示
      does: 按批示补充情况
      who: *secretary
      above: *head
      within: [{n: 2, unit: hour, when: [{of: kind, is: [突发事件]}]}, {n: 2, unit: workday}]
      basis: {text: 本区设定：2 个工作日，突发事件 2 小时, tag: D}
      corrects: true
      answers: [{answer: submit, label: 补充后再报街道, means: done, said: 已补充, then: review}]
  - name: inspect
    ask:
      title: 抽查
      segment: 归档
      does: 会同纪检部门抽查
      who: {role: supervision, at: district}
      within: [{n: 10, unit: workday}]
      basis: {text: 本区设定：10 个工作日, tag: D}
      answers:
        - {answer: sound, label: 报告属实，办结, means: done, said: 属实, then: carried_out}
        - {answer: unsound, label: 有漏报或者不实，交街道处理, means: done, said: 有问题, opinion: true, danger: true}
  - name: remind
    ask:
      title: 处理迟报漏报
      segment: 归档
      does: 对迟报、漏报或报告不实作出处理
      who: *head
      within: [{n: 5, unit: workday}]
      basis: *five
      answers:
        - {answer: reminded, label: 已提醒，办结, means: done, said: 提醒, opinion: true}
        - {answer: interviewed, label: 已约谈，办结, means: done, said: 约谈, opinion: true}
        - {answer: referred, label: 已移送纪检部门，办结, means: done, said: 移送纪检部门, opinion: true, danger: true}
  - {name: noted, unapproved: *reported, end: {state: completed, text: "报告已存档；迟报、漏报或不实的处理：{remind}"}}
  - {name: abandoned, copy: {who: *head, why: 已同意的事项不再办理，原因见书记的说明}}
  - {name: undone, end: {state: completed, text: 事项不再办理，已向街道说明}}
  - {name: rejected, end: {state: rejected, text: 街道党工委未同意}}
