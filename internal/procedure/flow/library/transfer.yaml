# 组织关系转接: a member leaves a community's Party organisation for another, in the district or outside. The case ends with the receipt,
# or lapses with the letter; a new letter is a new case. Sources differ on how long a letter holds.
# The letter names the member through the title of the case, which never reaches the workflow.
format: 11
name: 组织关系转接
summary: 党员的组织关系从社区转出：支部审核，街道开具介绍信，对方接收后出具回执。
duration: 本区内约 15 个工作日；介绍信 90 日内有效
prepare: [党员本人的申请和身份证号码, 党费交纳的截止月份, 接收党组织的全称]
prefix: GX
starts: [party.secretary]
title: "{member}同志转往{destination}"
above: {role: organisation, at: district}
form:
  - {name: member, title: 党员姓名, type: text, most: 30, help: 姓名将显示在办件标题中}
  - {name: card, title: 身份证号码, type: id, only: &handlers [review, issue, accept, enrol, receipt, ruling]}
  - {name: age, title: 年龄, type: number, computed: {op: age, of: [card]}, only: *handlers}
  - {name: sex, title: 性别, type: choice, choices: [{title: 男}, {title: 女}], only: *handlers}
  - {name: ethnicity, title: 民族, type: text, most: 10, only: *handlers, help: 如：汉族}
  - {name: standing, title: 党员类别, type: choice, choices: [{title: 正式党员}, {title: 预备党员}], only: *handlers}
  - {name: phone, title: 联系电话, type: phone, only: *handlers}
  - {name: reason, title: 转接原因, type: choice, choices: [{title: 居住地变动}, {title: 工作变动}, {title: 外出且地点固定}, {title: 介绍信过期重开}]}
  - {name: excuse, title: 过期的原因和原来的编号, type: long, only: *handlers, when: [{of: reason, is: [介绍信过期重开]}], help: 审核时附上本人的说明和支部的证明}
  - {name: where, title: 转入范围, type: choice, choices: [{title: 本区的其他社区}, {title: 区外或者单位的党组织}]}
  - {name: destination, title: 接收的党组织, type: text, most: 60}
  - {name: dues, title: 党费交至, type: text, most: 20, only: *handlers, help: 如：2026年12月}
clocks:
  - name: letter
    title: 介绍信有效期
    within: [{n: 90, unit: day}]
    basis: {text: 本区设定：介绍信一般不超过 90 日；上级组织部门另有规定的，从其规定, tag: D}
    late: {who: &organisation {role: organisation, at: district}, why: 介绍信已过期，尚未收到回执}
    lapses: 介绍信已过期，未收到回执。请查明是否已被接收；未被接收的，凭本人的说明和支部的证明重新发起
order:
  - name: review
    ask:
      title: 支部审核
      segment: 转出
      does: 核对党费和有无待处理的纪律问题
      who: &secretary {role: party.secretary, at: initiator}
      above: &party {role: street.party, at: streets}
      within: [{n: 3, unit: workday}]
      basis: &three {text: 本区设定：3 个工作日, tag: D}
      answers:
        - {answer: agree, label: 同意转出，请街道开介绍信, means: consent, said: 同意转出, when: [{of: reason, is: [介绍信过期重开], not: true}]}
        - {answer: anew, label: 上传说明和证明，请街道重开, means: done, said: 申请重开, attachment: true, when: [{of: reason, is: [介绍信过期重开]}]}
        - {answer: mobile, label: 外出不满 6 个月，发流动党员活动证, means: done, said: 无需转接, when: [{of: reason, is: [外出且地点固定]}], then: mobile}
        - &hold {answer: object, label: 暂不能转出，写明理由, means: refusal, said: 暂不转出, opinion: true, danger: true, then: held}
  - name: issue
    ask:
      title: 开具介绍信
      segment: 转出
      does: 复核后开具介绍信，打印并盖章
      who: *party
      within: [{n: 3, unit: workday}]
      basis: {text: 一般由有权审批预备党员的基层党委直接转接，以上级组织部门的规定为准；3 个工作日为本区设定, tag: M}
      binding: true
      answers:
        - answer: inside
          label: 开出介绍信，发给接收的街道…
          means: consent
          said: 已开介绍信
          when: &inside [{of: where, is: [本区的其他社区]}]
          names: {as: receiver, role: street.party}
        - {answer: outside, label: 开出介绍信，等待对方回执, means: consent, said: 已开介绍信, when: [{of: where, is: [区外或者单位的党组织]}]}
        - *hold
      back: [review]
  - name: referral
    issue:
      title: 党员组织关系介绍信
      means: done
      to: "{destination}"
      text: "事由：{case.title}\n现介绍{case.host}党员一名到你处，请予转接组织关系。\n该同志系中共{standing}，{sex}，{age} 岁，{ethnicity}，身份证号码：{card}，联系电话：{phone}。党费已交至{dues}。\n本介绍信自开出之日起 90 日内有效。接收后，请填写所附回执联，交{case.host}党组织。"
      signed: "{issue.unit}党工委"
  - name: slip
    issue:
      title: 党员组织关系介绍信回执联
      means: done
      to: "{case.host}党组织"
      text: "事由：{case.title}（办件编号：{case.number}）\n你处介绍的党员，其组织关系已转达我处，特此回复。\n接收党组织（盖章）：＿＿＿＿＿＿＿＿＿＿＿＿\n经办人：＿＿＿＿＿＿　联系电话：＿＿＿＿＿＿＿＿\n接收日期：＿＿＿＿年＿＿月＿＿日\n（以上由接收党组织填写）"
      signed: "{issue.unit}党工委制发"
  - {name: valid, clock: {do: start, clock: letter}}
  - name: underway
    side:
      - do:
          - name: accept
            when: *inside
            ask:
              title: 接收审核
              segment: 接收
              does: 审核并接收组织关系；不接收的须书面说明理由
              who: {at: receiver}
              within: [{n: 5, unit: workday}]
              basis: &five {text: 本区设定：5 个工作日, tag: D}
              answers:
                - {answer: accept, label: 接收，交给社区党组织…, means: consent, said: 同意接收, names: {as: branch, role: party.secretary}}
                - {answer: object, label: 不接收，请区委组织部裁定, means: refusal, said: 不接收, opinion: true, danger: true, then: ruling}
          - name: enrol
            when: *inside
            ask:
              title: 编入支部
              segment: 接收
              does: 与党员谈话，编入支部
              who: {at: branch}
              within: [{n: 5, unit: workday}]
              basis: *five
              answers:
                - {answer: enrolled, label: 已编入支部，发出回执, means: done, said: 已编入支部, then: received}
                - {answer: absent, label: 党员未报到，请转出方联系, means: done, said: 未报到, opinion: true}
          - name: receipt
            ask:
              title: 收取回执
              segment: 回执
              does: 联系党员报到，收取接收方的回执
              who: *secretary
              above: *party
              undated: 以介绍信的有效期为限
              basis: {text: 本区设定：收到回执后方为转接完毕, tag: D}
              answers:
                - {answer: received, label: 已收到回执，上传后办结, means: done, said: 已收到回执, attachment: true, then: received}
                - {answer: refused, label: 对方不接收，请区委组织部协调, means: refusal, said: 对方不接收, opinion: true, danger: true}
                - {answer: lost, label: 无法联系党员，报街道查找, means: done, said: 无法联系, opinion: true, danger: true, then: lost}
          - name: ruling
            ask:
              title: 组织部裁定
              segment: 接收
              does: 裁定不接收的理由是否成立；区外的，与对方的组织部门协调
              who: *organisation
              above: {role: government.office, at: district}
              within: [{n: 10, unit: workday}]
              basis: {text: 本区设定：10 个工作日，介绍信的有效期连续计算, tag: D}
              answers:
                - {answer: must, label: 应当接收，继续办理, means: done, said: 应当接收, overrules: true, opinion: true, then: accept}
                - {answer: stay, label: 理由成立，组织关系留在原处, means: refusal, said: 留在原处, opinion: true, danger: true, then: stays}
      - do:
          - name: months
            every:
              period: {n: 30, unit: day}
              times: 2
              basis: &reminders {text: 本区设定：开出介绍信满 30、60、80 日各提醒一次, tag: D}
              do: [{name: reminder, copy: {who: *secretary, why: "第 {period} 次提醒：尚未收到回执，请联系党员和接收的党组织"}}]
          - {name: last_days, wait: {title: 最后一次提醒, for: {n: 20, unit: day}, basis: *reminders}}
          - {name: last_reminder, copy: {who: *party, why: 介绍信即将过期，尚未收到回执}}
  - {name: received, clock: {do: stop, clock: letter}}
  - {name: to_street, copy: {who: *party, why: "{destination}已接收，请更新党员名册"}}
  - {name: done, end: {state: completed, text: "组织关系已转入{destination}"}}
  - {name: lost, copy: {who: *party, why: 转接中的党员无法联系，请查找；失去联系满 6 个月的，按上级组织部门的规定处理}}
  - {name: missing, end: {state: rejected, text: 无法联系党员，转接未完成，已报街道查找}}
  - {name: mobile, unapproved: 不转组织关系，支部自行发证, end: {state: completed, text: 外出不满 6 个月，不转组织关系，已发流动党员活动证}}
  - {name: stays, end: {state: rejected, text: 对方未接收，组织关系留在原党组织}}
  - {name: held, end: {state: rejected, text: 暂不能转出；原因消除后可以重新发起}}
