# 述职评议: once a year the Party secretaries of a street's communities give account, to their own members and residents and to the
# street. Each gets a grade of his own; sheets and weighted scores stay outside, and nobody is ranked.
format: 11
name: 述职评议
summary: 社区党组织书记每年就抓基层党建述职，接受街道和党员群众两方面评议，按问题清单整改。
duration: 发起至反馈约 1 个半月，整改不超过 6 个月
prepare: [述职的重点, 街道述职会的日期, 测评表和各方面的权重]
prefix: SZ
starts: [street.party]
title: "{year}社区党组织书记述职评议"
concerned: places
above: {role: street.head, at: initiator}
pauses: street.party
form:
  - {name: year, title: 评议年度, type: text, most: 10, help: 如：2026年度}
  - {name: places, title: 述职社区, type: units, level: community}
  - {name: topics, title: 述职重点, type: long, help: 如：上年的问题是否整改、承诺是否兑现、三个清单的进展}
  - {name: day, title: 述职会日期, type: date, ahead: {n: 15, unit: day}, help: 本区设定：提前 15 日，预留撰写报告和审阅的时间}
  - {name: place, title: 述职会的钟点和地点, type: text}
order:
  - name: preparation # the meeting goes on when all have reported, or at the cut-off
    side:
      - do:
          - name: before
            each:
              of: places
              do:
                - name: write
                  ask:
                    title: 撰写述职报告
                    segment: 准备
                    does: 本人撰写述职报告
                    who: &secretary {role: party.secretary, at: unit}
                    within: [{n: 10, unit: day}]
                    basis: {text: 本区设定：10 日, tag: D}
                    answers: [{answer: submit, label: 提交报告，请街道审阅, means: done, said: 已提交, attachment: true}]
                - name: read
                  ask:
                    title: 审阅报告
                    segment: 准备
                    does: 审阅述职报告
                    who: &party {role: street.party, at: initiator}
                    within: [{n: 3, unit: workday}]
                    basis: {text: 本区设定：3 个工作日, tag: D}
                    answers: [{answer: agree, label: 审阅通过，安排述职, means: consent, said: 审阅通过}]
                    back: [write]
                - name: home
                  ask:
                    title: 向党员群众述职
                    segment: 述职
                    does: 向党员和居民代表述职，将无记名测评表密封报送街道
                    who: *secretary
                    due: day
                    basis: {text: 本区设定：既向上级述职，也向党员群众述职, tag: D}
                    answers: [{answer: done, label: 已述职，上传签到表, means: done, said: 已在社区述职, attachment: true}]
          - {name: all_reported, go: until_meeting}
      - do:
          - {name: until_day, wait: {title: 街道述职会, until: day, basis: &notified {text: 本区设定：按通知的日期, tag: D}}}
          - {name: cut_off, wait: {title: 各社区述职的最后期限, for: {n: 1, unit: workday}, basis: {text: 本区设定：会后 1 个工作日仍未述职的，不再等待, tag: D}}}
          - {name: too_late, go: until_meeting}
  - {name: until_meeting, wait: {title: 街道述职会, until: day, basis: *notified}}
  - name: meeting
    ask:
      title: 现场述职和测评
      segment: 述职
      does: 组织述职、逐一点评和提问，汇总街道、社区两级测评
      who: *party
      within: [{n: 3, unit: workday}]
      basis: {text: 本区设定：会后 3 个工作日；测评无记名，权重和最少票数由本区规定, tag: D}
      answers:
        - {answer: done, label: 测评有效，上传会议记录，提请定等次, means: done, said: 测评有效, attachment: true}
        - {answer: few, label: 测评票不足，组织补测, means: done, said: 补测, opinion: true, then: meeting}
  - name: after
    each:
      of: places
      do:
        - name: grade
          ask:
            title: 确定等次
            segment: 评议
            does: 登记街道党工委确定的等次
            who: &head {role: street.head, at: initiator}
            above: &organisation {role: organisation, at: district}
            within: [{n: 5, unit: workday}]
            basis: {text: 本区设定：分四个等次，5 个工作日内评定, tag: D}
            answers:
              - {answer: competent, label: 定为称职，报区备案, means: done, said: 称职}
              - {answer: excellent, label: 定为优秀，报区备案, means: done, said: 优秀}
              - {answer: barely, label: 定为基本称职，备案后约谈, means: done, said: 基本称职, opinion: true}
              - {answer: unfit, label: 定为不称职，备案后约谈, means: done, said: 不称职, opinion: true, danger: true}
        - name: record
          ask:
            title: 区级备案
            segment: 评议
            does: 予以备案，必要时抽查
            who: *organisation
            within: [{n: 5, unit: workday}]
            basis: {text: 本区设定：5 个工作日内备案和抽查, tag: D}
            answers:
              - {answer: agree, label: 予以备案, means: consent, said: 已备案}
              - {answer: object, label: 抽查不符，请街道重定等次, means: return, said: 重定等次, opinion: true, danger: true, then: grade}
        - name: feedback
          ask:
            title: 反馈
            segment: 评议
            does: 向本人反馈等次和问题清单
            who: *party
            within: [{n: 10, unit: workday}]
            basis: &ten {text: 本区设定：10 个工作日, tag: D}
            answers: [{answer: sent, label: 发出问题清单，开始整改, means: done, said: 已反馈, attachment: true}]
        - name: interview
          when: [{of: grade, is: [barely, unfit]}]
          ask:
            title: 约谈
            segment: 整改
            does: 约谈本人，研究是否调整
            who: *head
            above: *organisation
            within: [{n: 10, unit: workday}]
            basis: *ten
            answers:
              - {answer: warned, label: 已约谈，限期整改, means: done, said: 已约谈, opinion: true}
              - {answer: replace, label: 已约谈，另按程序调整，整改照常, means: done, said: 约谈并提请调整, opinion: true}
        - name: mend
          ask:
            title: 整改
            segment: 整改
            does: 按问题清单整改，向党员群众公开整改情况
            who: *secretary
            within: [{n: 6, unit: month}]
            basis: {text: 本区设定：整改不超过 6 个月, tag: D}
            answers: [&mended {answer: submit, label: 已整改并公开，请街道核实, means: done, said: 已整改, attachment: true, then: verify}]
        - name: mend_again
          ask:
            title: 继续整改
            segment: 整改
            does: 整改核实中指出的问题
            who: *secretary
            within: [{n: 30, unit: day}]
            basis: {text: 本区设定：30 日, tag: D}
            answers: [*mended]
        - name: verify
          ask:
            title: 核实整改
            segment: 整改
            does: 逐条核实整改情况
            who: *party
            within: [{n: 10, unit: workday}]
            basis: *ten
            answers:
              - {answer: agree, label: 整改到位, means: consent, said: 整改到位}
              - {answer: carry, label: 属于长期问题，列入下年述职, means: done, said: 列入下年述职, opinion: true}
              - {answer: object, label: 整改不到位，继续整改, means: return, said: 继续整改, opinion: true, danger: true, then: mend_again}
  - name: archive
    ask:
      title: 归档
      segment: 整改
      does: 将报告、测评汇总和整改材料归档
      who: *party
      within: [{n: 10, unit: workday}]
      basis: *ten
      answers: [{answer: filed, label: 已归档，办结, means: done, said: 已归档}]
  - {name: done, end: {state: completed, text: "{year}述职评议结束，整改情况已核实"}}
