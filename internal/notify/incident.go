package notify

import (
	"net/url"
	"time"

	"gongzhi/procedure"
)

// OpenIncident is an unresolved problem from the operations page (运行监控), such as a vacant post or a technical
// failure, with the people who are notified because they can resolve it.
type OpenIncident struct {
	ID           string
	Title        string // the title of its kind: 无人可办
	Text         string // what is wrong
	Acknowledged bool   // an operator has taken note of it, or it is assigned to one
	ByName       bool   // its tasks were given to a person, so that no appointment resolves it
	Remedy       string // what every recipient should do; empty if that depends on their role
	Opened       time.Time
	Recipients   []Officer
}

// Officer is an operator or an administrator.
type Officer struct {
	Person
	Unit  string // code of the post's unit, whose routes apply
	Admin bool   // the officer can appoint people
}

// IncidentSource begins the source of an incident's messages. The incident's id follows.
const IncidentSource = "incident."

// line returns the message line for the incident, with what the officer can do about it and on which page.
func (i OpenIncident) line(o Officer) Line {
	l := Line{
		Urgency:  Unresolved,
		Incident: i.ID,
		Title:    i.Text,
		Does:     "打开「运行监控」查看处置办法",
		Page:     "/ops/" + url.PathEscape(i.ID),
	}

	if i.Remedy != "" {
		l.Does = i.Remedy
		return l
	}

	if o.Admin {
		l.Does = "在「管理」的「账号与岗位」中任命人员"
		if i.ByName { // a handover ends all of a person's posts
			l.Does = "联系运行监控人员改派；原办理人已无任何岗位或账号已停用的，也可在「管理」的「账号与岗位」中办理交接"
		}
		l.Page = "/admin/users"
	}

	return l
}

// Messages returns the message that each recipient gets when the incident opens.
func (i OpenIncident) Messages(now time.Time) (list []Message) {
	for _, o := range i.Recipients {
		m := Message{Source: IncidentSource + i.ID, Kind: Incident, At: now, Title: i.Title, Lines: []Line{i.line(o)}}
		m.Page = m.Lines[0].Page
		m.To = procedure.Holder{Unit: o.Unit, User: o.User, UserName: o.Name}
		list = append(list, m)
	}
	return list
}
