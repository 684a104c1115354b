package lists

import (
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/internal/spreadsheet"
)

// Write writes a list as the .xlsx that Read reads. Without items it is the empty template. A second sheet
// explains the columns.
func Write(items []procedure.ListItem) ([]byte, error) {
	form := spreadsheet.Form{
		Name:      "清单",
		MaxRows:   maxItems,
		Width:     16,
		Wrap:      true,
		Help:      [][]any{{"这一栏", "怎么填"}},
		HelpWidth: 48,
	}

	for _, c := range columns {
		form.Columns = append(form.Columns, spreadsheet.Guide{Head: c.head, Choices: c.choices})
		form.Help = append(form.Help, []any{c.head, c.help})
	}

	form.Help = append(form.Help, nil, []any{
		"导入将替换整份清单：表中未列出的事项将被移出，导入前系统会列出全部差异。准入事项由系统根据办理结果列入或移出，无需填写。",
	})
	for _, item := range items {
		row := slicex.Map(columns, func(c column) any { return c.text(item) })
		form.Rows = append(form.Rows, row)
	}

	return form.XLSX()
}

// isRowOf reports whether row is what Write makes of one of the office's own items. Such a row changes nothing,
// although reading drops placeholders such as a dash, and divides keywords at spaces.
func isRowOf(item procedure.ListItem, row *spreadsheet.Row) bool {
	for i, c := range columns {
		written := strings.TrimSpace(c.text(item))
		wasDropped := row.Text(i) == "" && spreadsheet.IsPlaceholder(written)
		if row.Text(i) != written && !wasDropped {
			return false
		}
	}
	return item.Case == ""
}
