package spreadsheet

import (
	"fmt"
	"slices"
	"strings"

	"gongzhi/internal/slicex"
	"gongzhi/rules/identity"
)

// This file looks at the distribution of values in a column that the import does not use. Rows with an unusual value
// may need attention, so it marks them as doubtful or lists their values in a summary.

// markRows is the answer by which the user asks to mark the rows of a summary as doubtful.
const markRows = "mark"

// aboutSummary is the Question.About of a column's summary.
const aboutSummary = "summary"

func (q Question) isSummary() bool { return q.About == aboutSummary }

// markByShape handles the rows that stand out in the unused column c. It marks them if c holds the result of a check,
// or if their value reports a change. One summary names all the other values.
func (f *finder) markByShape(m *remark, c *contents) {
	values, usual := c.exceptions()
	isCheck := c.isCheck() && !f.spec.isSurvey(c)

	marksAll := isCheck && c.countRows(values) <= max(10, c.rows/10)
	lacksTicks := c.blank > 0 && isMark(usual, yesMarks) && len(m.verdicts) == 0
	switch {
	case lacksTicks && marksAll:
		m.verdicts[""] = f.decide(f.blankQuestion(c))
	case lacksTicks && !f.spec.lacksTicksForHere(c):
		f.Note("", 0, "有 %d 行的“%s”为空，照常列入", c.blank, c.title)
	}

	marked := map[string]bool{}
	var others []string
	for _, v := range values {
		marked[v] = marksAll || (changeText.MatchString(v) && changeText.MatchString(f.spec.relevantClauses(v)))
		if _, isDecided := m.verdicts[v]; !isDecided && !marked[v] {
			others = append(others, v)
		}
	}

	if len(others) > 0 && f.summarizeValues(m, c, others) == markRows {
		for _, v := range others {
			marked[v] = true
		}
	}

	f.askEachValue(m, c, func(v string) bool { return marked[v] }, keep)
}

// summarizeValues names values of c with their counts in one line, and returns keep or markRows. For opinions it
// offers no choice.
func (f *finder) summarizeValues(m *remark, c *contents, values []string) string {
	most := maxAsked
	if c.kind != Text || c.isMostly(identity.IsCommonName) {
		most = maxListed
	}
	text := fmt.Sprintf("有 %d 行的“%s”填写为%s", c.countRows(values), c.title, c.quoteUpTo(most, values))
	if f.spec.holdsOpinions(c) {
		f.Note("", 0, "%s，照常列入", text)
		return keep
	}

	display := notDisplayed
	if f.spec.mayServeReader(c, values) {
		display = ""
	}

	v := f.decide(Question{
		Column:  c.title,
		About:   aboutSummary,
		Default: keep,
		Text:    text + "。",
		Display: display,
		Choices: []Choice{{Value: keep, Label: "无需核对"}, {Value: markRows, Label: "标出相关行，逐行核对"}},
	})

	if f.summarized == nil {
		f.summarized = map[string]func(*Row) bool{}
	}
	_, isShared := f.summarized[v.question] // by tables of different layouts
	f.summarized[v.question] = func(row *Row) bool {
		return isShared || len(values) > maxAsked || slices.Contains(values, m.text(row.block, record{line: row.line}))
	}
	return v.answer
}

// dropIdleSummaries removes the summaries whose rows are all left out. It does not search a table that is too long
// to be shown whole.
func (t *Table) dropIdleSummaries() {
	if len(t.all) > gridRows {
		return
	}
	t.Assumed = slices.DeleteFunc(t.Assumed, func(q Question) bool {
		isAbout := t.summarized[q.ID]
		return isAbout != nil &&
			!slices.ContainsFunc(t.all, func(row *Row) bool { return row.left == "" && isAbout(row) })
	})
}

// withoutDenial turns 不合格 into 合格.
var withoutDenial = strings.NewReplacer("不", "", "未", "").Replace

// exceptions returns the values by which rows stand out, and the usual value from which they differ. In a column of
// remarks, or one that at most half of the rows fill, each value stands out and the usual one is "".
func (c *contents) exceptions() (values []string, usual string) {
	values = slices.DeleteFunc(slices.Clone(c.values), func(v string) bool {
		return IsPlaceholder(v) || isMark(v, noMarks)
	})
	filled := c.countRows(values)
	isUniform := len(values) == 1 && (filled == c.rows || isMark(values[0], yesMarks))
	if 2*filled <= c.rows || (remarkHeading.MatchString(c.head.key()) && !isUniform) {
		return slices.DeleteFunc(values, affirmingText.MatchString), ""
	}

	usual = slices.MaxFunc(values, func(a, b string) int { return c.count[a] - c.count[b] })
	hasCategories := c.kind == Text && (2*len(values) <= filled || 3*c.count[usual] > filled)
	if !isUniform && !hasCategories { // numbers, dates, or a text of its own for each row
		return nil, ""
	}

	if c.count[withoutDenial(usual)] > 0 {
		usual = withoutDenial(usual)
	}
	isCheck := c.isCheck()
	return slices.DeleteFunc(slices.Clone(c.values), func(v string) bool {
		isAsCommon := 5*c.count[v] > 2*c.rows && !isCheck && !isUniform && withoutDenial(v) == v // 女 beside 男
		return v == usual || isAsCommon || affirmingText.MatchString(v)
	}), usual
}

// isMark reports whether a text without spaces is one of marks, which are separated by spaces.
func isMark(text, marks string) bool {
	return strings.Contains(" "+marks+" ", " "+strings.ToUpper(text)+" ")
}

// countRows returns how many rows have one of values.
func (c *contents) countRows(values []string) int {
	return slicex.Sum(values, func(v string) int { return c.count[v] })
}
