# 社区工作者招录: one round of a street, which the district conducts. The case holds numbers and dates; applications, marks and medical
# findings stay outside. Only those who are to be hired are named, in the order of their numbers.
format: 11
name: 社区工作者招录
summary: 街道报送需求，区级核岗、公告、考试、考察、公示后聘用，培训后到社区上岗。
duration: 发起至上岗约 3 至 4 个月，试用期不超过 6 个月
prepare: [缺员人数及所在社区, 现有人数和居民人数]
prefix: ZL
starts: [street.office]
title: "{batch}社区工作者招录"
concerned: places
above: {role: government.office, at: district}
pauses: admission.office
form:
  - {name: batch, title: 批次, type: text, most: 30, help: 如：某某街道2027年第一批}
  - {name: places, title: 用人的社区, type: units, level: community}
  - {name: wanted, title: 申请人数, type: number, most: 500}
  - {name: reason, title: 缺员情况, type: long, help: 各社区的居民人数、现有人数和需要的岗位}
  - {name: posts, title: 核定人数, type: number, at: approve, within: wanted}
  - {name: terms, title: 岗位、条件和考试办法, type: long, most: 1200, at: announce, help: 此项将公开。写明笔试和面试的权重、进入面试的比例、同分处理办法}
  - {name: apply, title: 报名办法, type: text, most: 200, at: announce, help: 此项将公开。填写报名网址和咨询电话}
  - {name: applicants, title: 报名人数, type: number, at: screen}
  - {name: admitted, title: 初审合格人数, type: number, at: screen, within: applicants}
  - {name: exam_day, title: 笔试日期, type: date, at: schedule, ahead: {n: 1, unit: day}}
  - {name: interview_day, title: 面试日期, type: date, at: recheck, within: exam_day, ahead: {n: 1, unit: day}}
  - {name: chosen, title: 拟聘用人数, type: number, at: propose, within: posts}
  - {name: list, title: 拟聘用人员, type: long, most: 1500, at: propose, help: 此项将公开。按准考证号顺序填写姓名和准考证号，请勿填写成绩、名次和身份证号}
  - {name: trial_end, title: 试用期满日期, type: date, at: contract, ahead: {n: 1, unit: day}, help: 按合同填写，试用期不超过 6 个月}
order:
  - name: approve
    ask:
      title: 区里核岗
      segment: 核岗
      does: 会同组织、民政、人社部门核定人数
      who: &office {role: admission.office, at: district}
      within: [{n: 10, unit: workday}]
      basis: {text: 配备标准以本区的规定为准，可参考每万名居民 18 人；10 个工作日为本区设定, tag: M}
      answers:
        - {answer: agree, label: 核定人数，准备公告, means: consent, said: 已核岗}
        - {answer: object, label: 无空缺，不招录, means: refusal, said: 不招录, opinion: true, danger: true, then: rejected}
  - {name: to_organisation, copy: {who: {role: organisation, at: district}, why: "{batch}核定招录 {posts} 人"}}
  - name: announce
    ask:
      title: 招录公告
      segment: 报名
      does: 拟定招录公告
      who: *office
      within: [{n: 5, unit: workday}]
      basis: &five {text: 本区设定：5 个工作日, tag: D}
      answers:
        - {answer: publish, label: 发布公告，开始报名, means: done, said: 已发布, when: [{of: posts, at_least: 1}]}
        - {answer: none, label: 无名额，不招录, means: refusal, said: 不招录, opinion: true, danger: true, when: [{of: posts, at_least: 1, not: true}], then: rejected}
  - name: call
    show:
      title: "{batch}社区工作者招录公告"
      signed: &signer 区委社会工作部
      text: "招录社区工作者 {posts} 人，公告期间接受报名。报名办法：{apply}。岗位、条件和考试办法：{terms}"
      for: {n: 7, unit: workday}
      basis: {text: 本区设定：公告不少于 7 个工作日, tag: D}
  - name: screen
    ask:
      title: 资格初审
      segment: 报名
      does: 审查报名材料，将结果告知本人
      who: *office
      within: [{n: 2, unit: workday}]
      basis: {text: 本区设定：2 个工作日, tag: D}
      answers: [{answer: submit, label: 已告知本人，开始接受申诉, means: done, said: 已初审}]
  - {name: appeal_time, wait: {title: 初审的申诉期届满, for: {n: 1, unit: workday}, basis: {text: 本区设定：申诉期 1 个工作日, tag: D}}}
  - name: appeals
    ask:
      title: 申诉处理
      segment: 报名
      does: 答复申诉，决定是否开考
      who: *office
      within: [{n: 2, unit: workday}]
      basis: {text: 本区设定：2 个工作日, tag: D}
      answers:
        - {answer: agree, label: 无申诉或均已答复，安排笔试, means: done, said: 开考, when: [{of: admitted, at_least: 1}]}
        - {answer: upheld, label: 申诉成立，更正初审结果, means: return, said: 申诉成立, opinion: true, then: screen}
        - {answer: again, label: 人数不足，重新公告, means: return, said: 重新公告, opinion: true, then: announce}
        - {answer: cancel, label: 人数不足，公告取消招录, means: refusal, said: 取消招录, opinion: true, danger: true, then: cancellation}
  - name: schedule
    ask:
      title: 安排笔试
      segment: 考试
      does: 确定笔试日期，发放准考证
      who: *office
      within: [{n: 5, unit: workday}]
      basis: *five
      answers: [{answer: submit, label: 确定日期，已通知考生, means: done, said: 已安排笔试}]
  - {name: until_exam, wait: {title: 笔试日期, until: exam_day, basis: &told {text: 本区设定：以通知考生的日期为准, tag: D}}}
  - name: exam
    ask:
      title: 笔试
      segment: 考试
      does: 组织笔试和阅卷，将成绩告知本人
      who: *office
      within: [{n: 10, unit: workday}]
      basis: &ten {text: 本区设定：10 个工作日, tag: D}
      answers:
        - {answer: done, label: 成绩已告知，进入资格复审, means: done, said: 笔试结束}
        - &nobody {answer: nobody, label: 无人合格，公告终止招录, means: refusal, said: 终止招录, opinion: true, danger: true, then: cancellation}
  - name: recheck
    ask:
      title: 资格复审
      segment: 考试
      does: 核对证件原件，确定面试的人选和日期
      who: *office
      within: [{n: 5, unit: workday}]
      basis: {text: 各地一般按 1 比 3 进入面试，以公告为准；5 个工作日为本区设定, tag: X}
      answers: [{answer: submit, label: 复审结束，已通知面试, means: done, said: 已复审}]
  - {name: until_interview, wait: {title: 面试日期, until: interview_day, basis: *told}}
  - name: interview
    ask:
      title: 面试和综合成绩
      segment: 考试
      does: 组织面试，按公告的权重计算综合成绩，告知本人
      who: *office
      within: [{n: 5, unit: workday}]
      basis: *five
      answers: [{answer: done, label: 成绩已告知，安排体检, means: done, said: 面试结束}, *nobody]
  - name: medical
    ask:
      title: 体检
      segment: 考察公示
      does: 组织体检，不合格的依次递补；请勿上传体检结果
      who: *office
      within: [{n: 10, unit: workday}]
      basis: *ten
      answers: [{answer: done, label: 体检结束，交街道考察, means: done, said: 体检结束}, *nobody]
  - name: vetting
    ask:
      title: 考察政审
      segment: 考察公示
      does: 按 1 比 1 考察体检合格人员
      who: {role: street.party, at: initiator}
      above: &head {role: street.head, at: initiator}
      within: [{n: 10, unit: workday}]
      basis: *ten
      answers:
        - {answer: done, label: 考察结束，报区级公示, means: done, said: 考察结束}
        - &refill {answer: refill, label: 有人不合格或者放弃，递补后体检, means: return, said: 递补, opinion: true, then: medical}
  - name: propose
    ask:
      title: 确定拟聘用人员
      segment: 考察公示
      does: 确定拟聘用的名单
      who: *office
      within: [{n: 5, unit: workday}]
      basis: *five
      answers: [{answer: publish, label: 公示名单 7 日, means: done, said: 已确定名单}]
  - {name: none_chosen, when: [{of: chosen, at_least: 1, not: true}], go: shortfall}
  - name: proposed
    show:
      title: "{batch}社区工作者拟聘用人员公示"
      signed: *signer
      text: "拟聘用 {chosen} 人。有异议的，请在公示期间向区委社会工作部反映。名单按准考证号排列：{list}"
      for: {n: 7, unit: day}
      basis: {text: 本区设定：公示 7 日, tag: D}
      objections: objections
  - name: objections
    ask:
      title: 异议核查
      segment: 考察公示
      does: 核查公示期间收到的反映
      who: *office
      within: [{n: 5, unit: workday}]
      basis: *five
      answers:
        - {answer: unfounded, label: 反映不属实，办理聘用, means: done, said: 异议不成立, opinion: true}
        - {<<: *refill, label: 反映属实，取消资格，递补后体检, said: 异议成立，递补, danger: true}
        - {answer: shorten, label: 反映属实，不递补，重新公示, means: return, said: 异议成立，不递补, opinion: true, danger: true, then: propose}
  - name: contract
    ask:
      title: 签订合同
      segment: 聘用
      does: 与拟聘用人员签订合同
      who: *office
      within: [{n: 10, unit: workday}]
      basis: {text: 本区设定：区聘、街管、社区用，10 个工作日内办理, tag: D}
      answers: [{answer: signed, label: 合同已签，交街道培训, means: done, said: 已聘用}]
  - {name: hired, phase: "已聘用，试用至{trial_end}"}
  - name: training
    ask:
      title: 培训上岗
      segment: 聘用
      does: 组织岗前培训，分配到社区，核定岗位等级
      who: &street {role: street.office, at: initiator}
      above: *head
      within: [{n: 10, unit: workday}]
      basis: *ten
      answers: [{answer: done, label: 已培训，通知社区到岗, means: done, said: 已上岗, opinion: true}]
  - {name: to_places, copy: {who: {role: community.director, at: communities}, why: "新招录的社区工作者到岗，试用至{trial_end}"}}
  - name: trial
    ask:
      title: 试用期考核
      segment: 聘用
      does: 在试用期满前听取社区的意见，作出考核
      who: *street
      above: *head
      due: trial_end
      basis: {text: 本区设定：试用期按合同，不超过 6 个月, tag: D}
      answers:
        - {answer: passed, label: 全部合格，办结, means: done, said: 全部合格}
        - {answer: failed, label: 有人不合格，另按合同处理，办结, means: done, said: 有人不合格，另按合同处理, opinion: true}
  - {name: done, end: {state: completed, text: "招录结束，试用期考核：{trial}"}}
  - name: shortfall
    ask:
      title: 无拟聘用人员
      segment: 考察公示
      does: 决定递补或终止招录
      who: *office
      within: [{n: 5, unit: workday}]
      basis: *five
      answers: [{<<: *refill, label: 依次递补，安排体检}, *nobody]
  - {name: cancellation, show: {title: "{batch}社区工作者招录终止公告", text: 因合格人数不足，本批招录终止。再次招录时另行公告。, signed: *signer}}
  - {name: cancelled, end: {state: rejected, text: 合格人数不足，招录终止}}
  - {name: rejected, end: {state: rejected, text: 区级未核定招录名额}}
