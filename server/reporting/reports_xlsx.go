package reporting

import (
	"context"
	"fmt"

	"gongzhi/internal/domain/table"
	"gongzhi/internal/record"
	"gongzhi/server/rest"
)

type reportExportInput struct {
	ReportQuery
	rest.WorkbookQuery
}

// performanceXLSX exports the report, with the same figures as the page.
func (s *Service) performanceXLSX(ctx context.Context, in *reportExportInput) (*rest.Stream, error) {
	v, err := s.buildReport(ctx, &in.ReportQuery)
	if err != nil {
		return nil, err
	}
	title := "效能报表 " + v.From + " 至 " + v.To
	content, err := table.Workbook(title, reportSheets(v), in.DateColumns("登记日期")...)
	return rest.File(title+".xlsx", rest.XLSX, content), err
}

// figureHeads are the columns of Figures.
var figureHeads = []any{
	"办理（次）", "中位数（工作日）", "九成在几个工作日以内", "最长（工作日）", "有期限（次）", "超期（次）",
	"超期占比（%，舍去小数）", "其中逾期未反馈（次）", "退回（次）", "退回率（%，舍去小数）", "黄牌（次）",
	"红牌（次）", "事后补录（次）",
}

// cells returns the figures as spreadsheet cells in the order of figureHeads, or a single 0 if no task was counted.
func (f Figures) cells() []any {
	if f.Count+f.Silent == 0 {
		return []any{0} // without tasks there are no statistics
	}
	if f.Count == 0 { // without answers there are no durations, and no share of returns
		return []any{0, "", "", "", f.Dated, f.Late, f.LatePercent, f.Silent, 0, "", f.Yellow, f.Red, 0}
	}
	return []any{
		f.Count, f.Median, f.P90, f.Longest, f.Dated, f.Late, f.LatePercent, f.Silent, f.Returned, f.ReturnedPercent,
		f.Yellow, f.Red, f.Backfilled,
	}
}

// reportNotes say how the figures are to be read. The page says the same.
var reportNotes = []string{
	"时长按工作日计：收到当日不计，办结当日计入，当日办结为 0；暂停计时的工作日不计。",
	"办理次数仅统计期内已答复的待办：每个单位每办理一次计一次，同一办件可计多次；转办的计入最后办理的单位。",
	"超期后未答复即结束或转出的待办记为逾期未反馈，计入有期限和超期的次数，不计入办理次数和时长。",
	"「中位数」和「九成在几个工作日以内」均取实际用时，分别表示至少 50%、90% 的办理未超过该用时。次数较少时仅反映个别情况。",
	"超期占比以有期限的次数为分母，退回率以办理次数为分母，百分数舍去小数。黄牌、红牌按每次办理中的最高等级计。",
	"期限过后才登记、所填实际办理日期在期限内的，记为事后补录，计入有期限的次数，既不计为超期，也不计为按期。",
	"单位按编制次序排列，不排名；报表不含个人的统计数据。",
}

// reportSheets returns the sheets of a report. The notes come last, because a workbook opens on its first sheet.
func reportSheets(view PerformanceView) []table.Sheet {
	var unanswered string
	if view.Figures.Silent > 0 {
		unanswered = fmt.Sprintf("逾期未反馈 %d 次，", view.Figures.Silent)
	}
	about := table.Sheet{
		Name:  "说明",
		Heads: []any{"效能报表"},
		Texts: []float64{110},
		Rows: [][]any{
			{"期间：" + view.From + " 至 " + view.To},
			{fmt.Sprintf("办理 %d 次，%s涉及 %d 件办件", view.Figures.Count, unanswered, view.Cases)},
		},
	}

	if view.Name != "" {
		about.Rows = append(about.Rows, []any{"单位：" + view.Name + "（含下级）"})
	}
	about.Rows = append(about.Rows, []any{"统计范围：" + view.Scope})
	for _, note := range reportNotes {
		about.Rows = append(about.Rows, []any{note})
	}

	stages := table.Sheet{
		Name:  "环节",
		Texts: []float64{13, 15, 22, 13},
		Heads: append([]any{"事项", "环节", "单位", "法定或规定期限"}, figureHeads...),
	}

	for _, k := range view.Kinds {
		for _, stage := range k.Stages {
			stages.Rows = append(stages.Rows,
				append([]any{k.Name, stage.Title, "合计", stage.Limit}, stage.Figures.cells()...))
			for _, u := range stage.Units {
				stages.Rows = append(stages.Rows,
					append([]any{k.Name, stage.Title, u.nameWithStreet(), stage.Limit}, u.Figures.cells()...))
			}
		}
	}

	months := table.Sheet{
		Name:  "按月",
		Texts: []float64{12},
		Heads: append([]any{"月份", "涉及办件（件）"}, figureHeads...),
	}

	for _, m := range view.Months {
		months.Rows = append(months.Rows, append([]any{m.Month, m.Cases}, m.Figures.cells()...))
	}
	units := table.Sheet{
		Name:  "单位",
		Texts: []float64{28},
		Heads: append([]any{"单位", "此刻超期未办（件）"}, figureHeads...),
	}

	for _, u := range view.Units {
		units.Rows = append(units.Rows, append([]any{u.nameWithStreet(), u.OverdueNow}, u.Figures.cells()...))
	}
	waits := table.Sheet{
		Name:  "等待外部",
		Texts: []float64{28},
		Heads: []any{"等谁", "次数", "合计（工作日）", "中位数（工作日）", "九成在几个工作日以内", "最长（工作日）"},
	}

	for _, w := range view.Waits {
		waits.Rows = append(waits.Rows, []any{w.AwaitedParty, w.Count, w.Days, w.Median, w.P90, w.Longest})
	}
	altered := table.Sheet{Name: "事后改动", Texts: []float64{28}, Heads: []any{"期内的改动", "办件（件）"}}
	for _, a := range view.Altered {
		altered.Rows = append(altered.Rows, []any{record.Alteration(a.How).ExportTitle(), a.Cases})
	}

	return []table.Sheet{stages, months, units, waits, altered, about, warnedPaymentsSheet(view.WarnedPayments)}
}

func (u UnitFigures) nameWithStreet() string {
	if u.Above == "" {
		return u.Name
	}
	return u.Above + " " + u.Name
}
