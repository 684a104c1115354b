# 临时救助 under the 社会救助法, which sets no amount or period. The limit of 2,000 yuan and the periods are those of 邹平 (2018); once a year
# for one cause is the rule of 喀什地区. A repeated application is put to a clerk, not refused by the form: that would tell anybody who
# has applied.
format: 10
name: 临时救助
summary: 突遇困难的居民申请一次性救助：小额由街道审批，大额报民政部门，紧急的先行救助，事后补充说明。
duration: 小额救助的调查、审批、发放共 3 个工作日，另加评议和公示；紧急的 24 小时内先行救助
prepare: [身份证号码, 家庭成员、收入、财产和刚性支出的情况, 同意核查的授权书和病历、票据、事故证明等（紧急的可以后补）]
prefix: LS
starts: [community.director]
public: true
title: "临时救助：{applicant}"
urgent: [{of: pressing, is: [yes]}]
concerned: community
above: {role: street.head, at: streets}
appeal: 不服本决定的，可以自收到本文书之日起 60 日内向本区人民政府申请行政复议，或者 6 个月内依法向人民法院提起行政诉讼。
form:
  - {name: applicant, title: 申请人姓名, type: text, most: 30, help: 姓名和金额将在公开网页上公示，确认给予救助的长期公布；困难的原因不公开}
  - {name: community, title: 所在社区, type: unit, level: community, help: 选择急难发生地所在的社区，不限户籍}
  - {name: card, title: 身份证号码, type: id, only: &staff [advance, appraise, repeated, inquiry, small, large, pay]}
  - {name: phone, title: 联系电话, type: phone, only: *staff}
  - name: cause
    title: 困难原因
    type: choice
    only: *staff
    choices: [{title: 火灾、交通事故等意外}, {title: 重大疾病}, {title: 上学等必需支出突然增加}, {title: 其他特殊困难}]
  - {name: story, title: 困难情况、家庭经济状况和刚性支出, type: long, most: 1000, only: *staff, help: 如实填写遇到的困难，共同生活的家庭成员、收入、财产，以及医疗、教育等必需支出。紧急的可先简要填写}
  - {name: asked, title: 申请金额, type: money, least: 1}
  - {name: pressing, title: 情况紧急，需立即办理, type: yes}
  - {name: proofs, title: 病历、票据、事故证明等, type: file, optional: true, only: *staff, help: 请一并上传同意核查家庭经济状况的授权书，紧急的可以后补。可通过核对查明的情况，无需提供证明}
  - {name: earlier, title: 本年因同一原因申请的次数, type: number, computed: {op: cases, of: [card, cause], same_year: true}}
  - {name: advanced, title: 先行救助的金额, type: money, least: 1, most: 200000, at: advance}
  - {name: amount, title: 核定金额, type: money, least: 1, at: inquiry, help: 含已先行发放的部分，且不得少于该部分金额}
  - {name: deducted, title: 已先行发放的金额, type: money, at: inquiry, within: amount, computed: {op: sum, of: [advanced]}}
  - {name: remainder, title: 尚应发放的金额, type: money, at: inquiry, computed: {op: difference, of: [amount, deducted]}}
order:
  - name: advance
    when: [{of: pressing, is: [yes]}, {of: advance, is: [paid], not: true}]
    unapproved: 情况紧急的先行救助，事后补办审批
    ask:
      title: 先行救助
      segment: 受理
      does: 情况紧急、金额较小且需立即救助的，先行救助
      who: &office {role: street.office, at: streets}
      within: [{n: 24, unit: hour}]
      basis: {text: 社会救助法第五十条：紧急的小额救助应当先行给予。山东邹平的做法（2018年）：紧急的 24 小时内先行救助。请按本地规定调整, tag: X}
      binding: true
      payment: {amount: advanced, payees: [applicant]}
      answers:
        - {answer: paid, label: 已先行救助，请社区补充说明, means: done, said: 已先行救助, attachment: true, pays: true}
        - {answer: ordinary, label: 不属于紧急情况，按一般程序办理, means: done, said: 按一般程序办理, opinion: true, told: true, skips_form: true, then: appraise}
  - name: advance_listed
    when: &advanced [{of: advance, is: [paid]}]
    enter: {register: 临时救助发放, fields: [applicant, community, card, cause, advanced], state: 已先行救助, readers: case, key: case}
  - name: appraise
    ask:
      title: 社区受理评议
      segment: 受理
      does: 核对申请人、材料和核查授权，组织民主评议并张榜；已先行救助的，补充说明情况
      who: {role: community.director, at: communities}
      within: [{n: 5, unit: workday, when: [{of: advance, is: [paid]}]}, {n: 2, unit: workday}]
      basis: {text: 社会救助法第五十条：紧急情况解除后补充说明。山东邹平的做法（2018年）：先行救助的 5 个工作日内补齐手续；其他 2 个工作日为模板建议, tag: X}
      answers:
        - {answer: submit, label: 上传评议记录，报街道, means: done, said: 已评议, attachment: true}
        - {answer: lacking, label: 补充说明情况，报街道, means: done, said: 已补充说明, opinion: true, when: *advanced}
      supplement: {within: [{n: 5, unit: workday}]}
  - name: repeated
    when: [{of: earlier, at_least: 1}]
    ask:
      title: 街道核对
      segment: 调查
      does: 核对以往的发放记录
      who: *office
      within: &one [{n: 1, unit: workday}]
      basis: {text: 喀什地区的做法：同一事由一年救助一次；按自然年度计算和 1 个工作日为模板建议, tag: X}
      answers:
        - {answer: other, label: 非同一事由，或上次未发放, means: done, said: 继续办理, opinion: true}
        - {answer: object, label: 本年已因同一事由发放, means: refusal, said: 不符合条件, opinion: true, danger: true, told: true, then: rejected_advanced}
  - name: inquiry
    ask:
      title: 街道入户调查
      segment: 调查
      does: 入户调查，核定金额
      who: *office
      within: *one
      basis: &three {text: 山东邹平的做法（2018年）：调查、审批、发放原则上共 3 个工作日；各 1 个工作日为模板建议, tag: X}
      answers:
        - {answer: submit, label: 符合条件，公示, means: done, said: 符合条件}
        - {answer: object, label: 不符合条件, means: refusal, opinion: true, danger: true, skips_form: true, told: true, then: rejected_advanced}
  - name: posted
    show:
      title: 临时救助公示
      text: "拟给予{community}{applicant}临时救助 {amount}。如有异议，请在公示期内提出。"
      for: {n: 1, unit: day}
      basis: {text: 模板建议：公示 1 日。参考文件要求张榜公示，未规定天数, tag: D}
      hearing: {who: *office, within: [{n: 2, unit: workday}], then: inquiry}
  - name: small
    when: [{of: amount, more_than: 200000, not: true}]
    ask:
      title: 街道审批
      segment: 审批
      does: 审批小额救助申请
      who: {role: street.head, at: streets}
      above: &government {role: government.office, at: district}
      within: *one
      basis: {text: 社会救助法第四十四条：省级政府有规定的，可由街道确认。山东邹平的做法（2018年）：2000 元以下由街道审批，请按本地规定调整；1 个工作日为模板建议, tag: X}
      answers:
        - {answer: agree, label: 同意, means: consent}
        - {answer: object, label: 不同意, means: refusal, opinion: true, danger: true, told: true, then: rejected_advanced}
  - name: large
    when: [{of: amount, more_than: 200000}]
    ask:
      title: 民政部门审批
      segment: 审批
      does: 审批超过街道权限的申请
      who: {role: department.clerk, at: district, units: [{code: "?民政", name: 民政部门}]}
      above: *government
      within: [{n: 5, unit: workday}]
      basis: {text: 模板建议：5 个工作日, tag: D}
      answers:
        - {answer: agree, label: 同意, means: consent}
        - {answer: object, label: 不同意, means: refusal, opinion: true, danger: true, told: true, then: rejected_advanced}
  - name: announced
    show:
      title: 临时救助确认决定公布
      text: "经审核，确认给予{community}{applicant}临时救助 {amount}。"
      basis: {text: 社会救助法第四十五条：在申请人所在的社区公布确认决定, tag: T}
  - name: pay
    ask:
      title: 发放款项
      segment: 发放
      does: 按「尚应发放的金额」发放，上传凭证
      who: *office
      within: *one
      basis: *three
      binding: true
      payment: {amount: remainder, payees: [applicant]}
      answers: [{answer: paid, label: 已发放, means: done, attachment: true, pays: true}]
  - {name: listed, enter: {register: 临时救助发放, fields: [applicant, community, card, cause, advanced, amount], state: 已发放, readers: case, key: case}}
  - {name: decision, issue: {title: 临时救助决定书, to: "{applicant}", text: "您于{case.filed}提出的临时救助申请已获批准，金额共 {amount}，已发放。", signed: "{case.approver}", applicant: true}}
  - {name: done, end: {state: completed, text: "已发放临时救助金 {amount}"}}
  - name: rejected_advanced
    when: *advanced
    end:
      state: rejected
      text: 未予批准，已书面告知理由
      letter: {title: 不予临时救助告知书, to: "{applicant}", text: "您于{case.filed}提出的临时救助申请，{case.refuser}决定不予批准。\n理由：{case.reason}\n此前已向您先行发放 {advanced}。本告知书不涉及该笔款项的退回；需要另行处理的，另行书面告知。\n{case.appeal}"}
  - {name: rejected, end: {state: rejected, text: 未予批准，已书面告知理由, letter: {title: 不予临时救助告知书, to: "{applicant}"}}}
  - name: died
    ask:
      title: 登记去世
      segment: 受理
      does: 登记申请人去世，结束本办件
      anytime: true
      who: *office
      also: [{role: community.director, at: communities}]
      undated: 获知后随时登记
      basis: {text: 模板建议：当事人去世的，不再出具文书, tag: D}
      answers: [{answer: lapsed, label: 申请人已去世，终止办理, means: done, said: 申请人已去世, opinion: true, danger: true}]
  - {name: lapsed, end: {state: withdrawn, text: 申请人已去世，终止办理；其他家庭成员仍有困难的，可以另行申请}}
