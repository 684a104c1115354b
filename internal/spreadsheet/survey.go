package spreadsheet

import (
	"regexp"
	"slices"
	"strings"
)

// This file recognises columns in the export of an online survey, whose headings are whole questions. It strips the
// phrases that every question has, and matches the rest like any heading. Of 4、请问您所在的居民小组是？（单选） ("4. May
// we ask, your residents' group is? (choose one)"), only 所在居民小组 remains.

// What may come before the subject of a question, in this order. Each part is optional.
const (
	requiredStar   = `\*?`
	questionNumber = `((?i:q)?[0-9]+[、.:)]?|\([0-9]+\)|第[0-9一二三四五六七八九十]+题[、.:]?|` +
		`[一二三四五六七八九十]+[、.])?` // 4、 Q4 (4) 第4题 四、
	politeRequest = `(请问|请?(填写|选择|输入))?` // "may we ask", "please fill in"
	addressee     = `((您|你|本人)家?)?`      // "your", "your family's"
)

// What may come after the subject of a question. Each part is optional.
const (
	askingVerb   = `(是(什么|哪一?.)?|为)?` // "is", "is what", "is which one"
	closingMarks = `[?:*]*`
	answerHints  = `([(\[【](单选|多选|必[答填]|填空)题?[)\]】])*` // (单选) "choose one", 【必答题】 "required"
)

// questionStart and questionEnd match a heading without spaces, after foldWidth.
var (
	questionStart = regexp.MustCompile(`^` + requiredStar + questionNumber + politeRequest + addressee)
	questionEnd   = regexp.MustCompile(askingVerb + closingMarks + answerHints + closingMarks + `$`)
)

// questionSubject returns the folded heading of column at, without the number and the phrases of a question.
func (b *block) questionSubject(at int) string {
	text := questionStart.ReplaceAllString(removeSpaces(foldWidth(b.head(at).String())), "")
	text = questionEnd.ReplaceAllString(text, "")

	if key := foldHeading(strings.ReplaceAll(text, "的", "")); key != "" {
		return key
	}
	return b.columnKey(at)
}

// findSurveyColumn returns the contents, under their questionSubject, of the only unused column that asks for c, or
// nil.
func (f *finder) findSurveyColumn(b *block, c Column) (found *contents, at int) {
	for _, candidate := range b.unused {
		key := b.questionSubject(candidate)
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
