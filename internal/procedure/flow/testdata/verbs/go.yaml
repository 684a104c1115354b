form: [{name: quiet, title: 不用抄送, type: yes}]
order:
  - {when: [{of: quiet, is: [yes]}], go: done}
  - copy: {who: {role: street.office, at: streets}, why: 已同意}
