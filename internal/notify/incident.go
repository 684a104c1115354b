package notify

import (
	"net/url"
	"time"
)

// OpenIncident is a vacancy or a technical failure that 运行监控 lists, with the people who can resolve it.
type OpenIncident struct {
	ID         string
	Title      string // of its kind: 无人可办
	Text       string // what is wrong
	Unit       string // code; empty for a technical failure
	Opened     time.Time
	Recipients []Person
}

// IncidentSource begins the source of an incident's messages. The incident's id follows.
const IncidentSource = "incident."

func (i OpenIncident) line() Line { return Line{Urgency: Stuck, Incident: i.ID, Title: i.Text} }

// Messages returns the message that each recipient gets when the incident opens.
func (i OpenIncident) Messages(now time.Time) (list []Message) {
	for _, p := range i.Recipients {
		m := Message{Source: IncidentSource + i.ID, Kind: Incident, At: now, Title: i.Title, Lines: []Line{i.line()}}
		m.Page = "/ops/" + url.PathEscape(i.ID)
		m.To.Unit, m.To.User, m.To.UserName = i.Unit, p.User, p.Name
		list = append(list, m)
	}
	return list
}
