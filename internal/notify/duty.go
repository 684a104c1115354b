package notify

import (
	"fmt"
	"net/url"
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/domain/awaited"
	"gongzhi/procedure"
)

// A duty is work that no workflow task asks for, such as the review of a contract (see awaited.Duty). It has no
// workflow timers, so this file derives its requests and reminders from the current time.

// lateDutiesPage lists the late duties that are reported to its reader.
const lateDutiesPage = "/desk?tab=overdue"

// DutyMessages returns the messages for the reminder level that a duty has reached, as the timers of a task would
// cause them. Their sources (deduplication keys) name the duty, its deadline and the level, so that the outbox drops
// repeats. Later reminders are in the digests.
func DutyMessages(duty awaited.Duty, cal *calendar.Calendar, now time.Time) (list []Message) {
	if duty.IsSuspended() {
		return nil
	}

	message := Message{
		At:        now,
		Case:      duty.Case.Number,
		Procedure: duty.Case.Kind,
		Contract:  duty.Contract,
		Title:     duty.Matter,
		TaskTitle: duty.Title,
		Page:      duty.Page,
		Except:    duty.Except,
	}

	if duty.HasDeadline {
		message.Day = duty.Day.String()
	}
	day := message.Day // a report may leave the day out of its text, but not out of its source

	add := func(kind Kind, to procedure.Holder) {
		message.Kind = kind
		message.To = to
		message.Source = dutySource(duty.Cause(), day, kind)
		if kind == Opened && duty.Review != nil {
			list = append(list, asReviewRequest(message, *duty.Review))
			return
		}
		list = append(list, message)
	}

	rung := duty.Rung(cal, now)
	kind := chooseDutyKind(duty, rung)
	asksEveryHolder := !duty.Announced && duty.Author == ""
	isRecent := !duty.Pressing && isShortNotice(cal, duty.Since, duty.Day)
	if kind == Early && asksEveryHolder && isRecent {
		kind = Opened // the request serves as the warning
	}
	if kind == Opened && duty.Author != "" {
		message.Except = append(slices.Clip(message.Except), duty.Author)
	}
	if kind != "" && !duty.Vacant {
		for _, h := range duty.Holders {
			add(kind, h)
		}
	}

	if rung == procedure.RungEscalate {
		message.Who = duty.Holders[0].Post()
		if duty.Vacant {
			message.Remark = "该岗位当前无办理人，请系统管理员任命人员"
		}
		message.Page = lateDutiesPage
		if message.Case != "" {
			message.Page = "/cases/" + url.PathEscape(message.Case)
		}
		for _, i := range duty.Items() {
			line := DigestInput{Now: now}.lineOf(i)
			message.Delays = append(message.Delays, delayKey(i.Cause, line.Holders[0].Name, line.Day))
		}
		if duty.BecamePayableLate() && !duty.Vacant {
			message = message.withoutBlame(duty.Since)
		}
		for _, h := range duty.FirstTold {
			add(Escalated, h)
		}
	}

	return list
}

// asReviewRequest turns the first message of a duty into the request to review a contract's entry. Its source has no
// day, so it is not repeated when a payment begins to wait.
func asReviewRequest(m Message, r awaited.Review) Message {
	m.Kind = Funding
	m.Source = fmt.Sprintf("contract.%s.review.%d", m.Contract, r.Seq)
	m.TaskTitle = r.What
	m.From = r.By
	return m
}

// chooseDutyKind returns the kind of message that a duty's holders get at a level, or "". The levels before the last
// day share one kind, so that there is one such reminder.
func chooseDutyKind(d awaited.Duty, rung procedure.Rung) Kind {
	switch {
	case rung == procedure.RungRed || rung == procedure.RungEscalate:
		return Red
	case rung == procedure.RungDue:
		return Due
	case rung != "" && d.Contract != "":
		return Owing
	case rung != "":
		return Early
	case d.Announced:
		return ""
	}
	return Opened
}

func dutySource(cause, day string, kind Kind) string { return cause + "." + day + "." + string(kind) }

// ReportSources returns the Message.Source of every message that m.Reports can hold.
func (m DigestInput) ReportSources() []string {
	sources := m.weeklySources()
	for _, i := range m.Items {
		if i.Reason == awaited.Owed && i.Deadline {
			sources = append(sources, dutySource(i.Cause, i.Day.String(), Escalated))
		}
	}
	return sources
}
