package ops

import (
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/procedure"
)

// The entry types of an incident's history.
const (
	Opened       = "opened"
	Changed      = "changed"
	Reopened     = "reopened"
	Ended        = "resolved"
	Acknowledge  = "acknowledged"
	Assign       = "assigned"
	Comment      = "comment"
	ActRemedy    = "remedy"  // what was done about it
	RemedyResult = "outcome" // what came of it
)

// Act is a user's action on an incident itself: Acknowledge, Assign, Comment or Ended. Remedies act on its cases.
type Act struct {
	What    string
	Version int64 // the one the incident was read with
	By      string
	ByName  string
	To      string // of Assign
	ToName  string
	Text    string
	At      time.Time
	Cured   bool // of RemedyResult: something was done, whether it helps or not
}

// Error codes of actions on incidents.
const (
	CodeStale = "incident.stale"
	CodeOver  = "incident.over"
	CodeKnown = "incident.known"
)

// Act applies an action to an incident and returns the change. last is the newest history entry; on a version
// conflict the error describes it.
func (i Incident) Act(a Act, last Entry) (Change, error) {
	switch {
	case a.Version != i.Version:
		return Change{}, procedure.Errorf(procedure.Conflict, CodeStale, "%s，您的操作没有生效。请刷新后再办", last.said(a.At))
	case i.State == Resolved && !slices.Contains([]string{Comment, RemedyResult}, a.What):
		return Change{}, procedure.Errorf(procedure.Conflict, CodeOver, "这件事已经解决（%s），不必再办", i.How)
	case a.What == Acknowledge && i.State != Open:
		return Change{}, procedure.Errorf(procedure.Conflict, CodeKnown, "这件事已有人知悉，不必重复登记")
	}
	text := procedure.FullStop(a.Text)
	switch a.What {
	case Acknowledge:
		i.State = Acknowledged
		text = "已知悉。" + text
	case Assign:
		i.State, i.Assignee, i.Named = Assigned, a.To, a.ToName
		text = "指派给" + a.ToName + "。" + text
	case Ended:
		at := a.At
		i.State = Resolved
		i.Ended = &at
		i.How = "人工关闭"
		i.Quiet = true
		text = "人工关闭：" + text
	case RemedyResult:
		if a.Cured && i.State != Resolved {
			at := a.At
			i.Cured = &at
		}
	case Comment, ActRemedy:
	default:
		return Change{}, procedure.Errorf(procedure.Invalid, "incident.act", "没有「%.20s」这种操作", a.What)
	}
	i.Version++
	return Change{Incident: i, History: []Entry{{At: a.At, By: a.By, ByName: a.ByName, What: a.What, Text: text}}}, nil
}

// said is a line of the history as it is told to somebody who came second.
func (e Entry) said(now time.Time) string {
	who := e.ByName
	if e.By == "" {
		who = "系统"
	}
	what, known := map[string]string{
		Acknowledge: "登记了知悉", Assign: e.Text, Comment: "写了备注", Ended: "关闭了它", Reopened: "重新打开了它", ActRemedy: "做了处置",
		RemedyResult: "记下了处置结果",
	}[e.What]
	if !known {
		what = "更新了它"
	}
	what = trimStop(what)
	return who + "已先一步在" + clockOf(e.At, now) + what
}

func trimStop(text string) string {
	if n := len(text) - len("。"); n >= 0 && text[n:] == "。" {
		return text[:n]
	}
	return text
}

func clockOf(t, now time.Time) string {
	return calendar.DateOf(t).Seen(now) + t.In(calendar.Zone).Format(" 15:04")
}
