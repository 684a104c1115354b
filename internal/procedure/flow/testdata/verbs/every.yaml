order:
  - every:
      period: {n: 3, unit: month}
      times: 4
      basis: {text: 本区设定, tag: D}
      do: [{copy: {who: {role: street.office, at: streets}, why: "第{period}次检查"}}]
