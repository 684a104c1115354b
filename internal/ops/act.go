package ops

import (
	"slices"
	"strings"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
)

// An incident is one cause that blocks cases, as listed for operators. This file handles what a user does with the
// incident itself, such as acknowledging it, assigning it or commenting on it.

// The entry types of an incident's history.
const (
	Opened       = "opened"
	Changed      = "changed"
	Reopened     = "reopened"
	Ended        = "resolved"
	Acknowledge  = "acknowledged"
	Assign       = "assigned"
	Comment      = "comment"
	ActRemedy    = "remedy"  // a repair was applied
	RemedyResult = "outcome" // the outcome of a repair
)

// Act is a user's action on an incident itself: Acknowledge, Assign, Comment or Ended. Repairs act on its cases.
type Act struct {
	What    string
	Version int64 // the version of the incident that the user read
	By      string
	ByName  string
	To      string // for Assign: the assignee
	ToName  string
	Text    string
	At      time.Time
	Cured   bool   // for RemedyResult: the repair was carried out, whether or not it helped
	Remedy  Remedy // for RemedyResult
}

// Error codes of actions on incidents.
const (
	CodeStale = "incident.stale"
	CodeOver  = "incident.over"
	CodeKnown = "incident.known"
)

// Act returns the change that action a makes to the incident. It refuses a stale version (the error then describes
// last, the newest history entry), an acknowledgement unless the incident is Open, and anything but a comment or a
// remedy's result once it is resolved.
func (i Incident) Act(a Act, last Entry) (Change, error) {
	switch {
	case a.Version != i.Version:
		return Change{}, procedure.Errorf(procedure.Conflict, CodeStale, "%s，您的操作未生效。请刷新后重试",
			last.describeConflict(a.At))
	case i.State == Resolved && !slices.Contains([]string{Comment, RemedyResult}, a.What):
		return Change{}, procedure.Errorf(procedure.Conflict, CodeOver, "该卡点已解决（%s），无需处置", i.How)
	case a.What == Acknowledge && i.State != Open:
		return Change{}, procedure.Errorf(procedure.Conflict, CodeKnown, "该卡点已登记知悉，无需重复登记")
	}

	text := procedure.FullStop(a.Text)
	switch a.What {
	case Acknowledge:
		i.State = Acknowledged
		text = "已知悉。" + text
	case Assign:
		i.State = Assigned
		i.Assignee = a.To
		i.Named = a.ToName
		text = "指派给" + a.ToName + "。" + text // also names the audit entry, so the words stay
	case Ended:
		i.State = Resolved
		i.Ended = &a.At
		i.How = "人工关闭"
		i.Quiet = true
		text = "人工关闭：" + text
	case RemedyResult:
		if a.Cured && i.State != Resolved {
			i.Cured, i.CuredBy = &a.At, a.Remedy
		}
	case Comment, ActRemedy:
	default:
		return Change{}, procedure.Errorf(procedure.Invalid, "incident.act", "不支持「%.20s」操作", a.What)
	}

	i.Version++
	return Change{Incident: i, History: []Entry{{At: a.At, By: a.By, ByName: a.ByName, What: a.What, Text: text}}}, nil
}

// describeConflict describes the entry to a user whose action conflicts with it.
func (e Entry) describeConflict(now time.Time) string {
	what, known := map[string]string{
		Acknowledge:  "登记知悉",
		Assign:       e.Text,
		Comment:      "添加备注",
		Ended:        "关闭该卡点",
		Reopened:     "重新打开该卡点",
		ActRemedy:    "执行处置",
		RemedyResult: "记录处置结果",
	}[e.What]
	if !known {
		what = "更新该卡点"
	}
	return e.formatConflict(trimFullStop(what), now)
}

// formatConflict returns "<author> has already, at <time>, <what>" in Chinese. what is a verb phrase; the year
// of now is omitted.
func (e Entry) formatConflict(what string, now time.Time) string {
	who := e.ByName
	if e.By == "" {
		who = "系统"
	}
	return who + "已于" + formatDayAndTime(e.At, now) + what
}

func trimFullStop(text string) string { return strings.TrimSuffix(text, "。") }

// formatDayAndTime formats t as a Chinese date with the local time of day. It omits the year if
// that is the year of now.
func formatDayAndTime(t, now time.Time) string {
	return calendar.DateOf(t).Seen(now) + t.In(calendar.Zone).Format(" 15:04")
}
