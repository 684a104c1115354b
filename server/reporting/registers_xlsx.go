package reporting

import (
	"context"
	"encoding/json"
	"math"
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/internal/spreadsheet"
	"gongzhi/server/rest"
)

type registerExportInput struct {
	RegisterChoice
}

// registerXLSX exports the rows of a register that match the filters, with all columns.
func (s *Service) registerXLSX(ctx context.Context, in *registerExportInput) (*rest.Stream, error) {
	units := access.From(ctx).Units()
	f, err := registerFilter(access.From(ctx), in.RegisterChoice)
	if err != nil {
		return nil, err
	}

	all, err := s.Registers.Registers(ctx, f.Reader, f.District)
	if err != nil {
		return nil, err
	}
	i := slices.IndexFunc(all, func(r record.Register) bool { return r.Title == f.Register })
	if i < 0 {
		return nil, procedure.Errorf(procedure.NotFound, "register.not_found",
			"未找到该台账：台账暂无记录，或不在您的查看范围内。")
	}

	columns := all[i].Columns
	out := spreadsheet.Worksheet{Name: "台账"} // not its title, which may hold what the name of a sheet must not
	dates := []string{"最近记入"}
	for _, c := range columns {
		title, width := c.Title, 18.0
		switch c.Type {
		case procedure.FieldMoney:
			title += "（元）"
		case procedure.FieldNumber:
			if c.Unit != "" {
				title += "（" + c.Unit + "）"
			}
		case procedure.FieldDate:
			dates = append(dates, title)
		case procedure.FieldID:
			width = 22
		case procedure.FieldLong, procedure.FieldRows:
			width = 40
		}
		out.Heads, out.Texts = append(out.Heads, title), append(out.Texts, width)
	}

	out.Heads, out.Texts = append(out.Heads, "记入单位", "状态", "最近记入", "来源办件"),
		append(out.Texts, 20, 10, 12, 40)
	rows, err := s.Registers.WholeRegister(ctx, f)
	if err != nil {
		return nil, err
	}
	if err := s.addPrivateCells(ctx, rows); err != nil {
		return nil, err
	}

	out.Rows = slicex.Map(rows, func(row record.RegisterRow) []any { return registerLine(row, columns, units) })
	record.NoteExport(ctx, record.AuditEntry{What: "导出台账", Name: f.Register}, listSourceCases(rows))

	title := f.Register + " " + s.Clock.Today()
	return rest.Workbook(ctx, title, []spreadsheet.Worksheet{out}, dates...)
}

// listSourceCases returns the numbers of the cases that have written some rows.
func listSourceCases(rows []record.RegisterRow) (numbers []string) {
	for _, row := range rows {
		for _, entry := range row.Entries {
			if entry.ImportedBy == "" {
				numbers = append(numbers, entry.Case)
			}
		}
	}
	return numbers
}

// registerLine returns a row of a register as the cells of a spreadsheet.
func registerLine(row record.RegisterRow, columns []record.RegisterColumn, units map[string]record.Unit) []any {
	line := []any{cellText(row.Name, units)}
	for _, c := range columns[1:] {
		var value any
		i := slices.IndexFunc(row.Cells, func(cell record.RegisterCell) bool { return cell.Title == c.Title })
		if i >= 0 {
			value = cellValue(row.Cells[i], c, units)
		}
		line = append(line, value)
	}

	var numbers []string
	var last calendar.Date
	for _, e := range row.Entries {
		last = calendar.DateOf(e.At)
		numbers = record.AppendOnce(numbers, e.Case)
	}

	return append(line, unitNameOrCode(units, row.Unit), row.ShownState(), last.String(), strings.Join(numbers, "、"))
}

// cellValue returns a cell as a number if a spreadsheet can sum it with the rest of its column, and otherwise as text.
func cellValue(cell record.RegisterCell, column record.RegisterColumn, units map[string]record.Unit) any {
	var n int64
	summed := cell.Type == column.Type && cell.Unit == column.Unit && json.Unmarshal(cell.Value, &n) == nil
	switch {
	case summed && cell.Type == procedure.FieldMoney:
		return spreadsheet.Yuan(n)
	case summed && cell.Type == procedure.FieldNumber && cell.Places > 0:
		return float64(n) / math.Pow10(cell.Places)
	case summed && cell.Type == procedure.FieldNumber:
		return n
	}
	return cellText(cell, units)
}
