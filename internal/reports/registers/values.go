package registers

import (
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/record"
	"gongzhi/internal/spreadsheet"
	"gongzhi/rules"
	"gongzhi/rules/identity"
)

var (
	separators = regexp.MustCompile(`\s*[、,，;；]\s*`)
	decimal    = regexp.MustCompile(`^([0-9]{1,12}|[0-9]{1,3}(?:,[0-9]{3}){1,3})(?:\.([0-9]+))?$`)
)

func cellText(c record.RegisterCell) string {
	return procedure.Column{Type: c.Type, Places: c.Places, Unit: c.Unit, Columns: c.Columns}.Text(c.Value)
}

func encodeJSONOrNil(value any) json.RawMessage {
	raw, _ := json.Marshal(value) // strings, integers and booleans
	return raw
}

// parseValue converts a cell into the value of a field, and returns the text that shows how it was understood. why is
// the error, in Chinese.
func (r *reader) parseValue(f *flow.Field, cell spreadsheet.Cell) (value any, shown, why string) {
	switch f.Type {
	case procedure.FieldMoney:
		fen, why := cell.Fen()
		return fen, rules.Yuan(fen), why
	case procedure.FieldNumber:
		n, why := parseNumber(f, cell)
		return n, procedure.NumberText(n, f.Places, ""), why
	case procedure.FieldDate:
		day, why := cell.Day()
		return day.String(), day.String(), why
	case procedure.FieldYes:
		return cell.Text == spreadsheet.Yes, cell.Text, ""
	case procedure.FieldID:
		card, why := identity.ParseCard(cell.Text)
		return card.Number, card.Number, why
	case procedure.FieldChoices:
		titles, why := parseChoices(f, cell.Text)
		return titles, strings.Join(titles, "、"), why
	case procedure.FieldUnit:
		u, why := r.directory.find(cell.Text, f.Level)
		return u.Code, u.Name, why
	case procedure.FieldUnits:
		var codes, names []string
		for _, name := range splitAtSeparators(cell.Text) {
			u, why := r.directory.find(name, f.Level)
			if why != "" {
				return nil, "", why
			}
			if !slices.Contains(codes, u.Code) {
				codes, names = append(codes, u.Code), append(names, u.Name)
			}
		}
		return codes, strings.Join(names, "、"), ""
	}
	return cell.Text, cell.Text, ""
}

func splitAtSeparators(text string) []string {
	return slices.DeleteFunc(separators.Split(text, -1), func(part string) bool { return part == "" })
}

// parseNumber parses a decimal as an integer in units of the field's last place: 1.5 with two places is 150.
func parseNumber(f *flow.Field, cell spreadsheet.Cell) (n int64, why string) {
	text := strings.TrimSuffix(foldText(cell.Text), foldText(f.Unit))
	m := decimal.FindStringSubmatch(text)
	if m == nil && f.Unit == "" {
		return 0, "须为数字"
	}
	if m == nil {
		return 0, "须为数字，单位为" + f.Unit
	}

	fraction := strings.TrimRight(m[2], "0")
	switch {
	case len(fraction) > f.Places && f.Places == 0:
		return 0, "须为整数"
	case len(fraction) > f.Places:
		return 0, fmt.Sprintf("最多 %d 位小数", f.Places)
	}

	n, err := strconv.ParseInt(strings.ReplaceAll(m[1], ",", "")+fraction+strings.Repeat("0", f.Places-len(fraction)),
		10, 64)
	if err != nil {
		return 0, "数值过大"
	}

	return n, ""
}

// parseChoices returns the titles of the choices that a cell lists. A title may itself contain a separator, so the
// longest match wins.
func parseChoices(f *flow.Field, text string) (chosen []string, why string) {
	for rest := splitAtSeparators(text); len(rest) > 0; {
		title, length := "", 0
		for _, c := range f.Choices {
			own := splitAtSeparators(c.Title)
			if len(own) > length && len(own) <= len(rest) &&
				foldText(strings.Join(own, ",")) == foldText(strings.Join(rest[:len(own)], ",")) {
				title, length = c.Title, len(own)
			}
		}
		if length == 0 {
			return nil, "未找到“" + spreadsheet.Shorten(rest[0]) + "”选项"
		}
		rest = rest[length:]
		chosen = record.AppendOnce(chosen, title)
	}
	return chosen, ""
}

// pickPhone returns the cell's first valid telephone number, or "". It notes dropped or bad numbers in the report,
// and rejects no row.
func (r *reader) pickPhone(row *spreadsheet.Row, column int, f *flow.Field) string {
	whole := row.Text(column)
	candidates := slices.Concat([]string{whole}, splitAtSeparators(strings.ReplaceAll(whole, "/", ",")),
		strings.Fields(whole))

	// two numbers, which the form would take for a long one
	if len(strings.Fields(whole)) > 1 && len(strings.Fields(whole)[0]) >= 7 {
		candidates = candidates[1:]
		candidates = slices.DeleteFunc(candidates, func(c string) bool { return c == whole })
	}

	for _, number := range candidates {
		if len(r.Definition.CheckPast(map[string]json.RawMessage{f.Name: encodeJSONOrNil(number)}, r.Today)) == 0 {
			if number != whole {
				r.table.Note(row.Sheet, row.Number, "%s仅可保存一个号码，已保存 %s", f.Title, number)
			}
			return number
		}
	}

	r.table.Note(row.Sheet, row.Number, "%s不符合电话号码格式，该单元格未读取", f.Title)
	return ""
}
