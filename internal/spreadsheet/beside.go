package spreadsheet

import (
	"regexp"
	"slices"
	"strings"
)

// This file lets an importer look at the cells of a row that are outside the columns it expects (those of its Spec),
// and leave rows out because of them. The report lists that as an assumption, which the user can overrule.

// Says reports whether any cell of the row's line in the file matches pattern.
func (r *Row) Says(pattern *regexp.Regexp) bool {
	for at, c := range r.line.cells {
		if r.block.owns(at) && pattern.MatchString(c.Text) {
			return true
		}
	}
	return false
}

// RelationTo returns how the row's person is related to who, such as 户主 (head of household), according to a column
// that the import does not otherwise use. It returns who itself for that very person. found is false if the table has
// no such column.
func (r *Row) RelationTo(who string) (relation string, found bool) {
	selves := [...]string{who, "本人", Yes}
	for _, at := range r.block.unused {
		c := r.block.contentsOf(at)
		isAboutWho := (c.count["本人"] > 0 && strings.Contains(c.key, "关系")) ||
			(c.count[Yes] > 0 && strings.HasSuffix(c.key, who))
		if c.count[who] == 0 && !isAboutWho {
			continue
		}
		relation = cellAt(r.line.cells, at).Text
		if slices.Contains(selves[:], relation) {
			return who, true
		}
		return relation, true
	}
	return "", false
}

// AssumeLeftOut leaves rows out for the reason why, whatever is wrong with them, and lists that as one assumption with
// the given text. about identifies it. If the user disagrees, the rows stay as they are.
func (t *Table) AssumeLeftOut(rows []*Row, about, text, why string) {
	if len(rows) == 0 {
		return
	}
	v := t.decide(Question{
		About:   about,
		Text:    text,
		Default: leaveOut,
		Choices: []Choice{{Value: leaveOut, Label: "不列入"}, {Value: keep, Label: "逐行标出，修改后再导入"}},
	})
	for _, row := range rows {
		t.applyAnswer(row, v.answer, cellError{column: -1, why: why})
	}
	t.dropIdleSummaries()
}
