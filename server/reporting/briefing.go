package reporting

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/server/rest"
)

// This file serves the leader's page (总览). Each figure is the count of a filter of the case list. It names no person.

// BriefingQuery selects what a briefing covers.
type BriefingQuery struct {
	Period string `query:"period" enum:"month,last_month,quarter,year" default:"month" doc:"the period: this month, last month, this quarter or this year"`
	Area   string `query:"area" maxLength:"32" doc:"the code of a unit, which selects it and the units below it; empty: all that the session oversees"`
}

// BriefingView is the leader's page. Every number counts cases.
type BriefingView struct {
	Today   calendar.Date  `json:"today"`
	Period  BriefingPeriod `json:"period"`
	Name    string         `json:"name" doc:"the name of the area"`
	Besides string         `json:"besides,omitempty" doc:"the procedures that are also counted outside the area, in words"`
	Areas   []BriefingArea `json:"areas" doc:"the units that the session may choose for area, in the order of the tree"`

	Total    BriefingRow     `json:"total"`
	Figures  BriefingFigures `json:"figures"`
	Previous BriefingFigures `json:"previous" doc:"the figures of the same days of the period before"`
	Backlog  []BacklogDay    `json:"backlog" doc:"the late cases of each day, from the start of the period before"`
	Coming   []BriefingCase  `json:"coming" doc:"the cases with focus=soon, the nearest first"`
	Units    []BriefingRow   `json:"units" doc:"the units directly below the area that have cases, most late cases first; a case can count for several"`
	Kinds    []BriefingRow   `json:"kinds" doc:"the procedures that have cases, most late cases first"`
	Notes    []string        `json:"notes" doc:"the rules by which the figures are counted, in Chinese"`
}

// BriefingArea is a unit for which the reader may ask.
type BriefingArea struct {
	Unit string `json:"unit"`
	Name string `json:"name"`
}

// BriefingFigures are the four figures of a period.
type BriefingFigures struct {
	Late    int  `json:"late" doc:"the number of cases that were late on the period's last day"`
	Percent *int `json:"percent,omitempty" doc:"the share of closed that was on time, rounded down; absent if closed is 0"`
	Closed  int  `json:"closed" doc:"the number of cases that ended in the period"`
	Started int  `json:"started" doc:"the number of cases that were filed in the period"`
}

// BriefingRow counts the cases of a unit, of a procedure, or of the whole area.
type BriefingRow struct {
	Unit       string         `json:"unit,omitempty"`
	Itself     bool           `json:"itself,omitempty" doc:"whether the row leaves out the units below unit, as held_by=itself does"`
	Kind       procedure.Kind `json:"kind,omitempty"`
	Name       string         `json:"name"`
	Open       int            `json:"open" doc:"the number of cases that are open now; for a unit, those that wait for it (focus=awaited)"`
	Late       int            `json:"late" doc:"the number of cases that were late on the period's last day"`
	LateBefore int            `json:"late_before" doc:"the number of cases that were late on the last day of previous"`
	Closed     int            `json:"closed" doc:"the number of cases that ended in the period"`
	OnTime     int            `json:"on_time" doc:"the number of cases among closed that were on time"`
	Percent    *int           `json:"percent,omitempty" doc:"the share of closed that was on time, rounded down; absent if closed is 0"`
}

// BriefingCase is a case that falls due.
type BriefingCase struct {
	Case     string        `json:"case"`
	Title    string        `json:"title"`
	Day      calendar.Date `json:"day"`
	UnitName string        `json:"unit_name" doc:"the name of the unit that must act"`
}

// countingNotes are the rules of the figures (统计口径), for the page and for its Word file.
var countingNotes = []string{
	"均按办件计数，只统计到单位，不统计个人。一件办件可计入几个单位，在合计中只计一次。",
	"超期：办件未挂起，且有待办已过期限仍未办理，计入承办该待办的单位。没有期限的待办、期限内暂停计时的待办、公示等等待期，以及合同付款等其他应办事项不计。",
	"以往各日的超期数按现在的记录回溯：事后补录、已延期或当日处于挂起状态的不计。",
	"办结、新发起：本单位及下级发起、经办或收到抄送的办件。办结包含未通过和已撤销的办件。",
	"按期办结率：办结的办件中，本单位及下级没有超期、逾期未反馈或事后补录的所占比例，舍去小数。无人超期而错过办件期限的，计入发起单位。",
	"在办：现在尚未办结的办件。各单位一栏只计正在等待该单位的办件，没有待办的计入发起单位。",
	"7 天内到期：待办的期限，以及公示、投票等的截止日。",
}

func (s *Service) getBriefing(ctx context.Context, in *BriefingQuery) (*rest.Reply[BriefingView], error) {
	return rest.ReplyOf(s.buildBriefing(ctx, *in))
}

// buildBriefing counts the cases that the session sees in an area, and the delays of the units that it oversees there.
func (s *Service) buildBriefing(ctx context.Context, in BriefingQuery) (BriefingView, error) {
	scope, units := access.From(ctx).Scope, access.From(ctx).Units()
	covered, err := unitsOfArea(scope, units, in.Area)
	if err != nil {
		return BriefingView{}, err
	}

	now := s.Clock.Now()
	v := BriefingView{
		Today:   calendar.DateOf(now),
		Period:  periodNamed(in.Period, calendar.DateOf(now)),
		Name:    strings.Join(nameTopUnits(units, covered), "、"),
		Besides: strings.Join(s.describeOverseenKinds(scope, units, in.Area), "，"),
		Areas:   listAreas(units, coveredUnits(scope, units, "")),
		Notes:   countingNotes,
	}

	parts := listParts(units, coveredUnits(withOverseenKinds(scope), units, in.Area))
	all := record.CaseFilter{Area: in.Area, HeldBy: record.HeldByOwn, Now: now}
	counts, err := s.countBriefing(ctx, all, v.Period, parts)
	if err != nil {
		return v, err
	}
	v.Total = counts.row(BriefingRow{Name: "合计"})
	v.Figures, v.Previous = counts.present.figures(), counts.previous.figures()
	v.Units = counts.rank(slicex.Map(parts, func(p record.Part) BriefingRow { return rowOfPart(p, units) }))
	v.Kinds = counts.rank(slicex.Map(s.Cases.Catalog(), func(p procedure.Procedure) BriefingRow {
		return BriefingRow{Kind: p.Kind, Name: p.Name}
	}))

	spans, err := s.Reader.LateSpans(ctx, scope, in.Area, v.Period.Previous.From, now)
	if err != nil {
		return v, err
	}
	v.Backlog = countBacklog(spans, record.Days{From: v.Period.Previous.From, To: v.Period.Days.To})

	coming, err := s.Reader.ComingCases(ctx, scope, in.Area, now)
	v.Coming = slicex.Map(coming, func(c record.ComingCase) BriefingCase {
		return BriefingCase{Case: c.Case, Title: c.Title, Day: c.Day, UnitName: unitNameOrCode(units, c.Unit)}
	})
	return v, err
}

// withOverseenKinds returns a scope that also covers the units in which it oversees only some procedures.
func withOverseenKinds(scope record.Scope) record.Scope {
	return slicex.Map(scope, func(g record.Grant) record.Grant {
		if g.OverseesKinds {
			g.Kinds = nil
		}
		return g
	})
}

// listAreas returns the covered units that are in use.
func listAreas(units, covered map[string]record.Unit) []BriefingArea {
	return slicex.FilterMap(codesInTreeOrder(units, covered), func(code string) (BriefingArea, bool) {
		return BriefingArea{Unit: code, Name: units[code].Name}, !units[code].Disabled && units[code].MergedInto == ""
	})
}

// listParts divides the covered units into rows: the highest ones or, if there is only one, that unit itself and those
// directly below it.
func listParts(units, covered map[string]record.Unit) []record.Part {
	below := func(codes []string) (tops []record.Part) {
		for _, code := range codes {
			if len(tops) == 0 || !strings.HasPrefix(units[code].Path, units[tops[len(tops)-1].Unit].Path) {
				tops = append(tops, record.Part{Unit: code})
			}
		}
		return tops
	}

	codes := codesInTreeOrder(units, covered)
	if tops := below(codes); len(tops) != 1 || len(codes) == 1 {
		return tops
	}
	return append([]record.Part{{Unit: codes[0], Itself: true}}, below(codes[1:])...)
}

func rowOfPart(p record.Part, units map[string]record.Unit) BriefingRow {
	row := BriefingRow{Unit: p.Unit, Itself: p.Itself, Name: units[p.Unit].Name}
	if p.Itself {
		row.Name += "本级"
	}
	return row
}

// periodCounts are the tallies of one period.
type periodCounts struct{ late, closed, untimely, started record.Tally }

// briefingCounts are all tallies of a briefing.
type briefingCounts struct {
	open, awaited     record.Tally
	present, previous periodCounts
}

// countBriefing counts the cases of the filter all once for each figure.
func (s *Service) countBriefing(
	ctx context.Context, all record.CaseFilter, period BriefingPeriod, parts []record.Part,
) (c briefingCounts, err error) {
	count := func(f record.CaseFilter, parts []record.Part) (t record.Tally) {
		f.Area, f.HeldBy = all.Area, all.HeldBy
		f.Now = all.Now
		if err == nil {
			t, err = s.Reader.Tally(ctx, access.From(ctx).Scope, f, parts)
		}
		return t
	}
	countPeriod := func(days record.Days, closedParts []record.Part) periodCounts {
		late := record.CaseFilter{LateOn: days.To}
		if days.To == calendar.DateOf(all.Now) {
			late = record.CaseFilter{Focus: record.FocusLate}
		}
		return periodCounts{
			late:     count(late, parts),
			closed:   count(record.CaseFilter{Closed: days}, closedParts),
			untimely: count(record.CaseFilter{Closed: days, OnTime: new(false)}, closedParts),
			started:  count(record.CaseFilter{Started: days}, nil),
		}
	}

	c.open = count(record.CaseFilter{Open: new(true)}, nil)
	c.awaited = count(record.CaseFilter{Focus: record.FocusAwaited}, parts)
	c.present = countPeriod(period.Days, parts)
	c.previous = countPeriod(period.Previous, nil)
	return c, err
}

func (c periodCounts) figures() BriefingFigures {
	return BriefingFigures{
		Late:    c.late.Total,
		Percent: percentOnTime(c.closed.Total-c.untimely.Total, c.closed.Total),
		Closed:  c.closed.Total,
		Started: c.started.Total,
	}
}

func percentOnTime(onTime, closed int) *int {
	if closed == 0 {
		return nil
	}
	return new(100 * onTime / closed)
}

// row returns row with the figures of its unit, of its procedure, or else of the whole area.
func (c briefingCounts) row(row BriefingRow) BriefingRow {
	open, of := c.open, func(t record.Tally) int { return t.Total }
	switch {
	case row.Unit != "":
		open, of = c.awaited, func(t record.Tally) int { return t.Parts[row.Unit] }
	case row.Kind != "":
		of = func(t record.Tally) int { return t.Kinds[row.Kind] }
	}

	row.Open = of(open)
	row.Late, row.LateBefore = of(c.present.late), of(c.previous.late)
	row.Closed = of(c.present.closed)
	row.OnTime = row.Closed - of(c.present.untimely)
	row.Percent = percentOnTime(row.OnTime, row.Closed)
	return row
}

// rank fills in some rows, and returns those that have cases: the most late cases first, and then the most open ones.
func (c briefingCounts) rank(rows []BriefingRow) []BriefingRow {
	rows = slicex.Filter(slicex.Map(rows, c.row), func(r BriefingRow) bool {
		return r.Open+r.Late+r.LateBefore+r.Closed > 0
	})
	slices.SortStableFunc(rows, func(a, b BriefingRow) int { return cmp.Or(b.Late-a.Late, b.Open-a.Open) })
	return rows
}
