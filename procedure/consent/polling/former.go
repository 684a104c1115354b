package polling

import (
	"strings"

	"gongzhi/procedure"
)

// isFormerMeetingNotice reports whether n is the decision of a residents' meeting that the first release posted without a code.
func isFormerMeetingNotice(n procedure.Posted) bool {
	return n.What == "" && strings.HasSuffix(n.Title, "：居民会议决定公告")
}
