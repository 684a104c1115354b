order:
  - name: vote
    open:
      kind: consent
      title: 业主表决
      who: {role: community.director, at: communities}
      within: {n: 5, unit: workday}
      take: {title: matter}
      write: {question: "是否同意{matter}？"}
      set: {vote_only: true}
  - {when: [{of: vote, is: [rejected]}], go: rejected}
