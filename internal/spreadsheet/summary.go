package spreadsheet

import (
	"fmt"
	"slices"
	"strings"

	"gongzhi/internal/slicex"
	"gongzhi/rules/identity"
)

// MaxReported is the most entries of one kind that a Summary lists.
const MaxReported = 500

const previewRows = 10

// Summary is the part of a report that all imports share. Nothing has been stored.
type Summary struct {
	Questions []Question `json:"questions" doc:"the questions that only a person can answer, answered or not; nothing is imported while one is open and not optional. At most 500"`
	Assumed   []Question `json:"assumed" doc:"the questions that have a default as their answer; another answer may be sent. At most 500"`
	Grid      Grid       `json:"grid"`
	Preview   Preview    `json:"preview"`
	Doubts    []BadLine  `json:"doubts" doc:"the points to check in rows that are imported, at most 500"`
	DoubtRows int        `json:"doubt_rows"`
	Bad       []BadLine  `json:"bad" doc:"the faults of rows, at most 500"`
	BadRows   int        `json:"bad_rows" doc:"the number of rows that cannot be used, also those that are not listed"`
	Left      []Excluded `json:"left" doc:"the rows that are left out and need no correction, at most 500"`
	LeftRows  int        `json:"left_rows"`
	Unused    []string   `json:"unused" doc:"the headings of which nothing is imported"`
	Notes     []Note     `json:"notes" doc:"the notes on how the file was read: what was skipped, and what was hidden"`
	// Removals is set by the importers that replace what is stored: see WarnOfRemoval.
	Removals []string `json:"removals,omitempty" doc:"the stored lists of which the import would remove most, each in words"`
	// Subtotals is set by the importers whose entries have groups.
	Subtotals *Subtotals `json:"subtotals,omitempty"`
	// Corrections is set by OfferCorrections.
	Corrections []byte `json:"corrections,omitempty" doc:"an .xlsx file with the rejected rows and their reasons, to correct and import; only in a check"`

	table      *Table // for OfferCorrections
	remembered map[string]string
}

// Preview is the first good rows, as they were understood. Identity numbers are masked.
type Preview struct {
	Heads []string     `json:"heads"`
	Rows  []PreviewRow `json:"rows"`
}

// PreviewRow is one row of a Preview.
type PreviewRow struct {
	Sheet string   `json:"sheet,omitempty"`
	Row   int      `json:"row"`
	Cells []string `json:"cells"`
}

// BadLine is one validation error in one row of the file.
type BadLine struct {
	Sheet  string `json:"sheet,omitempty"` // where several were read
	Row    int    `json:"row"`             // as the spreadsheet numbers it; of a .csv the line of the file
	Column string `json:"column"`          // heading
	Value  string `json:"value"`           // shortened
	Why    string `json:"why"`             // in Chinese
}

// At returns the position of the row in Chinese.
func (b BadLine) At() string { return rowPosition(b.Sheet, b.Row) }

// Excluded is a row that is left out, with the reason.
type Excluded struct {
	Sheet string `json:"sheet,omitempty"`
	Row   int    `json:"row"`
	Name  string `json:"name"`
	Why   string `json:"why"`
}

// At returns the position of the row in Chinese.
func (e Excluded) At() string { return rowPosition(e.Sheet, e.Row) }

// Summary returns the import report: questions, rejected and omitted rows, notes and a preview. Call it after the
// importer's own checks.
func (t *Table) Summary() Summary {
	s := Summary{
		Questions:  limitQuestions(t.Questions),
		Bad:        []BadLine{},
		Left:       []Excluded{},
		Unused:     append([]string{}, t.Unused...),
		Notes:      append([]Note{}, t.Notes...),
		Doubts:     []BadLine{},
		Grid:       t.grid(),
		table:      t,
		remembered: t.remembered,
	}

	summaries := slicex.Filter(t.Assumed, Question.isSummary) // they matter least, so they come last
	assumed := append(slices.DeleteFunc(slices.Clone(t.Assumed), Question.isSummary), summaries...)
	s.Assumed = append([]Question{}, assumed[:min(len(assumed), MaxReported)]...)

	var shown []*Row
	for _, row := range t.all {
		if row.isDoubtful() {
			s.DoubtRows++
			s.Doubts = t.appendLines(s.Doubts, row, row.doubts)
		}
		switch {
		case row.Rejected():
			s.BadRows++
			s.Bad = t.appendLines(s.Bad, row, row.cellErrors)
		case row.left != "":
			s.LeftRows++
			if len(s.Left) < MaxReported {
				s.Left = append(s.Left, Excluded{
					Sheet: row.Sheet,
					Row:   row.Number,
					Name:  Shorten(row.Cell(t.spec.Subject).Text),
					Why:   row.left,
				})
			}
		case row.Good() && len(shown) < previewRows:
			shown = append(shown, row)
		}
	}

	s.Preview = t.preview(shown)
	return s
}

// appendLines appends a row's errors or doubts to lines, up to MaxReported.
func (t *Table) appendLines(lines []BadLine, row *Row, reasons []cellError) []BadLine {
	for _, f := range reasons[:min(len(reasons), MaxReported-len(lines))] {
		lines = append(lines, BadLine{
			Sheet:  row.Sheet,
			Row:    row.Number,
			Column: t.headOf(f),
			Value:  Shorten(f.value),
			Why:    f.why,
		})
	}
	return lines
}

// WarnOfRemoval adds a warning if the import would remove more than half of the stored entries of a list. name is that
// of the list, and unit what its entries are counted in.
func (s *Summary) WarnOfRemoval(name, unit string, removed, stored int) {
	switch {
	case 2*removed <= stored:
	case removed == stored:
		s.Removals = append(s.Removals, fmt.Sprintf("%s现有的 %d %s，导入后全部移出", name, stored, unit))
	default:
		s.Removals = append(s.Removals,
			fmt.Sprintf("%s现有的 %d %s，导入后有 %d %[3]s移出", name, stored, unit, removed))
	}
}

// Remembered returns the answers that also hold for the next file, to be saved in a Memory: what the columns mean.
func (s Summary) Remembered() map[string]string { return s.remembered }

// limitQuestions returns at most MaxReported questions. It first drops those about rows that need no answer, so that
// the user can always continue.
func limitQuestions(all []Question) []Question {
	excess := len(all) - MaxReported
	all = slices.DeleteFunc(append([]Question{}, all...), func(q Question) bool {
		drop := excess > 0 && !q.NeedsAnswer() && !q.remember
		if drop {
			excess--
		}
		return drop
	})
	return all[:min(len(all), MaxReported)]
}

// preview returns the rows as a report displays them, without the columns that are empty in all of them.
func (t *Table) preview(rows []*Row) Preview {
	p := Preview{Heads: []string{}, Rows: make([]PreviewRow, len(rows))}
	for n, row := range rows {
		p.Rows[n] = PreviewRow{Sheet: row.Sheet, Row: row.Number, Cells: []string{}}
	}
	for i, c := range t.spec.Columns {
		if !anyFilled(rows, i) {
			continue
		}
		p.Heads = append(p.Heads, c.Head)
		for n, row := range rows {
			p.Rows[n].Cells = append(p.Rows[n].Cells, c.display(row.Cell(i)))
		}
	}
	return p
}

func anyFilled(rows []*Row, column int) bool {
	return slices.ContainsFunc(rows, func(r *Row) bool { return r.Cell(column).Text != "" })
}

// display returns a cell's text for the preview: shortened to one line, or masked if it holds identity numbers.
func (c Column) display(cell Cell) string {
	if c.Kind != Document {
		return Shorten(strings.Join(strings.Fields(cell.Text), " "))
	}
	numbers, _ := identity.ReadNumbers(cell.Text)
	return strings.Join(slicex.Map(numbers, identity.Number.Shown), entrySeparator)
}

// reasonHead is the heading by which a file of corrections is recognised.
const reasonHead = "不能导入的原因"

const maxCorrections = 5000

// OfferCorrections sets s.Corrections to an .xlsx file to correct and import, if rows are rejected and no question is
// open. It has the parsed values of the rejected rows and, unless Spec.Partial, of the good ones, at most
// maxCorrections, in the template's columns. It may be called only once, because it releases the Table: the rest of a
// preview needs that memory.
func (s *Summary) OfferCorrections() (err error) {
	t := s.table
	s.table = nil
	if s.BadRows == 0 || CountUnanswered(s.Questions) > 0 {
		return nil
	}

	rows := slices.DeleteFunc(slices.Clone(t.all), func(r *Row) bool {
		return !r.Rejected() && (t.spec.Partial || !r.Good())
	})
	help := "本文件包含整张表格。请修改第一列注有原因的行，再导入本文件；第一列无需删除。"
	if t.spec.Partial {
		help = "本文件仅含无法导入的行。请先导入其余各行，再修改本文件并补充导入；不应列入的行请删除，第一列请保留。"
	}
	if len(rows) > maxCorrections {
		rows = rows[:maxCorrections]
		s.Notes = append(s.Notes, Note{Text: "错误行过多，下载的文件仅含前 5000 行，请在原文件中修改"})
	}

	form := Form{
		Name:      t.spec.Name,
		MaxRows:   len(rows),
		Width:     20,
		Wrap:      true,
		Help:      [][]any{{"怎么改"}, {help}},
		HelpWidth: 110,
		Columns:   []Guide{{Head: reasonHead}},
		Rows:      make([][]any, len(rows)),
	}

	for n, row := range rows {
		form.Rows[n] = []any{""}
		if row.Rejected() {
			form.Rows[n][0] = "原文件" + row.At() + "，" + t.joinReasons(row)
		}
	}

	for i, c := range t.spec.Columns {
		if !anyFilled(rows, i) && !slices.ContainsFunc(rows, func(r *Row) bool { return r.IsCellRejected(i) }) &&
			(c.Extra || (c.Required && !t.Has[i])) {
			continue
		}
		form.Columns = append(form.Columns, c.guide())
		for n, row := range rows {
			form.Rows[n] = append(form.Rows[n], row.Cell(i).Text)
		}
	}

	s.Corrections, err = form.XLSX()
	return err
}
