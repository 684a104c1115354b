package flow

import (
	"fmt"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
)

// This file dates the periods of a line `every`.

// FirstDay returns the day from which the periods count if the line is reached today. A whole run of all periods that
// has passed since day, the value of From, is left out, so that nobody has to make up for earlier years.
func (e Every) FirstDay(day string, today calendar.Date) calendar.Date {
	from, err := calendar.ParseDate(day)
	if err != nil {
		return today
	}

	passed := 0
	for e.LastDay(from, passed+e.Times).Before(today) {
		passed += e.Times
	}
	return e.LastDay(from, passed)
}

// LastDay returns the day on which period n ends if the periods count from the day first.
func (e Every) LastDay(first calendar.Date, n int) calendar.Date {
	return Gap{N: n * e.Period.N, Unit: e.Period.Unit}.AddTo(first)
}

// DescribePeriod returns the subject of the tasks of period n.
func (e Every) DescribePeriod(first calendar.Date, n int) string {
	return fmt.Sprintf("第 %d 期（至 %s）", n, e.LastDay(first, n))
}

// HasPeriodAmounts reports whether a period keeps the amount with which it has fallen due. In the formats before 11, a
// payment has the amount of its day.
func (d *Definition) HasPeriodAmounts() bool { return d.Format >= 11 }

// compilePeriodRuns tells p how the periods of its periodic stages count, and which of these stages pay by period.
func (d *Definition) compilePeriodRuns(p *procedure.Procedure) {
	p.PeriodRuns = map[string]procedure.PeriodRun{}
	for _, name := range p.PeriodicStages {
		if l := d.repetitionOf(name); l != nil {
			e := Every{Period: l.Every.Period, Times: l.Every.Times, From: l.Every.From}
			p.PeriodRuns[name] = procedure.PeriodRun{Periods: e, Times: e.Times, From: e.From, Wait: l.Name}
		}
		if stage, _ := p.Stage(name); stage.Pays != nil {
			isAsked := func(field string) bool { return slices.Contains(stage.Asks, field) }
			isTypedByPayer := slices.ContainsFunc(d.WithSources([]string{stage.Pays.Amount}), isAsked)
			stage.Pays.IsByPeriod = d.HasPeriodAmounts() && !isTypedByPayer
		}
	}
}

// repetitionOf returns the line `every` whose periods each begin with a stage and have no other, or nil. That stage is
// certain to be asked for each period that has ended.
func (d *Definition) repetitionOf(stage string) *Line {
	mayLeave := func(l Line) bool { return !l.WritesOrSends() }
	around := d.EnclosingLists(stage)
	if len(around) == 0 || around[len(around)-1].Line.Every == nil {
		return nil
	}

	l := around[len(around)-1].Line
	first, rest := l.Every.Do[0], l.Every.Do[1:]
	if first.Name != stage || len(first.When) > 0 || slices.ContainsFunc(rest, mayLeave) {
		return nil
	}
	return l
}

// IsPeriodic reports whether l is inside a list that is repeated in each period.
func (d *Definition) IsPeriodic(l Line) bool {
	return slices.ContainsFunc(d.EnclosingLists(l.Name), func(outer EnclosingList) bool {
		return outer.Line.Every != nil
	})
}
