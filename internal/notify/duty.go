package notify

import (
	"fmt"
	"net/url"
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/cases/awaited"
	"gongzhi/internal/procedure"
)

// A duty is work that no workflow task asks for, such as the review of a contract. Its holders are the posts or persons
// of whom any one may do it. It has no workflow timers, so this file derives its messages from the current time.
//
// The holders first get a request to do the work (the kind Opened). As the deadline nears, the duty reaches one level
// of reminder (rung) after another: an early reminder, a yellow card, "due today", a red card once it is late, and last
// the escalation, which tells the holders' superiors.

// lateDutiesPage lists the late duties that are reported to its reader.
const lateDutiesPage = "/desk?tab=overdue"

// DutyMessages returns the messages for the level that a duty has reached, as the timers of a task would cause them. It
// may be called again and again at one level. A message's Source is a key that names the duty, its deadline and the
// kind of message, and the outbox drops a repeat of that key. Reminders after the escalation are in the digests, the
// periodic summaries of a user's open work.
func DutyMessages(duty awaited.Duty, cal *calendar.Calendar, now time.Time) (list []Message) {
	if duty.IsSuspended() { // its case is paused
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
	dayInSource := message.Day // an escalation may clear message.Day below, but its source must keep the day

	add := func(kind Kind, to procedure.Holder) {
		message.Kind = kind
		message.To = to
		message.Source = dutySource(duty.Cause(), dayInSource, kind)
		if kind == Opened && duty.Review != nil {
			list = append(list, asReviewRequest(message, *duty.Review))
			return
		}
		list = append(list, message)
	}

	rung := duty.Rung(cal, now)
	kind := chooseDutyKind(duty, rung)

	// A duty that arises on Monday and is due on Friday needs no early reminder, because the request has just said the
	// same. The request takes its place, and the outbox drops it as a repeat. Three fields keep the reminder:
	//
	//   - Announced: the holders learn of the duty in another way, and so get no request.
	//   - Author: this user's own act has caused the duty, as by entering a contract, and so he gets no request.
	//   - Pressing: no reminder may be skipped, as for a deadline that the law sets.
	doAllGetRequest := !duty.Announced && duty.Author == ""
	maySkipReminder := !duty.Pressing && isShortNotice(cal, duty.Since, duty.Day) // at most seven working days
	if kind == Early && doAllGetRequest && maySkipReminder {
		kind = Opened
	}
	if kind == Opened && duty.Author != "" {
		message.Except = append(slices.Clip(message.Except), duty.Author) // the users who do not get the message
	}

	// A duty is Vacant if nobody can do it, as when its post has no holder. Only the escalation then has a reader.
	if kind != "" && !duty.Vacant {
		for _, h := range duty.Holders {
			add(kind, h)
		}
	}

	if rung == procedure.RungEscalate {
		message.Who = duty.Holders[0].Post() // the first holder is the responsible one
		if duty.Vacant {
			message.Remark = "该岗位当前无办理人，请系统管理员任命人员" // "the post is vacant; appoint somebody"
		}
		message.Page = lateDutiesPage
		if message.Case != "" {
			message.Page = "/cases/" + url.PathEscape(message.Case)
		}

		// Delays has a key for each delay that this message reports, so that the next digests can tell what is new.
		for _, item := range duty.Items() {
			digestLine := DigestInput{Now: now}.lineOf(item)
			message.Delays = append(message.Delays, delayKey(item.Cause, digestLine.Holders[0].Name, digestLine.Day))
		}

		// A payment that was due on 1 April, but reached its payer only on 5 April, is not reported as his delay.
		if duty.BecamePayableLate() && !duty.Vacant {
			message = message.withoutBlame(duty.Since)
		}
		for _, superior := range duty.FirstTold {
			add(Escalated, superior)
		}
	}

	return list
}

// asReviewRequest turns the first message of a duty into the request to review a contract's entry. Its source has no
// day, so it is not repeated when a payment begins to wait.
func asReviewRequest(m Message, r awaited.Review) Message {
	m.Kind = Funding // the kind whose title is 合同待复核 (contract awaits review)
	m.Source = fmt.Sprintf("contract.%s.review.%d", m.Contract, r.Seq)
	m.TaskTitle = r.What
	m.From = r.By
	m.Remark = r.Meanwhile
	return m
}

// chooseDutyKind returns the kind of message that a duty's holders get at a level, or "" for none. rung is "" before
// the first reminder. The levels before the last day share one kind, so that there is one such reminder: Owing for a
// duty under a contract, and Early for any other.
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

// dutySource returns the key by which the outbox recognises a repeated message. cause identifies the duty.
func dutySource(cause, day string, kind Kind) string { return cause + "." + day + "." + string(kind) }

// ReportSources returns the Source of every message that m.Reports can hold: those of the weekly digests, and that of
// the escalation of each duty with a deadline. Among the digest's items, a duty has the reason Owed.
func (m DigestInput) ReportSources() []string {
	sources := m.weeklySources()
	for _, i := range m.Items {
		if i.Reason == awaited.Owed && i.Deadline {
			sources = append(sources, dutySource(i.Cause, i.Day.String(), Escalated))
		}
	}
	return sources
}
