# 结对共建: a community and one unit, from the agreement to its end, a year at a time. The unit has no account: the street records
# what it says. No law fixes these periods. The checks and the end of the term count from the day of signing, however late it is entered.
format: 11
name: 结对共建
summary: 社区党组织与一家机关或驻区单位的党组织结对，签订协议、制定计划，每半年检查一次，每年互相评价。
duration: 备案约 1 个月；协议期 1 至 3 年
prepare: [结对单位的全称, 社区需求和单位可提供的资源]
prefix: JD
starts: [party.secretary, street.party]
title: "{community}与{partner}结对共建"
concerned: community
above: {role: street.head, at: streets}
pauses: street.party
form:
  - {name: partner, title: 单位名称, type: text, most: 50, help: 请填写全称。与多家单位结对的，须分别发起}
  - {name: sort, title: 单位类别, type: choice, choices: [{title: 机关}, {title: 事业单位}, {title: 国有企业}, {title: 非公企业}, {title: 社会组织}, {title: 其他}]}
  - {name: community, title: 所在社区, type: unit, level: community}
  - {name: needs, title: 需求内容, type: long, help: 社区的具体需求}
  - {name: offers, title: 资源内容, type: long, help: 单位可提供的资源}
  - {name: goals, title: 共建目标和项目, type: long, at: agreement}
  - {name: owner, title: 负责人, type: text, at: agreement, help: 填写双方的负责岗位}
  - {name: term, title: 协议期限, type: choice, at: agreement, choices: [{title: 1 年}, {title: 2 年}, {title: 3 年}]}
  - {name: signed, title: 签订日期, type: date, at: agreement, happened: by_today, help: 半年检查和协议期均自该日起算。续签的，请改为新协议的签订日期}
  - {name: ends_1, title: 一年协议期满的日期, type: date, at: agreement, when: &one [{of: term, is: [1 年]}], computed: {op: after, of: [signed], period: {n: 1, unit: year}}}
  - {name: ends_2, title: 两年协议期满的日期, type: date, at: agreement, when: &two [{of: term, is: [2 年]}], computed: {op: after, of: [signed], period: {n: 2, unit: year}}}
  - {name: ends_3, title: 三年协议期满的日期, type: date, at: agreement, when: &three [{of: term, is: [3 年]}], computed: {op: after, of: [signed], period: {n: 3, unit: year}}}
order:
  - name: match
    ask:
      title: 街道匹配
      segment: 结对
      does: 评估需求、距离和能力是否匹配，征得双方同意
      who: &party {role: street.party, at: streets}
      within: [{n: 5, unit: workday}]
      basis: &five {text: 本区设定：5 个工作日, tag: D}
      answers:
        - {answer: agree, label: 双方愿意，请社区签协议, means: consent, said: 同意结对}
        - {answer: object, label: 不合适，不结对, means: refusal, said: 不结对, opinion: true, danger: true, then: rejected}
  - name: agreement
    ask:
      title: 签订协议
      segment: 结对
      does: 与单位签订共建协议
      who: &secretary {role: party.secretary, at: communities}
      within: [{n: 10, unit: workday}]
      basis: {text: 本区设定：10 个工作日；协议期 1 至 3 年, tag: D}
      answers:
        - {answer: submit, label: 上传协议，报街道备案, means: done, said: 已签协议, attachment: true}
        - {answer: abandon, label: 未达成协议，不结对, means: refusal, said: 未达成协议, opinion: true, danger: true, when: [{of: renewal, is: [renew], not: true}, {of: late_renewal, is: [renew], not: true}], then: rejected}
        - {answer: expire, label: 未能续签，解除结对, means: done, said: 未续签, opinion: true, danger: true, when: [{of: renewal, is: [renew], or: [{of: late_renewal, is: [renew]}]}], then: parted}
  - name: record
    ask:
      title: 街道备案
      segment: 结对
      does: 核对协议并备案
      who: *party
      within: [{n: 5, unit: workday}]
      basis: *five
      answers: [{answer: agree, label: 备案，记入驻区单位台账, means: consent, said: 已备案}]
      back: [agreement]
  - {name: paired, enter: {register: 驻区单位, fields: [partner, sort, community, offers, owner, term, signed], state: 结对中, otherwise: 已中止}}
  - {name: running, unapproved: &voluntary 结对出于双方自愿，街道自行发起的不再报批, phase: "与{partner}的协议于{signed}签订，期限 {term}"}
  - name: in_force
    side:
      - do:
          - name: late_renewal
            when: [{of: ends_1, before: &day {n: 1, unit: day}, or: [{of: ends_2, before: *day}, {of: ends_3, before: *day}]}]
            ask:
              title: 已到期协议的续签
              segment: 结对
              does: 确定登记时已到期的协议是否续签
              who: *party
              within: [{n: 10, unit: workday}]
              basis: {text: 本区设定：10 个工作日, tag: D}
              answers:
                - {answer: renew, label: 续签，请社区签协议, means: done, said: 续签, then: agreement}
                - {answer: dissolve, label: 不再继续，解除结对, means: done, said: 解除, opinion: true, then: parted}
          - name: year
            side:
              - do:
                  - name: plan
                    ask:
                      title: 年度计划
                      segment: 共建
                      does: 与单位商定今后一年的活动和项目
                      who: *secretary
                      within: [{n: 10, unit: workday}]
                      basis: &ten {text: 本区设定：10 个工作日, tag: D}
                      answers: [{answer: submit, label: 上传计划，开始共建, means: done, said: 已订计划, attachment: true}]
              - do:
                  - name: halves
                    every:
                      period: {n: 6, unit: month}
                      times: 2
                      from: signed
                      basis: {text: 本区设定：自签订之日起每半年检查一次, tag: D}
                      do:
                        - name: activities
                          ask:
                            title: 半年小结
                            segment: 共建
                            does: 报告近半年共同开展的活动和实事项目
                            who: *secretary
                            within: [{n: 10, unit: workday}]
                            basis: *ten
                            answers: [{answer: report, label: 报告情况，请街道检查, means: done, said: 已报告, opinion: true}]
                        - name: check
                          ask:
                            title: 半年检查
                            segment: 共建
                            does: 对照计划检查共建情况
                            who: *party
                            within: [{n: 5, unit: workday}]
                            basis: *five
                            answers:
                              - {answer: keep, label: 按计划进行，继续共建, means: done, said: 正常}
                              - {answer: urged, label: 进展慢，已督促双方, means: done, said: 已督促, opinion: true}
                              - {answer: dissolve, label: 无法继续，提前解除结对, means: done, said: 提前解除, opinion: true, danger: true, then: parted}
                            back: [activities]
          - name: mutual
            side:
              - do:
                  - name: of_partner
                    ask:
                      title: 社区评价单位
                      segment: 评价
                      does: 评价单位近一年的共建情况
                      who: *secretary
                      within: [{n: 10, unit: workday}]
                      basis: *ten
                      answers: &grades
                        - {answer: satisfied, label: 评为满意, means: done, said: 满意}
                        - {answer: fair, label: 评为基本满意, means: done, said: 基本满意}
                        - {answer: dissatisfied, label: 评为不满意，写明原因, means: done, said: 不满意, opinion: true}
                      silence: next
              - do:
                  - name: of_community
                    ask:
                      title: 单位评价社区
                      segment: 评价
                      does: 听取并登记单位对社区的评价
                      who: *party
                      within: [{n: 10, unit: workday}]
                      basis: *ten
                      answers: *grades
          - name: credit
            copy: {who: {role: organisation, at: district}, why: "供党建考核参考：{community}对{partner}的评价是{of_partner}，单位对社区的评价是{of_community}"}
          - name: renewal
            ask:
              title: 续签或解除
              segment: 评价
              does: 对照协议期满的日期，确定下一年是否继续；已到期的，请续签或解除
              who: *party
              within: [{n: 10, unit: workday}]
              basis: *ten
              answers:
                - {answer: dissolve, label: 不再继续，解除结对, means: done, said: 解除, opinion: true, then: parted}
                - {answer: keep, label: 继续共建，制定下一年计划, means: done, said: 继续, when: [{of: term, is: [2 年, 3 年]}], then: year}
                - {answer: renew, label: 协议到期，续签, means: done, said: 续签, then: agreement}
      - do:
          - {name: until_1, when: *one, wait: {title: 协议期满, until: ends_1, basis: &agreed {text: 以协议的签订日期和期限为准, tag: D}}}
          - {name: until_2, when: *two, wait: {title: 协议期满, until: ends_2, basis: *agreed}}
          - {name: until_3, when: *three, wait: {title: 协议期满, until: ends_3, basis: *agreed}}
          - {name: expired, enter: {register: 驻区单位, fields: [partner, sort, community], state: 已到期}}
          - {name: expiry, copy: {who: *party, why: "{community}与{partner}的共建协议已到期，续签备案前不计为结对中"}}
  - {name: parted, enter: {register: 驻区单位, fields: [partner, sort, community], state: 已解除}}
  - {name: done, unapproved: *voluntary, end: {state: completed, text: "与{partner}的结对已解除"}}
  - {name: rejected, end: {state: rejected, text: 未建立结对关系}}
  - name: ended
    ask:
      title: 提前解除结对
      segment: 共建
      does: 单位撤销、迁出或双方不再结对的，写明原因
      anytime: true
      who: *party
      undated: 获知后随时办理
      basis: {text: 本区设定：无需等待半年检查, tag: D}
      answers: [{answer: dissolve, label: 解除结对, means: done, said: 提前解除, opinion: true, danger: true, then: parted}]
