package flow

import (
	"slices"
	"strings"

	"gongzhi/internal/procedure"
)

// This file validates the settings of form fields that hold decimals, multiple choices, identity numbers or tables.

const (
	maxPlaces  = 4
	maxColumns = 12
)

// columnTypes are the types that a column of rows can have.
var columnTypes = []procedure.FieldType{
	procedure.FieldText, procedure.FieldPhone, procedure.FieldNumber, procedure.FieldMoney,
	procedure.FieldDate, procedure.FieldChoice, procedure.FieldYes, procedure.FieldID, procedure.FieldAccount,
}

// maxLimit returns the largest value that a definition may give to f.Most.
func (f Field) maxLimit() int64 { return fieldLimits[f.Type][1] * f.scale() }

func (f Field) hasChoices() bool {
	return f.Type == procedure.FieldChoice || f.Type == procedure.FieldChoices
}

// isIdentifying reports whether a field is an identity number or an account, or a table with these or with telephone
// numbers. It must be private.
func (f Field) isIdentifying() bool {
	identifies := func(column Field) bool { return column.isIdentifying() || column.Type == procedure.FieldPhone }
	return f.Type == procedure.FieldID || f.Type == procedure.FieldAccount || slices.ContainsFunc(f.Columns, identifies)
}

// hasSamePlaces reports whether two fields have the same decimal places. An unknown field passes: it is
// reported elsewhere.
func (d *Definition) hasSamePlaces(f Field, other string) bool {
	return d.Field(other) == nil || d.Field(other).Places == f.Places
}

// checkNumberSettings checks the decimal places, the unit and the minimum of a field.
func (c *checker) checkNumberSettings(f Field) {
	c.checkLength(f.Unit, "计量单位", 10)
	counted := []procedure.FieldType{
		procedure.FieldNumber, procedure.FieldMoney, procedure.FieldChoices, procedure.FieldRows,
	}
	switch bound := c.d.Field(f.Within); {
	case f.Type != procedure.FieldNumber && (f.Places != 0 || f.Unit != ""):
		c.addFlaw("form.places", "仅数字字段可设置小数位数和计量单位")
	case f.Places < 0 || f.Places > maxPlaces:
		c.addFlaw("form.places", "小数最多 %d 位", maxPlaces)
	case f.Unit != strings.TrimSpace(f.Unit) || strings.IndexAny(f.Unit, "0123456789.") == 0:
		c.addFlaw("form.places", "计量单位不得以数字开头，首尾不得有空格")
	case !c.d.hasSamePlaces(f, f.Within):
		c.addFlaw("form.within", "本字段以%s为限，两者的小数位数须一致", c.d.displayName(f.Within))
	case f.Least == 0:
	case !slices.Contains(counted, f.Type):
		c.addFlaw("form.least", "仅数字、金额、多选和表格字段可设置下限")
	case f.Least < 0 || f.Least > f.limit():
		c.addFlaw("form.least", "下限不得为负数，也不得大于上限 %s", f.formatNumber(f.limit()))
	case f.Type == procedure.FieldChoices && f.Least > int64(len(f.Choices)):
		c.addFlaw("form.least", "要求至少选择 %d 项，但仅有 %d 个选项", f.Least, len(f.Choices))
	case bound != nil && bound.Least < f.Least:
		c.addFlaw("form.least", "%s小于 %s 时，本字段无法通过校验。请为前者设置不低于该值的下限",
			c.d.displayName(f.Within), f.formatNumber(f.Least))
	}
}

// checkColumns checks the columns of a table. Column names have their own namespace.
func (c *checker) checkColumns(f Field) {
	if (f.Type == procedure.FieldRows) != (len(f.Columns) > 0) || len(f.Columns) > maxColumns {
		c.addFlaw("form.columns", "表格字段须有 1 至 %d 列，其他字段不得设置列", maxColumns)
		return
	}

	at, names := c.at, c.names
	c.names = nil
	for i, column := range f.Columns {
		c.at.Message = at.Message + "的「" + column.Title + "」列"
		plain := Field{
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
			c.addFlaw("form.columns", "列的类型仅限%s", joinWords(columnTypes, func(t procedure.FieldType) string {
				return typeWords[t]
			}))
		case !equalJSON(plain, column):
			c.addFlaw("form.columns",
				"列仅可设置名称、类型、说明、选项、上下限和是否必填；填写人、填写条件和查看范围请在表格字段上统一设置")
		case slices.ContainsFunc(f.Columns[:i], func(o Field) bool { return o.Title == column.Title }):
			c.addFlaw("name.twice", "列名称重复")
		default:
			c.checkField(column)
		}
	}

	c.at, c.names = at, names
}

func (f Field) describeType() string {
	var details []string
	if f.Places > 0 {
		details = append(details, procedure.NumberText(int64(f.Places), 0, "位小数"))
	}
	if f.Unit != "" {
		details = append(details, f.Unit)
	}
	if f.Happened != "" {
		details = append(details, f.Happened.Title())
	}
	if f.Lists != "" {
		details = append(details, "须包含指定人员")
	}
	if f.Unique {
		details = append(details, "各行不得重复")
	}

	if f.Invoice != "" {
		details = append(details, "按"+invoicePartTitles[f.Invoice]+"查重")
	}
	if f.Unprinted {
		details = append(details, "不在文书中打印")
	}
	if f.Least > 0 {
		details = append(details, "下限 "+f.formatNumber(f.Least))
	}

	return typeWords[f.Type] + textIf(len(details) > 0, "（"+strings.Join(details, "，")+"）")
}

func (f Field) describeChoices() string {
	return joinWords(f.Choices, func(c Choice) string { return c.Title + textIf(c.Group != "", "（"+c.Group+"）") })
}

// addColumnStatements adds to all a description of each column of the table f and of their order, for
// comparing two versions.
func (f Field) addColumnStatements(all *statements) {
	key, what := "field "+f.Name, "字段「"+f.Title+"」"
	all.add(key+"/columns", what+"的列设置", joinWords(f.Columns, func(c Field) string { return c.Title }))
	for _, c := range f.Columns {
		all.add(
			key+"/!"+c.Name,
			what+"的「"+c.Title+"」列",
			c.Title,
			c.describeType(),
			c.describeChoices(),
			textIf(c.Optional, "选填"),
			c.Help,
			textIf(c.Most > 0, "上限 "+c.formatNumber(c.Most)),
		)
	}
}
