order:
  - side:
      - do: [{wait: {title: 准备, for: {n: 3, unit: day}, basis: {text: 本区设定, tag: D}}}]
      - do: [{copy: {who: {role: street.office, at: streets}, why: 请准备场地}}]
