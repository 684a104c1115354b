package procedure

import (
	"encoding/json"
	"fmt"
	"strconv"
	"strings"

	"gongzhi/calendar"
	"gongzhi/rules"
)

// NumberText formats a fixed-point number that has the given decimal places, with its unit: 8650, 2,
// 平方米 → 86.50 平方米.
func NumberText(n int64, places int, unit string) string {
	digits, negative := strings.CutPrefix(strconv.FormatInt(n, 10), "-")
	if places > 0 {
		digits = strings.Repeat("0", max(0, places+1-len(digits))) + digits
		digits = digits[:len(digits)-places] + "." + digits[len(digits)-places:]
	}
	if negative {
		digits = "-" + digits
	}
	return strings.TrimSpace(digits + " " + unit)
}

// Text formats a value of the column for display; rows take a line each. A value that is not of the column's type
// is shown as stored.
func (c Column) Text(value json.RawMessage) string {
	var (
		text   string
		n      int64
		yes    bool
		titles []string
		rows   []map[string]json.RawMessage
	)

	is := func(into any) bool { return json.Unmarshal(value, into) == nil }
	switch {
	case len(value) == 0 || string(value) == "null":
		return ""
	case c.Type == FieldMoney && is(&n):
		return rules.Yuan(n) + " 元"
	case c.Type == FieldNumber && is(&n):
		return NumberText(n, c.Places, c.Unit)
	case c.Type == FieldChoices && is(&titles):
		return strings.Join(titles, "、")
	case c.Type == FieldRows && is(&rows):
		lines := make([]string, len(rows))
		for i, row := range rows {
			lines[i] = fmt.Sprintf("%d. %s", i+1, c.rowText(row))
		}
		return strings.Join(lines, "\n")
	case is(&text):
		return strings.TrimSpace(text)
	case !is(&yes):
		return string(value)
	case yes:
		return "是"
	}

	return "否"
}

func (c Column) rowText(row map[string]json.RawMessage) string {
	var parts []string
	for _, column := range c.Columns {
		text := column.Text(row[column.Field])
		if day, err := calendar.ParseDate(text); err == nil && column.Type == FieldDate {
			text = day.Long()
		}
		if text == "" && column.Type == FieldYes {
			text = "否"
		}
		if text != "" {
			parts = append(parts, column.Title+"："+text)
		}
	}
	return strings.Join(parts, "；")
}
