package flow

import (
	"fmt"
	"strconv"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/rules/identity"
)

// sampleRegion is the code of no real region, so that a sample identity number is nobody's.
const sampleRegion = "990101"

// Sample returns a value of f for demos and simulations, to be encoded as JSON; serial varies identity numbers,
// accounts and single choices. A date is always 2026-03-02, whatever its limits. Unit and attachment fields get a
// placeholder text, which is not valid.
func (f Field) Sample(serial int) any {
	switch f.Type {
	case procedure.FieldRows:
		rows := make([]any, min(max(f.Least, 2), f.Limit()))
		for i := range rows {
			rows[i] = slicex.Index(f.Columns, func(column Field) (string, any) {
				return column.Name, column.Sample(serial + i)
			})
		}
		return rows
	case procedure.FieldChoices:
		return slicex.Map(f.Choices[:max(f.Least, 1)], func(c Choice) any { return c.Title })
	case procedure.FieldID:
		return identity.NewCard(sampleRegion, calendar.Date{Year: 1940, Month: 3, Day: 2}, serial%1000)
	case procedure.FieldChoice:
		return f.Choices[serial%len(f.Choices)].Title
	case procedure.FieldNumber:
		return float64(min(max(60*f.Scale(), f.Least), f.Limit()))
	case procedure.FieldMoney:
		return float64(min(max(30_000, f.Least), f.Limit()))
	case procedure.FieldDate:
		return "2026-03-02"
	case procedure.FieldYes:
		return true
	case procedure.FieldAccount:
		return fmt.Sprintf("9901%012d", serial)
	case procedure.FieldPhone:
		return "13900000000"
	}
	if f.Unique {
		digits := strconv.Itoa(serial)
		return digits[max(0, len(digits)-int(f.Limit())):]
	}
	return string([]rune("示例")[:min(2, f.Limit())])
}

// SampleFor returns a sample identity number or table for f, chosen so that the age, row count and sums computed from
// it equal those in form, which comes from a rehearsal. filed is the day on which the age is computed.
func (d *Definition) SampleFor(f Field, form Values, filed calendar.Date) any {
	sums, count := map[string]int64{}, int64(NoNumber)
	for _, o := range d.Form {
		switch n := form.Get(o.Name).Number(); {
		case n == NoNumber || !d.HasUnmodelledSource(o) || o.Computed.Of[0] != f.Name:
		case o.Op() == OpAge:
			return identity.NewCard(sampleRegion, filed.AddMonths(-12*int(n)).AddDays(-100), 1)
		case o.Op() == OpCount:
			count = n
		case o.Op() == OpSum:
			sums[o.Computed.Column] = n
		}
	}

	if len(sums) == 0 && count == NoNumber {
		return f.Sample(1)
	}

	if count == NoNumber {
		count = max(f.Least, 1)
		for name, sum := range sums {
			most := f.Column(name).Limit()
			count = max(count, (sum+most-1)/most)
		}
	}

	f.Least, f.Most = count, count
	rows := f.Sample(1).([]any)
	for name, sum := range sums {
		for i, row := range rows {
			row.(map[string]any)[name] = float64((sum + int64(i)) / count)
		}
	}

	return rows
}

// HasUnmodelledSource reports whether f is computed from a table's rows, ticked choices or an identity number, of which
// the explorer has no model.
func (d *Definition) HasUnmodelledSource(f Field) bool {
	if f.Computed == nil || len(f.Computed.Of) == 0 {
		return false
	}
	source := d.Field(f.Computed.Of[0])
	return source.Type == procedure.FieldRows || source.Type == procedure.FieldChoices ||
		source.Type == procedure.FieldID
}
