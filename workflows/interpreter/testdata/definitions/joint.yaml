# After the district, each community consents, and the letter names no signer.
format: 6
name: 共用场地
summary: 区里审查，涉及的社区各自同意。
prefix: GY
title: "{matter}"
starts: [street.office]
concerned: places
above: {role: government.office, at: district}
form:
  - {name: matter, title: 事项, type: text}
  - {name: places, title: 社区, type: units, level: community}
order:
  - name: first
    ask:
      title: 区里审查
      does: 审查
      who: {role: admission.office, at: district}
      basis: &own {text: 本区设定, tag: D}
      within: &days [{n: 3, unit: workday}]
      answers: &answers
        - {answer: agree, label: 同意, means: consent}
        - {answer: object, label: 不同意, means: refusal, opinion: true, danger: true, then: rejected}
  - name: all
    each:
      of: places
      do:
        - name: local
          ask: {title: 社区意见, does: 审查, who: {role: community.director, at: unit}, basis: *own, within: *days, answers: *answers}
  - name: grant
    issue: {title: 批准通知书, to: "{case.host}", text: "「{matter}」已经批准。"}
  - name: done
    end: {state: completed, text: 已批准}
  - name: rejected
    end: {state: rejected, text: 没有批准}
