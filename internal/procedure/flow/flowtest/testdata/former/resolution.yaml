# 四议两公开 in an urban community. The figures of the Party members' meeting are those of village rules, where 半数以上 includes the half.
# The law on residents' committees fixes the residents' meetings and 15 days of display.
format: 6
name: 四议两公开
summary: 社区重大事项：党组织提议、两委商议、党员大会审议、居民（代表）会议决议，决议和实施结果都公开。
duration: 到决议公开期满约 2 个月；实施按计划
prepare: [要决定什么事、初步方案, 两委的每位成员须有账号，并任“两委成员”]
prefix: SY
starts: [party.secretary, community.director]
title: "四议两公开：{subject}"
above: {role: street.head, at: streets}
form:
  - {name: subject, title: 议题, type: text, most: 40, help: 会公开}
  - {name: background, title: 缘由和征求到的意见, type: long, most: 1000}
  - {name: proposal, title: 提议的方案, type: long, most: 1000, at: propose, help: 会公开。不写个人信息}
  - {name: party_day, title: 党员大会的日期, type: date, at: call_party, ahead: {n: 3, unit: day}, help: 村级制度的做法：会前 3 天把方案发给全体党员}
  - {name: party_all, title: 应到会党员数, type: number, least: 1, most: 10000, at: party_meeting}
  - {name: party_present, title: 到会党员数, type: number, within: party_all, at: party_meeting}
  - {name: party_ayes, title: 同意的党员数, type: number, within: party_present, at: party_meeting}
  - {name: forum, title: 由哪个会议决议, type: choice, at: call_residents, choices: [{title: 居民代表会议}, {title: 居民会议}]}
  - name: forum_day
    title: 决议会议的日期
    type: date
    at: call_residents
    ahead: {n: 10, unit: day, fixed: true}
    help: 城市居民委员会组织法第二十六条：居民会议提前 10 日通知；居民代表会议照此办理
  - {name: forum_place, title: 决议会议的钟点和地点, type: text, at: call_residents}
  - {name: forum_all, title: 决议会议应到人数, type: number, least: 1, at: decide}
  - {name: forum_present, title: 决议会议实到人数, type: number, within: forum_all, at: decide}
  - {name: forum_ayes, title: 赞成决议的人数, type: number, within: forum_present, at: decide, help: 人数不够、没有表决的，填 0}
  - {name: outcome, title: 实施结果和收支, type: long, most: 1000, at: implement, help: 会公开。不写个人信息}
order:
  - name: propose
    ask:
      title: 党组织提议
      segment: 提议商议
      does: 召集党组织研究，提出方案
      who: &secretary {role: party.secretary, at: initiator}
      within: &five [{n: 5, unit: workday}]
      basis: &suggested {text: 模板建议：5 个工作日, tag: D}
      answers:
        - {answer: submit, label: 提出方案，交两委商议, means: done, said: 已提议, attachment: true}
        - {answer: drop, label: 不再提议, means: done, opinion: true, skips_form: true, then: dropped}
  - name: confer
    ask:
      title: 两委商议
      segment: 提议商议
      does: 对方案表态
      who: {role: own.community.两委成员, at: initiator, everyone: true}
      sign: quorum
      quorum: {share: {num: 1, den: 2, strict: true}}
      within: *five
      basis: {text: 村级四议两公开制度的做法：少数服从多数；5 个工作日为模板建议, tag: X}
      answers:
        - {answer: agree, label: 同意, means: consent}
        - {answer: object, label: 不同意, means: return, opinion: true, danger: true, then: propose}
  - name: call_party
    ask:
      title: 召集党员大会
      segment: 审议
      does: 确定日期，把方案发给全体党员
      who: *secretary
      within: *five
      basis: *suggested
      answers: [{answer: publish, label: 已通知全体党员, means: done, said: 已通知}]
  - {name: until_party, wait: {title: 党员大会的日子, until: party_day, basis: {text: 村级四议两公开制度的做法：会前 3 天发方案。请按本地规定调整, tag: X}}}
  - name: party_meeting
    ask:
      title: 党员大会审议
      segment: 审议
      does: 登记人数，上传签到表和会议记录
      who: *secretary
      within: &three [{n: 3, unit: workday}]
      basis: {text: 村级四议两公开制度的做法：三分之二以上党员到会，应到会党员半数以上（含半数）同意，请按本地规定调整；3 个工作日为模板建议, tag: X}
      answers: &count [{answer: submit, label: 登记人数，由系统判定结果, means: done, said: 已登记, attachment: true}]
  - {name: few_members, when: [{of: party_present, share: {num: 2, den: 3, of: party_all}, not: true}], go: call_party}
  - {name: few_members_agree, when: [{of: party_ayes, share: {num: 1, den: 2, of: party_all}, not: true}], go: not_endorsed}
  - name: call_residents
    ask:
      title: 召集决议会议
      segment: 决议
      does: 确定由哪个会议决议和开会的日期
      who: &director {role: community.director, at: initiator}
      within: *five
      basis: *suggested
      answers: [{answer: publish, label: 发出会议通知, means: done, said: 已通知}]
  - name: forum_notice
    show: {title: "{forum}通知：{subject}", text: "{forum_day}召开{forum}，钟点和地点：{forum_place}。提请决议的方案：{proposal}"}
  - name: until_forum
    wait: {title: 决议会议的日子, until: forum_day, basis: {text: 城市居民委员会组织法（2025年修订）第二十六条：居民会议提前 10 日通知；居民代表会议照此办理, tag: T}}
  - name: decide
    ask:
      title: 居民（代表）会议决议
      segment: 决议
      does: 核对到会人数和票数，上传签到表和计票单
      who: &witness {role: vote.witness, at: initiator}
      within: *three
      basis:
        text: 城市居民委员会组织法（2025年修订）第二十七条、第二十九条：居民会议过半数参加，居民代表会议三分之二以上参加，决定经到会的过半数通过；3 个工作日为模板建议
        tag: T
      answers: *count
  - name: few_residents
    when: [{of: forum, is: [居民会议]}, {of: forum_present, share: {num: 1, den: 2, strict: true, of: forum_all}, not: true, fixed: true}]
    go: call_residents
  - name: few_delegates
    when: [{of: forum, is: [居民代表会议]}, {of: forum_present, share: {num: 2, den: 3, of: forum_all}, not: true, fixed: true}]
    go: call_residents
  - {name: few_agree, when: [{of: forum_ayes, share: {num: 1, den: 2, strict: true, of: forum_present}, not: true, fixed: true}], go: voted_down}
  - name: decision_shown
    show:
      title: "决议公开：{subject}"
      text: "{forum_day}的{forum}应到 {forum_all} 人，实到 {forum_present} 人，{forum_ayes} 人赞成，方案通过。有不同意见的，请在公开期间提出。方案：{proposal}"
      for: &fifteen {n: 15, unit: day, fixed: true}
      basis: &open {text: 城市居民委员会组织法（2025年修订）第三十四条：会议的决定及其实施情况应当公布，不少于 15 日, tag: T}
      hearing: {who: *witness, then: propose}
  - {name: running, phase: 决议已公开，正在实施}
  - name: implement
    ask:
      title: 组织实施
      segment: 公开实施
      does: 按决议实施，办完后填写结果
      who: *director
      undated: 按决议的安排
      basis: {text: 模板建议：期限写在方案里, tag: D}
      answers:
        - {answer: done, label: 已办完，公开结果, means: done, said: 已办完}
        - {answer: change, label: 方案要变更，重新提议, means: done, said: 重新提议, opinion: true, skips_form: true, then: propose}
  - {name: outcome_shown, show: {title: "实施结果公开：{subject}", text: "{outcome}", for: *fifteen, basis: *open, hearing: {who: *witness, then: implement}}}
  - {name: done, end: {state: completed, text: 决议已实施，结果已公开}}
  - name: voted_down
    show:
      title: "{forum}表决结果：{subject}"
      text: "{forum_day}的{forum}应到 {forum_all} 人，实到 {forum_present} 人，{forum_ayes} 人赞成，没有超过到会人数的一半，方案未通过。"
      for: *fifteen
      basis: *open
  - {name: rejected, end: {state: rejected, text: 居民（代表）会议没有通过}}
  - {name: not_endorsed, end: {state: rejected, text: 党员大会审议没有通过}}
  - {name: dropped, end: {state: withdrawn, text: 党组织不再提议}}
