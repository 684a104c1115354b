package notify

import (
	"net/url"
	"time"

	"gongzhi/procedure"
)

// OpenIncident is a vacancy or a technical failure that 运行监控 lists, with the people who can resolve it.
type OpenIncident struct {
	ID         string
	Title      string // of its kind: 无人可办
	Text       string // what is wrong
	Opened     time.Time
	Recipients []Officer
}

// Officer is an operator or an administrator.
type Officer struct {
	Person
	Unit string // code of his post's unit, whose routes his messages take
}

// IncidentSource begins the source of an incident's messages. The incident's id follows.
const IncidentSource = "incident."

func (i OpenIncident) line() Line { return Line{Urgency: Unresolved, Incident: i.ID, Title: i.Text} }

// Messages returns the message that each recipient gets when the incident opens.
func (i OpenIncident) Messages(now time.Time) (list []Message) {
	for _, o := range i.Recipients {
		m := Message{Source: IncidentSource + i.ID, Kind: Incident, At: now, Title: i.Title, Lines: []Line{i.line()}}
		m.Page = "/ops/" + url.PathEscape(i.ID)
		m.To = procedure.Holder{Unit: o.Unit, User: o.User, UserName: o.Name}
		list = append(list, m)
	}
	return list
}
