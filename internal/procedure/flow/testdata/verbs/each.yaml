form: [{name: others, title: 参加的社区, type: units, level: community}]
order:
  - each:
      of: others
      do: [{copy: {who: {role: community.director, at: unit}, why: 请参加}}]
