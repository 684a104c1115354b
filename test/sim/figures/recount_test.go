package figures_test

import (
	"slices"
	"strings"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/record"
)

// This file counts the figures of each page as the handbook defines them.

// recount is one reader's view of the cases at a moment. The report's period runs from first to that moment.
type recount struct {
	reader
	cases []*caseRecord
	now   time.Time
	first calendar.Date
}

func (r recount) today() calendar.Date { return calendar.DateOf(r.now) }

func (r recount) periodQuery() string {
	return "from=" + r.first.String() + "&to=" + r.today().String()
}

func (n numbers) addIf(holds bool, path string) {
	if holds {
		n[path]++
	}
}

func (r recount) overview() numbers {
	n := numbers{}
	for _, c := range r.cases {
		if !r.sees(c) {
			continue
		}
		kind := "topics[].kinds[" + c.kind + "]"
		if !c.closed.IsZero() {
			n.addIf(calendar.DateOf(c.closed).Year == r.today().Year, kind+".ended")
			continue
		}

		n[kind+".segments["+c.segment+"].cases"]++
		work := r.judgeWork(c)
		for row, isIn := range r.listOverviewRows(kind) {
			isOwn := func(unit string) bool { return isIn(unit) && r.oversees(c, unit) }
			n.addIf(slices.ContainsFunc(c.units, isIn), row+".open")
			for focus, units := range work {
				n.addIf(slices.ContainsFunc(units, isOwn), row+"."+focus)
			}
		}

		isOverseen := func(unit string) bool { return r.oversees(c, unit) }
		n.addIf(slices.ContainsFunc(work["stuck"], isOverseen), "causes[suspended].cases")
	}

	n["late_tasks"] = r.board()["total.cells[overdue].count"]
	return n
}

// listOverviewRows returns the rows in which a case of a procedure can count, each with a test for its units.
func (r recount) listOverviewRows(kind string) map[string]func(unit string) bool {
	isAny := func(string) bool { return true }
	rows := map[string]func(string) bool{"total": isAny, kind: isAny}
	if !r.seesDistrict {
		return rows
	}

	for _, street := range r.w.Streets {
		rows["streets["+street.Code+"]"] = func(unit string) bool { return isWithin(r.w, unit, street.Code) }
	}
	rows["departments"] = func(unit string) bool {
		return !slices.ContainsFunc(r.w.Streets, func(s record.Unit) bool { return isWithin(r.w, unit, s.Code) })
	}
	return rows
}

// judgeWork returns the units whose work in a case is late, stuck, or due within seven days ("soon"). A wait belongs
// to the unit that filed the case, and so does a suspended case without a task.
func (r recount) judgeWork(c *caseRecord) map[string][]string {
	work := map[string][]string{}
	isComing := func(at time.Time) bool { return at.After(r.now) && !at.After(r.today().AddDays(7).End()) }
	for _, t := range c.tasks {
		switch {
		case !t.isOpen():
		case c.isSuspended:
			work["stuck"] = append(work["stuck"], t.holder.Unit)
		case t.isOverdue(r.now):
			work["late"] = append(work["late"], t.holder.Unit)
		case isComing(t.due):
			work["soon"] = append(work["soon"], t.holder.Unit)
		}
	}

	for _, w := range c.waits {
		if isComing(w.until) && !c.isSuspended && !isIdle(c, w) {
			work["soon"] = append(work["soon"], c.filer.Unit)
		}
	}
	if c.isSuspended && len(work["stuck"]) == 0 {
		work["stuck"] = []string{c.filer.Unit}
	}
	return work
}

// isIdle reports whether a wait only lets time pass, so that nobody has to be ready for its end.
func isIdle(c *caseRecord, w *wait) bool {
	if isDefined := strings.Contains(c.kind, "-"); isDefined {
		return !strings.HasPrefix(w.what, "display:")
	}
	idle := []string{"start", "execution", "begin", "service", "renewal", "midterm", "project", "child"}
	return slices.Contains(idle, w.what)
}

// overseenTasks yields the tasks that count in the reader's board and report.
func (r recount) overseenTasks(yield func(*caseRecord, *task) bool) {
	for _, c := range r.cases {
		for _, t := range c.tasks {
			if r.oversees(c, t.holder.Unit) && !yield(c, t) {
				return
			}
		}
	}
}

func (r recount) board() numbers {
	n := numbers{}
	for c, t := range r.overseenTasks {
		if !t.isOpen() {
			continue
		}
		for _, row := range []string{"total", "units[" + t.holder.Unit + "]"} {
			cell := row + ".cells[" + r.columnOf(c, t) + "]"
			n[row+".count"]++
			n[cell+".count"]++
			n.addIf(t.card != "" && !c.isSuspended, cell+"."+t.card)
		}
	}
	return n
}

func (r recount) columnOf(c *caseRecord, t *task) string {
	switch {
	case c.isSuspended:
		return "paused"
	case t.due.IsZero():
		return "undated"
	case t.isOverdue(r.now):
		return "overdue"
	case t.day > r.today().AddDays(14).String():
		return "later"
	}
	return t.day
}

func (r recount) desk() numbers {
	n := numbers{}
	for _, c := range r.cases {
		n.addIf(c.closed.IsZero() && r.holds(c.filer), "started")
		for _, to := range c.unread {
			n.addIf(r.holds(to), "copied")
		}

		isLateOfOthers := false
		for _, t := range c.tasks {
			isOwn := t.isOpen() && r.holds(t.holder)
			n.addIf(isOwn, "todo")
			n.addIf(isOwn && !c.isSuspended && t.day == r.today().String(), "today")
			n.addIf(isOwn && !c.isSuspended && t.card != "", t.card)
			n.addIf(t.isOpen() && t.isOverdue(r.now) && r.sees(c), "overdue")
			isFollowed := r.oversees(c, t.holder.Unit) || r.holds(c.filer)
			isLateOfOthers = isLateOfOthers || (t.isOpen() && r.columnOf(c, t) == "overdue" && isFollowed && !isOwn)
			n.addIf(t.answeredBy == r.User, "done")
		}
		n.addIf(isLateOfOthers, "overdue_of_others")
	}
	return n
}

func (r recount) report() numbers {
	n := numbers{}
	rows := map[string][]*task{}
	counted := map[[2]string]bool{} // a row and a case
	for c, t := range r.overseenTasks {
		unit := "units[" + t.holder.Unit + "]."
		n.addIf(t.isOpen() && r.columnOf(c, t) == "overdue", unit+"overdue_now")
		if t.answeredBy == "" && !t.isLate {
			continue
		}

		kind := "kinds[" + c.kind + "]."
		stage := kind + "stages[" + t.stage + "]."
		month := "months[" + t.closed.In(calendar.Zone).Format("2006-01") + "]."
		for _, row := range []string{"", kind, month, unit, stage, stage + unit} {
			rows[row] = append(rows[row], t)
		}
		for _, row := range []string{"", kind, month} {
			n.addIf(!counted[[2]string{row, c.number}], row+"cases")
			counted[[2]string{row, c.number}] = true
		}
	}

	for row, tasks := range rows {
		n.addFigures(row+"figures.", tasks)
	}
	r.addWaits(n)
	for _, c := range r.cases {
		for how := range c.altered {
			n.addIf(r.sees(c), "altered["+how+"].cases")
		}
	}
	return n
}

// addFigures counts tasks that have ended. One that nobody answered is late, but was not done and took no time.
func (n numbers) addFigures(row string, tasks []*task) {
	var durations []int
	for _, t := range tasks {
		if t.answeredBy != "" {
			durations = append(durations, countWorkingDays(t.opened, t.closed))
		}
		n.addIf(t.answeredBy == "", row+"silent")
		n.addIf(t.isDated, row+"dated")
		n.addIf(t.isLate, row+"late")
		n.addIf(t.isReturned, row+"returned")
		n.addIf(t.worst != "", row+t.worst)
	}

	n.addDurations(row, durations)
	n[row+"late_percent"] = 100 * n[row+"late"] / max(n[row+"dated"], 1)
	n[row+"returned_percent"] = 100 * n[row+"returned"] / max(len(durations), 1)
}

func (n numbers) addDurations(row string, days []int) {
	slices.Sort(days)
	n[row+"count"] = len(days)
	for name, percent := range map[string]int{"median": 50, "p90": 90, "longest": 100} {
		for i, duration := range days {
			if 100*i < percent*len(days) { // the shorter ones are not yet that share
				n[row+name] = duration
			}
		}
	}
}

// addWaits counts the waits that have ended. They belong to the unit that filed the case.
func (r recount) addWaits(n numbers) {
	durations := map[string][]int{}
	for _, c := range r.cases {
		if !r.oversees(c, c.filer.Unit) {
			continue
		}
		for _, w := range c.ended {
			row, days := "waits["+w.court+"].", countWorkingDays(w.since, w.until)
			durations[row] = append(durations[row], days)
			n[row+"days"] += days
		}
	}

	for row, days := range durations {
		n.addDurations(row, days)
	}
}
