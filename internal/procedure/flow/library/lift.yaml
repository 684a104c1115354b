# 既有住宅加装电梯. The Civil Code fixes the owners' vote, which is a linked case. The display, the joint review and its bureaus are local.
format: 11
name: 既有住宅加装电梯
summary: 业主申请加装电梯：本单元业主表决，方案公示，三个部门联合审查，施工后验收、登记。
duration: 发起至联合审查约 3 个月；施工时间视进度而定
prepare: [加装方案和图纸, 费用分摊和维护保养的协议草案]
prefix: DT
starts: [community.director]
public: true
title: "加装电梯：{building}"
concerned: community
above: {role: street.head, at: streets}
appeal: 不服本决定的，可以自收到本文书之日起 60 日内向本区人民政府申请行政复议，或者 6 个月内依法向人民法院提起行政诉讼。
form:
  - {name: building, title: 小区、楼栋和单元, type: text, most: 40, help: 此项将公开。如：听雨花园 3 号楼 2 单元}
  - {name: community, title: 所在社区, type: unit, level: community}
  - name: proposer
    title: 业主代表的姓名和房号
    type: text
    only: &staff [screen, mediate, structure, equipment, site, works, handover, licence]
  - {name: phone, title: 联系电话, type: phone, only: *staff}
  - {name: footprint, title: 新增建筑面积, type: number, places: 2, unit: 平方米, least: 1, most: 100000}
  - {name: cost, title: 工程预算, type: money, least: 1}
  - {name: design, title: 加装方案和费用分摊办法, type: long, most: 400, help: 此项将公开并载入表决公告，请勿填写姓名和电话}
  - {name: drawings, title: 方案图纸, type: file, only: *staff}
  - {name: agreement, title: 费用分摊和维护保养协议, type: file, only: *staff}
  - {name: structure_terms, title: 结构和消防方面的要求, type: long, most: 500, at: structure, help: 此项将载入审查意见书，如无要求请填写“无”}
  - {name: equipment_terms, title: 电梯设备方面的要求, type: long, most: 500, at: equipment, help: 此项将载入审查意见书，如无要求请填写“无”}
  - {name: site_terms, title: 占道、绿化和管线方面的要求, type: long, most: 500, at: site, help: 此项将载入审查意见书，如无要求请填写“无”}
  - {name: licence_no, title: 使用登记证编号, type: text, most: 40, at: licence}
order:
  - name: screen
    ask:
      title: 社区受理
      segment: 受理
      does: 核对业主身份和材料
      who: &director {role: community.director, at: communities}
      within: &five [{n: 5, unit: workday}]
      basis: &suggested {text: 模板建议：5 个工作日, tag: D}
      answers:
        - {answer: accept, label: 受理，组织业主表决, means: done, said: 已受理}
      supplement: {within: &month [{n: 30, unit: day}]}
  - name: vote
    open:
      kind: consent
      title: 业主表决
      who: *director
      within: {n: 5, unit: workday}
      take: {estate: building}
      write: {title: "{building}加装电梯", question: "是否同意{building}按公告的方案加装电梯？", effect: "{design}", cost: "预算 {cost}，按方案分摊。"}
      set: {animal: UNIT_LIFT, rule: lift.cc278, counting: owner, proposer: unit_owners, vote_only: true}
      fixed: true
  - {name: outvoted, when: [{of: vote, is: [rejected]}], go: lost}
  - name: posted
    show:
      title: "加装电梯方案公示：{building}"
      text: "业主共 {vote.all} 人，{vote.cast} 人参与表决，{vote.agreed} 人同意。新增建筑面积 {footprint}，预算 {cost}。利害关系人有不同意见的，请在公示期内提出。方案：{design}"
      for: {n: 10, unit: day}
      basis: {text: 成都等地的做法：方案公示 10 日，部分地区为 15 日或 20 日。请按本地规定调整, tag: X}
      objections: mediate
  - name: mediate
    ask:
      title: 街道调解
      segment: 公示
      does: 组织协商调解，逐条答复异议
      who: {role: street.office, at: streets}
      within: &ten [{n: 10, unit: workday}]
      basis: &later {text: 模板建议：10 个工作日, tag: D}
      answers:
        - {answer: settled, label: 已与异议人协商一致, means: done, said: 已协商一致, opinion: true}
        - {answer: unfounded, label: 异议不成立，继续办理, means: done, said: 异议不成立, opinion: true}
        - {answer: object, label: 调解不成，不再报审, means: refusal, said: 调解不成, opinion: true, danger: true, told: true, then: unsettled}
      supplement: {label: 请业主修改方案, within: *month, then: screen}
  - name: joint
    side:
      - do:
          - name: structure
            ask:
              title: 住建部门审查
              segment: 联合审查
              does: 审查结构和消防安全
              who: &housing {role: department.clerk, at: district, units: [{code: "?住建|住房|建设局|建管|房管", name: 住建部门}]}
              above: &government {role: government.office, at: district}
              within: *ten
              basis: &joint {text: 地方办事指南（sywbbg.cn）：联合审查 10 个工作日。期限和参加的部门请按本地规定调整, tag: X}
              answers: &review
                - {answer: agree, label: 同意, means: consent}
                - {answer: object, label: 不具备加装条件, means: refusal, opinion: true, danger: true, told: true, skips_form: true, then: rejected}
              supplement: &revise {label: 请业主修改图纸或方案, within: *month}
      - do:
          - name: equipment
            ask:
              title: 市场监管部门审查
              segment: 联合审查
              does: 审查电梯选型和安装单位
              who: &market {role: department.clerk, at: district, units: [{code: "?市场监|市监", name: 市场监管部门}]}
              above: *government
              within: *ten
              basis: *joint
              answers: *review
              supplement: *revise
      - do:
          - name: site
            ask:
              title: 城管部门审查
              segment: 联合审查
              does: 审查占道、绿化和管线迁改
              who: {role: department.clerk, at: district, units: [{code: "?城管|城市管理|综合执法|综合行政执法", name: 城管部门}]}
              above: *government
              within: *ten
              basis: *joint
              answers: *review
              supplement: *revise
  - {name: opinion, issue: {title: 加装电梯联合审查意见书, means: consent, to: "{building}业主", text: "经联合审查，同意按公示的方案加装电梯，新增建筑面积 {footprint}。\n结构和消防：{structure_terms}\n电梯设备：{equipment_terms}\n占道、绿化和管线：{site_terms}\n竣工后须经验收并办理使用登记。", signed: "{structure.unit}", applicant: true}}
  - {name: running, phase: 联合审查已同意，可以施工}
  - name: works
    ask:
      title: 施工
      segment: 施工验收
      does: 跟进施工，完工后上传竣工资料
      who: *director
      undated: 按施工进度
      basis: {text: 模板建议：工期由业主和施工单位约定, tag: D}
      answers:
        - {answer: done, label: 已完工，申请验收, means: done, said: 已完工, attachment: true}
        - {answer: drop, label: 业主不再加装, means: done, opinion: true, then: dropped}
  - name: handover
    ask:
      title: 监督竣工验收
      segment: 施工验收
      does: 监督业主组织的竣工验收
      who: *housing
      above: *government
      within: *ten
      basis: *later
      answers:
        - {answer: agree, label: 验收合格, means: consent, attachment: true}
        - {answer: object, label: 不合格，整改后复验, means: return, said: 验收不合格, opinion: true, danger: true, told: true, then: works}
  - name: licence
    ask:
      title: 使用登记
      segment: 施工验收
      does: 办理电梯的使用登记
      who: *market
      above: *government
      within: *ten
      basis: *later
      answers: [{answer: done, label: 已登记, means: done}]
  - {name: listed, enter: {register: 加装电梯, fields: [building, community, footprint, cost, licence_no], state: 已投用, readers: case, key: case}}
  - {name: done, end: {state: completed, text: 电梯已验收并办理使用登记}}
  - {name: dropped, end: {state: withdrawn, text: 业主不再加装}}
  - {name: lost, end: {state: rejected, text: 业主表决未达到民法典第二百七十八条规定的比例}}
  - {name: unsettled, end: {state: rejected, text: 异议调解不成；可以继续协商或者依法起诉}}
  - {name: rejected, end: {state: rejected, text: 联合审查认为不具备加装条件, letter: {to: "{building}业主"}}}
