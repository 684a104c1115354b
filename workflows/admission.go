package workflows

import (
	"slices"

	"go.temporal.io/sdk/workflow"

	"gongzhi/activities"
	"gongzhi/calendar"
	"gongzhi/procedure"
	"gongzhi/procedure/admission"
	"gongzhi/workflows/gate"
)

// removeFromList is the cleanup that removes the admitted work from the district's list.
var removeFromList = procedure.Cleanup{List: true}

// Admission is the workflow of a department's application, from filing until the matter leaves the list.
func Admission(ctx workflow.Context, filing procedure.Filing) (procedure.Outcome, error) {
	var facts admission.Facts
	describe := func() Facts { return Facts{Title: facts.Title, Communities: facts.Communities} }
	k, err := openWithFacts(ctx, admission.Procedure(), filing, &facts, describe)
	if err != nil {
		return procedure.Outcome{}, err
	}
	c := admissionCase{k, &facts, &execution{reported: map[string]int{}}}

	c.OnCorrection(c.followCorrection)

	if filing.Resume != nil { // the execution goes on in a new run
		c.OnAbort(removeFromList)
		c.run.listed, c.run.regularised = true, true
		c.resumeHandovers(filing.Resume.Open)
		return c.execute(filing.Resume.Period)
	}

	c.followUrgency()
	var heard []string
	var ended *procedure.Outcome
	c.Repeatable(func() { ended = c.admitAndFund(&heard) })
	if ended != nil {
		return c.CloseWith(*ended)
	}
	c.startHandovers()
	c.Phase(procedure.Executing, c.startText())
	c.awaitStart()
	c.notifyOfUnconfirmed()
	c.Expect(c.executionWait())
	return c.execute(c.firstPeriod())
}

// admitAndFund runs the steps from the formal review to the funding. It returns the outcome of an application that ends on the way,
// or nil. It adds the communities that are heard to *heard.
func (c admissionCase) admitAndFund(heard *[]string) *procedure.Outcome {
	c.undoAdmission()
	decision := c.Chain(
		Step{[]procedure.Stage{admission.FormalReview}, runFormalReview},
		c.hearingsStep(heard),
		One(admission.JointReview),
		One(admission.Decision),
	)
	c.Stop(c.runningClock(admission.DecisionClock))
	switch {
	case c.isUnwinding():
		return nil
	case decision == procedure.Refuse:
		return &procedure.Outcome{State: procedure.Refused, Result: "不予受理"}
	case decision == procedure.Abandon:
		return &procedure.Outcome{State: procedure.Withdrawn, Result: "申请单位放弃补正"}
	case decision == procedure.Object:
		return new(admission.Rejection(c.filing.Figures))
	}

	c.Approve()
	c.watchLastDay()
	c.Decide(admission.Publication)
	if c.isUnwinding() {
		return nil
	}
	c.stopCatchingUp() // undoAdmission has reversed what an earlier pass did from here on
	if c.hasExpired(gate.AdmissionExpiresUnpublished) {
		return &procedure.Outcome{State: procedure.Lapsed, Result: "公布时已经过了事项的结束日期，没有列入清单；仍要开展的，请重新申请"}
	}
	c.addToList(decision)
	c.notifyExcluded(*heard)
	if c.usesNewPath(gate.AdmittedCommunitiesAreTold) {
		c.CopyTo("这项工作已经准入；经费拨付以后请确认，经费到位以前不用开始", admission.CommunityHearing.Seat, "")
	}
	c.run.regularised = true
	c.followUrgency()

	c.askForFunds()
	if c.hasExpired(gate.AdmissionExpiresUnfunded) {
		c.cleanUp(removeFromList, "到期自动退出")
		return &procedure.Outcome{State: procedure.Lapsed, Result: "拨付经费时已经过了事项的结束日期，没有交给社区执行"}
	}
	return nil
}

// askForFunds has the applicant pay: no community takes the matter on before the money has arrived. A corrected start or amount
// replaces the task.
func (c admissionCase) askForFunds() {
	for again := true; again && !c.isOver(); {
		changed := changeOf(c.Case, func() string { return c.matter.Start.String() + c.fundingSubject() })
		answer := c.Decide(admission.Funding, DueOn(c.matter.Start), About(c.fundingSubject()), Until(changed), withCloseReason(whyReplaced))
		again = answer == procedure.NoAnswer && changed()
	}
}

type admissionCase struct {
	Case
	matter *admission.Facts
	run    *execution
}

// onLane returns the same admission for use on k's lane.
func (c admissionCase) onLane(k Case) admissionCase { return admissionCase{k, c.matter, c.run} }

func (c admissionCase) isPastLastDay() bool {
	return !c.matter.End.IsZero() && c.today().After(c.matter.End)
}

// hasExpired reports whether the matter's last day has passed and usesNewPath(change) is true. change is the id of a version gate.
func (c admissionCase) hasExpired(change gate.ID) bool {
	return c.isPastLastDay() && c.usesNewPath(change)
}

// hearingsStep returns the step that consults the streets and the communities in parallel. Each run adds the communities to *heard.
func (c admissionCase) hearingsStep(heard *[]string) Step {
	both := Side(admission.StreetHearing, admission.CommunityHearing)
	return Step{both.stages, func(k Case, again []Option) *round {
		for _, unit := range c.matter.Communities {
			if !slices.Contains(*heard, unit) {
				*heard = append(*heard, unit)
			}
		}
		return both.run(k, again)
	}}
}

// runFormalReview runs the formal review, with any corrections, and returns its last round. Acceptance stops the acceptance clock and
// starts the decision clock. again holds options only after an acceptance was taken back; the decision clock is then stopped first.
func runFormalReview(c Case, again []Option) *round {
	if len(again) > 0 { // the acceptance was taken back: its period has not begun
		c.Stop(c.runningClock(admission.DecisionClock))
	}
	r := c.runRound(admission.FormalReview, again...)
	for r != nil && r.answer == procedure.Supplement {
		r = requestCorrection(c, r)
	}
	if r != nil && r.answer == procedure.Accept {
		c.Stop(c.runningClock(admission.AcceptanceClock))
		if running := c.runningClock(admission.DecisionClock); running != nil {
			c.lane.section.keepClock(running)
		} else {
			c.Start(admission.DecisionClock, "审批时限", procedure.Span{Figure: admission.DecisionPeriod, Unit: calendar.Workday}, admission.Decision.Basis)
		}
	}
	return r
}

// requestCorrection pauses the acceptance clock while the applicant corrects the form, and returns the next review's round, or the
// correction's if it is abandoned. Each side can take back its answer until the other has acted.
func requestCorrection(c Case, review *round) *round {
	for again := []Option(nil); ; {
		c.Pause(admission.AcceptanceClock, "supplement", procedure.Applicant)
		completed := c.runRoundAfter(review, admission.Correction, again...)
		if completed == nil || completed.answer == procedure.Abandon {
			return completed
		}
		c.Resume(admission.AcceptanceClock)
		if completed.undone != nil {
			review.undone = completed.undone
			return c.runRound(admission.FormalReview, withKeptAnswers(review))
		}
		next := c.runRoundAfter(completed, admission.FormalReview)
		if next == nil || next.undone == nil {
			return next
		}
		completed.undone = next.undone
		again = []Option{withKeptAnswers(completed)}
	}
}

// followUrgency starts an emergency matter before its approval (紧急通道): it sends the communities a copy, and starts a clock at
// whose end the case lapses. Called again, it stops that clock if the matter has been published or is not urgent after all, and
// tells the communities that a correction has added or removed.
func (c admissionCase) followUrgency() {
	const title = "紧急事项补办时限"
	if !c.run.regularised {
		c.notifyOfUrgency()
	}
	switch running := c.runningClock(title); {
	case c.run.regularised || !c.matter.Urgent:
		c.Stop(running)
	case running == nil:
		c.Lapse(title, procedure.Span{Figure: admission.Regularisation, Unit: calendar.Workday},
			procedure.Basis{Text: "本平台设定：紧急先行的，10 个工作日内补办，逾期失效", Tag: "D"}, "紧急事项逾期未补办手续，已失效")
	}
}

// notifyOfUrgency tells each community that must start before the approval, or no longer must, unless it has been told so.
func (c admissionCase) notifyOfUrgency() {
	told := c.run.startedEarly
	c.run.startedEarly = nil
	if c.matter.Urgent {
		c.run.startedEarly = c.matter.Communities
	}
	for _, unit := range c.run.startedEarly {
		if !slices.Contains(told, unit) {
			c.CopyTo("紧急事项先行进入，正在补办手续", admission.Target(), unit)
		}
	}
	for _, unit := range told {
		if !slices.Contains(c.run.startedEarly, unit) {
			c.CopyTo("申请已经更正，不用按紧急事项先行承担这项工作", admission.Target(), unit)
		}
	}
}

// addToList puts the admitted matter on the district's list as a new version, with a notice, and has it removed again if the case
// ends early. decision only selects the notice's wording. The activity that stores the event adds the work and its conditions.
func (c admissionCase) addToList(decision procedure.Answer) {
	c.OnAbort(removeFromList)
	c.run.listed = true
	why := procedure.ListReason("add", c.matter.Title, decision == procedure.AgreeIf)
	c.PublishList(why, []procedure.ListChange{{Op: "add", Item: c.matter.Item(c.filing.Case)}})
}

// notifyExcluded notifies the communities that were heard but not admitted that they need not do the work.
func (c admissionCase) notifyExcluded(heard []string) {
	for _, unit := range heard {
		if slices.Contains(c.matter.Communities, unit) || !c.usesNewPath(gate.LeftOutCommunitiesAreTold) {
			continue
		}
		p, _ := c.resolvePlan(activities.PlanRequest{Seat: admission.Target(), Target: unit, People: true}, "抄送")
		for _, h := range p.Holders {
			if !c.isOver() && !slices.Contains(c.matter.Communities, h.Unit) { // it may have been merged into an admitted one
				c.sendCopyTo(c.ctx, h, "准入的范围不含"+h.UnitName+"，不用承担这项工作", procedure.SystemEngine, "")
			}
		}
	}
}
