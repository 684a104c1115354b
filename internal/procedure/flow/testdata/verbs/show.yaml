order:
  - name: shown
    show:
      title: 公示
      text: "拟同意{matter}。"
      for: {n: 7, unit: day}
      basis: {text: 本区设定, tag: D}
      hearing: {who: {role: street.office, at: streets}, refuses: rejected}
