package purchases

import (
	"gongzhi/calendar"
	"gongzhi/internal/procedure"
)

// RequireTerm blocks a form that lacks the first or the last day of a period, with a finding for each of the fields
// "until" and "from" that is empty. what names the period in the message, for example 服务 (service).
func RequireTerm(found *procedure.Findings, what string, from, until calendar.Date) {
	if until.IsZero() {
		found.Block("form.required", "until", "请填写%s结束日期", what)
	}
	if from.IsZero() {
		found.Block("form.required", "from", "请填写%s开始日期", what)
	}
}
