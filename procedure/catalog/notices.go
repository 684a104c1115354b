package catalog

import "gongzhi/procedure/election"

// NoticeNumbers parses the local numbering of election notices: result=17,leaders=17-1. It refuses an unknown notice.
func NoticeNumbers(text string) (map[string]string, error) { return election.ReadNumbers(text) }
