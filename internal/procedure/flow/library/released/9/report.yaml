# 我要报事: what a resident reports goes up from level to level while his own clock runs on. A complaint passes the levels by and goes to
# the district's hotline. No national law fixes these periods: they are those of cities' rules, or product defaults.
format: 6
name: 我要报事
summary: 居民反映的问题由网格、社区、街道、区逐级办理，限时答复并回访。
duration: 自登记起 5 个工作日，紧急的 24 小时
prepare: [问题内容及发生地点, 联系电话（选填）]
prefix: BS
starts: [hotline, staff.community]
public: true
discreet: [{of: topic, is: [投诉]}]
urgent: &urgent [{of: topic, is: [紧急]}]
reopen: {within: {n: 15, unit: day}, mark: again, reason: still}
triage: unsorted
title: "{topic}：{place}"
concerned: community
above: {role: hotline, at: district}
pauses: hotline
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
  - {name: phone, title: 联系电话, type: phone, optional: true, only: [sort, dispatch, callback], shared: share, help: 用于区城运中心回访；未经您同意，办理人员无法查看}
  - {name: share, title: 同意将电话告知办理人员, type: "yes", when: [{of: topic, is: [投诉], not: true}]}
  - {name: again, title: 办结以后，居民反映没有解决, type: "yes"}
  - {name: still, title: 原办件和现在的情况, type: long, most: 600, when: [{of: again, is: ["yes"]}]}
  - {name: due, title: 热线要求的办结日期, type: date, optional: true, help: 仅热线转办的工单填写。该日期早于本区时限的，以该日期为准}
  - {name: unsorted, title: 热线未写明类别或社区, type: "yes"}
clocks:
  - name: total
    title: 全程时限
    within: [{n: 24, unit: hour, when: *urgent}, {n: 5, unit: workday}]
    until: due
    basis: {text: 本区设定：自登记起 5 个工作日，紧急的 24 小时，热线要求更早的从其要求；上报不重新起算, tag: D}
    late: {who: {role: supervision, at: district}, why: 督办：报事超过全程时限，尚未答复居民}
order:
  - {name: begin, clock: {do: start, clock: total}}
  - name: sort
    when: [{of: unsorted, is: ["yes"]}]
    ask:
      title: 分派
      segment: 办理
      does: 确定类别和社区
      who: &hotline {role: hotline, at: district}
      above: &office {role: government.office, at: district}
      within: [{n: 2, unit: hour}]
      basis: {text: 本区设定：2 小时内分派, tag: D}
      answers:
        - {answer: sort, label: 确定类别和社区, means: done, said: 已确定类别和社区, revises: [topic, community], then: complaint}
        - &refuse {answer: refuse, label: 不予受理，告知居民, means: refusal, said: 不予受理, opinion: true, danger: true, told: true, then: refused}
  - {name: complaint, when: [{of: topic, is: [投诉]}], go: dispatch}
  - {name: reopened, when: [{of: again, is: ["yes"]}], go: dispatch}
  - name: grid
    ask:
      title: 网格处理
      segment: 办理
      does: 到现场查看并处理
      who: {role: grid.worker, at: communities}
      above: {role: community.director, at: communities}
      within: [{n: 2, unit: hour, when: [{of: topic, is: [紧急]}]}, {n: 24, unit: hour}]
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
          when: [{of: case.filer, is: [grid.worker, community.director, party.secretary, member]}, {of: topic, is: [投诉], not: true}, {of: again, is: ["yes"], not: true}]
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
      within:
        - {n: 4, unit: hour, when: [{of: topic, is: [紧急]}]}
        - {n: 2, unit: workday, when: [{of: topic, is: [日常]}]}
        - {n: 3, unit: workday}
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
        - *solved
        - {answer: up, label: 无法解决，上报区级, means: done, said: 上报区级, opinion: true}
        - &longer
          answer: longer
          label: 申请延期
          means: done
          opinion: true
          when: [{of: topic, is: [紧急], not: true}, {of: extension, is: [agree, object], not: true}]
          aside: true
          then: extension
        - &lasting {answer: lasting, label: 长期问题，申请挂账, means: done, said: 申请挂账, opinion: true, when: [{of: topic, is: [紧急], not: true}], aside: true, then: holding}
        - {<<: *revise, then: street_revised}
        - {<<: *join, then: street}
        - *unreported
      silence: next
      silence_when: *urgent
  - name: dispatch
    ask:
      title: 派单
      segment: 办理
      does: 派单至承办单位
      who: *hotline
      above: *office
      within: [{n: 2, unit: hour}]
      basis: {text: 本区设定：2 小时内派单, tag: D}
      answers:
        - &department {answer: assign, label: 派给部门…, means: done, said: 已派单, names: {as: handler, role: department.clerk}}
        - &street {answer: assign_street, label: 派给街道…, means: done, said: 已派单, names: {as: handler, role: street.office}}
        - *refuse
        - {<<: *revise, then: dispatch}
        - {<<: *join, then: dispatch}
  - name: sign
    ask:
      title: 签收
      segment: 办理
      does: 签收
      who: {at: handler}
      within: [{n: 1, unit: hour, when: *urgent}, {n: 1, unit: workday}]
      basis: {text: 本区设定：1 个工作日内签收或退单，紧急的 1 小时, tag: D}
      answers:
        - {answer: sign, label: 签收, means: done, said: 已签收}
        - {answer: decline, label: 退单，写明依据和建议的单位, means: done, said: 退单, opinion: true, danger: true, then: ruling}
      silence: dispatch
      silence_when: *urgent
  - name: handle
    ask:
      title: 承办单位办理
      segment: 办理
      does: 办理居民反映的问题
      who: {at: handler}
      within:
        - {n: 24, unit: hour, when: [{of: topic, is: [紧急]}]}
        - {n: 3, unit: workday, when: [{of: topic, is: [日常]}]}
        - {n: 5, unit: workday}
      basis: *matrix
      answers: [*solved, *longer, *lasting, {<<: *revise, when: *ordinary, then: handle_revised}, *unreported]
  - {name: replied, clock: {do: stop, clock: total}}
  - name: callback
    ask:
      title: 回访
      does: 回访居民，了解解决情况和满意度
      who: *hotline
      above: *office
      within: [{n: 3, unit: day}]
      basis: {text: 本区设定：答复后 3 日内回访, tag: D}
      answers:
        - {answer: satisfied, label: 已解决，居民满意, means: done, said: 满意, resident: 解决了，满意}
        - {answer: explained, label: 要求超出规定，已解释, means: done, said: 已解释, opinion: true, told: true}
        - {answer: unreached, label: 无法联系居民，已核实办理情况, means: done, said: 未能联系，已核实, opinion: true}
        - {answer: unsolved, label: 未解决，重办, means: return, said: 重办, opinion: true, resident: 还没有解决, clocks: [{do: start, clock: total}], then: dispatch}
  - {name: done, unapproved: 居民反映的问题仅需办理和回访，不属于审批, end: {state: completed, text: "已答复居民，回访：{callback}"}}
  - name: ruling
    ask:
      title: 裁定
      segment: 办理
      does: 裁定承办单位
      who: *hotline
      above: *office
      within: [{n: 1, unit: hour, when: *urgent}, {n: 1, unit: workday}]
      basis: {text: 本区设定：裁定后不得再退单, tag: D}
      answers:
        - {answer: uphold, label: 维持，由原单位办理, means: done, said: 仍由原单位办理, opinion: true, then: handle}
        - {<<: *department, label: 改派给部门…, said: 已改派, then: handle}
        - {<<: *street, label: 改派给街道…, said: 已改派, then: handle}
  - name: extension
    ask:
      title: 延期审批
      segment: 办理
      does: 审批延期申请
      who: *hotline
      above: *office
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
      who: *hotline
      above: *office
      within: [{n: 1, unit: workday}]
      basis: &lasts {text: 本区设定：挂账问题每 30 日报告一次进展, tag: D}
      answers:
        - {answer: agree, label: 同意挂账，告知居民, means: consent, said: 同意挂账, opinion: true, told: true, clocks: [{do: pause, clock: total, why: 解决挂账的长期问题}]}
        - {answer: object, label: 不同意，按原期限办理, means: refusal, said: 不同意挂账, opinion: true, danger: true, then: back}
  - {name: of_handler, when: [{of: dispatch, is: [assign, assign_street]}], go: review}
  - name: street_review
    ask: &review
      title: 挂账进展
      segment: 办理
      does: 报告挂账问题的进展
      who: {role: street.office, at: streets}
      within: [{n: 30, unit: day}]
      basis: *lasts
      answers:
        - *solved
        - {answer: open, label: 尚未解决，报告进展, means: done, said: 继续挂账, opinion: true, told: true, then: street_review}
        - *unreported
  - name: review
    ask:
      <<: *review
      title: 承办单位挂账进展
      who: {at: handler}
      answers:
        - *solved
        - {answer: open, label: 尚未解决，报告进展, means: done, said: 继续挂账, opinion: true, told: true, then: review}
        - *unreported
  # A revised report stays at its level. One that has become a complaint passes all four lines.
  - {name: grid_revised, when: *ordinary, go: grid}
  - {name: local_revised, when: *ordinary, go: local}
  - {name: street_revised, when: *ordinary, go: street}
  - {name: handle_revised, when: *ordinary, go: handle}
  - {name: revised_complaint, go: dispatch}
  - {name: settled, unapproved: 巡查发现的问题仅需办理，不属于审批, end: {state: completed, text: 已办好}}
  - {name: refused, end: {state: refused, text: 不属于受理范围，已告知居民}}
