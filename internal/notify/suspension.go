package notify

import (
	"fmt"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// reportSuspension tells the holders of the open tasks and the applicant that the case is suspended.
func (s CaseState) reportSuspension(e procedure.Event) []Message {
	const remark = "已被运行监控人员挂起，解除前无法办理。原因请打开办件查看"
	m := newMessage(e, s.Case)
	m.Kind, m.Except = Delayed, []string{e.Actor.User}
	m.Remark = remark

	return append(toApplicant(m, s.Case), s.tellHolders(e, func(t record.Task) string {
		if isApplicant(t.Holder, s.Case) {
			return ""
		}
		return "办件" + remark
	})...)
}

// reportLifting tells the holders of the open tasks that they can act again, and by when.
func (s CaseState) reportLifting(e procedure.Event) []Message {
	return s.tellHolders(e, func(t record.Task) string {
		switch {
		case t.Due == nil:
			return fmt.Sprintf("办件已解除挂起，「%s」可以继续办理", t.Title)
		case t.Due.After(e.At):
			return fmt.Sprintf("办件已解除挂起，「%s」的期限为 %s，请按时办理", t.Title, formatDay(formatDeadline(t)))
		}
		return fmt.Sprintf("办件已解除挂起，「%s」的期限（%s）已过，请尽快办理", t.Title, formatDay(formatDeadline(t)))
	})
}

// reportRestoredDays tells the holders of the open tasks on the clock p of the deadline that they have after a
// correction has held them. It returns nil if the clock has moved for another reason.
func (s CaseState) reportRestoredDays(e procedure.Event, p procedure.Clocked) []Message {
	return s.tellHolders(e, func(t record.Task) string {
		if p.Ground != procedure.GroundHold || t.Clock != p.Clock {
			return ""
		}
		t.Due, t.Day = &p.Deadline.Due, p.Deadline.Day.String()
		return fmt.Sprintf("因等待确认更正，「%s」的期限顺延至 %s，请按时办理", t.Title, formatDay(formatDeadline(t)))
	})
}

// tellHolders returns a message for each open task that an official holds, unless its remark is empty.
func (s CaseState) tellHolders(e procedure.Event, remarkFor func(record.Task) string) (messages []Message) {
	for _, t := range s.Tasks {
		hasReader := !t.Holder.IsMissing() && t.Holder.Role != procedure.Service && t.Holder.Role != procedure.Resident
		if !t.Unfinished() || !hasReader {
			continue
		}

		m := newMessage(e, s.Case)
		m.Source += "." + t.ID
		m.Kind, m.To = Update, t.Holder
		m.Subject = "待您办理"
		m.Remark = remarkFor(t)
		if m.Remark != "" {
			messages = append(messages, m)
		}
	}
	return messages
}
