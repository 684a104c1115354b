# 协商议事 (四民工作法): residents raise a matter, talk it over, see it done and judge it. The law fixes the Party organisation's study, the
# notice and the majorities of a meeting, and 15 days of display. All other periods are defaults.
format: 6
name: 协商议事
summary: 民事民提、民事民议、民事民办、民事民评：居民提出议题，社区组织协商，公开后实施，完成后由居民评议。
duration: 议定并公开约 1 个月，须会议表决的另需 10 日以上；实施时间以计划为准
prepare: [拟协商的事项及建议]
prefix: YS
starts: [community.director, party.secretary, grid.worker]
public: true
title: "{matter}"
concerned: community
above: {role: street.office, at: streets}
pauses: street.office
form:
  - {name: matter, title: 事项名称, type: text, most: 40, help: 如：小广场增设座椅。列入议题后将公开，请勿填写姓名和门牌号}
  - {name: proposal, title: 情况和建议, type: long, most: 500}
  - {name: community, title: 所在社区, type: unit, level: community}
  - name: source
    title: 提出方
    type: choice
    choices: [{title: 居民}, {title: 居民联名}, {title: 居民小组}, {title: 网格}, {title: 驻区单位}, {title: 社区党组织、居委会}]
  - {name: phone, title: 联系电话, type: phone, optional: true, only: [screen, prepare, talk, convene, count, plan, carry], help: 用于邀请您参加协商，仅社区书记、主任和监督委员会可查看}
  - {name: manner, title: 协商形式, type: choice, at: prepare, choices: [{title: 议事会}, {title: 听证会}, {title: 恳谈会}, {title: 居民小组协商会}]}
  - {name: parties, title: 参加协商的各方, type: text, most: 200, at: prepare, help: 此项将公开。如：3 号楼居民、物业、街道城管办}
  - {name: talk_day, title: 协商日期, type: date, at: prepare, ahead: {n: 3, unit: day}, help: 本区设定：提前 3 日通知}
  - {name: talk_place, title: 协商的钟点和地点, type: text, at: prepare}
  - {name: invited, title: 协商应到人数, type: number, at: talk}
  - {name: came, title: 协商实到人数, type: number, at: talk, within: invited}
  - {name: scheme, title: 项目内容, type: long, most: 1000, at: talk, help: 填写商定的方案，此项将公开；未商定的，写明分歧或会议未能召开的原因}
  - {name: body, title: 表决会议, type: choice, at: convene, choices: [{title: 居民代表会议}, {title: 居民会议}], help: 居民代表会议须有居民会议的授权}
  - name: vote_day
    title: 表决日期
    type: date
    at: convene
    ahead: {n: 10, unit: day, fixed: true}
    help: 城市居民委员会组织法第二十六条：居民会议提前 10 日通知；居民代表会议照此办理
  - {name: vote_place, title: 表决的钟点和地点, type: text, at: convene}
  - {name: members, title: 表决应到人数, type: number, at: count, help: 居民会议：全体十八周岁以上的居民，或者户的代表；居民代表会议：居委会成员和居民代表}
  - {name: present, title: 表决实到人数, type: number, at: count, within: members}
  - {name: ayes, title: 赞成人数, type: number, at: count, within: present, help: 因人数不足未表决的，填写 0}
  - {name: owner, title: 负责人, type: text, at: plan, help: 填写负责的单位和岗位}
  - {name: finish, title: 计划完成日期, type: date, at: plan, ahead: {n: 1, unit: day}}
  - {name: outcome, title: 落实情况, type: long, most: 1000, at: carry, help: 此项将公开。请写明进展和支出金额；无法继续实施的，写明原因}
order:
  - name: screen
    ask:
      title: 议题审定
      segment: 民提
      does: 会同居委会审定议题，合并重复议题
      who: &secretary {role: party.secretary, at: communities}
      within: [{n: 5, unit: workday}]
      basis: {text: 本区设定：5 个工作日。涉及居民切身利益的事项应当组织协商，见城市居民委员会组织法（2025年修订）第三十二条, tag: D}
      answers:
        - {answer: accept, label: 列入议题，交居委会组织协商, means: done, said: 列入议题}
        - {answer: up, label: 属于政府职责或跨社区事项，转街道, means: done, said: 转街道, opinion: true, told: true, then: street}
        - {answer: refuse, label: 不列入，告知理由, means: refusal, said: 不列入, opinion: true, danger: true, told: true, then: refused}
  - name: prepare
    ask:
      title: 协商准备
      segment: 民议
      does: 确定参加各方和协商日期，送达材料
      who: &director {role: community.director, at: communities}
      within: [{n: 5, unit: workday}]
      basis: &five {text: 本区设定：5 个工作日, tag: D}
      answers: [{answer: publish, label: 公开议题，发出协商通知, means: done, said: 已通知}]
  - name: invitation
    show: {title: "协商通知：{matter}", text: "定于{talk_day}召开{manner}，协商{matter}。时间和地点：{talk_place}。请{parties}参加。"}
  - {name: until_talk, wait: {title: 协商日期, until: talk_day, basis: {text: 本区设定：提前 3 日通知, tag: D}}}
  - name: talk
    ask:
      title: 协商会
      segment: 民议
      does: 主持协商，上传签到表和会议记录
      who: *director
      within: [{n: 3, unit: workday}]
      basis: {text: 本区设定：过半数到会方可议定，会后 3 个工作日内登记, tag: D}
      answers: [{answer: submit, label: 登记协商情况，交党组织研究, means: done, said: 已登记, attachment: true}]
  - name: study
    ask:
      title: 党组织研究
      segment: 民议
      does: 研究协商结果；到会未过半数的不得议定
      who: *secretary
      within: [{n: 5, unit: workday}]
      basis: {text: 城市居民委员会组织法（2025年修订）第三十条：须由会议决定的重要事项先经社区党组织研究讨论；期限为本区设定, tag: D}
      answers:
        - {answer: agreed, label: 已达成一致，公开 15 日, means: done, said: 协商确定, when: &enough [{of: came, share: {num: 1, den: 2, strict: true, of: invited}}], then: agreement}
        - {answer: vote, label: 涉及全体居民或者仍有分歧，提交会议表决, means: done, said: 提交表决, opinion: true, when: *enough}
        - &again {answer: again, label: 再次协商, means: return, said: 再次协商, opinion: true, told: true, then: prepare}
        - &drop {answer: drop, label: 不再协商，告知理由, means: refusal, said: 不再协商, opinion: true, danger: true, told: true, then: dropped}
  - name: convene
    ask:
      title: 召集会议
      segment: 民议
      does: 确定表决的会议形式和日期
      who: *director
      within: [{n: 5, unit: workday}]
      basis: *five
      answers: [{answer: publish, label: 发出会议通知, means: done, said: 已通知}]
  - name: summons
    show: {title: "{body}通知：{matter}", text: "定于{vote_day}召开{body}。时间和地点：{vote_place}。提请表决的方案：{scheme}"}
  - name: until_vote
    wait: {title: 表决日期, until: vote_day, basis: {text: 城市居民委员会组织法（2025年修订）第二十六条：居民会议提前 10 日通知；其他会议照此办理, tag: T}}
  - name: count
    ask:
      title: 会议表决
      segment: 民议
      does: 核对到会人数和票数，上传签到表和计票单
      who: &witness {role: vote.witness, at: communities}
      undated: 计票后随即登记
      basis:
        text: 城市居民委员会组织法（2025年修订）第二十七条、第二十九条：居民会议过半数参加，居民代表会议三分之二以上参加，决定经到会的过半数通过
        tag: T
      answers: [{answer: submit, label: 登记人数，由系统判定是否通过, means: done, said: 已登记, attachment: true}]
  - name: few_residents
    when: [{of: body, is: [居民会议]}, {of: present, share: {num: 1, den: 2, strict: true, of: members}, not: true, fixed: true}]
    go: inquorate
  - name: few_delegates
    when: [{of: body, is: [居民代表会议]}, {of: present, share: {num: 2, den: 3, of: members}, not: true, fixed: true}]
    go: inquorate
  - {name: few_ayes, when: [{of: ayes, share: {num: 1, den: 2, strict: true, of: present}, not: true, fixed: true}], go: defeat}
  - name: resolution
    show:
      title: "{body}决定：{matter}"
      text: "{vote_day}的{body}应到 {members} 人，实到 {present} 人，{ayes} 人赞成，方案通过。有异议的，请在公开期间向居委会或者居务监督委员会提出。方案：{scheme}"
      for: &fifteen {n: 15, unit: day, fixed: true}
      basis: &open {text: 城市居民委员会组织法（2025年修订）第三十四条：居务公开不少于 15 日, tag: T}
      objections: objections
  - name: agreement
    when: [{of: study, is: [agreed]}]
    show:
      title: "协商结果：{matter}"
      text: "{talk_day}的{manner}应到 {invited} 人，实到 {came} 人，达成一致。有异议的，请在公开期间向居委会或者居务监督委员会提出。方案：{scheme}"
      for: *fifteen
      basis: *open
      objections: objections
  - name: objections
    ask:
      title: 异议处理
      segment: 民议
      does: 答复公开期间收到的异议
      who: *director
      within: [{n: 5, unit: workday}]
      basis: *five
      answers:
        - {answer: answered, label: 异议不成立，已答复，开始实施, means: done, said: 异议已答复, opinion: true}
        - {answer: upheld, label: 异议成立，重新协商, means: return, said: 异议成立, opinion: true, told: true, then: prepare}
        - {answer: up, label: 异议涉及合法性，报街道审查, means: done, said: 报街道审查, opinion: true, then: legality}
  - {name: decided, unapproved: 方案由居民协商或会议表决议定，不属于审批, phase: 方案已议定并公开}
  - name: plan
    ask:
      title: 实施计划
      segment: 民办
      does: 确定负责人和完成日期
      who: *director
      within: [{n: 5, unit: workday}]
      basis: *five
      answers: [{answer: submit, label: 按计划实施，记入项目清单, means: done, said: 已定计划}]
  - {name: listed, enter: {register: 项目清单, fields: &row [matter, community, scheme, owner, finish], state: 实施中}}
  - name: carry
    ask:
      title: 组织实施
      segment: 民办
      does: 组织实施或监督落实
      who: *director
      due: finish
      basis: {text: 城市居民委员会组织法（2025年修订）第三十二条：协商确定的事项应当及时组织实施或者监督落实, tag: T}
      answers:
        - {answer: done, label: 已完成，请居民评议, means: done, said: 已完成}
        - {answer: slip, label: 无法按期完成，调整日期, means: done, said: 改期, opinion: true, told: true, then: slipped}
        - {answer: stop, label: 无法继续实施，向居民公开原因, means: done, said: 终止实施, opinion: true, danger: true, told: true, then: given_up}
  - name: judge
    ask:
      title: 居民评议
      segment: 民评
      does: 组织居民评议，上传评议汇总表
      who: *witness
      within: [{n: 30, unit: day}]
      basis: {text: 本区设定：完成后 30 日内评议, tag: D}
      answers:
        - {answer: satisfied, label: 居民满意，公开落实情况, means: done, said: 满意, attachment: true}
        - {answer: fair, label: 居民基本满意，公开落实情况, means: done, said: 基本满意, attachment: true}
        - {answer: dissatisfied, label: 居民不满意，交居委会整改, means: return, said: 不满意, opinion: true, attachment: true, danger: true, then: plan}
  - {name: struck, enter: {register: 项目清单, fields: *row, state: 已销号}}
  - {name: account, show: {title: "落实情况：{matter}", text: "居民评议：{judge}。落实情况：{outcome}", for: *fifteen, basis: *open}}
  - name: archive
    ask:
      title: 归档
      segment: 民评
      does: 将通知、签到表、记录和评议表归入居务档案
      who: *director
      within: [{n: 10, unit: day}]
      basis: {text: 本区设定：10 日。居务档案见城市居民委员会组织法（2025年修订）第三十九条, tag: D}
      answers: [{answer: filed, label: 已归档，办结, means: done, said: 已归档}]
  - {name: done, end: {state: completed, text: "已落实并公开，居民评议：{judge}"}}
  - name: inquorate
    ask:
      title: 到会人数不足
      segment: 民议
      does: 另行召集会议（到会人数不足，不得作出决定）
      who: *director
      within: [{n: 5, unit: workday}]
      basis: *five
      answers: [{answer: convene, label: 另定日期，重新召集, means: done, said: 重新召集, then: convene}, *again, *drop]
  - name: defeat
    show:
      title: "{body}表决结果：{matter}"
      text: "{vote_day}的{body}应到 {members} 人，实到 {present} 人，{ayes} 人赞成，未超过到会人数的一半，方案未通过。"
      for: *fifteen
      basis: *open
  - name: defeated
    ask:
      title: 表决未通过
      segment: 民议
      does: 决定是否修改方案后重新协商
      who: *director
      within: [{n: 5, unit: workday}]
      basis: *five
      answers: [*again, *drop]
  - name: legality
    ask:
      title: 街道审查
      segment: 民议
      does: 审查决定是否违法、违背公序良俗或者侵犯居民权利
      who: &street {role: street.office, at: streets}
      above: &head {role: street.head, at: streets}
      within: [{n: 10, unit: workday}]
      basis: {text: 城市居民委员会组织法（2025年修订）第三十一条：会议的决定违法的，由区政府或者街道责令改正；协商结果照此办理，期限为本区设定, tag: D}
      answers:
        - {answer: lawful, label: 审查无问题，可以实施, means: done, said: 可以实施, opinion: true, then: decided}
        - {answer: correct, label: 责令改正，重新协商, means: return, said: 责令改正, opinion: true, danger: true, told: true, then: prepare}
  - name: street
    ask:
      title: 街道答复
      segment: 民提
      does: 答复承办单位或跨社区协商的组织方式
      who: *street
      above: *head
      within: [{n: 5, unit: workday}]
      basis: *five
      answers:
        - {answer: taken, label: 由街道另行办理，答复居民, means: done, said: 街道另行办理, opinion: true, told: true}
        - {answer: local, label: 属于社区事务，交回社区协商, means: done, said: 交回社区, opinion: true, then: prepare}
  - {name: handed, unapproved: 转交街道的议题不再审批, end: {state: completed, text: 不在社区协商，已由街道答复并另行办理}}
  - {name: slipped, copy: {who: *street, why: "{matter}无法在{finish}前完成，社区将调整日期"}}
  - {name: replan, go: plan}
  - {name: given_up, enter: {register: 项目清单, fields: *row, state: 已终止}}
  - {name: reasons, show: {title: "终止实施：{matter}", text: "本事项不再实施。情况和原因：{outcome}", for: *fifteen, basis: *open}}
  - {name: stopped, end: {state: rejected, text: 未能完成，原因已向居民公开}}
  - {name: dropped, end: {state: rejected, text: 未能议定，不再协商}}
  - {name: refused, end: {state: refused, text: 未列入议题，补充情况后可重新提出}}
