package reporting

import (
	"context"
	_ "embed"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/cases/listexport"
	"gongzhi/internal/document"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/server/rest"
)

// This file writes the leader's page as a Word file (月报).

//go:embed briefing.txt
var briefingTemplate string

type briefingPaper struct {
	Title   string        `doc:"标题" help:"单位和期间"`
	Period  string        `doc:"期间" help:"起止日期"`
	Summary string        `doc:"概况" help:"本期情况的概述"`
	Against string        `doc:"比较期间" help:"用于比较的期间的名称"`
	Figures []paperFigure `doc:"指标" help:"四项主要数字"`
	Tables  []paperTable  `doc:"分表" help:"各单位和各事项的数字"`
	Lists   []paperList   `doc:"清单" help:"超期和即将到期的办件"`
	Notes   []string      `doc:"口径" help:"统计口径，每条一段"`
}

type paperFigure struct {
	Name     string `doc:"名称" help:"数字的名称"`
	Present  string `doc:"本期" help:"本期的数字"`
	Previous string `doc:"上期" help:"比较期间的数字"`
	Change   string `doc:"增减" help:"两者之差"`
}

type paperTable struct {
	Title string     `doc:"表题" help:"表的标题"`
	Head  string     `doc:"栏名" help:"第一栏的名称"`
	Rows  []paperRow `doc:"各行" help:"每个单位或事项一行，最后是合计"`
}

type paperRow struct {
	Name    string `doc:"名称" help:"单位或事项"`
	Open    string `doc:"在办" help:"在办件数"`
	Late    string `doc:"超期" help:"超期件数"`
	Change  string `doc:"增减" help:"超期件数的增减"`
	Closed  string `doc:"办结" help:"办结件数"`
	Percent string `doc:"按期办结率" help:"按期办结的比例"`
}

type paperList struct {
	Title string      `doc:"表题" help:"清单的标题"`
	Rows  []paperCase `doc:"各行" help:"每个办件一行"`
}

type paperCase struct {
	Number string `doc:"编号" help:"办件的编号"`
	Title  string `doc:"办件" help:"办件的标题"`
	Units  string `doc:"单位" help:"应当办理的单位"`
	Day    string `doc:"期限" help:"最早的期限"`
}

// BriefingKind returns the document kind of the briefing. No case has such a document.
func BriefingKind() document.Kind {
	row := BriefingRow{Name: "示例街道", Open: 3, Late: 1}
	day := calendar.Date{Year: 2026, Month: 9, Day: 17}
	sample := BriefingView{
		Name:   "示例区",
		Today:  day,
		Period: periodNamed("month", day),
		Total:  row,
		Units:  []BriefingRow{row},
		Notes:  countingNotes,
	}
	return document.Define(document.Spec[briefingPaper]{
		Key:      "briefing",
		Title:    "办理情况简报",
		Template: briefingTemplate,
		Sample:   sample.paper(nil),
	})
}

// exportBriefing returns the leader's page as a Word file, with the cases that are late now.
func (s *Service) exportBriefing(ctx context.Context, in *BriefingQuery) (*rest.Stream, error) {
	v, err := s.buildBriefing(ctx, *in)
	if err != nil {
		return nil, err
	}
	late, err := s.listLateCases(ctx, in.Area)
	if err != nil {
		return nil, err
	}
	template, err := BriefingKind().Open(nil)
	if err != nil {
		return nil, err
	}

	paper := v.paper(late)
	file := document.File{Title: paper.Title, Training: s.Cases.Training}
	file.Add(template, document.Head{}, paper)

	var numbers []string
	for _, list := range paper.Lists {
		numbers = append(numbers, slicex.Map(list.Rows, func(c paperCase) string { return c.Number })...)
	}
	slices.Sort(numbers)
	record.NoteExport(ctx, record.AuditEntry{What: "导出办理情况简报", Name: paper.Title}, slices.Compact(numbers))
	return rest.File(paper.Title+".docx", rest.DOCX, file.Word()), nil
}

// listLateCases returns the late cases of an area, each with its late units, the longest overdue first.
func (s *Service) listLateCases(ctx context.Context, area string) ([]paperCase, error) {
	scope, units := access.From(ctx).Scope, access.From(ctx).Units()
	f := record.CaseFilter{Focus: record.FocusLate, HeldBy: record.HeldByOwn, Area: area, Now: s.Clock.Now()}
	found, err := listexport.ReadAllForExport(func(after string, limit int) (record.Page[record.Case], error) {
		f.After, f.Limit = after, limit
		return s.Reader.Cases(ctx, scope, f)
	}, func(c record.Case) string { return c.Number })
	if err != nil {
		return nil, err
	}
	work, err := s.Reader.LateWork(ctx, scope, f.Now)
	if err != nil {
		return nil, err
	}

	titles := slicex.Index(found, func(c record.Case) (string, string) { return c.Number, c.Title })
	lateUnits := map[string][]string{}
	var rows []paperCase
	for _, w := range work {
		if !strings.HasPrefix(units[w.Unit].Path, units[area].Path) {
			continue
		}
		if lateUnits[w.Case] == nil {
			day := calendar.DateOf(w.Due.Add(-1)) // 24:00 is stored as 00:00 of the next day
			rows = append(rows, paperCase{Number: w.Case, Title: titles[w.Case], Day: plainDay(day)})
		}
		lateUnits[w.Case] = record.AppendOnce(lateUnits[w.Case], unitNameOrCode(units, w.Unit))
	}

	for i, row := range rows {
		rows[i].Units = strings.Join(lateUnits[row.Number], "、")
	}
	return rows, nil
}

// paper returns the values of the template. late are the cases that are late today.
func (v BriefingView) paper(late []paperCase) briefingPaper {
	now, before := v.Figures, v.Previous
	count := func(name string, now, before int) paperFigure {
		return paperFigure{
			Name:     name,
			Present:  fmt.Sprintf("%d 件", now),
			Previous: fmt.Sprintf("%d 件", before),
			Change:   formatChange(now-before, " 件"),
		}
	}
	rate := paperFigure{Name: "按期办结率", Present: formatPercent(now.Percent), Previous: formatPercent(before.Percent)}
	if now.Percent != nil && before.Percent != nil {
		rate.Change = formatChange(*now.Percent-*before.Percent, " 个百分点")
	}

	rows := func(list []BriefingRow) []paperRow {
		return append(slicex.Map(list, BriefingRow.paper), v.Total.paper())
	}
	coming := slicex.Map(v.Coming, func(c BriefingCase) paperCase {
		return paperCase{Number: c.Case, Title: c.Title, Units: c.UnitName, Day: plainDay(c.Day)}
	})

	return briefingPaper{
		Title:   v.Name + " " + v.Period.Title + "办理情况简报",
		Period:  plainDay(v.Period.Days.From) + "至" + plainDay(v.Period.Days.To),
		Summary: v.summarize(),
		Against: v.Period.Against,
		Figures: []paperFigure{
			count(v.Period.LateName, now.Late, before.Late),
			rate,
			count("办结", now.Closed, before.Closed),
			count("新发起", now.Started, before.Started),
		},
		Tables: []paperTable{
			{Title: "二、各单位情况", Head: "单位", Rows: rows(v.Units)},
			{Title: "三、各事项情况", Head: "事项", Rows: rows(v.Kinds)},
		},
		Lists: []paperList{
			{Title: fmt.Sprintf("四、截至%s超期的办件（%d 件）", plainDay(v.Today), len(late)), Rows: late},
			{Title: fmt.Sprintf("五、7 天内到期的办件（%d 件）", len(coming)), Rows: coming},
		},
		Notes: v.Notes,
	}
}

// summarize returns the first paragraph of the briefing.
func (v BriefingView) summarize() string {
	f := v.Figures
	text := fmt.Sprintf("本期%s新发起办件 %d 件，办结 %d 件", v.Name, f.Started, f.Closed)
	if f.Percent != nil {
		text += "，按期办结率 " + formatPercent(f.Percent)
	}

	text += fmt.Sprintf("。%s %d 件，%s %d 件。", v.Period.LateName, f.Late, v.Period.Against, v.Previous.Late)
	if v.Besides != "" {
		text += "以上另含" + v.Besides + "，不含其他单位的其余办件。"
	}
	return text
}

func (r BriefingRow) paper() paperRow {
	return paperRow{
		Name:    r.Name,
		Open:    strconv.Itoa(r.Open),
		Late:    strconv.Itoa(r.Late),
		Change:  formatChange(r.Late-r.LateBefore, ""),
		Closed:  strconv.Itoa(r.Closed),
		Percent: formatPercent(r.Percent),
	}
}

func formatChange(by int, unit string) string {
	if by == 0 {
		return "持平"
	}
	return fmt.Sprintf("%+d%s", by, unit)
}

func formatPercent(percent *int) string {
	if percent == nil {
		return "—"
	}
	return fmt.Sprintf("%d%%", *percent)
}

func plainDay(d calendar.Date) string { return fmt.Sprintf("%d年%d月%d日", d.Year, d.Month, d.Day) }
