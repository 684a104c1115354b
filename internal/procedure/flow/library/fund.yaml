# 惠民资金: one project of a community, from what is left of its yearly sum to the audit. The law fixes the notice and the majorities of
# the residents' meetings, and 15 days of display for their decisions and for public money. The sum itself is no figure of this file.
format: 11
name: 惠民资金
summary: 社区使用惠民资金（党组织服务群众经费）实施项目：征集意见、民主议定、审核公示、验收报销、公开账目。
duration: 发起至区级备案约 2 个月；实施时间以计划为准
prepare: [拟实施的项目及理由]
prefix: HM
starts: [party.secretary, community.director]
title: "{matter}"
concerned: community
above: {role: street.head, at: streets}
pauses: street.party
form:
  - {name: matter, title: 事项名称, type: text, most: 40, help: 此项将公开。如：楼道加装扶手}
  - {name: community, title: 所在社区, type: unit, level: community}
  - name: purpose
    title: 初步打算
    type: long
    most: 1000
    help: 此项将公开。资金不得用于办公开支、人员报酬、偿还债务、改善办公条件，以及应由居民承担或已有经费的事项
  - {name: quota, title: 本年剩余额度, type: money, at: allot, help: 区级下达额度扣除已安排项目后的余额}
  - {name: scheme, title: 项目内容, type: long, most: 1000, at: shortlist, help: 此项将公开。请写明意见采纳情况}
  - {name: budget, title: 预算金额, type: money, at: shortlist, within: quota}
  - {name: owner, title: 负责人, type: text, at: shortlist, help: 填写负责的单位和岗位}
  - name: body
    title: 表决会议
    type: choice
    at: convene
    choices: [{title: 居民代表会议}, {title: 居民会议}, {title: 党员和居民代表议事会}]
    help: 涉及全体居民利益的重要事项，须由居民会议或者经其授权的居民代表会议决定
  - name: vote_day
    title: 表决日期
    type: date
    at: convene
    ahead: {n: 10, unit: day, fixed: true}
    help: 城市居民委员会组织法第二十六条：居民会议提前 10 日通知；其他会议照此办理
  - {name: vote_place, title: 表决的钟点和地点, type: text, at: convene}
  - {name: members, title: 表决应到人数, type: number, at: count}
  - {name: present, title: 表决实到人数, type: number, at: count, within: members}
  - {name: ayes, title: 赞成人数, type: number, at: count, within: present, help: 因人数不足未表决的，填写 0}
  - {name: finish, title: 计划完成日期, type: date, at: plan, ahead: {n: 1, unit: day}}
  - {name: spent, title: 实际支出, type: money, at: claim}
  - {name: items, title: 支出明细, type: long, most: 1000, at: claim, help: 此项将公开，请勿填写个人账号}
  - {name: payee, title: 收款户名, type: text, most: 60, at: claim, only: &staff [allot, shortlist, convene, count, plan, claim, witness_signs, head_signs, pay]}
  - {name: bank, title: 开户银行, type: text, most: 60, at: claim, only: *staff, help: 如：中国银行某某支行}
  - {name: bank_account, title: 银行账号, type: account, at: claim, only: *staff}
order:
  - name: allot
    ask:
      title: 核定额度
      segment: 议定
      does: 核对用途，告知社区剩余可用额度
      who: &party {role: street.party, at: streets}
      within: [{n: 5, unit: workday}]
      basis: &five {text: 本区设定：5 个工作日, tag: D}
      answers:
        - {answer: agree, label: 告知额度，向居民征集意见, means: consent, said: 已核定额度}
        - {answer: refuse, label: 额度已用完或者用途不符，不受理, means: refusal, said: 不受理, opinion: true, danger: true, then: refused}
  - name: call
    show:
      title: "惠民资金项目征集意见：{matter}"
      signed: &host "{case.host}"
      text: "{community}本年尚可使用惠民资金 {quota}。如对以下设想有意见或建议，请向居委会或网格员反映。初步设想：{purpose}"
      for: {n: 15, unit: day}
      basis: {text: 本区设定：征集不少于 15 日, tag: D}
  - name: shortlist
    ask:
      title: 两委初选
      segment: 议定
      does: 召集党组织和居委会研究，提出方案和预算
      who: {role: party.secretary, at: communities}
      within: [{n: 5, unit: workday}]
      basis: {text: 城市居民委员会组织法（2025年修订）第三十条：重要事项先经社区党组织研究讨论；期限为本区设定, tag: D}
      answers:
        - {answer: submit, label: 确定方案，提交会议表决, means: done, said: 提交表决}
        - {answer: drop, label: 不实施该项目, means: refusal, said: 不再办理, opinion: true, danger: true, then: dropped}
  - name: convene
    ask:
      title: 召集会议
      segment: 议定
      does: 确定表决的会议形式和日期
      who: &director {role: community.director, at: communities}
      within: [{n: 5, unit: workday}]
      basis: *five
      answers: [{answer: publish, label: 发出会议通知, means: done, said: 已通知}]
  - name: summons
    show: {title: "{body}通知：{matter}", text: "定于{vote_day}召开{body}。时间和地点：{vote_place}。预算 {budget}，提请表决的方案：{scheme}"}
  - name: until_vote
    wait: {title: 表决日期, until: vote_day, basis: {text: 城市居民委员会组织法（2025年修订）第二十六条：居民会议提前 10 日通知；其他会议照此办理, tag: T}}
  - name: count
    ask:
      title: 会议表决
      segment: 议定
      does: 核对到会人数和票数，上传签到表和计票单
      who: &witness {role: vote.witness, at: communities}
      undated: 计票后随即登记
      basis:
        text: 城市居民委员会组织法（2025年修订）第二十七条、第二十九条：居民会议过半数参加，居民代表会议三分之二以上参加，决定经到会的过半数通过；议事会按本区设定比照居民会议
        tag: T
      answers: [{answer: submit, label: 登记人数，由系统判定是否通过, means: done, said: 已登记, attachment: true}]
  - name: few_residents
    when: [{of: body, is: [居民会议]}, {of: present, share: &half {num: 1, den: 2, strict: true, of: members}, not: true, fixed: true}]
    go: inquorate
  - name: few_delegates
    when: [{of: body, is: [居民代表会议]}, {of: present, share: {num: 2, den: 3, of: members}, not: true, fixed: true}]
    go: inquorate
  - {name: few_councillors, when: [{of: body, is: [党员和居民代表议事会]}, {of: present, share: *half, not: true}], go: inquorate}
  - {name: few_ayes, when: [{of: ayes, share: {num: 1, den: 2, strict: true, of: present}, not: true, fixed: true}], go: defeat}
  - name: review
    ask:
      title: 街道审核
      segment: 审核
      does: 审核用途、预算和议事程序
      who: *party
      within: [{n: 5, unit: workday}]
      basis: *five
      answers:
        - {answer: agree, label: 同意，公示 15 日, means: consent, said: 同意}
        - {answer: object, label: 不同意，请社区重新议定, means: return, said: 不同意, opinion: true, danger: true, then: shortlist}
  - name: resolution
    show:
      title: "惠民资金项目公示：{matter}"
      text: "{vote_day}的{body}应到 {members} 人，实到 {present} 人，{ayes} 人赞成，方案通过，街道已审核。有异议的，请在公示期间向居务监督委员会提出。预算 {budget}，方案：{scheme}"
      for: &fifteen {n: 15, unit: day, fixed: true}
      basis: &open {text: 城市居民委员会组织法（2025年修订）第三十四条：会议的决定和政府拨付资金的使用情况应当公布，不少于 15 日, tag: T}
      signed: *host
      hearing: {who: *witness, then: shortlist}
  - name: record
    ask:
      title: 区级备案
      segment: 审核
      does: 办理项目备案
      who: {role: organisation, at: district}
      above: &office {role: government.office, at: district}
      within: [{n: 5, unit: workday}]
      basis: *five
      answers:
        - {answer: agree, label: 予以备案，可以实施, means: consent, said: 已备案}
        - {answer: object, label: 不符合规定，请社区重新议定, means: return, said: 不予备案, opinion: true, danger: true, then: shortlist}
  - {name: to_society, copy: {who: {role: admission.office, at: district}, why: &recorded "惠民资金项目已备案，预算 {budget}"}}
  - {name: to_finance, copy: {who: &finance {role: purchase.office, at: district}, why: *recorded}}
  - {name: running, phase: "已备案，预算 {budget}"}
  - name: plan
    ask:
      title: 实施计划
      segment: 实施
      does: 确定完成日期；须采购的，请街道另行发起
      who: *director
      within: [{n: 5, unit: workday}]
      basis: *five
      answers: [{answer: submit, label: 按计划实施，记入项目清单, means: done, said: 已定计划}]
  - {name: listed, enter: {register: 项目清单, fields: [matter, community, scheme, budget, owner, finish], state: 实施中, otherwise: 已中止}}
  - name: work
    side:
      - do:
          - name: carry
            ask:
              title: 实施
              segment: 实施
              does: 按议定的方案实施
              who: *director
              due: finish
              basis: {text: 本区设定：以计划日期为准, tag: D}
              answers:
                - {answer: done, label: 已完工，申请验收, means: done, said: 已完工, attachment: true, then: inspect}
                - {answer: slip, label: 无法按期完工，调整日期, means: done, said: 改期, opinion: true, then: plan}
                - {answer: change, label: 将超预算或无法实施，重新议定, means: done, said: 重新议定, opinion: true, danger: true, then: shortlist}
      - do:
          - name: quarters
            every:
              period: {n: 3, unit: month}
              times: 8
              basis: {text: 本区设定：实施期间每季度公开一次, tag: D}
              do:
                - name: quarterly
                  ask:
                    title: 季度公开
                    segment: 实施
                    does: 在居务公开栏公布进度和支出，不少于 15 日
                    who: *director
                    within: [{n: 5, unit: workday}]
                    basis: *five
                    answers: [{answer: publish, label: 已张贴，上传照片, means: done, said: 已公开, attachment: true}]
  - name: inspect
    ask:
      title: 验收
      segment: 验收报销
      does: 会同居民代表验收
      who: *witness
      within: [{n: 10, unit: workday}]
      basis: &ten {text: 本区设定：10 个工作日, tag: D}
      answers:
        - {answer: agree, label: 合格，上传验收单, means: consent, said: 验收合格, attachment: true}
        - {answer: object, label: 不合格，限期整改, means: return, said: 验收不合格, opinion: true, danger: true, then: plan}
  - name: claim
    ask:
      title: 申请报销
      segment: 验收报销
      does: 填报支出和收款账号，上传票据
      who: *director
      within: [{n: 5, unit: workday}]
      basis: *five
      answers: [{answer: submit, label: 提交票据，送两方签字, means: done, said: 已申请报销, attachment: true}]
  - {name: overspent, when: [{of: spent, share: {num: 1, den: 1, strict: true, of: budget}}], go: excess}
  - name: witness_signs
    ask:
      title: 监督委员会签字
      segment: 验收报销
      does: 核对票据、支出明细和收款账号
      who: *witness
      within: [{n: 3, unit: workday}]
      basis: &two {text: 本区设定：报销须两方签字，各 3 个工作日, tag: D}
      answers:
        - {answer: agree, label: 属实，送街道签字, means: consent, said: 已签字}
        - &wrong {answer: object, label: 票据不符，请社区重报, means: return, said: 票据不符, opinion: true, danger: true, then: claim}
  - name: head_signs
    ask:
      title: 街道签字
      segment: 验收报销
      does: 审批报销
      who: {role: street.head, at: streets}
      above: *office
      within: [{n: 3, unit: workday}]
      basis: *two
      answers: [{answer: agree, label: 同意支付, means: consent, said: 同意支付}, *wrong]
  - name: pay
    ask:
      title: 支付
      segment: 验收报销
      does: 请财务付款，上传凭证
      who: *party
      within: [{n: 5, unit: workday}]
      basis: *five
      payment: {amount: spent, payees: [payee], bank: bank, accounts: [bank_account]}
      answers:
        - {answer: paid, label: 已支付，公开账目, means: done, said: 已支付, attachment: true, pays: true}
        - {answer: again, label: 收款账号有误，请社区重报, means: return, said: 收款账号有误, opinion: true, then: claim}
  - {name: struck, enter: {register: 项目清单, fields: [matter, community, scheme, budget, owner, finish, spent], state: 已销号}}
  - name: account
    show: {title: "惠民资金使用情况：{matter}", text: "项目已验收合格。预算 {budget}，实际支出 {spent}。明细：{items}", for: *fifteen, basis: *open, signed: *host}
  - name: audit
    ask:
      title: 绩效评价
      segment: 公开评价
      does: 评价资金使用的效果，核查公开期间的反映
      who: *finance
      above: *office
      within: [{n: 10, unit: workday}]
      basis: *ten
      answers:
        - {answer: sound, label: 未发现问题，办结, means: done, said: 未发现问题}
        - {answer: referred, label: 发现问题，已移交审计，办结, means: done, said: 发现问题，已移交审计, opinion: true, danger: true}
  - {name: done, end: {state: completed, text: "已支付 {spent}并公开；绩效评价：{audit}"}}
  - name: inquorate
    ask:
      title: 到会人数不足
      segment: 议定
      does: 另行召集会议（到会人数不足，不得作出决定）
      who: *director
      within: [{n: 5, unit: workday}]
      basis: *five
      answers:
        - {answer: convene, label: 另定日期，重新召集, means: done, said: 重新召集, then: convene}
        - {answer: rethink, label: 交两委重新研究, means: done, said: 重新研究, opinion: true, then: shortlist}
  - name: defeat
    show:
      title: "{body}表决结果：{matter}"
      text: "{vote_day}的{body}应到 {members} 人，实到 {present} 人，{ayes} 人赞成，未超过到会人数的一半，方案未通过。"
      for: *fifteen
      basis: *open
  - {name: rethink, go: shortlist}
  - name: excess
    ask:
      title: 支出超过预算
      segment: 验收报销
      does: 处理超支（未经重新议定不得报销）
      who: *party
      within: [{n: 5, unit: workday}]
      basis: *five
      answers:
        - {answer: cut, label: 请社区在预算内重报, means: return, said: 在预算内重报, opinion: true, then: claim}
        - {answer: decide, label: 请社区重新议定预算, means: return, said: 重新议定, opinion: true, then: shortlist}
  - {name: dropped, end: {state: rejected, text: 社区不再实施该项目}}
  - {name: refused, end: {state: refused, text: 额度已用完，或不属于惠民资金的用途}}
