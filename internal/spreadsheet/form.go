package spreadsheet

import (
	"regexp"
	"slices"
	"strings"
)

// This file recognises columns in the export of an online survey, whose headings are whole questions, such as
// 4、您所在的居民小组（单选） ("4. Your residents' group (choose one)").
var (
	questionStart = regexp.MustCompile(`^\*?((?i:q)?[0-9]+[、.:)]?|\([0-9]+\)|第[0-9一二三四五六七八九十]+题[、.:]?|` +
		`[一二三四五六七八九十]+[、.])?(请问|请?(填写|选择|输入))?((您|你|本人)家?)?`)
	questionEnd = regexp.MustCompile(`(是(什么|哪一?.)?|为)?[?:*]*([(\[【](单选|多选|必[答填]|填空)题?[)\]】])*[?:*]*$`)
)

// plainKey returns the folded heading of the sheet's column at, without the number and the phrases of a question.
func (b *block) plainKey(at int) string {
	text := questionStart.ReplaceAllString(removeSpaces(foldWidth(b.head(at).String())), "")
	text = questionEnd.ReplaceAllString(text, "")

	if key := foldHeading(strings.ReplaceAll(text, "的", "")); key != "" {
		return key
	}
	return b.columnKey(at)
}

// findFormColumn returns the contents, under their plainKey, of the only unused column that asks for c, or nil.
func (f *finder) findFormColumn(b *block, c Column) (found *contents, at int) {
	for _, candidate := range b.unused {
		key := b.plainKey(candidate)
		if b.chosen[candidate] || key == b.columnKey(candidate) {
			continue
		}

		asked := *b.contentsOf(candidate)
		asked.key = key
		asked.head = heading{key}
		known, isKnown := f.names[key]
		namesColumn := isKnown && f.Head(known.column) == c.Head
		if len(asked.values) == 0 || !(namesColumn || asked.suggests(c)) {
			continue
		}

		if found != nil {
			return nil, -1
		}
		found, at = &asked, candidate
	}

	return found, at
}

// fitsThroughout reports whether reading c as the given column brings up no question and rejects no row.
func (c *contents) fitsThroughout(column Column) bool {
	misfits := func(v string) bool {
		if column.Kind == Word {
			return column.suggestedBy(c.key, v) == ""
		}
		isUnusable := column.whyUnusable(Cell{Text: v}) != ""
		return isUnusable || IsPlaceholder(v) || IsDitto(v) || column.annotation(v) != ""
	}
	return c.blank == 0 && !slices.ContainsFunc(c.values, misfits)
}
