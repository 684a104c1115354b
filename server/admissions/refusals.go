package admissions

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"gongzhi/internal/admissions"
	"gongzhi/internal/admissions/burden"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/internal/spreadsheet"
)

// This file has the part of the ledger that counts the communities' refusals of work.

// BurdenRefusalsView counts the refusals of a year.
type BurdenRefusalsView struct {
	Total     burden.Refusals    `json:"total" doc:"the refusals of all rows together"`
	Assigners []BurdenRefusalRow `json:"assigners" doc:"the departments and streets whose work was refused, those with most valid refusals first"`
}

// BurdenRefusalRow counts the refusals of the work that one department or street has handed down.
type BurdenRefusalRow struct {
	Unit    string          `json:"unit" doc:"the code of the department or street"`
	Name    string          `json:"name" doc:"the name of the department or street"`
	Figures burden.Refusals `json:"figures" doc:"the numbers of its refusals"`
}

// BurdenRefusal is what one refusal adds to a row.
type BurdenRefusal struct {
	Number    string          `json:"number" doc:"the number of the refusal's case"`
	Title     string          `json:"title" doc:"the title of the refusal's case"`
	Community string          `json:"community" doc:"the name of the community that has refused"`
	Assigner  string          `json:"assigner" doc:"the name of the department or street that has handed the work down"`
	Day       string          `json:"day" doc:"the day of the refusal, as YYYY-MM-DD"`
	Figures   burden.Refusals `json:"figures" doc:"the number that the refusal adds to"`
}

// loadRefusals returns the refusals that a scope sees and a selection counts, by day and number. unreadable are the
// numbers of damaged cases.
func (s *Service) loadRefusals(
	ctx context.Context, scope record.Scope, of burden.Selection,
) (counted []*burden.Refusal, unreadable []string, err error) {
	heads, err := s.Reader.CaseHeads(ctx, scope, admissions.RefusalKind, burden.FirstDayOf(of.Year).Start())
	if err != nil {
		return nil, nil, err
	}

	source := s.source()
	read := func(p *record.CaseProgress, _ record.CaseHead) (*burden.Refusal, error) {
		return source.ReadRefusal(ctx, *p)
	}
	all, unreadable, err := s.known.refusals.load(ctx, s.Reader, heads, source.RefusalStages(), read)
	counted = slicex.Filter(all, of.Counts)
	slices.SortFunc(counted, func(a, b *burden.Refusal) int {
		return cmp.Or(a.Day.Compare(b.Day), strings.Compare(a.Number, b.Number))
	})
	return counted, unreadable, err
}

// countRefusals sums refusals up by the present unit of their assigners.
func countRefusals(refusals []*burden.Refusal, units record.Tree) BurdenRefusalsView {
	view := BurdenRefusalsView{Assigners: []BurdenRefusalRow{}}
	byAssigner := map[string]burden.Refusals{}
	for _, r := range refusals {
		assigner := units.Successor(r.Assigner)
		byAssigner[assigner] = byAssigner[assigner].Plus(r.Figures)
		view.Total = view.Total.Plus(r.Figures)
	}

	for code, figures := range byAssigner {
		view.Assigners = append(view.Assigners, BurdenRefusalRow{
			Unit:    code,
			Name:    nameOf(units, code),
			Figures: figures,
		})
	}
	slices.SortFunc(view.Assigners, func(a, b BurdenRefusalRow) int {
		return cmp.Or(b.Figures.InForce-a.Figures.InForce, strings.Compare(a.Unit, b.Unit))
	})
	return view
}

// describeRefusals returns the refusals of the assigner row, or all if that is empty.
func describeRefusals(refusals []*burden.Refusal, row string, units record.Tree) []BurdenRefusal {
	list := []BurdenRefusal{}
	for _, r := range refusals {
		if row != "" && units.Successor(r.Assigner) != units.Successor(row) {
			continue
		}
		list = append(list, BurdenRefusal{
			Number:    r.Number,
			Title:     r.Title,
			Community: nameOf(units, r.Community),
			Assigner:  nameOf(units, r.Assigner),
			Day:       r.Day.String(),
			Figures:   r.Figures,
		})
	}
	return list
}

// The headings of the numbers of refusals.
const (
	inForceHead  = "拒绝有效（件）"
	setAsideHead = "已被撤销（件）"
)

func assignerSheet(view BurdenRefusalsView) spreadsheet.Worksheet {
	sheet := spreadsheet.Worksheet{
		Name:  "社区拒绝",
		Heads: []any{"布置单位", inForceHead, setAsideHead},
		Texts: []float64{24, 16, 16},
	}
	for _, row := range view.Assigners {
		sheet.Rows = append(sheet.Rows, []any{row.Name, row.Figures.InForce, row.Figures.SetAside})
	}
	sheet.Rows = append(sheet.Rows, []any{"合计", view.Total.InForce, view.Total.SetAside})
	return sheet
}

func refusalSheet(refusals []*burden.Refusal, units record.Tree) spreadsheet.Worksheet {
	sheet := spreadsheet.Worksheet{
		Name: "拒绝明细",
		Heads: []any{
			"编号", "事项", "街道", "社区", "布置单位", "布置日期", "拒绝日期", "拒绝理由", "布置单位答复", "异议理由", "准入办处理",
			"处理理由", inForceHead, setAsideHead,
		},
		Texts: []float64{18, 30, 14, 14, 18, 12, 12, 20, 14, 26, 12, 26, 10, 10},
	}
	for _, r := range refusals {
		sheet.Rows = append(sheet.Rows, []any{
			r.Number, r.Matter, units[units.StreetOf(r.Community)].Name, nameOf(units, r.Community),
			nameOf(units, r.Assigner), r.Demanded, r.Day.String(), cmp.Or(r.Reason, "见回执"),
			r.Course.Response, r.Course.Objection, r.Course.Ruling, r.Course.Grounds,
			r.Figures.InForce, r.Figures.SetAside,
		})
	}
	return sheet
}
