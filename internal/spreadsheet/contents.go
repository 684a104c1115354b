package spreadsheet

import (
	"fmt"
	"strings"
	"unicode"

	"gongzhi/rules/identity"
)

// contents summarises the values of an unused column, which is a column of the file that the importer does not
// expect. It covers all sheets with the same headings, and serves to guess what the column means.
type contents struct {
	key, title string
	head       heading  // the heading of a sheet's column
	values     []string // distinct, in the order of the file
	count      map[string]int
	rows       int
	blank      int  // rows without a value
	kind       Kind // Document, Day, Amount or Text

	setsSheetApart bool // see the function of this name; askColumn sets it
}

// add counts one cell's text in the column's rows, blanks and distinct values.
func (c *contents) add(text string) {
	c.rows++
	if text == "" {
		c.blank++
		return
	}
	c.count[text]++
	if c.count[text] == 1 {
		c.values = append(c.values, text)
	}
}

// sampledValues is how many values of a column say what it mostly holds.
const sampledValues = 50

// isMostly reports whether the function is returns true for more than half of the first 50 distinct values.
func (c *contents) isMostly(is func(string) bool) bool {
	looked, yes := c.values[:min(len(c.values), sampledValues)], 0
	for _, v := range looked {
		if is(v) {
			yes++
		}
	}
	return 2*yes > len(looked)
}

// classify sets c.kind to Document, Day or Amount if most values look like identity numbers, dates or numbers.
func (c *contents) classify() {
	switch {
	case c.isMostly(func(v string) bool { return identity.HasNumber(v) || maskedNumber.MatchString(v) }):
		c.kind = Document
	case c.isMostly(func(v string) bool {
		_, _, why := Cell{Text: v}.Span()
		return why == "" && !(isDigits(v) && len(v) < 6)
	}):
		c.kind = Day
	case c.isMostly(plainNumber.MatchString) && !c.isMostly(twoYears.MatchString) && !flagHeading.MatchString(c.key):
		c.kind = Amount
	}
}

// suitsKind reports whether the values could belong to a column of the given kind.
func (c *contents) suitsKind(kind Kind) bool {
	switch kind {
	case Amount, Money:
		return c.kind == Amount
	case Label, Prose, Name, Word:
		return c.kind == Text
	case Document, Day:
		return c.kind == kind
	}
	return c.kind != Document
}

// columnText returns a function that reads a record's text in the sheet's column at, without spaces; "" if the cell is
// Across or Struck.
func columnText(at int) func(*block, record) string {
	return func(_ *block, r record) string {
		if c := cellAt(r.cells, at); !c.Across && !c.Struck {
			return removeSpaces(c.Text)
		}
		return ""
	}
}

// collectContents counts and classifies the values that the function text returns for the records. key is the
// folded form of title.
func collectContents(blocks []*block, key, title string, text func(*block, record) string) *contents {
	c := &contents{key: key, title: title, count: map[string]int{}}
	for _, b := range blocks {
		for _, r := range b.records {
			if !r.removed {
				c.add(text(b, r))
			}
		}
	}
	c.classify()
	return c
}

// columnContents returns what the sheet's column at holds in blocks, which have the same headings.
func columnContents(blocks []*block, at int) *contents {
	b := blocks[0]
	if len(blocks) == 1 && b.counted[at] != nil {
		return b.counted[at]
	}
	c := collectContents(blocks, b.columnKey(at), b.title(at), columnText(at))
	c.head = b.head(at)
	if len(blocks) == 1 {
		b.counted[at] = c
	}
	return c
}

// contentsOf returns what the sheet's column at holds in the block's records. It counts them only once.
func (b *block) contentsOf(at int) *contents { return columnContents([]*block{b}, at) }

// quote lists the first of values for a question, each with the number of its rows.
func (c *contents) quote(values []string) string { return c.quoteUpTo(maxListed, values) }

// quoteUpTo is quote for at most so many values.
func (c *contents) quoteUpTo(most int, values []string) string {
	var quotes []string
	for _, v := range values[:min(len(values), most)] {
		quotes = append(quotes, fmt.Sprintf("“%s”（%d 行）", excerpt(v), c.count[v]))
	}
	if len(values) > most {
		quotes[most-1] += fmt.Sprintf("等 %d 种", len(values))
	}
	return strings.Join(quotes, "、")
}

func isHan(r rune) bool { return unicode.Is(unicode.Han, r) }
