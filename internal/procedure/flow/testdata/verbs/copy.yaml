order: [{copy: {who: {role: street.head, at: streets}, why: "已同意{matter}"}}]
