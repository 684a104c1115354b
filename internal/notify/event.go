package notify

import (
	"encoding/json"
	"fmt"
	"strings"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// This file turns the case events that have one obvious recipient, such as a new task or a reminder, into
// notification messages. A "rung" is a level of reminder, from the early one to the escalation to a superior.

var notifiedEvents = map[procedure.EventType]bool{
	procedure.TaskOpened: true, procedure.TaskMoved: true, procedure.TaskReopened: true, procedure.TaskReminded: true,
	procedure.TaskUrged: true, procedure.CaseCopied: true, procedure.CaseClosed: true,
}

// CausesMessage reports whether MessageOf handles events of this type. Other types may still cause
// messages: see MayBeNews.
func CausesMessage(t procedure.EventType) bool { return notifiedEvents[t] }

var rungKinds = map[procedure.Rung]Kind{
	procedure.RungEarly:    Early,
	procedure.RungYellow:   Yellow,
	procedure.RungDue:      Due,
	procedure.RungRed:      Red,
	procedure.RungEscalate: Escalated,
}

// MessageOf returns the message for an event for which CausesMessage is true. task looks up a task of the case as
// it is after the event.
func MessageOf(event procedure.Event, c record.Case, task func(id string) (record.Task, error)) (Message, error) {
	message := newMessage(event, c)
	from := event.Actor.Title()
	if event.Actor.IsSystem() {
		from = "系统"
	}

	switch event.Type {
	case procedure.CaseCopied:
		var p procedure.Copied
		err := json.Unmarshal(event.Data, &p)
		message.Kind = Copied
		message.To = p.To
		message.From = from
		message.Remark = copyRemark(event, p)
		if p.Order {
			message.Kind = Order
		}
		return message, err
	case procedure.CaseClosed:
		message.Kind, message.State = Closed, c.State
		message.To, message.FiledAs = applicantOf(c), filingPostOf(c)
		if c.Result != c.State.Ending() {
			message.Remark = strings.TrimSuffix(c.Result, "。")
		}
		return message, nil
	}

	var p struct {
		Task string            `json:"task"`
		Rung procedure.Rung    `json:"rung"`
		To   *procedure.Holder `json:"to"`
		How  procedure.Action  `json:"how"`
	}
	if err := json.Unmarshal(event.Data, &p); err != nil {
		return message, err
	}

	t, err := task(p.Task)
	if err != nil {
		return message, err
	}
	message.Task = t.ID
	message.TaskTitle = t.Title

	message.Subject = t.Subject
	message.Day = formatDeadline(t.AsOwed())
	message.To = t.Holder
	switch event.Type {
	case procedure.TaskOpened:
		message.Kind = Opened
	case procedure.TaskReopened:
		message.Kind = Reopened
	case procedure.TaskMoved:
		message.Kind, message.From = Moved, from
		if p.How == procedure.ActReseat { // nobody has handed it on
			message.Kind, message.From = Opened, ""
		}
	case procedure.TaskUrged:
		message.Kind, message.From = Urged, from
	case procedure.TaskReminded:
		if message.Kind = rungKinds[p.Rung]; message.Kind == "" {
			return message, fmt.Errorf("rung %q is unknown", p.Rung)
		}
		if p.To != nil { // an escalation, which the outbox addresses to each of procedure.Reminded.Told
			message.Who, message.To = t.Holder.Renamed(event).Title(), p.To.Renamed(event)
			// the delay is not the present holder's
			if o := t.Overdue; o != nil && o.By != nil && t.Card != procedure.CardRed {
				message.Day, message.Remark =
					"", fmt.Sprintf("本件已于 %s 在%s承办期间超期", formatDay(o.Day), o.By.Title())
			} else if t.Due != nil && event.At.Before(*t.Due) { // reported by hand, and its holder is not late
				message.Day = ""
			} else if t.CanPay() && t.Due != nil && !t.OpenedAt.Before(*t.AsOwed().Due) {
				message = message.withoutBlame(t.OpenedAt)
			}
		}
	}

	return message, nil
}

// OwnMessage is MessageOf with what follows from the whole case: whose own act has caused the event, whether the task
// is optional, and whether it belongs to a resident's urgent report.
func (s CaseState) OwnMessage(e procedure.Event, task func(id string) (record.Task, error)) (Message, error) {
	m, err := MessageOf(e, s.Case, task)
	if err != nil {
		return m, err
	}

	isInstruction := e.Type == procedure.CaseCopied && e.Actor.IsSystem() // it has no task that would be on his desk
	if e.Type != procedure.TaskReminded && !isInstruction {
		m.Except = s.lastActors(e)
	}
	if isInstruction {
		m.Shares = commandSource(e)
	}

	m.Emergency = m.Task != "" && s.Procedure.Public && s.Case.IsEmergency()
	if m.Kind == Order { // one that a period's end causes at midnight waits for the morning
		m.Emergency = len(s.lastActors(e)) > 0
	}
	if isInstruction || m.Kind == Closed {
		if m.Refusal, err = s.describeSettingAside(e); err != nil {
			return m, err
		}
	}
	if m.Kind == Closed {
		return s.completeClosed(m)
	}
	if m.Task == "" {
		return m, nil
	}

	t, err := task(m.Task)
	if m.To.IsSame(t.Holder) && t.IsLeftToColleagues(s.Case, s.Procedure) {
		m.Except = record.AppendOnce(m.Except, s.Case.Initiator)
	}
	if !m.handsOverTask() {
		return m, err
	}

	stage, _ := s.Procedure.Stage(t.Stage)
	m.LegalDay = t.Due != nil && stage.HasLegalDay(t.Basis)
	if e.Type == procedure.TaskOpened {
		m = s.shareAfterClosedReview(s.shareWithFirst(m, t), t)
	}
	if e.Type == procedure.TaskOpened && stage.Amends != nil && err == nil {
		m, err = s.exceptOpener(m)
	}
	if m.Kind == Opened && stage.MayBeOptional() {
		m.Remark = "本项为可选"
	}

	return m, err
}

// exceptOpener keeps m, which announces the task of an amendment, from the user who has just opened that amendment.
func (s CaseState) exceptOpener(m Message) (Message, error) {
	opened, err := s.Earlier(procedure.AmendmentOpened)
	if err != nil || len(opened) == 0 {
		return m, err
	}
	if last := opened[len(opened)-1]; m.At.Sub(last.At) < ownActWithin {
		m.Except = append(m.Except, last.Actor.User)
	}
	return m, nil
}

// newMessage returns a message with the source, time and case of an event. The caller sets its kind and recipient.
func newMessage(e procedure.Event, c record.Case) Message {
	return Message{
		Source:    fmt.Sprintf("%s.%d", e.Case, e.Seq),
		Case:      e.Case,
		Seq:       e.Seq,
		At:        e.At,
		Title:     TitleOf(c),
		Procedure: c.Kind,
	}
}

// TitleOf returns what messages call a case. The title of a confined case may be private, so its procedure's
// name stands for it.
func TitleOf(c record.Case) string {
	if c.Confined {
		return c.KindName
	}
	return c.Title
}

// applicantOf returns the person who filed a case or, if a schedule filed it, the post on whose behalf it did.
func applicantOf(c record.Case) procedure.Holder {
	if c.Initiator == "" {
		return procedure.Holder{Unit: c.Unit, UnitName: c.UnitName, Role: c.InitiatorRole}
	}
	return procedure.Holder{Unit: c.Unit, UnitName: c.UnitName, User: c.Initiator, UserName: c.InitiatorName}
}

// HandoverMessage returns the message to user (a login) who took over c's task t with a post. from is the sender;
// source is the handover's id.
func HandoverMessage(source string, c record.Case, t record.Task, user, from string, at time.Time) Message {
	m := Message{
		Source:    source + "." + t.ID,
		Kind:      Moved,
		At:        at,
		Case:      t.Case,
		Title:     TitleOf(c),
		Procedure: t.Kind,
		Task:      t.ID,
		TaskTitle: t.Title,
		Subject:   t.Subject,
		Day:       formatDeadline(t),
		From:      from,
		To:        t.Holder,
	}
	m.To.User = user
	return m
}

// Absorb adds the holder of an escalation to m, if m reports the same stage to the same superior, and
// reports whether it did.
func (m *Message) Absorb(other Message) bool {
	isSameStage := m.Case == other.Case &&
		m.TaskTitle == other.TaskTitle &&
		m.Day == other.Day &&
		m.Remark == other.Remark &&
		m.At.Equal(other.At)
	if m.Kind != Escalated || other.Kind != Escalated || !isSameStage || !m.To.IsSame(other.To) {
		return false
	}

	if m.Late == nil {
		m.Late = []LineHolder{{Name: m.Who, Task: m.Task}}
	}
	m.Late = append(m.Late, LineHolder{Name: other.Who, Task: other.Task})
	m.Who = Line{Holders: m.Late}.holderNames()
	if m.Subject != other.Subject {
		m.Subject = ""
	}

	return true
}

// formatDeadline returns the last day of a task's period, with the time if the period ends within that day.
func formatDeadline(t record.Task) string {
	if t.Due == nil || t.Due.Equal(calendar.DateOf(*t.Due).Start()) {
		return t.Day
	}
	return t.Day + t.Due.In(calendar.Zone).Format(" 15:04")
}

// copyRemark returns a copy's (抄送) remark: the system's reason, or a hint that the user left a note. Notes must not
// leave the platform.
func copyRemark(e procedure.Event, p procedure.Copied) string {
	switch {
	case e.Actor.User == "" && strings.TrimSuffix(p.Remark(), "。") == "请知悉": // the message says as much
		return ""
	case e.Actor.User == "":
		return strings.TrimSuffix(p.Remark(), "。")
	case e.Note != "":
		return "附有留言，详见办理记录"
	}
	return ""
}

// filingPostOf returns the post that gets the applicant's news once the applicant has left it. A confined or
// personal case has none.
func filingPostOf(c record.Case) procedure.Role {
	if c.Confined || c.IsPersonal() {
		return ""
	}
	return c.InitiatorRole
}
