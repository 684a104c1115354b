package notify

import (
	"net/url"
	"strconv"
	"time"

	"gongzhi/internal/procedure"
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
	IsFailure    bool   // it degrades health, so its message does not wait for the end of quiet hours
	Returns      int    // how often it has been reopened
	Opened       time.Time
	Recipients   []Officer
}

// Officer is an operator or an administrator.
type Officer struct {
	Person
	Unit  string // code of the post's unit, whose routes apply
	Admin bool   // the officer can appoint people
}

// IncidentSource begins the source of an incident's messages. The incident's id follows, and for a
// reopened one a dot and the number of its returns.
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

// Messages returns the message that each recipient gets when the incident opens or returns.
func (i OpenIncident) Messages(now time.Time) (list []Message) {
	source, title := IncidentSource+i.ID, i.Title
	if i.Returns > 0 {
		source += "." + strconv.Itoa(i.Returns)
		title += "（再次出现）"
	}

	for _, o := range i.Recipients {
		line := i.line(o)
		list = append(list, Message{
			Source:    source,
			To:        procedure.Holder{Unit: o.Unit, User: o.User, UserName: o.Name},
			Kind:      Incident,
			At:        now,
			Title:     title,
			Emergency: i.IsFailure,
			Page:      line.Page,
			Lines:     []Line{line},
		})
	}
	return list
}

// RetellAfter returns how long after its last message an incident that has returned is told again. told is the number
// of its messages so far. The pause doubles from five minutes to about five hours, so that a cause that comes and goes
// sends few messages.
func RetellAfter(told int) time.Duration { return 5 * time.Minute << min(max(told-1, 0), 6) }
