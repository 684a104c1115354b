# Silence leads where consent does, past a copy. The checker refuses it; versions like it are in force.
format: 1
name: 场地申请
summary: 场地申请
prefix: EC
starts: [community.director]
title: '{matter}'
above: {role: street.head, at: streets}
form:
  - {name: matter, title: 事项, type: text}
order:
  - name: a
    ask:
      title: 审核
      does: 审核
      who: {role: street.office, at: streets}
      basis: {text: 本区设定, tag: D}
      within:
        - {n: 1, unit: workday}
      answers:
        - {answer: agree, label: 同意}
        - {answer: object, label: 不同意, opinion: true, danger: true, then: rejected}
      silence: done
  - name: c
    copy:
      who: {role: street.head, at: streets}
      why: 请知悉
  - name: done
    end: {state: completed, text: 街道已同意}
  - name: rejected
    end: {state: rejected, text: 没有批准}
