package spreadsheet

import (
	"slices"
	"strings"
	"unicode"
)

// This file finds the heading rows of a sheet and normalises their text, so that they can be matched with the columns
// that the importer expects. A heading may span several rows.

// Where the headings may stand, and how many rows besides those of the table a file may have.
const (
	maxAbove   = 30
	maxBesides = 1000
)

// foldHeading returns only the letters and digits of a heading, in half width and lower case, without a final remark
// such as 必填 (required).
func foldHeading(heading string) string {
	heading = strings.Map(func(r rune) rune {
		if unicode.IsLetter(r) || unicode.IsDigit(r) {
			return unicode.ToLower(r)
		}
		return -1
	}, foldWidth(heading))
	for _, remark := range []string{"非必填", "必填", "选填", "可选"} {
		heading = strings.TrimSuffix(heading, remark)
	}
	return heading
}

// heading is the heading of one column of a sheet: its cells in the rows of the headings, from the top down.
type heading []string

func (h heading) String() string { return strings.Join(h, " ") }

// key identifies the heading in questions and answers.
func (h heading) key() string { return foldHeading(h.String()) }

// lastKey is the key of the heading's lowest row, such as 面积 (area) below 投票权数 (voting weight).
func (h heading) lastKey() string { return h[max(len(h)-1, 0):].key() }

// headingsOf returns one heading for each column of the given heading rows. An upper cell that is merged over several
// columns, or is followed by empty cells, becomes part of each of those columns' headings that has text below it.
func headingsOf(rows ...[]Cell) []heading {
	width := 0
	for _, cells := range rows {
		width = max(width, len(cells))
	}

	heads := make([]heading, width)
	for n, cells := range slices.Backward(rows) {
		spanning := ""
		for at := range heads {
			c, below := cellAt(cells, at), len(heads[at]) > 0
			switch {
			case c.Joined && !c.Across && n > 0, c.Across && !below: // the row above, or the column to the left, has it
				spanning = ""
			case c.Text != "":
				spanning = ""
				if below {
					spanning = c.Text
				}
				heads[at] = slices.Insert(heads[at], 0, c.Text)
			case below && spanning != "":
				heads[at] = slices.Insert(heads[at], 0, spanning)
			default:
				spanning = ""
			}
		}
	}

	return heads
}

func cellAt(cells []Cell, at int) Cell {
	if at < len(cells) {
		return cells[at]
	}
	return Cell{}
}

// rank is how well a heading names a column. Of several headings only those of the best rank count.
type rank int

const (
	rankFurther  rank = iota // it has further entries: 共有人
	rankUsual                // one of Column.Also, or only the last row of the heading
	rankTemplate             // in the words of the template
)

// name is the column that a heading names.
type name struct {
	column  int
	rank    rank
	several bool
	isWord  bool // the heading is also a value of another column: 社区 of 单位层级
}

// names are the known headings, folded.
type names map[string]name

// knownHeadings returns all accepted headings of the Spec's columns, folded, with and without units.
func (s Spec) knownHeadings() names {
	all := names{}
	isWord := func(heading string) bool {
		return slices.ContainsFunc(s.Columns, func(c Column) bool { return c.Kind == Word && c.Meaning(heading) != "" })
	}
	for i, c := range s.Columns {
		add := func(r rank, headings ...string) {
			for _, heading := range headings {
				for _, u := range append([]string{""}, c.units()...) {
					key := c.withoutUnit(heading) + foldHeading(u)
					if known, there := all[key]; !there || known.rank < r {
						all[key] = name{column: i, rank: r, several: c.Several, isWord: isWord(heading)}
					}
				}
			}
		}
		add(rankTemplate, c.Head)
		add(rankUsual, c.Also...)
		add(rankFurther, c.More...)
	}

	return all
}

// units returns the units of measure that may follow the column's heading.
func (c Column) units() []string {
	if c.Kind == Money {
		return moneyHeadingUnits
	}
	return c.Units
}

// withoutUnit folds a heading and strips its unit.
func (c Column) withoutUnit(heading string) string {
	heading = foldHeading(heading)
	for _, u := range c.units() {
		if rest, ok := strings.CutSuffix(heading, foldHeading(u)); ok && rest != "" {
			return rest
		}
	}
	return heading
}

// lookup returns the Spec's column that a heading names, by its last two rows together or by the last alone. An upper
// row alone names no column: 套内面积 below 面积 is not the area.
func (n names) lookup(h heading) (name, bool) {
	if len(h) == 0 {
		return name{}, false
	}

	last := foldHeading(h[len(h)-1])
	if len(h) == 1 {
		return n.lookupNumbered(last)
	}

	upper := foldHeading(h[len(h)-2])
	for _, key := range []string{upper + last, last + upper} {
		if found, ok := n.lookupNumbered(key); ok {
			return found, true
		}
	}

	found, ok := n.lookupNumbered(last)
	found.rank = min(found.rank, rankUsual)
	return found, ok
}

// lookupNumbered returns the column that a folded heading names. For a Several column the heading may have
// a number: 产权人2.
func (n names) lookupNumbered(key string) (name, bool) {
	if found, ok := n[key]; ok {
		return found, true
	}
	found, ok := n[strings.Map(func(r rune) rune {
		if strings.ContainsRune("123456789第一二三四五", r) {
			return -1
		}
		return r
	}, key)]
	found.rank = rankFurther
	return found, ok && found.several
}

// find maps each column of the Spec to indexes in heads. best has the headings that match the column with the highest
// rank. more has the headings of columns with additional entries, such as 共有人; the first of these moves to best if
// the column has no other heading.
func (n names) find(heads []heading) (best, more map[int][]int) {
	best, more = map[int][]int{}, map[int][]int{}
	ranks := map[int]rank{}
	for at, h := range heads {
		found, ok := n.lookup(h)
		switch i := found.column; {
		case !ok:
		case found.rank == rankFurther:
			more[i] = append(more[i], at)
		case found.rank > ranks[i]:
			best[i], ranks[i] = []int{at}, found.rank
		case found.rank == ranks[i]:
			best[i] = append(best[i], at)
		}
	}

	promoteFurther(best, more)
	return best, more
}

// promoteFurther moves the first heading of further entries from more to best, for each column that has no other.
func promoteFurther(best, more map[int][]int) {
	for i, cells := range more {
		if best[i] == nil && len(cells) > 0 {
			best[i], more[i] = cells[:1], cells[1:]
		}
	}
}

// match reads one row as headings, and returns the indexes of its cells for each column of the Spec that they name.
func (n names) match(cells []Cell) map[int][]int {
	best, _ := n.find(headingsOf(cells))
	return best
}

// headingRows returns the indexes in rows of the first and last heading row. These are at most three rows, and
// include rows[best].
func (n names) headingRows(rows []line, best int) (first, last int) {
	const most = 3
	first, last = best, best
	for first > 0 && last-first+1 < most && n.isUpperRow(rows[first-1], rows[first]) {
		first--
	}
	for last+1 < len(rows) && last-first+1 < most && n.isLowerRow(rows[last], rows[last+1]) {
		last++
	}
	return first, last
}

// isUpperRow reports whether a row above the headings is a part of them, and no title.
func (n names) isUpperRow(upper, heads line) bool {
	if upper.number+1 != heads.number || countFilled(upper) < 2 {
		return false
	}
	for at, c := range upper.cells {
		below := cellAt(heads.cells, at)
		_, known := n.lookup(heading{c.Text})
		if (below.Joined && !below.Across) || (below.Text == "" && !c.Joined && known) {
			return true
		}
	}
	alone := n.match(heads.cells)
	both, _ := n.find(headingsOf(upper.cells, heads.cells))
	return len(both) > len(alone) || countRepeated(both) < countRepeated(alone)
}

// countRepeated returns how many columns of the Spec are named by more than one heading.
func countRepeated(columns map[int][]int) (n int) {
	for _, cells := range columns {
		if len(cells) > 1 {
			n++
		}
	}
	return n
}

// isLowerRow reports whether the row below the headings is a part of them, and no data.
func (n names) isLowerRow(heads, lower line) bool {
	if heads.number+1 != lower.number || countFilled(lower) == 0 {
		return false
	}

	merged := false
	gap := false
	named := false
	spanned := false
	combined := headingsOf(heads.cells, lower.cells)
	for at, h := range combined {
		c, above := cellAt(lower.cells, at), cellAt(heads.cells, at)
		switch {
		case c.Joined:
			merged = merged || !c.Across
		case c.Text == "":
			gap = gap || above.Text != ""
		case c.Number || c.Date || (c.Text[0] >= '0' && c.Text[0] <= '9'):
			return false
		default:
			found, known := n.lookup(h)
			named, spanned = named || (known && !found.isWord), spanned || above.Text == "" || above.Across
		}
	}

	hasMoreCells := countFilled(lower) > 1 && countFilled(heads) < countFilled(lower)
	dividesHeadings := named && spanned && (gap || hasMoreCells)
	return merged || dividesHeadings
}
