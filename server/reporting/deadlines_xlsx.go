package reporting

import (
	"context"
	"fmt"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/cases/listexport"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/internal/spreadsheet"
	"gongzhi/server/rest"
)

type boardExportInput struct {
	BoardFilter
	Column string `query:"column" maxLength:"10" default:"all" doc:"a day, or overdue, later, paused, undated, all"`
	Holder string `query:"holder" maxLength:"32" doc:"the code of the unit that itself holds the tasks, without the units below it"`
}

var columnTitles = map[string]string{
	record.DueAll:     "全部",
	record.DueOverdue: "已超期",
	record.DueLater:   "以后",
	record.DuePaused:  "暂停计时",
	record.DueUndated: "没有期限",
}

// dueTasksXLSX exports the tasks of the deadline board, or of one of its cells.
func (s *Service) dueTasksXLSX(ctx context.Context, in *boardExportInput) (*rest.Stream, error) {
	filter, today := s.dueFilter(in.BoardFilter)
	filter.Column, filter.Holder = in.Column, in.Holder
	tasks, err := listexport.ReadAllForExport(func(after string, limit int) (record.Page[record.Task], error) {
		filter.After, filter.Limit = after, limit
		return s.Reader.DueTasks(ctx, access.From(ctx).Scope, filter)
	}, func(t record.Task) string { return t.ID })
	if err != nil {
		return nil, err
	}

	units := access.From(ctx).Units()
	sheet := spreadsheet.Worksheet{
		Name:  "待办",
		Texts: []float64{18, 40, 16, 16, 28, 18, 12, 12, 8, 10},
		Heads: []any{"编号", "标题", "事项", "环节", "等谁", "所属街道", "期限", "情况", "牌", "无人可办"},
	}

	for _, t := range tasks {
		state := "未到期"
		switch {
		case t.Suspended != nil:
			state, t.Card = record.FocusSuspended.Title(), ""
		case t.Paused && t.Card == "red": // it was paused after its deadline, and the board counts it as overdue
			state = columnTitles[record.DueOverdue]
		case t.Paused:
			state = columnTitles[record.DuePaused]
		case t.Due == nil:
			state = columnTitles[record.DueUndated]
		case !t.Due.After(filter.Now):
			state = columnTitles[record.DueOverdue]
		}
		sheet.Rows = append(sheet.Rows, []any{
			t.Case,
			t.CaseTitle,
			t.KindName,
			t.Title,
			t.Holder.Title(),
			listexport.StreetOf(units, t.Holder.Unit),
			t.Day,
			state,
			map[string]string{"yellow": "黄牌", "red": "红牌"}[t.Card],
			map[bool]string{true: "是"}[t.Unmanned],
		})
	}

	column, named := columnTitles[filter.Column]
	if !named {
		column = filter.Column + " 到期"
	} else if filter.Column == record.DueLater {
		column = filter.Last + " 以后到期"
	}

	about := spreadsheet.Worksheet{
		Name:  "说明",
		Heads: []any{"期限看板"},
		Texts: []float64{80},
		Rows: [][]any{
			{
				fmt.Sprintf("%s 导出，共 %d 项待办。一次至多导出 %d 项。",
					filter.Now.In(calendar.Zone).Format("2006-01-02 15:04"), len(tasks), listexport.MaxExported),
			},
			{"期限：" + column},
		},
	}

	if filter.Unit != "" {
		about.Rows = append(about.Rows, []any{"单位（含下级）：" + unitNameOrCode(units, filter.Unit)})
	}
	if filter.Holder != "" {
		about.Rows = append(about.Rows, []any{"在谁处：" + unitNameOrCode(units, filter.Holder)})
	}
	about.Rows = append(about.Rows, []any{"统计范围：" + s.describeScope(access.From(ctx).Scope, units, filter.Unit)})

	numbers := slicex.Map(tasks, func(t record.Task) string { return t.Case })
	record.NoteExport(ctx, record.AuditEntry{What: "导出期限看板"}, numbers)

	title := "期限看板 " + today.String()
	return rest.Workbook(ctx, title, []spreadsheet.Worksheet{sheet, about}, "期限")
}
