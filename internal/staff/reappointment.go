package staff

import (
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/internal/spreadsheet"
)

// isOutdated reports whether a row of a staff table would reappoint somebody to the community post p only because the
// table was written before the post ended. That happens because elections change such posts without an import. It
// asks the user. If the row is outdated, it keeps the successors from being listed as people who have left.
func (r *reader) isOutdated(row *placedRow, p record.Post) bool {
	const keep, again = "keep", "again"
	ended := r.findLastDay(p)
	beginsLater := row.Text(postFrom) != "" && p.From > ended
	if row.unit.Level != procedure.Community || ended == "" || beginsLater {
		return false
	}

	successors := slicex.Filter(r.before.Ranks(), func(o record.Post) bool {
		return appointmentOf(o).unitPost == appointmentOf(p).unitPost && o.From >= ended
	})
	if extendsTerm := p.To != "" && len(successors) == 0; extendsTerm {
		return false
	}

	q := spreadsheet.Question{
		Row:     row.Number,
		Column:  r.table.Head(postRoles),
		Default: keep,
		About:   "ended\n" + p.User + "\n" + p.Unit + "\n" + p.RoleName + "\n" + ended,
		Text: r.known.Users[p.User].Name + "任" + p.RoleName + "的任期已于 " + ended +
			" 结束。请确认属于表格未更新还是重新任职。",
		Choices: []spreadsheet.Choice{{Value: keep, Label: "表格未更新，保持现有岗位"}, {Value: again, Label: "重新任职"}},
	}

	if answer, _ := r.table.AskAbout(row.Row, q); answer == again {
		return false
	}

	for _, successor := range successors {
		r.noteListed(successor)
	}
	return true
}

// findLastDay returns the day on which the appointment p has last ended, or "".
func (r *reader) findLastDay(p record.Post) (day string) {
	for _, former := range r.before.Users[p.User].Posts {
		if appointmentOf(former) == appointmentOf(p) && former.Ended(r.known.Today) {
			day = max(day, former.To)
		}
	}
	return day
}
