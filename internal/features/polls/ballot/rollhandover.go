package ballot

import (
	"fmt"
	"slices"

	"gongzhi/internal/table"
	"gongzhi/rules"
)

// handover is a column that no template has: many lists say on which day a home was handed over, and not whether it was.
var handover = column{field: fieldHandover, head: "交房日期", max: 40}

// readColumns are the columns that are looked for in a file: those of the template, and others that say the same.
func readColumns(c rules.Counting) []column {
	cols := columns(c)
	if c == rules.ByOwner {
		cols = append(cols, handover)
	}
	if len(cols) > 0 {
		cols = append(cols, whereabouts)
	}
	return cols
}

// delivered reports whether a home was handed over to its buyer. Where nothing in the file speaks of it, it was.
func (r *rowReader) delivered() bool {
	l, text := r.draft.line, r.text[fieldHandover]
	word := meaning(fieldDelivered, text)
	switch {
	case r.text[fieldDelivered] != "" || l.Developer:
		return r.yes(fieldDelivered, !l.Developer)
	case slices.Contains(yesNo, word):
		return word == yesNo[0]
	case text != "":
		day, why := r.cell(fieldHandover).Day()
		if why != "" {
			r.blame(fieldHandover, "%s", why)
		}
		return why != "" || r.day.IsZero() || !day.After(r.day)
	case !r.handedOver || r.has[slices.IndexFunc(r.known, func(c column) bool { return c.field == fieldDelivered })]:
		return true
	}
	answer, _ := r.ask(table.Question{
		Row: r.draft.row, Column: handover.head, About: "handover",
		Text:    fmt.Sprintf("%s没有“%s”。没有这个日期的房屋，都还没有交付吗？", r.draft.at(), handover.head),
		Choices: []table.Choice{{Value: answerNo, Label: "还没有交付，由建设单位投票"}, {Value: answerYes, Label: "已经交付，由业主投票"}},
	})
	return answer != answerNo
}
