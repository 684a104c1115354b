package admissions

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"gongzhi/internal/access"
	"gongzhi/internal/admissions/burden"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/internal/spreadsheet"
	"gongzhi/server/rest"
)

// exportLedger returns the ledger as a workbook, with the figures of the page and the cases behind its total.
func (s *Service) exportLedger(ctx context.Context, in *BurdenQuery) (*rest.Stream, error) {
	view, counted, err := s.buildLedger(ctx, *in, "")
	if err != nil {
		return nil, err
	}

	units := access.From(ctx).Units()
	title := fmt.Sprintf("%d 年减负台账", view.Year)
	sheets := []spreadsheet.Worksheet{
		communitySheet(view),
		departmentSheet(view),
		caseSheet(describeCases(counted.entries, units)),
		noteSheet(title, view),
		assignerSheet(view.Refusals),
		refusalSheet(counted.refusals, units),
	}

	numbers := slices.Concat(
		slicex.Map(counted.entries, func(e burden.Entry) string { return e.Number }),
		slicex.Map(counted.refusals, func(r *burden.Refusal) string { return r.Number }),
	)
	record.NoteExport(ctx, record.AuditEntry{What: "导出减负台账", Name: title}, numbers)

	return rest.Workbook(ctx, title, sheets, "开始日期", "结束日期", "布置日期", "拒绝日期")
}

// withHeads returns the leading headings followed by those of the figures.
func withHeads(leading ...any) []any {
	return append(leading, "准入（件）", "往年结转（件）", "执行中（件）", "未准入（件）", "工作量（人·天）", "承诺经费（元）",
		"已拨付（元）", "已确认（元）", "查实加码（次）")
}

// withCells returns the leading cells followed by the figures, in the order of withHeads.
func withCells(f burden.Figures, leading ...any) []any {
	yuan := func(fen int64) float64 { return float64(fen) / 100 }
	return append(leading, f.Admitted, f.Carried, f.Running, f.Refused, f.PersonDays, yuan(f.PromisedFen),
		yuan(f.PaidFen), yuan(f.ConfirmedFen), f.Upheld)
}

// withWidths returns the leading widths followed by those of the figures, up to the last amount.
func withWidths(leading ...float64) []float64 {
	return append(leading, 9, 9, 9, 9, 11, 14, 14, 14)
}

func communitySheet(view BurdenView) spreadsheet.Worksheet {
	sheet := spreadsheet.Worksheet{Name: "按社区", Heads: withHeads("街道", "社区"), Texts: withWidths(20, 18)}
	for _, row := range view.Communities {
		sheet.Rows = append(sheet.Rows, withCells(row.Figures, row.Street, row.Name))
	}
	sheet.Rows = append(sheet.Rows, withCells(view.Total, "", "合计"))
	return sheet
}

func departmentSheet(view BurdenView) spreadsheet.Worksheet {
	sheet := spreadsheet.Worksheet{Name: "按部门", Heads: withHeads("部门"), Texts: withWidths(24)}
	for _, row := range view.Departments {
		sheet.Rows = append(sheet.Rows, withCells(row.Figures, row.Name))
	}
	sheet.Rows = append(sheet.Rows, withCells(view.Total, "合计"))
	return sheet
}

func caseSheet(list []BurdenCase) spreadsheet.Worksheet {
	sheet := spreadsheet.Worksheet{
		Name:  "事项明细",
		Heads: withHeads("编号", "事项", "部门", "状态", "开始日期", "结束日期"),
		Texts: withWidths(18, 30, 18, 12, 12, 12),
	}
	for _, c := range list {
		cells := withCells(c.Figures, c.Number, c.Title, c.Department, c.StateName, c.Start, c.End)
		sheet.Rows = append(sheet.Rows, cells)
	}
	return sheet
}

func noteSheet(title string, view BurdenView) spreadsheet.Worksheet {
	sheet := spreadsheet.Worksheet{
		Name:  "说明",
		Heads: []any{title},
		Texts: []float64{110},
		Rows:  [][]any{{"统计范围：" + view.Coverage}, {"统计日期：" + view.Today}},
	}
	if len(view.Unreadable) > 0 {
		sheet.Rows = append(sheet.Rows, []any{"以下办件的数据无法读取，未计入：" + strings.Join(view.Unreadable, "、")})
	}
	for _, note := range view.Notes {
		sheet.Rows = append(sheet.Rows, []any{note})
	}
	return sheet
}
