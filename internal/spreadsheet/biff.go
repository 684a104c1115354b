package spreadsheet

import (
	"errors"
	"math"
	"strconv"
	"strings"

	"gongzhi/internal/spreadsheet/xls"
)

// binaryWorkbook turns the cells of an .xls file into those that the same workbook has as .xlsx.
type binaryWorkbook struct {
	*xls.Book
	spec   Spec
	styles []style
	texts  map[*xls.Text]richText // the long ones, which many cells may share
	used   usage
}

// readBinaryWorkbook reads the visible sheets of an .xls or .et file, in order. The notes name the hidden sheets.
func readBinaryWorkbook(content []byte, spec Spec) (sheets []sheet, notes []Note, err error) {
	book, err := xls.Open(content)
	if err != nil {
		return nil, nil, spec.explainBinaryError(err)
	}

	b := &binaryWorkbook{Book: book, spec: spec, texts: map[*xls.Text]richText{}}
	b.readStyles()
	for _, s := range book.Sheets {
		if s.Hidden {
			notes = append(notes, hiddenSheetNote(s.Name))
			continue
		}
		rows, err := b.readSheet(s)
		if err != nil {
			return nil, nil, err
		}
		sheets = append(sheets, sheet{name: s.Name, rows: rows})
	}

	if len(sheets) == 0 {
		return nil, nil, errShape
	}
	return sheets, notes, nil
}

// explainBinaryError returns the refusal that names why xls.Open has failed. Any other error means a damaged file.
func (s Spec) explainBinaryError(err error) error {
	switch {
	case errors.Is(err, xls.ErrEncrypted):
		return s.refuse(
			"format",
			"工作簿受保护或已加密，无法读取。如打开时无需密码，请在“审阅”中撤销保护，另存为 .xlsx 后导入。"+
				"如需密码，请先清除密码（Excel：“文件”→“信息”→“保护工作簿”→“用密码进行加密”；WPS：“文件”→“文档加密”）",
		)
	case errors.Is(err, xls.ErrOlder):
		return s.errUnsupported("文件为 Excel 95 或更早的格式，无法直接导入")
	case errors.Is(err, xls.ErrNoWorkbook):
		return s.errUnsupported("文件中无 Excel 格式的表格，可能是 Word 文档或早期 WPS 专有格式")
	case errors.Is(err, xls.ErrTooLarge):
		return errSize
	}
	return err
}

func (b *binaryWorkbook) readStyles() {
	parsed := map[int]style{} // by number format, which thousands of formats may share
	for _, f := range b.Formats {
		s, known := parsed[f.NumberFormat]
		if !known {
			s = builtInStyle(f.NumberFormat)
			if f.Code != "" {
				s = parseNumberFormat(f.Code)
			}
			parsed[f.NumberFormat] = s
		}
		s.struck, s.tint = f.Font.Struck, tint{fill: nameColour(f.Fill), font: nameColour(f.Font.Colour)}
		b.styles = append(b.styles, s)
	}
}

func nameColour(c xls.Colour) colour {
	switch c.Kind {
	case xls.RGB:
		return colourOf(c.Value)
	case xls.Indexed:
		return indexedColour(int(c.Value))
	}
	return noColour
}

func (b *binaryWorkbook) readSheet(s xls.Sheet) ([]line, error) {
	layout, err := s.ReadLayout()
	if err != nil {
		return nil, err
	}

	g := grid{spec: b.spec, used: &b.used}
	err = b.ReadCells(s, func(stored xls.Cell) error {
		var format style
		if stored.Format < len(b.styles) {
			format = b.styles[stored.Format]
		}
		at := place{row: stored.Row + 1, column: stored.Column, hidden: layout.HiddenRows[stored.Row]}
		c, rest := b.convertCell(stored, format)
		err := g.put(at, c, rest)
		g.paint(at, format.tint)
		return err
	})
	if err != nil {
		return nil, err
	}

	for _, m := range layout.Merged {
		err := g.merge(mergedRange{top: m.Top + 1, bottom: max(m.Top, m.Bottom) + 1, left: m.Left, right: m.Right})
		if err != nil {
			return nil, err
		}
	}

	for _, c := range layout.Comments {
		g.comment(c.Row+1, c.Text)
	}
	return g.finish()
}

// convertCell returns a cell as a spreadsheet displays it, and the part of its text that is not struck through.
func (b *binaryWorkbook) convertCell(stored xls.Cell, format style) (c Cell, rest string) {
	switch stored.Kind {
	case xls.String:
		text := b.convertText(stored.Text)
		return Cell{Text: text.whole, Formula: stored.Formula && text.whole != ""}, text.rest(format)
	case xls.Number:
		c = format.numberCell(formatNumber(stored.Number), b.From1904)
	case xls.Boolean:
		c = yesNoCell(formatNumber(stored.Number))
	case xls.Error:
		c = Cell{Text: stored.Text.First, Fault: true}
	}
	c.Formula = stored.Formula
	return c, format.unstruckText(c.Text)
}

// formatNumber returns a number as Excel writes it in an .xlsx file: with an exponent if it is very
// large or very small.
func formatNumber(number float64) string {
	if size := math.Abs(number); size >= 1e15 || (size != 0 && size < 1e-9) {
		return strconv.FormatFloat(number, 'E', -1, 64)
	}
	return strconv.FormatFloat(number, 'f', -1, 64)
}

// convertText returns a text with what is left of it without the struck runs.
func (b *binaryWorkbook) convertText(stored *xls.Text) richText {
	const short = 100 // bytes
	if len(stored.Runs) == 0 && len(stored.First) < short {
		whole := trimValue(stored.First)
		return richText{whole: whole, plain: whole}
	}

	text, known := b.texts[stored]
	if !known {
		var all, unstruck strings.Builder
		for _, run := range stored.Runs {
			all.WriteString(run.Text)
			if !run.Font.Struck {
				unstruck.WriteString(run.Text)
			}
		}
		text = richText{
			whole:  trimValue(stored.First + all.String()),
			plain:  trimValue(stored.First + unstruck.String()),
			struck: trimValue(unstruck.String()),
		}
		b.texts[stored] = text
	}

	return text
}
