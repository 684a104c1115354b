# Two bodies consent side by side, and the letter of grant goes out before the last approval.
format: 6
name: 占道许可
summary: 两家同时审查，区里最后审批。
prefix: ZD
title: "{matter}"
starts: [community.director]
above: {role: street.head, at: streets}
form:
  - {name: matter, title: 事项, type: text}
order:
  - name: both
    side:
      - do:
          - name: local
            ask:
              title: 街道审查
              does: 审查
              who: {role: street.office, at: streets}
              basis: &own {text: 本区设定, tag: D}
              within: &days [{n: 3, unit: workday}]
              answers: &answers
                - {answer: agree, label: 同意, means: consent}
                - {answer: object, label: 不同意, means: refusal, opinion: true, danger: true, then: rejected}
      - do:
          - name: office
            ask: {title: 区里审查, does: 审查, who: {role: admission.office, at: district}, basis: *own, within: *days, answers: *answers}
  - name: grant
    issue: {title: 批准通知书, to: "{case.host}", text: "「{matter}」已经批准。"}
  - name: last
    ask: {title: 热线复核, does: 复核, who: {role: hotline, at: district}, basis: *own, within: *days, answers: *answers}
  - name: done
    end: {state: completed, text: 已批准}
  - name: rejected
    end: {state: rejected, text: 没有批准}
