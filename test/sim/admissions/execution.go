package admissions

import (
	"maps"
	"slices"
	"strings"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

// admissionExecution is what an admissionAudit knows of a matter from its publication on.
type admissionExecution struct {
	mustList  bool // the office has published, and the list has not changed yet
	listed    bool
	listedOn  calendar.Date
	funded    bool
	received  map[string]bool // by community that was asked: its last answer says that the money has arrived
	executing bool

	period     int            // the period of the reports, from 1
	askedIn    map[string]int // by community: the last period for which it was asked to report
	mustReport []string       // the communities that must be asked for this period now
	idleSince  time.Time      // when the execution began, or the last report ended
	complaints int            // that wait for an inquiry

	admissionClosing
}

// periodDays returns the first and the last day of a monthly period. The last one ends with the matter.
func (f admissionForm) periodDays(n int) (first, last calendar.Date) {
	return f.periodEnd(n - 1).AddDays(1), f.periodEnd(n)
}

// periodEnd returns the last day of a period. Where the meeting has chosen, it includes a short remainder.
func (f admissionForm) periodEnd(n int) calendar.Date {
	last := sim.AddCivilMonths(f.Start, n).AddDays(-1)
	if f.expiredOn(last) || (n > 0 && f.Reports != "" && f.expiredOn(last.AddDays(admissionRemainderDays+1))) {
		return f.End
	}
	return last
}

// hasReport reports whether the communities report in a period.
func (f admissionForm) hasReport(n int) bool {
	return f.Reports != "none" && (f.Reports != "final" || f.periodEnd(n) == f.End)
}

// reportDay returns when a report that is asked today is due. One that the meeting has ordered is due on a working day,
// the last one before the case closes if that can be.
func (f admissionForm) reportDay(n int, today calendar.Date) calendar.Date {
	day := f.periodEnd(n)
	if f.hasClosingReport(n) {
		return sim.AddWorkingDays(day, admissionClosingDays)
	}
	if f.Reports == "" {
		return day
	}
	for isLast := day == f.End; isLast && day.After(today) && !sim.IsWorkingDay(day); {
		day = day.AddDays(-1)
	}
	return sim.AddWorkingDays(day.AddDays(-1), 1)
}

// followExecutionResult says what must follow a round after the admission. No community gets the work before its money
// has arrived (城市居民委员会组织法 art. 43), and none waits for another's.
func (a *admissionAudit) followExecutionResult(r *sim.AuditedRound, answer procedure.Answer) {
	switch {
	case r.Stage == "publication":
		a.mustList = true
		a.lapseClock = ""
		a.lapsesAt = time.Time{}
		a.listedOn = calendar.DateOf(a.Now)
		a.Next = []string{"funding"}
		if a.form.skipsPayment() {
			a.funded = true
			a.Next = slices.Repeat([]string{"handover"}, len(a.communities()))
		}
	case r.Stage == "funding" && !a.funded:
		a.funded = true
		a.Next = slices.Repeat([]string{"handover"}, len(a.communities())+len(a.removedPayees()))
	case r.Stage == "funding" && len(a.communities()) < len(a.form.Communities):
		// the community may be one with another by now
		a.Optional = append(a.Optional, "handover")
	case r.Stage == "funding":
		a.Next = append(a.Next, "handover")
	case r.Stage == "handover":
		a.followHandover(r.Seats[0].Unit, answer)
	case r.Stage == "progress":
		if a.form.Reports == "" && !a.form.hasClosingReport(a.period) { // an ordered report holds nothing up
			a.idleSince = a.Now
		}
	case answer == procedure.Revoke && a.endsAs != "":
		if a.listed {
			a.endsAs = procedure.Revoked
		}
	case answer == procedure.Revoke && a.isInDebt():
		a.endsAs = procedure.Revoked
		a.VoidOpenRoundsOf("progress")
	case answer == procedure.Revoke:
		a.End = procedure.Revoked
		a.VoidOpenRounds()
	}
}

// followHandover says what must follow a community's answer about its money.
func (a *admissionAudit) followHandover(unit string, answer procedure.Answer) {
	if answer == procedure.Missing {
		a.Next = append(a.Next, "funding")
		return
	}
	if answer != procedure.Received || slices.Contains(a.removedPayees(), unit) {
		delete(a.received, unit)
		return
	}

	a.received[unit] = true
	_, last := a.form.periodDays(a.period)
	switch {
	case a.owesLastReport() && len(a.communities()) < len(a.form.Communities):
		a.Optional = append(a.Optional, "progress")
	case a.owesLastReport():
		a.Next = append(a.Next, "progress")
	case a.endsAs == "" && a.period > 0 && !calendar.DateOf(a.Now).After(last):
		a.expectReport(a.C.W.Successor(unit))
	}
}

// communities returns the communities of the application as they exist today.
func (a *admissionAudit) communities() (units []string) {
	for _, code := range a.form.Communities {
		units = append(units, a.C.W.Successor(code))
	}
	slices.Sort(units)
	return slices.Compact(units)
}

// paid reports whether a community has confirmed its money: itself or any that was merged into it, and all of
// them that were asked.
func (a *admissionAudit) paid(unit string) (some, all bool) {
	all = true
	for code, received := range a.received {
		if a.C.W.Successor(code) == unit {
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
	merged := slices.ContainsFunc(a.form.Communities, func(code string) bool {
		return code != unit && a.C.W.Successor(code) == unit
	})
	switch some, all := a.paid(unit); {
	case all && (!merged || (a.OpenRound("progress") == nil && a.allPaid() && !a.wasAsked(unit))):
		a.Next = append(a.Next, "progress")
		a.mustReport = append(a.mustReport, unit)
	case some:
		a.Optional = append(a.Optional, "progress")
	}
}

// wasAsked reports whether a community, or one that was merged into it, has been asked for this period's report.
func (a *admissionAudit) wasAsked(unit string) bool {
	for code, period := range a.askedIn {
		if period == a.period && a.C.W.Successor(code) == unit {
			return true
		}
	}
	return false
}

func (a *admissionAudit) allPaid() bool {
	return !slices.Contains(slices.Collect(maps.Values(a.received)), false)
}

// expectLapse notes that a matter which no community has accepted ends with its last day, whoever is silent.
func (a *admissionAudit) expectLapse(now time.Time) {
	if !a.Approved || a.executing || a.End != "" || a.form.End.IsZero() || a.form.Urgent {
		return
	}
	due := sim.LaterTime(a.approvedAt, sim.AtHour(a.form.End, 24))
	if now.Before(due.Add(-sim.SameMoment)) {
		return
	}
	a.End = procedure.Lapsed
	if !sim.Simultaneous(now, due) {
		a.Failf("expired", "the matter goes on after its last day, until %s", sim.FormatMoment(now))
	}
}

// followExecution checks what time and complaints lead to.
func (a *admissionAudit) followExecution(e cases.EventView) {
	if !sim.Simultaneous(e.At, a.Now) {
		a.checkExecutionSettled()
	}
	a.expectLapse(e.At)
	awaitsReport := a.form.Reports == "" && a.OpenRound("progress") != nil && !a.isClosingReportOpen()
	if a.executing && a.End == "" && a.endsAs == "" && !awaitsReport {
		a.expectPeriod(e.At)
	}
	a.followClosing(e)

	switch e.Type {
	case procedure.ListPublished:
		a.checkListed(e)
	case procedure.CasePhased:
		a.beginExecution(e.At)
	case procedure.CaseComplained:
		a.complaints++
	case procedure.StageEntered:
		var p procedure.Entered
		a.C.Decode(e.Data, &p)
		if p.Stage == "inquiry" && a.complaints > 0 {
			a.complaints--
			a.Optional = append(a.Optional, p.Stage)
			a.checkSupervisionTold()
		}
	case procedure.CaseClosed:
		if a.listedItem() != nil {
			a.Failf("list", "the work stays on the list after the case has ended")
		}
		if e.Actor.User != "" && e.Actor.Role != procedure.Operator && a.isInDebt() {
			a.Failf("emergency", "a withdrawal ends the case before the communities have confirmed their money")
		}
		a.checkResult()
	}
}

// checkResult checks that the result of a completed matter names the communities that never accepted it, and no other.
func (a *admissionAudit) checkResult() {
	w := a.C.W
	merged := slices.ContainsFunc(a.form.Communities, func(code string) bool { return w.Successor(code) != code })
	if a.C.Case.State != procedure.Completed || merged {
		return
	}

	for _, t := range a.C.Tasks {
		if t.Stage != "handover" || t.Added != "" {
			continue
		}
		seat := a.C.Seat(t.ID)
		received, isOwed := a.received[seat.Unit]
		if isOwed && strings.Contains(a.C.Case.Result, seat.UnitName) == received {
			a.Failf("outcome", "%s has its money: %t; the result is %s",
				seat.UnitName, a.received[seat.Unit], a.C.Case.Result)
		}
	}
}

func (a *admissionAudit) checkExecutionSettled() {
	if a.mustList {
		a.Failf("list", "the work is published at %s, and the list does not change", sim.FormatMoment(a.Now))
	}
	if a.endsAs != "" && !a.awaitsPayment() {
		a.Failf("emergency", "everybody is paid at %s, and the case goes on", sim.FormatMoment(a.Now))
	}
	if a.anyPaid() && !a.executing && a.endsAs == "" {
		a.Failf("order", "a community has the money at %s, and the execution does not begin", sim.FormatMoment(a.Now))
	}
	if a.complaints > 0 && a.period > 0 && a.OpenRound("inquiry") == nil {
		a.Failf("complaint", "nobody examines a complaint at %s", sim.FormatMoment(a.Now))
	}
	if len(a.mustReport) > 0 {
		a.Failf("reports", "period %d does not ask %v", a.period, a.mustReport)
	}

	a.mustReport = nil
}

func (a *admissionAudit) beginExecution(now time.Time) {
	a.executing = true
	a.idleSince = now
	if !a.anyPaid() || !a.listed {
		a.Failf("unfunded", "the execution begins; listed: %t; a community has its money: %t", a.listed, a.anyPaid())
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
	if slices.Contains(a.Next, "progress") {
		return
	}

	first, _ := a.form.periodDays(a.period + 1)
	// it begins without an event
	for !a.form.hasReport(a.period+1) && !a.form.expiredOn(first) && !now.Before(sim.AtHour(first, 0)) {
		a.period++
		first, _ = a.form.periodDays(a.period + 1)
	}

	over := a.form.expiredOn(first)
	if over {
		first = a.form.End.AddDays(1)
	} else if a.form.Reports == "final" && a.form.hasReport(a.period+1) {
		last := a.form.End
		if !a.form.hasClosingReport(a.period + 1) {
			last = a.form.reportDay(a.period+1, first)
		}
		first = sim.LaterDay(first, last.AddDays(-admissionFinalReportDays))
	}

	due := sim.LaterTime(a.idleSince, sim.AtHour(first, 0))
	switch {
	case now.Before(due.Add(-sim.SameMoment)):
	case !sim.Simultaneous(now, due):
		a.Failf("reports", "nothing follows period %d at %s", a.period, sim.FormatMoment(due))
	case over && a.isClosingReportOpen():
		a.expectClosingReports()
	case over && a.form.Urgent && a.form.Fen > 0 && a.awaitsPayment():
		a.endsAs = procedure.Completed
		a.VoidOpenRoundsOf("progress", "inquiry")
	case over:
		a.End = procedure.Completed
		a.VoidOpenRounds()
	default:
		a.period++
		for _, unit := range a.communities() {
			a.expectReport(unit)
		}
	}
}

func (a *admissionAudit) checkDueDay(p procedure.Opened, want calendar.Date) {
	if d := a.Clocks[p.Clock]; d.Day != want || !d.Due.Equal(sim.AtHour(want, 24)) {
		a.Failf("period", "%s is due on %s at %s, not on %s", p.Title, d.Day, sim.FormatMoment(d.Due), want)
	}
}

func (a *admissionAudit) checkHandover(r *sim.AuditedRound) {
	unit := r.Seats[0].Unit
	if slices.Contains(a.removedPayees(), unit) {
		return
	}
	if !slices.Contains(a.form.Communities, unit) || a.received[unit] {
		a.Failf("asked", "%s is asked for the receipt of money that it does not wait for", unit)
	}
	a.received[unit] = false
}

func (a *admissionAudit) checkProgress(r *sim.AuditedRound, p procedure.Opened) {
	today := calendar.DateOf(r.Entered)
	if a.owesLastReport() {
		a.checkDueDay(p, sim.AddWorkingDays(today.AddDays(admissionFinalReportDays-1), 1))
	} else {
		a.checkDueDay(p, a.form.reportDay(a.period, today))
		a.noteReport(r)
	}
	unit := a.C.W.Successor(r.Seats[0].Unit)
	if some, _ := a.paid(unit); !some {
		a.Failf("unfunded", "%s is asked for a report without its money", unit)
	}
	a.askedIn[unit] = a.period
	sim.RemoveOne(&a.mustReport, unit)
}

func (a *admissionAudit) checkSupervisionTold() {
	told := slices.ContainsFunc(a.copies, func(h procedure.Holder) bool { return h.Role == procedure.Supervision })
	if !told && len(a.C.W.Holders("", procedure.Supervision)) > 0 {
		a.Failf("complaint", "督查 gets no copy of a complaint")
	}
	a.copies = nil
}

// listedItem returns the entry of the case on the list in force; nil: it has none.
func (a *admissionAudit) listedItem() *procedure.ListItem {
	for _, item := range a.C.W.ListedItems() {
		if item.Case == a.C.Number {
			return &item
		}
	}
	return nil
}

// checkListed checks that work is listed only when it is published, for the days and communities that were decided, and
// with its conditions.
func (a *admissionAudit) checkListed(e cases.EventView) {
	var p procedure.Published
	a.C.Decode(e.Data, &p)
	if !slices.ContainsFunc(p.Changes, func(change procedure.ListChange) bool { return change.Op == "add" }) {
		return
	}

	if !a.mustList {
		a.Failf("list", "the work is listed at %s, where nobody has published it", sim.FormatMoment(e.At))
	}
	a.mustList = false
	a.listed = true
	if !a.C.Open() || a.form.expiredOn(a.C.W.Today()) { // the list no longer shows it
		return
	}

	until := ""
	if !a.form.End.IsZero() {
		until = a.form.End.String()
	}

	start := a.form.Start
	if !a.form.Urgent {
		start = sim.LaterDay(start, a.listedOn)
	}

	item := a.listedItem()
	if item == nil ||
		item.Title != a.form.Title ||
		item.Kind != "assist" ||
		item.Start != start.String() ||
		item.ValidUntil != until ||
		len(item.Communities) < len(a.communities()) ||
		len(item.Communities) > len(a.form.Communities) ||
		(item.Conditions != "") != (a.decision == procedure.AgreeIf) {
		a.Failf("list", "%+v, decided with %q, is listed as %+v", a.form, a.decision, item)
	}
}
