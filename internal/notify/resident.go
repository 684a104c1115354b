package notify

import (
	"encoding/json"
	"fmt"
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// The kinds of SMS that tell a resident about their own case, whoever has filed it. The texts are fixed, and name
// neither the procedure nor the secret code for looking the case up, because the phone number may be mistyped.
const (
	Received Kind = "received" // the case is registered; gives its number
	Progress Kind = "progress" // a reply, a request for more material, an approval or the end
)

// RemindVoter is the kind of the SMS that reminds a resident of an open vote: see VoterReminder.
const RemindVoter Kind = "remind_voter"

// ForResident reports whether messages of the kind go to a resident.
func (k Kind) ForResident() bool { return k == Received || k == Progress || k == RemindVoter }

// PerDay returns the most SMS of this kind that one phone number gets a day, because anybody can enter a
// stranger's number.
func (k Kind) PerDay() int {
	if k == Received {
		return 3
	}
	return 6
}

const answeredRemark = "已有答复"

// ForJoined returns a resident's message readdressed to the resident of the joined case c, and whether to send it: only
// a message about a reply is sent, and only while c is open.
func (m Message) ForJoined(c record.Case) (Message, bool) {
	m.Source = m.Source + "." + c.Number
	m.Case = c.Number
	m.Seq = 0
	m.Title = c.Title
	m.To.Unit, m.To.UnitName = c.Unit, c.UnitName
	return m, m.Remark == answeredRemark && c.State.Open()
}

// ResidentMessage returns the message that tells a resident of registration, approval, a reply, a needed correction,
// a returned or repeated payment or the case's end, and false for other events. task looks up a task of the case. The
// caller checks that the procedure is public.
func ResidentMessage(
	e procedure.Event, c record.Case, task func(id string) (record.Task, error),
) (Message, bool, error) {
	m := Message{
		Source:    fmt.Sprintf("%s.%d.resident", e.Case, e.Seq),
		Kind:      Progress,
		Case:      e.Case,
		Seq:       e.Seq,
		At:        e.At,
		Title:     c.Title,
		Procedure: c.Kind,
		To:        procedure.Holder{Unit: c.Unit, UnitName: c.UnitName, Role: procedure.Resident},
	}
	switch e.Type {
	case procedure.CaseStarted:
		m.Kind = Received
		return m, true, nil
	case procedure.CasePhased:
		if c.State == procedure.Executing {
			m.Remark = "已批准"
		}
	case procedure.CaseClosed:
		m.Remark = c.State.Ending()
	case procedure.CaseCorrected:
		switch made, _ := e.AsCorrected(); {
		case made.Transfer == nil:
		case made.Transfer.IsReturn:
			m.Remark = "的款项被银行退回，尚未到账"
		case made.Transfer.Waiver == procedure.NotRepeated:
			m.Remark = "的款项重新发放的登记有误，正在更正"
		case made.Transfer.Waiver == procedure.NotOwed:
			m.Remark = "的款项被银行退回后不再发放"
		case made.Transfer.Waiver == procedure.NotReturned:
			m.Remark = "的款项未被银行退回，此前的通知有误"
		default:
			m.Remark = "的款项已重新发放"
		}
	case procedure.TaskOpened:
		var p struct{ Task string }
		if err := json.Unmarshal(e.Data, &p); err != nil {
			return m, false, err
		}
		t, err := task(p.Task)
		if err != nil {
			return m, false, err
		}
		i := slices.IndexFunc(t.Options, func(o procedure.Option) bool { return o.Resident != "" })
		if i >= 0 && t.Added == "" {
			m.Task, m.Remark = t.ID, answeredRemark
			if t.Options[i].Applicant {
				m.Remark = "需要补正"
			}
		}
	}
	return m, m.Remark != "", nil
}

// ResidentDelivery returns the SMS delivery of m, held through the default quiet hours; the phone number is read from
// the case or its roll at sending. sent counts today's earlier messages of the kind to that number: from PerDay on, the
// delivery's state is Dropped.
func ResidentDelivery(m Message, sent int, t Tick) Delivery {
	who := procedure.ResidentOf("")
	d := Delivery{
		ID:      DeliveryID(m.Source, who.User, SMS),
		Channel: SMS,
		Person:  Person{User: who.User, Name: who.Name},
		Kind:    m.Kind,
		Case:    m.Case,
		Task:    m.Task,
		At:      m.At,
		State:   Queued,
		Held:    ResidentSendTime(t.Case),
		Message: m,
		Letter: Letter{
			Subject: m.Kind.Title(),
			Text:    Parcel{Kind: m.Kind, Case: m.Case, Result: m.Remark, Reminder: m.Reminder}.Brief().Text(),
		},
	}

	if sent >= m.Kind.PerDay() {
		d.State, d.Reason = Dropped, fmt.Sprintf("该号码今日已发送 %d 条同类短信，不再发送", m.Kind.PerDay())
	}
	return d
}
