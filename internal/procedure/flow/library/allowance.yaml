# 高龄津贴. Ages, amounts and periods are those of 淮南市田家庵区; no national rule sets them. The case stays open while the allowance is paid.
format: 11
name: 高龄津贴
summary: 年满 80 周岁的老人申请津贴：社区核实公示，街道审核，民政部门审批，此后每年核实、发放。
duration: 约 1 个半月，含公示 7 天
prepare: [老人的身份证, 户口簿, 老人本人的银行卡或社保卡]
prefix: GL
starts: [community.director]
public: true
title: "高龄津贴：{elder}"
concerned: community
above: {role: street.head, at: streets}
appeal: 不服本决定的，可以自收到本文书之日起 60 日内向本区人民政府申请行政复议，或者 6 个月内依法向人民法院提起行政诉讼。
form:
  - {name: elder, title: 老人姓名, type: text, most: 30, help: 姓名和津贴标准将在社区公示}
  - {name: community, title: 户籍所在社区, type: unit, level: community}
  - {name: card, title: 老人的身份证号码, type: id, only: &staff [verify, repeated, examine, grant, first_pay, alive, yearly_pay, unfit, gone, death_day, rephone, moved, rebank]}
  - {name: age, title: 周岁, type: number, least: 80, computed: {op: age, of: [card]}, help: 按身份证号码中的出生日期计算，须年满 80 周岁。号码保密，周岁和津贴金额不保密}
  - name: amount
    title: 每年的津贴
    type: money
    help: 按老人的周岁自动计算
    computed: {op: bands, bands: [{when: [{of: age, at_least: 100}], value: 600000}, {when: [{of: age, at_least: 85}], value: 20000}, {value: 10000}]}
  - {name: phone, title: 联系电话, type: phone, only: *staff, help: 老人或家属的电话}
  - {name: bank, title: 开户银行, type: text, most: 60, only: *staff, help: 如：中国银行某某支行}
  - {name: account, title: 银行账号, type: account, only: *staff, help: 须为老人本人的账户}
  - {name: papers, title: 身份证和户口簿, type: file, only: *staff}
  - {name: earlier, title: 以前申请的次数, type: number, computed: {op: cases, of: [card]}}
  - {name: gone_on, title: 去世或迁出日期, type: date, at: gone, happened: by_today}
  - {name: found_dead_on, title: 查明的去世日期, type: date, at: death_day, happened: by_today}
  - {name: new_bank, title: 新开户银行, type: text, most: 60, at: moved, only: *staff}
  - {name: new_account, title: 新账号, type: account, at: moved, only: *staff, help: 请在此填写号码，勿填入办理意见}
order:
  - name: verify
    ask:
      title: 社区核实
      segment: 核实公示
      does: 核实老人的身份和户籍
      who: &director {role: community.director, at: communities}
      within: &three [{n: 3, unit: workday}]
      basis: &short {text: 模板建议：3 个工作日, tag: D}
      answers:
        - {answer: submit, label: 情况属实，公示, means: done, said: 情况属实}
        - {answer: unfit, label: 不符合条件，报街道决定, means: refusal, said: 不符合条件, opinion: true, danger: true, then: unfit}
      supplement: {}
  - name: repeated
    when: [{of: earlier, at_least: 1}]
    ask:
      title: 街道核对
      segment: 核实公示
      does: 核对以往的发放记录
      who: &office {role: street.office, at: streets}
      within: *three
      basis: *short
      answers:
        - {answer: other, label: 当前未领取，继续办理, means: done, said: 继续办理, opinion: true}
        - {answer: object, label: 已在领取, means: refusal, said: 不符合条件, opinion: true, danger: true, told: true, then: rejected}
  - name: posted
    show:
      title: 高龄津贴公示
      text: "{community}{elder}申请高龄津贴，拟每年发放 {amount}。如有异议，请在公示期内提出。"
      for: {n: 7, unit: day}
      basis: {text: 淮南市田家庵区的做法：社区公示 7 天。请按本地规定调整, tag: X}
      signed: "{case.host}"
      hearing: {who: *office, refuses: rejected}
  - name: examine
    ask:
      title: 街道审核
      segment: 审核审批
      does: 审核材料和公示情况
      who: *office
      within: [{n: 15, unit: workday}]
      basis: {text: 淮南市田家庵区的做法：街道 15 个工作日内审核。请按本地规定调整, tag: X}
      answers: &decide
        - {answer: agree, label: 同意, means: consent}
        - {answer: object, label: 不同意, means: refusal, opinion: true, danger: true, told: true, then: rejected}
  - name: grant
    ask:
      title: 民政部门审批
      segment: 审核审批
      does: 审批高龄津贴
      who: &bureau {role: department.clerk, at: district, units: [{code: "?民政", name: 民政部门}]}
      above: &government {role: government.office, at: district}
      within: [{n: 5, unit: workday}]
      basis: {text: 模板建议：5 个工作日, tag: D}
      answers: *decide
  - {name: decision, issue: {title: 高龄津贴批准通知书, means: consent, to: "{elder}", text: "您于{case.filed}提出的高龄津贴申请已获批准，按申请时的周岁，标准为每年 {amount}。\n此后每年由社区核实一次，年龄达到更高档次的按新标准发放，无需重新申请。户籍迁出的，请告知社区。", signed: "{grant.unit}", applicant: true}}
  - {name: running, phase: 已批准，每年核实后发放}
  - {name: listed, enter: {register: 高龄津贴对象, fields: &row [elder, community, card, age, amount], state: 发放中, otherwise: 已中止, readers: case, key: case}}
  - name: first_pay
    ask:
      title: 首次发放
      segment: 发放
      does: 发放第一年的津贴
      who: *bureau
      above: *government
      within: &ten [{n: 10, unit: workday}]
      basis: &later {text: 模板建议：10 个工作日, tag: D}
      binding: true
      payment: &payment {amount: amount, payees: [elder], bank: bank, accounts: [account], until: [gone_on, found_dead_on]}
      answers: &paid [{answer: paid, label: 已发放, means: done, pays: true}]
  - name: years
    every:
      period: {n: 1, unit: year}
      times: 25
      basis: {text: 模板建议：每年核实后发放；满 25 年重新申请, tag: D}
      do:
        - name: alive
          ask:
            title: 年度核实
            segment: 发放
            does: 核实老人是否健在、户籍是否迁出
            who: *director
            within: *ten
            basis: *later
            updates: [age]
            answers:
              - {answer: same, label: 健在，继续发放, means: done, said: 继续发放}
              - {answer: gone, label: 已去世，停发, means: done, said: 停发, opinion: true, skips_form: true, then: death_day}
              - {answer: left, label: 户籍已迁出，报民政部门停发, means: done, said: 户籍已迁出, opinion: true}
        - name: cease
          when: [{of: alive, is: [left]}]
          ask: &cease
            title: 决定停发
            segment: 发放
            does: 核实户籍迁出情况，决定是否停发
            who: *bureau
            above: *government
            within: *ten
            basis: *later
            answers:
              - {answer: stop, label: 停发并书面告知, means: done, said: 停发, opinion: true, danger: true, told: true, then: stop_letter}
              - {answer: keep, label: 未迁出，继续发放, means: done, said: 继续发放, opinion: true}
        - {name: relisted, enter: {register: 高龄津贴对象, fields: *row, state: 发放中, otherwise: 已中止, readers: case, key: case}}
        - name: yearly_pay
          ask:
            title: 年度发放
            segment: 发放
            does: 按老人当前周岁发放本年度津贴
            who: *bureau
            above: *government
            within: *ten
            basis: *later
            binding: true
            payment: *payment
            answers: *paid
  - {name: due_letter, issue: {title: 高龄津贴期满告知书, means: done, to: "{elder}", text: "您的高龄津贴发放至本年为止。理由：已发放满 25 年，须重新申请。请向社区提出。\n{case.appeal}", signed: "{grant.unit}", applicant: true}}
  - {name: due, go: stopped}
  - {name: stop_letter, issue: {title: 停发高龄津贴告知书, means: done, to: "{elder}", text: "经核实，您的户籍已迁出，高龄津贴停发。理由：{cease.opinion}\n{case.appeal}", signed: "{cease.unit}", applicant: true}}
  - {name: stopped, enter: {register: 高龄津贴对象, fields: *row, state: 已停发, readers: case, key: case}}
  - {name: done, end: {state: completed, text: 津贴已停发；仍符合条件的，请重新申请}}
  - name: unfit
    ask:
      title: 街道复核
      segment: 审核审批
      does: 复核社区的意见，决定是否不予发放
      who: *office
      within: *three
      basis: *short
      answers:
        - {answer: object, label: 不予发放，书面告知理由, means: refusal, said: 不予发放, opinion: true, danger: true, told: true}
        - {answer: again, label: 请社区重新核实, means: return, said: 重新核实, opinion: true, then: verify}
  - {name: rejected, end: {state: rejected, text: 未予批准，已书面告知理由, letter: {title: 不予发放高龄津贴告知书, to: "{elder}"}}}
  - name: gone
    ask:
      title: 登记去世或迁出
      segment: 发放
      does: 登记老人去世或户籍迁出，结束本办件
      anytime: true
      who: *director
      also: [*office, *bureau]
      undated: 获知后随时登记
      basis: &anytime {text: 模板建议：随时登记，无需等待年度核实, tag: D}
      answers:
        - {answer: gone, label: 已去世，停发津贴, means: done, said: 停发, opinion: true, danger: true, then: struck}
        - {answer: left, label: 户籍已迁出，报民政部门停发, means: done, said: 户籍已迁出, opinion: true, then: cease_now}
        - {answer: lapsed, label: 老人已去世，终止办理, means: done, said: 老人已去世, opinion: true, danger: true, skips_form: true, when: [{of: grant, is: [agree], not: true}], then: lapsed}
  - {name: lapsed, end: {state: withdrawn, text: 老人已去世，终止办理}}
  - name: cease_now
    ask:
      <<: *cease
      title: 按登记决定停发
      answers:
        - {answer: stop, label: 停发并书面告知, means: done, said: 停发, opinion: true, danger: true, told: true}
        - {answer: keep, label: 未迁出，继续发放, means: done, said: 继续发放, opinion: true, then: resumed}
  - {name: left_letter, issue: {title: 停发高龄津贴告知书, means: done, to: "{elder}", text: "经核实，您的户籍已迁出，高龄津贴停发。理由：{cease_now.opinion}\n{case.appeal}", signed: "{cease_now.unit}", applicant: true}}
  - {name: struck, enter: {register: 高龄津贴对象, fields: *row, state: 已停发, readers: case, key: case}}
  - {name: ceased, end: {state: completed, text: 津贴已停发}}
  - name: death_day
    ask:
      title: 登记去世日期
      segment: 发放
      does: 登记年度核实中查明的去世日期
      who: *director
      within: *three
      basis: *short
      answers: [{answer: submit, label: 登记并结束本办件, means: done, said: 已登记去世日期, then: struck}]
  - name: rephone
    ask:
      title: 变更电话
      segment: 发放
      does: 登记新的联系电话
      anytime: true
      who: *director
      also: [*office]
      undated: 发生变更时登记
      basis: *anytime
      updates: [phone]
      answers: [{answer: changed, label: 登记新电话, means: done, said: 电话已变更, opinion: true, then: resumed}]
  - name: moved
    ask:
      title: 变更账号
      segment: 发放
      does: 报告新的开户银行和账号
      anytime: true
      who: *director
      also: [*office]
      undated: 发生变更时登记
      basis: *anytime
      answers: [{answer: reported, label: 报街道核实, means: done, said: 已报告, opinion: true}]
  - name: rebank
    ask:
      title: 核实账号
      segment: 发放
      does: 核实报告的新账号属于收款人本人
      who: *office
      within: *three
      basis: *short
      updates: [bank, account]
      adopts: {bank: new_bank, account: new_account}
      answers:
        - {answer: changed, label: 属实，改用新账号, means: consent, said: 账号已变更}
        - {answer: keep, label: 不变更, means: done, opinion: true, skips_form: true, then: resumed}
  - {name: moved_copy, copy: {who: *bureau, why: 账号已变更，请按新账号发放}}
  - {name: resumed, go: back}
