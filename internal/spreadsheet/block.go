package spreadsheet

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"gongzhi/internal/slicex"
)

// block is one table within a sheet. Most sheets have one; others have several below each other, or two
// halves side by side.
type block struct {
	sheet    string    // name of the sheet
	label    string    // what messages call the block
	spare    bool      // its sheet has no known headings, while another has
	stacked  bool      // it stands below another block
	above    []line    // titles
	headRows []line    // the rows of the headings
	lines    []line    // below the headings
	below    []line    // the lines after it that were taken for the titles of the next block
	heads    []heading // by column of the sheet
	foreign  []bool    // by column of the sheet: the column belongs to another block beside this one

	sheetIndex  int // the position of the sheet in the file
	firstColumn int // the first column of the sheet, if the block stands beside another

	columns map[int][]int   // by column of the Spec: the columns of the sheet, the main one first
	fixed   map[int]string  // by column of the Spec: one value for all rows
	missing []int           // required columns that are not there
	ticked  map[int]string  // by column of the sheet: the word that a mark in it stands for
	named   bool            // the name of the sheet has given a value
	chosen  map[int]bool    // by column of the sheet: the user has given it its meaning
	further []map[int][]int // like columns, for each further person of a row
	former  map[int]int     // like columns, for the rows without a name: see releaseSubject
	headed  bool            // each column of names has what its people are as its heading: see Column.Heads
	unused  []int           // columns of the sheet that no column of the Spec has

	topics map[int]map[string]bool // by column of the Spec: the texts that count as an empty cell

	sources []placedCell // by column of the Spec: the sheet's column with a row's cell, or -1 and the cell of all rows

	hasBanners bool // a row looks like the title of a section, even if no row follows it

	records   []record // the lines that are data
	sections  []*section
	skipped   []Note
	footnotes []string
	totals    []*line
	remarks   []remark
	counted   map[int]*contents // see contentsOf
	units     map[int]string    // by Money column of the Spec
}

// headRow returns the number of the block's last heading row.
func (b *block) headRow() int { return b.headRows[len(b.headRows)-1].number }

// owns reports whether a column of the sheet belongs to the block.
func (b *block) owns(at int) bool { return at >= len(b.foreign) || !b.foreign[at] }

// width returns how many columns the block's rows have.
func (b *block) width() int {
	width := len(b.heads)
	for _, l := range b.lines {
		width = max(width, len(l.cells))
	}
	return width
}

// head returns the heading of a column of the sheet, or nil.
func (b *block) head(at int) heading {
	if at >= 0 && at < len(b.heads) {
		return b.heads[at]
	}
	return nil
}

// title returns the name of the sheet's column at for messages: its shortened heading, or else its letter.
func (b *block) title(at int) string {
	if h := b.head(at); h != nil {
		return Shorten(strings.Join(strings.Fields(h.String()), " "))
	}
	return columnName(at) + " 列"
}

// headingsKey joins the block's folded headings into a key, under which answers are reused for other tables with
// the same headings.
func (b *block) headingsKey() string {
	if b.heads == nil && len(b.lines) > 0 { // an answer about a sheet without headings holds for no other
		return b.sheet + "\n" + strconv.Itoa(len(b.lines))
	}
	var keys []string
	for _, h := range b.heads {
		if h != nil {
			keys = append(keys, h.key())
		}
	}
	return strings.Join(keys, "\n")
}

const maxBlocks = 100

// figures is a value that no heading is: a number, a telephone.
var figures = regexp.MustCompile(`^[0-9.]+$|[0-9]{5}`)

// findBlocks finds the tables of a sheet by their heading rows, below or beside each other. It may ask the user, and
// stops at maxBlocks. With unknown, the widest row at the top is taken for the headings if none is known.
func (f *finder) findBlocks(s *sheet, unknown bool) []*block {
	best, most := -1, min(len(f.spec.Columns)/3, 1) // one column is enough only in a table of two
	for i, l := range s.rows[:min(len(s.rows), maxAbove)] {
		n := len(f.names.match(l.cells))
		if n > 0 && f.tickColumns(headingsOf(l.cells)) != nil {
			n++
		}
		if n > most {
			best, most = i, n
		}
	}

	if first := s.rows[:min(len(s.rows), maxAbove)]; best < 0 && len(first) > 0 {
		widest := slices.MaxFunc(first, func(a, b line) int { return countFilled(a) - countFilled(b) })
		headed := countFilled(widest) > 1 &&
			!slices.ContainsFunc(widest.cells, func(c Cell) bool { return figures.MatchString(c.Text) })
		if (!widest.tooWide && f.spec.Custom && countFilled(widest) > 2) || (unknown && headed) {
			best = slices.IndexFunc(first, func(l line) bool { return l.number == widest.number })
		} else if unknown { // a table of one column
			best = slices.IndexFunc(first, func(l line) bool { return f.names.match(l.cells)[f.spec.Subject] != nil })
		}
	}

	var all []*block
	for rows := s.rows; best >= 0 && len(all) < maxBlocks; {
		first, last := f.names.headingRows(rows, best)
		b := &block{
			sheet:    s.name,
			label:    s.name,
			stacked:  len(all) > 0,
			above:    rows[:first],
			headRows: rows[first : last+1],
			lines:    rows[last+1:],
		}

		cells := slicex.Map(b.headRows, func(l line) []Cell { return l.cells })
		b.heads = headingsOf(cells...)
		best = slices.IndexFunc(b.lines, func(l line) bool { return f.beginsTable(b, l) })
		if best >= 0 {
			end := best
			for end > 0 && best-end < 2 && countFilled(b.lines[end-1]) == 1 { // its title
				end--
			}
			rows = b.lines[end:]
			b.below = b.lines[end:best]
			b.lines = b.lines[:end]
			best = best - end
		}

		all = append(all, f.splitSideBySide(b)...)
	}

	return all
}

// beginsTable reports whether a line has the headings of another table.
func (f *finder) beginsTable(b *block, l line) bool {
	if slices.ContainsFunc(l.cells, func(c Cell) bool { return c.Number || isDigits(c.Text) }) || b.repeatsHeadings(l) {
		return false
	}
	found := f.names.match(l.cells)
	return len(found) >= 2 && found[f.spec.Subject] != nil
}

// splitSideBySide returns one block for each group of columns that b repeats side by side, or else b alone. In
// doubt it asks the user.
func (f *finder) splitSideBySide(b *block) []*block {
	best, _ := f.names.find(b.heads)
	subjects := best[f.spec.Subject]
	repeated := 0
	shared := false
	begin := len(b.heads)
	for i, cells := range best {
		if len(cells) == len(subjects) {
			repeated = repeated + 1
			shared = shared || f.spec.Columns[i].Shared
			begin = min(begin, cells[0])
		}
	}

	if len(subjects) < 2 || repeated < 2 || (f.spec.Columns[f.spec.Subject].Several && !shared) {
		return []*block{b}
	}
	for step := subjects[1] - subjects[0]; begin > 0 && b.head(begin-1) != nil &&
		b.head(begin-1).key() == b.head(begin-1+step).key(); {
		begin-- // 序号
	}

	if repeated < len(best) {
		answer := f.askAboutColumns(Question{
			Column:  f.Head(f.spec.Subject),
			About:   "halves\n" + b.headingsKey(),
			Text:    fmt.Sprintf("每行有 %d 组“%s”，请确认是否全部列入。", len(subjects), f.Head(f.spec.Subject)),
			Choices: []Choice{{Value: "yes", Label: "全部列入，每组计为一行"}, {Value: "no", Label: "仅列入一组"}},
		})
		if answer == "no" {
			return []*block{b}
		}
	}

	all := make([]*block, len(subjects))
	for n, subject := range subjects {
		from, to := subject-subjects[0]+begin, f.spec.Limits.Columns
		if n+1 < len(subjects) {
			to = subjects[n+1] - subjects[0] + begin
		}
		half := *b
		half.firstColumn = from
		half.label = strings.TrimSpace(fmt.Sprintf("%s %s 列起", b.sheet, columnName(from)))
		half.heads, half.foreign = slices.Clone(b.heads), make([]bool, f.spec.Limits.Columns)
		for at := begin; at < len(half.foreign); at++ {
			half.foreign[at] = at < from || at >= to
			if half.foreign[at] && at < len(half.heads) {
				half.heads[at] = nil
			}
		}
		all[n] = &half
	}

	return all
}

// matchColumns sets b.columns, b.missing, b.unused and b.ticked by matching the sheet's columns to the Spec's, by the
// user's choice, by heading or by content.
// It asks the user if several columns fit, and sets f.Corrected if the headings are those of a file of corrections.
func (f *finder) matchColumns(b *block) {
	best, more := f.names.find(b.heads)
	f.applyMeanings(b, best, more)
	f.Corrected = f.Corrected || slices.ContainsFunc(b.heads, func(h heading) bool { return h.key() == reasonHead })
	unfilled := f.dropEmptyColumns(b, best)
	f.dropRecurringCodes(b, best)
	f.dropUnusedFallbacks(b, best)
	f.detectByContent(b, best)
	f.detectByNames(b, best)

	for i, cells := range unfilled {
		if !f.hasSubstitute(i, best) {
			best[i] = cells
		}
	}

	b.columns = map[int][]int{}
	b.fixed = map[int]string{}
	b.missing = f.missingColumns(best)
	for _, i := range slices.Sorted(maps.Keys(best)) {
		if own := f.withoutOtherPeople(b, i, best[i], best[f.spec.Subject]); len(own) > 0 {
			b.columns[i] = slices.Concat(f.askWhichHeading(b, i, own), more[i])
		}
		if len(b.columns[i]) == 0 {
			delete(b.columns, i)
		}
	}

	used := map[int]bool{}
	for _, cells := range slices.Concat(slices.Collect(maps.Values(b.columns)), slices.Collect(maps.Values(unfilled))) {
		for _, at := range cells {
			used[at] = true
		}
	}

	if i := slices.IndexFunc(f.spec.Columns, isRequiredWordColumn); i >= 0 && b.columns[i] == nil {
		if b.ticked = f.tickColumns(b.heads); b.ticked != nil {
			b.missing = slices.DeleteFunc(b.missing, func(missing int) bool { return missing == i })
		}
	}

	for at := range b.width() {
		if b.owns(at) && !used[at] && b.ticked[at] == "" && b.head(at).key() != reasonHead {
			b.unused = append(b.unused, at)
		}
	}
}

func isRequiredWordColumn(c Column) bool { return c.Required && c.Kind == Word }

// tickColumns returns, by column of the sheet, the headings that are values of the first required Word column: 职责,
// 协助 and 负面, of which each row ticks one. It returns nil if there are fewer than two.
func (f *finder) tickColumns(heads []heading) map[int]string {
	i, words := slices.IndexFunc(f.spec.Columns, isRequiredWordColumn), map[int]string{}
	for at, h := range heads {
		if i >= 0 && h != nil && f.spec.Columns[i].Meaning(h[len(h)-1]) != "" {
			words[at] = f.spec.Columns[i].Meaning(h[len(h)-1])
		}
	}
	if len(words) < 2 {
		return nil
	}
	return words
}

// tickedWords returns the values of the tick columns (b.ticked) in which r has a mark, joined by 、.
func (b *block) tickedWords(r record) string {
	var words []string
	for at, c := range r.cells {
		if word := b.ticked[at]; word != "" && c.Text != "" && !IsPlaceholder(c.Text) && !isMark(c.Text, noMarks) {
			words = append(words, word)
		}
	}
	return strings.Join(words, "、")
}

// missingColumns returns the required columns that the headings have neither directly nor through a substitute.
func (f *finder) missingColumns(headings map[int][]int) (columns []int) {
	for i, c := range f.spec.Columns {
		if _, there := headings[i]; !there && c.Required && !f.hasSubstitute(i, headings) {
			columns = append(columns, i)
		}
	}
	return columns
}

// hasSubstitute reports whether headings has a column that can replace the given one (Column.Instead).
func (f *finder) hasSubstitute(column int, headings map[int][]int) bool {
	for i := range headings {
		if slices.Contains(f.spec.Columns[column].Instead, f.Head(i)) {
			return true
		}
	}
	return false
}

// dropUnusedFallbacks deletes from headings the Fallback columns that replace no absent column. A file of corrected
// rows (f.Corrected) keeps them all, because single rows may need them.
func (f *finder) dropUnusedFallbacks(b *block, headings map[int][]int) {
	spare := map[int][]int{}
	for i, cells := range headings {
		if f.spec.Columns[i].Fallback && !f.Corrected && !b.chosen[cells[0]] {
			spare[i] = cells
			delete(headings, i)
		}
	}

	needed := map[int][]int{}
	for i, c := range f.spec.Columns {
		for other, cells := range spare {
			if headings[i] == nil && slices.Contains(c.Instead, f.Head(other)) && !f.hasSubstitute(i, headings) {
				needed[other] = cells
			}
		}
	}

	maps.Copy(headings, needed)
}
