form: [{name: paper, title: 需要书面答复, type: yes}]
order: [{name: written, when: [{of: paper, is: [yes]}], end: {state: completed, text: 已书面答复, letter: {}}}]
