package purchases

import (
	"cmp"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases/purchase"
	"gongzhi/workflows/caserun"
	"gongzhi/workflows/gate"
)

// This file moves the waits that begin with a notice to the day that is registered for it in the designated medium.
// Earlier releases told the case only of the result, and left Placed.What empty, so their histories need no gate.

// placedDays are the registered days that differ from those of their steps.
type placedDays struct {
	intentPlacedOn calendar.Date
	startMoves     int           // how often that day has moved the wait for the invitation
	soleShownOn    calendar.Date // the day of a single source's notice, if that is after its step
}

// followPlacement carries out what follows from the registered day of a notice.
func (c purchaseCase) followPlacement(placed procedure.Placed) {
	switch placed.What {
	case "", purchase.NoticeResult:
		c.followPlacedResult(placed.Day)
		c.followFormerLateResult(placed.Later)
	case purchase.NoticeIntent:
		c.followPlacedIntent(cmp.Or(placed.Day, placed.Later))
	case purchase.NoticeStart:
		c.soleShownOn = placed.Later
	}

	if placed.BeforeStep {
		c.CopyTo("有公告登记为"+placed.Day.Long()+"发布，早于办件进入该公告环节的日期，请打开办件核对",
			purchase.Invitation.EscalateTo, "")
	}
}

// firstInvitationDay returns the first day on which the invitation may be published, and the basis of that day.
func (c purchaseCase) firstInvitationDay() (calendar.Date, procedure.Basis) {
	public := cmp.Or(c.facts.IntentOn, c.intentPlacedOn, c.intentDay)
	if public.IsZero() || c.facts.Urgent || c.facts.AlreadyOut {
		return c.facts.Start, purchase.ChosenStart
	}
	if lawful := public.AddDays(int(c.Filing().Figures["intent"])); c.facts.Start.Before(lawful) {
		return lawful, purchase.Publicity.Basis
	}
	return c.facts.Start, purchase.ChosenStart
}

// followPlacedIntent has the wait for the invitation, or its task, begin anew if the intention's day moves it. An
// earlier day leaves an open task as it is. A later one gives the buyer more time, so the head is told.
func (c purchaseCase) followPlacedIntent(day calendar.Date) {
	was, _ := c.firstInvitationDay()
	c.intentPlacedOn = day
	first, _ := c.firstInvitationDay()
	postponesTask := first.After(was) && c.Deadlines().ClockOf(purchase.Invitation) != nil
	if first != was && (first.After(was) || was.After(c.Today())) {
		c.startMoves++
	}

	if postponesTask && c.UsesNewPath(gate.PostponedInvitationIsReported) {
		c.CopyTo("采购意向的发布日期登记有变，已在办理的「"+purchase.Invitation.Title+"」改为"+first.Long()+
			"起办理，期限重新计算，请打开办件核对", purchase.Invitation.EscalateTo, "")
	}
}

// hearObjections waits for the end of a single source's display, and reports whether no objection stands against it.
// Both begin anew if the notice is registered with a later day.
func (c purchaseCase) hearObjections() bool {
	span := procedure.Span{Figure: "single_notice", Unit: calendar.Workday}
	own, began := c.invitedOn, c.Today()
	for !c.IsOver() {
		shownOn := c.soleShownOn
		hasMoved := func() bool { return c.soleShownOn != shownOn }
		from := cmp.Or(shownOn, own)

		clock := c.Deadlines().StartClockFrom(c.Deadlines().MomentOf(from), "single", "单一来源公示", span,
			purchase.Objections.Basis, false)
		c.AwaitClock(clock, hasMoved)
		c.noteEndOfDisplay(clock, from)

		if answer := c.decideUnless(hasMoved, purchase.Objections); answer != procedure.NoAnswer || !hasMoved() {
			return answer == procedure.Agree || answer == purchase.Unopposed
		}
		own = cmp.Or(own, began) // a retracted day gives way to this one
	}
	return false
}

// noteEndOfDisplay lets the next stage start from the end of a display that began on an earlier day.
func (c purchaseCase) noteEndOfDisplay(clock *caserun.Clock, from calendar.Date) {
	if clock != nil && !from.IsZero() {
		c.Deadlines().ReachedOn(calendar.DateOf(clock.Deadline().Due))
	}
}
