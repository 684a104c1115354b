package spreadsheet

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"

	"gongzhi/rules/identity"
	"gongzhi/rules/pattern"
)

// This file checks and cleans the cells of imported rows. It also resolves ditto marks, such as 同上 ("same as
// above").

// copyDittos replaces ditto marks with the value above, unless the user answers no when asked: the rows may have been
// sorted since. A ditto mark with nothing above it stays, and checkCells rejects it.
func (t *Table) copyDittos() {
	columns := t.filledColumns()
	for n := 1; n < len(t.Rows); n++ {
		row, before := t.Rows[n], t.Rows[n-1]
		var copied []int
		for _, i := range columns {
			c := row.Cell(i)
			if c.Text == "" || !IsDitto(c.Text) || before.Sheet != row.Sheet || before.Cell(i).Text == "" ||
				IsDitto(before.Cell(i).Text) {
				continue
			}

			v := t.decide(Question{ // without the value: it may be a number
				Row:   row.Number,
				About: "ditto",
				Text: fmt.Sprintf("%s的“%s”填写为“%s”。请确认此类单元格是否均沿用上一行的内容。",
					row.At(), t.Head(i), Shorten(c.Text)),
				Choices: []Choice{{Value: "yes", Label: "沿用上一行"}, {Value: "no", Label: "否，修改后再导入"}},
			})
			if v.answer != "" {
				row.attach(v, cellError{column: i, why: "内容为“" + Shorten(c.Text) + "”，已沿用上一行"})
			}
			if v.answer != "no" {
				c, copied = before.Cell(i), append(copied, i)
				c.Joined = true
				row.SetCell(i, c)
			}
		}

		continues := len(copied) > 0 && t.Continues(row)
		for _, i := range copied {
			c := row.Cell(i)
			c.Joined = continues && t.spec.Columns[i].Shared
			row.SetCell(i, c)
		}
	}
}

var (
	// lineBreak is what stands around the end of a line in a cell, with the mark between two entries that
	// may be there too.
	lineBreak = regexp.MustCompile(`\s*[;；,，、/|\\]?\s*[\r\n]\s*[;；,，、/|\\]?\s*`)
	// wrappedLine is a line break within one text. Between two numbers it separates them.
	wrappedLine = regexp.MustCompile(`(\D)\s*[\r\n]\s*|\s*[\r\n]\s*(\D)`)
	// groupedNumber is a phone that a spreadsheet has formatted as an amount.
	groupedNumber = regexp.MustCompile(`^[0-9]{1,2}(,[0-9]{3}){2,3}(\.0+)?$`)
	countryCode   = pattern.MustCompile(`(^|[；;,，、/(（ ])\+ ?([0-9])`)
)

// tidyCells removes placeholders, invisible characters and line breaks from all cells.
func (t *Table) tidyCells() {
	columns := t.filledColumns()
	for _, row := range t.Rows {
		for _, i := range columns {
			c := &t.spec.Columns[i]
			cell := row.Cell(i)
			if cell.Text == "" || cell.Fault {
				continue
			}
			cell.Text = c.tidyText(cell.Text)
			if cell.Text == "" || (IsPlaceholder(cell.Text) && c.Meaning(cell.Text) == "") {
				cell = Cell{}
			}
			row.SetCell(i, cell)
		}
	}
}

// tidyText removes format characters, and writes a phone's + as 00. Except in Prose, line breaks are removed or
// become separators.
func (c Column) tidyText(text string) string {
	if strings.ContainsFunc(text, isFormatCharacter) {
		text = strings.TrimFunc(text, func(r rune) bool { return isFormatCharacter(r) || isSpaceOrBOM(r) })
		text = strings.Map(func(r rune) rune {
			// within a text it changes what one reads
			if isFormatCharacter(r) && (c.Kind == Phone || !unicode.Is(unicode.Bidi_Control, r)) {
				return -1
			}
			return r
		}, text)
	}

	if c.Kind == Phone {
		text = countryCode.ReplaceAllString(foldWidth(text), "${1}00$2")
		if strings.Contains(text, ",") && groupedNumber.MatchString(text) {
			text = strings.ReplaceAll(text, ",", "")
		}
	}

	switch {
	case c.Kind == Prose || !strings.ContainsFunc(text, isLineEnd):
		return text
	case (c.Several && c.Kind != Text) || c.Kind == Name || c.Kind == Document:
		return lineBreak.ReplaceAllStringFunc(text, func(end string) string {
			return string([]rune(strings.TrimSpace(end) + entrySeparator)[:1])
		})
	}

	return wrappedLine.ReplaceAllString(text, "$1$2")
}

func isLineEnd(r rune) bool { return r == '\r' || r == '\n' }

func isFormatCharacter(r rune) bool { return !isPlain(r) && unicode.Is(unicode.Cf, r) }

// fillDown fills the empty cells of each Sparse column that is at least half empty with the value above, unless the
// user answers no. A value is not copied into another sheet, or past a row in which an earlier Sparse column changes.
func (t *Table) fillDown() {
	ends := make([]bool, len(t.Rows))
	for _, i := range t.filledColumns() {
		c := &t.spec.Columns[i]
		if !c.Sparse {
			continue
		}

		var empty []int
		written, open := 0, false
		for n, row := range t.Rows {
			same := n > 0 && row.Sheet == t.Rows[n-1].Sheet
			switch text := row.Cell(i).Text; {
			case text != "":
				written, open = written+1, true
				ends[n] = ends[n] || !same || text != t.Rows[n-1].Cell(i).Text
			case ends[n] || !same:
				open = false
			case open && !t.Continues(row):
				empty = append(empty, n)
			}
		}

		if len(empty) < written || len(empty) < 2 {
			continue
		}
		first := t.Rows[empty[0]]

		answer, _ := t.Ask(Question{
			Row:     first.Number,
			Column:  c.Head,
			About:   "sparse",
			Default: "yes",
			Text:    fmt.Sprintf("%s等 %d 行的“%s”为空。请确认是否与上方最近填写的内容相同。", first.At(), len(empty), c.Head),
			Choices: []Choice{{Value: "yes", Label: "是，沿用上方内容"}, {Value: "no", Label: "否，保持为空"}},
		})
		for _, n := range empty {
			if answer != "no" {
				above := n - 1
				for t.Rows[above].Cell(i).Text == "" {
					above--
				}
				t.Rows[n].SetCell(i, t.Rows[above].Cell(i))
			}
		}
	}
}

// maxWords is how many unknown words of one column are asked about. A column with more of them says something else.
const maxWords = 20

// isWording reports whether a text may be one value of the column in other words. A number is none, and a text that
// lists two of the values is ambiguous.
func (c Column) isWording(text string) bool {
	parts := strings.FieldsFunc(text, func(r rune) bool { return strings.ContainsRune("/、,;", r) })
	words := slices.DeleteFunc(parts, func(part string) bool { return c.Meaning(part) == "" })
	return len(words) < 2 && !figures.MatchString(text)
}

// readWords normalizes the cells of Word columns to their allowed values. It asks about any other text, and
// then replaces it, leaves its row out or rejects the row. While the question is open, the cell holds the
// column's first allowed value.
func (t *Table) readWords() {
	for _, i := range t.filledColumns() {
		c := &t.spec.Columns[i]
		if c.Kind != Word {
			continue
		}

		asked := map[string]bool{}
		for _, row := range t.Rows {
			cell := row.Cell(i)
			if word := c.Meaning(cell.Text); word != "" {
				row.SetCell(i, Cell{Text: word, Joined: cell.Joined})
				continue
			}
			if cell.Text == "" || row.left != "" || c.whyUnusable(cell) != "" {
				continue
			}

			text, answer := removeSpaces(foldWidth(cell.Text)), pointOut
			if c.isWording(text) && (asked[text] || len(asked) < maxWords) {
				asked[text] = true
				answer = t.askWord(row, i, text)
			}

			switch answer {
			case pointOut:
				row.rejectUnusable(i, "仅可填写"+strings.Join(c.Words, "、"))
			case leaveOut:
				t.applyAnswer(row, answer, cellError{column: i, why: "是“" + Shorten(text) + "”"})
			default:
				row.SetText(i, cmp.Or(answer, c.Words[0])) // nothing is imported while the question is open
			}
		}
	}
}

// askWord asks which value of a Word column an unknown text means. It returns that word, leaveOut, pointOut, or
// "" if unanswered.
func (t *Table) askWord(row *Row, column int, text string) string {
	c := t.spec.Columns[column]
	q := wordQuestion(c, text)
	q.Row, q.Text = row.Number, fmt.Sprintf("%s的%s为“%s”。请选择此类行对应的类别。", row.At(), c.Head, Shorten(text))
	if cells := row.block.columns[column]; len(cells) > 0 {
		q.Default = cmp.Or(
			c.suggestedBy(row.block.columnKey(cells[0]), text),
			c.suggestedBy(row.block.questionSubject(cells[0]), text),
			c.laterMeaning(text),
		)
	}

	// Such a text is more likely a slip than a wording, so its row is pointed out.
	if strings.ContainsAny(text, "/、,;0123456789") {
		q.Default = cmp.Or(q.Default, pointOut)
		row.questions = append(row.questions, q.id())
	}
	v := t.decide(q)
	if !v.given && !v.assumed {
		row.Doubt(column, "“%s”对应的类别尚未确认", Shorten(text))
	}

	return v.answer
}

// wordQuestion returns the question, without its text, about an unknown text in the Word column c.
func wordQuestion(c Column, text string) Question {
	return Question{
		Column: c.Head,
		About:  "word\n" + foldWidth(text),
		Choices: append(c.wordsAsChoices(), Choice{
			Value: leaveOut,
			Label: cmp.Or(c.Labels[""], "不列入此类行"),
		}, Choice{Value: pointOut, Label: "各行不同，逐行标出"}),
	}
}

// AskBlank asks once which value the empty cells of a Word column mean, and returns it, or the first allowed
// value until answered.
func (t *Table) AskBlank(row *Row, column int) string {
	c := t.spec.Columns[column]
	answer, _ := t.Ask(Question{
		Row:     row.Number,
		Column:  c.Head,
		About:   "blank",
		Choices: c.wordsAsChoices(),
		Text:    fmt.Sprintf("%s的“%s”为空，其他行已填写。请选择未填写行对应的类别。", row.At(), c.Head),
	})
	return cmp.Or(answer, c.Words[0])
}

func (c Column) wordsAsChoices() []Choice {
	choices := make([]Choice, len(c.Words))
	for i, w := range c.Words {
		choices[i] = Choice{Value: w, Label: cmp.Or(c.Labels[w], w)}
	}
	return choices
}

// checkCells rejects unusable cells and misplaced identity numbers, and normalises the rest. An unusable Phone is
// cleared with a note.
func (t *Table) checkCells() {
	columns := t.filledColumns()
	for _, row := range t.Rows {
		for _, i := range columns {
			c := &t.spec.Columns[i]
			cell := row.Cell(i)
			if cell == (Cell{}) || c.Kind == Ignored || (c.Kind == Word && slices.Contains(c.Words, cell.Text)) {
				continue
			}

			switch why := c.whyUnusable(cell); {
			case c.revealsIdentity(cell.Text):
				row.rejectUnusable(i, "不得含有证件号码或出生日期")
			case why != "" && c.Kind == Phone:
				t.Note(row.Sheet, row.Number, "%s%s；该单元格未读取", c.Head, why)
				row.SetCell(i, Cell{})
			case why != "":
				row.rejectUnusable(i, why)
			case c.Kind == Day && dayOfSerial(cell.Text) != "":
				row.Doubt(i, "内容为数字，已按电子表格的日期格式识别为 %s", dayOfSerial(cell.Text))
				row.SetCell(i, Cell{Text: dayOfSerial(cell.Text)})
			default:
				row.SetText(i, c.normalize(cell))
			}
		}
	}
}

// negativeInteger is the one text that may start with a minus sign.
var negativeInteger = regexp.MustCompile(`^-[0-9]{1,3}$`)

// whyUnusable returns in Chinese why a cell is unusable in this column (such as too long, a formula or mangled), or
// "" if it is usable.
func (c Column) whyUnusable(cell Cell) string {
	if c.Kind == Prose {
		cell.Text = strings.Join(strings.Fields(cell.Text), " ")
		return cell.WhyUnusable(cmp.Or(c.Max, defaultMax))
	}

	why := cell.WhyUnusable(cmp.Or(c.Max, defaultMax))
	if why == "" && (!c.Signed || !negativeInteger.MatchString(cell.Text)) {
		why = cell.FormulaRisk()
	}

	switch {
	case why != "", c.Kind == Day:
		return why
	case c.Kind == Amount || c.Kind == Money:
		if cell.Date {
			return "被识别为日期，请将该列设为文本后重新填写"
		}
		return ""
	case c.Kind == Document && !cell.Number && identity.HasNumber(cell.Text):
		return "" // whether its last places were lost, its check digit tells
	case (c.Kind == Text || c.Kind == Label || c.Kind == Name) && cell.HasLostCharacters():
		return lostText
	}

	return cell.Mangled()
}

// revealsIdentity reports whether a text has an identity number or a day of birth in a column that is
// stored as it is written.
func (c Column) revealsIdentity(text string) bool {
	switch c.Kind {
	case Name:
		return identity.NameReveals(text)
	case Phone:
		return identity.ContactReveals(text)
	case Text, Label, Prose:
		return identity.HasNumber(text)
	}
	return false
}

// normalize returns a cell's text with the width of digits and punctuation folded. Names and prose stay as written.
func (c Column) normalize(cell Cell) string {
	switch c.Kind {
	case Prose:
		return cell.Text
	case Name, Label:
		return norm.NFC.String(cell.Text)
	case Text, Phone:
		return strings.TrimSpace(foldWidth(Cell{Text: foldWidth(cell.Text)}.Whole()))
	}
	return strings.TrimSpace(foldWidth(cell.Text))
}
