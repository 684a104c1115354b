order: [{name: told, issue: {title: 批复, to: "{case.host}", text: "同意{matter}。", signed: "{review.unit}"}}]
