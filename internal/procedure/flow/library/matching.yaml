# 三个清单对接: one need finds its resources and becomes a project. It stands under one name in all three registers. No law fixes
# these periods.
format: 11
name: 三个清单对接
summary: 社区报送需求，街道匹配资源，双方确认后立项，完成后由居民评价并销号。
duration: 约 15 个工作日立项；实施时间以计划为准
prepare: [需求对象、内容及人数]
prefix: DJ
starts: [community.director, party.secretary, grid.worker]
title: "{matter}"
concerned: community
above: {role: street.head, at: streets}
pauses: street.party
form:
  - {name: matter, title: 事项名称, type: text, most: 40, help: 如：为独居老人每月义诊。三个清单均使用此名称，完成后将公开}
  - {name: community, title: 所在社区, type: unit, level: community}
  - {name: needs, title: 需求内容, type: long, help: 写明需求对象和内容，请勿填写姓名}
  - {name: people, title: 受益人数, type: number}
  - {name: urgency, title: 缓急, type: choice, choices: [{title: 一般}, {title: 急需}]}
  - {name: source, title: 需求来源, type: choice, choices: [{title: 网格走访}, {title: 居民报事}, {title: 协商议事}, {title: 其他}]}
  - {name: provider, title: 单位名称, type: text, most: 200, at: resource, help: 填写提供资源的全部单位，完成后将公开}
  - {name: sort, title: 资源类别, type: choice, at: resource, choices: [{title: 服务}, {title: 场地}, {title: 人员}, {title: 资金、物资}, {title: 几类都有}]}
  - {name: offers, title: 资源内容, type: long, at: resource, help: 写明资源的内容、数量和可用时间}
  - {name: scheme, title: 项目内容, type: long, most: 1000, at: plan, help: 项目完成后将公开}
  - {name: funding, title: 经费来源, type: text, at: plan, help: 无需经费的，填写“不需要”}
  - {name: owner, title: 负责人, type: text, at: plan, help: 填写负责的单位和岗位}
  - {name: finish, title: 计划完成日期, type: date, at: plan, ahead: {n: 1, unit: day}}
order:
  - name: verify
    ask:
      title: 核实需求
      segment: 需求
      does: 核实需求，合并重复需求
      who: &party {role: street.party, at: streets}
      within: [{n: 3, unit: workday}]
      basis: &three {text: 本区设定：3 个工作日, tag: D}
      answers:
        - {answer: accept, label: 属实，记入需求清单, means: consent, said: 记入需求清单}
        - {answer: refuse, label: 重复或者不属实，不记入, means: refusal, said: 不记入, opinion: true, danger: true, then: refused}
  - {name: need_open, enter: {register: 需求清单, fields: &need [matter, community, needs, people, urgency, source], state: 待对接}}
  - name: match
    ask:
      title: 比对资源
      segment: 对接
      does: 比对资源清单，联系单位认领
      who: *party
      within: [{n: 2, unit: workday, when: [{of: urgency, is: [急需]}]}, {n: 5, unit: workday}]
      basis: {text: 本区设定：5 个工作日，急需的 2 个工作日, tag: D}
      answers:
        - &found {answer: found, label: 驻区单位已认领，登记资源, means: done, said: 驻区单位认领, opinion: true, then: resource}
        - &department {answer: department, label: 请部门认领…, means: done, said: 请部门认领, names: {as: claimant, role: department.clerk}, then: claim}
        - {answer: up, label: 无单位认领，上报区级, means: done, said: 上报区级, opinion: true, then: escalate}
        - &elsewhere {answer: elsewhere, label: 改用惠民资金或者购买服务，另行办理, means: done, said: 另行办理, opinion: true, then: referred}
  - name: claim
    ask:
      title: 部门认领
      segment: 对接
      does: 答复能否认领及可提供的资源
      who: {at: claimant}
      within: [{n: 5, unit: workday}]
      basis: &both {text: 本区设定：认领须双方确认，各 5 个工作日, tag: D}
      answers:
        - {answer: agree, label: 认领，写明可提供的资源, means: consent, said: 已认领, opinion: true}
        - {answer: object, label: 无法认领，请街道另行对接, means: return, said: 无法认领, opinion: true, danger: true, then: match}
      silence: match
  - name: resource
    ask:
      title: 登记资源
      segment: 对接
      does: 登记认领单位提供的资源
      who: *party
      within: [{n: 3, unit: workday}]
      basis: *three
      answers: [{answer: submit, label: 记入资源清单，请社区确认, means: done, said: 已登记资源}]
  - {name: resource_open, enter: {register: 资源清单, fields: &resource [matter, community, provider, sort, offers], state: 待对接}}
  - name: confirm
    ask:
      title: 社区确认
      segment: 对接
      does: 确认资源是否适用
      who: &director {role: community.director, at: communities}
      within: [{n: 5, unit: workday}]
      basis: *both
      answers:
        - {answer: agree, label: 资源适用，进入立项, means: consent, said: 已确认}
        - {answer: object, label: 不适用，请街道另行对接, means: return, said: 不适用, opinion: true, danger: true, then: match}
  - name: plan
    ask:
      title: 立项
      segment: 实施
      does: 与认领单位商定内容、负责人和日期
      who: *director
      within: [{n: 5, unit: workday}]
      basis: &five {text: 本区设定：5 个工作日, tag: D}
      answers: [{answer: submit, label: 立项，记入项目清单, means: done, said: 已立项}]
  - {name: need_taken, enter: {register: 需求清单, fields: *need, state: 实施中, otherwise: 待对接}}
  - {name: resource_taken, enter: {register: 资源清单, fields: *resource, state: 实施中, otherwise: 待对接}}
  - {name: listed, enter: {register: 项目清单, fields: &row [matter, community, scheme, funding, owner, finish], state: 实施中, otherwise: 已中止}}
  - {name: running, phase: "由{provider}认领，{finish}前完成"}
  - name: carry
    ask:
      title: 实施
      segment: 实施
      does: 与认领单位共同实施
      who: *director
      due: finish
      basis: {text: 本区设定：以立项时确定的日期为准, tag: D}
      answers:
        - {answer: done, label: 已完成，上传凭据，申请销号, means: done, said: 已完成, attachment: true}
        - {answer: slip, label: 无法按期完成，调整日期, means: done, said: 改期, opinion: true, then: plan}
        - {answer: stop, label: 资源落空，请街道重新对接, means: done, said: 资源落空, opinion: true, danger: true, then: match}
  - name: strike
    ask:
      title: 回访销号
      segment: 销号
      does: 核对凭据，回访受益居民的满意度
      who: *party
      within: [{n: 5, unit: workday}]
      basis: *five
      answers:
        - {answer: satisfied, label: 居民满意，销号并公开, means: done, said: 满意}
        - {answer: fair, label: 居民基本满意，销号并公开, means: done, said: 基本满意}
        - {answer: dissatisfied, label: 办理不到位，请社区整改, means: return, said: 不满意, opinion: true, danger: true, then: plan}
  - {name: need_met, enter: {register: 需求清单, fields: *need, state: 已销号}}
  - {name: resource_used, enter: {register: 资源清单, fields: *resource, state: 已销号}}
  - {name: struck, enter: {register: 项目清单, fields: *row, state: 已销号}}
  - name: account
    show:
      title: "项目完成情况：{matter}"
      text: "由{provider}认领的项目已完成，居民评价：{strike}。项目内容：{scheme}"
      for: {n: 15, unit: day, fixed: true}
      basis: {text: 城市居民委员会组织法（2025年修订）第三十四条：社区服务项目实施情况应当公布，不少于 15 日, tag: T}
  - {name: done, end: {state: completed, text: "已销号，居民评价：{strike}"}}
  - name: escalate
    ask:
      title: 区级协调
      segment: 对接
      does: 在全区联系单位认领
      who: {role: organisation, at: district}
      above: {role: government.office, at: district}
      within: [{n: 10, unit: workday}]
      basis: {text: 本区设定：10 个工作日, tag: D}
      answers:
        - *department
        - {<<: *found, label: 驻区单位已认领，请街道登记}
        - *elsewhere
        - {answer: unmet, label: 暂无法解决，保留在需求清单, means: refusal, said: 暂无法解决, opinion: true, danger: true, then: unmet}
  - {name: referred, end: {state: completed, text: 无适用资源，改用惠民资金或购买服务，须另行发起}}
  - {name: unmet, end: {state: rejected, text: 暂无可用资源，需求保留在清单中}}
  - {name: refused, end: {state: refused, text: 未记入需求清单}}
