package notify

import (
	"cmp"
	"strings"
)

// BellRow is a row behind the console's bell: the messages about one case, or one message that is about no case.
type BellRow struct {
	Newest     Delivery   // its lines lack what has ended
	Unread     []Delivery // the messages that the bell counts, newest first
	IsObsolete bool       // all that Newest asks for has ended
}

// Heading returns the row's first line: the title of its case, or else the subject.
func (r BellRow) Heading() string {
	if r.Newest.Case == "" {
		return r.Newest.Subject
	}
	return cmp.Or(r.Newest.Message.Title, r.Newest.Case)
}

// Notes returns what the row says: its newest message, and then the other unread ones. A digest has its lines instead.
func (r BellRow) Notes() []string {
	var notes []string
	switch m := r.Newest.Message; {
	case r.IsObsolete && m.Task != "" && m.Kind != Lapsed:
		notes = append(notes, "「"+m.TaskTitle+"」的待办已结束。")
	case r.IsObsolete && m.Kind.Periodic():
		notes = append(notes, "所列事项均已处理。")
	case !m.Kind.Periodic():
		notes = append(notes, r.Newest.shortText())
	}

	for _, d := range r.Unread {
		if d.ID != r.Newest.ID {
			notes = append(notes, d.shortText())
		}
	}
	return notes
}

// shortText returns the text without the reader's name, and without the number and title of its case. It shortens the
// text that was sent, since a district may have reworded the template.
func (d Delivery) shortText() string {
	text := strings.TrimPrefix(d.Text, d.Person.Name+"，")
	if d.Case == "" {
		return text
	}

	title := "「" + d.Message.titleWithGist() + "」"
	named := d.Case + title
	return strings.NewReplacer(
		"您有一件新待办："+named+"的", "请办理",
		" "+named+"的「", "「",
		named+"的「", "「",
		"您发起的 "+named+"：", "",
		" "+named, "办件",
		named+"：", "",
		named, "",
		title+"（"+d.Case+"）：", "",
		title+"的表决（"+d.Case+"）", "",
		title, "本办件",
	).Replace(text)
}

// Note returns what a line says beside the title of its case. The daily digest is about the reader's own work, and
// so names nobody.
func (l Line) Note(k Kind) string {
	if l.Incident != "" {
		return "请" + l.Does
	}

	note := l.Step + "，" + l.describeDay() + provisionalMark(l.Provisional)
	if k != Daily {
		note += "，等待" + l.holderNames()
	}
	return note
}
