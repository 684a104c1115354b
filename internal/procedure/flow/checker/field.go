package checker

import (
	"slices"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/internal/phrase"
	"gongzhi/internal/slicex"
)

// maxColumns is how many columns a table may have.
const maxColumns = 12

// columnTypes are the types that a column of rows can have.
var columnTypes = []procedure.FieldType{
	procedure.FieldText, procedure.FieldPhone, procedure.FieldNumber, procedure.FieldMoney,
	procedure.FieldDate, procedure.FieldChoice, procedure.FieldYes, procedure.FieldID, procedure.FieldAccount,
}

// maxLimit returns the largest value that a definition may give to f.Most.
func maxLimit(f flow.Field) int64 { return flow.FieldLimits[f.Type][1] * f.Scale() }

// isIdentifying reports whether a field is an identity number or an account, or a table with these or with telephone
// numbers. It must be private.
func isIdentifying(f flow.Field) bool {
	identifies := func(column flow.Field) bool { return isIdentifying(column) || column.Type == procedure.FieldPhone }
	return f.Type == procedure.FieldID || f.Type == procedure.FieldAccount || slices.ContainsFunc(f.Columns, identifies)
}

// hasSamePlaces reports whether two fields have the same decimal places. An unknown field passes: it is
// reported elsewhere.
func hasSamePlaces(d *flow.Definition, f flow.Field, other string) bool {
	return d.Field(other) == nil || d.Field(other).Places == f.Places
}

// checkNumberSettings checks the decimal places, the unit and the minimum of a field.
func (c *checker) checkNumberSettings(f flow.Field) {
	c.checkLength(f.Unit, "计量单位", 10)
	counted := []procedure.FieldType{
		procedure.FieldNumber, procedure.FieldMoney, procedure.FieldChoices, procedure.FieldRows,
	}
	switch bound := c.d.Field(f.Within); {
	case f.Type != procedure.FieldNumber && (f.Places != 0 || f.Unit != ""):
		c.addFlaw("form.places", "仅数字字段可设置小数位数和计量单位")
	case f.Places < 0 || f.Places > flow.MaxPlaces:
		c.addFlaw("form.places", "小数最多 %d 位", flow.MaxPlaces)
	case f.Unit != strings.TrimSpace(f.Unit) || strings.IndexAny(f.Unit, "0123456789.") == 0:
		c.addFlaw("form.places", "计量单位不得以数字开头，首尾不得有空格")
	case !hasSamePlaces(c.d, f, f.Within):
		c.addFlaw("form.within", "本字段以%s为限，两者的小数位数须一致", c.d.DisplayName(f.Within))
	case f.Least == 0:
	case !slices.Contains(counted, f.Type):
		c.addFlaw("form.least", "仅数字、金额、多选和表格字段可设置下限")
	case f.Least < 0 || f.Least > f.Limit():
		c.addFlaw("form.least", "下限不得为负数，也不得大于上限 %s", f.FormatNumber(f.Limit()))
	case f.Type == procedure.FieldChoices && f.Least > int64(len(f.Choices)):
		c.addFlaw("form.least", "要求至少选择 %d 项，但仅有 %d 个选项", f.Least, len(f.Choices))
	case bound != nil && bound.Least < f.Least:
		c.addFlaw("form.least", "%s小于 %s 时，本字段无法通过校验。请为前者设置不低于该值的下限",
			c.d.DisplayName(f.Within), f.FormatNumber(f.Least))
	}
}

// checkColumns checks the columns of a table. Column names have their own namespace.
func (c *checker) checkColumns(f flow.Field) {
	if (f.Type == procedure.FieldRows) != (len(f.Columns) > 0) || len(f.Columns) > maxColumns {
		c.addFlaw("form.columns", "表格字段须有 1 至 %d 列，其他字段不得设置列", maxColumns)
		return
	}

	at, names := c.at, c.names
	c.names = nil
	for i, column := range f.Columns {
		c.at.Message = at.Message + "的「" + column.Title + "」列"
		plain := flow.Field{
			Name:      column.Name,
			Title:     column.Title,
			Type:      column.Type,
			Help:      column.Help,
			Optional:  column.Optional,
			Choices:   column.Choices,
			Most:      column.Most,
			Least:     column.Least,
			Places:    column.Places,
			Unit:      column.Unit,
			Happened:  column.Happened,
			Unique:    column.Unique,
			Invoice:   column.Invoice,
			Unprinted: column.Unprinted,
		}
		switch {
		case column.Unique && column.Type != procedure.FieldText:
			c.addFlaw("form.columns", "仅单行文字列可设为各行不得重复")
		case !slices.Contains(columnTypes, column.Type):
			c.addFlaw("form.columns", "列的类型仅限%s", phrase.Join(columnTypes, func(t procedure.FieldType) string {
				return flow.TypeWords[t]
			}))
		case !flow.EqualJSON(plain, column):
			c.addFlaw("form.columns",
				"列仅可设置名称、类型、说明、选项、上下限和是否必填；填写人、填写条件和查看范围请在表格字段上统一设置")
		case slices.ContainsFunc(f.Columns[:i], func(o flow.Field) bool { return o.Title == column.Title }):
			c.addFlaw("name.twice", "列名称重复")
		default:
			c.checkField(column)
		}
	}

	c.at, c.names = at, names
}

// checkPastDateSetting checks that Field.Happened is set only on a date that a user enters, and
// contradicts no other limit.
func (c *checker) checkPastDateSetting(f flow.Field) {
	switch bound := c.d.Field(f.Within); {
	case f.Happened == "":
	case f.Happened.Title() == "" || f.Type != procedure.FieldDate || f.Computed != nil || f.Ahead != nil:
		c.addFlaw("form.happened", "仅手工填写的日期字段可限定为已发生的日期，且不得同时设置提前时长")
	case f.Happened == flow.DuringStage && f.At == "":
		c.addFlaw("form.happened", "发起时填写的日期和表格中的日期，仅可限定为不晚于填写当天")
	case bound != nil && bound.At == f.At && bound.Ahead != nil:
		c.addFlaw("form.happened", "本字段不得早于%s，但该日期晚于填写当天，无法通过校验", c.d.DisplayName(f.Within))
	}
}

// endsFixedPeriod reports whether f is a date that is computed by adding a legally fixed period to another date.
func endsFixedPeriod(f flow.Field) bool {
	return f.Op() == flow.OpAfter && f.Computed.Period != nil && f.Computed.Period.Fixed
}

// checkInvoiceColumns allows one column for the number and one for the code, in a table of the filing. A later stage
// may be repeated, and its form then no longer has the invoices that were paid before.
func (c *checker) checkInvoiceColumns(f flow.Field) {
	declared := slicex.Filter(f.Columns, func(column flow.Field) bool { return column.Invoice != "" })
	isUnfit := func(column flow.Field) bool {
		return column.Type != procedure.FieldText || flow.InvoicePartTitles[column.Invoice] == ""
	}

	switch {
	case f.Invoice != "" || slices.ContainsFunc(declared, isUnfit):
		c.addFlaw("form.columns", "仅表格的单行文字列可设为发票号码或发票代码")
	case len(declared) == 0:
	case f.At != "":
		c.addFlaw("form.columns", "仅发起时填写的表格可设置发票号码列")
	case len(f.ColumnsWith(flow.InvoiceNumber)) != 1 || len(f.ColumnsWith(flow.InvoiceCode)) > 1:
		c.addFlaw("form.columns", "发票号码须设一列，发票代码最多设一列")
	}
}
