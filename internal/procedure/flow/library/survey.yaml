# 满意度调查: a street asks residents about one service. The sample and the anonymous sheets stay outside; the case holds the totals of
# the whole survey, so no community and no person is ranked. No law fixes a figure here.
format: 11
name: 满意度调查
summary: 街道就一项工作向居民开展无记名调查，公布总体结果，整改居民反映的问题。
duration: 调查期自定；截止后约 10 个工作日公布结果
prepare: [调查的工作事项, 问卷和抽样办法, 起止日期]
prefix: MY
starts: [street.office]
title: "{theme}满意度调查"
concerned: places
above: {role: street.head, at: initiator}
pauses: street.office
form:
  - {name: theme, title: 调查的工作, type: text, most: 30, help: 此项将公开。如：老年助餐服务}
  - {name: places, title: 调查的社区, type: units, level: community}
  - {name: method, title: 问卷和抽样办法, type: long, most: 1000, help: 此项将公开。写明问卷内容、抽样方式和各社区的份数}
  - {name: least, title: 有效份数下限, type: number}
  - {name: begins, title: 开始日期, type: date, ahead: {n: 3, unit: workday}, help: 本区设定：留出 3 个工作日审定方案}
  - {name: ends, title: 截止日期, type: date, within: begins}
  - {name: issued, title: 发出份数, type: number, at: tally}
  - {name: valid, title: 有效份数, type: number, at: tally, within: issued}
  - {name: content, title: 满意和基本满意的份数, type: number, at: tally, within: valid}
  - {name: findings, title: 居民的主要意见, type: long, most: 1000, at: tally, help: 此项将公开。请勿填写姓名，不对社区和个人排名}
  - {name: measures, title: 整改情况, type: long, most: 1000, at: mend, help: 此项将公开}
order:
  - name: approve
    ask:
      title: 审定方案
      segment: 准备
      does: 审定调查方案，核查是否与已有的调查重复
      who: &head {role: street.head, at: initiator}
      above: &office {role: admission.office, at: district}
      within: [{n: 3, unit: workday}]
      basis: &three {text: 本区设定：3 个工作日, tag: D}
      answers:
        - {answer: agree, label: 同意，向居民公告, means: consent, said: 同意}
        - {answer: object, label: 不同意，不做调查, means: refusal, said: 不同意, opinion: true, danger: true, then: rejected}
  - name: call
    show: {title: "{theme}满意度调查公告", text: "{begins}至{ends}，在{places}调查居民对{theme}的意见。自愿参加，不记姓名。问卷和抽样办法：{method}"}
  - {name: until_begin, wait: {title: 调查开始, until: begins, basis: &dates {text: 本区设定：以公告日期为准, tag: D}}}
  - name: field # the tally begins when all communities have sealed their sheets, or at the cut-off
    side:
      - do:
          - name: fieldwork
            each:
              of: places
              do:
                - name: collect
                  ask:
                    title: 发放回收问卷
                    segment: 调查
                    does: 按抽样办法发放问卷，密封收回；请勿上传答卷
                    who: {role: grid.worker, at: unit}
                    due: ends
                    basis: *dates
                    answers: [{answer: submit, label: 已收齐，写明发出和收回的份数, means: done, said: 已回收, opinion: true}]
                - name: seal
                  ask:
                    title: 监督核对
                    segment: 调查
                    does: 核对份数，检查有无代填、诱导
                    who: {role: vote.witness, at: unit}
                    within: [{n: 3, unit: workday}]
                    basis: *three
                    answers:
                      - {answer: agree, label: 核对无误，封存交街道, means: consent, said: 已封存}
                      - {answer: void, label: 有代填或者诱导，这些答卷不计入, means: done, said: 部分答卷作废, opinion: true, danger: true}
                    back: [collect]
          - {name: all_sealed, go: tally}
      - do:
          - {name: until_end, wait: {title: 调查截止, until: ends, basis: *dates}}
          - {name: cut_off, wait: {title: 各社区交回问卷的最后期限, for: {n: 10, unit: workday}, basis: {text: 本区设定：截止后 10 个工作日仍未封存的答卷不计入, tag: D}}}
          - {name: too_late, go: tally}
  - name: tally
    ask:
      title: 汇总
      segment: 结果
      does: 拆封统计，归纳居民的意见；未封存的答卷不计入
      who: &street {role: street.office, at: initiator}
      within: [{n: 5, unit: workday}]
      basis: &five {text: 本区设定：5 个工作日, tag: D}
      answers: [{answer: submit, label: 上传汇总表，报负责人审定, means: done, said: 已汇总, attachment: true}]
  - {name: few, when: [{of: valid, share: {num: 1, den: 1, of: least}, not: true}], go: short}
  - name: conclude
    ask:
      title: 审定结果
      segment: 结果
      does: 审定结果，决定是否整改
      who: *head
      above: *office
      within: [{n: 3, unit: workday}]
      basis: *three
      answers:
        - {answer: mend, label: 公布结果，交办整改, means: done, said: 公布并整改, opinion: true}
        - {answer: publish, label: 公布结果，无需整改, means: done, said: 公布}
      back: [tally]
  - name: results
    show:
      title: "{theme}满意度调查结果"
      text: "发出问卷 {issued} 份，有效 {valid} 份，其中满意和基本满意的 {content} 份。居民的主要意见：{findings}"
  - {name: nothing_to_mend, when: [{of: conclude, is: [publish]}], go: done}
  - name: mend
    ask:
      title: 整改
      segment: 整改
      does: 整改居民反映的问题
      who: *street
      within: [{n: 30, unit: day}]
      basis: {text: 本区设定：30 日, tag: D}
      answers: [{answer: submit, label: 已整改，请负责人核实, means: done, said: 已整改}]
  - name: verify
    ask:
      title: 核实整改
      segment: 整改
      does: 核实整改情况
      who: *head
      above: *office
      within: [{n: 5, unit: workday}]
      basis: *five
      answers: [{answer: agree, label: 整改到位，向居民公布, means: consent, said: 整改到位}]
      back: [mend]
  - {name: account, show: {title: "{theme}整改情况", text: "对居民在调查中提出的意见，整改情况如下：{measures}"}}
  - {name: done, end: {state: completed, text: "结果已公布：有效 {valid} 份，满意和基本满意 {content} 份"}}
  - name: short
    ask:
      title: 有效份数不足
      segment: 结果
      does: 补做调查，或公告不作结论
      who: *street
      within: [{n: 10, unit: workday}]
      basis: {text: 本区设定：10 个工作日, tag: D}
      answers:
        - {answer: more, label: 已补做调查，重新汇总, means: done, said: 已补做, opinion: true, then: tally}
        - {answer: abandon, label: 不再补做，公告不作结论, means: refusal, said: 不作结论, opinion: true, danger: true}
  - {name: no_result, show: {title: "{theme}满意度调查不作结论", text: "收回的有效问卷 {valid} 份，少于方案要求的 {least} 份，本次调查不作结论。"}}
  - {name: void, end: {state: rejected, text: 有效份数不足，不作结论}}
  - {name: rejected, end: {state: rejected, text: 调查方案未获同意}}
