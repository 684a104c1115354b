package table

import (
	"fmt"
	"slices"
	"strings"
)

// errNoHeadings refuses a file without headings, and says what was searched.
func (f *finder) errNoHeadings(sheets []sheet) error {
	var looked []string
	for _, s := range sheets {
		if len(s.rows) == 0 {
			continue
		}
		widest := slices.MaxFunc(s.rows[:min(len(s.rows), maxAbove)], func(a, b line) int { return filled(a) - filled(b) })
		looked = append(looked, at(s.name, widest.number)+"是"+quoted(widest.cells))
	}
	if len(looked) == 0 {
		return f.spec.refuse("empty", "文件中没有%s内容", f.spec.Name)
	}
	var required []int
	for i, c := range f.spec.Columns {
		if c.Required {
			required = append(required, i)
		}
	}
	return f.spec.refuse("columns", "没有找到表头，缺少必需的列：%s。%s。请下载模板对照",
		f.heads(required), strings.Join(looked[:min(len(looked), 5)], "；"))
}

// errMissingColumns refuses a sheet that lacks required columns and has no candidates for them.
func (f *finder) errMissingColumns(s *matchedSheet) error {
	row := s.rows[s.top]
	return f.spec.refuse("columns", "缺少必需的列：%s。%s是表头：%s。请下载模板对照", f.heads(s.missing), at(s.name, row.number), quoted(row.cells))
}

func filled(l line) int {
	n := 0
	for _, c := range l.cells {
		if c.Text != "" && !c.Joined {
			n++
		}
	}
	return n
}

func quoted(cells []Cell) string {
	var texts []string
	for _, c := range cells {
		if c.Text != "" && !c.Joined && len(texts) < 20 {
			texts = append(texts, "“"+Shorten(c.Text)+"”")
		}
	}
	return strings.Join(texts, "")
}

// ask puts a question about the headings.
func (f *finder) ask(q Question) (answer string, answered bool) {
	q.Keep = true
	return f.table.Ask(q)
}

// askWhich asks which of several headings is a column.
func (f *finder) askWhich(s *matchedSheet, column int, cells []int) {
	c := f.spec.Columns[column]
	row := s.rows[s.top].cells
	var choices []Choice
	for _, at := range cells {
		label := fmt.Sprintf("%s 列“%s”", columnName(at), Shorten(row[at].Text))
		if sample := s.sample(at); sample != "" {
			label += "，如 " + sample
		}
		choices = append(choices, Choice{Value: columnName(at), Label: label})
	}
	answer, answered := f.ask(Question{
		Column: c.Head, About: "which\n" + strings.Join(s.given, "\n"), Choices: choices,
		Text: fmt.Sprintf("有 %d 列都像是“%s”。哪一列是？", len(cells), c.Head),
	})
	for _, at := range cells {
		if !answered || answer == columnName(at) {
			s.columns[column] = at
		} else {
			s.unused = append(s.unused, at)
		}
	}
}

// sample returns the first value below a heading.
func (s *matchedSheet) sample(at int) string {
	for _, l := range s.rows[s.top+1:] {
		if at < len(l.cells) && l.cells[at].Text != "" {
			return Shorten(l.cells[at].Text)
		}
	}
	return ""
}

// The values of an answer: a heading of the file, one word for all rows, or the name of the sheet.
const (
	byHeading = "column:"
	byWord    = "all:"
	bySheet   = "sheet"
)

// assign asks for the required columns that are not there, and for those that might be there under another heading.
func (f *finder) assign(s *matchedSheet) {
	row := s.rows[s.top].cells
	s.missing = slices.DeleteFunc(s.missing, func(i int) bool {
		c := f.spec.Columns[i]
		var choices []Choice
		if c.PerSheet && s.name != "" {
			choices = append(choices, Choice{Value: bySheet, Label: fmt.Sprintf("就是工作表的名称，如“%s”", Shorten(s.name))})
		}
		for _, w := range c.Words {
			choices = append(choices, Choice{Value: byWord + w, Label: "每一行都是“" + w + "”"})
		}
		for _, at := range s.unused {
			sample := s.sample(at)
			if number := len(c.Words) > 0 && digits(sample); sample != "" && !number { // a number is none of the words
				choices = append(choices, Choice{Value: byHeading + fold(row[at].Text), Label: "是“" + Shorten(row[at].Text) + "”这一列，如 " + sample})
			}
		}
		if len(choices) == 0 || len(s.missing) > len(s.columns) {
			return false // there is nothing to choose from, or it is another table
		}
		answer, _ := f.ask(Question{
			Column: c.Head, About: "missing\n" + strings.Join(s.given, "\n"), Choices: choices,
			Text: fmt.Sprintf("文件里没有“%s”一列。各行的%s是？", c.Head, c.Head),
		})
		switch word, all := strings.CutPrefix(answer, byWord); {
		case all:
			s.fixed[i] = word
		case answer == bySheet:
			s.fixed[i] = s.name
		case answer != "":
			s.take(i, strings.TrimPrefix(answer, byHeading))
		}
		return true
	})
	for _, at := range slices.Clone(s.unused) {
		i := slices.IndexFunc(f.spec.Columns, func(c Column) bool { return c.near(row[at].Text) })
		if i < 0 || s.sample(at) == "" {
			continue
		}
		if _, there := s.columns[i]; there || s.fixed[i] != "" || f.spec.Columns[i].Required || f.spec.Columns[i].Fallback {
			continue
		}
		answer, _ := f.ask(Question{
			Column: f.spec.Columns[i].Head, About: "near\n" + fold(row[at].Text) + "\n" + strings.Join(s.given, "\n"),
			Text:    fmt.Sprintf("“%s”这一列，是不是“%s”？", Shorten(row[at].Text), f.spec.Columns[i].Head),
			Choices: []Choice{{Value: "yes", Label: "是"}, {Value: "no", Label: "不是，不读这一列"}},
		})
		if answer == "yes" {
			s.take(i, fold(row[at].Text))
		}
	}
}

// take assigns an unused column of the sheet to a column of the Spec.
func (s *matchedSheet) take(column int, heading string) {
	row := s.rows[s.top].cells
	s.unused = slices.DeleteFunc(s.unused, func(at int) bool {
		if fold(row[at].Text) != heading {
			return false
		}
		s.columns[column] = at
		return true
	})
}
