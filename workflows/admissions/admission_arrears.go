package admissions

import (
	"gongzhi/calendar"
	"gongzhi/procedure"
	"gongzhi/procedure/admission"
	"gongzhi/workflows/caserun"
	"gongzhi/workflows/gate"
)

// Communities do emergency work before its money arrives. So neither its last day nor a lapse ends the duty to pay.

// emergencyLapse is the result of an emergency that was not published in time.
const emergencyLapse = "紧急事项逾期未补办手续，已失效"

// hasBegunEarly reports whether the matter is an emergency whose first day has begun.
func (c admissionCase) hasBegunEarly() bool {
	return c.matter.Urgent && !c.matter.Start.After(c.Today())
}

// isPaidAfterwards is hasBegunEarly behind a gate, which a running case asks anew each day.
func (c admissionCase) isPaidAfterwards() bool {
	return c.hasBegunEarly() && c.UsesNewPath(gate.EmergencyIsPaid.At(c.Today()))
}

// isInDebt reports whether a community has begun emergency work, and has not confirmed the money for it.
func (c admissionCase) isInDebt() bool {
	isSettled := c.run.funded && len(c.unconfirmedCommunities()) == 0
	return c.matter.Fen > 0 && !isSettled && c.isPaidAfterwards()
}

// lapseEmergency ends an emergency that was not published in time. If money is owed, the case stays open for that alone.
func (c admissionCase) lapseEmergency() {
	hasWorked := c.matter.Start.Before(c.Today()) // it lapses at midnight
	c.run.lapsed = hasWorked && c.isInDebt() && c.Deadlines().LapseSection(emergencyLapse)
	if !c.run.lapsed {
		c.EarlyEnd().SetHandler(nil)
		c.End(procedure.Outcome{State: procedure.Lapsed, Result: emergencyLapse}, procedure.SystemClock)
	}
}

// fundLapsedEmergency stops the approval and the work, unless an earlier pass has, and asks the applicant to pay.
func (c admissionCase) fundLapsedEmergency() {
	c.Corrections().StopCatchingUp()
	if c.RunningClock(admission.EmergencyClock) != nil {
		for _, name := range []string{admission.EmergencyClock, admission.AcceptanceClock, admission.DecisionClock} {
			c.StopClock(c.RunningClock(name))
		}
		const news = emergencyLapse + "；已经做了的，申请单位仍须拨付经费"
		if c.isPastLastDay() {
			c.CopyTo(news, admission.CommunityHearing.Seat, "")
		} else {
			c.Order("请停止这项工作。"+news, admission.CommunityHearing.Seat, "")
		}
		for _, seat := range []procedure.Seat{admission.Office(), admission.StreetHearing.Seat, admission.Funding.EscalateTo} {
			c.CopyTo(news, seat, "")
		}
	}
	c.askForFunds()
}

// fundingDay returns the day by which the applicant must pay: the matter's first day. An emergency that has begun gets a period
// instead, which counts from the first request.
func (c admissionCase) fundingDay() calendar.Date {
	if !c.isPaidAfterwards() {
		return c.matter.Start
	}
	if c.run.arrearsDue.IsZero() {
		period := calendar.Workdays(int(c.Filing().Figures[admission.PublicationPeriod]))
		c.run.arrearsDue = c.DeadlineFrom(c.Now(), admission.Funding.Title, period).Day
	}
	return c.run.arrearsDue
}

// wordedForArrears returns the option that words the funding or the handover for work that has begun before it.
func (c admissionCase) wordedForArrears() caserun.Option {
	return caserun.Edited(func(s procedure.Stage) procedure.Stage {
		if c.hasBegunEarly() {
			return admission.InArrears(s)
		}
		return s
	})
}

// awaitArrears waits until every community has confirmed its money, or an inquiry has revoked the admission.
func (c admissionCase) awaitArrears() {
	c.run.revoked = c.examineComplaints(func() bool { return len(c.unconfirmedCommunities()) == 0 })
	c.run.awaitsArrears = false
	c.endLanes()
}

// closeFinishedEmergency closes an emergency that has lapsed or ended before its execution could begin, once it is paid.
func (c admissionCase) closeFinishedEmergency() (procedure.Outcome, error) {
	c.EarlyEnd().CleanUp(procedure.Cleanup{List: c.run.listed}, "到期自动退出")
	c.awaitArrears()
	if c.run.revoked {
		return c.closeRevoked()
	}
	if c.run.lapsed {
		return c.Close(procedure.Lapsed, emergencyLapse+"；先行工作的经费已经到位")
	}
	c.Expect(c.executionWait()) // the record shows the period of the work, although it has passed
	c.Settle(c.executionWait())
	return c.Close(procedure.Completed, "紧急事项已经结束，手续已经补办，各社区已经确认")
}

// remindOfDebt tells the applicant and the office what is still owed when somebody ends an emergency.
func (c admissionCase) remindOfDebt() {
	if !c.isInDebt() {
		return
	}
	debt := "办件结束时，先行工作的经费还没有结清（每社区 " + c.matter.Total(1) + " 元）。社区已经做了的，请申请单位据实拨付"
	c.Order(debt, admission.Funding.Seat, "")
	c.CopyTo(debt, admission.Office(), "")
}
