# 首次业主大会. The law fixes 15 days of notice, the owners' votes (linked cases) and 30 days for the filing. The six months are local.
format: 10
name: 首次业主大会
summary: 小区成立业主大会：街道组建筹备组，公告筹备事项，业主表决规约、选举业委会，再备案。
duration: 筹备组成立后 6 个月内召开会议
prepare: [业主或建设单位的书面申请, 房屋交付情况和业主清册, 筹备组人选须已开通账号，并担任“筹备组成员”]
prefix: YZ
starts: [community.director]
title: "首次业主大会：{estate}"
concerned: community
above: {role: street.head, at: streets}
form:
  - {name: estate, title: 小区名称, type: text, most: 30}
  - {name: community, title: 所在社区, type: unit, level: community}
  - {name: built, title: 建筑物总面积, type: number, places: 2, unit: 平方米, least: 1}
  - {name: delivered, title: 已交付的专有部分面积, type: number, places: 2, unit: 平方米, least: 1, within: built}
  - {name: petition, title: 书面申请, type: file, only: [constitute, draft]}
  - {name: arrangement, title: 会议的地点和形式, type: text, most: 200, at: draft, help: 此项将公开。请勿填写日期，投票起止日期由后续表决公告载明}
  - {name: slate, title: 业委会候选人, type: long, most: 200, at: draft, help: 此项将公开并印于表决票，仅填写姓名和楼栋}
  - {name: drafts, title: 管理规约、议事规则和选举办法的草案, type: file, at: draft}
clocks:
  - name: preparation
    title: 筹备期限
    within: [{n: 6, unit: month}]
    basis: &six {text: 地方物业管理规定（78911.com.cn 所载）：筹备组成立后 6 个月内开会。各地不同，请按本地规定调整, tag: X}
    late: {who: {role: street.head, at: streets}, why: 筹备期满，首次业主大会尚未召开}
order:
  - name: constitute
    ask:
      title: 组建筹备组
      segment: 筹备
      does: 核实成立条件，选定筹备组成员
      who: &office {role: street.office, at: streets}
      within: [{n: 30, unit: day}]
      basis: {text: 模板建议：30 日。各地规定 30 日至 60 日不等, tag: D}
      answers:
        - answer: formed
          label: 符合条件，成立筹备组
          means: consent
          said: 筹备组已成立
          names: {as: group, role: own.community.筹备组成员, least: 2, people: 9, title: 筹备组}
          clocks: [{do: start, clock: preparation}]
        - {answer: refuse, label: 尚不符合成立条件, means: refusal, opinion: true, danger: true, then: refused}
  - {name: announced, show: {title: "{estate}业主大会筹备组成立公告", text: "{estate}首次业主大会会议筹备组已经成立，成员：{group}。", signed: "{case.handler}"}}
  - name: draft
    ask:
      title: 起草筹备文件
      segment: 筹备
      does: 确认业主身份和面积，起草文件，提出候选人；由一位成员登记
      who: &group {at: group}
      sign: any
      on: preparation
      basis: *six
      answers:
        - {answer: submit, label: 交筹备组表决, means: done, said: 已起草}
        - {answer: drop, label: 无法继续筹备，报街道, means: done, said: 报街道, opinion: true, skips_form: true, then: setback}
  - name: adopt
    ask:
      title: 筹备组表决
      segment: 筹备
      does: 对草案和候选人名单进行表决
      who: *group
      sign: quorum
      quorum: {share: {num: 1, den: 2, strict: true}}
      within: &five [{n: 5, unit: workday}]
      basis: {text: 模板建议：筹备组过半数同意，5 个工作日, tag: D}
      answers:
        - {answer: agree, label: 同意, means: consent}
        - {answer: object, label: 不同意, means: return, opinion: true, danger: true, then: draft}
  - name: posted
    show:
      title: "{estate}首次业主大会会议公告"
      text: "会议的地点和形式：{arrangement}。投票的起止日期见随后发布的表决公告。会议表决管理规约和议事规则，选举业主委员会。候选人：{slate}。草案和业主清册在小区内张贴，如有异议，请在公告期内提出。"
      for: {n: 15, unit: day, fixed: true}
      basis: {text: 业主大会和业主委员会指导规则、物业管理条例第十四条：会议召开 15 日以前公告, tag: T}
      signed: 业主大会筹备组
      hearing: {who: *group, then: draft}
  - name: ballots
    side:
      - do:
          - name: charter
            open:
              kind: consent
              title: 表决规约和议事规则
              who: &director {role: community.director, at: communities}
              within: {n: 5, unit: workday}
              take: {estate: estate}
              write: {title: "{estate}管理规约和议事规则", question: "是否同意公告的{estate}管理规约和业主大会议事规则？", effect: 表决通过的，管理规约和议事规则对全体业主生效。草案在小区内张贴。}
              set: &ordinary {animal: OWNER_278, rule: cc278.ordinary, counting: owner, proposer: street, vote_only: true}
              fixed: true
      - do:
          - name: election
            open:
              kind: consent
              title: 选举业主委员会
              who: *director
              within: {n: 5, unit: workday}
              take: {estate: estate}
              write: {title: "{estate}业主委员会选举", question: "是否同意由下列候选人组成业主委员会？{slate}", effect: 表决通过的，由这些候选人组成业主委员会，报街道备案。}
              set: *ordinary
              fixed: true
  - {name: outvoted, when: [{of: charter, is: [rejected], or: [{of: election, is: [rejected]}]}], go: setback}
  - {name: held, clock: {do: stop, clock: preparation}}
  - name: lodge
    ask:
      title: 报送备案材料
      segment: 备案
      does: 代业委会上传会议决定、规约、议事规则和委员名单
      who: *group
      sign: any
      within: [{n: 30, unit: day, fixed: true}]
      basis: {text: 物业管理条例、业主大会和业主委员会指导规则：业委会自选举产生之日起 30 日内备案, tag: X}
      answers: [{answer: submit, label: 报街道备案, means: done, said: 已报送, attachment: true}]
  - name: enrol
    ask:
      title: 街道备案
      segment: 备案
      does: 核对备案材料
      who: *office
      within: *five
      basis: &suggested {text: 模板建议：5 个工作日, tag: D}
      answers:
        - {answer: filed, label: 材料齐全，予以备案, means: done, said: 已备案}
        - {answer: more, label: 材料不全，请补报, means: return, said: 请补报, opinion: true, then: lodge}
  - {name: receipt, issue: {title: 业主委员会备案回执, to: "{estate}业主委员会", text: "{estate}首次业主大会会议已通过管理规约和议事规则，选举产生业主委员会，现予备案。\n委员：{slate}", signed: "{enrol.unit}"}}
  - name: to_housing
    copy: {who: {role: department.clerk, at: district, units: [{code: "?住建|住房|建设局|建管|房管", name: 住建部门}]}, why: "{estate}业主委员会已备案"}
  - {name: done, end: {state: completed, text: 业主大会已成立，业主委员会已备案}}
  - name: setback
    ask:
      title: 街道研究下一步
      segment: 筹备
      does: 就未能召开或未获通过的会议，决定是否继续筹备
      who: *office
      within: [{n: 10, unit: workday}]
      basis: {text: 模板建议：10 个工作日, tag: D}
      answers:
        - {answer: again, label: 继续筹备, means: done, opinion: true, then: draft}
        - {answer: dissolve, label: 解散筹备组, means: refusal, opinion: true, danger: true}
  - {name: dissolved, end: {state: rejected, text: 业主大会未成立，筹备组已解散}}
  - {name: refused, end: {state: refused, text: 暂不符合成立业主大会的条件}}
