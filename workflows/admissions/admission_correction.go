package admissions

import (
	"slices"
	"strings"

	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/worklist"
	"gongzhi/workflows/caserun"
	"gongzhi/workflows/gate"
)

// followCorrection runs after a mistake in a department's application has been corrected. It updates the item on the
// list of community work and tells the communities. Tasks and waits that depend on the dates or the amount adjust
// themselves once it has returned (see ChangeOf).
func (c admissionCase) followCorrection(lane caserun.Case, made procedure.Correction) {
	side := c.onLane(lane)
	side.followUrgency()
	if c.Corrections().IsGoingBack() { // the case goes back, and publishes the work anew
		return
	}

	changes := func(fields ...string) bool { return changesAny(made, fields...) }
	changesItem := side.changesListedItem(made)
	if c.run.listed && changesItem {
		side.correctListedItem()
	}

	days := ""
	if changes("start", "end") && !c.facts.End.IsZero() {
		days = "；现起止日期为" + c.facts.Start.Long() + "至 " + c.facts.End.Long()
	}
	told := c.run.listed && (changesItem || changes("fen", "reports"))
	if told {
		side.CopyTo("该项工作的「"+strings.Join(made.Titles, "」「")+"」已变更，请按变更后的内容办理"+days,
			admission.CommunityHearing.Seat, "")
	}

	wasHeard := c.Rounds(admission.CommunityHearing) > 0
	if wasHeard && changes(admission.AssessedFields...) && side.UsesNewPath(gate.HeardCommunitiesAreTold) {
		why := "此前征求意见的工作中，" + procedure.QuoteTitles(made.Titles) + "已变更" + days
		side.CopyTo(why, admission.StreetHearing.Seat, "")
		if !told {
			side.CopyTo(why, admission.CommunityHearing.Seat, "")
		}
	}

	if changes("start") || c.isHandoverOutdated() {
		c.Corrections().ExplainReplacement(admission.Funding)
	}
	if c.isHandoverOutdated() {
		c.Corrections().ExplainReplacement(admission.Handover)
	}
	if p := c.run.period; p != nil && c.hasMoved(*p) {
		c.Corrections().ExplainReplacement(admission.Progress)
	}
	if c.run.reporting && changes("end") {
		side.Settle(c.executionWait())
		side.Expect(c.executionWait())
	}
	if c.IsApproved() && c.State() != procedure.Executing && changes("end") {
		c.watchLastDay()
	}
}

// changesAny reports whether a correction changes one of some fields.
func changesAny(made procedure.Correction, fields ...string) bool {
	return slices.ContainsFunc(fields, func(field string) bool { return slices.Contains(made.Fields, field) })
}

// changesListedItem reports whether a correction changes what the district's list shows of the matter.
func (c admissionCase) changesListedItem(made procedure.Correction) bool {
	isDecision := func(o procedure.CorrectedOpinion) bool { // the list has its conditions
		return o.Stage == admission.Decision.Name && o.ChangesWords()
	}
	if changesAny(made, admission.ListedFields...) || slices.ContainsFunc(made.Opinions, isDecision) {
		return true
	}

	changesWorkload := c.run.listed && changesAny(made, "person_days") && c.UsesNewPath(gate.ListFollowsWorkload)
	return changesWorkload && c.WorkList().IsListedOnConditions() // the workload is one of them
}

// correctListedItem publishes a version of the district's list in which the matter's item is as the form says now.
func (c admissionCase) correctListedItem() {
	right := c.facts.Item(c.Filing().Case)
	var changes []procedure.ListChange
	for _, item := range c.WorkList().Items() {
		item.Title = right.Title
		item.Basis = right.Basis
		item.ValidUntil = right.ValidUntil
		changes = append(changes, procedure.ListChange{Op: "change", Item: item})
	}
	c.WorkList().Publish(worklist.ListReason("change", c.facts.Title, false), changes)
}

// undoAdmission takes back the approval and the list item of an earlier pass, so that no community is bound while the
// case is heard and decided again. In the first pass it does nothing.
func (c admissionCase) undoAdmission() {
	c.UndoApproval()
	c.run.lastDayWatch++
	if c.run.listed {
		c.run.listed = false
		c.Corrections().StopCatchingUp()
		why := "更正后重新办理，暂时移出"
		if end := c.run.unadmitted; end != nil {
			why = reasonOf(*end)
		}
		c.EarlyEnd().CleanUp(removeFromList, why)
	}
}

// askForFunds has the applicant pay: no community takes the matter on before the money has arrived. A corrected start
// or amount replaces the task, or ends it if nothing is left to pay.
func (c admissionCase) askForFunds() {
	for again := true; again && !c.IsOver() && !c.facts.SkipsPayment(); {
		if c.run.withdrawn { // a withdrawal changes the subject, and so begins a new round
			c.stopWithdrawnWork()
		}

		changed := caserun.ChangeOf(c.Case, func() string { return c.facts.Start.String() + c.fundingSubject() })
		answer := c.Decide(
			admission.Funding,
			caserun.DueOn(c.fundingDay()),
			c.wordedForPayment(false),
			caserun.About(c.fundingSubject()),
			caserun.Until(changed),
			caserun.WithCloseReason(caserun.WhyReplaced),
		)
		again = answer == procedure.NoAnswer && changed()
	}
}
