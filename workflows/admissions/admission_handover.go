package admissions

import (
	"fmt"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/procedure"
	"gongzhi/workflows/caserun"
)

// After a department's work has been approved, each community confirms that its funding has arrived. This is called the
// handover, and runs in one parallel branch (lane) per community. The execution phase begins with the first
// confirmation, while the other lanes go on.

// execution is the state that the lanes of an admitted matter share.
type execution struct {
	heard        []string // the communities that have been heard, in any pass
	regularised  bool     // the matter has been published, so its urgency no longer matters
	listed       bool     // it is on the district's list
	lastDayWatch int      // the number of the lane that watches the last day; an earlier one ends

	ordered earlyOrder
	removed []string // see followScope
	idle    []string // the names of the communities that have answered that they did nothing
	stopped bool     // the communities have been told that the emergency has ended early
	// how the emergency ends once it is paid, if it has lapsed or was turned down, given up or withdrawn
	unadmitted    *procedure.Outcome
	isEndRecorded bool          // an event says that the case is open only for its payment
	withdrawn     bool          // it was withdrawn after the handovers had begun
	lastReports   int           // the open rounds of askForLastReport
	payableFrom   calendar.Date // see fundingDay
	arrearsDue    calendar.Date // see fundingDay
	awaitsArrears bool          // the handovers stay open although the execution has ended

	separateStarts bool // see awaitSeparateStarts
	funded         bool
	skipsPayment   bool          // the communities were asked without a payment
	askedOn        calendar.Date // when the communities were first asked to confirm
	accepted       bool          // a community has confirmed its money
	started        bool          // the execution has begun

	lanes caserun.UnitLanes // the lanes of the handovers, and of the reports that the joint meeting has ordered

	reporting   bool           // the reporting periods have begun and not ended
	reported    map[string]int // the last period for which each community's task has ended, in this run
	period      *period        // the period whose reports are open; nil between periods
	lateReports int            // open reports of communities that have started during the period
	closing     int            // open reports that may be sent after the last day
	inquiring   bool           // a complaint has left the queue, and its inquiry has not ended
	revoked     bool
	ended       bool
	continuing  bool // the case is about to continue as new

	withdrawalAnnounced bool // see stopWithdrawnWork
}

// startHandovers asks each community to confirm that its money has arrived. It blocks until one has confirmed, or all
// handovers have ended. If a correction adds or removes all money before that, the payment and the handovers begin
// anew.
func (c admissionCase) startHandovers() {
	if c.IsOver() || len(c.facts.Communities) == 0 {
		return
	}

	c.awaitFirstHandover()
	for c.isHandoverOutdated() && !c.IsOver() {
		c.run.funded = false
		c.run.lanes.All, c.run.idle = nil, nil
		c.run.payableFrom = c.Today()
		c.askForFunds()
		c.awaitFirstHandover()
	}
	c.run.started = true
}

// awaitFirstHandover is one pass of startHandovers. It asks nobody about work that has neither an admission nor money.
func (c admissionCase) awaitFirstHandover() {
	c.run.funded = true
	c.run.skipsPayment = c.facts.SkipsPayment()
	c.run.askedOn = c.Today()
	if c.IsOver() || (c.run.skipsPayment && c.run.unadmitted != nil) {
		return
	}

	for _, unit := range c.payees() {
		c.startHandover(&caserun.UnitLane{Unit: unit})
	}
	canGoOn := func() bool { return c.run.withdrawn || (c.run.accepted && !c.startsTogether()) }
	if !canGoOn() {
		c.Units().AwaitUnits(&c.run.lanes, canGoOn)
	}
}

// isHandoverOutdated reports whether a correction has added or removed all money while the first handover is awaited.
func (c admissionCase) isHandoverOutdated() bool {
	return c.run.funded && !c.run.started && c.run.skipsPayment != c.facts.SkipsPayment()
}

// resumeExecution goes on with the execution in a new run, with the confirmations and reports that are still open.
func (c admissionCase) resumeExecution(period int) (procedure.Outcome, error) {
	c.EarlyEnd().SetCleanup(removeFromList)
	c.run.listed, c.run.regularised = true, true
	c.run.funded, c.run.started = true, true
	for _, h := range c.Units().Restore() {
		if h.Stage() == admission.Progress.Name {
			c.resumeReport(h)
		} else {
			c.startHandover(h)
		}
	}
	return c.execute(period)
}

// startHandover starts runHandover for one community on a lane of its own.
func (c admissionCase) startHandover(h *caserun.UnitLane) {
	c.Units().Start(&c.run.lanes, h, func(lane caserun.Case) { c.onLane(lane).runHandover(h) })
}

// runHandover asks one community to confirm that its money has arrived. While the money is missing, the
// applicant is asked to pay again. After the confirmation the community counts as executing, and is asked for
// the current period's report.
func (c admissionCase) runHandover(h *caserun.UnitLane) {
	ended := func() bool {
		isReplaced := c.isHandoverOutdated() && !c.Corrections().IsFollowingChanges()
		return isReplaced || (c.run.ended && !c.run.awaitsArrears)
	}
	isRemoved := c.isRemoved(h.Unit)
	worded, target := c.wordedForPayment(isRemoved), caserun.ForCommunity(h.Unit)
	if isRemoved {
		target = caserun.For(h.Unit)
	}

	confirm := func() (procedure.Answer, bool) {
		return c.Units().DecideOn(h, admission.Handover, target, worded, caserun.Until(ended))
	}
	readStart := func() calendar.Date { return c.facts.Start }
	moved := caserun.ChangeOf(c.Case, readStart)
	isOutdated := func() bool { return h.Stage() == admission.Funding.Name && moved() }
	moot := func() bool { return ended() || isOutdated() }
	var answer procedure.Answer

	var asked bool
	if h.Stage() == "" {
		answer, asked = confirm()
	} else {
		answer, asked = c.Units().ResumeOn(h, worded, caserun.Until(moot))
	}

	hasApplicantAnswered := func() bool { return h.Stage() == admission.Funding.Name && answer != procedure.NoAnswer }
	for asked && !ended() && (answer == procedure.Missing || hasApplicantAnswered() || isOutdated()) {
		if hasApplicantAnswered() {
			answer, asked = confirm()
			continue
		}
		again := "补拨："
		if c.facts.NoMoney {
			again = "再次交办："
		}
		h.UnitName = handoverCommunityName(h)
		moved = caserun.ChangeOf(c.Case, readStart)
		answer, asked = c.Units().DecideOn(h, admission.Funding, caserun.DueOn(c.fundingDay()), worded,
			caserun.About(again+h.UnitName), caserun.Until(moot))
	}

	if c.IsOver() || ended() {
		return
	}
	h.Done = true
	if answer == admission.NotBegun {
		c.run.idle = append(c.run.idle, handoverCommunityName(h))
		return
	}

	c.Execution().AddUnit(h.Unit)
	if !asked || isRemoved { // the successor of a merged community is asked instead
		return
	}
	c.run.accepted = true
	c.Units().WakeAwaiting(&c.run.lanes)
	c.askForLastReport(h.Unit)
	c.joinPeriod(h.Unit)
}

func handoverCommunityName(h *caserun.UnitLane) string {
	if h.Stage() == admission.Handover.Name {
		return h.AskedUnit()
	}
	return h.UnitName
}

// endLanes closes the handovers and reports that are still open, and waits for their lanes.
func (c admissionCase) endLanes() {
	c.run.ended = true
	c.Units().AwaitAllUnits(&c.run.lanes)
}

// unconfirmedCommunities returns the names of the communities that have not confirmed their money.
func (c admissionCase) unconfirmedCommunities() (names []string) {
	if c.facts.Has(admission.ClosesOnLastDay) {
		return c.formerUnconfirmedCommunities()
	}

	for _, h := range c.run.lanes.All {
		if !h.Done && h.Stage() != admission.Progress.Name {
			names = append(names, handoverCommunityName(h))
		}
	}
	return names
}

// startText returns the event log's text for the start of the execution.
func (c admissionCase) startText() string {
	if c.facts.NoMoney {
		return "已有社区接收任务，进入执行"
	}
	if c.hasBegunEarly() {
		return "已有社区确认经费到位，紧急事项继续执行"
	}
	if len(c.unconfirmedCommunities()) > 0 {
		return "已有社区确认经费到位，进入执行；其余社区确认后分别开始"
	}
	return "经费到位，社区已接收，进入执行"
}

// fundingSubject returns the funding task's subject: the number of communities and the total to pay, or "" if
// there is no money.
func (c admissionCase) fundingSubject() string {
	if c.facts.Fen == 0 {
		return ""
	}
	n := len(c.facts.Communities)
	subject := fmt.Sprintf("%d 个社区，合计 %s 元", n, c.facts.Total(n))
	if removed := len(c.removedPayees()); removed > 0 {
		subject += fmt.Sprintf("；另有 %d 个社区在先行开展后被移除，已开展工作的据实拨付", removed)
	}
	if c.facts.End.IsZero() {
		subject += "（长期事项，一次拨付）"
	}
	if end := c.run.unadmitted; end != nil {
		return reasonOf(*end) + "，已开展工作的仍须拨付经费：申请范围为" + subject
	}
	return subject
}

// notifyOfUnconfirmed tells the applicant and the admission office which communities, if any, have not
// confirmed their money although they have had time to.
func (c admissionCase) notifyOfUnconfirmed() {
	names := c.unconfirmedCommunities()
	haveTime := !c.Today().After(calendar.Later(c.run.askedOn, c.run.arrearsDue))
	if len(names) == 0 || c.notifyFormerlyOfUnconfirmed(names, haveTime) {
		return
	}

	if !haveTime {
		c.reportUnconfirmed(names)
	}
}

// reportUnconfirmed sends the copies that name the communities which have not confirmed.
func (c admissionCase) reportUnconfirmed(names []string) {
	why := "事项已开始；" + listCommunities(names) + c.byMoney("尚未确认经费到位", "尚未接收任务")
	if !c.facts.Urgent {
		why += "，未开始执行"
	}
	c.CopyTo(why, admission.Funding.Seat, "")
	c.CopyTo(why, admission.Office(), "")
}

// exitOutcome returns the outcome of a matter that ran until its last day. It names the communities
// that never confirmed.
func (c admissionCase) exitOutcome() procedure.Outcome {
	exit := procedure.Outcome{State: procedure.Completed, Result: "到期自动退出"}
	names := c.unconfirmedCommunities()
	if len(names) == 0 {
		return exit
	}
	exit.Result += "；" + listCommunities(names) + c.byMoney("未确认经费到位", "未接收任务")
	if !c.facts.Urgent {
		exit.Result += "，未执行"
	}
	if c.facts.Fen > 0 {
		exit.Brief = exit.Result
		exit.Result += "，涉及经费 " + c.facts.Total(len(names)) + " 元，请申请单位核对"
	}
	return exit
}

// listCommunities joins the first ten names, and adds the total if there are more.
func listCommunities(names []string) string {
	const named = 10
	text := strings.Join(names[:min(len(names), named)], "、")
	if len(names) > named {
		text += fmt.Sprintf("等 %d 个社区", len(names))
	}
	return text
}
