# 发展党员, by 中国共产党发展党员工作细则 as revised in 2026. It fixes the periods and both majorities, which are of all who may vote,
# not of those present. Only the candidate's name is published, in the display before he becomes a 发展对象.
# The waits count from the days that are entered, so a file that began on paper is entered with its true days and waits only for the rest.
format: 11
name: 发展党员
summary: 从入党申请到转正：谈话、培养一年、公示、政审预审、支部大会、党工委审批、预备期一年。
duration: 至少 2 年
prepare: [本人的入党申请书, 培养联系人和介绍人须已开通账号，并担任“正式党员”]
prefix: FZ
starts: [party.secretary]
title: "发展党员：{candidate}"
above: {role: street.head, at: streets}
retained: 模板建议：入党材料随党员档案长期保存
form:
  - {name: candidate, title: 入党申请人姓名, type: text, most: 30, help: 拟列为发展对象时，姓名将予以公示}
  - {name: card, title: 身份证号码, type: id, only: &staff [interview, activist, nominate, vetting, preview, admit, ratify, prolong, regular, ratify_full]}
  - {name: age, title: 登记时的周岁, type: number, least: 18, computed: {op: age, of: [card]}, help: 申请时须年满 18 周岁，补录的请核对。按身份证号码计算；号码保密，周岁不保密}
  - {name: applied_on, title: 申请日期, type: date, happened: by_today, help: 收到入党申请书的日期。此前已在线下办理的，表单中的日期均按档案填写}
  - {name: talk_by, title: 谈话的截止日期, type: date, computed: {op: after, of: [applied_on], period: {n: 1, unit: month, fixed: true}}}
  - {name: letter, title: 入党申请书, type: file, only: *staff}
  - {name: talked_on, title: 谈话日期, type: date, at: interview, within: applied_on, happened: by_today}
  - {name: activist_on, title: 确定为积极分子的日期, type: date, at: activist, within: applied_on, happened: by_today, help: 培养考察期自该日起算}
  - {name: half_ends, title: 培养满半年的日期, type: date, at: activist, computed: {op: after, of: [activist_on], period: {n: 6, unit: month, fixed: true}}}
  - {name: year_ends, title: 培养满一年的日期, type: date, at: activist, computed: {op: after, of: [activist_on], period: {n: 1, unit: year, fixed: true}}}
  - {name: nominated_on, title: 研究发展对象的日期, type: date, at: nominate, within: activist_on, happened: by_today}
  - {name: vetted, title: 政治审查的结论性材料, type: file, at: vetting, only: *staff, help: 包括按本区联审制度取得的执纪执法等部门的意见}
  - {name: trained, title: 集中培训的证明, type: file, at: vetting, help: 一般不少于 3 天或者 24 学时}
  - {name: admitted_on, title: 接收大会的日期, type: date, at: admit, within: nominated_on, happened: by_today}
  - {name: entitled, title: 应到会有表决权的正式党员数, type: number, least: 1, most: 1000, at: admit}
  - {name: attending, title: 其中到会的人数, type: number, within: entitled, at: admit}
  - {name: in_favour, title: 赞成接收的人数, type: number, within: entitled, at: admit, help: 包括不能到会、会前正式提出书面赞成意见的党员}
  - {name: probation_ends, title: 一年预备期满的日期, type: date, at: admit, computed: {op: after, of: [admitted_on], period: {n: 1, unit: year, fixed: true}}}
  - {name: ratified_on, title: 党工委审批的日期, type: date, at: ratify, within: admitted_on, happened: by_today}
  - {name: prolonged_on, title: 告知延长预备期的日期, type: date, at: prolong, within: probation_ends, happened: by_today}
  - {name: prolonged_ends, title: 延长的预备期满的日期, type: date, at: prolong, computed: {op: after, of: [prolonged_on], period: {n: 6, unit: month, fixed: true}}}
  - {name: regular_on, title: 转正大会的日期, type: date, at: regular, within: probation_ends, happened: by_today}
  - {name: motion, title: 表决的决议, type: choice, at: regular, choices: [{title: 转为正式党员}, {title: 延长预备期}, {title: 取消预备党员资格}], help: 预备期只能延长一次。已延长的，只能转正或取消资格}
  - {name: entitled_full, title: 转正大会应到会有表决权的正式党员数, type: number, least: 1, most: 1000, at: regular}
  - {name: attending_full, title: 转正大会到会的人数, type: number, within: entitled_full, at: regular}
  - {name: in_favour_full, title: 赞成这项决议的人数, type: number, within: entitled_full, at: regular, help: 包括会前正式提出书面赞成意见的党员}
clocks:
  - name: meeting
    title: 提交支部大会讨论的时限
    within: [{n: 1, unit: month, fixed: true}]
    basis: {text: 发展党员工作细则（2026年修订）第十九条：预审合格后 1 个月内提交支部大会讨论, tag: T}
order:
  - {name: as_applicant, enter: {register: 发展党员台账, fields: [candidate, applied_on], state: 入党申请人, otherwise: 已终止, readers: case, key: case}}
  - name: interview
    ask:
      title: 派人谈话
      segment: 申请
      does: 同申请人谈话，上传谈话记录
      who: &secretary {role: party.secretary, at: initiator}
      due: talk_by
      basis: {text: 发展党员工作细则（2026年修订）第七条：收到入党申请书后 1 个月内派人谈话, tag: T}
      answers: [{answer: done, label: 已谈话, means: done, attachment: true}]
  - name: activist
    ask:
      title: 确定积极分子
      segment: 培养
      does: 经推荐和支委会研究，指定一至两名培养联系人
      who: *secretary
      undated: 条件成熟时研究
      basis: {text: 发展党员工作细则（2026年修订）第八条、第九条：支委会研究决定，报上级党委备案，指定一至两名正式党员作培养联系人, tag: T}
      answers:
        - {answer: chosen, label: 确定为积极分子，指定联系人, means: done, said: 确定为积极分子, names: {as: mentors, role: own.community.正式党员, people: 2, title: 培养联系人}}
        - &drop {answer: drop, label: 不再培养, means: refusal, opinion: true, danger: true, skips_form: true, then: dropped}
  - {name: as_activist, enter: {register: 发展党员台账, fields: [candidate, talked_on, activist_on], state: 入党积极分子, otherwise: 已终止, readers: case, key: case}}
  - {name: activist_filed, copy: {who: &committee {role: street.party, at: streets}, why: 入党积极分子备案}}
  - {name: first_half, wait: {title: 培养满半年, until: half_ends, basis: &year {text: 发展党员工作细则（2026年修订）第十一条、第十三条：培养教育和考察一年以上，每半年考察一次, tag: T}}}
  - name: first_report
    ask:
      title: 半年考察
      segment: 培养
      does: 向支部报告培养考察的情况
      who: &mentors {at: mentors}
      sign: collect
      within: &ten [{n: 10, unit: workday}]
      basis: &suggested {text: 模板建议：10 个工作日, tag: D}
      answers: &report [{answer: report, label: 提交考察意见, means: done, said: 已考察, opinion: true}]
  - {name: full_year, wait: {title: 培养满一年, until: year_ends, basis: *year}}
  - {name: second_half, when: [{of: nominate, is: [longer]}], wait: {title: 再培养半年, for: {n: 6, unit: month, fixed: true}, basis: *year}}
  - name: second_report
    ask: {title: 期满考察, segment: 培养, does: 提出能否列为发展对象的意见, who: *mentors, sign: collect, within: *ten, basis: *suggested, answers: *report}
  - name: nominate
    ask:
      title: 研究发展对象人选
      segment: 考察
      does: 听取意见，经支委会讨论，提出发展对象人选和两名入党介绍人
      who: *secretary
      within: &month [{n: 1, unit: month}]
      basis: &monthly {text: 模板建议：1 个月, tag: D}
      answers:
        - {answer: chosen, label: 拟列为发展对象，确定两名介绍人, means: done, said: 拟列为发展对象, names: {as: sponsors, role: own.community.正式党员, least: 2, people: 2, title: 入党介绍人}}
        - {answer: longer, label: 继续培养半年, means: done, opinion: true, skips_form: true, then: second_half}
        - *drop
  - name: nominated_early
    when: [{of: nominated_on, before: {n: 1, unit: day, of: year_ends}}]
    copy: {who: *committee, why: "培养考察不满一年即研究发展对象，不符合《发展党员工作细则》第十三条，请核查。研究日期：{nominated_on}；满一年的日期：{year_ends}"}
  - name: target_filed
    ask:
      title: 党工委审查人选
      segment: 考察
      does: 审查发展对象人选，核对介绍人是否为两名正式党员
      who: *committee
      within: *ten
      basis: {text: 发展党员工作细则（2026年修订）第十三条：报上级党委同意后公示；10 个工作日为模板建议, tag: T}
      answers:
        - {answer: agree, label: 同意，予以公示, means: consent}
        - {answer: shown, label: 同意，补录前已公示，上传公示材料, means: consent, said: 同意，补录前已公示, attachment: true, when: [{of: nominated_on, before: {n: 1, unit: day}, fixed: true}], then: as_target}
        - {answer: object, label: 请支部重新研究, means: return, said: 重新研究, opinion: true, danger: true, then: nominate}
  - name: target_shown
    show:
      title: 发展对象公示
      signed: "{case.host}"
      text: "经支委会研究并报街道党工委同意，拟将{candidate}列为发展对象。如有异议，请在公示期内提出。"
      for: {n: 5, unit: workday, fixed: true}
      basis: {text: 发展党员工作细则（2026年修订）第十三条：在单位或居住地公示不少于 5 个工作日；流动人员在流出地和流入地同时公示, tag: T}
      hearing: {who: *committee, then: nominate, refuses: rejected}
  - {name: as_target, enter: {register: 发展党员台账, fields: [candidate, nominated_on], state: 发展对象, otherwise: 已终止, readers: case, key: case}}
  - name: vetting
    ask:
      title: 政审和培训
      segment: 考察
      does: 完成政治审查（含区级联审）和集中培训，经支委会审查
      who: *secretary
      undated: 以函调和培训安排为准
      basis: {text: 发展党员工作细则（2026年修订）第十六条、第十七条：区委组织部门与执纪执法等部门联审；未经政治审查或审查不合格的，不能发展入党, tag: T}
      answers: [{answer: submit, label: 合格，报党工委预审, means: done, said: 报预审}, *drop]
  - name: preview
    ask:
      title: 党工委预审
      segment: 接收
      does: 预审，合格的发放入党志愿书
      who: *committee
      within: *month
      basis: *monthly
      answers:
        - {answer: agree, label: 预审合格, means: consent, clocks: [{do: start, clock: meeting}]}
        - {answer: more, label: 请支部补充材料, means: return, said: 补充材料, opinion: true, then: vetting}
        - {answer: object, label: 预审不合格, means: refusal, opinion: true, danger: true, then: rejected}
  - name: sponsor
    ask:
      title: 介绍人意见
      segment: 接收
      does: 指导填写入党志愿书，写明本人意见
      who: {at: sponsors}
      sign: collect
      within: [{n: 5, unit: workday}]
      basis: {text: 模板建议：5 个工作日, tag: D}
      answers: [{answer: report, label: 提交意见, means: done, said: 已提交意见, opinion: true}]
  - name: admit
    ask:
      title: 接收预备党员的大会
      segment: 接收
      does: 召开支部大会，无记名投票，登记人数并上传决议
      who: *secretary
      on: meeting
      basis: {text: 发展党员工作细则（2026年修订）第十九条、第二十条：预审合格后 1 个月内开会；到会和赞成人数均须超过应到会有表决权人数的半数, tag: T}
      answers: &count [{answer: submit, label: 登记人数，由系统判定结果, means: done, said: 已登记, attachment: true}]
  - {name: few_attending, when: [{of: attending, share: &over_half {num: 1, den: 2, strict: true, of: entitled}, not: true, fixed: true}], go: admit}
  - {name: discussed, clock: {do: stop, clock: meeting}}
  - {name: few_in_favour, when: [{of: in_favour, share: *over_half, not: true, fixed: true}], go: defeated}
  - name: ratify
    ask:
      title: 党工委审批接收
      segment: 接收
      does: 派人谈话，集体讨论后登记审批结果
      who: *committee
      within: &quarter [{n: 3, unit: month, fixed: true}]
      basis: {text: 发展党员工作细则（2026年修订）第二十五条：党委在 3 个月内审批；特殊情况可以延长，但不超过 6 个月, tag: T}
      answers:
        - {answer: agree, label: 批准为预备党员, means: consent, said: 已批准, attachment: true}
        - {answer: object, label: 不批准, means: refusal, opinion: true, danger: true, then: rejected}
  - {name: reply, issue: {title: 关于接收预备党员的批复, means: consent, to: "{case.host}党组织", text: "经{ratified_on}讨论，批准{candidate}为中共预备党员。预备期一年，自{admitted_on}起，至{probation_ends}止。", signed: "{ratify.unit}党工委"}}
  - {name: as_probationer, enter: {register: 发展党员台账, fields: [candidate, admitted_on, probation_ends], state: 预备党员, otherwise: 已终止, readers: case, key: case}}
  - {name: to_organisation, copy: {who: {role: organisation, at: district}, why: 接收预备党员备案}}
  - {name: running, phase: "已接收为预备党员，预备期至{probation_ends}"}
  - name: oath
    ask: {title: 入党宣誓, segment: 预备期, does: 编入党小组，组织入党宣誓, who: *secretary, within: *month, basis: {text: 发展党员工作细则（2026年修订）第二十九条：一般在批复后 1 个月内宣誓, tag: T}, answers: [{answer: done, label: 已宣誓, means: done}]}
  - {name: probation, wait: {title: 预备期满, until: probation_ends, basis: {text: 发展党员工作细则（2026年修订）第三十一条：预备期一年，从支部大会通过之日算起, tag: T}}}
  - name: prolong
    when: &extended [{of: ratify_full, is: [extend]}]
    ask: {title: 告知延长预备期, segment: 转正, does: 同本人谈话；预备期只能延长一次, who: *secretary, within: *ten, basis: *suggested, answers: [{answer: done, label: 已谈话, means: done}]}
  - {name: prolonged, when: *extended, wait: {title: 延长的预备期满, until: prolonged_ends, basis: {text: 发展党员工作细则（2026年修订）第三十一条：可以延长一次，不少于半年，不超过一年, tag: T}}}
  - name: regular
    ask:
      title: 讨论转正的大会
      segment: 转正
      does: 收到转正申请后召开支部大会，登记人数并上传决议
      who: *secretary
      within: *month
      basis: {text: 发展党员工作细则（2026年修订）第三十一条、第三十二条：预备期满后及时讨论，人数要求与接收时相同；1 个月为模板建议, tag: T}
      answers: *count
  - {name: few_attending_full, when: [{of: attending_full, share: &over_half_full {num: 1, den: 2, strict: true, of: entitled_full}, not: true, fixed: true}], go: regular}
  - {name: few_in_favour_full, when: [{of: in_favour_full, share: *over_half_full, not: true, fixed: true}], go: regular}
  - name: prolonged_twice
    when: [{of: motion, is: [延长预备期]}, {of: prolong, is: [done]}]
    ask:
      title: 不能再延长预备期
      segment: 转正
      does: 预备期只能延长一次，请重新讨论转正或者取消资格
      who: *secretary
      within: *ten
      basis: {text: 发展党员工作细则（2026年修订）第三十一条：预备期只能延长一次；10 个工作日为模板建议, tag: T}
      answers: [{answer: again, label: 重新讨论, means: return, then: regular}]
  - name: regular_early
    when: [{of: prolong, is: [done]}, {of: regular_on, before: {n: 1, unit: day, of: prolonged_ends}}]
    copy: {who: *committee, why: 转正大会的日期早于延长的预备期满的日期，请按发展党员工作细则第三十一条核查}
  - name: ratify_full
    ask:
      title: 党工委审批转正
      segment: 转正
      does: 审批支部大会的决议；预备期只能延长一次，再次决议延长的，请支部重新讨论
      who: *committee
      within: *quarter
      basis: {text: 发展党员工作细则（2026年修订）第三十三条：党委在 3 个月内审批, tag: T}
      answers:
        - {answer: agree, label: 批准转正, means: consent, when: [{of: motion, is: [转为正式党员]}]}
        - {answer: extend, label: 批准延长预备期, means: done, when: [{of: motion, is: [延长预备期]}], then: prolong}
        - {answer: cancel, label: 批准取消资格, means: refusal, opinion: true, danger: true, when: [{of: motion, is: [取消预备党员资格]}], then: cancelled}
        - {answer: again, label: 请支部重新讨论, means: return, said: 重新讨论, opinion: true, then: regular}
  - {name: full_reply, issue: {title: 关于预备党员转正的批复, means: consent, to: "{case.host}党组织", text: "经讨论，批准{candidate}转为中共正式党员。请同本人谈话，在党员大会上宣布，并将入党材料归档。", signed: "{ratify_full.unit}党工委"}}
  - {name: as_member, enter: {register: 发展党员台账, fields: [candidate, regular_on], state: 正式党员, readers: case, key: case}}
  - {name: done, end: {state: completed, text: 已转为正式党员}}
  - {name: cancelled, end: {state: rejected, text: 已取消预备党员资格}}
  - {name: defeated, end: {state: rejected, text: 赞成人数未超过应到会有表决权人数的半数}}
  - {name: rejected, end: {state: rejected, text: 党工委未批准}}
  - {name: dropped, end: {state: withdrawn, text: 支部不再培养}}
  - name: departed
    ask:
      title: 登记转出或去世
      segment: 预备期
      does: 预备党员转出组织关系或去世的，登记后本办件办结
      anytime: true
      who: *secretary
      also: [*committee]
      undated: 获知后随时登记
      basis: {text: 模板建议：无需等待预备期满, tag: D}
      answers:
        - {answer: moved, label: 组织关系已转出, means: done, opinion: true, danger: true}
        - {answer: died, label: 已去世, means: done, opinion: true, danger: true}
  - {name: departed_copy, copy: {who: {role: organisation, at: district}, why: "预备党员{departed}"}}
  - {name: as_departed, enter: {register: 发展党员台账, fields: [candidate], state: 已转出或去世, readers: case, key: case}}
  - {name: left, end: {state: completed, text: "预备期内{departed}"}}
