# 临时救助. The limit of 2,000 yuan and the periods are those of 邹平 (2018); once a year for one cause is the rule of 喀什地区. A repeated
# application is put to a clerk, not refused by the form: that would tell anybody who has applied.
# The periods in the refusals are those of 行政复议法 article 20 and 行政诉讼法 article 46.
format: 2
name: 临时救助
summary: 突遇困难的居民申请一次性救助：小额由街道审批，大额报民政部门，紧急的先救助后补手续。
duration: 小额的调查、审批、发放共 3 个工作日，另加评议和公示；紧急的 24 小时内先行救助
prepare: [身份证号码, 病历、票据、事故证明等（紧急的可以后补）]
prefix: LS
starts: [community.director]
public: true
title: "临时救助：{applicant}"
urgent: [{of: pressing, is: [yes]}]
concerned: community
above: {role: street.head, at: streets}
form:
  - {name: applicant, title: 申请人姓名, type: text, most: 30, help: 姓名和金额会在社区公示，困难的原因不公示}
  - {name: community, title: 所在社区, type: unit, level: community}
  - {name: card, title: 身份证号码, type: id, only: &staff [advance, appraise, supply, repeated, inquiry, dispute, small, large, pay]}
  - {name: phone, title: 联系电话, type: phone, only: *staff}
  - name: cause
    title: 困难原因
    type: choice
    only: *staff
    choices: [{title: 火灾、交通事故等意外}, {title: 重大疾病}, {title: 上学等必需支出突然增加}, {title: 其他特殊困难}]
  - {name: story, title: 困难情况, type: long, most: 1000, only: *staff}
  - {name: asked, title: 申请金额, type: money, least: 1}
  - {name: pressing, title: 情况紧急，需要马上救助, type: yes}
  - {name: proofs, title: 病历、票据、事故证明等, type: file, optional: true, only: *staff}
  - {name: earlier, title: 本年因同一原因申请的次数, type: number, computed: {op: cases, of: [card, cause], same_year: true}}
  - {name: advanced, title: 先行救助的金额, type: money, least: 1, most: 200000, at: advance}
  - {name: amount, title: 救助金额, type: money, least: 1, at: inquiry, help: 包括已经先行救助的部分，不能少于它}
  - {name: deducted, title: 已经先行发放的金额, type: money, at: inquiry, within: amount, computed: {op: sum, of: [advanced]}}
  - {name: remainder, title: 还应发放的金额, type: money, at: inquiry, computed: {op: difference, of: [amount, deducted]}}
order:
  - name: advance
    when: [{of: pressing, is: [yes]}, {of: advance, is: [paid], not: true}]
    ask:
      title: 先行救助
      segment: 受理
      does: 核实险情，先行救助
      who: &office {role: street.office, at: streets}
      within: [{n: 24, unit: hour}]
      basis: {text: 山东邹平的做法（2018年）：紧急的 24 小时内先行救助。请按本地规定调整, tag: X}
      binding: true
      answers:
        - {answer: paid, label: 已先行救助，请社区补手续, said: 已先行救助, attachment: true, pays: true}
        - {answer: ordinary, label: 不属于紧急情况，按一般程序办, said: 按一般程序办, opinion: true, told: true, skips_form: true, then: appraise}
  - name: advance_listed
    when: &advanced [{of: advance, is: [paid]}]
    enter: {register: 临时救助发放, fields: [applicant, community, card, cause, advanced], state: 已先行救助, readers: case, key: case}
  - name: appraise
    ask:
      title: 社区受理评议
      segment: 受理
      does: 核对申请人和材料，组织民主评议并张榜
      who: &director {role: community.director, at: communities}
      within: [{n: 5, unit: workday, when: [{of: advance, is: [paid]}]}, {n: 2, unit: workday}]
      basis: {text: 山东邹平的做法（2018年）：先行救助的 5 个工作日内补齐手续；其他 2 个工作日为模板建议, tag: X}
      answers:
        - {answer: submit, label: 上传评议记录，报街道, said: 已评议, attachment: true}
        - {answer: more, label: 一次告知要补的材料, said: 请补正, opinion: true, told: true, then: supply}
  - name: repeated
    when: [{of: earlier, at_least: 1}]
    ask:
      title: 街道核对
      segment: 调查
      does: 核对以往的救助记录
      who: *office
      within: &one [{n: 1, unit: workday}]
      basis: {text: 喀什地区的做法：同一事由一年救助一次；按自然年度算和 1 个工作日为模板建议, tag: X}
      answers:
        - {answer: other, label: 不是同一件事，或者上次没有救助, said: 继续办理, opinion: true}
        - {answer: object, label: 本年已因同一件事救助过, said: 不符合条件, opinion: true, danger: true, then: notify}
  - name: inquiry
    ask:
      title: 街道入户调查
      segment: 调查
      does: 入户调查，提出救助金额
      who: *office
      within: *one
      basis: &three {text: 山东邹平的做法（2018年）：调查、审批、发放原则上共 3 个工作日；各 1 个工作日为模板建议, tag: X}
      answers:
        - {answer: submit, label: 符合条件，公示, said: 符合条件}
        - {answer: object, label: 不符合条件, opinion: true, danger: true, skips_form: true, then: notify}
  - name: posted
    show:
      title: 临时救助公示
      text: "拟给予{community}{applicant}临时救助 {amount}。有不同意见的，请在公示期内提出。"
      for: {n: 1, unit: day}
      basis: {text: 模板建议：公示 1 日。来源要求张榜公示，没有写天数, tag: D}
      objections: dispute
  - name: dispute
    ask:
      title: 核查异议
      segment: 调查
      does: 核查并答复每一条异议
      who: *office
      within: &two [{n: 2, unit: workday}]
      basis: &short {text: 模板建议：2 个工作日, tag: D}
      answers:
        - {answer: unfounded, label: 异议不成立，报审批, said: 异议不成立, opinion: true}
        - {answer: upheld, label: 异议成立，重新调查, said: 重新调查, opinion: true, then: inquiry}
  - name: small
    when: [{of: amount, more_than: 200000, not: true}]
    ask:
      title: 街道审批
      segment: 审批
      does: 审批小额救助
      who: {role: street.head, at: streets}
      above: &government {role: government.office, at: district}
      within: *one
      basis: {text: 山东邹平的做法（2018年）：2000 元以下由街道审批，请按本地规定调整；1 个工作日为模板建议, tag: X}
      answers:
        - {answer: agree, label: 同意救助, said: 同意}
        - {answer: object, label: 不同意, opinion: true, danger: true, then: notify}
  - name: large
    when: [{of: amount, more_than: 200000}]
    ask:
      title: 民政部门审批
      segment: 审批
      does: 审批超过街道权限的救助
      who: &bureau {role: department.clerk, at: district, units: [{code: "?民政", name: 民政部门}]}
      above: *government
      within: &five [{n: 5, unit: workday}]
      basis: &suggested {text: 模板建议：5 个工作日, tag: D}
      answers:
        - {answer: agree, label: 同意救助, said: 同意}
        - {answer: object, label: 不同意, opinion: true, danger: true, then: bureau_notify}
  - name: pay
    ask:
      title: 发放救助金
      segment: 发放
      does: 按「还应发放的金额」发放，上传凭证
      who: *office
      within: *one
      basis: *three
      binding: true
      answers: [{answer: paid, label: 已发放, attachment: true, pays: true}]
  - {name: listed, enter: {register: 临时救助发放, fields: [applicant, community, card, cause, advanced, amount], state: 已发放, readers: case, key: case}}
  - {name: decision, issue: {title: 临时救助决定书, to: "{applicant}", text: "你于{case.filed}提出的临时救助申请已经批准，救助金共 {amount}，已经发放。", signed: "{pay.unit}", applicant: true}}
  - {name: done, end: {state: completed, text: "已发放临时救助金 {amount}"}}
  - name: supply
    ask:
      title: 补齐材料
      segment: 受理
      does: 补齐材料；申请人可以自己补，也可以请社区代办
      who: *director
      within: *five
      basis: *suggested
      corrects: true
      answers:
        - {answer: submit, label: 已补齐, said: 已补正, resident: 提交补正, then: appraise}
        - {answer: drop, label: 申请人不再申请, opinion: true, skips_form: true, when: &unpaid [{of: advance, is: [paid], not: true}], then: dropped}
        - {answer: lacking, label: 手续补不齐，报街道处理, said: 手续补不齐, opinion: true, skips_form: true, when: *advanced, then: notify}
  - {name: dropped, end: {state: withdrawn, text: 申请人不再申请}}
  - name: notify
    ask:
      title: 书面告知理由
      segment: 审批
      does: 写明不予救助的理由，它会印在告知书上
      who: *office
      within: *two
      basis: *short
      answers: &tell
        - {answer: told, label: 出具告知书, said: 已告知, opinion: true, told: true}
        - {answer: again, label: 有新的情况，重新审核, said: 重新审核, opinion: true, then: appraise}
  - {name: refusal, when: *unpaid, issue: {title: 不予临时救助告知书, to: "{applicant}", text: "你于{case.filed}提出的临时救助申请，{notify.unit}决定不予批准。理由：{notify.opinion}\n不服本决定的，可以自收到本告知书之日起 60 日内依法申请行政复议，或者 6 个月内依法向人民法院提起行政诉讼。", signed: "{notify.unit}", applicant: true}}
  - {name: refusal_advanced, when: *advanced, issue: {title: 不予临时救助告知书, to: "{applicant}", text: "你于{case.filed}提出的临时救助申请，{notify.unit}决定不予批准。理由：{notify.opinion}\n此前已向你先行发放 {advanced}。本告知书不涉及这笔款项的退回；需要另行处理的，另行书面告知。\n不服本决定的，可以自收到本告知书之日起 60 日内依法申请行政复议，或者 6 个月内依法向人民法院提起行政诉讼。", signed: "{notify.unit}", applicant: true}}
  - {name: rejected, end: {state: rejected, text: 没有批准，已书面告知理由}}
  - name: bureau_notify
    ask: {title: 民政部门书面告知理由, segment: 审批, does: 写明不予救助的理由，它会印在告知书上, who: *bureau, above: *government, within: *two, basis: *short, answers: *tell}
  - {name: bureau_refusal, when: *unpaid, issue: {title: 不予临时救助告知书, to: "{applicant}", text: "你于{case.filed}提出的临时救助申请，{bureau_notify.unit}决定不予批准。理由：{bureau_notify.opinion}\n不服本决定的，可以自收到本告知书之日起 60 日内依法申请行政复议，或者 6 个月内依法向人民法院提起行政诉讼。", signed: "{bureau_notify.unit}", applicant: true}}
  - {name: bureau_refusal_advanced, when: *advanced, issue: {title: 不予临时救助告知书, to: "{applicant}", text: "你于{case.filed}提出的临时救助申请，{bureau_notify.unit}决定不予批准。理由：{bureau_notify.opinion}\n此前已向你先行发放 {advanced}。本告知书不涉及这笔款项的退回；需要另行处理的，另行书面告知。\n不服本决定的，可以自收到本告知书之日起 60 日内依法申请行政复议，或者 6 个月内依法向人民法院提起行政诉讼。", signed: "{bureau_notify.unit}", applicant: true}}
  - {name: bureau_rejected, end: {state: rejected, text: 民政部门没有批准，已书面告知理由}}
