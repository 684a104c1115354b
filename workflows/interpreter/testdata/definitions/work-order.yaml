format: 3
name: 维修派单
summary: 派给城运平台，抄告物业平台，等处置结果
prefix: WX
starts: [community.director]
title: "{matter}"
above: {role: street.head, at: streets}
form:
  - {name: matter, title: 事项, type: text}
order:
  - {name: send, call: {title: 派单, connection: 城运平台, fields: [matter], who: {role: street.office, at: streets}}}
  - {name: copy, call: {title: 抄告, connection: 物业平台, fields: [matter], who: {role: street.office, at: streets}}}
  - name: result
    ask: {title: 处置, does: 反馈处置结果, system: 城运平台, who: {role: street.office, at: streets}, within: [{n: 3, unit: workday}],
      basis: {text: 本区设定, tag: D}, answers: [{answer: done, label: 已办好}]}
  - end: {state: completed, text: 已办好}
