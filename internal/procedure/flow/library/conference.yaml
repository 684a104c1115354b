# 联席会议: one meeting that a street calls, from the topics to the last task. Members without an account are asked and answered for by
# the street. The quorum and the periods are defaults.
format: 11
name: 联席会议
summary: 街道召集部门、社区和驻区单位共商议题，会签纪要，分解任务，完成后公开结果。
duration: 发起至纪要会签约 1 个月；任务期限以纪要为准
prepare: [会议的主题, 参加的部门、社区和其他单位]
prefix: LX
starts: [street.party, street.office]
title: "{sort}：{theme}"
concerned: places
above: {role: street.head, at: initiator}
pauses: street.party
form:
  - {name: theme, title: 会议主题, type: text, most: 50}
  - {name: sort, title: 会议类型, type: choice, choices: [{title: 区域党建联席会议}, {title: 居民区联席会议}, {title: 物业联席会议}, {title: 结对支部联席会议}]}
  - {name: places, title: 参加的社区, type: units, level: community}
  - {name: departments, title: 参加的部门, type: units, level: department, most: 30}
  - {name: others, title: 其他成员单位, type: long, optional: true, help: 驻区单位、物业、业委会等，由街道另行征集议题和通知}
  - {name: agenda, title: 议题, type: long, most: 1000, at: settle}
  - {name: day, title: 开会日期, type: date, at: settle, ahead: {n: 3, unit: workday}, help: 本区设定：提前 3 个工作日通知}
  - {name: place, title: 开会的钟点和地点, type: text, at: settle}
  - {name: members, title: 应到单位数, type: number, at: meeting}
  - {name: present, title: 实到单位数, type: number, at: meeting, within: members}
  - {name: tasks, title: 任务分解, type: long, at: minutes, help: 逐项写明承办单位和任务内容；驻区单位等的任务由街道跟踪}
  - {name: finish, title: 计划完成日期, type: date, at: minutes, within: day}
  - {name: for_departments, title: 有部门承办的任务, type: "yes", at: minutes}
  - {name: doing_departments, title: 承办的部门, type: units, level: department, most: 30, at: minutes, when: [{of: for_departments, is: ["yes"]}]}
  - {name: for_places, title: 有社区承办的任务, type: "yes", at: minutes, help: 社区工作清单以外的事项，须先办理准入}
  - {name: doing_places, title: 承办的社区, type: units, level: community, at: minutes, when: [{of: for_places, is: ["yes"]}]}
  - {name: outcome, title: 落实情况, type: long, most: 1500, at: account, help: 此项将公开。请逐项写明完成情况，未完成的写明原因}
order:
  - name: gather
    side:
      - do:
          - name: place_topics
            ask: &topics
              title: 社区提议题
              segment: 议题
              does: 提出拟提交会议商议的议题
              who: {role: party.secretary, at: communities}
              sign: collect
              within: [{n: 10, unit: day}]
              basis: {text: 本区设定：会前征集议题 10 日, tag: D}
              answers:
                - {answer: propose, label: 提出议题, means: done, said: 有议题, opinion: true}
                - {answer: none, label: 无议题, means: done, said: 无议题}
              silence: next
      - do:
          - name: ask_departments
            each:
              of: departments
              do:
                - name: department_topics
                  ask: {<<: *topics, title: 部门提议题, who: &department {role: department.clerk, at: unit}, sign: ""}
  - name: settle
    ask:
      title: 审定议题
      segment: 议题
      does: 审定议题，确定会议日期
      who: &head {role: street.head, at: initiator}
      above: &organisation {role: organisation, at: district}
      within: [{n: 3, unit: workday}]
      basis: &three {text: 本区设定：3 个工作日, tag: D}
      answers:
        - {answer: agree, label: 确定议题，通知成员单位, means: consent, said: 已通知}
        - &cancel {answer: cancel, label: 取消本次会议, means: refusal, said: 取消会议, opinion: true, danger: true, then: cancelled}
  - {name: call_places, copy: {who: {role: party.secretary, at: communities}, why: &call "请于{day}参加{sort}。时间和地点：{place}"}}
  - {name: call_departments, each: {of: departments, do: [{name: call_department, copy: {who: *department, why: *call}}]}}
  - {name: until_meeting, wait: {title: 会议日期, until: day, basis: {text: 本区设定：提前 3 个工作日通知, tag: D}}}
  - name: meeting
    ask:
      title: 会议签到
      segment: 会议
      does: 登记到会的单位，上传签到表
      who: &party {role: street.party, at: initiator}
      within: [{n: 1, unit: workday}]
      basis: {text: 本区设定：成员单位过半数到会方可议事，1 个工作日内登记, tag: D}
      answers: [{answer: submit, label: 登记到会数，过半数后起草纪要, means: done, said: 已登记, attachment: true}]
  - {name: few, when: [{of: present, share: {num: 1, den: 2, strict: true, of: members}, not: true}], go: inquorate}
  - name: minutes
    ask:
      title: 起草纪要
      segment: 会议
      does: 起草纪要，分解任务
      who: *party
      within: [{n: 3, unit: workday}]
      basis: *three
      answers: [{answer: submit, label: 上传纪要，送成员单位会签, means: done, said: 已送会签, attachment: true}]
  - name: places_sign
    ask: &sign
      title: 社区会签
      segment: 会议
      does: 核对纪要和本单位的任务
      who: {role: party.secretary, at: communities}
      sign: all
      within: [{n: 3, unit: workday}]
      basis: *three
      answers:
        - {answer: agree, label: 同意纪要, means: consent, said: 同意}
        - {answer: object, label: 与会上议定的不符，请街道修改, means: return, said: 要求修改, opinion: true, danger: true, then: minutes}
  - name: departments_sign
    each: {of: departments, do: [{name: department_signs, ask: {<<: *sign, title: 部门会签, who: *department, sign: ""}}]}
  - {name: agreed, phase: "纪要已会签，任务在{finish}前完成"}
  - name: reports # the account is written when all have reported, or at the cut-off
    side:
      - do:
          - name: work
            side:
              - do:
                  - name: departments_work
                    when: [{of: for_departments, is: ["yes"]}]
                    each:
                      of: doing_departments
                      do:
                        - name: department_task
                          ask: &task
                            title: 部门落实任务
                            segment: 落实
                            does: 完成纪要交办的任务
                            who: *department
                            due: finish
                            basis: {text: 本区设定：以纪要确定的日期为准, tag: D}
                            answers:
                              - {answer: done, label: 已完成，报告结果, means: done, said: 已完成, opinion: true}
                              - {answer: stuck, label: 无法完成，说明困难, means: done, said: 未完成, opinion: true, danger: true}
              - do:
                  - name: places_work
                    when: [{of: for_places, is: ["yes"]}]
                    each: {of: doing_places, do: [{name: place_task, ask: {<<: *task, title: 社区落实任务, who: {role: party.secretary, at: unit}}}]}
              - do:
                  - {name: street_task, ask: {<<: *task, title: 街道落实任务, does: 完成街道的任务，跟踪驻区单位等的任务, who: *party}}
          - {name: all_reported, go: account}
      - do:
          - {name: until_finish, wait: {title: 任务完成期限, until: finish, basis: {text: 本区设定：以纪要确定的日期为准, tag: D}}}
          - {name: cut_off, wait: {title: 各单位报告的最后期限, for: {n: 10, unit: workday}, basis: {text: 本区设定：到期后 10 个工作日仍未报告的，由街道核实汇总, tag: D}}}
          - {name: too_late, go: account}
  - name: account
    ask:
      title: 核实汇总
      segment: 反馈
      does: 逐项核实任务，填写落实情况
      who: *party
      within: [{n: 5, unit: workday}]
      basis: &five {text: 本区设定：5 个工作日, tag: D}
      answers: [{answer: submit, label: 报召集人审定, means: done, said: 已汇总}]
  - name: assess
    ask:
      title: 评价
      segment: 反馈
      does: 审定落实情况，评价各单位的参与
      who: *head
      above: *organisation
      within: [{n: 5, unit: workday}]
      basis: *five
      answers:
        - {answer: complete, label: 均已落实，公开结果, means: done, said: 任务均已落实, opinion: true}
        - {answer: partly, label: 未落实的转下次会议，公开结果, means: done, said: 未落实的任务转下次会议, opinion: true}
      back: [account]
  - {name: results, show: {title: "{sort}落实情况：{theme}", text: "{day}的会议议定的事项，落实情况如下：{outcome}"}}
  - {name: credit, copy: {who: *organisation, why: "供考核成员单位时参考：{assess}"}}
  - {name: done, end: {state: completed, text: "{assess}，结果已公开"}}
  - name: inquorate
    ask:
      title: 到会单位不足
      segment: 会议
      does: 决定是否改期（到会单位未过半数）
      who: *head
      above: *organisation
      within: [{n: 3, unit: workday}]
      basis: *three
      answers: [{answer: again, label: 改期召开, means: done, said: 改期, then: settle}, *cancel]
  - {name: cancelled, end: {state: rejected, text: 本次会议不再召开}}
