package polls

import (
	"strings"

	"gongzhi/internal/procedure"
)

// isFormerMeetingNotice reports whether notice is the decision of a residents' meeting that the first release
// posted without a code.
func isFormerMeetingNotice(notice procedure.Posted) bool {
	return notice.What == "" && strings.HasSuffix(notice.Title, "：居民会议决定公告")
}
