package spreadsheet

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"gongzhi/rules/identity"
)

// A footnote or title in a spreadsheet may say something about certain rows, for example "those marked * have moved
// away". This file finds the rows that such a note refers to, and points them out to the user.

var (
	// noteSign is a sign by which a note refers to rows. The # of 2#楼 is none.
	noteSign = regexp.MustCompile(`[*†①-⑩■-➿` + strings.Trim(footnoteSigns, "#＃") + `]|\B#`)
	// notePlace is a building and its stair, and then one room or several: 2号楼1单元301、302室.
	notePlace = regexp.MustCompile(
		`((?:[0-9A-Z]+(?:号楼|#楼?|单元|[栋幢座号-]))*)的?([0-9]+(?:室?[、和及][0-9]{3,4})*)(室?)`,
	)
	placePart = regexp.MustCompile(`[0-9]+|[A-Z]`)
	plainForm = strings.NewReplacer("＊", "*", "星号", "*", "＃", "#", "－", "-")
	numeral   = regexp.MustCompile(`[一二三四五六七八九十]+`)
)

// plainPlace returns a text in plainForm and with Arabic numerals: 12号楼 for 十二号楼.
func plainPlace(text string) string {
	return numeral.ReplaceAllStringFunc(plainForm.Replace(text), identity.GroupKey)
}

// markMentionedRows marks the rows that a note anywhere in the file refers to: by a sign that at most half of the rows
// carry, by address, by name or by number. The rows of one reference share an assumption.
func (t *Table) markMentionedRows() {
	var notes []string
	for _, b := range t.blocks {
		notes = append(append(notes, b.footnotes...), b.titles()...)
	}

	// the tables' own notes go first
	notes = append(slices.Compact(slices.Sorted(slices.Values(notes))), t.sheetNotes...)
	asked := map[string]bool{}
	for _, note := range slices.Compact(slices.Sorted(slices.Values(notes[:min(len(notes), maxNotes)]))) {
		if signature.MatchString(note) && !footnote.MatchString(note) {
			continue
		}

		signs := slices.DeleteFunc(noteSign.FindAllString(plainForm.Replace(note), maxListed), t.isUsualSign)
		places := findPlaces(note)
		numbered := findNumberedRows(note)
		hasNote := func(b *block) bool { return slices.Contains(b.footnotes, note) }
		isFootnote := slices.ContainsFunc(t.blocks, hasNote)
		for _, row := range t.Rows {
			reference := t.findReference(row, note, signs, places)
			for _, n := range numbered {
				if reference == "" && (!isFootnote || hasNote(row.block)) && t.isNumbered(row, n) {
					reference = n.text
				}
			}
			if reference != "" && row.left == "" && !t.mentioned[row] {
				q := Question{
					Column:  "附注",
					About:   "mention\n" + note + "\n" + reference,
					Default: keep,
					Choices: t.rowChoices("照常列入"),
					Text: fmt.Sprintf("文件中另注明“%s”，涉及“%s”。请选择相关行的处理方式。%s",
						excerpt(note), excerpt(reference), t.spec.Caution),
				}
				t.applyVerdict(row, t.decideValue(asked, q.About, q), cellError{
					column: -1,
					head:   q.Column,
					why:    "内容为“" + excerpt(note) + "”",
				})
			}
		}
	}
}

// isUsualSign reports whether more than half of the rows carry a sign.
func (t *Table) isUsualSign(sign string) bool {
	return 2*len(slices.DeleteFunc(slices.Clone(t.Rows), func(row *Row) bool {
		return row.carries(sign)
	})) < len(t.Rows)
}

// carries reports whether a cell of the row begins or ends with sign. Within a text, * only hides digits.
func (r *Row) carries(sign string) bool {
	return slices.ContainsFunc(r.line.cells, func(c Cell) bool {
		text := plainForm.Replace(strings.Trim(c.Text, "()（）"))
		return strings.HasPrefix(text, sign) || strings.HasSuffix(text, sign)
	})
}

// findPlaces returns the numbers of each address in a note, from the building to the room.
func findPlaces(note string) (places [][]string) {
	for _, m := range notePlace.FindAllStringSubmatch(plainPlace(note), -1) {
		for _, room := range placePart.FindAllString(m[2], -1) {
			if m[1]+m[3] != "" {
				places = append(places, append(placePart.FindAllString(m[1], -1), room))
			}
		}
	}
	return places
}

// findReference returns the sign, the name or the address by which a note with these signs and places
// refers to row, or "".
func (t *Table) findReference(row *Row, note string, signs []string, places [][]string) string {
	if i := slices.IndexFunc(signs, row.carries); i >= 0 {
		return signs[i]
	}

	separates := func(r rune) bool { return t.spec.Columns[t.spec.Subject].Kind == Name && !unicode.IsLetter(r) }
	for name := range strings.FieldsFuncSeq(removeSpaces(row.Cell(t.spec.Subject).Text), separates) {
		if strings.Contains(note, name) && len([]rune(name)) > 1 {
			return name
		}
	}

	if len(places) == 0 {
		return ""
	}
	var own []string
	for _, column := range t.spec.Place {
		own = append(own, placePart.FindAllString(plainPlace(row.Cell(column).Text), -1)...)
	}

	for _, place := range places {
		n, m := len(own), len(place)
		if n == 0 || own[n-1] != place[m-1] || (n > 2 && m > 2 && own[n-2] != place[m-2]) {
			continue
		}
		// In a whole address, the number of the street may precede that of the building.
		if m == 1 || own[0] == place[0] || (row.Cell(t.spec.Place[0]).Text == "" && slices.Contains(own, place[0])) {
			return strings.Join(place, "-")
		}
	}

	return ""
}
