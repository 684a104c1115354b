package table

import (
	"fmt"
	"slices"
	"strings"
	"unicode"

	"gongzhi/internal/identity"
)

// excerpt is Shorten for a text that a question quotes. It masks identity numbers.
func excerpt(text string) string {
	return Shorten(longNumber.ReplaceAllStringFunc(strings.Join(strings.Fields(text), " "), func(n string) string { return n[:6] + "********" + n[len(n)-4:] }))
}

// contents describes what an unused column holds, on all sheets with the same headings.
type contents struct {
	key, title string
	values     []string // distinct, in the order of the file
	count      map[string]int
	blank      int
	runs       int // the number of runs of consecutive rows with the same value
	last       string
	kind       Kind // Document, Day, Amount or Text
}

// add counts one cell's text in the column's blanks, distinct values and runs.
func (c *contents) add(text string) {
	if text == "" {
		c.blank++
		return
	}
	if text != c.last {
		c.runs, c.last = c.runs+1, text
	}
	c.count[text]++
	if c.count[text] == 1 {
		c.values = append(c.values, text)
	}
}

// isMostly reports whether the function is returns true for more than half of the first 50 distinct values.
func (c *contents) isMostly(is func(string) bool) bool {
	looked, yes := c.values[:min(len(c.values), 50)], 0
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
	case Label, Prose, Name:
		return c.kind == Text
	}
	return kind == c.kind
}

// columnText returns a function that reads a record's text in the sheet's column at, without spaces; "" if the cell is Across or Struck.
func columnText(at int) func(*block, record) string {
	return func(_ *block, r record) string {
		if c := cellAt(r.cells, at); !c.Across && !c.Struck {
			return removeSpaces(c.Text)
		}
		return ""
	}
}

// collectContents counts and classifies the values that the function text returns for the records. key is the folded form of title.
func collectContents(blocks []*block, key, title string, text func(*block, record) string) *contents {
	c := &contents{key: key, title: title, count: map[string]int{}}
	for _, b := range blocks {
		for _, r := range b.records {
			c.add(text(b, r))
		}
	}
	c.classify()
	return c
}

// askUnused asks about the unused columns, the titles of sections and the names of sheets, where they could change the result.
func (f *finder) askUnused(all []*block) {
	var order []string
	alike := map[string][]*block{}
	for _, b := range all {
		key := b.headingsKey() + fmt.Sprint(b.unused)
		if alike[key] == nil {
			order = append(order, key)
		}
		alike[key] = append(alike[key], b)
	}
	for _, key := range order {
		if f.blocked { // an unused column may yet be chosen for a missing one
			return
		}
		for _, at := range slices.Clone(alike[key][0].unused) {
			// Numbers wait for the answer about the people beside them.
			if slices.Contains(alike[key][0].unused, at) && (!f.blocked || collectContents(alike[key], "", "", columnText(at)).kind != Document) {
				f.askColumn(alike[key], at)
			}
		}
	}
	f.askTitles(all)
}

// askTitles asks what to do with the rows under each unknown or alarming section title, sheet name or sheet title; see askRemarks.
func (f *finder) askTitles(all []*block) {
	unknown := func(title string) bool {
		title = bareTitle(title)
		return alarmingText.MatchString(title) || !neutralTitle.MatchString(title) && !identity.LooksLikeEstate(title) && !f.isRequiredColumnWord(title)
	}
	f.askRemarks(all, "小标题", unknown, func(_ *block, r record) string {
		if r.section == nil || len(r.section.values) > 0 {
			return ""
		}
		return removeSpaces(r.section.title)
	})
	if !slices.ContainsFunc(all, func(b *block) bool { return b.sheet != all[0].sheet }) {
		return
	}
	f.askRemarks(all, "工作表的名称", unknown, func(b *block, _ record) string {
		if b.named {
			return ""
		}
		return b.sheet
	})
	f.askRemarks(all, "标题", alarmingText.MatchString, func(b *block, _ record) string {
		if len(b.above) == 0 || countFilled(b.above[0]) == 0 || unknown(b.sheet) {
			return ""
		}
		return removeSpaces(b.ownCells(b.above[0], true)[0].Text)
	})
}

// askRemarks calls the function text on each record to get a value, such as its section title. It asks what to do with the rows of each
// value that satisfies wanted, and adds the answers to each block's remarks. title is what the questions call such a value.
func (f *finder) askRemarks(all []*block, title string, wanted func(string) bool, text func(*block, record) string) {
	m := remark{title: title, text: text, verdicts: map[string]string{}}
	f.askEachValue(&m, collectContents(all, title, title, text), wanted)
	for _, b := range all {
		b.remarks = append(b.remarks, m)
	}
}

// askColumn asks whether an unused column is one of the Spec's, or else whether its values affect which rows are imported. It assigns
// the column, or adds the answers to the remarks of the blocks, which have the same headings.
func (f *finder) askColumn(blocks []*block, at int) {
	b := blocks[0]
	c := collectContents(blocks, b.columnKey(at), b.title(at), columnText(at))
	if len(c.values) == 0 {
		return
	}
	h := b.head(at)
	dismissed := h != nil && harmlessHeading.MatchString(foldHeading(h[len(h)-1])) && c.kind != Document
	m := remark{title: c.title, text: columnText(at), verdicts: map[string]string{}}
	if candidates := f.candidateColumns(b, at, c, dismissed || alarmingText.MatchString(c.key) && c.kind != Text); len(candidates) > 0 {
		answer, people := f.askCandidates(b, c, candidates), f.spec.Columns[candidates[0]].Kind == Name
		if i := slices.IndexFunc(candidates, func(i int) bool { return answer == byHeading+f.Head(i) }); i >= 0 {
			f.takeColumn(blocks, candidates[i], at)
			return
		}
		if answer == "" {
			return
		}
		for _, v := range c.values {
			if answer == pointOut {
				m.verdicts[v] = pointOut
			}
		}
		dismissed = dismissed || people || c.kind != Text || !flagHeading.MatchString(c.key) && len(c.values) > maxListed
		if people {
			b.declined = at + 1
		}
	}
	f.askEachValue(&m, c, alarmingText.MatchString)
	if !dismissed && (c.kind == Text || c.kind == Document && at != b.declined) || alarmingText.MatchString(c.key) {
		if column := f.askAllValues(&m, c, f.absentTextColumns(b)); column >= 0 {
			f.takeColumn(blocks, column, at)
		}
	}
	for _, b := range blocks {
		b.remarks = append(b.remarks, m)
	}
}

// absentTextColumns returns the Spec's Label and Prose columns, other than Extra ones, that a block lacks.
func (f *finder) absentTextColumns(b *block) (columns []int) {
	for i, c := range f.spec.Columns {
		if (c.Kind == Label || c.Kind == Prose) && !c.Extra && !b.hasColumn(i) {
			columns = append(columns, i)
		}
	}
	return columns
}

// takeColumn assigns the sheet's unused column at to a column of the Spec, replacing its earlier source unless it is Several. For
// Spec.Subject, it also assigns an unused column of identity numbers directly to the right.
func (f *finder) takeColumn(blocks []*block, column, at int) {
	b := blocks[0]
	documents := slices.IndexFunc(f.spec.Columns, func(c Column) bool { return c.Kind == Document && c.Several })
	along := column == f.spec.Subject && documents >= 0 && slices.Contains(b.unused, at+1) &&
		collectContents(blocks, "", "", columnText(at+1)).kind == Document
	for _, b := range blocks {
		if !f.spec.Columns[column].Several {
			b.unused, b.columns[column] = append(b.unused, b.columns[column]...), nil
		}
		b.assignColumn(column, b.columnKey(at))
		if along {
			b.assignColumn(documents, b.columnKey(at+1))
		}
	}
}

// candidateColumns returns the columns of the Spec that the unused column at, with contents c, may be. harmless means that its
// heading is known to be irrelevant (such as 性别), so that fitting contents alone do not make a candidate.
func (f *finder) candidateColumns(b *block, at int, c *contents, harmless bool) (columns []int) {
	for i, column := range f.spec.Columns {
		if column.Required && b.columns[i] != nil && c.kind == Amount && !harmless && column.Kind == Money && strings.Contains(c.key, column.Head) {
			columns = append(columns, i) // 调整后金额
			continue
		}
		if b.hasColumn(i) && (!column.Several || column.Kind == Phone) || column.Required && !b.hasColumn(i) || column.Fallback || column.Kind == Ignored {
			continue
		}
		fits, alike := false, false
		switch column.Kind {
		case Document, Day:
			fits = c.kind == column.Kind && !b.hasColumn(i)
			alike = fits && !column.Extra && strings.HasPrefix(c.key, string([]rune(column.Head)[:1])) // 签约时间 for 签订日期
		case Amount:
			fits = c.kind == Amount && strings.Contains(c.key, "面积") && strings.Contains(column.Head, "面积")
		case Word:
			word := func(v string) bool {
				return column.Meaning(v) != "" && len([]rune(v)) > 1 && strings.ContainsFunc(v, isHan)
			}
			fits = c.kind == Text && (c.isMostly(word) || !flagHeading.MatchString(c.key) && len(c.values) <= maxWords && slices.ContainsFunc(c.values, word))
		case Name:
			fits = c.kind == Text && column.Several && !flagHeading.MatchString(c.key) && c.isMostly(identity.LooksLikeName)
		case Text:
			if column.Sparse && column.Extra && !b.hasColumn(i) && f.mayBeEstate(b, at, c, harmless) {
				columns = append(columns, i)
				continue
			}
		}
		if f.spec.Custom && !b.hasColumn(i) && !column.Extra && c.key != "序号" && !flagHeading.MatchString(c.key) && c.suitsKind(column.Kind) {
			alike = true
		}
		if fits && !harmless || alike || !b.hasColumn(i) && column.Kind != Phone && column.resembles(c.key) {
			columns = append(columns, i)
		}
	}
	return columns
}

// mayBeEstate reports whether an unused column may name the housing estate (小区): its values look like estate names, or come in runs
// and distinguish two records with the same address. With harmless (see candidateColumns), only a placeHeading may, and only by runs.
func (f *finder) mayBeEstate(b *block, at int, c *contents, harmless bool) bool {
	switch {
	case c.blank > 0 || len(c.values) < 2 || flagHeading.MatchString(c.key) || harmless && !placeHeading.MatchString(c.key):
		return false
	case !harmless && c.isMostly(identity.LooksLikeEstate):
		return true
	case c.runs > len(c.values) || 2*c.runs > len(b.records):
		return false
	}
	seen := map[string]string{}
	return slices.ContainsFunc(b.records, func(r record) bool {
		var parts []string
		for i, column := range f.spec.Columns {
			if column.Kind == Text && b.columns[i] != nil {
				parts = append(parts, cellAt(r.cells, b.columns[i][0]).Text)
			}
		}
		place := strings.Join(parts, "\n")
		other, again := seen[place]
		seen[place] = cellAt(r.cells, at).Text
		return again && other != seen[place] && len(parts) > 1
	})
}

func isHan(r rune) bool { return unicode.Is(unicode.Han, r) }

// askCandidates asks which of the candidate columns of the Spec, if any, the unused column c is, and returns the answer.
func (f *finder) askCandidates(b *block, c *contents, candidates []int) (answer string) {
	q := Question{Column: c.title, About: "candidate\n" + b.headingsKey(),
		Text: fmt.Sprintf("“%s”这一列写着“%s”等，是不是“%s”？", c.title, excerpt(c.values[0]), strings.ReplaceAll(f.joinHeadings(candidates), "、", "”或者“"))}
	for _, i := range candidates {
		label := "是“" + f.Head(i) + "”"
		if b.hasColumn(i) && f.spec.Columns[i].Several {
			label = "也" + label + "，合在一起读"
		} else if b.hasColumn(i) {
			label += "，不用“" + b.title(b.columns[i][0]) + "”那一列"
		}
		q.Choices = append(q.Choices, Choice{Value: byHeading + f.Head(i), Label: label})
	}
	if candidates[0] == f.spec.Subject {
		q.Choices = append(q.Choices, Choice{Value: pointOut, Label: "换成了这些人，把这些行指出来"})
	}
	q.Choices = append(q.Choices, Choice{Value: "no", Label: "不是，不读这一列"})
	return f.askAboutColumns(q)
}
