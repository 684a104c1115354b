package admissions

import (
	"cmp"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/workflows/caserun"
	"gongzhi/workflows/gate"
)

// In an emergency, communities start a department's work before it is approved and paid for. This file keeps the case
// open until they are paid, however the work ends.

// emergencyLapse is the result of an emergency that was not published in time.
const emergencyLapse = "紧急事项逾期未补办手续，已失效"

// hasBegunEarly reports whether the matter is an emergency whose first day has begun.
func (c admissionCase) hasBegunEarly() bool {
	return c.facts.Urgent && !c.facts.Start.After(c.Today())
}

// isPaidAfterwards is hasBegunEarly behind a workflow version gate, which a running case evaluates again each day.
func (c admissionCase) isPaidAfterwards() bool {
	return c.hasBegunEarly() && c.UsesNewPath(gate.EmergencyIsPaid.At(c.Today()))
}

// isInDebt reports whether a community has begun emergency work, and has not confirmed the money for it.
func (c admissionCase) isInDebt() bool {
	isSettled := c.run.funded && len(c.unconfirmedCommunities()) == 0
	return c.facts.Fen > 0 && !isSettled && c.isPaidAfterwards()
}

// lapseEmergency ends an emergency that was not published in time. If money is owed, the case stays
// open for that alone.
func (c admissionCase) lapseEmergency() {
	hasWorked := c.facts.Start.Before(c.Today()) // it lapses at midnight
	lapse := procedure.Outcome{State: procedure.Lapsed, Result: emergencyLapse}
	if hasWorked && c.isInDebt() && c.Deadlines().LapseSection(emergencyLapse) {
		c.run.unadmitted = &lapse
		return
	}
	c.End(lapse, procedure.SystemClock)
}

// reasonOf returns why a case ends, without advice to the applicant.
func reasonOf(end procedure.Outcome) string { return cmp.Or(end.Brief, end.Result) }

// fundUnadmittedEmergency stops the approval and the work, unless an earlier pass has, and asks the applicant to pay.
func (c admissionCase) fundUnadmittedEmergency() {
	c.Corrections().StopCatchingUp()
	if !c.run.isEndRecorded && c.UsesNewPath(gate.StopIsRecorded) {
		c.run.isEndRecorded = true
		c.Record(procedure.CaseStopped, procedure.SystemEngine, procedure.Closed{Outcome: *c.run.unadmitted})
	}

	if !c.run.stopped {
		for _, name := range []string{admission.EmergencyClock, admission.AcceptanceClock, admission.DecisionClock} {
			c.StopClock(c.RunningClock(name))
		}
		c.announceUnadmitted()
	}
	c.askForFunds()
}

// announceUnadmitted tells the communities, their streets, the admission office and the applicant's head that the
// emergency has ended, and that the work done must be paid.
func (c admissionCase) announceUnadmitted() {
	news := reasonOf(*c.run.unadmitted) + "；已开展工作的，申请单位仍须拨付经费"
	c.orderStop(news)
	if !c.run.stopped {
		c.CopyTo(news, admission.CommunityHearing.Seat, "")
	}
	c.run.stopped = true

	for _, seat := range []procedure.Seat{
		admission.Office(),
		admission.StreetHearing.Seat,
		admission.Funding.EscalateTo,
	} {
		c.CopyTo(news, seat, "")
	}
}

// removedPayees returns the communities that were removed from an emergency, and may have done paid work before.
func (c admissionCase) removedPayees() []string {
	if c.facts.Fen == 0 || !c.facts.Urgent {
		return nil
	}
	return slicex.Filter(c.run.removed, c.isRemoved)
}

// payees returns the communities that are asked to confirm their money.
func (c admissionCase) payees() []string {
	return slices.Concat(c.facts.Communities, c.removedPayees())
}

// fundingDay returns the day by which the applicant must pay: the matter's first day. An emergency that has begun gets
// a period instead, which counts from the first request. So does other work whose first day had come by then, but its
// period ends with a last day that is still ahead.
func (c admissionCase) fundingDay() calendar.Date {
	isInArrears := c.isPaidAfterwards()
	isPublishedLate := !c.facts.Start.After(c.run.payableFrom) && !c.isFormerlyDueOnFirstDay()
	if !isInArrears && !isPublishedLate {
		return c.facts.Start
	}

	if c.run.arrearsDue.IsZero() {
		period := calendar.Workdays(int(c.Filing().Figures[admission.PublicationPeriod]))
		c.run.arrearsDue = c.DeadlineFrom(c.Now(), admission.Funding.Title, period).Day
	}
	endsSooner := c.facts.End.After(c.run.payableFrom) && c.facts.End.Before(c.run.arrearsDue)
	if endsSooner && !isInArrears {
		return c.facts.End
	}
	return c.run.arrearsDue
}

// wordedForPayment returns the option that words the funding or the handover for work that has begun before it, or has
// no money. isRemoved says that the round is about a community that was removed.
func (c admissionCase) wordedForPayment(isRemoved bool) caserun.Option {
	return caserun.Edited(func(s procedure.Stage) procedure.Stage {
		switch {
		case c.run.unadmitted != nil:
			s = admission.AfterWork(s)
			s.Does += "（" + reasonOf(*c.run.unadmitted) + "）"
		case isRemoved, c.run.stopped, c.facts.Urgent && c.isPastLastDay():
			s = admission.AfterWork(s)
		case c.hasBegunEarly():
			s = admission.InArrears(s)
		}

		if c.facts.NoMoney {
			s = admission.WithoutMoney(s)
		}
		return c.adaptToPayment(s)
	})
}

// adaptToPayment edits a stage so that it does not lead to a payment which the case skips.
func (c admissionCase) adaptToPayment(s procedure.Stage) procedure.Stage {
	if c.facts.SkipsPayment() {
		return admission.WithoutPayment(s)
	}
	return s
}

// byMoney chooses between the words for work with money and without. Those without must be true of any work, because
// the facts of an early release do not have the amount.
func (c admissionCase) byMoney(with, without string) string {
	if c.facts.Fen == 0 {
		return without
	}
	return with
}

// awaitArrears waits until every community has answered about its money, and has reported if it must.
func (c admissionCase) awaitArrears() {
	isSettled := func() bool { return len(c.unconfirmedCommunities()) == 0 && c.run.lastReports == 0 }
	for c.examineComplaints(isSettled) {
		c.run.revoked = true
	}
	c.run.awaitsArrears = false
	c.endLanes()
}

// closeFinishedEmergency closes an emergency that was not admitted, or has ended before its execution could
// begin, once it is paid.
func (c admissionCase) closeFinishedEmergency() (procedure.Outcome, error) {
	if c.run.withdrawn {
		c.stopWithdrawnWork()
	} else {
		c.EarlyEnd().CleanUp(procedure.Cleanup{List: c.run.listed}, "到期自动退出")
	}
	c.awaitArrears()
	if c.run.unadmitted != nil {
		return c.closeUnadmitted()
	}

	c.Expect(c.executionWait()) // the record shows the period of the work, although it has passed
	c.Settle(c.executionWait())
	if c.run.revoked {
		return c.closeNamingIdle(procedure.Outcome{State: procedure.Revoked, Result: revocation})
	}

	return c.closeNamingIdle(procedure.Outcome{
		State:  procedure.Completed,
		Result: "紧急事项已结束，手续已补办，各社区已确认",
	})
}

// closeUnadmitted closes an emergency that has ended early, and has been paid since.
func (c admissionCase) closeUnadmitted() (procedure.Outcome, error) {
	end := *c.run.unadmitted
	if len(c.run.idle) == 0 && !c.facts.NoMoney {
		end.Result += "；先行工作的经费已结清"
	}
	return c.closeNamingIdle(end)
}

// closeNamingIdle closes the case. Its result names the communities that did nothing, since the applicant
// may have paid them.
func (c admissionCase) closeNamingIdle(end procedure.Outcome) (procedure.Outcome, error) {
	if len(c.run.idle) > 0 {
		end.Brief = reasonOf(end)
		end.Result += "；" + listCommunities(c.run.idle) + "未开展" + c.byMoney("，如已拨付经费，请申请单位核对收回", "")
	}
	return c.CloseWith(end)
}

// followEarlyEnd orders the work of an emergency to stop when its case ends early. If it is terminated while money is
// still owed, it tells the applicant and the admission office. So does a withdrawal that an earlier release has taken.
func (c admissionCase) followEarlyEnd(end procedure.Outcome) {
	c.orderStop(reasonOf(end))
	if end.State == procedure.Lapsed || !c.isInDebt() {
		return
	}
	debt := "办件结束时，先行工作的经费尚未结清（每社区 " + c.facts.Total(1) +
		" 元）。社区已开展工作的，请申请单位据实拨付"
	c.Order(debt, admission.Funding.Seat, "")
	c.CopyTo(debt, admission.Office(), "")
}
