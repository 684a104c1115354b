order: [{name: send, call: {title: 派单, connection: 城运平台, fields: [matter], who: {role: street.office, at: streets}}}]
