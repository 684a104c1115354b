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
	"gongzhi/server/rest"
)

// This file serves the performance report (效能报表), which shows how long each stage took in each unit during a
// period. It names no person and ranks nobody: its rows follow the order of the procedure and of the tree of units.

// ReportQuery selects what a performance report covers.
type ReportQuery struct {
	From string         `query:"from" maxLength:"10" doc:"the first day of the period; without from and to, the period is the quarter so far"`
	To   string         `query:"to" maxLength:"10" doc:"the last day of the period"`
	Kind procedure.Kind `query:"kind" maxLength:"64"`
	Unit string         `query:"unit" maxLength:"32" doc:"the code of a unit, which selects it and the units below it"`
}

// Figures are the statistics of the tasks that ended in a period. Durations are in working days.
type Figures struct {
	Count           int `json:"count"` // were answered; the base of the durations and of ReturnedPercent
	Median          int `json:"median"`
	P90             int `json:"p90"`
	Longest         int `json:"longest"`
	Dated           int `json:"dated"` // had a deadline, answered or not; the base of LatePercent
	Late            int `json:"late"`
	LatePercent     int `json:"late_percent"` // rounded down
	Silent          int `json:"silent"`       // the late tasks that nobody answered (逾期未反馈)
	Returned        int `json:"returned"`     // sent the case back
	ReturnedPercent int `json:"returned_percent"`
	Yellow          int `json:"yellow"` // had a yellow card at worst
	Red             int `json:"red"`

	Backfilled int `json:"backfilled,omitempty" doc:"the number of tasks that were answered after their deadline with a day within it (事后补录). They are among dated, and neither late nor plainly on time"`
}

// UnitFigures are the figures of one unit.
type UnitFigures struct {
	Unit       string  `json:"unit"`
	Name       string  `json:"name"`
	Above      string  `json:"above,omitempty"` // name of the street of a community
	Figures    Figures `json:"figures"`
	OverdueNow int     `json:"overdue_now"` // open tasks past their deadline at this moment; of all procedures
}

// StageFigures are the figures of one stage, and of each unit in it.
type StageFigures struct {
	Stage     string        `json:"stage"`
	Title     string        `json:"title"`
	Segment   string        `json:"segment"`
	Limit     string        `json:"limit,omitempty"`      // its own period, in words
	LimitDays int           `json:"limit_days,omitempty"` // the same, if it is in working days
	Shared    bool          `json:"shared,omitempty"`     // the period runs over several stages
	Figures   Figures       `json:"figures"`
	Units     []UnitFigures `json:"units"`
}

// KindFigures are the figures of one procedure: its stages in their order.
type KindFigures struct {
	Kind     procedure.Kind `json:"kind"`
	Name     string         `json:"name"`
	Segments []string       `json:"segments"`
	Cases    int            `json:"cases"` // cases with a task that Figures count
	Figures  Figures        `json:"figures"`
	Stages   []StageFigures `json:"stages"`
}

// WaitFigures are the figures of the waits for an outside party that ended in a period.
type WaitFigures struct {
	AwaitedParty string `json:"court"`
	Count        int    `json:"count"`
	Days         int    `json:"days"` // the total working days of the waits
	Median       int    `json:"median"`
	P90          int    `json:"p90"`
	Longest      int    `json:"longest"`
}

// MonthFigures are the figures of one month.
type MonthFigures struct {
	Month   string  `json:"month" doc:"the month, such as 2026-09"`
	Cases   int     `json:"cases"`
	Figures Figures `json:"figures"`
}

// AlteredFigure is the number of cases that were altered in one way in a period.
type AlteredFigure struct {
	How   string `json:"how" enum:"corrected,earlier_day,deadline_moved,warned_payment,own_deadline,backfilled,irregular" doc:"the value of altered that lists these cases"`
	Title string `json:"title"`
	Cases int    `json:"cases"`
}

// PerformanceView is the report of a period.
type PerformanceView struct {
	From    string          `json:"from"`
	To      string          `json:"to"`
	Today   string          `json:"today"`
	Kind    procedure.Kind  `json:"kind,omitempty"`
	Unit    string          `json:"unit,omitempty"`
	Name    string          `json:"name,omitempty"` // the name of the unit
	Scope   string          `json:"scope" doc:"a description of whose tasks the report counts, in words"`
	Cases   int             `json:"cases"` // cases with a task that Figures count
	Figures Figures         `json:"figures"`
	Months  []MonthFigures  `json:"months" doc:"the months of the period, and at least six to its end"`
	Kinds   []KindFigures   `json:"kinds"`
	Units   []UnitFigures   `json:"units"`
	Waits   []WaitFigures   `json:"waits"`
	Altered []AlteredFigure `json:"altered" doc:"the counts of irregularities in the cases that the reader sees, and that the unit has filed or held"`

	ShowsAltered bool `json:"shows_altered,omitempty" doc:"whether the reader audits, so the page shows altered"`

	WarnedPayments []record.WarnedPayment `json:"warned_payments,omitempty" doc:"the payments made despite a warning, in the cases that altered covers and in contracts without a case, oldest first"`
}

func (s *Service) getPerformance(ctx context.Context, in *ReportQuery) (*rest.Reply[PerformanceView], error) {
	return rest.ReplyOf(s.buildReport(ctx, in))
}

// buildReport computes the performance report of a period from the tasks and waits that the session sees.
func (s *Service) buildReport(ctx context.Context, in *ReportQuery) (PerformanceView, error) {
	f := record.SpellFilter{Kind: in.Kind, Unit: in.Unit}
	var err error
	today := calendar.DateOf(s.Clock.Now())
	if f.From, f.To, err = parseReportPeriod(in.From, in.To, today); err != nil {
		return PerformanceView{}, err
	}

	cal, err := s.Reader.Calendar(ctx, "")
	if err != nil {
		return PerformanceView{}, err
	}
	scope := access.From(ctx).Scope
	sums, err := s.Reader.SpellSums(ctx, scope, cal, f)
	if err != nil {
		return PerformanceView{}, err
	}

	late, err := s.countOverdueTasks(ctx, scope, in.Unit)
	if err != nil {
		return PerformanceView{}, err
	}
	units := withNamesOn(access.From(ctx).Units(), f.To)
	v := PerformanceView{From: f.From.String(), To: f.To.String(), Today: today.String(), Kind: in.Kind, Unit: in.Unit}
	if in.Unit != "" {
		v.Name = unitNameOrCode(units, in.Unit)
	}
	v.Scope = s.describeScope(scope, units, in.Unit)
	v.ShowsAltered = access.From(ctx).Has(access.AlterationReviewers...)

	tasks, waits := splitTasksAndWaits(sums)
	v.Figures = summarizeDurations(tasks)
	catalog, err := s.Cases.WithDistrictRules(ctx, access.From(ctx).District, s.Cases.Catalog()...)
	if err != nil {
		return v, err
	}

	v.Kinds = kindFigures(catalog, tasks, units, in.Kind)
	v.Units = unitFigures(tasks, units, late)
	v.Waits = waitFigures(waits)
	cases, err := s.Reader.SpellCases(ctx, scope, f)
	if err != nil {
		return PerformanceView{}, err
	}

	for i := range v.Kinds {
		v.Kinds[i].Cases = cases[v.Kinds[i].Kind]
	}
	v.Cases = sum(cases)
	if v.Altered, err = s.alteredFigures(ctx, scope, f); err != nil {
		return v, err
	}
	if v.WarnedPayments, err = s.listWarnedPayments(ctx, scope, f); err != nil {
		return v, err
	}

	v.Months, err = s.monthFigures(ctx, scope, cal, f)
	return v, err
}

// alteredFigures counts the cases that were altered in f's period, for each way of altering them.
func (s *Service) alteredFigures(
	ctx context.Context, scope record.Scope, f record.SpellFilter,
) (all []AlteredFigure, _ error) {
	ways := []record.Alteration{
		record.AlteredByCorrection, record.AlteredByEarlierDay, record.AlteredDeadline, record.AlteredPayment,
		record.AlteredOwnDeadline, record.AlteredByBackfill, record.AlteredIrregular,
	}
	period := record.AlterationFilter{From: f.From, To: f.To}
	filter := record.CaseFilter{Kind: f.Kind, Area: f.Unit, Altered: period}
	counts, err := s.Reader.CountAlteredCases(ctx, scope, filter, ways...)
	if err != nil {
		return nil, err
	}

	for _, how := range ways {
		all = append(all, AlteredFigure{How: string(how), Title: how.Title(), Cases: counts[how]})
	}
	return all, nil
}

func sum[K comparable](counts map[K]int) int {
	n := 0
	for _, count := range counts {
		n += count
	}
	return n
}

// minMonths is how many months a report shows at least, because a single month shows no trend.
const minMonths = 6

// monthFigures returns the task figures of each month of f's period, preceded by earlier months to make
// at least minMonths.
func (s *Service) monthFigures(
	ctx context.Context, scope record.Scope, cal *calendar.Calendar, f record.SpellFilter,
) ([]MonthFigures, error) {
	month := calendar.Date{Year: f.To.Year, Month: f.To.Month, Day: 1}.AddMonths(1 - minMonths)
	if first := (calendar.Date{Year: f.From.Year, Month: f.From.Month, Day: 1}); first.Before(month) {
		month = first
	}

	var months []MonthFigures
	for ; !month.After(f.To); month = month.AddMonths(1) {
		one := f
		one.From, one.To = month, month.AddMonths(1).AddDays(-1)
		if one.To.After(f.To) {
			one.To = f.To
		}

		sums, err := s.Reader.SpellSums(ctx, scope, cal, one)
		if err != nil {
			return nil, err
		}
		cases, err := s.Reader.SpellCases(ctx, scope, one)
		if err != nil {
			return nil, err
		}

		tasks, _ := splitTasksAndWaits(sums)
		months = append(months, MonthFigures{
			Month:   month.String()[:len("2006-01")],
			Cases:   sum(cases),
			Figures: summarizeDurations(tasks),
		})
	}

	return months, nil
}

// parseReportPeriod parses the first and last day of a report. If both are empty, it returns the quarter so far.
func parseReportPeriod(from, to string, today calendar.Date) (a, b calendar.Date, err error) {
	if from == "" && to == "" {
		return calendar.Date{Year: today.Year, Month: (today.Month-1)/3*3 + 1, Day: 1}, today, nil
	}
	if a, err = calendar.ParseDate(from); err == nil {
		b, err = calendar.ParseDate(to)
	}
	if err != nil {
		return a, b, procedure.Invalidf("report.period", "请填写起止日期，格式如 2026-01-31。")
	}
	return a, b, nil
}

func splitTasksAndWaits(sums []record.SpellSum) (tasks, waits []record.SpellSum) {
	for _, s := range sums {
		if s.What == record.SpellTask {
			tasks = append(tasks, s)
		} else {
			waits = append(waits, s)
		}
	}
	return tasks, waits
}

// countOverdueTasks counts the open tasks past their deadline by unit, so that a unit which answers nothing
// does not look fast.
func (s *Service) countOverdueTasks(ctx context.Context, scope record.Scope, unit string) (map[string]int, error) {
	f, _ := s.dueFilter(BoardFilter{Unit: unit})
	cells, err := s.Reader.DueBoard(ctx, scope, f)
	late := map[string]int{}
	for _, c := range cells {
		if c.Column == record.DueOverdue {
			late[c.Unit] += c.Count
		}
	}
	return late, err
}

// unitFigures returns the figures of each unit that occurs in sums or in late (overdue open tasks by unit), in the
// order of the tree.
func unitFigures(sums []record.SpellSum, units map[string]record.Unit, late map[string]int) []UnitFigures {
	by := map[string][]record.SpellSum{}
	for unit := range late {
		by[unit] = nil
	}
	for _, s := range sums {
		by[s.Unit] = append(by[s.Unit], s)
	}

	rows := make([]UnitFigures, 0, len(by))
	for _, code := range codesInTreeOrder(units, by) {
		rows = append(rows, UnitFigures{
			Unit:       code,
			Name:       unitNameOrCode(units, code),
			Above:      streetNameOf(units, code),
			Figures:    summarizeDurations(by[code]),
			OverdueNow: late[code],
		})
	}

	return rows
}

// kindFigures returns the figures of each procedure with ended tasks. The procedure named by only is listed
// even without any.
func kindFigures(
	catalog []procedure.Procedure, sums []record.SpellSum, units map[string]record.Unit, only procedure.Kind,
) []KindFigures {
	var list []KindFigures
	for _, p := range catalog {
		own := slices.DeleteFunc(slices.Clone(sums), func(sum record.SpellSum) bool { return sum.Kind != p.Kind })
		if len(own) == 0 && p.Kind != only {
			continue
		}

		k := KindFigures{Kind: p.Kind, Name: p.Name, Segments: p.Segments(), Figures: summarizeDurations(own)}
		for _, stage := range p.Stages {
			here := slices.DeleteFunc(slices.Clone(own), func(sum record.SpellSum) bool {
				return sum.Stage != stage.Name
			})
			f := StageFigures{
				Stage:   stage.Name,
				Title:   stage.Title,
				Segment: stage.Segment,
				Figures: summarizeDurations(here),
				Units:   unitFigures(here, units, nil),
				Shared:  sharesClock(p, stage),
			}
			f.Limit, f.LimitDays = stagePeriod(p, stage)
			k.Stages = append(k.Stages, f)
		}

		list = append(list, k)
	}
	return list
}

// sharesClock reports whether other stages run on the same clock.
func sharesClock(p procedure.Procedure, stage procedure.Stage) bool {
	return stage.Clock != "" && slices.ContainsFunc(p.Stages, func(other procedure.Stage) bool {
		return other.Clock == stage.Clock && other.Name != stage.Name
	})
}

// stagePeriod returns a stage's period in words ("" if unknown) and in working days (0 if counted otherwise).
// It uses p's rules, which in a report are those in force in the reader's district, although a case keeps those
// of its filing day.
func stagePeriod(p procedure.Procedure, stage procedure.Stage) (string, int) {
	if stage.Within == nil {
		return "", 0
	}
	period, known := p.Period(*stage.Within)
	if !known {
		return "", 0
	}
	if period.Unit != calendar.Workday {
		return period.String(), 0
	}
	return period.String(), period.N
}

// waitFigures returns the figures of the waits for each outside party, the longest total first.
func waitFigures(sums []record.SpellSum) []WaitFigures {
	by, days := map[string][]record.SpellSum{}, map[string]int{}
	for _, s := range sums {
		by[s.AwaitedParty] = append(by[s.AwaitedParty], s)
		days[s.AwaitedParty] += s.Days * s.Count
	}

	rows := make([]WaitFigures, 0, len(by))
	for party, waits := range by {
		f := summarizeDurations(waits)
		rows = append(rows, WaitFigures{
			AwaitedParty: party,
			Count:        f.Count,
			Days:         days[party],
			Median:       f.Median,
			P90:          f.P90,
			Longest:      f.Longest,
		})
	}

	slices.SortFunc(rows, func(a, b WaitFigures) int {
		return cmp.Or(cmp.Compare(b.Days, a.Days), strings.Compare(a.AwaitedParty, b.AwaitedParty))
	})
	return rows
}
