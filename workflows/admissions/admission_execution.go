package admissions

import (
	"fmt"

	"gongzhi/calendar"
	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/workflows/caserun"
	"gongzhi/workflows/gate"
)

// Once a department's work (the "matter") has been approved, the communities carry it out and report on it period by
// period. This file runs that phase of the case.

// period is one reporting period of an admitted matter.
type period struct {
	n          int // from 1
	first, end calendar.Date
	last       bool // it ends with the matter
	reports    admission.Reports
	isClosing  bool          // its report may be sent after the matter's last day
	lastDue    calendar.Date // the day on which its report is due, once the last period runs
	finalOpens calendar.Date // the day on which a final report is asked for, once the last period runs
}

// shortRemainderDays is the longest remainder that joins the period before it.
const shortRemainderDays = 14

// hasReport reports whether the communities are asked for a report in the period. A final report is
// asked in the last one.
func (p period) hasReport() bool {
	return p.reports != admission.NoReports && (p.reports != admission.FinalReport || p.last)
}

// reportingPeriod returns the nth reporting period. All communities share it, whenever they have started.
func (c admissionCase) reportingPeriod(n int) period {
	months := max(int(c.Filing().Figures[admission.ProgressInterval]), 1)
	p := period{
		n:     n,
		first: c.facts.Start.AddMonths((n - 1) * months),
		end:   c.facts.Start.AddMonths(n * months).AddDays(-1),
	}

	p.reports = c.facts.Reports
	if p.reports == "" {
		return c.formerPeriod(p)
	}
	return c.endWithMatter(p, p.end.AddDays(shortRemainderDays))
}

// endWithMatter makes p the last period if the matter ends no later than reach.
func (c admissionCase) endWithMatter(p period, reach calendar.Date) period {
	if !c.facts.End.IsZero() && !reach.Before(c.facts.End) {
		p.end, p.last = c.facts.End, true
	}
	return p
}

// firstPeriod returns the number of the first period to report on, which is the current one.
func (c admissionCase) firstPeriod() int {
	if c.startsTogether() {
		return formerFirstPeriod
	}
	return c.currentPeriod().n
}

// currentPeriod returns the reporting period in which today lies, or else the first or the last one.
func (c admissionCase) currentPeriod() period {
	p := c.reportingPeriod(1)
	for !p.last && c.Today().After(p.end) {
		p = c.reportingPeriod(p.n + 1)
	}
	return p
}

// awaitStart waits for the matter's first day. It waits anew if a correction moves that day.
func (c admissionCase) awaitStart() {
	for again := true; again && !c.IsOver(); {
		moved := caserun.ChangeOf(c.Case, func() calendar.Date { return c.facts.Start })
		c.Await(procedure.Waiting{
			What:         "start",
			For:          "等待事项开始",
			AwaitedParty: procedure.Time,
			Outside:      true,
			Until:        new(c.facts.Start.Start()),
			Basis:        admission.Handover.Basis,
		}, moved)
		again = moved()
	}
}

// executionWait returns the description of the case's wait for the end of the matter's execution.
func (c admissionCase) executionWait() procedure.Waiting {
	w := procedure.Waiting{
		Wait:         "execution",
		What:         "execution",
		For:          "执行期届满",
		AwaitedParty: procedure.Time,
		Outside:      true,
		Basis:        admission.Execution,
	}
	if !c.facts.End.IsZero() { // a long-term matter has no last day: it ends when it is revoked
		w.Until = new(c.facts.End.End())
	}
	return w
}

// execute runs the execution phase: it collects the progress reports from period n on and examines complaints. On
// the last day or a revocation it removes the matter from the list. It closes the case once no last report and no
// payment is awaited, and continues as new when the history is long.
func (c admissionCase) execute(n int) (procedure.Outcome, error) {
	run := c.run
	run.reporting = true
	ended, continues := false, false

	c.Together(func(lane caserun.Case) {
		run.revoked = c.onLane(lane).examineComplaints(func() bool { return ended || continues })
	}, func(lane caserun.Case) {
		n, continues = c.onLane(lane).collectReports(n)
		ended = !continues
	})

	if continues && !c.isEndingEarly() {
		run.continuing = true
		return c.Execution().ContinueAsNew(n, &run.lanes)
	}
	run.reporting = false
	run.awaitsArrears = c.isInDebt()
	run.ended = true
	awaitsReports := c.awaitsClosingReports()
	if !run.awaitsArrears && !awaitsReports {
		c.endLanes()
	}

	c.Settle(c.executionWait())
	switch {
	case run.withdrawn:
		c.stopWithdrawnWork()
	case run.revoked:
		c.EarlyEnd().CleanUp(removeFromList, "撤销准入")
		c.orderStop(revocation)
	default:
		c.EarlyEnd().CleanUp(removeFromList, "到期自动退出")
	}

	if awaitsReports {
		c.awaitClosingReports()
	}
	if run.awaitsArrears {
		c.awaitArrears()
	}
	if run.withdrawn {
		return c.closeUnadmitted()
	}
	if run.revoked {
		return c.closeNamingIdle(procedure.Outcome{State: procedure.Revoked, Result: revocation})
	}

	c.Execution().Expire()
	return c.closeNamingIdle(c.exitOutcome())
}

// revocation is the result of a case whose admission an inquiry has revoked.
const revocation = "查实加码，撤销准入"

// isEndingEarly reports whether the work stops before its last day, while the case may stay open for a payment.
func (c admissionCase) isEndingEarly() bool { return c.run.revoked || c.run.withdrawn }

// collectReports runs the reporting periods from the nth on, until the matter ends or is revoked. If the case must
// continue as new before that, it returns the next period and true. After a correction of the dates it goes on with the
// period in which today lies.
func (c admissionCase) collectReports(n int) (next int, continues bool) {
	opened := 0 // the last period in this run: a new run would not know who has reported on it
	for !c.IsOver() && !c.isEndingEarly() {
		if n > opened && c.shouldContinueAsNew() {
			return n, true
		}

		opened = max(opened, n)
		p := c.reportingPeriod(n)
		c.runPeriod(p)
		if c.reportingPeriod(n).last && !c.isEndingEarly() && c.mayLastDayMove() {
			c.AwaitChanges()
		}

		switch now := c.currentPeriod(); {
		case !c.hasMoved(p) && c.reportingPeriod(n).last:
			return n, false
		case !c.hasMoved(p):
			n++
		case c.Today().After(now.end):
			return n, false
		case c.Today().Before(now.first):
			c.awaitStart()
			n = c.currentPeriod().n
		default:
			n = now.n
		}
	}
	return n, false
}

// mayLastDayMove reports whether the end of the execution must wait for corrections, which could move the last day. A
// correction of a progress report alone cannot move it.
func (c admissionCase) mayLastDayMove() bool {
	return !c.Corrections().IsCorrectingOnlyOpinions(admission.Progress) ||
		!c.UsesNewPath(gate.ExitPassesCorrectedReport)
}

// shouldContinueAsNew reports whether the case's history is long, and a new run can start from its saved state.
func (c admissionCase) shouldContinueAsNew() bool {
	return c.Execution().ShouldContinueAsNew(&c.run.lanes) && !c.isInquiring() && !c.hasTooManyOpenRounds()
}

// maxCarriedRounds is how many open handovers and reports fit into the input of a new run.
const maxCarriedRounds = 200

// hasTooManyOpenRounds reports whether the unanswered reports have outgrown the input of a new run. The case's new runs
// then replay its journal.
func (c admissionCase) hasTooManyOpenRounds() bool {
	open := slicex.Filter(c.run.lanes.All, func(lane *caserun.UnitLane) bool { return !lane.Done })
	return len(open) > maxCarriedRounds && c.UsesNewPath(gate.ManyOpenReportsStayInJournal)
}

// isInquiring reports whether a complaint is being examined, even if its task is not open yet.
func (c admissionCase) isInquiring() bool {
	return c.run.inquiring && c.UsesNewPath(gate.InquiryStaysInItsRun)
}

// hasMoved reports whether a correction has given the period p other days or another report.
func (c admissionCase) hasMoved(p period) bool {
	now := c.reportingPeriod(p.n)
	return now.first != p.first || now.end != p.end || now.reports != p.reports || now.hasReport() != p.hasReport()
}

// isCutShort reports whether the period p ends early: the work stops, or a correction that has moved p is complete.
func (c admissionCase) isCutShort(p period) bool {
	return c.isEndingEarly() || (!c.Corrections().IsFollowingChanges() && c.hasMoved(p))
}

// runPeriod asks each community that has started for its progress report of p. It waits for p's end,
// unless p is cut short.
func (c admissionCase) runPeriod(p period) {
	if p.last && p.hasReport() {
		p = c.dateLastReport(p)
	}
	if p.reports == admission.FinalReport && p.last && !c.awaitFinalReport(p) {
		return
	}

	c.run.period = &p
	c.Each(c.Execution().UnitCodes(), func(lane caserun.Case, unit string) { c.onLane(lane).askForProgress(unit, p) })
	c.WaitUntil(new(p.end.End()), "等待下一期", func() bool { return c.isCutShort(p) })
	c.run.period = nil
	c.WaitUntil(nil, "等待本期报送", func() bool { return c.run.lateReports == 0 })
}

// dateLastReport returns the last period p with the days of its report, which may be sent after the work has ended.
func (c admissionCase) dateLastReport(p period) period {
	if c.facts.Has(admission.ClosesOnLastDay) {
		return c.dateFormerLastReport(p)
	}

	afterwards := calendar.Workdays(admission.ClosingReportDays)
	p.isClosing = true
	p.lastDue = c.DeadlineFrom(c.facts.End.Start(), admission.Progress.Title, afterwards).Day
	p.finalOpens = p.end.AddDays(-finalReportDays)
	return p
}

// joinPeriod asks a community that has just started for the open period's report. Between periods it does nothing.
func (c admissionCase) joinPeriod(unit string) {
	p := c.run.period
	if p == nil || c.Today().After(p.end) {
		return
	}
	c.run.lateReports++
	c.askForProgress(unit, *p)
	c.run.lateReports--
}

// askForProgress asks a community for its progress report of the period p, unless it has already answered for p, as it
// may have before a correction moved p.
func (c admissionCase) askForProgress(unit string, p period) {
	if c.run.reported[unit] >= p.n || !p.hasReport() || c.isRemoved(unit) {
		return
	}

	subject := fmt.Sprintf("第 %d 期：%s至%s", p.n, p.first.Long(), p.end.Seen(p.first.Start()))
	if p.reports == admission.FinalReport {
		subject = c.wholeWork()
	}
	if p.hasFormerReport() {
		c.awaitFormerReport(unit, p, subject)
		return
	}
	c.startReport(unit, p, subject)
}

// examineComplaints awaits complaints of excess demands (加码) and runs an inquiry on each, until ended is true or an
// inquiry revokes the admission. It reports whether one did.
func (c admissionCase) examineComplaints(ended func() bool) (revoked bool) {
	for !c.IsOver() && !ended() {
		if !c.Execution().AwaitComplaint(ended) {
			continue
		}
		c.run.inquiring = true
		c.CopyTo("社区反映加码", admission.Supervisor(), "")
		answer := c.Decide(admission.Inquiry, caserun.Until(ended))
		c.run.inquiring = false
		if answer == procedure.Revoke {
			return true
		}
	}
	return false
}
