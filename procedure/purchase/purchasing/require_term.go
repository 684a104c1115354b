package purchasing

import (
	"gongzhi/calendar"
	"gongzhi/procedure"
)

// RequireTerm adds a blocking finding for each of the fields "until" and "from" that is empty. what names whose
// term it is: 服务.
func RequireTerm(found *procedure.Findings, what string, from, until calendar.Date) {
	if until.IsZero() {
		found.Block("form.required", "until", "请填写%s结束的日期", what)
	}
	if from.IsZero() {
		found.Block("form.required", "from", "请填写%s开始的日期", what)
	}
}
