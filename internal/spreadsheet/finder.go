package spreadsheet

import (
	"cmp"
	"fmt"
	"hash/maphash"
	"slices"
	"strings"

	"gongzhi/internal/slicex"
)

// finder looks for the table in the sheets of a file.
type finder struct {
	*Table
	fileName string
	names    names
	mentions map[string]string // see noteMentions
	blocked  bool              // a question about the columns is open
}

// findTable finds the tables of all sheets, matches their columns, and reads their rows into f.all unless a
// question about the columns is open. It refuses a file without headings, without a required column, without rows
// or with too many rows.
func (f *finder) findTable(sheets []sheet) error {
	all, err := f.findAllBlocks(sheets)
	if err != nil {
		return err
	}

	for _, b := range all {
		f.prepareBlock(b)
	}
	f.setTopicsAside(all)
	f.blocks = slices.Clone(all)
	all = slices.DeleteFunc(all, func(b *block) bool { return f.Answers[b.sheetID()] == NotImported })

	all = f.chooseBlocks(all)
	if !slices.ContainsFunc(all, func(b *block) bool { return b.label != all[0].label }) {
		for _, b := range all {
			b.label = ""
		}
	}

	f.findMissing(all)
	if i := slices.IndexFunc(all, func(b *block) bool { return len(b.missing) > 0 }); i >= 0 {
		return f.errMissingColumns(all[i])
	}
	all = f.dropRepeatedSheets(all)
	if countFilledRecords(all) > f.spec.Limits.Rows {
		return f.spec.errTooManyRows()
	}

	f.askUnused(all)
	if f.blocked {
		return nil
	}
	f.askCommunities(all)
	f.markFileOfOtherCommunity(all)
	f.askTitles(all)
	f.markEarlierYears(all)
	f.askComments(all)
	f.askColours(all, findLegend(sheets, f.blocks))
	f.readBlocks(all)

	switch {
	case len(f.all) == 0 && CountUnanswered(f.Questions) == 0:
		return f.spec.refuse("empty", "文件中无%s内容", f.spec.Name)
	case len(f.all) > f.spec.Limits.Rows:
		return f.spec.errTooManyRows()
	}

	return nil
}

// countFilledRecords counts the records that have a value in a column that is read. Each of them makes
// at least one row.
func countFilledRecords(all []*block) (count int) {
	for _, b := range all {
		var columns []int
		for _, cells := range b.columns {
			columns = append(columns, cells[:min(len(cells), 1)]...)
		}
		for _, r := range b.records {
			if slices.ContainsFunc(columns, func(at int) bool { return hasOwnValue(cellAt(r.cells, at)) }) {
				count++
			}
		}
	}
	return count
}

// prepareBlock matches the columns of b, and finds its records.
func (f *finder) prepareBlock(b *block) {
	f.matchColumns(b)
	f.findRecords(b)
	f.dropTopicColumns(b)
	f.inferFromTitles(b)
	f.takeHeadedPeople(b)
}

// findAllBlocks returns the tables of all sheets. If no sheet has known headings, the user names the columns of those
// that look like tables. It refuses a file without any, and a table with too many columns.
func (f *finder) findAllBlocks(sheets []sheet) ([]*block, error) {
	found := make([][]*block, len(sheets))
	headless := true
	for _, unknown := range []bool{false, true} {
		for i := range sheets {
			found[i] = f.findBlocks(&sheets[i], unknown)
			headless = headless && len(found[i]) == 0
		}
		if !headless {
			break
		}
	}

	var all []*block
	for i := range sheets {
		s := &sheets[i]
		switch {
		case s.name == helpSheet && len(all) > 0: // the instructions of a template are no table
		case s.isTooWide() && (len(found[i]) > 0 || headless):
			return nil, f.spec.refuse("too_large", "工作表“%s”的列数过多：最多 %d 列",
				Shorten(s.name), f.spec.Limits.Columns)
		case len(found[i]) > 0:
			for _, b := range found[i] {
				b.sheetIndex = i
			}
			all = append(all, found[i]...)
		case len(s.rows) > 0 && !headless:
			all = append(all, f.takeSpareSheet(s, i)...)
		}
	}

	if headless {
		return nil, f.errNoHeadings(sheets)
	}
	return all, nil
}

// askAboutColumns asks q, and returns the answer or "". No row is read until q is answered; the answer holds for
// the next such file.
func (f *finder) askAboutColumns(q Question) string {
	q.remember = true
	answer, answered := f.Ask(q)
	f.blocked = f.blocked || !answered
	return answer
}

// chooseBlocks returns the blocks to read. It asks about each block that lacks more columns than the best one, and
// drops it unless the user wants it.
func (f *finder) chooseBlocks(all []*block) []*block {
	fewest := len(f.spec.Columns)
	lacking := func(b *block) []int { // a word can be asked for
		return slices.DeleteFunc(slices.Clone(b.missing), func(i int) bool { return f.spec.Columns[i].Kind == Word })
	}
	for _, b := range all {
		if !b.spare {
			fewest = min(fewest, len(lacking(b)))
		}
	}

	return slices.DeleteFunc(all, func(b *block) bool {
		if b.spare || len(lacking(b)) == fewest {
			return false
		}
		answer := f.askAboutColumns(Question{
			Default: f.assumeAboutBlock(b, lacking(b)),
			About:   "sheet\n" + b.label + "\n" + b.headingsKey(),
			Text: fmt.Sprintf("%s起的表格缺少“%s”，与其他表格不同。请确认其是否也属于%s。",
				rowPosition(Shorten(b.label), b.headRow()), f.joinHeadings(b.missing), f.spec.Name),
			Choices: []Choice{{Value: "no", Label: "否，不读取该表"}, {Value: "yes", Label: "是，一并读取"}},
		})
		if answer == "no" {
			f.Note(b.label, b.headRow(), "该表未读取")
		}
		return answer != "yes"
	})
}

// assumeAboutBlock returns whether to read a block that lacks some columns: "yes" if it suggests a place for each, "no"
// if it only has figures about the places, and else "".
func (f *finder) assumeAboutBlock(b *block, lacking []int) string {
	isOpen := func(i int) bool {
		c := f.spec.Columns[i]
		return c.Instead == nil || c.Assume != "" || f.likelySource(b, c, nil) == ""
	}
	hasText := func(of *contents) bool { return of.kind != Amount }
	switch {
	case !slices.ContainsFunc(lacking, isOpen):
		return "yes"
	case len(f.spec.Place) == 0 || b.hasColumn(f.spec.Place[len(f.spec.Place)-1]):
	case len(lacking) > 1 && slices.Contains(lacking, f.spec.Subject) && b.columnChoices(b.unused, hasText) == nil:
		return "no"
	}
	return ""
}

// joinHeadings returns the headings of the given columns of the Spec, separated by 、.
func (f *finder) joinHeadings(columns []int) string {
	return strings.Join(slicex.Map(columns, f.Head), "、")
}

// dropRepeatedSheets returns all without the blocks of which at least half the rows repeat earlier blocks, such as a
// full list beside one for each building. It asks about each such block, and keeps it only if the user says so.
func (f *finder) dropRepeatedSheets(all []*block) []*block {
	if len(all) == 1 {
		return all
	}

	seed := maphash.MakeSeed()
	seen := map[uint64]bool{}
	return slices.DeleteFunc(all, func(b *block) bool {
		var own []uint64
		again := 0
		for _, r := range b.records {
			var text strings.Builder
			for _, c := range f.recordCells(b, r, false) {
				text.WriteString(c.Text + "\n")
			}
			sum := maphash.String(seed, text.String())
			own = append(own, sum)
			if seen[sum] {
				again++
			}
		}

		if again > 0 && 2*again >= len(own) && b.foreign == nil {
			answer := f.askAboutColumns(Question{
				About: "again\n" + b.sheet + "\n" + b.headingsKey(),
				Text: fmt.Sprintf("工作表“%s”的 %d 行中，有 %d 行与此前的工作表重复。请确认是否读取该表。",
					Shorten(b.sheet), len(own), again),
				Choices: []Choice{{Value: "no", Label: "不读取该表"}, {Value: "yes", Label: "一并读取"}},
			})
			if answer == "no" {
				f.Note(b.sheet, 0, "已按您的选择跳过")
			}
			if answer != "yes" {
				return true
			}
		}

		for _, sum := range own {
			seen[sum] = true
		}
		return false
	})
}

func (f *finder) errNoHeadings(sheets []sheet) error {
	var looked []string
	var found map[int][]int
	for _, s := range sheets {
		if len(s.rows) == 0 {
			continue
		}
		widest := slices.MaxFunc(s.rows[:min(len(s.rows), maxAbove)], func(a, b line) int {
			return countFilled(a) - countFilled(b)
		})
		if m := f.names.match(widest.cells); len(m) > len(found) {
			found = m
		}
		looked = append(looked, rowPosition(s.name, widest.number)+"是"+quoteHeadings(headingsOf(widest.cells)))
	}

	if len(looked) == 0 {
		return f.spec.refuse("empty", "文件中无%s内容", f.spec.Name)
	}
	return f.spec.refuse("columns", "未找到表头，缺少必需的列：%s。%s。请下载模板对照",
		cmp.Or(f.joinHeadings(f.missingColumns(found)), f.joinHeadings(f.missingColumns(nil))),
		strings.Join(looked[:min(len(looked), 5)], "；"))
}

func (f *finder) errMissingColumns(b *block) error {
	return f.spec.refuse("columns", "缺少必需的列：%s。%s是表头：%s。请下载模板对照",
		f.joinHeadings(b.missing), rowPosition(b.sheet, b.headRow()), quoteHeadings(b.heads))
}

func quoteHeadings(heads []heading) string {
	var texts []string
	for _, h := range heads {
		if h != nil && len(texts) < 20 {
			texts = append(texts, "“"+Shorten(h.String())+"”")
		}
	}
	return strings.Join(texts, "")
}
