package notify

import (
	"time"

	"gongzhi/calendar"
)

// withoutBlame rewords the escalation of an overdue payment that reached its payer only at since, after its deadline.
// The text then says that the delay arose earlier.
func (m Message) withoutBlame(since time.Time) Message {
	m.Remark = "付款期限为 " + formatDay(m.Day) + "，" + calendar.DateOf(since).Long() + "到达本环节时已超期"
	m.Day = ""
	return m
}
