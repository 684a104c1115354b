package spreadsheet

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"gongzhi/rules/identity"
)

// An unused column is a column of the file that matches none that the importer expects (see Spec). This file decides
// whether such a column could change the result, and if so asks the user what it means.

// The answers to a question about an unused column, besides byHeading and pointOut.
const (
	notRead = "no"
	ownRows = "rows"
)

// askUnused examines the unused columns. It asks only about those that could change which people are imported, or
// with which amounts.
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
		blocks := alike[key]
		for _, at := range slices.Clone(blocks[0].unused) {
			if slices.Contains(blocks[0].unused, at) {
				f.askColumn(blocks, all, at)
			}
		}
	}
}

// askColumn assigns the unused column at of blocks, which have the same headings, to a column of the Spec, or else adds
// it to their remarks. all are the blocks of the file.
func (f *finder) askColumn(blocks, all []*block, at int) {
	b, c := blocks[0], columnContents(blocks, at)
	if len(c.values) == 0 {
		return
	}

	m := newRemark(c.title, columnText(at))
	switch answer := f.askMeaning(blocks, at, c); {
	case strings.HasPrefix(answer, byHeading):
		f.takeColumn(blocks, f.columnByHead(strings.TrimPrefix(answer, byHeading)), at)
		return
	case answer == ownRows:
		f.takeFurtherPeople(blocks, at)
		return
	case answer == pointOut:
		for _, v := range c.values {
			m.verdicts[v] = verdict{answer: pointOut}
		}
	}

	c.setsSheetApart = c.kind == Text && setsSheetApart(blocks, all, at)
	f.askAlarmingValues(&m, b, c)
	if f.mayDecideRows(b, at, c) {
		f.askAllValues(&m, c)
	}

	f.askCountingValues(&m, c)
	f.markByShape(&m, c)
	f.markVotersElsewhere(&m, c)
	addRemark(blocks, m)
}

// askMeaning returns what the unused column at, with contents c, is: byHeading and a heading of the Spec, ownRows,
// pointOut, or anything else if it is not read. It asks if the column names further people, rivals an amount, or
// contradicts what is assumed.
func (f *finder) askMeaning(blocks []*block, at int, c *contents) (answer string) {
	block := blocks[0]
	if block.chosen[at] {
		return notRead
	}

	question := Question{
		Column:   c.title,
		About:    "candidate\n" + block.headingsKey(),
		remember: true,
		stored: append(f.headingChoices(), Choice{Value: pointOut, Label: "标出相关行"},
			Choice{Value: notRead, Label: "不读取该列"}),
	}

	says := fmt.Sprintf("“%s”列填有“%s”等", c.title, excerpt(c.values[0]))
	likely := slices.IndexFunc(f.spec.Columns, func(column Column) bool {
		return f.isLikelyOptional(block, column, at)
	})
	subject := f.spec.Columns[f.spec.Subject]
	rival := f.rivalledColumn(blocks, at, c)
	word := f.contradictedColumn(block, c)
	isRival := f.rivalsSubject(blocks, at, c)
	mayBeCoOwners := subject.Several && !f.spec.headsTenants(c.key) && (isRival || f.numbersBeside(blocks, at) >= 0)
	addsPeople := (mayBeCoOwners || f.spec.Everyone) && f.namesOtherPeople(blocks, at, c)
	if isRival && !subject.Several {
		rival = f.spec.Subject
	}

	switch {
	case likely >= 0 && !f.isChosenAmongLikely(block, likely, at):
		return f.findAnswer(question).Value
	case likely >= 0:
		return cmp.Or(f.findAnswer(question).Value, byHeading+f.Head(likely))
	case rival >= 0:
		other := block.title(block.columns[rival][0])
		question.Text = fmt.Sprintf("%s，与“%s”列不一致。请选择以哪一列为准。", says, other)
		question.Choices = []Choice{
			{Value: byHeading + f.Head(rival), Label: "按“" + c.title + "”"},
			{Value: notRead, Label: "按“" + other + "”"},
		}
		if isRival && !f.spec.mayListHomes() && !subject.isRivalHeading(c.key) { // such as 曾用名 among staff
			question.Default = notRead
		}
	case word >= 0:
		question.Text = fmt.Sprintf("%s，请确认该列是否为“%s”。", says, f.Head(word))
		question.Choices = []Choice{
			{Value: byHeading + f.Head(word), Label: "是“" + f.Head(word) + "”"},
			{Value: notRead, Label: "否，不读取该列"},
		}
	case addsPeople && subject.Several:
		question.Text = fmt.Sprintf("%s。请确认相关人员是否也属于“%s”。", says, subject.Head)
		question.Choices = []Choice{
			{Value: byHeading + subject.Head, Label: "是，合并读取"},
			{Value: pointOut, Label: "已变更为该列人员，标出相关行"},
			{Value: notRead, Label: "否，不读取该列"},
		}
	case addsPeople:
		question.Text = says + "。请确认相关人员是否一并列入。"
		question.Choices = []Choice{{Value: ownRows, Label: "一并列入，每人计为一行"}, {Value: notRead, Label: "不列入"}}
		if f.hasNumbers(block) && f.numbersBeside(blocks, at) < 0 { // those who count have a number in this table
			question.Default = notRead
		}
	default:
		return f.findAnswer(question).Value
	}

	return f.askAboutColumns(question)
}

// headingChoices returns a choice for each column of the Spec.
func (f *finder) headingChoices() (choices []Choice) {
	for _, c := range f.spec.Columns {
		choices = append(choices, Choice{Value: byHeading + c.Head, Label: "是“" + c.Head + "”"})
	}
	return choices
}

// isLikelyOptional reports whether the unused column at is a column that b lacks, and that is optional or has been
// replaced by others. Numbers behind other names are theirs.
func (f *finder) isLikelyOptional(b *block, column Column, at int) bool {
	if f.spec.headsTenants(b.head(at).group()) {
		return false
	}
	if (column.Required && column.Instead == nil) || column.Fallback || b.hasColumn(f.columnByHead(column.Head)) {
		return false
	}
	return (b.contentsOf(at).suggests(column) && (column.Kind != Document || !b.followsNames(at))) ||
		f.extendsHeading(b, column, at)
}

// extendsHeading reports whether the unused column at has a longer form of the heading of a text or a phone: 主要依据
// for 依据, or 户主电话 beside 户主.
func (f *finder) extendsHeading(b *block, column Column, at int) bool {
	key, names := b.columnKey(at), b.columns[f.spec.Subject]
	if column.Kind == Phone && len(names) > 0 {
		return slices.Contains(column.Also, strings.TrimPrefix(key, strings.TrimSuffix(b.columnKey(names[0]), "姓名")))
	}
	endsIn := func(head string) bool { return len([]rune(head)) > 3 && strings.HasSuffix(key, head) }
	isLonger := strings.Contains(key, column.Head) || slices.ContainsFunc(column.Also, endsIn)
	return column.Kind == Prose && !f.spec.Custom && isLonger && !flagHeading.MatchString(key) && !isAlarming(key)
}

// isChosenAmongLikely reports whether the unused column at is the one to read as a likely optional column. It asks if
// that says what people are (Column.Heads), and several headings suggest it.
func (f *finder) isChosenAmongLikely(b *block, column, at int) bool {
	c := f.spec.Columns[column]
	if c.Heads == nil {
		return true
	}
	likely := slices.DeleteFunc(slices.Clone(b.unused), func(other int) bool {
		return b.chosen[other] || !f.isLikelyOptional(b, c, other)
	})
	return slices.Contains(f.askWhichHeading(b, column, likely), at)
}

// followsNames reports whether the sheet's column at stands directly behind an unused column of names.
func (b *block) followsNames(at int) bool {
	return slices.Contains(b.unused, at-1) && b.contentsOf(at-1).isMostly(identity.LooksLikeName)
}

// rivalledColumn returns the required amount of the Spec for which the unused column at has other figures under a
// similar heading, such as 实测建筑面积 beside 建筑面积, or -1. A column that the user has chosen has no rival.
func (f *finder) rivalledColumn(blocks []*block, at int, c *contents) int {
	b := blocks[0]
	if c.kind != Amount || otherMeasure.MatchString(c.key) {
		return -1
	}

	for i, column := range f.spec.Columns {
		if !column.Required || (column.Kind != Amount && column.Kind != Money) || b.columns[i] == nil ||
			b.chosen[b.columns[i][0]] {
			continue
		}
		name := []rune(column.withoutUnit(column.Head))
		differs := func(r record) bool {
			text := cellAt(r.cells, at).Text
			return text != "" && text != cellAt(r.cells, b.columns[i][0]).Text
		}
		if strings.Contains(c.key, string(name[max(len(name)-2, 0):])) &&
			slices.ContainsFunc(blocks, func(b *block) bool { return slices.ContainsFunc(b.records, differs) }) {
			return i
		}
	}

	return -1
}

// contradictedColumn returns an optional column that b lacks although c may hold it, or -1: a Word column of which c
// has another word than Column.Assume, or a sum of money.
func (f *finder) contradictedColumn(b *block, c *contents) int {
	for i, column := range f.spec.Columns {
		switch {
		case column.Required || b.hasColumn(i) || remarkHeading.MatchString(c.key):
		case column.Kind == Word && column.Assume != "" && c.contradicts(column):
			return i
		case column.Kind == Money && c.kind == Amount && !strings.HasSuffix(c.key, "号"):
			return i
		}
	}
	return -1
}

// contradicts reports whether c has a word of the column other than its Assume. Marks such as 是 and 1 stand in any
// column, and do not count.
func (c *contents) contradicts(column Column) bool {
	return c.kind == Text && slices.ContainsFunc(c.values[:min(len(c.values), maxWords)], func(v string) bool {
		word := column.Meaning(v)
		return word != "" && word != column.Assume && len([]rune(v)) > 1 && strings.ContainsFunc(v, isHan)
	})
}

// namesOtherPeople reports whether c holds the names of people who have no row of their own. A few names that recur in
// many rows are those of staff, such as 管家.
func (f *finder) namesOtherPeople(blocks []*block, at int, c *contents) bool {
	if f.numbersBeside(blocks, at) >= 0 && c.isMostly(identity.LooksLikeName) {
		return true
	}
	if c.kind != Text || flagHeading.MatchString(c.key) || 3*len(c.values) <= 2*(c.rows-c.blank) ||
		!c.isMostly(identity.IsCommonName) {
		return false
	}
	subjects := collectContents(blocks, "", "", func(b *block, r record) string {
		return removeSpaces(f.recordCells(b, r, false)[f.spec.Subject].Text)
	})
	return (f.spec.Columns[f.spec.Subject].Several &&
		slices.ContainsFunc(c.values, func(v string) bool { return subjects.count[v] == 0 })) ||
		c.isMostly(func(v string) bool { return subjects.count[v] == 0 })
}

// hasNumbers reports whether b has a column of identity numbers.
func (f *finder) hasNumbers(b *block) bool {
	return b.columns[slices.IndexFunc(f.spec.Columns, func(c Column) bool { return c.Kind == Document })] != nil
}

// numbersBeside returns the Spec's column of identity numbers if the unused column behind at holds such
// numbers, and else -1.
func (f *finder) numbersBeside(blocks []*block, at int) int {
	b := blocks[0]
	if !slices.Contains(b.unused, at+1) || b.chosen[at+1] || columnContents(blocks, at+1).kind != Document {
		return -1
	}
	return slices.IndexFunc(f.spec.Columns, func(c Column) bool { return c.Kind == Document })
}

// takeColumn assigns the sheet's unused column at to a column of the Spec, replacing its earlier source unless it is
// Several. For Spec.Subject, it also assigns an unused column of identity numbers directly to the right.
func (f *finder) takeColumn(blocks []*block, column, at int) {
	documents := f.numbersBeside(blocks, at)
	for _, b := range blocks {
		if !f.spec.Columns[column].Several {
			if column == f.spec.Subject && len(b.columns[column]) > 0 {
				f.releaseSubject(b, at)
			}
			b.unused, b.columns[column] = append(b.unused, b.columns[column]...), nil
		}
		b.assignColumn(column, b.columnKey(at))
		if column == f.spec.Subject && documents >= 0 && f.spec.Columns[documents].Several {
			b.assignColumn(documents, b.columnKey(at+1))
		}
	}
}

// takeFurtherPeople makes a row of each name in the sheet's unused column at, with the identity number to its right.
func (f *finder) takeFurtherPeople(blocks []*block, at int) {
	own := map[int][]int{f.spec.Subject: {at}}
	documents := f.numbersBeside(blocks, at)
	if documents >= 0 {
		own[documents] = []int{at + 1}
	}
	for _, b := range blocks {
		b.further = append(b.further, own)
		b.unused = slices.DeleteFunc(b.unused, func(other int) bool {
			return other == at || (other == at+1 && documents >= 0)
		})
	}
}

// mayDecideRows reports whether the values c of the unused column at could decide which rows count, so that the
// user must be asked.
func (f *finder) mayDecideRows(b *block, at int, c *contents) bool {
	varied := len(c.values) > 1 || c.blank > 0
	if c.kind == Document { // identity numbers of further people whose names were not found
		return (f.spec.Everyone || f.spec.Columns[f.spec.Subject].Several) && !b.chosen[at] && !b.followsNames(at)
	}

	counts := func(v string) bool { return inForceText.MatchString(v) || slices.Contains(f.spec.Standing, v) }
	isRemark := remarkHeading.MatchString(c.head.key())
	isStatus := flagHeading.MatchString(c.key) && !remarkHeading.MatchString(c.key) && !strings.Contains(c.key, Yes+No)
	codes := isStatus && !strings.ContainsFunc(strings.Join(c.values, ""), isHan)

	switch {
	case f.spec.holdsOpinions(c) && !remarkHeading.MatchString(c.key) && !goneText.MatchString(c.key):
		return false
	case alarmsInAnyTable(c.key), c.isYesOrNo() && f.spec.speaksAgainstRow(c.key):
		return true
	case c.kind != Text:
		return false
	case c.setsSheetApart:
		return true
	case isRemark:
		return varied && 2*c.countRows(f.spec.Standing) > c.rows
	}

	return varied && (codes || countingHeading.MatchString(c.key) || slices.ContainsFunc(c.values, counts))
}

func (b *block) hasHeading(key string) bool {
	return slices.ContainsFunc(b.heads, func(h heading) bool { return h.key() == key })
}

// setsSheetApart reports whether all rows of one of blocks say the same in the unused column at, while another sheet
// says nothing there.
func setsSheetApart(blocks, all []*block, at int) bool {
	key := blocks[0].columnKey(at)
	uniform := false
	silent := false
	// a sheet of another layout cannot be compared
	isForeign := func(h heading) bool { return !blocks[0].hasHeading(h.key()) }
	for _, b := range all {
		i := slices.IndexFunc(b.unused, func(at int) bool { return b.columnKey(at) == key })
		if i < 0 {
			silent = silent ||
				(!b.hasHeading(key) && (remarkHeading.MatchString(key) || !slices.ContainsFunc(b.heads, isForeign)))
			continue
		}
		c := b.contentsOf(b.unused[i])
		silent = silent || len(c.values) == 0
		uniform = uniform || (len(c.values) == 1 && c.blank == 0 && slices.Contains(blocks, b))
	}

	return uniform && silent
}
