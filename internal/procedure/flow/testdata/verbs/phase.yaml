order: [{phase: 已同意，正在实施}]
