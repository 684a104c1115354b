package flow

import (
	"context"
	"encoding/json"
	"fmt"
	"math"
	"slices"
	"strconv"
	"unicode/utf8"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/finance"
	"gongzhi/internal/procedure/flow/internal/phrase"
	"gongzhi/internal/procedure/flow/solver"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
	"gongzhi/rules/identity"
)

// This file reads and validates submitted values of decimal, multiple-choice, identity number and table fields.

// maxRowsText bounds the characters of a table, which a notice may quote.
const maxRowsText = 20_000

// Sum returns the total of a number or money column of a table, in units of its last decimal place.
func (v Value) Sum(column string) (sum int64) {
	for _, row := range v.Rows {
		if n := row.Get(column).Number(); n != NoNumber {
			sum += n
		}
	}
	return sum
}

// Born returns the date of birth in a valid identity number.
func (v Value) Born() (calendar.Date, bool) {
	card, why := identity.ParseCard(v.Is)
	return card.Born, why == ""
}

// Column returns the column of the table f that has the given name, or nil.
func (f Field) Column(name string) *Field {
	return slicex.Locate(f.Columns, func(c Field) bool { return c.Name == name })
}

// Scale returns the integer that stands for 1 in the field: 100 with two decimal places.
func (f Field) Scale() int64 {
	scale := int64(1)
	for range min(f.Places, MaxPlaces) {
		scale *= 10
	}
	return scale
}

// FormatNumber formats a value or a limit of the field with its unit.
func (f Field) FormatNumber(n int64) string {
	if f.Type == procedure.FieldMoney {
		return rules.Yuan(n) + " 元"
	}
	return procedure.NumberText(n, min(f.Places, MaxPlaces), f.Unit)
}

// toRegisterColumn returns the description of the field as a column of a register (台账).
func (f Field) toRegisterColumn() procedure.Column {
	c := procedure.Column{
		Title:   f.Title,
		Field:   f.Name,
		Type:    f.Type,
		Private: len(f.Only) > 0,
		Places:  f.Places,
		Unit:    f.Unit,
	}
	c.Columns = slicex.Map(f.Columns, Field.toRegisterColumn)
	return c
}

// ValueOfChoices returns the value of f in which these choices are ticked.
func (f Field) ValueOfChoices(choices []Choice) Value {
	return Value{Name: f.Name, Is: phrase.Join(choices, func(c Choice) string { return c.Title }), Chosen: choices}
}

func (f Field) parseChoices(raw json.RawMessage) (Value, error) {
	var titles []string
	if json.Unmarshal(raw, &titles) != nil || len(titles) > MaxChoices {
		return Value{Name: f.Name}, errMalformed
	}
	var choices []Choice
	for _, title := range titles {
		choices = append(choices, Choice{Title: title})
		if f.findChoice(title) != nil {
			choices[len(choices)-1] = *f.findChoice(title)
		}
	}
	return f.ValueOfChoices(choices), nil
}

// parseRows reads a table without the empty rows at its end. A row holds its filled cells only.
func (f Field) parseRows(raw json.RawMessage) (Value, error) {
	v := Value{Name: f.Name}
	var rows []map[string]json.RawMessage
	if json.Unmarshal(raw, &rows) != nil {
		return v, errMalformed
	}

	filled := 0
	for i, row := range rows {
		var cells Values
		known := 0
		for _, column := range f.Columns {
			cell, err := column.parseValue(row[column.Name])
			if err != nil {
				return Value{Name: f.Name}, err
			}
			known += slicex.CountTrue(row[column.Name] != nil)
			if cell.Is != "" {
				cells, filled = append(cells, cell), i+1
			}
		}
		if known != len(row) {
			return Value{Name: f.Name}, errMalformed
		}
		v.Rows = append(v.Rows, cells)
	}

	v.Rows = v.Rows[:filled]
	if filled > 0 {
		kept, _ := json.Marshal(rows[:filled]) // they were decoded from JSON
		v.Is, v.Text = string(procedure.FieldRows), f.toRegisterColumn().Text(kept)
	}

	return v, nil
}

func (r *FormReader) checkChoices(f Field, v Value) {
	for i, c := range v.Chosen {
		if f.findChoice(c.Title) == nil || slices.Contains(v.Chosen[:i], c) {
			r.addError("form.choice", f, "「%s」仅可选择所列选项，且不得重复", f.Title)
			return
		}
	}
	switch n := int64(len(v.Chosen)); {
	case n < f.Least:
		r.addError("form.range", f, "「%s」至少选择 %d 项", f.Title, f.Least)
	case n > f.Limit():
		r.addError("form.range", f, "「%s」最多选择 %d 项", f.Title, f.Limit())
	}
}

func (r *FormReader) checkIdentityNumber(f Field, text string) {
	switch card, why := identity.ParseCard(text); {
	case why != "":
		r.addError("form.id", f, "「%s」%s", f.Title, why)
	case card.Born.After(r.today):
		r.addError("form.id", f, "「%s」中的出生日期晚于今天，请核对第 7 至 14 位", f.Title)
	}
}

func (r *FormReader) checkAccount(f Field, text string) {
	if _, why := finance.ParseAccount(text); why != "" {
		r.addError("form.account", f, "「%s」%s", f.Title, why)
	}
}

// checkRows validates a table. A finding about a cell has the path members.0.name, and its message names the
// row and the column.
func (r *FormReader) checkRows(ctx context.Context, f Field, v Value) error {
	switch n := int64(len(v.Rows)); {
	case n > f.Limit():
		r.addError("form.rows", f, "「%s」最多 %d 行", f.Title, f.Limit())
		return nil
	case n < f.Least:
		r.addError("form.rows", f, "「%s」至少填写 %d 行", f.Title, f.Least)
	case utf8.RuneCountInString(v.Text) > maxRowsText:
		r.addError("form.long", f, "「%s」合计最多 %d 字", f.Title, maxRowsText)
	}
	for i, row := range v.Rows {
		found, err := r.checkRow(ctx, f, row, v.Rows[:i])
		if err != nil {
			return err
		}
		for _, finding := range found {
			finding.Field = fmt.Sprintf("%s.%d.%s", f.Name, i, finding.Field)
			finding.Message = fmt.Sprintf("「%s」第 %d 行：%s", f.Title, i+1, finding.Message)
			r.Findings = append(r.Findings, finding)
		}
	}
	return nil
}

// CodeUnlisted is the code of the warning that a table lacks the person whom it should list.
const CodeUnlisted = "form.unlisted"

// checkListed warns if no row of the table f has the identity number that f.Lists names.
func (r *FormReader) checkListed(f Field, v Value) {
	number := r.Values.Get(f.Lists).Is
	hasNumber := func(row Values) bool {
		return slices.ContainsFunc(row, func(cell Value) bool { return cell.Is == number })
	}
	if number != "" && !slices.ContainsFunc(v.Rows, hasNumber) {
		r.Findings = append(r.Findings, procedure.Finding{
			Level: procedure.Warn,
			Code:  CodeUnlisted,
			Field: f.Name,
			Message: fmt.Sprintf("「%s」中无%s与此号码一致的人员。请将该人员一并填入，以免少计人数",
				f.Title, r.Definition.DisplayName(f.Lists)),
		})
	}
}

// checkRow returns the findings for one row of the table f. It also refuses an identity number that a row in
// above already has.
func (r *FormReader) checkRow(ctx context.Context, f Field, row Values, above []Values) ([]procedure.Finding, error) {
	cells := &FormReader{FormIntake: r.FormIntake, who: r.who, today: r.today}
	if len(row) == 0 {
		cells.addError("form.required", f.Columns[0], "本行为空，请填写或删除")
		return cells.Findings, nil
	}

	for _, column := range f.Columns {
		cell := row.Get(column.Name)
		if cell.Is == "" {
			if !column.Optional && column.Type != procedure.FieldYes {
				cells.addError("form.required", column, "请填写「%s」", column.Title)
			}
			continue
		}
		if err := cells.addValue(ctx, column, cell, true); err != nil {
			return nil, err
		}
		switch same := slices.IndexFunc(above, func(o Values) bool { return o.Get(column.Name).Is == cell.Is }); {
		case same < 0:
		case column.Type == procedure.FieldID:
			cells.addError("form.id_twice", column, "「%s」与第 %d 行重复，每人限填一行", column.Title, same+1)
		case column.Unique:
			cells.addError("form.twice", column, "「%s」与第 %d 行相同，请核对是否重复填写", column.Title, same+1)
		}
	}

	return cells.Findings, nil
}

// NoNumber stands for a field without a value.
const NoNumber = math.MinInt64

// Day numbers. The day of filing ranges over one cycle of leap years; other days reach further than any gap.
const (
	lastFiling  = 1460
	CenturyDays = 36_525
)

// ValueRange returns the lowest and the highest value of a number, or of a date as a day number.
func (f Field) ValueRange() (least, most int64) {
	switch {
	case f.Name == FiledOn:
		return 0, lastFiling
	case f.Type == procedure.FieldDate:
		return -6 * CenturyDays, 6 * CenturyDays
	}
	if f.Op() == OpAge {
		return f.Least, min(f.Limit(), maxAge)
	}
	return f.Least, f.Limit()
}

// Number parses the value as an integer, or as a date, for which it returns solver.DayNumber. Anything else gives
// the constant missing.
func (v Value) Number() int64 {
	if n, err := strconv.ParseInt(v.Is, 10, 64); err == nil {
		return n
	}
	if day, err := calendar.ParseDate(v.Is); err == nil {
		return solver.DayNumber(day)
	}
	return NoNumber
}

// ValueOfNumber converts a number, or a day number, to a Value of the field.
func (f Field) ValueOfNumber(n int64) Value {
	if f.Type == procedure.FieldDate {
		return Value{Name: f.Name, Is: solver.DayOf(n).String(), Text: solver.DayOf(n).Long()}
	}
	v, _ := f.parseValue(strconv.AppendInt(nil, n, 10)) // it is a number
	return v
}

// HasChoices reports whether f offers choices, of which one or several may be chosen.
func (f Field) HasChoices() bool {
	return f.Type == procedure.FieldChoice || f.Type == procedure.FieldChoices
}
