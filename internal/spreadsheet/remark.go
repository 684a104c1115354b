package spreadsheet

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"gongzhi/internal/slicex"
	"gongzhi/rules/identity"
)

// A remark is a text outside the expected columns that may change whether its row is imported, such as "moved away".
// This file asks the user what to do with the rows that have such a text, and applies the answer.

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

// maxAsked is how many different values of one column are asked about one by one. One more question covers the others.
const maxAsked = 50

const maxListed = 5

// rowChoices returns the choices of a question about what to do with some rows: keep them, apply one of Spec.Outcomes,
// leave them out, or reject them for correction. kept is the label of the first.
func (t *Table) rowChoices(kept string) []Choice {
	choices := []Choice{{Value: keep, Label: kept}}
	for i, o := range t.spec.Outcomes {
		choices = append(choices, Choice{Value: asOutcome + strconv.Itoa(i), Label: o.Label})
	}
	return append(choices, Choice{Value: leaveOut, Label: "不列入"}, Choice{
		Value: pointOut,
		Label: "逐行标出，修改后再导入",
	})
}

// applyAnswer applies an answer from rowChoices: it leaves the row out and clears its errors, rejects it, or sets an
// Outcome's cell. f gives the column and the reason to report. The row stays unchanged if the answer is keep or "", or
// if it is already left out.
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
		row.SetCell(o.Column, Cell{Text: o.Text})
		t.Has[o.Column] = true
	}
}

// applyVerdict applies the answer of v to row as applyAnswer does, and marks the row as doubtful unless the
// user has given it.
func (t *Table) applyVerdict(row *Row, v verdict, f cellError) {
	if row.left == "" {
		row.attach(v, f)
	}
	t.applyAnswer(row, v.answer, f)
}

// decideValue asks q about one of the many values of a column, which asked collects. Beyond maxAsked it asks about the
// rest together, whose rows are rejected unless q has a Default or the user says otherwise.
func (t *Table) decideValue(asked map[string]bool, value string, q Question) verdict {
	if asked[value] || len(asked) < maxAsked {
		asked[value] = true
		return t.decide(q)
	}

	return t.decide(Question{
		Column:  q.Column,
		About:   "rest\n" + q.Default,
		Text:    fmt.Sprintf("“%s”中另有其他内容，未逐一列出。请选择其余各行的处理方式。", q.Column),
		Choices: t.rowChoices("照常列入"),
		Default: cmp.Or(q.Default, pointOut),
	})
}

// remark is a text about rows that stands outside the columns of the Spec, with the user's answer for
// each of its values.
type remark struct {
	title    string
	text     func(*block, record) string
	verb     string // between the title and the text, in a reason
	verdicts map[string]verdict
}

func newRemark(title string, text func(*block, record) string) remark {
	return remark{title: title, text: text, verb: "内容为", verdicts: map[string]verdict{}}
}

// addRemark adds m to the remarks of the blocks, unless nothing follows from it.
func addRemark(blocks []*block, m remark) {
	for _, b := range blocks {
		if len(m.verdicts) > 0 {
			b.remarks = append(b.remarks, m)
		}
	}
}

// apply reads the remark's text from record r, and applies the user's answer for that text to row,
// which was made from r.
func (m remark) apply(t *Table, b *block, r record, row *Row) {
	text, why := m.text(b, r), "为空"
	v, decided := m.verdicts[text]
	if !decided || (text == "" && v.assumed && t.Continues(row)) {
		return
	}
	if text != "" {
		why = m.verb + "“" + excerpt(text) + "”"
	}
	t.applyVerdict(row, v, cellError{column: -1, head: m.title, value: excerpt(text), why: why})
}

// askEachValue asks, for each wanted and still undecided value in c, what to do with its rows, and stores the answers
// in m.verdicts. assumed is the Default of these questions.
func (f *finder) askEachValue(m *remark, c *contents, wanted func(string) bool, assumed string) {
	f.askEachValueAs(m, c, wanted, func(string) Question { return Question{Default: assumed} })
}

// askEachValueAs is askEachValue. newQuestion says for a value what holds without an answer.
func (f *finder) askEachValueAs(m *remark, c *contents, wanted func(string) bool, newQuestion func(string) Question) {
	asked := map[string]bool{}
	for _, v := range c.values {
		if _, done := m.verdicts[v]; done || (wanted != nil && !wanted(v)) {
			continue
		}

		q := newQuestion(v)
		q.Column = c.title
		q.About = "remark\n" + v
		q.Choices = f.rowChoices("照常列入")
		q.Text = fmt.Sprintf("有 %d 行的“%s”填写为“%s”。请选择处理方式。%s",
			c.count[v], c.title, excerpt(v), f.spec.Caution)
		m.verdicts[v] = f.decideValue(asked, v, q)
	}
}

// mayMatter reports whether a value of c says anything that could speak against its row.
func (c *contents) mayMatter(value string) bool {
	isEmpty := !flagHeading.MatchString(strings.TrimPrefix(c.key, "备注")) && IsPlaceholder(value)
	return !isEmpty && !affirmingText.MatchString(value)
}

// askAllValues asks whether the undecided values of an unused column affect which rows are imported, and stores the
// result in remark.verdicts.
func (f *finder) askAllValues(remark *remark, c *contents) {
	values := slices.DeleteFunc(slices.Clone(c.values), func(v string) bool {
		_, done := remark.verdicts[v]
		return done || !c.mayMatter(v)
	})
	if len(values) == 0 {
		return
	}

	// Under a heading such as 选民资格, 无 is an answer and no placeholder.
	denials := slices.DeleteFunc(slices.Clone(c.values), func(v string) bool {
		return !countingHeading.MatchString(c.key) || !IsPlaceholder(v) || slices.Contains(values, v)
	})
	q := Question{Column: c.title, About: "remarks\n" + strings.Join(values[:min(len(values), maxAsked)], "\n")}
	q.Choices = c.choices(values, denials)

	q.Text = fmt.Sprintf("“%s”中填有%s。请确认上述内容是否影响列入。", c.title, c.quote(slices.Concat(values, denials)))
	if c.kind == Document {
		q.Text = fmt.Sprintf("“%s”列不导入，但其中含有证件号码，如 %s。请确认相关人员是否需要列入。",
			c.title, excerpt(values[0]))
		q.Choices = []Choice{
			{Value: keep, Label: "无需列入"},
			{Value: pointOut, Label: "需列入，逐行标出，修改后再导入"},
		}
	}

	v := f.decide(q)
	rest := v
	switch {
	case v.answer == "" && len(denials) > 0:
		values = denials // only their rows are marked while the question is open
	case v.answer == eachValue:
		f.askEachValue(remark, c, func(v string) bool { return slices.Contains(values, v) }, "")
	case strings.HasPrefix(v.answer, notValue):
		remark.verdicts[c.valueOf(v.answer)], rest.answer = verdict{answer: leaveOut}, keep
	case strings.HasPrefix(v.answer, onlyValue):
		remark.verdicts[c.valueOf(v.answer)], rest.answer = verdict{answer: keep}, leaveOut
		values = append(values, "")
	}

	for _, value := range values {
		if _, done := remark.verdicts[value]; !done {
			remark.verdicts[value] = rest
		}
	}
}

// choices returns the choices that askAllValues offers for the undecided values: keep all rows, leave some out, or ask
// for each. The rows with one of denials can always be left out.
func (c *contents) choices(values, denials []string) []Choice {
	choices := []Choice{{Value: keep, Label: "不影响，全部列入"}}
	offerToLeaveOut := func(values []string) {
		for _, v := range values {
			choices = append(choices, Choice{
				Value: notValue + strconv.Itoa(slices.Index(c.values, v)),
				Label: "内容为“" + excerpt(v) + "”的行不列入",
			})
		}
	}

	offerToLeaveOut(denials)
	if len(values) <= 2 {
		offerToLeaveOut(values)
		if c.blank > 0 && len(c.values) == 1 {
			choices = append(choices, Choice{Value: notValue, Label: "内容为空的行不列入"})
		}
	}

	if c.blank > 0 && len(values) > 1 {
		choices = append(choices, Choice{Value: leaveOut, Label: "含上述内容的行均不列入"})
	}

	if i := slices.IndexFunc(c.values, affirmingText.MatchString); i >= 0 && len(values) > 1 {
		choices = append(choices, Choice{
			Value: onlyValue + strconv.Itoa(i),
			Label: "仅列入内容为“" + c.values[i] + "”的行",
		})
	}

	if len(values) <= maxAsked {
		return append(choices, Choice{Value: eachValue, Label: "有影响，按内容分别确认"})
	}
	return append(choices, Choice{Value: pointOut, Label: "有影响，逐行标出，修改后再导入"})
}

// valueOf returns the entry of c.values that an answer such as "not:2" selects, or "" (the empty cells)
// if it has no index.
func (c *contents) valueOf(answer string) string {
	_, index, _ := strings.Cut(answer, ":")
	if i, err := strconv.Atoi(index); err == nil {
		return c.values[i]
	}
	return ""
}

// askFootnote calls askMention for each row whose Spec.Subject cell occurs in the footnote text. If there is none and
// the text speaks against some rows, it asks the user to confirm the import. A request that points at no row and
// reports no fact is only noted.
func (f *finder) askFootnote(text string, rows []*Row) {
	named := false
	for _, row := range rows {
		if name := removeSpaces(row.Cell(f.spec.Subject).Text); len([]rune(name)) > 1 && strings.Contains(text, name) {
			named = true
			f.askMention(text, row)
		}
	}

	namesPart := placedNumber.MatchString(plainPlace(foldWidth(text)))
	marksRows := findPlaces(text) != nil || findNumberedRows(text) != nil
	pointsAtRows := namesPart || marksRows || noteSign.MatchString(plainForm.Replace(text))
	isRequest := strings.Contains(text, "请") && !strings.Contains(text, "已")
	doubtsPart := f.spec.mayListHomes() &&
		namesPart &&
		!marksRows &&
		(countingText.MatchString(text) || changeText.MatchString(text))

	switch {
	case named || (!isAlarming(text) && !doubtsPart) || isLegend(text):
	case isRequest && !pointsAtRows:
		f.Note("", 0, "表中注明“%s”，系统未据此增减任何行", excerpt(text))
	default:
		v := f.decide(Question{
			About:   "footnote\n" + text,
			Choices: []Choice{{Value: keep, Label: "无需修改，照常导入"}},
			Text: fmt.Sprintf("表中注明“%s”，系统不会据此增减或修改任何行。如需调整，请在下表中修改。",
				excerpt(text)),
		})
		if v.answer == keep {
			for _, row := range f.rowsOfNamedParts(text, rows) {
				row.attach(v, footnoteError(text))
			}
		}
	}
}

// askMention asks what to do with a row whose Spec.Subject cell occurs in text, a footnote or a line of another sheet,
// and applies the answer. It skips a row that is left out. Rows with the same name are asked about separately.
func (f *finder) askMention(text string, row *Row) {
	if row.left != "" {
		return
	}

	f.mentioned[row] = true
	name := removeSpaces(row.Cell(f.spec.Subject).Text)
	v := f.decide(Question{
		Row:     row.Number,
		About:   "footnote\n" + text + "\n" + name + "\n" + row.At(),
		Choices: f.rowChoices("照常列入"),
		Text: fmt.Sprintf("文件中另注明“%s”，涉及%s的“%s”。请选择该行的处理方式。%s",
			excerpt(text), row.At(), excerpt(name), f.spec.Caution),
	})
	if v.answer != "" {
		f.applyVerdict(row, v, footnoteError(text))
	}
}

// footnoteError returns the reason for a row of which a footnote speaks.
func footnoteError(text string) cellError {
	return cellError{column: -1, head: "附注", value: excerpt(text), why: "内容为“" + excerpt(text) + "”"}
}

// noteMentions stores in f.mentions each line of an unread sheet that matches alarmingText, keyed by the text of each
// of its cells. readBlock later asks about each imported row whose Spec.Subject cell equals such a key. Sentences also
// go to f.sheetNotes.
func (f *finder) noteMentions(s *sheet) {
	most := len(f.sheetNotes) + 20 // one sheet must leave room for the notes of the next
	for _, l := range s.rows {
		if len(f.sheetNotes) < most && (countFilled(l) == 1 || strings.ContainsAny(lineText(l), "，。；")) {
			texts := slicex.Map(new(block).ownCells(l, true), func(c placedCell) string { return removeSpaces(c.Text) })
			f.sheetNotes = append(f.sheetNotes, strings.Join(texts, " "))
		}
		if text := s.name + "：" + lineText(l); isAlarming(text) {
			for _, c := range l.cells {
				f.mentions[removeSpaces(c.Text)] = text
			}
		}
	}
	delete(f.mentions, "")
}

// askAnnotations asks about remarks within imported cells, such as 已故 in place of a phone number, and applies the
// answers to the rows.
func (t *Table) askAnnotations() {
	for _, i := range t.filledColumns() {
		c := &t.spec.Columns[i]
		asked := map[string]bool{}
		for _, row := range t.Rows {
			note := c.annotation(row.Cell(i).Text)
			if note == "" || row.left != "" ||
				(c.Kind == Day && slices.ContainsFunc(t.spec.Columns, func(c Column) bool {
					return c.Kind == Word && c.Meaning(note) != ""
				})) {
				continue // 未交付 for a day of handover is the importer's to read
			}

			q := Question{
				Row:     row.Number,
				Column:  c.Head,
				About:   "annotation\n" + note,
				Choices: t.rowChoices("照常列入"),
				Default: defaultFor(note),
				Text: fmt.Sprintf("%s的“%s”中注有“%s”。请选择此类行的处理方式。%s",
					row.At(), c.Head, excerpt(note), t.spec.Caution),
			}

			onlyLacksPhone := c.Kind == Phone && q.Default == keep && !changeText.MatchString(note)
			if onlyLacksPhone && t.Answers[q.id()] == "" {
				t.Note("", 0, "部分“%s”注有“%s”，照常列入", c.Head, excerpt(note))
				continue
			}

			t.applyVerdict(row, t.decideValue(asked, note, q), cellError{
				column: i,
				value:  row.Cell(i).Text,
				why:    "注有“" + excerpt(note) + "”",
			})
		}
	}
}

// defaultFor returns the Default of a question about the rows with a remark: none if its words speak of whether they
// count, else keep.
func defaultFor(note string) string {
	if isAlarming(note) || countingText.MatchString(note) || cancelledText.MatchString(note) {
		return ""
	}
	return keep
}

// annotation returns the part of a cell's text that is a remark rather than a value, such as 已故 or （已取消）, or "".
func (c Column) annotation(text string) string {
	if c.Kind == Word || c.Kind == Name || !strings.ContainsFunc(text, isHan) {
		return ""
	}

	for _, m := range bracketedRemark.FindAllStringSubmatch(text, -1) {
		if isAlarming(m[1]) ||
			(c.Kind == Text && c.Shared && len([]rune(m[1])) > 1 && !strings.ContainsAny(m[1], "0123456789东西南北")) {
			return removeSpaces(m[1])
		}
	}

	const short = 8
	switch {
	case c.Kind == Prose:
		return cancelledText.FindString(text)
	case (c.Kind == Label || c.Kind == Ignored) && len([]rune(text)) > short:
		return ""
	case isAlarming(text),
		c.Kind == Phone && !strings.ContainsAny(text, "0123456789") && !IsDitto(text) &&
			!identity.IsPlaceholderName(text):
		return removeSpaces(strings.TrimFunc(text, func(r rune) bool { return !isHan(r) }))
	}

	return ""
}
