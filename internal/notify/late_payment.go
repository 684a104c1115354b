package notify

import (
	"time"

	"gongzhi/calendar"
)

// withoutBlame words the escalation of a payment that reached its payer only after its day, at the moment since.
func (m Message) withoutBlame(since time.Time) Message {
	m.Remark = "付款的期限是 " + formatDay(m.Day) + "，" + calendar.DateOf(since).Long() + "轮到这一步时已经超期"
	m.Day = ""
	return m
}
