# 最低生活保障 under the 社会救助法, where the province has given the street the power to confirm. That law sets no period: these are those
# of 郑州市中原区, and the standard is no figure of this file. Only the applicant's name, the size of the household and the amount are
# published. The verified income is private, but follows from the amount and the standard.
format: 11
name: 最低生活保障
summary: 困难家庭申请低保：街道调查、公示、确认，书面告知结果，此后按月发放、定期核查。
duration: 受理后 25 个工作日，特殊情况 40 个工作日
prepare: [共同生活的家庭成员的身份证号码和月收入, 家庭财产和医疗、教育等刚性支出的情况, 已签字的家庭经济状况核对授权书, 申请人的银行卡或社保卡, 户口簿和收入、疾病、残疾等证明（可通过信息核对查明的无需提供）]
prefix: DB
starts: [community.director]
public: true
title: "低保申请：{applicant}"
concerned: community
above: {role: street.head, at: streets}
appeal: 不服本决定的，可以自收到本文书之日起 60 日内向本区人民政府申请行政复议，或者 6 个月内依法向人民法院提起行政诉讼。
form:
  - {name: applicant, title: 申请人姓名, type: text, most: 30, help: 即户主，为文书的送达对象。拟确认的家庭，其户主姓名、家庭人数和金额将在公开网页上公示，确认后长期公布}
  - {name: community, title: 户籍所在社区, type: unit, level: community, help: 本地允许凭居住证申请的，可选择居住地所在社区}
  - {name: card, title: 申请人身份证号码, type: id, only: &staff [intake, repeated, means, members, excess, visit, recheck, confirm, monthly_pay, periodic, adjust, adjust_check, readjust, readjust_check, died, death_day, moved, rebank]}
  - {name: phone, title: 联系电话, type: phone, only: *staff}
  - {name: bank, title: 开户银行, type: text, most: 60, optional: true, only: *staff, help: 如：中国银行某某支行}
  - {name: account, title: 银行账号, type: account, optional: true, only: *staff, help: 须为申请人本人的账户。暂无账户的可先不填，发放前告知社区}
  - name: household
    title: 共同生活的家庭成员
    type: rows
    lists: card
    help: 每人填写一行，含申请人本人；无收入的填 0。个人收入不公开，但根据公示的低保金可推算出核定的家庭收入
    only: *staff
    columns:
      - {name: name, title: 姓名, type: text, most: 30}
      - {name: relation, title: 与申请人的关系, type: choice, choices: [{title: 本人}, {title: 配偶}, {title: 子女}, {title: 父母}, {title: 其他}]}
      - {name: card, title: 身份证号码, type: id}
      - {name: income, title: 月收入, type: money, most: 10000000}
  - {name: heads, title: 家庭人数, type: number, computed: {op: count, of: [household]}}
  - {name: declared, title: 申报的家庭月收入, type: money, only: *staff, computed: {op: sum, of: [household], column: income}}
  - {name: per_head, title: 申报的月人均收入, type: money, only: *staff, computed: {op: quotient, of: [declared, heads]}}
  - {name: hardship, title: 家庭财产、刚性支出和困难情况, type: long, most: 1000, only: *staff, help: 如实填写住房、车辆、存款，医疗、教育等必需支出的项目和金额，以及患病、残疾等情况}
  - {name: kin, title: 家里有人是低保经办人员或居委会成员的近亲属, type: yes}
  - {name: hukou, title: 户口簿, type: file, optional: true, only: *staff, help: &checkable 可通过家庭经济状况核对查明的，无需提供}
  - {name: mandate, title: 家庭经济状况核对授权书, type: file, only: *staff}
  - {name: proofs, title: 收入、疾病、残疾等证明, type: file, optional: true, only: *staff, help: *checkable}
  - {name: earlier, title: 家里有人以前申请的次数, type: number, computed: {op: cases, of: [card]}}
  - {name: standard, title: 本地低保标准（每人每月）, type: money, least: 1, most: 1000000, at: means, help: 按当地政府公布的现行标准填写}
  - {name: verified, title: 核定的家庭月收入, type: money, most: 100000000, at: means, only: *staff, help: 填写家庭收入合计（非人均），并按本地规定扣除不计入收入的部分。低保金须公示，他人可据此推算出本项金额}
  - {name: threshold, title: 全家的低保标准合计, type: money, at: means, computed: {op: product, of: [standard, heads]}}
  - {name: grant, title: 每月低保金, type: money, at: means, computed: {op: difference, of: [threshold, verified]}}
  - {name: died_on, title: 去世日期, type: date, at: died, happened: by_today, help: &last_death 家庭成员均已去世的，填写最后一人去世的日期}
  - {name: found_dead_on, title: 查明的去世日期, type: date, at: death_day, happened: by_today, help: *last_death}
  - {name: new_bank, title: 新开户银行, type: text, most: 60, at: moved, only: *staff}
  - {name: new_account, title: 新账号, type: account, at: moved, only: *staff, help: 请在此填写号码，勿填入办理意见}
clocks:
  - name: total
    title: 审核确认时限
    within: [{n: 25, unit: workday}]
    basis: &total {text: 郑州市中原区的做法：受理后 25 个工作日，特殊情况延长至 40 个工作日。请按本地规定调整, tag: X}
    late: {who: &bureau {role: department.clerk, at: district, units: [{code: "?民政", name: 民政部门}]}, why: 低保审核确认已超期}
order:
  - name: intake
    ask:
      title: 街道受理
      segment: 受理
      does: 核对申请人和材料
      who: &office {role: street.office, at: streets}
      within: [{n: 2, unit: workday}]
      basis: {text: 模板建议：2 个工作日, tag: D}
      answers:
        - {answer: accept, label: 材料齐全，受理, means: done, said: 已受理, clocks: [{do: start, clock: total}]}
      supplement: {}
  - name: repeated
    when: [{of: earlier, at_least: 1}]
    ask:
      title: 核对以往的申请
      segment: 受理
      does: 核对以往的申请和发放记录
      who: *office
      on: total
      basis: *total
      answers:
        - {answer: other, label: 当前未享受，且无其他在办申请, means: done, said: 继续办理, opinion: true}
        - {answer: object, label: 已在保或另有在办申请, means: refusal, said: 不符合条件, opinion: true, danger: true, told: true, then: rejected}
  - {name: investigate, go: means}
  - name: members
    ask:
      title: 核定家庭成员
      segment: 调查
      does: 根据调查情况更正共同生活的家庭成员和收入
      who: *office
      on: total
      basis: *total
      corrects: true
      answers: [{answer: submit, label: 已核定，继续登记调查结果, means: done, said: 已核定家庭成员}]
  - name: means
    ask:
      title: 家庭经济状况调查
      segment: 调查
      does: 入户调查、核对信息，核实财产和刚性支出，核定收入
      who: *office
      on: total
      basis: *total
      answers:
        - {answer: submit, label: 登记调查结果, means: done, said: 已调查, attachment: true}
        - {answer: members, label: 家庭成员与申报的不符, means: done, said: 家庭成员有出入, opinion: true, skips_form: true, then: members}
        - {answer: longer, label: 情况特殊，延长 15 个工作日, means: done, said: 延长时限, opinion: true, told: true, skips_form: true, when: [{of: extended, is: [noted], not: true}], then: extended}
        - {answer: object, label: 不符合条件, means: refusal, opinion: true, danger: true, skips_form: true, told: true, then: rejected}
  - name: excess
    when: [{of: grant, at_least: 1, not: true}]
    ask:
      title: 收入不低于标准
      segment: 调查
      does: 复核收入：人均收入不低于低保标准
      who: *office
      on: total
      basis: *total
      answers:
        - {answer: object, label: 核定无误，不符合条件, means: refusal, said: 不符合条件, opinion: true, danger: true, told: true, then: rejected}
        - {answer: again, label: 核定有误，重新登记, means: return, said: 重新核定, opinion: true, then: means}
  - name: posted
    show:
      title: 最低生活保障审核公示
      text: "{community}{applicant}家庭，共 {heads} 人，拟纳入最低生活保障，每月 {grant}。如有异议，请在公示期内提出。"
      for: {n: 7, unit: day}
      basis: {text: 郑州市中原区的做法：在所在社区公示 7 天。请按本地规定调整, tag: X}
      objections: recheck
  - name: recheck
    ask:
      title: 答复异议
      segment: 公示
      does: 逐条答复异议，重新调查或组织民主评议
      who: *office
      within: &five [{n: 5, unit: workday}]
      basis: &suggested {text: 模板建议：5 个工作日, tag: D}
      answers: [{answer: again, label: 重新调查，再次公示, means: return, said: 重新调查, opinion: true, then: means}]
  - name: visit
    when: [{of: kin, is: [yes], or: [{of: recheck, is: [again]}]}]
    ask:
      title: 民政部门入户调查
      segment: 确认
      does: 对近亲属备案或有群众反映的申请入户调查
      who: *bureau
      above: &government {role: government.office, at: district}
      within: *five
      basis: {text: 郑州市中原区的做法：单独登记备案或者接到投诉举报的，县级民政部门入户调查；5 个工作日为模板建议, tag: X}
      answers:
        - {answer: agree, label: 情况属实, means: consent, attachment: true}
        - {answer: object, label: 不符合条件, means: refusal, opinion: true, danger: true, told: true, then: rejected}
  - name: confirm
    ask:
      title: 街道确认
      segment: 确认
      does: 确认是否给予低保
      who: {role: street.head, at: streets}
      above: *government
      within: [{n: 10, unit: workday}]
      basis: {text: 社会救助法第四十四条：省级政府有规定的由街道确认，否则报区民政部门确认。郑州市中原区的做法：公示期满后 10 个工作日内确认，次月起发放。请按本地规定调整, tag: X}
      answers:
        - {answer: agree, label: 同意给予低保, means: consent, said: 同意, clocks: [{do: stop, clock: total}]}
        - {answer: again, label: 请重新调查, means: return, said: 重新调查, opinion: true, then: means}
        - {answer: object, label: 不同意, means: refusal, opinion: true, danger: true, told: true, then: rejected}
  - {name: decision, issue: {title: 最低生活保障确认通知书, means: consent, to: "{applicant}", text: "您家于{case.filed}提出的申请，经调查和公示，确认给予最低生活保障：保障 {heads} 人，每月 {grant}，自次月起发放。\n家庭人口、收入或者财产有变化的，请及时告知街道。", signed: "{confirm.unit}", applicant: true}}
  - name: announced
    show:
      title: 最低生活保障确认决定公布
      text: "经审核，确认给予{community}{applicant}家庭最低生活保障，保障 {heads} 人，每月 {grant}。"
      basis: {text: 社会救助法第四十五条：在申请家庭所在的社区公布确认决定, tag: T}
  - {name: running, phase: "已确认给予低保，按月发放，定期核查"}
  - {name: listed, enter: {register: 低保家庭, fields: &row [applicant, community, card, heads, grant], state: 在保, otherwise: 已中止, readers: case, key: case}}
  - name: support
    side:
      - do:
          - name: months
            every:
              period: {n: 1, unit: month}
              times: 60
              basis: {text: 模板建议：自确认的次月起按月发放，满 5 年重新申请。请按本地规定调整, tag: D}
              do:
                - name: monthly_pay
                  ask:
                    title: 按月发放
                    segment: 发放核查
                    does: 发放本月的低保金
                    who: *office
                    within: *five
                    basis: *suggested
                    binding: true
                    payment: {amount: grant, payees: [applicant], bank: bank, accounts: [account], until: [died_on, found_dead_on]}
                    answers: [{answer: paid, label: 已发放, means: done, pays: true}]
      - do:
          - name: reviews
            every:
              period: {n: 6, unit: month}
              times: 10
              basis: {text: 社会救助法第四十六条：定期核查。重庆市的做法：收入不固定、有劳动能力的家庭每半年核查一次，其他每年一次。模板一律按半年，满 5 年重新申请，请在末次核查时告知并听取意见, tag: X}
              do:
                - name: periodic
                  ask:
                    title: 定期核查
                    segment: 发放核查
                    does: 核查家庭人口、收入和财产的变化；可能调减或停发的，听取保障对象的意见并记录
                    who: *office
                    within: &ten [{n: 10, unit: workday}]
                    basis: {text: 模板建议：10 个工作日, tag: D}
                    answers:
                      - {answer: same, label: 无明显变化，继续发放, means: done, said: 继续发放}
                      - {answer: changed, label: 有变化，提请调整或者停发, means: done, said: 有变化, opinion: true}
                - name: adjust
                  when: [{of: periodic, is: [changed]}]
                  ask: &adjust
                    title: 调整或停发
                    segment: 发放核查
                    does: 按当前的户主、家庭成员、收入和标准重新核定，说明理由；调减或停发前须听取保障对象的意见；更换户主的，另办「变更账号」
                    who: {role: street.head, at: streets}
                    above: *government
                    within: *ten
                    basis: {text: 社会救助法第四十七条、第四十八条：调减或终止前听取意见，决定后书面告知理由；10 个工作日为模板建议, tag: T}
                    updates: [applicant, card, phone, household, standard, verified]
                    answers:
                      - {answer: adjust, label: 按重新核定的金额发放, means: done, said: 已重新核定, opinion: true, told: true}
                      - {answer: keep, label: 不调整, means: done, opinion: true, skips_form: true, when: [{of: adjust_check, is: [again], not: true}]}
                      - {answer: stop, label: 已听取意见，决定停发, means: done, said: 停发, opinion: true, danger: true, told: true, then: stopped}
                      - {answer: died, label: 家庭成员均已去世，停发, means: done, said: 停发, opinion: true, danger: true, skips_form: true, then: death_day}
                - {name: above_standard, when: &nothing [{of: grant, at_least: 1, not: true}], go: stopped}
                # Whoever has entered an amount does not approve it. After a return, only values that pass this check end the review.
                - name: adjust_check
                  when: &adjusted [{of: periodic, is: [changed]}, {of: adjust, is: [adjust]}]
                  ask: &check
                    title: 复核重新核定
                    segment: 发放核查
                    does: 复核重新核定的户主、家庭成员和低保金
                    who: *bureau
                    above: *government
                    within: *five
                    basis: *suggested
                    answers:
                      - {answer: agree, label: 复核无误, means: consent}
                      - {answer: again, label: 请街道重新核定, means: return, said: 重新核定, opinion: true, then: adjust}
                - name: relisted
                  when: *adjusted
                  enter: &listed {register: 低保家庭, fields: *row, state: 在保, otherwise: 已中止, readers: case, key: case}
                - name: adjust_letter
                  when: *adjusted
                  issue: {title: 最低生活保障金核定通知书, means: done, to: "{applicant}", text: "经定期核查，您家的最低生活保障重新核定为：保障 {heads} 人，每月 {grant}。理由：{adjust.opinion}\n{case.appeal}", signed: "{adjust.unit}", applicant: true}
  - {name: due, enter: {register: 低保家庭, fields: *row, state: 待重新申请, readers: case, key: case}}
  - {name: due_letter, issue: {title: 最低生活保障期满告知书, means: done, to: "{applicant}", text: "您家的最低生活保障金发放至本期为止。理由：保障已满 5 年，须重新申请。仍有困难的，请向社区提出。\n{case.appeal}", signed: "{confirm.unit}", applicant: true}}
  - {name: done, end: {state: completed, text: 已保障满 5 年；仍有困难的，请重新申请}}
  - {name: stopped, enter: &stopped {register: 低保家庭, fields: *row, state: 已停发, readers: case, key: case}}
  - {name: stop_letter, issue: {title: 停发最低生活保障金告知书, means: done, to: "{applicant}", text: "经核查，决定停发您家的最低生活保障金。理由：{adjust.opinion}\n{case.appeal}", signed: "{adjust.unit}", applicant: true}}
  - {name: left, end: {state: completed, text: 已退出低保}}
  - {name: deceased, enter: *stopped}
  - {name: no_household, end: {state: completed, text: 保障对象已去世，低保金停发}}
  - name: extended
    ask:
      title: 批准延长
      segment: 调查
      does: 确认延长审核确认的时限，只能延长一次
      who: {role: street.head, at: streets}
      above: *government
      on: total
      basis: *total
      answers:
        - {answer: noted, label: 延长至 40 个工作日, means: done, said: 已延长, clocks: [{do: extend, clock: total, by: {n: 15, unit: workday}}], then: means}
        - {answer: kept, label: 不延长, means: done, opinion: true, then: means}
  - {name: rejected, end: {state: rejected, text: 不予确认，已书面告知理由, letter: {title: 不予确认告知书, to: "{applicant}", text: "您家于{case.filed}提出的最低生活保障申请，{case.refuser}决定不予确认。\n理由：{case.reason}\n{case.appeal}"}}}
  - name: reported
    ask:
      title: 登记家庭变化
      segment: 发放核查
      does: 登记户主、家庭人口、收入或财产的变化；可能调减或停发的，听取保障对象的意见并记录
      anytime: true
      who: *office
      also: [{role: community.director, at: communities}]
      undated: 获知后随时登记
      basis: {text: 模板建议：无需等待定期核查, tag: D}
      answers: [{answer: changed, label: 提请调整或者停发, means: done, said: 有变化, opinion: true}]
  - name: readjust
    ask:
      <<: *adjust
      title: 按变化调整或停发
      does: 重新核定并说明理由；调减或停发前须听取保障对象的意见；更换户主的，另办「变更账号」；均已去世的，改办「登记去世」
      answers:
        - {answer: adjust, label: 按重新核定的金额发放, means: done, said: 已重新核定, opinion: true, told: true}
        - {answer: keep, label: 不调整, means: done, opinion: true, skips_form: true, when: [{of: readjust_check, is: [again], not: true}], then: resumed}
        - {answer: stop, label: 已听取意见，决定停发, means: done, said: 停发, opinion: true, danger: true, told: true, then: ended}
  - {name: now_above_standard, when: *nothing, go: ended}
  - name: readjust_check
    ask:
      <<: *check
      title: 复核按变化的调整
      answers:
        - {answer: agree, label: 复核无误, means: consent}
        - {answer: again, label: 请街道重新核定, means: return, said: 重新核定, opinion: true, then: readjust}
  - {name: changed_row, enter: *listed}
  - {name: change_letter, issue: {title: 最低生活保障金调整通知书, means: done, to: "{applicant}", text: "经核查，您家的最低生活保障调整为：保障 {heads} 人，每月 {grant}。理由：{readjust.opinion}\n{case.appeal}", signed: "{readjust.unit}", applicant: true}}
  - {name: resumed, go: back}
  - {name: ended, enter: *stopped}
  - {name: end_letter, issue: {title: 停发最低生活保障金告知书, means: done, to: "{applicant}", text: "经核查，决定停发您家的最低生活保障金。理由：{readjust.opinion}\n{case.appeal}", signed: "{readjust.unit}", applicant: true}}
  - {name: leaving, go: left}
  - name: died
    ask:
      title: 登记去世
      segment: 发放核查
      does: 登记去世并结束本办件；仍有其他家庭成员的，批准前请补正申请人，批准后请通过「登记家庭变化」变更户主
      anytime: true
      who: *office
      also: [{role: community.director, at: communities}]
      undated: 获知后随时登记
      basis: {text: 模板建议：当事人去世的，不再出具文书, tag: D}
      answers:
        - {answer: lapsed, label: 申请人已去世，终止办理, means: done, said: 申请人已去世, opinion: true, danger: true, skips_form: true, when: [{of: confirm, is: [agree], not: true}], then: lapsed}
        - {answer: died, label: 家庭成员均已去世，停发, means: done, said: 停发, opinion: true, danger: true, then: deceased}
  - {name: lapsed, end: {state: withdrawn, text: 申请人已去世，终止办理；其他家庭成员仍有困难的，可以另行申请}}
  - name: death_day
    ask:
      title: 登记去世日期
      segment: 发放核查
      does: 登记核查中查明的去世日期
      who: {role: street.head, at: streets}
      above: *government
      within: *five
      basis: *suggested
      answers: [{answer: submit, label: 登记并结束本办件, means: done, said: 已登记去世日期, then: deceased}]
  - name: moved
    ask:
      title: 变更账号
      segment: 发放核查
      does: 报告新的开户银行和账号
      anytime: true
      who: {role: community.director, at: communities}
      also: [*office]
      undated: 发生变更时登记
      basis: {text: 模板建议：随时登记, tag: D}
      answers: [{answer: reported, label: 报街道核实, means: done, said: 已报告, opinion: true}]
  - name: rebank
    ask:
      title: 核实账号
      segment: 发放核查
      does: 核实报告的新账号属于收款人本人
      who: {role: street.head, at: streets}
      above: *government
      within: *five
      basis: {text: 模板建议：由发放人以外的人员核实，5 个工作日, tag: D}
      updates: [bank, account]
      adopts: {bank: new_bank, account: new_account}
      answers:
        - {answer: changed, label: 属实，改用新账号, means: consent, said: 账号已变更}
        - {answer: keep, label: 不变更, means: done, opinion: true, skips_form: true}
  - {name: rebanked, go: back}
