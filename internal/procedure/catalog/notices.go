package catalog

import "gongzhi/internal/elections/election"

// NoticeNumbers parses a district's numbers for election notices, "result=17,leaders=17-1", by notice code. It
// refuses an unknown code.
func NoticeNumbers(text string) (map[string]string, error) { return election.ReadNumbers(text) }
