package purchases

import (
	"cmp"
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases/purchase"
	"gongzhi/workflows/caserun"
	"gongzhi/workflows/gate"
)

// This file has the steps up to the signing that only purchases of earlier versions or releases take. The differences
// that the comments name are those of internal/purchases/purchase/versions.go.

// formerProgress is what only those steps read.
type formerProgress struct {
	seenScoring   string        // the last Facts.Scoring that the review group has reviewed or got a copy of
	challengeEnd  time.Time     // the end of the period for challenging the result
	resultShownOn calendar.Date // the day of the result in the designated medium, if that is after its step
}

// withFormerIntentTask inserts into the chain of reviews the task that publishes the intention, if the law requires
// one (IntentByTask).
func (c purchaseCase) withFormerIntentTask(steps []caserun.ChainLink) []caserun.ChainLink {
	if !c.facts.NeedsIntent() {
		return steps
	}

	publish := func(lane caserun.Case, answer procedure.Answer) {
		if answer == procedure.Publish {
			c.intentDay = lane.Today()
			lane.Post(c.facts.Notice(purchase.NoticeIntent))
		}
	}
	const afterCounsel = 3
	return slices.Insert(steps, afterCounsel, caserun.One(purchase.Publicity).After(publish))
}

// askForFormerIntent has the buyer publish an intention that has become necessary since the reviews (IntentByTask).
// The task ends once moot is true.
func (c purchaseCase) askForFormerIntent(moot func() bool) {
	if c.UsesNewPath(gate.IntentAfterChangeOfChannel) && c.decideUnless(moot, purchase.Publicity) == procedure.Publish {
		c.intentDay = c.Today()
		c.postNotice(purchase.NoticeIntent)
	}
}

// noteFormerScoring notes which scoring rules the review group has just seen. They can change later with LateScoring.
func (c purchaseCase) noteFormerScoring() {
	if !c.Corrections().IsCatchingUp() {
		c.seenScoring = c.facts.Scoring
	}
}

// copyFormerScoring sends the review group a copy if scoring rules are in use that it has not seen. A lot that repeats
// its parent's notice leaves that to the parent. A case that an earlier release has reviewed does not know what the
// group saw, so it sends the copy too.
func (c purchaseCase) copyFormerScoring() {
	isUnseen := c.facts.Has(purchase.LateScoring) && c.facts.Scoring != "" && c.facts.Scoring != c.seenScoring
	c.seenScoring = c.facts.Scoring
	if isUnseen && !c.isRepeatingParent() && c.UsesNewPath(gate.ReviewersGetLateScoring) {
		c.CopyTo("评审办法可能在审查后填写或修改，请打开办件查看；存在歧视性条件的，请告知经办人更正",
			purchase.Review.Seat, "")
	}
}

// askForFormerAward asks the head about the candidate, in a period that runs from this moment (AwardFromEntry).
func (c purchaseCase) askForFormerAward() procedure.Answer { return c.askForAward() }

// awaitFormerSigning keeps the signing back until nobody can object to the result (SigningWaits), and returns the first
// day that the signing may name.
func (c purchaseCase) awaitFormerSigning() calendar.Date {
	signable := c.awaitSignableDay()
	if !c.UsesNewPath(gate.SigningIsDatedFromResult) {
		return signable
	}
	return c.firstSigningDay()
}

// awaitSignableDay waits out the period for challenging the result, or its display below the procurement limit. It
// returns the first day on which the contract may be signed. A display that exists only here runs from the entry.
func (c purchaseCase) awaitSignableDay() calendar.Date {
	if purchase.UnderProcurementLaw(c.facts.Channel) {
		c.challengeEnd = c.challengeDeadline(c.Deadlines().MomentOf(c.resultDay()))
		c.awaitContractDay("challenge", "质疑期届满", func() time.Time { return c.challengeEnd }, purchase.Protests)
		return calendar.DateOf(c.challengeEnd)
	}

	var shownFrom calendar.Date
	if c.facts.Agency {
		shownFrom = c.announcedOn
	}
	span := procedure.Span{Figure: "display", Unit: calendar.Workday}
	c.AwaitDisplayFrom(shownFrom, "display", "拟定供应商公示", span, purchase.Shown)
	return c.Deadlines().ReachedDay()
}

// challengeDeadline returns the end of the period for challenging a result that was published at a moment. It is
// counted from the end of the notice.
func (c purchaseCase) challengeDeadline(published time.Time) time.Time {
	if c.IsOver() {
		return time.Time{}
	}
	days := func(figure string) calendar.Period { return calendar.Workdays(int(c.Filing().Figures[figure])) }
	notice := c.DeadlineFrom(published, "结果公告", days("result_notice"))
	if c.IsOver() {
		return time.Time{}
	}
	return c.DeadlineFrom(notice.Day.Start(), "对采购结果的质疑", days("challenge")).Due
}

// moveFormerChallengeEnd counts the period that awaitSignableDay waits out from another moment of publication.
func (c purchaseCase) moveFormerChallengeEnd(published time.Time) {
	if purchase.UnderProcurementLaw(c.facts.Channel) {
		c.challengeEnd = c.challengeDeadline(published)
	}
}

// followFormerLateResult counts the period for challenges from the later day on which the result has appeared. With the
// zero day it counts from the result's own day again.
func (c purchaseCase) followFormerLateResult(day calendar.Date) {
	if c.resultEnteredAt.IsZero() || day == c.resultShownOn || !purchase.UnderProcurementLaw(c.facts.Channel) {
		return
	}

	c.resultShownOn = day
	published := c.resultEnteredAt
	if from := cmp.Or(day, c.resultDay()); !from.IsZero() {
		published = c.Deadlines().MomentOf(from)
	}
	c.challengeEnd = c.challengeDeadline(published)
}

// formerRenewalTerms returns the link of a renewal's terms with a deadline.
func (c purchaseCase) formerRenewalTerms() caserun.ChainLink {
	return c.renewalApproval(purchase.RenewalTerms, caserun.Edited(purchase.DatedRenewalTerms))
}

// formerDayOfTask returns the day for caserun.DatedFrom that lets an answer name no day before its task.
func formerDayOfTask() calendar.Date { return calendar.Date{} }

// followFormerHold tells the purchase whether a challenge holds it, after a correction of the switch that earlier
// releases had for that.
func (c remedyCase) followFormerHold(made procedure.Correction) {
	if slices.Contains(made.Fields, "holds") && c.Filing().Kind == purchase.Challenge && !c.facts.Inadmissible {
		c.Links().Join(c.facts.Holds)
	}
}
