package sim

import (
	"maps"
	"slices"
	"strings"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/cases"
	"gongzhi/procedure"
)

// admissionExecution is what an admissionAudit knows of a matter from its publication on.
type admissionExecution struct {
	mustList  bool // the office has published, and the list has not changed yet
	listed    bool
	funded    bool
	received  map[string]bool // by community that was asked: its last answer says that the money has arrived
	executing bool

	period     int       // of the reports, from 1
	mustReport []string  // the communities that must be asked for this period now
	idleSince  time.Time // when the execution began, or the last report ended
	complaints int       // that wait for an inquiry
}

// periodDays returns the first and the last day of a monthly period. The last one ends with the matter.
func (f admissionForm) periodDays(n int) (first, last calendar.Date) {
	return f.periodEnd(n - 1).AddDays(1), f.periodEnd(n)
}

// periodEnd returns the last day of a period. Where the meeting has chosen, it includes a short remainder.
func (f admissionForm) periodEnd(n int) calendar.Date {
	last := addCivilMonths(f.Start, n).AddDays(-1)
	if f.expiredOn(last) || n > 0 && f.Reports != "" && f.expiredOn(last.AddDays(admissionRemainderDays+1)) {
		return f.End
	}
	return last
}

// hasReport reports whether the communities report in a period.
func (f admissionForm) hasReport(n int) bool {
	return f.Reports != "none" && (f.Reports != "final" || f.periodEnd(n) == f.End)
}

// reportDay returns when a report that is asked today is due. One that the meeting has ordered is due on a working day, the
// last one before the case closes if that can be.
func (f admissionForm) reportDay(n int, today calendar.Date) calendar.Date {
	day := f.periodEnd(n)
	if f.Reports == "" {
		return day
	}
	for isLast := day == f.End; isLast && day.After(today) && !isWorkingDay(day); {
		day = day.AddDays(-1)
	}
	return addWorkingDays(day.AddDays(-1), 1)
}

// isOrderedReport reports whether a stage asks for a report that the joint meeting has chosen.
func (c *Case) isOrderedReport(stage string) bool {
	return c.Case.Kind == "admission" && stage == "progress" && admissionFormOf(c).Reports != ""
}

// followExecutionResult says what must follow a round after the admission. No community gets the work before its money has arrived
// (城市居民委员会组织法 art. 43), and none waits for another's.
func (a *admissionAudit) followExecutionResult(r *auditedRound, answer procedure.Answer) {
	switch {
	case r.stage == "publication":
		a.mustList = true
		a.lapseClock = ""
		a.lapsesAt = time.Time{}
		a.next = []string{"funding"}
	case r.stage == "funding" && !a.funded:
		a.funded = true
		a.next = slices.Repeat([]string{"handover"}, len(a.communities()))
	case r.stage == "funding" && len(a.communities()) < len(a.form.Communities): // the community may be one with another by now
		a.optional = append(a.optional, "handover")
	case r.stage == "funding":
		a.next = append(a.next, "handover")
	case r.stage == "handover":
		a.received[r.seats[0].unit] = answer == procedure.Received
		if answer != procedure.Received {
			a.next = append(a.next, "funding")
		} else if _, last := a.form.periodDays(a.period); a.period > 0 && !calendar.DateOf(a.now).After(last) {
			a.expectReport(a.c.W.successor(r.seats[0].unit))
		}
	case r.stage == "progress":
		if a.form.Reports == "" { // an ordered report holds nothing up
			a.idleSince = a.now
		}
	case answer == procedure.Revoke:
		a.end = procedure.Revoked
		a.voidOpenRounds()
	}
}

// communities returns the communities of the application as they exist today.
func (a *admissionAudit) communities() (units []string) {
	for _, code := range a.form.Communities {
		units = append(units, a.c.W.successor(code))
	}
	slices.Sort(units)
	return slices.Compact(units)
}

// paid reports whether a community has confirmed its money: itself or any that was merged into it, and all of them that were asked.
func (a *admissionAudit) paid(unit string) (some, all bool) {
	all = true
	for code, received := range a.received {
		if a.c.W.successor(code) == unit {
			some = some || received
			all = all && received
		}
	}
	return some, some && all
}

func (a *admissionAudit) anyPaid() bool {
	return slices.Contains(slices.Collect(maps.Values(a.received)), true)
}

// expectReport notes that a community is asked for its report if it has its money. Of merged ones, one is asked.
func (a *admissionAudit) expectReport(unit string) {
	if !a.form.hasReport(a.period) {
		return
	}
	merged := slices.ContainsFunc(a.form.Communities, func(code string) bool { return code != unit && a.c.W.successor(code) == unit })
	switch some, all := a.paid(unit); {
	case all && (!merged || a.openRound("progress") == nil && a.allPaid()):
		a.next = append(a.next, "progress")
		a.mustReport = append(a.mustReport, unit)
	case some:
		a.optional = append(a.optional, "progress")
	}
}

func (a *admissionAudit) allPaid() bool {
	return !slices.Contains(slices.Collect(maps.Values(a.received)), false)
}

// expectLapse notes that a matter which no community has accepted ends with its last day, whoever is silent.
func (a *admissionAudit) expectLapse(now time.Time) {
	if !a.approved || a.executing || a.end != "" || a.form.End.IsZero() {
		return
	}
	due := laterTime(a.approvedAt, atHour(a.form.End, 24))
	if now.Before(due.Add(-sameMoment)) {
		return
	}
	a.end = procedure.Lapsed
	if !simultaneous(now, due) {
		a.failf("expired", "the matter goes on after its last day, until %s", formatMoment(now))
	}
}

// followExecution checks what time and complaints lead to.
func (a *admissionAudit) followExecution(e cases.EventView) {
	if !simultaneous(e.At, a.now) {
		a.checkExecutionSettled()
	}
	a.expectLapse(e.At)
	if a.executing && a.end == "" && (a.form.Reports != "" || a.openRound("progress") == nil) {
		a.expectPeriod(e.At)
	}
	switch e.Type {
	case procedure.ListPublished:
		a.checkListed(e)
	case procedure.CasePhased:
		a.beginExecution(e.At)
	case procedure.CaseComplained:
		a.complaints++
	case procedure.StageEntered:
		var p procedure.Entered
		a.c.Decode(e.Data, &p)
		if p.Stage == "inquiry" && a.complaints > 0 {
			a.complaints--
			a.optional = append(a.optional, p.Stage)
			a.checkSupervisionTold()
		}
	case procedure.CaseClosed:
		if a.listedItem() != nil {
			a.failf("list", "the work stays on the list after the case has ended")
		}
		a.checkResult()
	}
}

// checkResult checks that the result of a completed matter names the communities that never accepted it, and no other.
func (a *admissionAudit) checkResult() {
	w := a.c.W
	merged := slices.ContainsFunc(a.form.Communities, func(code string) bool { return w.successor(code) != code })
	if a.c.Case.State != procedure.Completed || merged {
		return
	}
	for _, t := range a.c.Tasks {
		if t.Stage != "handover" || t.Added != "" {
			continue
		}
		if seat := a.c.seat(t.ID); strings.Contains(a.c.Case.Result, seat.UnitName) == a.received[seat.Unit] {
			a.failf("outcome", "%s has its money: %t; the result is %s", seat.UnitName, a.received[seat.Unit], a.c.Case.Result)
		}
	}
}

func (a *admissionAudit) checkExecutionSettled() {
	if a.mustList {
		a.failf("list", "the work is published at %s, and the list does not change", formatMoment(a.now))
	}
	if a.anyPaid() && !a.executing {
		a.failf("order", "a community has the money at %s, and the execution does not begin", formatMoment(a.now))
	}
	if a.complaints > 0 && a.period > 0 && a.openRound("inquiry") == nil {
		a.failf("complaint", "nobody examines a complaint at %s", formatMoment(a.now))
	}
	if len(a.mustReport) > 0 {
		a.failf("reports", "period %d does not ask %v", a.period, a.mustReport)
	}
	a.mustReport = nil
}

func (a *admissionAudit) beginExecution(now time.Time) {
	a.executing = true
	a.idleSince = now
	if !a.anyPaid() || !a.listed {
		a.failf("unfunded", "the execution begins; listed: %t; a community has its money: %t", a.listed, a.anyPaid())
	}
	for !a.form.expiredOn(calendar.DateOf(now)) { // the reports begin with the period that is running
		if _, last := a.form.periodDays(a.period + 1); !calendar.DateOf(now).After(last) {
			break
		}
		a.period++
	}
}

// expectPeriod notes that the next period must begin, or the matter end, if the time for it has come.
func (a *admissionAudit) expectPeriod(now time.Time) {
	if slices.Contains(a.next, "progress") {
		return
	}
	first, _ := a.form.periodDays(a.period + 1)
	for !a.form.hasReport(a.period+1) && !a.form.expiredOn(first) && !now.Before(atHour(first, 0)) { // it begins without an event
		a.period++
		first, _ = a.form.periodDays(a.period + 1)
	}
	over := a.form.expiredOn(first)
	if over {
		first = a.form.End.AddDays(1)
	}
	due := laterTime(a.idleSince, atHour(first, 0))
	switch {
	case now.Before(due.Add(-sameMoment)):
	case !simultaneous(now, due):
		a.failf("reports", "nothing follows period %d at %s", a.period, formatMoment(due))
	case over:
		a.end = procedure.Completed
		a.voidOpenRounds()
	default:
		a.period++
		for _, unit := range a.communities() {
			a.expectReport(unit)
		}
	}
}

func (a *admissionAudit) checkDueDay(p procedure.Opened, want calendar.Date) {
	if d := a.clocks[p.Clock]; d.Day != want || !d.Due.Equal(atHour(want, 24)) {
		a.failf("period", "%s is due on %s at %s, not on %s", p.Title, d.Day, formatMoment(d.Due), want)
	}
}

func (a *admissionAudit) checkHandover(r *auditedRound) {
	unit := r.seats[0].unit
	if !slices.Contains(a.form.Communities, unit) || a.received[unit] {
		a.failf("asked", "%s is asked for the receipt of money that it does not wait for", unit)
	}
	a.received[unit] = false
}

func (a *admissionAudit) checkProgress(r *auditedRound, p procedure.Opened) {
	a.checkDueDay(p, a.form.reportDay(a.period, calendar.DateOf(r.entered)))
	unit := a.c.W.successor(r.seats[0].unit)
	if some, _ := a.paid(unit); !some {
		a.failf("unfunded", "%s is asked for a report without its money", unit)
	}
	removeOne(&a.mustReport, unit)
}

func (a *admissionAudit) checkSupervisionTold() {
	told := slices.ContainsFunc(a.copies, func(h procedure.Holder) bool { return h.Role == procedure.Supervision })
	if !told && len(a.c.W.Holders("", procedure.Supervision)) > 0 {
		a.failf("complaint", "督查 gets no copy of a complaint")
	}
	a.copies = nil
}

// listedItem returns the entry of the case on the list in force; nil: it has none.
func (a *admissionAudit) listedItem() *procedure.ListItem {
	for _, item := range a.c.W.listedItems() {
		if item.Case == a.c.Number {
			return &item
		}
	}
	return nil
}

// checkListed checks that work is listed only when it is published, for the days and communities that were decided, and with its conditions.
func (a *admissionAudit) checkListed(e cases.EventView) {
	var p procedure.Published
	a.c.Decode(e.Data, &p)
	if !slices.ContainsFunc(p.Changes, func(change procedure.ListChange) bool { return change.Op == "add" }) {
		return
	}
	if !a.mustList {
		a.failf("list", "the work is listed at %s, where nobody has published it", formatMoment(e.At))
	}
	a.mustList = false
	a.listed = true
	if !a.c.Open() { // the list no longer shows it
		return
	}
	until := ""
	if !a.form.End.IsZero() {
		until = a.form.End.String()
	}
	item := a.listedItem()
	if item == nil || item.Title != a.form.Title || item.Kind != "assist" || item.Start != a.form.Start.String() || item.ValidUntil != until ||
		len(item.Communities) < len(a.communities()) || len(item.Communities) > len(a.form.Communities) ||
		(item.Conditions != "") != (a.decision == procedure.AgreeIf) {
		a.failf("list", "%+v, decided with %q, is listed as %+v", a.form, a.decision, item)
	}
}
