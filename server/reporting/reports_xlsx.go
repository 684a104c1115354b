package reporting

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/internal/spreadsheet"
	"gongzhi/server/rest"
)

type reportExportInput struct {
	ReportQuery
}

// performanceXLSX exports the report, with the same figures as the page.
func (s *Service) performanceXLSX(ctx context.Context, in *reportExportInput) (*rest.Stream, error) {
	v, err := s.buildReport(ctx, &in.ReportQuery)
	if err != nil {
		return nil, err
	}
	title := "效能报表 " + v.From + " 至 " + v.To
	record.NoteExport(ctx, record.AuditEntry{What: "导出效能报表", Name: title}, nil)
	return rest.Workbook(ctx, title, reportSheets(v), "登记日期")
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

// remark returns the cell that follows the figures. If tasks are overdue now, it says that the figures leave them out.
func (f Figures) remark(overdueNow int) []any {
	if overdueNow == 0 || f.Count+f.Silent == 0 {
		return nil
	}
	return []any{"不含超期未办待办"}
}

// describeOverdue returns a sentence that says how many open tasks are overdue, and which units hold them.
func describeOverdue(view PerformanceView, total int) string {
	if total == 0 {
		return "此刻没有超期未办的待办。"
	}
	holders := slicex.FilterMap(view.Units, func(u UnitFigures) (string, bool) {
		return fmt.Sprintf("%s %d 项", u.nameWithStreet(), u.OverdueNow), u.OverdueNow > 0
	})
	if len(holders) > maxNamedUnits {
		return fmt.Sprintf("此刻有 %d 项待办超期未办（不限期间和事项），涉及 %d 个单位，见「单位」表。", total, len(holders))
	}
	return fmt.Sprintf("此刻有 %d 项待办超期未办（不限期间和事项）：%s。", total, strings.Join(holders, "，"))
}

// maxNamedUnits is how many units a sentence names, so that its cell can be read.
const maxNamedUnits = 10

// reportNotes say how the figures are to be read. The page says the same.
var reportNotes = []string{
	"时长按工作日计：收到当日不计，办结当日计入，当日办结为 0；暂停计时的工作日不计。",
	"办理次数仅统计期内已答复的待办：每个单位每办理一次计一次，同一办件可计多次；转办的计入最后办理的单位。",
	"超期后未答复即结束或转出的待办记为逾期未反馈，计入有期限和超期的次数，不计入办理次数和时长。",
	"时长从待办送达算到答复。每月的执行进展等待办提前送达，其时长包含等待到期的时间，不代表办理快慢。",
	"「退回」统计要求补正或使办件回到前面环节的答复。社区答复「费未到」后办件回到拨付环节，也计在此列，但不是社区退回了工作。",
	"「中位数」和「九成在几个工作日以内」均取实际时长，分别表示至少 50%、90% 的办理未超过该时长。次数较少时仅反映个别情况。",
	"超期次数和超期占比只统计期内已结束的待办，不含此刻超期未办的待办。",
	"超期占比以有期限的次数为分母，退回率以办理次数为分母，百分数舍去小数。黄牌、红牌按每次办理中的最高等级计。",
	"期限过后才登记、所填实际办理日期在期限内的，记为事后补录，计入有期限的次数，既不计为超期，也不计为按期。",
	"单位按编制次序排列，不排名；报表不含个人的统计数据。",
}

// reportSheets returns the sheets of a report. The notes come last, because a workbook opens on its first sheet.
func reportSheets(view PerformanceView) []spreadsheet.Worksheet {
	overdue := make(map[string]int, len(view.Units))
	for _, u := range view.Units {
		overdue[u.Unit] = u.OverdueNow
	}
	total := sum(overdue)

	var unanswered string
	if view.Figures.Silent > 0 {
		unanswered = fmt.Sprintf("逾期未反馈 %d 次，", view.Figures.Silent)
	}
	about := spreadsheet.Worksheet{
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
	about.Rows = append(about.Rows, []any{"统计范围：" + view.Scope}, []any{describeOverdue(view, total)})
	for _, note := range reportNotes {
		about.Rows = append(about.Rows, []any{note})
	}

	stages := spreadsheet.Worksheet{
		Name:  "环节",
		Texts: []float64{12, 13, 18, 11},
		Heads: slices.Concat([]any{"事项", "环节", "单位", "法定或规定期限"}, figureHeads, []any{"备注"}),
	}

	for _, k := range view.Kinds {
		for _, stage := range k.Stages {
			names := []any{k.Name, stage.Title, "合计", stage.Limit}
			stages.Rows = append(stages.Rows, slices.Concat(names, stage.Figures.cells(), stage.Figures.remark(total)))
			for _, u := range stage.Units {
				names := []any{k.Name, stage.Title, u.nameWithStreet(), stage.Limit}
				row := slices.Concat(names, u.Figures.cells(), u.Figures.remark(overdue[u.Unit]))
				stages.Rows = append(stages.Rows, row)
			}
		}
	}

	months := spreadsheet.Worksheet{
		Name:  "按月",
		Texts: []float64{12},
		Heads: slices.Concat([]any{"月份", "涉及办件（件）"}, figureHeads, []any{"备注"}),
	}

	for _, m := range view.Months {
		row := slices.Concat([]any{m.Month, m.Cases}, m.Figures.cells(), m.Figures.remark(total))
		months.Rows = append(months.Rows, row)
	}
	units := spreadsheet.Worksheet{
		Name:  "单位",
		Texts: []float64{28},
		Heads: append([]any{"单位", "此刻超期未办（件）"}, figureHeads...),
	}

	for _, u := range view.Units {
		units.Rows = append(units.Rows, append([]any{u.nameWithStreet(), u.OverdueNow}, u.Figures.cells()...))
	}
	waits := spreadsheet.Worksheet{
		Name:  "等待外部",
		Texts: []float64{28},
		Heads: []any{"等谁", "次数", "合计（工作日）", "中位数（工作日）", "九成在几个工作日以内", "最长（工作日）"},
	}

	for _, w := range view.Waits {
		waits.Rows = append(waits.Rows, []any{w.AwaitedParty, w.Count, w.Days, w.Median, w.P90, w.Longest})
	}
	altered := spreadsheet.Worksheet{Name: "事后改动", Texts: []float64{28}, Heads: []any{"期内的改动", "办件（件）"}}
	for _, a := range view.Altered {
		altered.Rows = append(altered.Rows, []any{record.Alteration(a.How).ExportTitle(), a.Cases})
	}

	return []spreadsheet.Worksheet{
		stages,
		months,
		units,
		waits,
		altered,
		about,
		warnedPaymentsSheet(view.WarnedPayments),
	}
}

func (u UnitFigures) nameWithStreet() string {
	if u.Above == "" {
		return u.Name
	}
	return u.Above + " " + u.Name
}
