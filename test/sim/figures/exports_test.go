package figures_test

import (
	"maps"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// This file reads the numbers of the exports.

// exportedAlterations are the codes of the alterations by their names in the export, which differ from the page's.
var exportedAlterations = map[string]string{
	"有过更正":      "corrected",
	"补填过实际办理日期": "earlier_day",
	"超期以后改过期限":  "deadline_moved",
	"付款有疑点":     "warned_payment",
	"自己推后过期限":   "own_deadline",
	"有不合规情形":    "irregular",
	"事后补录":      "backfilled",
}

// readCaseExports counts the rows of the exports to which the overview's totals and its table of streets lead.
func readCaseExports(t *testing.T, r recount, counted numbers, _ shownPage) (want, got numbers) {
	filters := map[string]string{"total": "held_by=own"}
	if r.seesDistrict {
		filters["departments"] = "held_by=departments"
		for _, street := range r.w.Streets {
			filters["streets["+street.Code+"]"] = "held_by=own&area=" + street.Code
		}
	}

	want, got = numbers{}, numbers{}
	for row, filter := range filters {
		for _, focus := range []string{"late", "stuck", "soon"} {
			want[row+"."+focus] = counted[row+"."+focus]
			got[row+"."+focus] = len(r.Get("/cases.xlsx?focus=" + focus + "&" + filter).Sheets()["办件"])
		}
	}
	return want, got
}

// readBoardExport counts the exported tasks by case, day, state and card.
func readBoardExport(t *testing.T, r recount, _ numbers, _ shownPage) (want, got numbers) {
	want, got = numbers{}, numbers{}
	rowOf := func(cells ...string) string { return "rows[" + strings.Join(cells, " ") + "]" }
	for c, task := range r.overseenTasks {
		state := "未到期"
		card := map[string]string{"yellow": "黄牌", "red": "红牌"}[task.card]
		switch r.columnOf(c, task) {
		case "paused":
			state, card = "已挂起", ""
		case "undated":
			state = "没有期限"
		case "overdue":
			state = "已超期"
		}
		want.addIf(task.isOpen(), rowOf(c.number, task.day, state, card))
	}

	for _, row := range r.Get("/board/deadlines.xlsx").Sheets()["待办"] {
		got[rowOf(row["编号"], row["期限"], row["情况"], row["牌"])]++
	}
	return want, got
}

// listReportColumns returns the field of the page that each numeric column of the report's export repeats.
func listReportColumns() map[string]string {
	return map[string]string{
		"办理（次）":        "figures.count",
		"中位数（工作日）":     "figures.median",
		"九成在几个工作日以内":   "figures.p90",
		"最长（工作日）":      "figures.longest",
		"有期限（次）":       "figures.dated",
		"超期（次）":        "figures.late",
		"超期占比（%，舍去小数）": "figures.late_percent",
		"其中逾期未反馈（次）":   "figures.silent",
		"退回（次）":        "figures.returned",
		"退回率（%，舍去小数）":  "figures.returned_percent",
		"黄牌（次）":        "figures.yellow",
		"红牌（次）":        "figures.red",
		"事后补录（次）":      "figures.backfilled",
		"涉及办件（件）":      "cases",
		"办件（件）":        "cases",
		"此刻超期未办（件）":    "overdue_now",
		"次数":           "count",
		"合计（工作日）":      "days",
	}
}

// readReportExport returns the exported numbers under the paths that they have on the page.
func readReportExport(t *testing.T, r recount, counted numbers, shown shownPage) (want, got numbers) {
	got = numbers{}
	columns := listReportColumns()
	for sheet, rows := range r.Get("/reports/performance.xlsx?" + r.periodQuery()).Sheets() {
		for _, row := range rows {
			for heading, cell := range row {
				value, err := strconv.Atoi(cell)
				if err != nil {
					continue
				}
				field := columns[heading]
				require.NotEmpty(t, field, "the column %s of %s is not recounted", heading, sheet)
				if sheet == "等待外部" {
					field = strings.TrimPrefix(field, "figures.")
				}
				got[shown.findExportedRow(sheet, row)+"."+field] += value
			}
		}
	}

	want = maps.Clone(counted)
	maps.DeleteFunc(want, func(path string, _ int) bool { // no sheet has the totals of the report or of a procedure
		field := strings.TrimPrefix(fieldOf(path), "kinds.")
		return field == "cases" || strings.HasPrefix(field, "figures.")
	})
	return want, got
}

// findExportedRow returns the path of the page's row that has the same names as a row of a sheet.
func (s shownPage) findExportedRow(sheet string, row map[string]string) string {
	switch sheet {
	case "环节":
		stage := s.findRow(s.findRow("kinds", row["事项"])+".stages", row["环节"])
		if row["单位"] == "合计" {
			return stage
		}
		return s.findRow(stage+".units", row["单位"])
	case "按月":
		return s.findRow("months", row["月份"])
	case "单位":
		return s.findRow("units", row["单位"])
	case "等待外部":
		return s.findRow("waits", row["等谁"])
	case "事后改动":
		return "altered[" + exportedAlterations[row["期内的改动"]] + "]"
	}
	return sheet
}

func (s shownPage) findRow(list, name string) string {
	for path, shown := range s.names {
		rest, isInList := strings.CutPrefix(path, list+"[")
		if isInList && shown == name && !strings.Contains(rest, "].") {
			return path
		}
	}
	return list + "[" + name + "]"
}
