package spreadsheet

import (
	"cmp"
	"fmt"
	"slices"
)

// This file asks the user which column of a spreadsheet holds a column that the importer expects (a column of the
// Spec), and applies the answer.

// The answers to the question where a column's values come from. The source may be a column of the file, one word for
// all rows, the name of the sheet, or the titles of the sections.
const (
	byHeading    = "column:"
	bySubstitute = "instead:" // a heading of the file, read as the column that replaces the absent one
	byWord       = "all:"
	bySheet      = "sheet"
	bySection    = "section"
	byTitle      = "title"
	together     = "together"
	separate     = "separate"
)

// askWhichHeading asks which of the sheet's columns listed in cells holds the Spec's column, and returns the chosen
// one. It returns all of them if the question blocks or the user picks all. It does not ask about a single
// candidate or a Phone column.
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
	case c.Several && !slices.Contains(b.unused, cells[0]):
		choices = append(choices, Choice{Value: together, Label: "全部合并读取"})
	}

	q := whichQuestion(b, c)
	q.Choices, q.Text = choices, fmt.Sprintf("有 %d 列可能是“%s”，请选择对应的列。", len(cells), c.Head)
	answer := f.askAboutColumns(q)
	if i := slices.IndexFunc(cells, func(at int) bool { return columnName(at) == answer }); i >= 0 {
		return cells[i : i+1]
	}

	return cells
}

func whichQuestion(b *block, c Column) Question {
	return Question{Column: c.Head, About: "which\n" + b.headingsKey()}
}

// suggestedBySection returns the word of c that guess finds in a title, if it is numbered like one that names a word.
// Others may be subheadings.
func (b *block) suggestedBySection(c Column, title string, guess func(string) string) string {
	level := func(title string) string {
		return numeral.ReplaceAllString(numbering.FindString(removeSpaces(title)), "")
	}
	if b.topics != nil && level(title) == level(b.sections[0].title) { // only the titles can give the value
		return guess(bareTitle(title))
	}

	isPeer := func(s *section) bool { return level(s.title) == level(title) && c.Meaning(bareTitle(s.title)) != "" }
	if level(title) == "" || !slices.ContainsFunc(b.sections, isPeer) {
		return ""
	}
	return guess(bareTitle(title))
}

// sample returns an excerpt of the first value in the sheet's column at, or "". An identity number's
// birth date is masked.
func (b *block) sample(at int) string {
	for _, l := range b.lines {
		if c := cellAt(l.cells, at); c.Text != "" && !c.Across && countFilled(l) > 1 {
			return excerpt(c.Text)
		}
	}
	return ""
}

// inferFromTitles gives each required Word column a default from the sheet's name or a title (车位, 负面清单), for
// absent or empty cells, and then removes the column from b.missing. It may ask the user about a section title.
func (f *finder) inferFromTitles(b *block) {
	for i, c := range f.spec.Columns {
		if !isRequiredWordColumn(c) {
			continue
		}
		word := c.Meaning(bareTitle(b.sheet))
		for _, title := range b.titles() {
			word = cmp.Or(word, c.Meaning(bareTitle(title)))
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

// readSections sets each section's value for a Spec column from its title. It asks if a Word column needs a value
// that the title lacks.
func (f *finder) readSections(b *block, column int) {
	c, word := f.spec.Columns[column], b.fixed[column]
	for _, s := range b.sections {
		needed := slices.ContainsFunc(b.records, func(r record) bool {
			return r.section == s && !b.statesValue(r, column)
		})
		switch meaning := c.Meaning(bareTitle(s.title)); {
		case c.Kind != Word:
			word = bareTitle(s.title)
		case meaning != "":
			word = meaning
		case needed:
			choices := c.wordsAsChoices()
			if word != "" {
				choices = append(choices, Choice{Value: together, Label: "仅为小标题，沿用上一段的内容"})
			}
			likely := cmp.Or(
				b.suggestedBySection(c, s.title, c.readTitle),
				b.suggestedBySection(c, s.title, c.guessFromTitle),
			)
			answer, _ := f.Ask(Question{
				Row:     s.row,
				Column:  c.Head,
				About:   "title\n" + removeSpaces(s.title),
				Choices: choices,
				Default: likely,
				Text:    fmt.Sprintf("请选择“%s”下方各行的%s。", Shorten(s.title), c.Head),
			})
			if answer != together && answer != "" {
				word = answer
			}
		}
		s.values[column] = word
	}
}

// columnKey identifies a column of the sheet in questions and answers.
func (b *block) columnKey(at int) string {
	if h := b.head(at); h != nil {
		return h.key()
	}
	return columnName(at)
}

// assignColumn makes the column of the sheet that has this key a source for a column of the Spec. It prefers an unused
// one, and else takes it from the column that has it.
func (b *block) assignColumn(column int, key string) {
	candidates := slices.Concat(b.unused, b.shownColumns())
	if i := slices.IndexFunc(candidates, func(at int) bool { return b.columnKey(at) == key }); i >= 0 {
		dropSheetColumn(b.columns, candidates[i])
		b.columns[column] = append(b.columns[column], candidates[i])
		b.unused = slices.DeleteFunc(b.unused, func(at int) bool { return at == candidates[i] })
	}
}

// hasColumn reports whether the block has values for a column of the Spec: from cells, a fixed value or section titles.
func (b *block) hasColumn(column int) bool {
	return b.columns[column] != nil || b.fixed[column] != "" ||
		slices.ContainsFunc(b.sections, func(s *section) bool { return s.values[column] != "" })
}
