order: [{enter: {register: 申请台账, fields: [matter], filer: true, approver: true, state: 已同意}}]
