# Every verb of the format, for the histories that hold what each of them means.
format: 1
name: 楼道整治
summary: 试办
prefix: LD
starts: [street.office]
title: "{matter}"
concerned: places
above: {role: government.office, at: district}
pauses: admission.office
form:
  - {name: matter, title: 事项, type: text}
  - {name: places, title: 社区, type: units, level: community}
  - {name: begins, title: 开工日期, type: date}
  - {name: cost, title: 结算, type: money, at: settle}
clocks:
  - name: approval
    title: 审批时限
    within: [{n: 3, unit: workday}]
    basis: &own {text: 试办, tag: D}
    late: {who: {role: supervision, at: district}, why: 请督办}
  - {name: validity, title: 有效期, within: [{n: 3, unit: month}], basis: *own, lapses: 逾期失效}
order:
  - clock: {do: start, clock: approval}
  - name: accept
    ask: {title: 受理, does: 受理, who: &office {role: admission.office, at: district}, "on": approval, basis: *own,
      answers: [{answer: agree, label: 受理}]}
  - name: view
    ask: {title: 踏勘, does: 踏勘, who: &street {role: street.office, at: initiator}, within: [{n: 2, unit: workday}], basis: *own,
      answers: [{answer: agree, label: 已踏勘}]}
  - name: decide
    ask:
      title: 审定
      does: 审定
      who: {role: joint.meeting, at: district}
      within: [{n: 5, unit: workday}]
      basis: *own
      back: [accept]
      answers:
        - {answer: agree, label: 同意, clocks: [{do: stop, clock: approval}, {do: start, clock: validity}]}
        - {answer: object, label: 不同意, opinion: true, danger: true, then: rejected}
  - side:
      - do:
          - show: {title: "{matter}公示", text: "{begins}开工。", for: {n: 7, unit: day}, basis: *own}
      - do:
          - name: objections
            ask: {title: 异议, does: 登记异议, who: *street, within: [{n: 7, unit: day}], basis: *own, sign: collect, silence: next,
              answers: [{answer: raised, label: 有异议, opinion: true}]}
          - {when: [{of: objections, is: [raised]}], go: rejected}
  - wait: {title: 开工, until: begins, basis: *own}
  - phase: 开始整治
  - enter: {register: 项目清单, fields: [matter], state: 实施中}
  - each:
      of: places
      do:
        - copy: {who: &place {role: community.director, at: unit}, why: "{unit}开工"}
        - every:
            period: {n: 10, unit: day}
            times: 2
            basis: *own
            do:
              - name: progress
                ask: {title: 进展, does: 报告进展, who: *place, within: [{n: 4, unit: hour}], basis: *own, answers: [{answer: report, label: 报告}]}
  - wait: {title: 观察, for: {n: 2, unit: workday}, basis: *own}
  - name: settle
    ask: {title: 结算, does: 填写结算, who: *street, undated: 完工以后, basis: *own, answers: [{answer: submit, label: 提交}]}
  - {name: audit, when: [{of: cost, at_least: 20000000}], open: {kind: audit, take: {title: matter}}}
  - show: {title: 整治结果, text: "结算 {cost}。"}
  - end: {state: completed, text: "整治完成，{decide}"}
  - {name: rejected, end: {state: rejected, text: 不整治}}
