package admissions

import (
	"cmp"
	"fmt"

	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/procedure"
	"gongzhi/workflows/caserun"
	"gongzhi/workflows/gate"
)

// The meeting that approves a department's work (the joint meeting) can order progress reports from the communities.
// Such a report is accepted until the case closes. Each runs in a parallel branch (lane), so that a late one delays
// neither the next period nor continue-as-new. Only the report on the last period, the closing report, keeps the case
// open after the work has ended.

// finalReportDays is how many days before the end of the work the final report is asked for.
const finalReportDays = 7

// awaitFinalReport waits until the final report of the last period p is to be asked for. It returns false
// if p is cut short.
func (c admissionCase) awaitFinalReport(p period) bool {
	if !p.finalOpens.After(c.Today()) || !c.UsesNewPath(gate.FinalReportOpensNearEnd) {
		return true
	}
	return !c.WaitUntil(new(p.finalOpens.Start()), "等待结束报送", func() bool { return c.isCutShort(p) })
}

// startReport asks a community for its report of the period p, and returns at once.
func (c admissionCase) startReport(unit string, p period, subject string) {
	lane := &caserun.UnitLane{Unit: unit}
	moot := func() bool {
		if c.run.ended {
			return !c.awaitsClosingReports()
		}
		return !c.Corrections().IsFollowingChanges() && c.hasMoved(p)
	}
	edit := admission.ChosenProgress
	if p.isClosing {
		edit = admission.ClosingProgress
		c.run.closing++
	}

	c.Units().Start(&c.run.lanes, lane, func(inner caserun.Case) {
		answer, _ := inner.Units().DecideOn(
			lane,
			admission.Progress,
			caserun.Edited(edit),
			caserun.ForCommunity(unit),
			inner.Deadlines().DueSoon(cmp.Or(p.lastDue, p.end)),
			caserun.About(subject),
			caserun.Until(moot),
		)
		lane.Done = true
		if p.isClosing {
			c.run.closing--
		}
		if answer != procedure.NoAnswer {
			c.run.reported[unit] = max(c.run.reported[unit], p.n)
		}
	})
}

// awaitsClosingReports reports whether a closing report is open, and still needed.
func (c admissionCase) awaitsClosingReports() bool {
	return c.run.closing > 0 && !c.isEndingEarly() && c.facts.Reports != admission.NoReports
}

// awaitClosingReports keeps the case of ended work open until each closing report is sent, or its time is up.
// A complaint that arrives meanwhile is examined to its end.
func (c admissionCase) awaitClosingReports() {
	c.Expect(admission.AwaitingReports())
	isDone := func() bool { return !c.awaitsClosingReports() && !c.run.inquiring }
	if c.examineComplaints(func() bool { return isDone() || c.isEndingEarly() }) {
		c.run.revoked = true
	}
	c.Settle(admission.AwaitingReports())

	if !c.run.awaitsArrears {
		c.endLanes()
	}
}

// wholeWork returns the subject of a report on the whole of a temporary matter.
func (c admissionCase) wholeWork() string {
	return fmt.Sprintf("全部工作：%s至%s", c.facts.Start.Long(), c.facts.End.Seen(c.facts.Start.Start()))
}

// askForLastReport asks a community for one ordered report, if it has confirmed the money of an emergency after the
// last day. The case waits for it until it is due.
func (c admissionCase) askForLastReport(unit string) {
	isOrdered := c.facts.Reports != "" && c.facts.Reports != admission.NoReports
	isAdmitted := c.run.unadmitted == nil && !c.run.revoked
	if !isOrdered || !isAdmitted || !c.isPastLastDay() {
		return
	}

	c.run.lastReports++
	if c.isPaidAfterwards() {
		c.Decide(
			admission.Progress,
			caserun.Edited(admission.LastProgress),
			caserun.ForCommunity(unit),
			caserun.About(c.wholeWork()),
			c.Deadlines().DueSoon(c.Today().AddDays(finalReportDays)),
		)
	}

	c.run.lastReports--
}

// resumeReport goes on waiting for a report that was requested before continue-as-new. The report's period is no longer
// known, so any correction of the dates or of the kind of report closes its task.
func (c admissionCase) resumeReport(lane *caserun.UnitLane) {
	changed := caserun.ChangeOf(c.Case, func() string {
		return fmt.Sprint(c.facts.Start, c.facts.End, c.facts.Reports)
	})
	c.Units().Start(&c.run.lanes, lane, func(inner caserun.Case) {
		inner.Units().ResumeOn(lane, caserun.Edited(admission.ChosenProgress),
			caserun.Until(func() bool { return (c.run.ended && !c.awaitsClosingReports()) || changed() }))
		lane.Done = true
	})
}
