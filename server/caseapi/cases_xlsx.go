package caseapi

import (
	"cmp"
	"context"
	"fmt"
	"strings"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/cases/caselist"
	"gongzhi/internal/cases/damage"
	"gongzhi/internal/cases/listexport"
	"gongzhi/internal/payments/money"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/internal/spreadsheet"
	"gongzhi/rules"
	"gongzhi/server/rest"
)

type casesExportInput struct {
	CaseQuery
	Fields bool `query:"fields" doc:"whether to append the form's fields that the caller may read; only with kind. Such an export is written to the audit log"`
}

// warningColumn is the index of the column 提示 in the sheet of cases.
const warningColumn = 8

// casesXLSX returns the filtered case list as an Excel workbook. It refuses if more than listexport.MaxExported cases
// match.
func (s *Service) casesXLSX(ctx context.Context, in *casesExportInput) (*rest.Stream, error) {
	filter, err := s.caseFilter(ctx, in.CaseQuery)
	if err != nil {
		return nil, err
	}

	list, err := listexport.ReadAllForExport(func(after string, limit int) (record.Page[record.Case], error) {
		filter.After, filter.Limit = after, limit
		return s.Reader.Cases(ctx, access.From(ctx).Scope, filter)
	}, func(c record.Case) string { return c.Number })
	if err != nil {
		return nil, err
	}

	rows, err := s.caseList().Rows(ctx, list)
	if err != nil {
		return nil, err
	}
	if err := s.caseList().AddPaymentWarnings(ctx, rows); err != nil {
		return nil, err
	}
	if err := s.addAmounts(ctx, rows); err != nil {
		return nil, err
	}
	if filter.HeldBy != "" {
		if err := s.caseList().AddOwnSteps(ctx, rows, filter); err != nil {
			return nil, err
		}
	}

	units := access.From(ctx).Units()
	kinds := slicex.Index(s.Cases.Catalog(), func(p procedure.Procedure) (procedure.Kind, procedure.Procedure) {
		return p.Kind, p
	})

	sheet := spreadsheet.Worksheet{
		Name:  "办件",
		Texts: []float64{18, 40, 16, 10, 12, 16, 28, 12, 16, 22, 18, 12, 17, 17, 40, 10, 60, 16},
		Heads: []any{
			"编号", "标题", "事项", "状态", "到哪一步", "在办环节", "等谁", "期限", "提示", "发起单位", "所属街道",
			"发起人", "发起时间", "结束时间", "结果", "曾经超期", "付款疑点", amountHead,
		},
	}

	for _, row := range rows {
		c := row.WithOwnStep().Case
		segment, ended := c.Segment, ""
		if c.ClosedAt != nil {
			segment, ended = "", formatDateAndMinute(*c.ClosedAt)
		}

		wasLate := ""
		if c.WasLate || row.IsOverdue(filter.Now) {
			wasLate = "是"
		}

		sheet.Rows = append(sheet.Rows, []any{
			c.Number,
			c.Title,
			c.KindName,
			cmp.Or(c.EndName, c.StateName),
			segment,
			c.NextTitle,
			describeNextHolder(c),
			cmp.Or(row.Begins, c.NextDay),
			caseWarning(row.WithOwnStep(), filter.Now),
			c.UnitName,
			listexport.StreetOf(units, c.Unit),
			c.InitiatorName,
			formatDateAndMinute(c.StartedAt),
			ended,
			c.NotedResult(),
			wasLate,
			strings.Join(row.PaymentWarnings, "；"),
			amountCell(row.Amount),
		})
	}

	if filter.Altered.How == record.AlteredIrregular {
		if err := s.addIrregularColumn(ctx, &sheet, rows); err != nil {
			return nil, err
		}
	}

	about := spreadsheet.Worksheet{
		Name:  "说明",
		Heads: []any{"办件列表"},
		Texts: []float64{80},
		Rows: [][]any{
			{
				fmt.Sprintf("%s 导出，共 %d 件。一次至多导出 %d 件。",
					formatDateAndMinute(filter.Now), len(list), listexport.MaxExported),
			},
		},
	}

	total, err := s.Reader.CaseTotal(ctx, access.From(ctx).Scope, filter)
	if err != nil {
		return nil, err
	}
	about.Rows = append(about.Rows, describeTotal(total)...)

	for _, line := range describeFilter(filter, kinds, units) {
		about.Rows = append(about.Rows, []any{line})
	}

	s.exporting.Lock()
	defer s.exporting.Unlock()

	dateHeads := []string{"期限", "发起时间", "结束时间"}
	hasFields := in.Fields && filter.Kind != ""
	if hasFields {
		dayHeads, err := s.addFieldColumns(ctx, &sheet, kinds[filter.Kind], list)
		if err != nil {
			return nil, err
		}
		dateHeads = append(dateHeads, dayHeads...)
		about.Rows = append(about.Rows, []any{fieldColumnsNote})
	}

	title := "办件 " + calendar.DateOf(filter.Now).String()
	if focus := filter.Focus.ExportTitle(); focus != "" {
		title += " " + focus
	}

	file, err := rest.Workbook(ctx, title, []spreadsheet.Worksheet{sheet, about}, dateHeads...)
	if err != nil {
		return nil, err
	}

	entry := record.AuditEntry{What: "导出办件列表", Thing: string(filter.Kind), Name: fmt.Sprintf("%d 件", len(list))}
	if hasFields {
		entry.What = "导出办件及表单字段"
		entry.Name = fmt.Sprintf("%s（%s）", cmp.Or(kinds[filter.Kind].Name, string(filter.Kind)), entry.Name)
	}
	record.NoteExport(ctx, entry, slicex.Map(list, func(c record.Case) string { return c.Number }))
	return file, nil
}

// addIrregularColumn adds to the sheet of some cases a last column with their irregular findings.
func (s *Service) addIrregularColumn(ctx context.Context, sheet *spreadsheet.Worksheet, rows []caselist.CaseRow) error {
	if err := s.caseList().AddIrregularities(ctx, rows); err != nil {
		return err
	}

	sheet.Heads, sheet.Texts = append(sheet.Heads, "不合规情形"), append(sheet.Texts, 60)
	for i, row := range rows {
		sheet.Rows[i] = append(sheet.Rows[i], strings.Join(row.Irregularities, "；"))
	}
	return nil
}

const amountHead = "办件金额（元）"

func amountCell(amount *money.CaseAmount) any {
	if amount == nil {
		return nil
	}
	return spreadsheet.Yuan(amount.Fen)
}

// describeTotal returns the rows that give the sum of the amounts. They are not in the sheet of cases, so that the
// exports of two months can be pasted together.
func describeTotal(t money.CaseTotal) [][]any {
	if t.Fen == nil {
		return nil
	}

	rows := [][]any{{fmt.Sprintf("办件金额合计：%s 元（%d 件有金额）", rules.Yuan(*t.Fen), t.WithAmount)}}
	if t.Parts > 0 {
		rows = append(rows, []any{fmt.Sprintf("其中 %d 件是分包或资助项目，金额已含在主办件中，不重复计入。", t.Parts)})
	}
	return rows
}

func formatDateAndMinute(t time.Time) string { return t.In(calendar.Zone).Format("2006-01-02 15:04") }

// describeNextHolder returns the name of whoever must act next on c, followed by the number of other
// open tasks, if any.
func describeNextHolder(c record.Case) string {
	if c.OpenTasks > 1 {
		return fmt.Sprintf("%s（另有 %d 项待办）", c.NextWho, c.OpenTasks-1)
	}
	return c.NextWho
}

var heldByTitles = map[record.HeldBy]string{
	record.HeldByOwn:         "本岗位统计范围内的单位",
	record.HeldByDepartments: "区级部门",
	record.HeldByItself:      "本级，不含下级",
}

var cardTitles = map[string]string{"yellow": "黄牌", "red": "红牌"}

// caseWarning returns the first warning that applies to an open case (stuck, overdue, paused, yellow card), or else "".
func caseWarning(c caselist.CaseRow, now time.Time) string {
	switch {
	case c.Unreadable:
		return damage.Title
	case !c.State.Open():
		return ""
	case len(c.StuckCauses) > 0:
		return strings.Join(slicex.Map(c.StuckCauses, record.Focus.ExportTitle), "、")
	case c.LateElsewhere && c.Own == nil:
		return "其他单位超期"
	case c.IsOverdue(now):
		return "已超期"
	case c.Paused:
		return "暂停计时"
	}
	return cardTitles[c.Card]
}

// describeFilter returns a line of Chinese text for each condition that is set in f.
func describeFilter(
	f record.CaseFilter, kinds map[procedure.Kind]procedure.Procedure, units map[string]record.Unit,
) (lines []string) {
	kind := kinds[f.Kind]
	add := func(name, value string) {
		if value != "" {
			lines = append(lines, name+"："+value)
		}
	}

	add("文字", f.Text)
	add("事项", cmp.Or(kind.Name, string(f.Kind)))
	for _, one := range f.Kinds {
		add("事项", cmp.Or(kinds[one].Name, string(one)))
	}
	add("到哪一步", f.Segment)
	add("状态", kind.StateName(f.State))
	if f.Open != nil {
		add("状态", map[bool]string{true: "未办结", false: "已结束"}[*f.Open])
	}

	add("牌", cardTitles[f.Card])
	add("发起单位（含下级）", cmp.Or(units[f.Unit].Name, f.Unit))
	add("涉及单位（含下级）", cmp.Or(units[f.Area].Name, f.Area))
	add("只看", f.Focus.ExportTitle())
	add("承办单位", heldByTitles[f.HeldBy])
	add("发起不早于", f.Started.From.String())
	add("发起不晚于", f.Started.To.String())
	add("办结不早于", f.Closed.From.String())
	add("办结不晚于", f.Closed.To.String())
	add("到期不早于", f.Due.From.String())
	add("到期不晚于", f.Due.To.String())
	add("超期日期", f.LateOn.String())
	if f.OnTime != nil {
		add("按期办结", map[bool]string{true: "是", false: "否"}[*f.OnTime])
	}
	add("事后改动", f.Altered.How.ExportTitle())
	add("改动不早于", f.Altered.From.String())
	add("改动不晚于", f.Altered.To.String())
	if f.Mine {
		add("只看", "我发起的")
	}

	return lines
}

func (s *Service) caseList() caselist.Service {
	return caselist.Service{Cases: s.Cases, Reader: s.Cases.Reader, Lists: s.Cases.Lists, Clock: s.Cases.Clock}
}
