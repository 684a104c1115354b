package spreadsheet

import (
	"bytes"
	"encoding/csv"

	"github.com/xuri/excelize/v2"

	"gongzhi/internal/slicex"
)

// Guide describes one column of a template.
type Guide struct {
	Head     string
	Required bool
	Choices  []string // the only words that it takes
	Note     string   // what to write, for the second sheet
	Example  string
}

// guide returns the column's description for a template.
func (c Column) guide() Guide {
	return Guide{Head: c.Head, Required: c.Required, Choices: c.Words, Note: c.Note, Example: c.Example}
}

// helpSheet is the name of a form's second sheet. Only the first is imported.
const helpSheet = "填写说明"

// Template returns an empty table to fill in and import, as "xlsx" or "csv". The .xlsx is a Form with drop-down lists
// and an explanation of every column.
func Template(spec Spec, format string) ([]byte, error) {
	var guides []Guide
	for _, c := range spec.Columns {
		if !c.Extra {
			guides = append(guides, c.guide())
		}
	}
	switch format {
	case "xlsx":
		return templateXLSX(spec, guides)
	case "csv":
		return templateCSV(guides)
	default:
		return nil, spec.refuse("format", "模板仅支持 xlsx 和 csv 格式")
	}
}

func templateCSV(guides []Guide) ([]byte, error) {
	heads := slicex.Map(guides, func(g Guide) string { return g.Head })
	var out bytes.Buffer
	out.WriteString("\uFEFF") // by it Excel knows UTF-8
	w := csv.NewWriter(&out)
	w.UseCRLF = true
	err := w.WriteAll([][]string{heads})
	return out.Bytes(), err
}

func templateXLSX(spec Spec, guides []Guide) ([]byte, error) {
	help := [][]any{{"列", "必填", "例", "怎么填"}}
	for _, g := range guides {
		required := ""
		if g.Required {
			required = "必填"
		}
		help = append(help, []any{g.Head, required, g.Example, g.Note})
	}

	help = append(help, nil, []any{"列的顺序可调整，多余的列不导入。导入前可在预览中修改各列的含义。"})
	return Form{
		Name:      spec.Name,
		Columns:   guides,
		MaxRows:   spec.Limits.Rows,
		Width:     14,
		Help:      help,
		HelpWidth: 20,
	}.XLSX()
}

// Form is a workbook that people fill in and import: one sheet for the data, and a second one with instructions.
type Form struct {
	Name    string // the name of the first sheet
	Columns []Guide
	Rows    [][]any // data that is already there
	MaxRows int     // how many rows get the drop-down lists
	Width   float64 // the width of each column
	Wrap    bool    // wrap long text

	Help      [][]any // the second sheet; its first row holds the headings
	HelpWidth float64
}

// textFormat is the number format "@", under which a spreadsheet keeps input as typed.
const textFormat = 49

// The fill colours of headings.
const (
	requiredFill = "FFF2CC"
	plainFill    = "EDEDED"
)

// XLSX writes the form. Its columns are formatted as text, so that a fraction does not become a date.
func (f Form) XLSX() ([]byte, error) {
	text := &excelize.Style{NumFmt: textFormat}
	if f.Wrap {
		text.Alignment = wrapAlignment()
	}

	data := sheetLayout{name: f.Name, rows: f.Rows, maxRows: f.MaxRows}
	for _, g := range f.Columns {
		fill := plainFill
		if g.Required {
			fill = requiredFill
		}
		data.columns = append(data.columns, columnLayout{
			head:      g.Head,
			width:     f.Width,
			headStyle: headStyle(fill),
			cellStyle: text,
			choices:   g.Choices,
		})
	}

	help := sheetLayout{name: helpSheet, rows: f.Help[1:]}
	for _, head := range f.Help[0] {
		help.columns = append(help.columns, columnLayout{
			head:      head,
			width:     f.HelpWidth,
			headStyle: headStyle(plainFill),
		})
	}

	return writeXLSX([]sheetLayout{data, help})
}

func headStyle(fill string) *excelize.Style {
	return &excelize.Style{
		NumFmt: textFormat,
		Font:   &excelize.Font{Bold: true},
		Fill:   excelize.Fill{Type: "pattern", Pattern: 1, Color: []string{fill}},
	}
}
