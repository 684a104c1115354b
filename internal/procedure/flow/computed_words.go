package flow

import (
	"cmp"
	"slices"
	"strings"

	"gongzhi/internal/procedure/flow/internal/phrase"
	"gongzhi/internal/slicex"
)

// Title returns the Chinese word for an operation, which a file may use in place of its code.
func (o Op) Title() string {
	return map[Op]string{
		OpSum:        "合计",
		OpCount:      "行数",
		OpDifference: "相减",
		OpProduct:    "相乘",
		OpQuotient:   "相除",
		OpAge:        "周岁",
		OpAfter:      "之后",
		OpDays:       "天数",
		OpBands:      "分档",
		OpCases:      "件数",
	}[o]
}

// describeComputed says how a field is computed, or returns "" if a user fills it in.
func (d *Definition) describeComputed(field Field) string {
	c := field.Computed
	if c == nil {
		return ""
	}

	of := func(i int) string {
		if i >= len(c.Of) {
			return "「？」"
		}
		return d.FieldDisplayName(c.Of[i])
	}

	const rounding = "，尾数舍去，不进位"
	capped := phrase.If(field.IsCapped(), "，封顶值为 "+field.FormatValue(c.AtMost))
	switch c.Op {
	case OpSum:
		if column := d.SummedColumn(c); column != nil {
			return of(0) + "中各行「" + column.Title + "」的合计"
		}
		return strings.ReplaceAll(phrase.Join(c.Of, d.FieldDisplayName), "」、「", "」加「") + capped
	case OpCount:
		if d.countsChoices(field) {
			return of(0) + "的已选项数"
		}
		return of(0) + "的行数"
	case OpDays:
		return "从" + of(0) + "到" + of(1) + "的天数，含起止当日及休息日"
	case OpDifference:
		return of(0) + "减" + of(1) + "，差为负数时按 0 计算" + capped
	case OpProduct:
		return of(0) + "乘以" + of(1) + phrase.If(d.MayRound(field), rounding) + capped
	case OpQuotient:
		return of(0) + "除以" + of(1) + rounding + capped
	case OpAge:
		return "按" + of(0) + "计算至发起当天的周岁" + phrase.If(d.IsUpdatable(field.Name), "，更新时计算至更新当日")
	case OpAfter:
		return of(0) + "之后满 " + cmp.Or(c.Period, &Period{}).Length().String() + "的日期"
	case OpCases:
		words := "同一" + of(0) + phrase.If(d.isListedInTable(c.Of), "（含表中同户人员）") +
			"在全区的其他在办及已通过办件" + phrase.If(d.RecordsPayment(), "（已付款的，不论结果均计入）")
		if len(c.Of) > 1 {
			words += "，仅统计" + phrase.Join(c.Of[1:], d.FieldDisplayName) + "相同的"
		}
		if c.Period != nil {
			words += "，仅统计 " + c.Period.Length().String() + "内发起的"
		}
		return words + phrase.If(c.SameYear, "，仅统计同一自然年度发起的") + "；不含已撤回和未通过的办件"
	}

	var bands []string
	for _, b := range c.Bands {
		lead := cmp.Or(phrase.If(len(b.When) > 0, d.DescribeTests(b.When)+"的"),
			phrase.If(len(c.Bands) > 1, "其他"), "固定为")
		bands = append(bands, lead+" "+field.FormatValue(b.Value))
	}

	return strings.Join(bands, "；否则，")
}

// SummedColumn returns the table column that c adds up, or nil.
func (d *Definition) SummedColumn(c *Computed) *Field {
	if len(c.Of) != 1 || d.Field(c.Of[0]) == nil {
		return nil
	}
	return d.Field(c.Of[0]).Column(c.Column)
}

// MayRound reports whether computing f can drop a remainder: it is a quotient, or a product with fewer places
// than its factors.
func (d *Definition) MayRound(f Field) bool {
	places := slicex.Sum(f.Sources(), func(name string) int { return cmp.Or(d.Field(name), &Field{}).decimals() })
	return f.Op() == OpQuotient || (f.Op() == OpProduct && places > f.decimals())
}

// addComputedHints sets the layout hints "computed" (each computed field's description) and "counts" (countsCases), if
// a field is computed.
func (d *Definition) addComputedHints(hints map[string]any) {
	how := slicex.Index(d.computedFields(), func(name string) (string, string) {
		return name, d.describeComputed(*d.Field(name))
	})
	if len(how) > 0 {
		hints["computed"], hints["counts"] = how, d.countsCases()
	}
}

// isListedInTable reports whether a table lists the person whose identity number is the first of a count's sources.
func (d *Definition) isListedInTable(sources []string) bool {
	return len(sources) > 0 && slices.ContainsFunc(d.Form, func(table Field) bool { return table.Lists == sources[0] })
}
