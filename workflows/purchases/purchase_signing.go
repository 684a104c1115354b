package purchases

import (
	"cmp"
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases/purchase"
	"gongzhi/internal/slicex"
	"gongzhi/workflows/caserun"
	"gongzhi/workflows/gate"
)

// This file takes a purchase from the award to the signed contract. Other suppliers can challenge the result meanwhile,
// and an upheld challenge or complaint (a "remedy") can set the winner aside.

// signAndPerformContract has the contract signed, stops period (the signing clock), and calls performContract. It
// returns false if the contract is not signed, or an upheld remedy cancels it before the service begins.
func (c purchaseCase) signAndPerformContract(period *caserun.Clock) bool {
	first := c.firstSigningDay()
	if c.facts.Has(purchase.SigningWaits) {
		first = c.awaitFormerSigning()
	}

	answer := c.decideUnlessOverruled(purchase.Signature, caserun.DatedFrom(first))
	c.StopClock(period)
	if answer != procedure.Submit {
		// A winner whom a remedy has set aside gets the deposit back; one who refuses to sign does not.
		c.depositsDue = c.depositsDue || (c.facts.Deposit && answer == procedure.NoAnswer)
		if answer == purchase.Declined && c.takesDeposits() {
			c.Decide(purchase.Forfeit)
		}
		return false
	}

	c.EarlyEnd().SetNotice(nil) // a signed contract is not ended by a notice
	c.hasContract = true
	stands := c.performContract()
	c.hasContract = stands
	return stands
}

// firstSigningDay returns the first day that the signing may name, which is that of the result.
func (c purchaseCase) firstSigningDay() calendar.Date {
	return cmp.Or(c.resultDay(), calendar.DateOf(c.resultEnteredAt))
}

// dueFromSigning returns the option that counts a stage's period from the date written on the contract; nil unless that
// date is before today.
func (c purchaseCase) dueFromSigning(s procedure.Stage) []caserun.Option {
	signed := c.facts.SignedOn
	if signed.IsZero() || !signed.Before(c.Today()) || !c.UsesNewPath(gate.DutiesCountFromDayOnPaper) {
		return nil
	}
	return c.dueCountedFrom(signed, s)
}

// dueCountedFrom returns the options that count a stage's period from day, and let its answer be dated from then on;
// nil unless day is before today.
func (c purchaseCase) dueCountedFrom(day calendar.Date, s procedure.Stage) []caserun.Option {
	if day.IsZero() || !day.Before(c.Today()) {
		return nil
	}
	return append(c.Deadlines().DueAfter(day, s), caserun.DatedFrom(day))
}

// decideUnlessOverruled runs a stage and returns its answer. It waits while a remedy holds the purchase, and returns
// NoAnswer if a ruling sends the purchase back.
func (c purchaseCase) decideUnlessOverruled(s procedure.Stage, opts ...caserun.Option) procedure.Answer {
	return c.decideUnless(caserun.Never, s, opts...)
}

// decideUnless is decideUnlessOverruled, and also returns NoAnswer once moot is true.
func (c purchaseCase) decideUnless(moot func() bool, s procedure.Stage, opts ...caserun.Option) procedure.Answer {
	for !moot() && c.awaitRemedies() {
		a := c.Decide(s,
			append(slices.Clip(opts), caserun.Until(func() bool { return c.isInterrupted() || moot() }))...)
		if a != procedure.NoAnswer {
			return a
		}
	}
	return procedure.NoAnswer
}

// awaitUnlessOverruled waits until moment, and while a remedy holds the purchase. A ruling, or moved (optional) being
// true, ends it early.
func (c purchaseCase) awaitUnlessOverruled(
	what, title string, moment time.Time, basis procedure.Basis, moved func() bool,
) {
	other := func() bool { return moved != nil && moved() }
	for c.awaitRemedies() && !other() && moment.After(c.Now()) {
		c.Await(procedure.Waiting{
			What:         what,
			For:          title,
			AwaitedParty: procedure.Time,
			Outside:      true,
			Until:        &moment,
			Basis:        basis,
			Segment:      c.currentSegment(),
		}, func() bool { return c.isInterrupted() || other() })
	}
	c.Deadlines().PassOver(moment)
}

// awaitContractDay is awaitUnlessOverruled for a moment that a correction may move. A termination of the
// contract ends it too.
func (c purchaseCase) awaitContractDay(what, title string, moment func() time.Time, basis procedure.Basis) {
	for moved := true; moved; {
		was := moment()
		hasMoved := func() bool { return !moment().Equal(was) }
		c.awaitUnlessOverruled(what, title, was, basis, func() bool { return c.isTerminated() || hasMoved() })
		moved = hasMoved()
	}
}

// currentSegment returns the segment of the stage bar to which the purchase's waits belong now: offers,
// signing or service.
func (c purchaseCase) currentSegment() string {
	switch {
	case c.serving:
		return purchase.Payment.Segment
	case c.signing:
		return purchase.Signature.Segment
	}
	return purchase.Opening.Segment
}

// isInterrupted reports whether a remedy holds the purchase or a ruling is pending.
func (c purchaseCase) isInterrupted() bool {
	return c.holdingRemedy() != nil || c.pendingRuling() != nil
}

// holdingRemedy returns the remedy that keeps the purchase on hold, or nil. A challenge (质疑) holds only the signing
// and later steps, and a complaint (投诉) holds every step.
func (c purchaseCase) holdingRemedy() *procedure.Child {
	return slicex.First(c.Links().Children(), func(child *procedure.Child) bool {
		return child.Holds && child.Outcome == nil && (c.signing || child.Kind == purchase.Complaint)
	})
}

// awaitRemedies waits, with the signing clock paused, until no remedy holds the purchase. It returns false if the case
// is over or a ruling is pending.
func (c purchaseCase) awaitRemedies() bool {
	held := c.holdingRemedy()
	if held == nil || c.IsOver() {
		return !c.IsOver() && c.pendingRuling() == nil
	}

	who := c.facts.Host
	if held.Kind == purchase.Complaint {
		who = "财政部门"
	}
	c.Deadlines().Pause(purchase.SigningClock, procedure.WaitRemedy, who)
	c.beginHold(*held)

	var holders []*procedure.Child
	isReleased := func() bool {
		holder := c.holdingRemedy()
		if holder != nil && !slices.Contains(holders, holder) {
			holders = append(holders, holder)
		}
		return holder == nil
	}
	c.Await(procedure.Waiting{
		What:         procedure.WaitRemedy,
		For:          held.Title() + "处理完毕",
		AwaitedParty: procedure.Time,
		Outside:      true,
		Basis:        purchase.Held,
		Segment:      c.currentSegment(),
	}, isReleased)

	releasedOn := c.releaseDay(holders)
	c.Deadlines().Resume(purchase.SigningClock)
	c.Deadlines().DateLastPause(purchase.SigningClock, held.HeldFrom, releasedOn)
	c.endHold(releasedOn)
	c.Deadlines().ReachedOn(releasedOn)
	return !c.IsOver() && c.pendingRuling() == nil
}

// pendingRuling returns a remedy whose ruling has not been applied yet, or nil. Once the service has begun there is
// none: the injured supplier is compensated instead.
func (c purchaseCase) pendingRuling() *procedure.Child {
	for _, child := range c.Links().Children() {
		if !c.serving && child.Outcome != nil && child.Outcome.Asks != procedure.NoAnswer &&
			!c.appliedRemedies[child.Case] {
			return child
		}
	}
	return nil
}

// takeRulings marks the pending rulings as applied, and returns what they demand. Anew (a new tender) takes precedence
// over Next (the next supplier). Without a ruling it returns NoAnswer.
func (c purchaseCase) takeRulings() (asks procedure.Answer) {
	for child := c.pendingRuling(); child != nil && !c.Corrections().IsGoingBack(); child = c.pendingRuling() {
		c.appliedRemedies[child.Case] = true
		if asks != purchase.Anew {
			asks = child.Outcome.Asks
		}
	}
	return asks
}
