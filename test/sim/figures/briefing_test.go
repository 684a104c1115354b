package figures_test

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"

	"gongzhi/calendar"
	"gongzhi/internal/document/documenttest"
	"gongzhi/internal/record"
)

// This file recounts the leader's page for this month, and finds its late cases wherever else they are shown.

// months returns this month so far, and the same days of the last one.
func (r recount) months() (present, previous record.Days) {
	first := r.today().AddDays(1 - r.today().Day)
	return record.Days{From: first, To: r.today()}, record.Days{From: first.AddMonths(-1), To: r.today().AddMonths(-1)}
}

// lateUnits returns the overseen units that were late in a case at the end of a day, or now if that is today.
func (r recount) lateUnits(c *caseRecord, day calendar.Date) (units []string) {
	for _, s := range c.suspensions {
		if s.since.Before(day.End()) && (s.until.IsZero() || !s.until.Before(day.End())) {
			return nil
		}
	}

	for _, t := range c.tasks {
		isStillLate := t.isOpen() && t.isOverdue(r.now)
		endedLater := t.isLate && calendar.DateOf(t.closed).After(day)
		wasDue := !t.due.IsZero() && t.due.Before(day.End()) && t.opened.Before(day.End())
		if (isStillLate || endedLater) && wasDue && r.oversees(c, t.holder.Unit) {
			units = append(units, t.holder.Unit)
		}
	}
	return units
}

// unitRow returns the row of the reader's table of units in which a unit counts, or "".
func (r recount) unitRow(unit string) string {
	if r.seesDistrict || len(r.districtKinds) > 0 {
		for _, street := range r.w.Streets {
			if isWithin(r.w, unit, street.Code) {
				return "units[" + street.Code + "]"
			}
		}
	} else if !isWithin(r.w, unit, r.Unit) {
		return ""
	}
	return "units[" + unit + "]"
}

func (r recount) briefing() numbers {
	n := numbers{}
	for _, c := range r.cases {
		if r.sees(c) {
			r.addToRows(n, c)
			r.addToFigures(n, c)
		}
	}

	for path, closed := range maps.Clone(n) {
		if row, ok := strings.CutSuffix(path, ".closed"); ok {
			n[row+".percent"] = 100 * n[row+".on_time"] / closed
		}
	}
	delete(n, "figures.on_time")
	delete(n, "previous.on_time")
	return n
}

// untimelyUnits returns the overseen units whose task in a case has ended late.
func (r recount) untimelyUnits(c *caseRecord) (units []string) {
	for _, t := range c.tasks {
		if t.isLate && r.oversees(c, t.holder.Unit) {
			units = append(units, t.holder.Unit)
		}
	}
	return units
}

// awaitedUnits returns the overseen units for which an open case waits.
func (r recount) awaitedUnits(c *caseRecord) (units []string) {
	for _, t := range c.tasks {
		if t.isOpen() {
			units = append(units, t.holder.Unit)
		}
	}
	if len(units) == 0 {
		units = []string{c.filer.Unit}
	}
	return slices.DeleteFunc(units, func(unit string) bool { return !r.oversees(c, unit) })
}

func (r recount) addToRows(n numbers, c *caseRecord) {
	present, previous := r.months()
	isClosed := !c.closed.IsZero() && isOn(calendar.DateOf(c.closed), present)
	rows := map[string]bool{"total": false, "kinds[" + c.kind + "]": false} // whether each is that of a unit
	for _, unit := range c.units {
		rows[r.unitRow(unit)] = true
	}
	delete(rows, "")

	for row, isOfUnit := range rows {
		has := func(units []string) bool {
			return slices.ContainsFunc(units, func(unit string) bool { return !isOfUnit || r.unitRow(unit) == row })
		}
		n.addIf(c.closed.IsZero() && (!isOfUnit || has(r.awaitedUnits(c))), row+".open")
		n.addIf(has(r.lateUnits(c, present.To)), row+".late")
		n.addIf(has(r.lateUnits(c, previous.To)), row+".late_before")
		n.addIf(isClosed, row+".closed")
		n.addIf(isClosed && !has(r.untimelyUnits(c)), row+".on_time")
	}
}

func (r recount) addToFigures(n numbers, c *caseRecord) {
	present, previous := r.months()
	for name, days := range map[string]record.Days{"figures": present, "previous": previous} {
		isClosed := !c.closed.IsZero() && isOn(calendar.DateOf(c.closed), days)
		n.addIf(len(r.lateUnits(c, days.To)) > 0, name+".late")
		n.addIf(isClosed, name+".closed")
		n.addIf(isClosed && len(r.untimelyUnits(c)) == 0, name+".on_time")
		n.addIf(isOn(calendar.DateOf(c.started), days), name+".started")
	}

	for day := previous.From; !day.After(present.To); day = day.AddDays(1) {
		n.addIf(len(r.lateUnits(c, day)) > 0, "backlog["+day.String()+"].cases")
	}
}

func isOn(day calendar.Date, days record.Days) bool {
	return !day.Before(days.From) && !day.After(days.To)
}

// listCases returns the numbers of the cases of a filter.
func (r recount) listCases(filter string) (list []string) {
	var page record.Page[record.Case]
	r.Get("/cases?limit=200&" + filter).Must().Into(&page)
	for _, c := range page.Items {
		list = append(list, c.Number)
	}
	return list
}

var (
	lateSection = regexp.MustCompile(`(?s)超期的办件（\d+ 件）(.*)7 天内到期的办件`)
	lateFigure  = regexp.MustCompile(`当前超期 (\d+) 件`)
)

// readLateCases counts the cases that the figures of the leader's page open, and names the late cases of the list, of
// the Word file and, for those who have it, of the monitor.
func readLateCases(t *testing.T, r recount, counted numbers, shown shownPage) (want, got numbers) {
	want, got = numbers{}, numbers{}
	for figure, filter := range r.listFilters(shown) {
		if counted[figure] > 0 { // a zero in the tables is no link
			want[figure], got[figure] = counted[figure], len(r.listCases(filter))
		}
	}

	word := documenttest.TextOf(t, r.Get("/briefing.docx").Must().Body)
	want["word["+fmt.Sprint(counted["total.late"])+"]"] = 1
	got["word["+lateFigure.FindStringSubmatch(word)[1]+"]"] = 1
	places := map[string]string{
		"list": strings.Join(r.listCases("focus=late&held_by=own"), " "),
		"word": lateSection.FindStringSubmatch(word)[1],
	}
	if r.watches {
		places["monitor"], got["monitor"] = r.readMonitor()
		want["monitor"] = counted["total.late"]
	}

	for _, c := range r.cases {
		for place, text := range places {
			want.addIf(r.sees(c) && len(r.lateUnits(c, r.today())) > 0, place+"["+c.number+"]")
			got.addIf(strings.Contains(text, c.number), place+"["+c.number+"]")
		}
	}
	return want, got
}

// readMonitor returns the numbers of the cases that the monitor marks as late, and its count of them.
func (r recount) readMonitor() (list string, count int) {
	var monitor struct {
		LateCases int `json:"late_cases"`
		Rows      []struct {
			Case string
			Late bool
		}
	}
	r.Get("/ops/rows").Must().Into(&monitor)
	for _, row := range monitor.Rows {
		if row.Late {
			list += row.Case + " "
		}
	}
	return list, monitor.LateCases
}

// listFilters returns the filter of the case list that each figure of the page opens.
func (r recount) listFilters(shown shownPage) map[string]string {
	present, previous := r.months()
	period := func(name string, days record.Days) string {
		return fmt.Sprintf("%s_from=%s&%[1]s_to=%[3]s", name, days.From, days.To)
	}
	filters := map[string]string{
		"total.open":       "open=true",
		"figures.started":  period("started", present),
		"previous.started": period("started", previous),
		"previous.closed":  period("closed", previous),
	}

	rows := map[string]string{"total": "held_by=own"}
	for row, name := range shown.names {
		unit, isUnit := strings.CutPrefix(strings.TrimSuffix(row, "]"), "units[")
		if !isUnit {
			continue
		}
		rows[row] = "held_by=own&area=" + unit
		if strings.HasSuffix(name, "本级") {
			rows[row] = "held_by=itself&area=" + unit
		}
		filters[row+".open"] = rows[row] + "&focus=awaited"
	}

	for row, of := range rows {
		filters[row+".late"] = of + "&focus=late"
		filters[row+".late_before"] = of + "&late_on=" + previous.To.String()
		filters[row+".closed"] = of + "&" + period("closed", present)
		filters[row+".on_time"] = filters[row+".closed"] + "&on_time=true"
	}
	return filters
}
