package caseforms

import (
	"cmp"
	"slices"
	"strings"

	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/slicex"
)

// This file fills the parts of the printed approval form (审批表) that show a case's result and the changes to its
// form.

type resultTable struct {
	Title string      `doc:"表题" help:"表格标题，可为空"`
	Heads []resultRow `doc:"表头" help:"各列名称，仅一行"`
	Rows  []resultRow `doc:"各行" help:"表的各行"`
}

// resultRow is a row of a result table. The single cells serve templates with a fixed number of columns.
type resultRow struct {
	Cells  []string `doc:"各列" help:"本行的各单元格；标注“分列”时，每个单元格打印为一列"`
	First  string   `doc:"第一列" help:"第一列的内容"`
	Second string   `doc:"第二列" help:"第二列的内容"`
	Third  string   `doc:"第三列" help:"第三列的内容"`
	Fourth string   `doc:"第四列" help:"第四列的内容"`
}

type changeRow struct {
	Version int      `doc:"版次" help:"更改后的版次"`
	By      string   `doc:"修改人" help:"更改人"`
	At      string   `doc:"时间" help:"更改的时间"`
	Why     string   `doc:"原因" help:"更改时填写的意见或理由"`
	Changes []change `doc:"改动" help:"已更改的字段"`
}

type change struct {
	Title  string `doc:"名称" help:"字段名称"`
	Before string `doc:"原来" help:"更改前的内容"`
	After  string `doc:"改为" help:"更改后的内容"`
}

// addResult sets the result, its tables and its warnings from the brief of the whole case.
func (a *approval) addResult(b hook.Brief) {
	a.Result = strings.TrimSpace(b.Headline + "\n" + b.Note)
	for _, t := range b.Tables {
		heads := slicex.Map(t.Columns, func(c hook.BriefColumn) string { return c.Title })
		if t.BarHead != "" { // paper has no bars, so their threshold stands with the figures
			heads[len(heads)-1] += "（" + t.BarHead + "）"
		}
		table := resultTable{Title: t.Title, Heads: []resultRow{newResultRow(heads...)}}
		table.Rows = slicex.Map(t.Rows, func(row hook.BriefRow) resultRow { return newResultRow(row.Cells...) })
		a.Tables = append(a.Tables, table)
	}
	for _, f := range b.Findings {
		if f.Level == procedure.Warn {
			a.Findings = append(a.Findings, f.Message)
		}
	}
}

func newResultRow(cells ...string) resultRow {
	four := slices.Concat(cells, make([]string, 4))
	return resultRow{Cells: cells, First: four[0], Second: four[1], Third: four[2], Fourth: four[3]}
}

// listChangeRows converts the changes of a form, which are newest first, to the rows of the approval
// form, oldest first.
func listChangeRows(changes []cases.FormChange) (all []changeRow) {
	for _, c := range slices.Backward(changes) {
		values := slicex.Map(c.Values, func(v procedure.ChangedValue) change {
			return change{Title: v.Title, Before: cmp.Or(v.Was, "—"), After: v.Now}
		})
		all = append(all, changeRow{Version: c.Version, By: c.By, At: formatMoment(c.At), Why: c.Why, Changes: values})
	}
	return all
}
