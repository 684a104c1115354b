package table

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
)

// The values of an answer about a column: a heading of the file, one word for all rows, the name of the sheet, the titles of the sections.
const (
	byHeading = "column:"
	byWord    = "all:"
	bySheet   = "sheet"
	bySection = "section"
	byTitle   = "title"
	together  = "together"
	separate  = "separate"
)

// askWhichHeading asks which of the sheet's columns listed in cells holds the Spec's column, and returns the chosen one. It returns all
// of them if the question is open or the user picks all. It does not ask about a single candidate or a Phone column.
func (f *finder) askWhichHeading(b *block, column int, cells []int) []int {
	if len(cells) == 1 {
		return cells
	}
	c := f.spec.Columns[column]
	var choices []Choice
	for _, at := range cells {
		label := fmt.Sprintf("%s 列“%s”", columnName(at), b.title(at))
		if sample := b.sample(at); sample != "" {
			label += "，如 " + sample
		}
		choices = append(choices, Choice{Value: columnName(at), Label: label})
	}
	switch {
	case c.Kind == Phone:
		return cells
	case c.Several:
		choices = append(choices, Choice{Value: together, Label: "都是，合在一起读"})
	}
	answer := f.askAboutColumns(Question{
		Column: c.Head, About: "which\n" + b.headingsKey(), Choices: choices,
		Text: fmt.Sprintf("有 %d 列都像是“%s”。哪一列是？", len(cells), c.Head),
	})
	if i := slices.IndexFunc(cells, func(at int) bool { return columnName(at) == answer }); i >= 0 {
		return cells[i : i+1]
	}
	return cells
}

// sample returns an excerpt of the first value in the sheet's column at, or "". An identity number's birth date is masked.
func (b *block) sample(at int) string {
	for _, l := range b.lines {
		if c := cellAt(l.cells, at); c.Text != "" && !c.Across && countFilled(l) > 1 {
			return excerpt(c.Text)
		}
	}
	return ""
}

// inferFromTitles gives each required Word column a default from the sheet's name or a title (车位, 负面清单), for absent or empty
// cells, and then removes the column from b.missing. It may ask the user about a section title.
func (f *finder) inferFromTitles(b *block) {
	for i, c := range f.spec.Columns {
		if !isRequiredWordColumn(c) {
			continue
		}
		word := c.Meaning(bareTitle(b.sheet))
		for _, l := range b.above {
			if countFilled(l) == 1 && word == "" {
				word = c.Meaning(bareTitle(b.ownCells(l, true)[0].Text))
			}
		}
		if word != "" {
			b.fixed[i] = word
		}
		titled := slices.ContainsFunc(b.sections, func(s *section) bool { return c.Meaning(bareTitle(s.title)) != "" })
		if titled {
			f.readSections(b, i)
		}
		if titled || word != "" {
			b.missing = slices.DeleteFunc(b.missing, func(missing int) bool { return missing == i })
		}
	}
}

// readSections sets each section's value for a Spec column from its title. It asks if a Word column needs a value that the title lacks.
func (f *finder) readSections(b *block, column int) {
	c, word := f.spec.Columns[column], b.fixed[column]
	for _, s := range b.sections {
		needed := slices.ContainsFunc(b.records, func(r record) bool {
			return r.section == s && (b.columns[column] == nil || cellAt(r.cells, b.columns[column][0]).Text == "")
		})
		switch meaning := c.Meaning(bareTitle(s.title)); {
		case c.Kind != Word:
			word = bareTitle(s.title)
		case meaning != "":
			word = meaning
		case needed:
			choices := c.wordsAsChoices()
			if word != "" {
				choices = append(choices, Choice{Value: together, Label: "只是小标题，同上一段"})
			}
			answer, _ := f.Ask(Question{Row: s.row, Column: c.Head, About: "title\n" + removeSpaces(s.title), Choices: choices,
				Text: fmt.Sprintf("“%s”下面各行的%s是？", Shorten(s.title), c.Head)})
			if answer != together && answer != "" {
				word = answer
			}
		}
		s.values[column] = word
	}
}

// sheetSerial is what distinguishes the names of sheets of one kind: 1号楼 and 2号楼, Sheet1 and Sheet2.
var sheetSerial = regexp.MustCompile(`[0-9一二三四五六七八九十]+|^[A-Z]\b|\s`)

// askMissing asks where the values of each required column that b lacks come from, applies the answers, and removes those columns from
// b.missing. Similar sheets in all share a question. It asks nothing if b lacks more columns than it has, unless Spec.Custom is set.
func (f *finder) askMissing(b *block, all []*block) {
	absent := len(b.missing)
	b.missing = slices.DeleteFunc(b.missing, func(i int) bool {
		c := f.spec.Columns[i]
		choices := f.sourceChoices(b, c)
		if len(choices) == 0 || absent > len(b.columns) && !f.spec.Custom {
			return false // there is nothing to choose from, or it is another table
		}
		kind := func(b *block) string {
			if c.Kind != Word {
				return ""
			}
			return sheetSerial.ReplaceAllString(b.sheet, "")
		}
		q := Question{Column: c.Head, About: "missing\n" + b.headingsKey(), Choices: choices, Text: fmt.Sprintf("文件里没有“%s”一列。各行的%s是？", c.Head, c.Head)}
		if len(b.sections) > 0 {
			q.About += "\nsections"
		}
		answer := separate
		if !slices.ContainsFunc(all, func(other *block) bool { return other.sheet != b.sheet }) {
			answer = f.askAboutColumns(q)
		} else if slices.ContainsFunc(all, func(o *block) bool {
			return o.sheet != b.sheet && kind(o) == kind(b) && o.headingsKey() == b.headingsKey()
		}) {
			shared := q
			shared.About, shared.Choices = q.About+"\nsheets\n"+kind(b), append(slices.Clone(choices), Choice{Value: separate, Label: "各张工作表不一样，分开回答"})
			shared.Text = fmt.Sprintf("“%s”等几张工作表没有“%s”一列。各行的%s是？", Shorten(b.sheet), c.Head, c.Head)
			answer = f.askAboutColumns(shared)
		}
		if answer == separate {
			b.named = b.named || c.PerSheet && c.Kind == Word
			q.About += "\nsheet\n" + b.sheet
			q.Text = fmt.Sprintf("工作表“%s”没有“%s”一列。这张表里各行的%s是？", Shorten(b.sheet), c.Head, c.Head)
			answer = f.askAboutColumns(q)
		}
		switch word, fixed := strings.CutPrefix(answer, byWord); {
		case fixed:
			b.fixed[i] = word
		case answer == bySheet:
			b.fixed[i], b.named = b.sheet, !alarmingText.MatchString(b.sheet)
		case answer == byTitle:
			b.fixed[i] = b.buildingOrGroupInTitle()
		case answer == bySection:
			f.readSections(b, i)
		case answer != "":
			b.assignColumn(i, strings.TrimPrefix(answer, byHeading))
		}
		return true
	})
}

// sourceChoices returns where the values of an absent column may come from.
func (f *finder) sourceChoices(b *block, c Column) (choices []Choice) {
	if (c.PerSheet || c.Kind == Word) && len(b.sections) > 0 {
		choices = append(choices, Choice{Value: bySection, Label: fmt.Sprintf("看各段的小标题，如“%s”", Shorten(b.sections[0].title))})
	}
	if c.PerSheet && c.Kind != Word && b.sheet != "" {
		choices = append(choices, Choice{Value: bySheet, Label: fmt.Sprintf("就是工作表的名称，如“%s”", Shorten(b.sheet))})
	}
	if part := b.buildingOrGroupInTitle(); c.PerSheet && c.Kind == Text && part != "" {
		choices = append(choices, Choice{Value: byTitle, Label: "看表的标题，如“" + part + "”"})
	}
	words := strings.Fields(c.Default)
	if c.Kind == Word {
		words = c.Words
	}
	for _, w := range words {
		choices = append(choices, Choice{Value: byWord + w, Label: "每一行都是“" + w + "”"})
	}
	for _, at := range b.unused {
		sample := b.sample(at)
		// A number is none of the words, and 使用面积 is no 建筑面积.
		if sample != "" && (len(words) == 0 || !isDigits(sample)) && (c.Kind != Amount || !harmlessHeading.MatchString(b.columnKey(at))) {
			choices = append(choices, Choice{Value: byHeading + b.columnKey(at), Label: "是“" + b.title(at) + "”这一列，如 " + sample})
		}
	}
	return choices
}

// titledPart is a building or a group in a title: 第一居民小组选民登记表.
var titledPart = regexp.MustCompile(`第?[0-9一二三四五六七八九十]+(号楼|栋|幢|(居民|村民)?小?组|网格)`)

// buildingOrGroupInTitle returns the building or residents' group that a title above the headings names, such as 3号楼, or "".
func (b *block) buildingOrGroupInTitle() string {
	for _, l := range b.above {
		if part := titledPart.FindString(lineText(l)); part != "" {
			return part
		}
	}
	return ""
}

// columnKey identifies a column of the sheet in questions and answers.
func (b *block) columnKey(at int) string {
	if h := b.head(at); h != nil {
		return h.key()
	}
	return columnName(at)
}

// assignColumn makes the unused column of the sheet that has this key a source for a column of the Spec.
func (b *block) assignColumn(column int, key string) {
	if i := slices.IndexFunc(b.unused, func(at int) bool { return b.columnKey(at) == key }); i >= 0 {
		b.columns[column] = append(b.columns[column], b.unused[i])
		b.unused = slices.Delete(b.unused, i, i+1)
	}
}

// hasColumn reports whether the block has values for a column of the Spec: from cells, a fixed value or section titles.
func (b *block) hasColumn(column int) bool {
	return b.columns[column] != nil || b.fixed[column] != "" || slices.ContainsFunc(b.sections, func(s *section) bool { return s.values[column] != "" })
}
