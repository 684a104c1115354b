package table

import (
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"
)

// Where the headings may stand, and how many rows besides those of the table a file may have.
const (
	maxAbove   = 30
	maxBesides = 1000
)

// fold normalises a heading: width, case, spaces, line breaks, brackets, punctuation and "required" remarks are
// ignored.
func fold(heading string) string {
	heading = strings.Map(func(r rune) rune {
		if unicode.IsLetter(r) || unicode.IsDigit(r) {
			return unicode.ToLower(r)
		}
		return -1
	}, norm.NFKC.String(heading))
	for _, remark := range []string{"必填", "选填", "可选", "非必填"} {
		heading = strings.TrimSuffix(heading, remark)
	}
	return heading
}

// names finds the column that a folded heading names.
type names map[string]struct {
	column int
	own    bool // in the words of the template
}

// names lists the headings that are known.
func (s Spec) names() names {
	all := names{}
	add := func(column int, own bool, heading string) {
		name := all[heading]
		if _, known := all[heading]; known && (name.own || !own) {
			return
		}
		name.column, name.own = column, own
		all[heading] = name
	}
	for i, c := range s.Columns {
		for n, heading := range append([]string{c.Head}, c.Also...) {
			heading = c.withoutUnit(heading)
			add(i, n == 0, heading)
			for _, u := range c.Units {
				add(i, n == 0, heading+fold(u))
			}
		}
	}
	return all
}

// withoutUnit strips the unit from a normalised heading.
func (c Column) withoutUnit(heading string) string {
	heading = fold(heading)
	for _, u := range c.Units {
		if rest, ok := strings.CutSuffix(heading, fold(u)); ok && rest != "" {
			return rest
		}
	}
	return heading
}

// match finds the columns that a row names: for each that it does the cells that name it best, from left to right.
func (n names) match(cells []Cell) map[int][]int {
	found, own := map[int][]int{}, map[int]bool{}
	for at, c := range cells {
		if c.Text == "" || c.Number || c.Joined && at > 0 && cells[at-1].Text == c.Text {
			continue // of a heading over several columns the first has it
		}
		name, known := n[fold(c.Text)]
		switch {
		case !known || own[name.column] && !name.own:
		case name.own && !own[name.column]:
			found[name.column], own[name.column] = []int{at}, true
		default:
			found[name.column] = append(found[name.column], at)
		}
	}
	return found
}

// near reports whether an unknown heading may mean this column: it contains the column's name, or differs from it by
// one character.
func (c Column) near(heading string) bool {
	heading = fold(heading)
	for _, name := range append([]string{c.Head}, c.Also...) {
		name = c.withoutUnit(name)
		if long := len([]rune(name)); long >= 3 && strings.Contains(heading, name) || long >= 4 && editDistance(heading, name) == 1 {
			return true
		}
	}
	return false
}

// editDistance returns the edit distance between a and b, capped at 2.
func editDistance(a, b string) int {
	x, y := []rune(a), []rune(b)
	for len(x) > 0 && len(y) > 0 && x[0] == y[0] {
		x, y = x[1:], y[1:]
	}
	for len(x) > 0 && len(y) > 0 && x[len(x)-1] == y[len(y)-1] {
		x, y = x[:len(x)-1], y[:len(y)-1]
	}
	return min(max(len(x), len(y)), 2)
}
