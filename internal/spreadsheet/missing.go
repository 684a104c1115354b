package spreadsheet

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"gongzhi/internal/slicex"
	"gongzhi/rules/identity"
)

// This file handles a required column that a sheet lacks. It offers the user other sources for the values, such as
// another column, the name of the sheet, or one value for all rows. A block is one table within a sheet.

// Absent is the answer, and the Column.Assume, by which a required column with a Waiver stays empty.
const Absent = "absent"

// sheetSerial is what distinguishes the names of sheets of one kind: 1号楼 and 2号楼, Sheet1 and Sheet2.
var sheetSerial = regexp.MustCompile(`[0-9一二三四五六七八九十]+|^[A-Z]\b|\s`)

// findMissing finds where the values of each required column come from in the blocks that lack it, and removes the
// column from their missing ones. A column that has no possible source stays there.
func (f *finder) findMissing(all []*block) {
	for i, c := range f.spec.Columns {
		lacking := slices.DeleteFunc(slices.Clone(all), func(b *block) bool { return !slices.Contains(b.missing, i) })
		likely, choices := map[*block]string{}, map[*block][]Choice{}
		isSuggested := func(source string) bool {
			return c.Like != nil && c.Like.MatchString(strings.TrimPrefix(source, byHeading))
		}
		for _, b := range lacking {
			likely[b], choices[b] = f.likelySource(b, c, all), f.sourceChoices(b, c)
			only := choices[b]
			if len(only) == 1 && (only[0].Value == Absent || (c.Kind == Prose && isSuggested(only[0].Value))) {
				likely[b] = only[0].Value
			}
		}

		for _, b := range lacking {
			if len(choices[b]) > 0 {
				f.applySource(b, i, f.askSource(b, c, choices[b], all, likely))
				b.missing = slices.DeleteFunc(b.missing, func(missing int) bool { return missing == i })
			}
		}
	}
}

// sheetKind is equal for sheets whose names suggest the same value for c.
func (b *block) sheetKind(c Column) string {
	if c.Kind != Word {
		return ""
	}
	return sheetSerial.ReplaceAllString(b.sheet, "")
}

// askSource returns which of choices gives the values of column in currentBlock, or "" while that is open. likely has
// the default for each block. Similar sheets in all share a question.
func (f *finder) askSource(
	currentBlock *block, column Column, choices []Choice, all []*block, likely map[*block]string,
) string {
	question := Question{
		Column:  column.Head,
		About:   "missing\n" + currentBlock.headingsKey(),
		Choices: choices,
		Default: likely[currentBlock],
		stored:  currentBlock.columnChoices(currentBlock.unused, nil),
		Text:    fmt.Sprintf("文件中无“%s”列，请指定各行的%s。", column.Head, column.Head),
	}

	revised := f.reviseSource(currentBlock, column, likely[currentBlock])
	if asked, at := f.findSurveyColumn(currentBlock, column); asked != nil {
		question.Choices = slices.Clone(choices)
		for _, c := range currentBlock.columnChoices([]int{at}, nil) {
			if !slices.Contains(choices, c) {
				question.Choices = append(question.Choices, c)
			}
		}
	}

	// the next file with these headings may be another of the lists
	question.remember = !column.PerSheet || column.Kind != Word
	if currentBlock.hasBanners {
		question.About += "\nsections"
	}

	ask := func(q Question, revised string) string {
		isOnly := len(choices) == 1 && likely[currentBlock] == Absent
		if isOnly {
			f.Note("", 0, "缺少“%s”列时：%s", column.Head, column.Waiver)
		}
		isUnimportant := column.Kind == Word && likely[currentBlock] == Absent
		isAmbiguous := column.Ambiguous != "" && strings.Contains(q.Default, column.Ambiguous)
		key, isColumn := strings.CutPrefix(q.Default, byHeading)

		isClearColumn := isColumn && !isAmbiguous
		isByShape := (column.Like != nil && !column.Like.MatchString(key)) ||
			(column.Like == nil && column.Kind == Name)
		if (isClearColumn && !isByShape) || isOnly || isUnimportant { // the Grid shows the column's meaning
			return cmp.Or(f.findAnswer(q).Value, q.Default)
		}

		q.Default = revised
		answer, answered := f.Ask(q)
		f.blocked = f.blocked || !answered
		return answer
	}

	others := slices.DeleteFunc(slices.Clone(all), func(o *block) bool { return o.sheet == currentBlock.sheet })
	if len(others) == 0 {
		if slices.ContainsFunc(all, func(o *block) bool {
			return o.headRow() != currentBlock.headRow() && o.headingsKey() != currentBlock.headingsKey()
		}) {
			question.Text = fmt.Sprintf("第 %d 行起的表格无“%s”列，请指定各行的%s。",
				currentBlock.headRow(), column.Head, column.Head)
		}
		return ask(question, revised)
	}

	others = slices.DeleteFunc(others, func(o *block) bool {
		return o.sheetKind(column) != currentBlock.sheetKind(column) || o.headingsKey() != currentBlock.headingsKey()
	})
	if len(others) > 0 {
		shared := question
		shared.About += "\nsheets\n" + currentBlock.sheetKind(column)
		shared.Choices = append(slices.Clone(question.Choices), Choice{Value: separate, Label: "各工作表不同，分别确认"})
		shared.Text = fmt.Sprintf("“%s”等工作表无“%s”列，请指定各行的%s。",
			Shorten(currentBlock.sheet), column.Head, column.Head)
		if slices.ContainsFunc(others, func(o *block) bool { return likely[o] != likely[currentBlock] }) {
			shared.Default = separate
		}

		sharedRevised := revised
		isRevisedOtherwise := func(o *block) bool { return f.reviseSource(o, column, likely[o]) != revised }
		if shared.Default == separate || slices.ContainsFunc(others, isRevisedOtherwise) {
			sharedRevised = separate
		}

		if answer := ask(shared, sharedRevised); answer != separate {
			return answer
		}
	}

	currentBlock.named = currentBlock.named || (column.PerSheet && column.Kind == Word)
	question.About += "\nsheet\n" + currentBlock.sheet
	question.Text = fmt.Sprintf("工作表“%s”无“%s”列，请指定该表各行的%s。",
		Shorten(currentBlock.sheet), column.Head, column.Head)
	return ask(question, revised)
}

// reviseSource returns the Default of askSource, where likely is the result of likelySource. Column.Later,
// Column.Titled or the heading of a form may suggest a better one, or make it so doubtful that there is none.
func (f *finder) reviseSource(b *block, c Column, likely string) string {
	isGuess := likely == "" || likely == Absent || strings.HasPrefix(likely, byWord)
	if !isGuess || b.columnChoices(b.unused, func(of *contents) bool { return of.suggests(c) }) != nil {
		return likely
	}

	if later, at := f.findLaterColumn(b, c); later != nil {
		if later.isUnderstoodAs(c) {
			return byHeading + b.columnKey(at)
		}
		return ""
	}

	if asked, at := f.findSurveyColumn(b, c); asked != nil {
		if likely == "" || (likely != Absent && asked.fitsThroughout(c)) {
			return byHeading + b.columnKey(at)
		}
		return ""
	}

	if c.Titled == nil || len(b.sections) > 0 {
		return likely
	}
	if word := onlyWord(b.readTitles(c.readTitle)); word != "" {
		return byWord + word
	}
	return ""
}

// applySource gives a column of the Spec its values in b, by an answer to askSource.
func (f *finder) applySource(b *block, column int, answer string) {
	switch word, fixed := strings.CutPrefix(answer, byWord); {
	case fixed:
		b.fixed[column] = word
	case answer == bySheet:
		b.fixed[column], b.named = b.sheet, !isAlarming(b.sheet)
	case answer == byTitle:
		b.fixed[column] = b.buildingOrGroupInTitle()
	case answer == bySection:
		f.readSections(b, column)
	case strings.HasPrefix(answer, bySubstitute):
		b.assignColumn(f.ambiguousSubstitute(f.spec.Columns[column]), strings.TrimPrefix(answer, bySubstitute))
	case strings.HasPrefix(answer, byHeading):
		b.assignColumn(column, strings.TrimPrefix(answer, byHeading))
	}
}

// likelySource returns the answer to askSource that the file itself suggests for c in b, or else that of
// Column.Assume, or "".
func (f *finder) likelySource(b *block, c Column, all []*block) string {
	switch found := b.columnChoices(b.unused, func(of *contents) bool { return of.suggests(c) }); {
	case len(found) == 1:
		return found[0].Value
	case len(found) > 1:
		return ""
	}

	isAmbiguous := func(of *contents) bool { return c.Ambiguous != "" && strings.Contains(of.key, c.Ambiguous) }
	if found := b.columnChoices(b.unused, isAmbiguous); len(found) == 1 {
		return found[0].Value
	}
	isNamed := func(of *contents, other Column) bool { return of.key == other.Ambiguous || of.suggests(other) }
	if found := f.substituteChoices(b, c, isNamed); len(found) == 1 {
		return found[0].Value
	}
	if source := f.sourceByShape(b, c); source != "" {
		return source
	}
	if source := f.sourceByTitles(b, c); source != "" {
		return source
	}

	return f.assumedSource(b, c, all)
}

// sourceByTitles returns the answer to askSource that the names of sections, the sheet or the title suggest, or "".
func (f *finder) sourceByTitles(b *block, c Column) string {
	if c.Kind == Word {
		if word := f.suggestedWord(b, c); word != "" && len(b.sections) == 0 {
			return byWord + word
		}
		return ""
	}
	if !c.PerSheet {
		return ""
	}

	unfit := func(s *section) bool { return c.suggestedBy("", s.title) == "" }
	switch {
	case len(b.sections) > 0 && !slices.ContainsFunc(b.sections, unfit):
		return bySection
	case c.suggestedBy("", b.sheet) != "":
		return bySheet
	case c.suggestedBy("", b.buildingOrGroupInTitle()) != "":
		return byTitle
	}
	return ""
}

// assumedSource returns the answer to askSource that Column.Assume gives, or "" if the file makes it doubtful.
func (f *finder) assumedSource(b *block, c Column, all []*block) string {
	// a sheet whose columns the user has named continues the table, unless a name says more
	differs := func(o *block) bool {
		continues := (b.spare || o.spare) && neutralTitle.MatchString(b.sheet) && neutralTitle.MatchString(o.sheet)
		return o.sheet != b.sheet && (c.PerSheet || (o.sheetKind(c) != b.sheetKind(c) && !continues))
	}

	switch {
	case c.Assume == Absent && c.PerSheet && len(b.columns) == 0:
		return "" // no heading is known, so any column may be this one
	case c.Assume == Absent:
		return Absent
	case c.Assume == "" || b.contradicts(c):
		return ""
	case !c.PerSheet && neutralTitle.MatchString(b.sheet) && sheetSerial.MatchString(b.sheet): // 1号楼 beside 商铺
	case slices.ContainsFunc(all, f.hasOwnCommunitysName):
	case slices.ContainsFunc(all, differs):
		return "" // the sheets may differ in it
	}

	return byWord + c.Assume
}

// sourceByShape returns the answer to askSource for the only unused column that looks like c, or "". That is a column
// of names or codes, a text or an amount whose heading contains one of c, or the numbers behind a building.
func (f *finder) sourceByShape(b *block, c Column) string {
	if b.spare || len(b.columns) == 0 || f.spec.Custom {
		return ""
	}

	found := b.columnChoices(b.unused, func(of *contents) bool {
		hasNames := c.Kind == Name && 2*len(of.values) > of.rows && of.isMostly(identity.IsCommonName)
		hasCodes := f.ambiguousSubstitute(c) >= 0 && !f.spec.Everyone && of.isMostly(numberedAddress.MatchString)
		isInKey := func(head string) bool { return strings.Contains(of.key, head) }
		hasAmounts := c.Kind == Amount &&
			of.kind == Amount &&
			slices.ContainsFunc(c.Also, isInKey) &&
			!otherMeasure.MatchString(of.key)
		return (hasNames || hasAmounts || hasCodes || (c.Kind == Prose && strings.HasSuffix(of.key, c.Head))) &&
			!isAlarming(of.key)
	})

	isRoom := func(of *contents, _ Column) bool {
		precedes := func(part int) bool {
			return len(b.columns[part]) > 0 && b.columnKey(b.columns[part][0]+1) == of.key
		}
		return strings.HasSuffix(of.key, "号") && of.mayHold(c) && slices.ContainsFunc(f.spec.Place, precedes)
	}

	if found == nil {
		found = f.substituteChoices(b, c, isRoom)
	}
	if len(found) != 1 {
		return ""
	}

	return found[0].Value
}

// suggests reports whether the heading or the values of an unused column suggest that it is the given one.
func (c *contents) suggests(column Column) bool {
	switch {
	case column.Like != nil &&
		(column.Like.MatchString(c.key) || (column.Required && column.Like.MatchString(c.head.lastKey()))):
		return true
	case column.Kind == Word && column.Required:
		return 2*c.blank < c.rows && c.isMostly(func(v string) bool { return column.suggestedBy(c.key, v) != "" })
	}
	return column.Kind == Document && c.kind == Document
}

// suggestedWord returns the word of c that b's name, a title or the heading of an amount (实测面积) suggests, or ""
// unless there is one.
func (f *finder) suggestedWord(b *block, c Column) string {
	words := b.readTitles(c.guessFromTitle)
	for i, cells := range b.columns {
		if amount := f.spec.Columns[i]; amount.Kind == Amount && len(cells) > 0 {
			words = append(words, c.Meaning(amount.withoutUnit(b.title(cells[0]))))
		}
	}
	return onlyWord(words)
}

// readTitles returns what read makes of each title of b, and of the name of its sheet.
func (b *block) readTitles(read func(title string) string) []string {
	return slicex.Map(append(b.titles(), b.sheet), func(title string) string { return read(bareTitle(title)) })
}

// onlyWord returns the word that words has, if it has only one besides "".
func onlyWord(words []string) string {
	slices.Sort(words)
	if words = slices.DeleteFunc(slices.Compact(words), func(w string) bool { return w == "" }); len(words) == 1 {
		return words[0]
	}
	return ""
}

// contradicts reports whether a title or an unused column of b speaks against c.Assume.
func (b *block) contradicts(c Column) bool {
	titles := b.sheet + strings.Join(b.titles(), "")
	for _, s := range b.sections {
		if c.PerSheet || !sectionTitle.MatchString(bareTitle(s.title)) {
			return true
		}
	}
	return slices.ContainsFunc(c.Words, func(w string) bool { return w != c.Assume && strings.Contains(titles, w) }) ||
		len(b.columnChoices(b.unused, func(of *contents) bool { return of.contradicts(c) })) > 0
}

// sourceChoices returns where the values of an absent column may come from.
func (f *finder) sourceChoices(b *block, c Column) (choices []Choice) {
	if (c.PerSheet || c.Kind == Word) && len(b.sections) > 0 {
		choices = append(choices, Choice{
			Value: bySection,
			Label: fmt.Sprintf("取自各段小标题，如“%s”", Shorten(b.sections[0].title)),
		})
	}

	if c.PerSheet && c.Kind != Word && b.sheet != "" {
		choices = append(choices, Choice{
			Value: bySheet,
			Label: fmt.Sprintf("取自工作表名称，如“%s”", Shorten(b.sheet)),
		})
	}

	if part := b.buildingOrGroupInTitle(); c.PerSheet && c.Kind == Text && part != "" {
		choices = append(choices, Choice{Value: byTitle, Label: "取自表格标题，如“" + part + "”"})
	}
	words := strings.Fields(c.Assume)
	if c.Kind == Word {
		words = c.Words
	}

	for _, w := range words {
		choices = append(choices, Choice{Value: byWord + w, Label: "各行均为“" + w + "”"})
	}
	if c.Waiver != "" {
		choices = append(choices, Choice{Value: Absent, Label: c.Waiver})
	}

	fits := func(of *contents) bool { return of.mayHold(c) }
	choices = append(choices, b.columnChoices(b.unused, fits)...)
	choices = append(choices, f.substituteChoices(b, c, (*contents).mayHold)...)
	for i, other := range f.spec.Columns { // a list may have its items under 工作内容, which is also an optional column
		if c.Kind == Prose && other.Kind == Prose && !other.Required {
			choices = append(choices, b.columnChoices(b.columns[i], fits)...)
		}
	}

	if len(choices) == 0 {
		return b.columnChoices(b.unused, nil)
	}
	return choices
}

// mayHold reports whether an unused column is worth offering as the given one.
func (c *contents) mayHold(column Column) bool {
	switch {
	case c.suggests(column):
		return true
	case !c.suitsKind(column.Kind), c.key == "序号":
		return false
	case column.Kind == Word:
		return slices.ContainsFunc(c.values[:min(len(c.values), maxWords)], func(v string) bool {
			return column.suggestedBy(c.key, v) != ""
		})
	case column.Kind == Name:
		return c.isMostly(identity.MayBeName)
	}
	return !flagHeading.MatchString(c.key)
}

// substituteChoices returns a choice for each unused column that fits the ambiguousSubstitute of c.
func (f *finder) substituteChoices(b *block, c Column, fits func(*contents, Column) bool) []Choice {
	other := f.ambiguousSubstitute(c)
	if other < 0 {
		return nil
	}
	found := b.columnChoices(b.unused, func(of *contents) bool { return fits(of, f.spec.Columns[other]) })
	return slicex.Map(found, func(choice Choice) Choice {
		return Choice{
			Value: bySubstitute + strings.TrimPrefix(choice.Value, byHeading),
			Label: "按地址生成，" + f.Head(other) + choice.Label,
		}
	})
}

// columnChoices returns a choice for each of the sheet's columns that has values and satisfies fits, which may be nil.
// It omits the columns that the user has said not to import.
func (b *block) columnChoices(columns []int, fits func(*contents) bool) (choices []Choice) {
	for _, at := range columns {
		if sample := b.sample(at); sample != "" && !b.chosen[at] && (fits == nil || fits(b.contentsOf(at))) {
			choices = append(choices, Choice{
				Value: byHeading + b.columnKey(at),
				Label: "取自“" + b.title(at) + "”列，如 " + sample,
			})
		}
	}
	return choices
}

// titledPart is a building or a group in a title: 第一居民小组选民登记表.
var titledPart = regexp.MustCompile(`第?[0-9一二三四五六七八九十]+(号楼|栋|幢|(居民|村民)?小?组|网格)`)

// buildingOrGroupInTitle returns the building or residents' group that a title above the headings names,
// such as 3号楼, or "".
func (b *block) buildingOrGroupInTitle() string {
	for _, l := range b.above {
		if part := titledPart.FindString(lineText(l)); part != "" {
			return part
		}
	}
	return ""
}

// negatedText may turn the meaning of a word around.
var negatedText = regexp.MustCompile(`[不非未无]`)

// dropTopicColumns stops reading a Word column that a title may give if the title does, and the column under its
// heading says something else throughout: 类别 with 民政事务 and 平安建设 in a list of 协助事项. An answer about one of
// its values keeps the column. The same holds for a column with an assumed value under another heading than the
// template's: 房屋性质 with 自住 and 出租. Such a column also counts as absent if it is wholly blank.
func (f *finder) dropTopicColumns(b *block) {
	for i, c := range f.spec.Columns {
		if !isRequiredWordColumn(c) || len(b.columns[i]) != 1 || b.chosen[b.columns[i][0]] {
			continue
		}

		at := b.columns[i][0]
		isTitled := c.PerSheet && f.suggestedWord(b, c) != ""
		isAssumed := slices.Contains(c.Words, c.Assume) && !strings.HasPrefix(b.columnKey(at), c.Head) &&
			len(b.contentsOf(at).values) > 1
		isFilled := func(r record) bool { return cellAt(r.cells, at) != Cell{} }

		isBlank := slices.Contains(c.Words, c.Assume) &&
			!f.Corrected &&
			len(b.records) > 0 &&
			!slices.ContainsFunc(b.records, isFilled)
		if !isTitled && !isAssumed && !isBlank {
			continue
		}

		relevant := func(v string) bool {
			if isAssumed && (c.suggestedBy(b.columnKey(at), v) != "" || changeText.MatchString(v)) {
				return true
			}
			return c.Meaning(v) != "" ||
				isAlarming(v) ||
				negatedText.MatchString(v) ||
				f.Answers[wordQuestion(c, v).id()] != "" ||
				slices.ContainsFunc(c.Words, func(w string) bool { return strings.Contains(v, w) })
		}
		if !slices.ContainsFunc(b.contentsOf(at).values, relevant) {
			delete(b.columns, i)
			b.unused, b.missing = append(b.unused, at), append(b.missing, i)
		}
	}
}
