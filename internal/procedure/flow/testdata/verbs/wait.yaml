form: [{name: day, title: 活动日期, type: date}]
order: [{wait: {title: 活动结束, until: day, through: true, basis: {text: 本区设定, tag: D}}}]
