package polls

import (
	"cmp"
	"context"
	"fmt"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/cases/listexport"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/procedure/voting"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/internal/spreadsheet"
	"gongzhi/server/rest"
)

var stateTitles = map[ballot.PollState]string{
	ballot.Preparing: "准备中",
	ballot.Open:      "表决中",
	ballot.Closed:    "已截止，待计票",
	ballot.Counted:   "已计票，待确定",
	ballot.Final:     "结果已定",
	ballot.Void:      "已作废",
}

type pollsExportInput struct {
	PollQuery
}

// ListXLSX exports all pages of the list of votes. It is made of the list's rows, so it shows nothing
// that the list hides.
func (h *Handlers) ListXLSX(ctx context.Context, in *pollsExportInput) (*rest.Stream, error) {
	rows, err := listexport.ReadAllForExport(func(after string, limit int) (record.Page[PollRow], error) {
		return h.loadPollPage(ctx, in.PollQuery, after, limit)
	}, func(p PollRow) string { return p.Number })
	if err != nil {
		return nil, err
	}

	units := access.From(ctx).Units()
	sheet := spreadsheet.Worksheet{
		Name:  "表决",
		Texts: []float64{18, 40, 16, 22, 18, 28, 14, 12, 12, 10, 10, 10, 10, 12, 20, 48, 16, 22, 12},
		Heads: []any{
			"编号", "事项", "小区", "组织单位", "所属街道", "表决规则", "状态", "开始", "截止", "计票单位", "表决人数",
			"已收票数", "参与比例", "面积参与比例", "结果", "还能通过吗", "下一步", "等谁", "期限",
		},
	}

	for _, p := range rows {
		var first, last string
		if p.Opens != nil && p.Closes != nil {
			first, last = calendar.DateOf(*p.Opens).String(), calendar.DateOf(voting.LastMoment(*p.Closes)).String()
		}

		row := []any{
			p.Number,
			p.Title,
			p.Estate,
			p.UnitName,
			listexport.StreetOf(units, p.Unit),
			p.Rule,
			stateTitles[p.State],
			first,
			last,
			p.Counting,
		}

		row = append(row, turnoutCells(p)...)
		sheet.Rows = append(sheet.Rows, append(row, p.Result, p.Prospects.Text, p.Next.Title, p.Next.Who, p.Next.Day))
	}

	now := h.Clock.Now().In(calendar.Zone)
	about := spreadsheet.Worksheet{
		Name:  "说明",
		Heads: []any{"表决列表"},
		Texts: []float64{80},
		Rows: [][]any{
			{
				fmt.Sprintf("%s 导出，共 %d 件。在官方平台表决或清册未确定的，无参与情况数据。",
					now.Format("2006-01-02 15:04"), len(rows)),
			},
		},
	}

	for _, f := range [][2]string{
		{"文字", in.Text},
		{"状态", stateTitles[in.State]},
		{"组织单位（含下级）", cmp.Or(units[in.Unit].Name, in.Unit)},
	} {
		if f[1] != "" {
			about.Rows = append(about.Rows, []any{f[0] + "：" + f[1]})
		}
	}

	title := "表决 " + h.Clock.Today()
	sheets := spreadsheet.WithCaveat([]spreadsheet.Worksheet{sheet, about}, h.describeView(ctx, in.Unit).Partial)
	file, err := rest.Workbook(ctx, title, sheets, "开始", "截止", "期限")
	if err != nil {
		return nil, err
	}

	numbers := slicex.Map(rows, func(p PollRow) string { return p.Number })
	record.NoteExport(ctx, record.AuditEntry{What: "导出表决列表"}, numbers)
	return file, nil
}

// turnoutCells returns four cells: voters, ballots, turnout by heads and by area. They are blank without a roll or on
// an official platform.
func turnoutCells(p PollRow) []any {
	t := p.Turnout
	if p.Platform != "" || t.Voters == 0 {
		return []any{"", "", "", ""}
	}
	return []any{t.Voters, t.Ballots, t.HeadsPercent, t.AreaPercent}
}
