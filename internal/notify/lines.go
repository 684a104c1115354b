package notify

import (
	"fmt"
	"slices"
	"strings"

	"gongzhi/internal/record"
)

// Some messages, such as the daily digest, list several open items. This file defines an entry of such a list, called
// a Line.

// Urgency is why a line is in a message.
type Urgency string

// The urgencies.
const (
	Overdue    Urgency = "overdue"  // its deadline has passed
	DueToday   Urgency = "today"    // its deadline is today
	Expected   Urgency = "expected" // it has no deadline, and its expected day has come
	Lapsing    Urgency = "lapsing"  // its holder has let several rounds in a row end by silence
	DueSoon    Urgency = "soon"     // an early reminder, for those who have chosen to get them in the digest
	Unresolved Urgency = "incident" // an incident
)

// Line is one entry of a message that lists what is open: a step of a case with those who hold it, or an incident. A
// message with lines is rendered again when it is sent, without what has ended since.
type Line struct {
	Urgency  Urgency      `json:"urgency"`
	Case     string       `json:"case,omitempty"`
	Title    string       `json:"title"` // the title of the case, or what is wrong in an incident
	Step     string       `json:"step,omitempty"`
	Subject  string       `json:"subject,omitempty"`
	Does     string       `json:"does,omitempty"` // what its holders have to do
	Day      string       `json:"day,omitempty"`  // as Message.Day
	For      string       `json:"for,omitempty"`  // whom the recipient represents (代理)
	Holders  []LineHolder `json:"holders,omitempty"`
	Page     string       `json:"page,omitempty"`     // the page on which the recipient resolves an incident
	Incident string       `json:"incident,omitempty"` // id
	Duty     string       `json:"duty,omitempty"`     // its awaited.Item.Cause

	Provisional bool `json:"provisional,omitempty"` // as Message.Provisional
}

// LineHolder is one of those for whom a line's step waits.
type LineHolder struct {
	Name string `json:"name"`
	Task string `json:"task,omitempty"` // id; empty if the holder only follows up a wait
}

// maxLines is how many lines a message lists. The others are only counted.
const maxLines = 10

// setLines stores the first maxLines lines in a message, and counts the others in Rest. Lines about the
// same step are merged.
func (m *Message) setLines(all []Line) {
	type step struct {
		urgency                                             Urgency
		number, title, subject, day, behalf, incident, duty string
	}
	places := map[step]int{}
	for _, l := range all {
		key := step{
			urgency:  l.Urgency,
			number:   l.Case,
			title:    l.Step,
			subject:  l.Subject,
			day:      l.Day,
			behalf:   l.For,
			incident: l.Incident,
			duty:     l.Duty,
		}
		i, known := places[key]
		switch {
		case known && i < maxLines:
			m.Lines[i].Holders = slices.Concat(m.Lines[i].Holders, l.Holders)
		case known:
		case len(places) < maxLines:
			places[key] = len(places)
			m.Lines = append(m.Lines, l)
		default:
			places[key] = len(places)
			if m.Rest == nil {
				m.Rest = map[Urgency]int{}
			}
			m.Rest[l.Urgency]++
		}
	}
}

// ListedTasks returns the ids of the tasks in a message's lines, or of those that it escalates together.
func (m Message) ListedTasks() (ids []string) {
	for _, h := range m.Late {
		ids = append(ids, h.Task)
	}
	for _, l := range m.Lines {
		for _, h := range l.Holders {
			if h.Task != "" {
				ids = append(ids, h.Task)
			}
		}
	}
	return ids
}

// ListedCases returns the numbers of the cases in a message's lines.
func (m Message) ListedCases() (numbers []string) {
	for _, l := range m.Lines {
		if l.Case != "" {
			numbers = record.AppendOnce(numbers, l.Case)
		}
	}
	return numbers
}

// Obsolete reports whether all that m is about has ended: its tasks, or its lines if it lists all. ended holds the ids
// of ended tasks and incidents.
func (m Message) Obsolete(ended map[string]bool) bool {
	if len(m.Late) > 0 {
		return !slices.ContainsFunc(m.Late, func(h LineHolder) bool { return !ended[h.Task] })
	}
	return ended[m.Task] || (len(m.Lines) > 0 && len(m.Without(ended).Lines) == 0 && len(m.Rest) == 0)
}

// Without returns a copy of m whose lines omit the tasks and incidents whose ids are in ended. Lines left without a
// holder are dropped.
func (m Message) Without(ended map[string]bool) Message {
	var lines []Line
	for _, l := range m.Lines {
		l.Holders = slices.DeleteFunc(slices.Clone(l.Holders), func(h LineHolder) bool { return ended[h.Task] })
		if len(l.Holders) > 0 || (l.Incident != "" && !ended[l.Incident]) {
			lines = append(lines, l)
		}
	}
	m.Lines = lines
	return m
}

// summary counts the lines of a message by their urgency: 2 件已超期，1 件今天到期.
func (m Message) summary() string {
	var parts []string
	for _, u := range []struct {
		urgency Urgency
		words   string
	}{
		{Overdue, "件已超期"},
		{DueToday, "件今天到期"},
		{Expected, "件已到预计完成日期"},
		{Lapsing, "件多次未反馈"},
		{DueSoon, "件即将到期"},
		{Unresolved, "项岗位空缺或故障尚未解决"},
	} {
		n := m.Rest[u.urgency]
		for _, l := range m.Lines {
			if l.Urgency == u.urgency {
				n++
			}
		}
		if n > 0 {
			parts = append(parts, fmt.Sprintf("%d %s", n, u.words))
		}
	}
	return strings.Join(parts, "，")
}

// describeDay returns in Chinese when the line's step is or was due.
func (l Line) describeDay() string {
	switch l.Urgency {
	case Overdue:
		return "已于 " + formatDay(l.Day) + " 到期"
	case DueToday:
		if _, clock, withinDay := strings.Cut(l.Day, " "); withinDay {
			return "今天 " + clock + " 到期"
		}
		return "今天到期"
	case Lapsing:
		return "已连续多次逾期未反馈"
	case DueSoon:
		return "将于 " + formatDay(l.Day) + " 到期"
	}
	return "预计 " + formatDay(l.Day) + " 前完成"
}

func (l Line) holderNames() string {
	var names []string
	for _, h := range l.Holders {
		names = record.AppendOnce(names, h.Name)
	}
	return listNames(names)
}

// sentence returns a line as text. The daily digest addresses the holder; other kinds name the holder.
func (l Line) sentence(k Kind) string {
	if l.Incident != "" {
		return strings.TrimSuffix(l.Title, "。") + "。请" + l.Does
	}

	text := "「" + l.Step + "」" + l.describeDay() + provisionalMark(l.Provisional)
	switch {
	case k == Delayed:
	case l.Title == "": // the case is confined
		text = l.Case + " 的" + text
	default:
		text = l.Case + "「" + l.Title + "」的" + text
	}

	if k == Daily {
		text += "，请" + l.Does
	} else {
		text += "，仍待" + l.holderNames() + l.Does
	}
	if l.Subject != "" {
		text += "。" + strings.TrimSuffix(l.Subject, "。")
	}
	if l.For != "" {
		text += "。您是" + l.For + "的代理人"
	}

	return text
}

// fillLines adds an entry to f.Items for each line of m, and sets More, Remark and, for a weekly digest
// about cases, Subject.
func (f *Fields) fillLines(m Message) {
	for _, l := range m.Lines {
		f.Items = append(f.Items, Fields{
			Case:    l.Case,
			Title:   l.Title,
			Task:    l.Step,
			Subject: strings.TrimSuffix(l.Subject, "。"),
			Day:     formatDay(l.Day) + provisionalMark(l.Provisional),
			For:     l.For,
			Who:     l.holderNames(),
			Remark:  l.sentence(m.Kind),
		})
	}
	for _, n := range m.Rest {
		f.More += n
	}
	switch {
	case m.Kind.Periodic():
		f.Remark = m.summary()
		if m.Kind == Weekly && slices.ContainsFunc(m.Lines, func(l Line) bool { return l.Case != "" && l.Duty == "" }) {
			f.Subject = "请打开办件催办"
		}
	case len(m.Lines) == 0:
	case m.Kind == Delayed:
		f.Remark = f.Items[0].Remark + "。您可以打开办件催办"
	default:
		f.Remark = f.Items[0].Remark
	}
}
