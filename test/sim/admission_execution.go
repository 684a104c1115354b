package sim

import (
	"slices"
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
	received  map[string]bool // by community: its last answer says that the money has arrived
	executing bool

	period     int       // of the reports, from 1
	reporters  []string  // the communities that were asked for this period, until that is checked
	idleSince  time.Time // when the execution began, or the last report ended
	complaints int       // that wait for an inquiry
}

// periodDays returns the first and the last day of a monthly period. The last one ends with the matter.
func (f admissionForm) periodDays(n int) (first, last calendar.Date) {
	last = addCivilMonths(f.Start, n).AddDays(-1)
	if f.expiredOn(last) {
		last = f.End
	}
	return addCivilMonths(f.Start, n-1), last
}

// followExecutionResult says what must follow a round after the admission. No community gets the work before its money has arrived
// (城市居民委员会组织法 art. 43), and work whose last day has passed is neither listed nor handed over.
func (a *admissionAudit) followExecutionResult(r *auditedRound, answer procedure.Answer) {
	expired := a.form.expiredOn(calendar.DateOf(a.now))
	switch {
	case expired && (r.stage == "publication" || r.stage == "funding" && !a.funded):
		a.end = procedure.Lapsed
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
		}
	case r.stage == "progress":
		a.idleSince = a.now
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

// followExecution checks what time and complaints lead to.
func (a *admissionAudit) followExecution(e cases.EventView) {
	if !simultaneous(e.At, a.now) {
		a.checkExecutionSettled()
	}
	if a.executing && a.end == "" && a.openRound("progress") == nil {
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
	}
}

func (a *admissionAudit) checkExecutionSettled() {
	if a.mustList {
		a.failf("list", "the work is published at %s, and the list does not change", formatMoment(a.now))
	}
	if a.funded && !a.executing && a.openRound("handover") == nil && a.openRound("funding") == nil {
		a.failf("order", "every community has the money at %s, and the execution does not begin", formatMoment(a.now))
	}
	if a.complaints > 0 && a.period > 0 && a.openRound("inquiry") == nil {
		a.failf("complaint", "nobody examines a complaint at %s", formatMoment(a.now))
	}
	if a.reporters == nil {
		return
	}
	for i, unit := range a.reporters {
		a.reporters[i] = a.c.W.successor(unit)
	}
	for _, unit := range a.communities() {
		if !slices.Contains(a.reporters, unit) {
			a.failf("reports", "period %d asks %v, and not %s", a.period, a.reporters, unit)
		}
	}
	a.reporters = nil
}

func (a *admissionAudit) beginExecution(now time.Time) {
	a.executing = true
	a.idleSince = now
	for _, unit := range a.communities() {
		paid := slices.ContainsFunc(a.form.Communities, func(code string) bool { return a.c.W.successor(code) == unit && a.received[code] })
		if !paid || !a.listed {
			a.failf("unfunded", "the execution begins; listed: %t; %s has its money: %t", a.listed, unit, paid)
		}
	}
}

// expectPeriod notes that the next period must begin, or the matter end, if the time for it has come.
func (a *admissionAudit) expectPeriod(now time.Time) {
	if slices.Contains(a.next, "progress") {
		return
	}
	first, _ := a.form.periodDays(a.period + 1)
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
		a.next = append(a.next, slices.Repeat([]string{"progress"}, len(a.communities()))...)
	}
}

func (a *admissionAudit) checkDueDay(p procedure.Opened, want calendar.Date) {
	if d := a.clocks[p.Clock]; d.Day != want || !d.Due.Equal(atHour(want, 24)) {
		a.failf("period", "%s is due on %s at %s, not on %s", p.Title, d.Day, formatMoment(d.Due), want)
	}
}

func (a *admissionAudit) checkHandover(r *auditedRound) {
	if unit := r.seats[0].unit; !slices.Contains(a.form.Communities, unit) || a.received[unit] {
		a.failf("asked", "%s is asked for the receipt of money that it does not wait for", unit)
	}
}

func (a *admissionAudit) checkProgress(r *auditedRound, p procedure.Opened) {
	_, last := a.form.periodDays(a.period)
	a.checkDueDay(p, last)
	a.reporters = append(a.reporters, r.seats[0].unit)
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

// checkListed checks that work is listed only when it is published, for the days and communities applied for, and with its conditions.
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
		len(item.Communities) < len(a.communities()) || (item.Conditions != "") != (a.decision == procedure.AgreeIf) {
		a.failf("list", "%+v, decided with %q, is listed as %+v", a.form, a.decision, item)
	}
}
