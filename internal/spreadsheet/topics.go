package spreadsheet

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
)

// A list of work may be divided into sections or sheets by kind (职责, 协助, 负面), and also have a column 类别 with
// topics such as 平安建设. This file lets the sections and sheets decide the kind: a topic counts as an empty cell.

// verdictText says whether work is to be done, so it is no topic. 不动产登记 and 禁毒 are topics.
var verdictText = regexp.MustCompile(`不[得再应予属是由能宜必需承列纳]|禁[止入]|取消|退出|剥离|^非(社区|本)`)

// setTopicsAside finds the topics in each block whose sections, sheet or title give the value of a Word column.
func (f *finder) setTopicsAside(all []*block) {
	for i, c := range f.spec.Columns {
		if !isRequiredWordColumn(c) || c.Titled == nil {
			continue
		}

		var named []string
		for _, b := range all {
			named = append(append(named, b.wordsOfSections(c)...), b.wordOfWhole(c))
		}
		isDivided := onlyWord(slices.Clone(named)) == "" && strings.Join(named, "") != ""

		for _, b := range all {
			isNamed := len(b.wordsOfSections(c)) > 0 || c.readTitle(bareTitle(b.sheet)) != ""
			hasColumn := len(b.columns[i]) == 1 && !b.chosen[b.columns[i][0]]
			if hasColumn && (isNamed || (isDivided && b.wordOfWhole(c) != "")) {
				f.setTopicsAsideIn(b, i)
			}
		}
	}
}

// wordsOfSections returns the values of c that the titles of b's sections name.
func (b *block) wordsOfSections(c Column) (words []string) {
	for _, s := range b.sections {
		if word := c.readTitle(bareTitle(s.title)); word != "" {
			words = append(words, word)
		}
	}
	return words
}

// wordOfWhole returns the one value of c that the sheet's name and the titles above b name, or "".
func (b *block) wordOfWhole(c Column) string { return onlyWord(b.readTitles(c.readTitle)) }

// setTopicsAsideIn sets b.topics for a column of the Spec, unless most of its cells have one of the column's values.
func (f *finder) setTopicsAsideIn(b *block, column int) {
	c, at := f.spec.Columns[column], b.columns[column][0]
	whole := cmp.Or(b.fixed[column], b.wordOfWhole(c))
	if whole == "" && len(b.wordsOfSections(c)) == 0 {
		return
	}

	topics := map[string]bool{}
	filled, kinds := 0, 0
	for _, r := range b.records {
		text := cellAt(r.cells, at).Text
		if text == "" {
			continue
		}
		filled++
		if c.Meaning(text) != "" {
			kinds++
		}
		if c.isTopic(text) {
			topics[text] = true
		}
	}

	if 2*kinds > filled || len(topics) == 0 {
		return
	}

	b.topics = map[int]map[string]bool{column: topics}
	source := "工作表名称或标题"
	if len(b.wordsOfSections(c)) == 0 {
		b.fixed[column] = whole
	} else {
		source = "各段小标题"
		f.readSections(b, column)
	}
	b.skipped = append(b.skipped, Note{
		Text: "“" + b.title(at) + "”列填写的不是" + strings.Join(c.Words, "、") + "，已按" + source + "识别",
	})
}

// isTopic reports whether the text of a cell says nothing about the value of c.
func (c Column) isTopic(text string) bool {
	text = removeSpaces(text)
	namesWord := slices.ContainsFunc(c.Words, func(w string) bool { return strings.Contains(text, w) })
	return !namesWord && !verdictText.MatchString(text) && !isAlarming(text)
}

// statesValue reports whether a record has a value of its own for a column of the Spec.
func (b *block) statesValue(r record, column int) bool {
	if b.columns[column] == nil {
		return false
	}
	text := cellAt(r.cells, b.columns[column][0]).Text
	return text != "" && !b.topics[column][text]
}
