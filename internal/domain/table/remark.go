package table

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"gongzhi/internal/identity"
)

// The answers to a question about rows. An Outcome is answered with asOutcome and its index.
const (
	keep      = "keep"
	leaveOut  = "none"
	pointOut  = "fix"
	asOutcome = "as:"
	eachValue = "each"
	onlyValue = "only:"
	notValue  = "not:"
)

// maxAsked is how many different values of one column are asked about one by one. The rows of further ones are rejected.
const maxAsked = 50

const maxListed = 5

// rowChoices returns the choices of a question about what to do with some rows: keep them, apply one of Spec.Outcomes, leave them out,
// or reject them for correction. kept is the label of the first.
func (t *Table) rowChoices(kept string) []Choice {
	choices := []Choice{{Value: keep, Label: kept}}
	for i, o := range t.spec.Outcomes {
		choices = append(choices, Choice{Value: asOutcome + strconv.Itoa(i), Label: o.Label})
	}
	return append(choices, Choice{Value: leaveOut, Label: "不列入"}, Choice{Value: pointOut, Label: "逐行指出来，改好再导入"})
}

// applyAnswer applies an answer from rowChoices: it leaves the row out and clears its errors, rejects it, or sets an Outcome's cell. f
// gives the column and the reason to report. The row stays unchanged if the answer is keep or "", or if it is already left out.
func (t *Table) applyAnswer(row *Row, answer string, f cellError) {
	switch n, outcome := strings.CutPrefix(answer, asOutcome); {
	case row.left != "":
	case answer == leaveOut:
		row.LeaveOut("%s%s", t.headOf(f), f.why)
		row.cellErrors = nil
	case answer == pointOut:
		f.why += "，请核对"
		row.cellErrors = append(row.cellErrors, f)
	case outcome:
		i, _ := strconv.Atoi(n) // Ask accepts only the choices
		o := t.spec.Outcomes[i]
		row.Cells[o.Column], t.Has[o.Column] = Cell{Text: o.Text}, true
	}
}

// remark is a text about rows that stands outside the columns of the Spec, with the user's answer for each of its values.
type remark struct {
	title    string
	text     func(*block, record) string
	verdicts map[string]string
}

// apply reads the remark's text from record r, and applies the user's answer for that text to row, which was made from r.
func (m remark) apply(t *Table, b *block, r record, row *Row) {
	if len(m.verdicts) == 0 {
		return
	}
	text, why := m.text(b, r), "是空的"
	if text != "" {
		why = "写着“" + excerpt(text) + "”"
	}
	t.applyAnswer(row, m.verdicts[text], cellError{column: -1, head: m.title, value: excerpt(text), why: why})
}

// askEachValue asks, for each wanted and still undecided value in c, what to do with its rows, and stores the answers in m.verdicts.
// Values beyond maxAsked are not asked about, and their rows will be rejected.
func (f *finder) askEachValue(m *remark, c *contents, wanted func(string) bool) {
	asked := 0
	for _, v := range c.values {
		if _, done := m.verdicts[v]; done || !wanted(v) {
			continue
		}
		asked++
		if asked > maxAsked {
			m.verdicts[v] = pointOut
			continue
		}
		m.verdicts[v], _ = f.Ask(Question{
			Column: c.title, About: "remark\n" + v, Choices: f.rowChoices("照样列入"),
			Text: fmt.Sprintf("有 %d 行的“%s”写着“%s”。这些行怎么办？%s", c.count[v], c.title, excerpt(v), f.spec.Caution),
		})
	}
}

// askAllValues asks in one question whether the undecided values of an unused column affect which rows are imported, and stores the
// result in m.verdicts. If the user answers that the column is one of the Spec's absent ones, it returns that one, and otherwise -1.
func (f *finder) askAllValues(m *remark, c *contents, absent []int) int {
	varied := len(c.values) > 1 || c.blank > 0
	values := slices.DeleteFunc(slices.Clone(c.values), func(v string) bool {
		_, done := m.verdicts[v]
		return done || affirmingText.MatchString(v) || !flagHeading.MatchString(strings.TrimPrefix(c.key, "备注")) && IsPlaceholder(v)
	})
	if len(values) == 0 || !varied && !alarmingText.MatchString(c.key) {
		return -1
	}
	var quotes []string
	for _, v := range values[:min(len(values), maxListed)] {
		quotes = append(quotes, fmt.Sprintf("“%s”（%d 行）", excerpt(v), c.count[v]))
	}
	if len(values) > maxListed {
		quotes[maxListed-1] += fmt.Sprintf("等 %d 种", len(values))
	}
	q := Question{Column: c.title, About: "remarks\n" + strings.Join(values[:min(len(values), maxAsked)], "\n"), Choices: c.choices(values),
		Text: fmt.Sprintf("“%s”这一列不导入，里面写着%s。这些字关系到列不列入吗？", c.title, strings.Join(quotes, "、"))}
	for _, i := range absent {
		q.Choices = append(q.Choices, Choice{Value: byHeading + f.Head(i), Label: "它是“" + f.Head(i) + "”，要导入"})
	}
	if c.kind == Document {
		q.Text = fmt.Sprintf("“%s”这一列里还有证件号码，如 %s，它不导入。这些人也要列入吗？", c.title, excerpt(values[0]))
		q.Choices = []Choice{{Value: keep, Label: "不用列入"}, {Value: pointOut, Label: "要列入，把这些行指出来，改好再导入"}}
	}
	switch answer, _ := f.Ask(q); {
	case strings.HasPrefix(answer, byHeading):
		return absent[slices.IndexFunc(absent, func(i int) bool { return answer == byHeading+f.Head(i) })]
	case answer == eachValue:
		f.askEachValue(m, c, func(v string) bool { return slices.Contains(values, v) })
	case strings.HasPrefix(answer, notValue):
		m.verdicts[c.valueOf(answer)] = leaveOut
	case strings.HasPrefix(answer, onlyValue):
		for _, v := range append(values, "") {
			m.verdicts[v] = leaveOut
		}
		delete(m.verdicts, c.valueOf(answer))
	default:
		for _, v := range values {
			m.verdicts[v] = answer
		}
	}
	return -1
}

// choices returns the choices that askAllValues offers for the undecided values: keep all rows, leave some out, or ask for each.
func (c *contents) choices(values []string) []Choice {
	choices := []Choice{{Value: keep, Label: "没有关系，都列入"}}
	if len(values) <= 2 {
		for _, v := range values {
			choices = append(choices, Choice{Value: notValue + strconv.Itoa(slices.Index(c.values, v)), Label: "写着“" + excerpt(v) + "”的不列入"})
		}
		if c.blank > 0 && len(c.values) == 1 {
			choices = append(choices, Choice{Value: notValue, Label: "空着的不列入"})
		}
	}
	if c.blank > 0 && len(values) > 1 {
		choices = append(choices, Choice{Value: leaveOut, Label: "写了这些字的都不列入"})
	}
	if i := slices.IndexFunc(c.values, affirmingText.MatchString); i >= 0 && len(values) > 1 {
		choices = append(choices, Choice{Value: onlyValue + strconv.Itoa(i), Label: "只列入写着“" + c.values[i] + "”的"})
	}
	if len(values) <= maxAsked {
		return append(choices, Choice{Value: eachValue, Label: "有关系，每种写法分开回答"})
	}
	return append(choices, Choice{Value: pointOut, Label: "有关系，逐行指出来，改好再导入"})
}

// valueOf returns the entry of c.values that an answer such as "not:2" selects, or "" (the empty cells) if it has no index.
func (c *contents) valueOf(answer string) string {
	_, index, _ := strings.Cut(answer, ":")
	if i, err := strconv.Atoi(index); err == nil {
		return c.values[i]
	}
	return ""
}

// askFootnote calls askMention for each row whose Spec.Subject cell occurs in the footnote text. If there is none and text matches
// alarmingText, it asks the user to confirm the import.
func (f *finder) askFootnote(text string, rows []*Row) {
	named := false
	for _, row := range rows {
		if name := removeSpaces(row.Cells[f.spec.Subject].Text); len([]rune(name)) > 1 && strings.Contains(text, name) {
			named = true
			f.askMention(text, row)
		}
	}
	if !named && alarmingText.MatchString(text) {
		f.Ask(Question{About: "footnote\n" + text, Choices: []Choice{{Value: keep, Label: "不用改，照样导入"}},
			Text: fmt.Sprintf("表里写着“%s”，系统不会照这句话增减或者改动哪一行。要照它改的，请改好文件后重新选择。", excerpt(text))})
	}
}

// askMention asks what to do with a row whose Spec.Subject cell occurs in text, a footnote or a line of another sheet, and applies the
// answer. It skips a row that is left out. Rows with the same name are asked about separately.
func (f *finder) askMention(text string, row *Row) {
	if row.left != "" {
		return
	}
	name := removeSpaces(row.Cells[f.spec.Subject].Text)
	answer, _ := f.Ask(Question{Row: row.Number, About: "footnote\n" + text + "\n" + name + "\n" + row.At(), Choices: f.rowChoices("照样列入"),
		Text: fmt.Sprintf("文件里另写着“%s”，说到了%s的“%s”。这一行怎么办？%s", excerpt(text), row.At(), excerpt(name), f.spec.Caution)})
	f.applyAnswer(row, answer, cellError{column: -1, head: "附注", value: excerpt(text), why: "写着“" + excerpt(text) + "”"})
}

// noteMentions stores in f.mentions each line of an unread sheet that matches alarmingText, keyed by the text of each of its cells.
// readBlock later asks about each imported row whose Spec.Subject cell equals such a key.
func (f *finder) noteMentions(s *sheet) {
	for _, l := range s.rows {
		if text := s.name + "：" + lineText(l); alarmingText.MatchString(text) {
			for _, c := range l.cells {
				f.mentions[removeSpaces(c.Text)] = text
			}
		}
	}
	delete(f.mentions, "")
}

// askAnnotations asks about remarks within imported cells, such as 已故 in place of a phone number, and applies the answers to the rows.
func (t *Table) askAnnotations() {
	for i, c := range t.spec.Columns {
		asked := map[string]bool{}
		for _, row := range t.Rows {
			note := c.annotation(row.Cells[i].Text)
			if note == "" || row.left != "" || c.Kind == Day && slices.ContainsFunc(t.spec.Columns, func(c Column) bool { return c.Kind == Word && c.Meaning(note) != "" }) {
				continue // 未交付 for a day of handover is the importer's to read
			}
			answer := pointOut
			if asked[note] || len(asked) < maxAsked {
				asked[note] = true
				answer, _ = t.Ask(Question{Row: row.Number, Column: c.Head, About: "annotation\n" + note, Choices: t.rowChoices("照样列入"),
					Text: fmt.Sprintf("%s的“%s”里写着“%s”。这样写的各行怎么办？%s", row.At(), c.Head, excerpt(note), t.spec.Caution)})
			}
			t.applyAnswer(row, answer, cellError{column: i, value: row.Cells[i].Text, why: "里写着“" + excerpt(note) + "”"})
		}
	}
}

// annotation returns the part of a cell's text that is a remark rather than a value, such as 已故 or （已取消）, or "".
func (c Column) annotation(text string) string {
	if c.Kind == Word || c.Kind == Name || !strings.ContainsFunc(text, isHan) {
		return ""
	}
	for _, m := range bracketedRemark.FindAllStringSubmatch(text, -1) {
		if alarmingText.MatchString(m[1]) || c.Kind == Text && c.Shared && len([]rune(m[1])) > 1 && !strings.ContainsAny(m[1], "0123456789东西南北") {
			return removeSpaces(m[1])
		}
	}
	const short = 8
	switch {
	case c.Kind == Prose:
		return cancelledText.FindString(text)
	case (c.Kind == Label || c.Kind == Ignored) && len([]rune(text)) > short:
		return ""
	case alarmingText.MatchString(text), c.Kind == Phone && !strings.ContainsAny(text, "0123456789") && !IsDitto(text) && !identity.IsPlaceholderName(text):
		return removeSpaces(strings.TrimFunc(text, func(r rune) bool { return !isHan(r) }))
	}
	return ""
}
