# 我要报事 for a street without the district's hotline. The street's head takes complaints and what his office cannot solve. The office
# calls back, except after its own work and after a complaint. The periods are product defaults.
format: 11
name: 我要报事
summary: 居民反映的问题由网格、社区、街道逐级办理，限时答复并回访。
duration: 自登记起 5 个工作日，紧急的 24 小时
prepare: [问题内容及发生地点, 联系电话（选填）]
prefix: BS
starts: [grid.worker, staff.community, street.office]
public: true
discreet: [{of: topic, is: [投诉]}]
urgent: &urgent [{of: topic, is: [紧急]}]
reopen: {within: {n: 15, unit: day}, mark: again, reason: still}
title: "{topic}：{place}"
concerned: community
above: &head {role: street.head, at: streets}
pauses: street.head
form:
  - name: topic
    title: 问题类别
    type: choice
    choices:
      - {title: 路灯、楼道灯不亮, group: 日常}
      - {title: 垃圾、卫生, group: 日常}
      - {title: 噪声、油烟, group: 日常}
      - {title: 停水、停电、停气、停暖, group: 紧急}
      - {title: 井盖缺失等安全隐患, group: 紧急}
      - {title: 停车、占道, group: 一般}
      - {title: 道路、绿化、设施损坏, group: 一般}
      - {title: 物业、邻里纠纷, group: 复杂}
      - {title: 违法建设, group: 复杂}
      - {title: 投诉单位或工作人员, group: 投诉}
      - {title: 其他, group: 一般}
  - {name: what, title: 问题描述, type: long, most: 5000, help: 办理人员可查看此内容，请勿填写您的姓名和电话}
  - {name: community, title: 所在社区, type: unit, level: community}
  - {name: place, title: 具体位置, type: text, most: 200, help: 如：3 号楼 1 单元门口}
  - {name: phone, title: 联系电话, type: phone, optional: true, only: [dispatch, callback, head_callback], shared: share, help: 用于街道回访；未经您同意，办理人员无法查看}
  - {name: share, title: 同意将电话告知办理人员, type: "yes", when: [{of: topic, is: [投诉], not: true}]}
  - {name: again, title: 办结以后，居民反映没有解决, type: "yes"}
  - {name: still, title: 原办件和现在的情况, type: long, most: 600, when: [{of: again, is: ["yes"]}]}
clocks:
  - name: total
    title: 全程时限
    within: [{n: 24, unit: hour, when: *urgent}, {n: 5, unit: workday}]
    basis: {text: 本区设定：自登记起 5 个工作日，紧急的 24 小时；上报不重新起算, tag: D}
    late: {who: *head, why: 督办：报事超过全程时限，尚未答复居民}
order:
  - {name: begin, clock: {do: start, clock: total}}
  - {name: complaint, when: [{of: topic, is: [投诉]}], go: dispatch}
  - {name: reopened, when: [{of: again, is: ["yes"]}], go: dispatch}
  - name: grid
    ask:
      title: 网格处理
      segment: 办理
      does: 到现场查看并处理
      who: {role: grid.worker, at: communities}
      above: {role: community.director, at: communities}
      within: [{n: 2, unit: hour, when: [{of: topic, is: [紧急]}]}, {n: 2, unit: workday}]
      basis: &matrix {text: 本区设定的分级分类时限, tag: D}
      answers:
        - &solved {answer: solved, label: 已办好，答复居民, means: done, said: 已办好, opinion: true, told: true, then: replied}
        - {answer: up, label: 无法解决，上报社区, means: done, said: 上报社区, opinion: true}
        - &revise {answer: revise, label: 更正类别或社区, means: done, said: 已更正类别或社区, opinion: true, revises: [topic, community], then: grid_revised}
        - &join {answer: join, label: 属于同一问题，并案, means: done, said: 并案办理, joins: true, when: &ordinary [{of: topic, is: [投诉], not: true}], then: grid}
        - &unreported
          answer: unreported
          label: 巡查发现并已处理，无需回访
          means: done
          said: 已处理，无需回访
          opinion: true
          told: true
          when: [{of: case.filer, is: [grid.worker, community.director, party.secretary, member, street.office]}, {of: topic, is: [投诉], not: true}, {of: again, is: ["yes"], not: true}]
          clocks: [{do: stop, clock: total}]
          then: settled
      silence: next
  - name: local
    ask:
      title: 社区办理
      segment: 办理
      does: 办理居民反映的问题
      who: {role: community.director, at: communities}
      above: {role: street.office, at: streets}
      # A third day would end after the total clock if the grid has let its own two days pass.
      within: [{n: 4, unit: hour, when: [{of: topic, is: [紧急]}]}, {n: 2, unit: workday}]
      basis: *matrix
      answers:
        - *solved
        - {answer: up, label: 无法解决，上报街道, means: done, said: 上报街道, opinion: true}
        - {<<: *revise, then: local_revised}
        - {<<: *join, then: local}
        - *unreported
      silence: next
      silence_when: *urgent
  - name: street
    ask:
      title: 街道办理
      segment: 办理
      does: 办理居民反映的问题
      who: {role: street.office, at: streets}
      within:
        - {n: 12, unit: hour, when: [{of: topic, is: [紧急]}]}
        - {n: 3, unit: workday, when: [{of: topic, is: [日常]}]}
        - {n: 5, unit: workday}
      basis: *matrix
      answers:
        - &own_work {<<: *solved, clocks: [{do: stop, clock: total}], then: head_callback}
        - {answer: up, label: 无法解决，报街道负责人, means: done, said: 报街道负责人, opinion: true}
        - &longer
          answer: longer
          label: 申请延期
          means: done
          opinion: true
          when: [{of: topic, is: [紧急], not: true}, {of: extension, is: [agree, object], not: true}]
          aside: true
          then: extension
        - &lasting {answer: lasting, label: 长期问题，申请挂账, means: done, said: 申请挂账, opinion: true, when: [{of: topic, is: [紧急], not: true}], aside: true, then: holding}
        - {<<: *revise, when: *ordinary, then: street_revised}
        - {<<: *join, then: street}
        - *unreported
      silence: next
      silence_when: *urgent
  - name: dispatch
    ask:
      title: 街道负责人处理
      segment: 办理
      does: 答复居民，或交社区办办理
      who: *head
      within: [{n: 2, unit: hour, when: *urgent}, {n: 2, unit: workday}]
      basis: *matrix
      answers:
        - *solved
        - {answer: assign_street, label: 交社区办办理, means: done, said: 已交办, then: street}
        - {answer: refuse, label: 不予受理，告知居民, means: refusal, said: 不予受理, opinion: true, danger: true, told: true, then: refused}
        - {<<: *revise, then: dispatch}
        - {<<: *join, then: dispatch}
        - *unreported
  - {name: replied, clock: {do: stop, clock: total}}
  - {name: of_complaint, when: [{of: topic, is: [投诉]}], go: head_callback}
  - name: callback
    ask: &callback
      title: 回访
      does: 回访居民，了解解决情况和满意度
      who: {role: street.office, at: streets}
      within: [{n: 3, unit: day}]
      basis: {text: 本区设定：答复后 3 日内回访, tag: D}
      answers:
        - {answer: satisfied, label: 已解决，居民满意, means: done, said: 满意, resident: 解决了，满意}
        - {answer: explained, label: 要求超出规定，已解释, means: done, said: 已解释, opinion: true, told: true}
        - {answer: unreached, label: 无法联系居民，已核实办理情况, means: done, said: 未能联系，已核实, opinion: true}
        - {answer: unsolved, label: 未解决，重办, means: return, said: 重办, opinion: true, resident: 还没有解决, clocks: [{do: start, clock: total}], then: dispatch}
  - {name: done, unapproved: &routine 居民反映的问题仅需办理和回访，不属于审批, end: {state: completed, text: "已答复居民，回访：{callback}"}}
  - {name: head_callback, ask: {<<: *callback, title: 负责人回访, segment: 回访, who: *head}}
  - {name: head_done, unapproved: *routine, end: {state: completed, text: "已答复居民，回访：{head_callback}"}}
  - name: extension
    ask:
      title: 延期审批
      segment: 办理
      does: 审批延期申请
      who: *head
      within: [{n: 1, unit: workday}]
      basis: {text: 本区设定：每个办件仅可申请一次延期，延长 5 个工作日, tag: D}
      answers:
        - answer: agree
          label: 同意延期，告知居民
          means: consent
          said: 同意延期
          opinion: true
          told: true
          clocks: [{do: extend, clock: stage, by: {n: 5, unit: workday}}, {do: extend, clock: total, by: {n: 5, unit: workday}}]
          then: back
        - {answer: object, label: 不同意，按原期限办理, means: refusal, said: 不同意延期, opinion: true, danger: true, then: back}
  - name: holding
    ask:
      title: 挂账审批
      segment: 办理
      does: 审核解决方案、责任人和日期
      who: *head
      within: [{n: 1, unit: workday}]
      basis: &lasts {text: 本区设定：挂账问题每 30 日报告一次进展, tag: D}
      answers:
        - {answer: agree, label: 同意挂账，告知居民, means: consent, said: 同意挂账, opinion: true, told: true, clocks: [{do: pause, clock: total, why: 解决挂账的长期问题}]}
        - {answer: object, label: 不同意，按原期限办理, means: refusal, said: 不同意挂账, opinion: true, danger: true, then: back}
  - name: street_review
    ask:
      title: 挂账进展
      segment: 办理
      does: 报告挂账问题的进展
      who: {role: street.office, at: streets}
      within: [{n: 30, unit: day}]
      basis: *lasts
      answers:
        - *own_work
        - {answer: open, label: 尚未解决，报告进展, means: done, said: 继续挂账, opinion: true, told: true, then: street_review}
        - *unreported
  # A revised report stays at its level. One that has become a complaint passes all three lines.
  - {name: grid_revised, when: *ordinary, go: grid}
  - {name: local_revised, when: *ordinary, go: local}
  - {name: street_revised, when: *ordinary, go: street}
  - {name: revised_complaint, go: dispatch}
  - {name: settled, unapproved: 巡查发现的问题仅需办理，不属于审批, end: {state: completed, text: 已办好}}
  - {name: refused, end: {state: refused, text: 不属于受理范围，已告知居民}}
