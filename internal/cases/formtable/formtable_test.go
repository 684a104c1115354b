package formtable

import (
	"testing"

	"github.com/stretchr/testify/require"
)

const sampleSchema = `{"properties": {
	"sum": {"title": "金额"}, "area": {"title": "面积", "places": 2, "unit": "平方米"},
	"account": {"title": "账号"}, "day": {"title": "日期", "format": "date"}, "version": {"title": "版本"},
	"way": {"title": "方式", "oneOf": [{"const": "cash", "title": "现金"}]}, "where": {"title": "社区"},
	"agency": {"title": "代理", "properties": {"fee": {"title": "费用"}}}, "unused": {"title": "备注"},
	"lines": {"title": "明细", "items": {"properties": {"name": {"title": "名称"}, "price": {"title": "单价"}}}}}}`

const sampleUI = `{"sections": [{"fields": ["sum", "area", "account", "day", "way", "where"]}],
	"widgets": {"sum": "money", "agency.fee": "money", "lines.price": "money", "version": "hidden",
		"where": "units:community"}}`

func TestFormsBecomeTypedCells(t *testing.T) {
	t.Parallel()
	table := New(func(code string) string { return code + "社区" })
	add := func(schema, values string, hidden ...string) {
		form := Form{Schema: []byte(schema), UI: []byte(sampleUI)}
		form.Values, form.Hidden = []byte(values), hidden
		require.NoError(t, table.Add(form))
	}
	add(sampleSchema, `{"sum": 123456, "area": 8650, "account": "0622020200112233445", "day": "2027-01-05",
		"way": "cash", "where": ["甲", "乙"], "version": 2, "agency": {"fee": 0},
		"lines": [{"name": "纸", "price": 150}, {"name": "笔"}]}`)
	add(`{"properties": {"sum": {"title": "旧名"}, "old": {"title": "旧字段"}}}`, `{"sum": 1, "old": true}`, "account")

	columns := table.Columns()
	var titles []string
	for _, column := range columns {
		titles = append(titles, column.Title)
		require.Equal(t, column.Title == "日期", column.IsDay)
	}
	require.Equal(t, []string{
		"金额（元）", "面积（平方米）", "账号", "日期", "方式", "社区", "代理 · 费用（元）", "明细", "备注", "旧字段",
	}, titles)
	require.Equal(t, []any{
		1234.56, 86.5, "0622020200112233445", "2027-01-05", "现金", "甲社区、乙社区", 0.0,
		"名称：纸；单价：1.50 元\n名称：笔", nil, nil,
	}, table.Row(0))
	require.Equal(t, []any{0.01, nil, HiddenCell, nil, nil, nil, nil, nil, nil, "是"}, table.Row(1))
}

func TestAFieldThatChangesItsUnitOrTypeGetsAnotherColumn(t *testing.T) {
	t.Parallel()
	table := New(nil)
	for _, form := range []struct{ field, ui, value string }{
		{field: `"type": "integer", "unit": "天"`, value: "2"},
		{field: `"type": "integer", "unit": "小时"`, value: "16"},
		{field: `"type": "integer", "unit": "天", "places": 1`, value: "15"},
		{field: `"type": "integer"`, ui: `{"widgets": {"n": "money"}}`, value: "350"},
		{field: `"type": "string", "format": "date"`, value: `"2027-01-05"`},
		{field: `"type": "string"`, value: `"半天"`},
	} {
		schema := `{"properties": {"n": {"title": "投入", ` + form.field + `}}}`
		values := `{"n": ` + form.value + `}`
		require.NoError(t, table.Add(Form{Schema: []byte(schema), UI: []byte(form.ui), Values: []byte(values)}))
	}

	require.Len(t, table.Columns(), 5)
	require.Equal(t, "投入（小时）", table.Columns()[1].Title)
	require.Equal(t, []any{nil, 16.0, nil, nil, nil}, table.Row(1))
	require.Equal(t, []any{1.5, nil, nil, nil, nil}, table.Row(2))
}
