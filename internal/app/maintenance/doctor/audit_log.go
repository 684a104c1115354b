package doctor

import (
	"context"
	"fmt"
	"time"
)

// advisedAuditDays is the year for which 互联网政务应用安全管理规定 (article 20) has access logs kept.
const advisedAuditDays = 365

// checkAuditRetention warns if the audit log is kept for less than a year.
func (e *examination) checkAuditRetention(context.Context) Finding {
	days := e.Config.AuditRetention() / (24 * time.Hour)
	if days >= advisedAuditDays {
		return Findingf(OK, "保存 %d 天", days)
	}
	return Finding{
		Level: Warning,
		Text:  fmt.Sprintf("保存 %d 天，不足一年", days),
		Advice: fmt.Sprintf("GONGZHI_RECORD_DAYS：《互联网政务应用安全管理规定》第二十条要求日志留存不少于 1 年，建议设为 %d 或以上",
			advisedAuditDays),
	}
}
