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

// lateDutiesPage lists the late duties that are reported to its reader.
const lateDutiesPage = "/desk?tab=overdue"

// DutyMessages returns the messages of the level that a duty has reached, as the timers of a task would cause
// them. Their sources name the duty, its deadline and the level, so that the outbox drops repeats. Later
// reminders are in the digests.
func DutyMessages(d awaited.Duty, cal *calendar.Calendar, now time.Time) (list []Message) {
	if d.IsSuspended() {
		return nil
	}
	m := Message{
		At:        now,
		Case:      d.Case.Number,
		Procedure: d.Case.Kind,
		Contract:  d.Contract,
		Title:     d.Matter,
		TaskTitle: d.Title,
		Page:      d.Page,
		Except:    d.Except,
	}
	if d.HasDeadline {
		m.Day = d.Day.String()
	}
	add := func(kind Kind, to procedure.Holder) {
		m.Kind = kind
		m.To = to
		m.Source = dutySource(d.Cause(), m.Day, kind)
		if kind == Opened && d.Review != nil {
			list = append(list, asReviewRequest(m, *d.Review))
			return
		}
		list = append(list, m)
	}
	rung := d.Rung(cal, now)
	kind := chooseDutyKind(d, rung)
	asksEveryHolder := !d.Announced && d.Author == ""
	isRecent := !d.Pressing && isShortNotice(cal, d.Since, d.Day)
	if kind == Early && asksEveryHolder && isRecent {
		kind = Opened // the request serves as the warning
	}
	if kind == Opened && d.Author != "" {
		m.Except = append(slices.Clip(m.Except), d.Author)
	}
	if kind != "" && !d.Vacant {
		for _, h := range d.Holders {
			add(kind, h)
		}
	}
	if rung == procedure.RungEscalate && d.Superior.Unit != "" {
		m.Who = d.Holders[0].Post()
		if d.Vacant {
			m.Remark = "这个岗位现在没有人能办，请系统管理员任命"
		}
		m.Page = lateDutiesPage
		if m.Case != "" {
			m.Page = "/cases/" + url.PathEscape(m.Case)
		}
		for _, i := range d.Items() {
			line := DigestInput{Now: now}.lineOf(i)
			m.Delays = append(m.Delays, delayKey(i.Cause, line.Holders[0].Name, line.Day))
		}
		add(Escalated, d.Superior)
		if d.BecamePayableLate() && !d.Vacant {
			list[len(list)-1] = m.withoutBlame(d.Since)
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
