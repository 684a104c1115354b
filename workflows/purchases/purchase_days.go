package purchases

import (
	"cmp"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases/purchase"
)

// A tender is often run on paper or by an agency, and entered days later. This file keeps its real days, from which
// the legal periods run.

// realDays are the days of the current tender that later steps count from.
type realDays struct {
	// invitedOn and announcedOn are the days of the invitation and of the result, if those were entered later.
	invitedOn, announcedOn calendar.Date
	placedOn               calendar.Date // the day on which the result appeared elsewhere, if that is before its step
	resultEnteredAt        time.Time     // zero while no result is in force
	earliestResult         calendar.Date // see noteEarliestResult
}

// earliestInvitation returns the first day that the invitation may name, or zero for the day of its task. An agency may
// have kept the planned day while the reviews were still being entered. The buyer's own notice may have appeared in the
// designated medium while the case waited, from the day ready until the day first.
func (c purchaseCase) earliestInvitation(ready, first calendar.Date) calendar.Date {
	if c.facts.Agency || c.facts.AlreadyOut {
		return c.facts.Start
	}

	isPlacedByBuyer := purchase.UnderProcurementLaw(c.facts.Channel) && c.facts.Lot == 0
	if isPlacedByBuyer && ready.Before(first) && !c.facts.Has(purchase.InvitationFromItsTask) {
		return ready
	}
	return calendar.Date{}
}

// haveOffersClosedElsewhere reports whether the invitation was entered only after its closing time.
func (c purchaseCase) haveOffersClosedElsewhere() bool {
	return !c.invitedOn.IsZero() && !c.facts.Closes().After(c.Now())
}

// noteEarliestResult lets the result be dated from the day on which the candidate was proposed, where the head may
// have decided on paper before the award ended here: he was silent, or an agency runs the tender.
func (c purchaseCase) noteEarliestResult(proposedOn calendar.Date, award procedure.Answer) {
	c.earliestResult = calendar.Date{}
	if c.facts.Agency || award == procedure.Silent {
		c.earliestResult = proposedOn
	}
}

// resultDay returns the first day on which the result is known to have appeared, or zero if that is the day of entry.
func (c purchaseCase) resultDay() calendar.Date {
	if !c.announcedOn.IsZero() && c.announcedOn.Before(c.placedOn) {
		return c.announcedOn
	}
	return cmp.Or(c.placedOn, c.announcedOn)
}

// followCorrectedResultDay moves the period for the signing, if a correction has changed the real day of
// the result in force.
func (c purchaseCase) followCorrectedResultDay(corrected procedure.CorrectedOpinion) {
	clock := c.RunningClock(purchase.SigningClock)
	isOfResult := corrected.Stage == purchase.Notice.Name && corrected.Day != nil && corrected.Day.Was == c.announcedOn
	if !isOfResult || clock == nil {
		return
	}

	c.announcedOn = corrected.Day.Is
	published := c.Deadlines().MomentOf(c.resultDay())
	if calendar.DateOf(clock.Deadline().Anchor) != c.resultDay() { // an open task has moved it already
		c.Deadlines().RedateFrom(clock, "更正", published, clock.Deadline().Rule)
	}
	if corrected.Day.Was.IsZero() { // the return of deposits has counted from the entry
		c.Deadlines().RecountFrom(c.Deadlines().ClockOf(purchase.Losers), "更正", published)
	}
	c.moveFormerChallengeEnd(published)
}

// followPlacedResult counts the periods for the signing and the return of deposits from the day on which the result
// has appeared elsewhere. With the zero day they count from its step again.
func (c purchaseCase) followPlacedResult(day calendar.Date) {
	if c.resultEnteredAt.IsZero() || day == c.placedOn {
		return
	}

	c.placedOn = day
	published := c.resultEnteredAt
	if !c.resultDay().IsZero() {
		published = c.Deadlines().MomentOf(c.resultDay())
	}

	const why = "发布日期"
	signing := c.RunningClock(purchase.SigningClock)
	c.Deadlines().RecountFrom(signing, why, published)
	c.Deadlines().RecountFrom(c.Deadlines().ClockOf(purchase.Losers), why, published)
	if signing != nil {
		c.moveFormerChallengeEnd(published)
	}
}

// releaseDay returns the real day on which the last of some remedies was decided. It is zero if that is today, or if
// one of them has released the purchase without a decision.
func (c purchaseCase) releaseDay(remedies []*procedure.Child) (last calendar.Date) {
	for _, child := range remedies {
		if child.Outcome == nil {
			return calendar.Date{}
		}
		last = calendar.Later(last, cmp.Or(child.Outcome.DecidedOn, c.Today()))
	}
	if last == c.Today() {
		return calendar.Date{}
	}
	return last
}
