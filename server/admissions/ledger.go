package admissions

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/admissions/burden"
	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/server/rest"
)

// BurdenQuery selects what the ledger covers.
type BurdenQuery struct {
	Year int    `query:"year" minimum:"2000" maximum:"2200" doc:"the year to report; absent: this year"`
	Unit string `query:"unit" maxLength:"32" doc:"a unit's code, to count only the work that this unit, or one below it, has given or got"`
}

type casesInput struct {
	BurdenQuery
	Row string `query:"row" maxLength:"32" doc:"the unit of the row; without it: the total"`
}

// BurdenView is the ledger of a year.
type BurdenView struct {
	Year        int            `json:"year"`
	Today       string         `json:"today"`
	Coverage    string         `json:"coverage" doc:"the units whose cases are counted, in words"`
	Total       burden.Figures `json:"total"`
	Communities []BurdenRow    `json:"communities" doc:"the communities in the order of the tree, without those that have no figure"`
	Departments []BurdenRow    `json:"departments"`
	Notes       []string       `json:"notes" doc:"the rules of counting"`
	Unreadable  []string       `json:"unreadable,omitempty" doc:"damaged cases, which are not counted"`

	Refusals BurdenRefusalsView `json:"refusals" doc:"the communities' refusals of work, by the unit that has handed it down"`
}

// BurdenRow has the figures of one community or department.
type BurdenRow struct {
	Unit    string         `json:"unit"`
	Name    string         `json:"name"`
	Street  string         `json:"street,omitempty" doc:"the name of a community's street"`
	Figures burden.Figures `json:"figures"`
}

// BurdenCase is what one case adds to a row.
type BurdenCase struct {
	Number     string         `json:"number"`
	Title      string         `json:"title"`
	Department string         `json:"department" doc:"the department's name"`
	StateName  string         `json:"state_name"`
	EndName    string         `json:"end_name,omitempty" doc:"the text that pages show in place of state_name"`
	Start      string         `json:"start"`
	End        string         `json:"end,omitempty" doc:"the last day of the work; absent for long-term work"`
	Figures    burden.Figures `json:"figures"`
}

// BurdenCases are the cases of a row, by their first day.
type BurdenCases struct {
	Items    []BurdenCase    `json:"items"`
	Refusals []BurdenRefusal `json:"refusals" doc:"the refusals of work that the row's unit has handed down, by day"`
}

// countedCases are the cases behind a ledger.
type countedCases struct {
	entries  []burden.Entry
	refusals []*burden.Refusal
}

func (s *Service) getLedger(ctx context.Context, in *BurdenQuery) (*rest.Reply[BurdenView], error) {
	view, _, err := s.buildLedger(ctx, *in, "")
	return rest.ReplyOf(view, err)
}

// listCases computes the ledger of one row in the same way as the whole, so that its cases add up to that row.
func (s *Service) listCases(ctx context.Context, in *casesInput) (*rest.Reply[BurdenCases], error) {
	_, counted, err := s.buildLedger(ctx, in.BurdenQuery, in.Row)
	units := access.From(ctx).Units()
	return rest.ReplyOf(BurdenCases{
		Items:    describeCases(counted.entries, units),
		Refusals: describeRefusals(counted.refusals, in.Row, units),
	}, err)
}

// buildLedger returns the ledger of the cases that the session sees, and those that count. row narrows it like q.Unit.
func (s *Service) buildLedger(ctx context.Context, q BurdenQuery, row string) (BurdenView, countedCases, error) {
	who := access.From(ctx)
	units := who.Units()
	chosen, err := findUnits(units, q.Unit, row)
	if err != nil {
		return BurdenView{}, countedCases{}, err
	}

	today := calendar.DateOf(s.Clock.Now())
	year := cmp.Or(q.Year, today.Year)
	matters, unreadable, err := s.loadMatters(ctx, who.Scope, burden.FirstDayOf(year))
	if err != nil {
		return BurdenView{}, countedCases{}, err
	}

	covered := coverageOf(who)
	selection := burden.Selection{
		Year:      year,
		Today:     today,
		Units:     units,
		Includes:  includer(units, covered, chosen),
		IsAccused: func(department string) bool { return cases.IsAccused(who, department) },
	}
	ledger := burden.Compute(matters, selection)
	refusals, unreadableRefusals, err := s.loadRefusals(ctx, who.Scope, selection)
	if err != nil {
		return BurdenView{}, countedCases{}, err
	}

	view := BurdenView{
		Year:        year,
		Today:       today.String(),
		Coverage:    covered.describe(),
		Total:       ledger.Total,
		Communities: listRows(ledger.Communities, units),
		Departments: listRows(ledger.Departments, units),
		Notes:       burden.Notes(),
		Unreadable:  append(unreadable, unreadableRefusals...),
		Refusals:    countRefusals(refusals, units),
	}
	if q.Unit != "" {
		view.Coverage += "；已按" + chosen[0].Name + "筛选"
	}
	return view, countedCases{entries: ledger.Entries, refusals: refusals}, nil
}

// findUnits returns the present units for the codes that are not empty.
func findUnits(units record.Tree, codes ...string) (found []record.Unit, _ error) {
	for _, code := range codes {
		if code == "" {
			continue
		}
		u, exists := units[units.Successor(code)]
		if !exists {
			return nil, procedure.Invalidf("burden.unit", "单位 %s 不存在，请重新选择。", code)
		}
		found = append(found, u)
	}
	return found, nil
}

// includer returns the test of whether the work that a department has given to a community is counted.
func includer(units record.Tree, covered coverage, chosen []record.Unit) func(department, community string) bool {
	isLocal := covered.isLocal()
	return func(department, community string) bool {
		for _, top := range chosen {
			area := []string{top.Path}
			if !access.IsBelowAny(units[community].Path, area) && !access.IsBelowAny(units[department].Path, area) {
				return false
			}
		}
		return !isLocal || covered.contains(units[community])
	}
}

// listRows returns the rows in the order of the tree.
func listRows(figures map[string]burden.Figures, units record.Tree) []BurdenRow {
	codes := slices.SortedFunc(maps.Keys(figures), func(a, b string) int {
		return cmp.Or(strings.Compare(units[a].Path, units[b].Path), strings.Compare(a, b))
	})

	rows := make([]BurdenRow, len(codes))
	for i, code := range codes {
		rows[i] = BurdenRow{Unit: code, Name: nameOf(units, code), Figures: figures[code]}
		if u := units[code]; u.Level == procedure.Community {
			rows[i].Street = units[u.Parent].Name
		}
	}
	return rows
}

func nameOf(units record.Tree, code string) string {
	return cmp.Or(units[units.Successor(code)].Name, code)
}

func describeCases(entries []burden.Entry, units record.Tree) []BurdenCase {
	return slicex.Map(entries, func(e burden.Entry) BurdenCase {
		c := BurdenCase{
			Number:     e.Number,
			Title:      e.Title,
			Department: nameOf(units, e.Department),
			StateName:  e.StateName,
			EndName:    e.EndName,
			Start:      e.Start.String(),
			Figures:    e.Figures,
		}
		if !e.End.IsZero() {
			c.End = e.End.String()
		}
		return c
	})
}
