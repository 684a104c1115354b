package admissions

import (
	"slices"

	"go.temporal.io/sdk/workflow"

	"gongzhi/calendar"
	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/worklist"
	"gongzhi/workflows/caserun"
	"gongzhi/workflows/gate"
)

// A department must apply before it may give work to communities. The approval is called an admission, and the work the
// "matter". Approved work goes on the district's list of community work, and the department pays the communities for
// it.

// removeFromList is the cleanup that removes the admitted work from the district's list.
var removeFromList = procedure.Cleanup{List: true}

// Admission is the workflow of a department's application, from filing until the matter leaves the list.
func Admission(ctx workflow.Context, filing procedure.Filing) (procedure.Outcome, error) {
	c, err := openAdmissionCase(ctx, filing)
	if err != nil {
		return procedure.Outcome{}, err
	}
	if filing.Resume != nil { // a case with a long history goes on in a new run, from the period that it had reached
		return c.resumeExecution(filing.Resume.Period)
	}

	// The work of an emergency may begin before it is admitted.
	c.followUrgency()

	// The application is reviewed, heard and decided. Admitted work is put on the list, and the applicant pays for it.
	// A correction can send the case back through these steps.
	var ended *procedure.Outcome
	c.Repeatable(func() {
		// A later pass first takes back the earlier approval and list item. The first pass has nothing to undo.
		c.undoAdmission()
		if c.run.unadmitted == nil { // an emergency that has ended is not heard again: it waits for its payment
			ended = c.publishAndFund(c.decideApplication())
		}
		ended = c.stayOpenForDebt(ended)
	})
	if ended != nil {
		c.orderStop(reasonOf(*ended))
		return c.CloseWith(*ended)
	}

	// Each community accepts the work, and confirms that its money has arrived.
	c.startHandovers()
	if c.isOnlyPaymentLeft() {
		return c.closeFinishedEmergency()
	}

	// The communities do the work and report on it, period by period, until it leaves the list.
	c.SetPhase(procedure.Executing, c.startText())
	c.awaitStart()
	c.notifyOfUnconfirmed()
	c.Expect(c.executionWait()) // records that the case waits for the work to end, without blocking
	return c.execute(c.firstPeriod())
}

// admissionCase is an application. Each lane has its own copy, and all copies share what the pointers point to.
type admissionCase struct {
	caserun.Case
	facts *admission.Facts
	run   *execution
}

// openAdmissionCase opens the case of a filing, and registers what follows from a correction and from an early end.
func openAdmissionCase(ctx workflow.Context, filing procedure.Filing) (admissionCase, error) {
	var facts admission.Facts
	describe := func() caserun.Facts { return caserun.Facts{Title: facts.Title, Communities: facts.Communities} }
	opened, err := caserun.Open(ctx, admission.Procedure(), filing, &facts, describe)
	if err != nil {
		return admissionCase{}, err
	}

	c := admissionCase{Case: opened, facts: &facts, run: &execution{reported: map[string]int{}}}
	c.endWhenDelisted()
	c.OnCorrection(c.followCorrection)
	c.EarlyEnd().SetHandler(func(lane caserun.Case, end procedure.Outcome) { c.onLane(lane).followEarlyEnd(end) })
	c.EarlyEnd().DeferWithdrawal(func(lane caserun.Case, end procedure.Outcome) bool {
		return c.onLane(lane).deferWithdrawal(end)
	})
	return c, nil
}

// onLane returns the same admission for use on another lane.
func (c admissionCase) onLane(lane caserun.Case) admissionCase {
	c.Case = lane
	return c
}

// publishAndFund carries out the decision on the application: admitted work is published, listed and funded. It returns
// the outcome of an application that is not admitted or ends on the way, and otherwise nil.
func (c admissionCase) publishAndFund(decision procedure.Answer) *procedure.Outcome {
	c.StopClock(c.RunningClock(admission.DecisionClock))
	switch {
	case c.Corrections().IsGoingBack():
		return nil
	case decision == procedure.Refuse:
		return &procedure.Outcome{State: procedure.Refused, Result: "不予受理"}
	case decision == procedure.Abandon:
		return &procedure.Outcome{State: procedure.Withdrawn, Result: "申请单位放弃补正"}
	case decision == procedure.Object:
		return new(admission.Rejection(c.Filing().Figures))
	}

	c.Approve()
	c.watchLastDay()
	c.followScope()
	c.Decide(admission.Publication, caserun.Edited(c.adaptToPayment))
	if c.Corrections().IsGoingBack() {
		return nil
	}
	c.Corrections().StopCatchingUp() // undoAdmission has reversed what an earlier pass did from here on
	if c.hasExpired(gate.AdmissionExpiresUnpublished) {
		return &procedure.Outcome{
			State:  procedure.Lapsed,
			Result: "公布时已超过事项结束日期，未列入清单；仍需开展的，请重新申请",
		}
	}

	c.addToList(decision)
	c.notifyLeftOutCommunities()
	c.notifyAdmittedCommunities(decision)
	c.run.regularised = true
	c.followUrgency()

	c.run.payableFrom = c.Today()
	c.askForFunds()
	if c.hasExpired(gate.AdmissionExpiresUnfunded) {
		c.EarlyEnd().CleanUp(removeFromList, "到期自动退出")
		late := c.byMoney("拨付经费时", "交办任务时")
		return &procedure.Outcome{State: procedure.Lapsed, Result: late + "已超过事项结束日期，未交由社区执行"}
	}
	return nil
}

// stayOpenForDebt has the applicant pay for emergency work that was begun and is not admitted. ended is the outcome
// that the application has reached, or nil. It returns the outcome with which the case closes now, or nil if the case
// stays open.
func (c admissionCase) stayOpenForDebt(ended *procedure.Outcome) *procedure.Outcome {
	if ended != nil && c.isInDebt() {
		c.run.unadmitted = ended
	}
	if c.run.unadmitted == nil || c.IsOver() {
		return ended
	}

	c.fundUnadmittedEmergency()
	return nil
}

// isOnlyPaymentLeft reports whether the matter is an emergency with no work left to do, because it was not admitted or
// its last day has passed.
func (c admissionCase) isOnlyPaymentLeft() bool {
	return c.run.unadmitted != nil || (c.isPastLastDay() && c.isPaidAfterwards())
}

// formalReview returns the formal review with its supplements (补正). The period of the decision begins when it
// accepts the application, and has not begun if that answer is taken back.
func (c admissionCase) formalReview() caserun.ChainLink {
	c.keepFormerAcceptancePeriod()

	review := caserun.Reviewing(admission.FormalReview, admission.Supplement, admission.AcceptanceClock,
		c.watchSupplement)
	return review.Before(func(c caserun.Case, isTakenBack bool) {
		if isTakenBack {
			c.StopClock(c.RunningClock(admission.DecisionClock))
		}
	}).After(func(c caserun.Case, answer procedure.Answer) {
		if answer == procedure.Accept {
			c.StopClock(c.RunningClock(admission.AcceptanceClock))
			startDecisionClock(c)
		}
	})
}

// startDecisionClock starts the period of the decision (审批时限), unless it runs already.
func startDecisionClock(c caserun.Case) {
	if running := c.RunningClock(admission.DecisionClock); running != nil {
		c.Corrections().KeepClock(running)
		return
	}
	period := procedure.Span{Figure: admission.DecisionPeriod, Unit: calendar.Workday}
	c.Deadlines().KeepWithinLimit(c.StartClock(admission.DecisionClock, "审批时限", period, admission.Decision.Basis))
}

// jointReview returns the step in which the departments assess the application. It leaves the last days of the
// decision's period to the meeting. If it opens later than that, it lasts until the next working day, or in an
// emergency for that day.
func (c admissionCase) jointReview() caserun.ChainLink {
	if c.facts.Has(admission.ReviewAwaitsEverybody) {
		return formerJointReview()
	}

	return caserun.One(admission.JointReview, caserun.Sharing(func() caserun.Share {
		share := caserun.Share{Clock: admission.DecisionClock, Leaves: int(c.Filing().Figures[admission.MeetingPeriod])}
		if !c.facts.Urgent {
			share.LeastDays = 1
		}
		return share
	}))
}

// hearings returns the step that consults the streets and the communities in parallel.
func (c admissionCase) hearings() caserun.ChainLink {
	return caserun.Side(admission.StreetHearing, admission.CommunityHearing).Before(func(caserun.Case, bool) {
		c.noteHeardCommunities()
	})
}

// noteHeardCommunities remembers that the matter's communities are asked for their opinion.
func (c admissionCase) noteHeardCommunities() {
	for _, unit := range c.facts.Communities {
		if !slices.Contains(c.run.heard, unit) {
			c.run.heard = append(c.run.heard, unit)
		}
	}
}

// addToList puts the admitted matter on the district's list as a new version, with a notice, and has it removed again
// if the case ends early. decision only selects the notice's wording. The activity that stores the event adds the work
// and its conditions.
func (c admissionCase) addToList(decision procedure.Answer) {
	c.EarlyEnd().SetCleanup(removeFromList)
	c.run.listed = true
	why := worklist.ListReason("add", c.facts.Title, decision == procedure.AgreeIf)
	c.WorkList().Publish(why, []procedure.ListChange{{Op: "add", Item: c.facts.Item(c.Filing().Case)}})
}

// notifyLeftOutCommunities tells the communities that were heard, but are not admitted, that they need not do the work.
func (c admissionCase) notifyLeftOutCommunities() {
	for _, unit := range c.run.heard {
		if slices.Contains(c.facts.Communities, unit) || !c.UsesNewPath(gate.LeftOutCommunitiesAreTold) {
			continue
		}

		consequence := "，无需承担该项工作"
		if slices.Contains(c.removedPayees(), unit) {
			consequence = "，无需继续开展；已开展的，请在经费拨付后确认"
		}
		for _, holder := range c.Seats().Recipients(admission.Target(), unit) {
			isMergedIntoAdmitted := slices.Contains(c.facts.Communities, holder.Unit)
			if !c.IsOver() && !isMergedIntoAdmitted {
				c.CopyToHolder(holder, "准入的范围不含"+holder.UnitName+consequence)
			}
		}
	}
}

// notifyAdmittedCommunities tells the communities that must do the work what comes next.
func (c admissionCase) notifyAdmittedCommunities(decision procedure.Answer) {
	if !c.UsesNewPath(gate.AdmittedCommunitiesAreTold) {
		return
	}

	why := "该项工作已准入；" + c.byMoney("请在经费拨付后确认，经费到位前无需开展", "请在待办中接收，接收前无需开展")
	if c.facts.Urgent {
		why = "该项紧急工作已补办准入；" + c.byMoney("请在经费拨付后确认", "请在待办中确认")
	}
	if decision == procedure.AgreeIf {
		why += "；准入附有条件，工作量和条件以清单为准"
	}
	if c.facts.Reports != "" && !c.isPastLastDay() {
		why += "；" + c.facts.Reports.Sentence()
	}
	c.CopyTo(why, admission.CommunityHearing.Seat, "")
}
