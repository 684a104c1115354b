package workflows

import (
	"strconv"

	"go.temporal.io/sdk/workflow"

	"gongzhi/features/polls/ballot"
	"gongzhi/procedure"
	"gongzhi/procedure/consent"
)

// secondEntry is the state of the one task that a vote has for all its half-entered paper ballots.
type secondEntry struct {
	holder procedure.Holder // zero: no ballot waits
	tasks  int              // opened so far
	asking bool             // its lane is running
	ended  bool             // the ledger is closed
}

// end makes the open task for the second entry close, and prevents further ones.
func (s *secondEntry) end() { s.holder, s.ended = procedure.Holder{}, true }

// receiveSheets opens, moves and closes the task for the second entry of paper ballots, as each procedure.SheetSignal says. It
// never returns. It does nothing before the first signal, so it needs no version check.
func (c consentCase) receiveSheets(ctx workflow.Context, s *secondEntry) {
	for signals := openInbox(ctx, procedure.SheetSignal); ; {
		var holder procedure.Holder
		signals.Receive(ctx, &holder)
		if s.ended || c.isOver() {
			continue
		}
		s.holder = holder
		if s.asking || holder == (procedure.Holder{}) {
			continue
		}
		s.asking = true
		side := c.newDetachedLane()
		c.markBusy(side)
		workflow.Go(ctx, func(ctx workflow.Context) { Case{ctx: ctx, lane: side, caseState: c.caseState}.askSecondEntry(s) })
	}
}

// askSecondEntry keeps a task open for the current holder until no ballot paper awaits its second entry.
func (c Case) askSecondEntry(s *secondEntry) {
	for s.holder != (procedure.Holder{}) && !c.isOver() {
		holder := s.holder
		seat := consent.SecondEntry.Seat
		seat.Role = holder.Role
		changed := func() bool { return s.holder.Role != holder.Role }
		s.tasks++
		first := inSeries(strconv.Itoa(s.tasks)) // each task is a first round: the vote is not held again
		c.Decide(consent.SecondEntry, AtSeat(seat), first, Until(changed), withCloseReason("这个岗位没有要录第二遍的票了"), requirePollReady(nil))
		if !changed() {
			s.holder = procedure.Holder{}
		}
		if !c.isOver() { // a case that has ended records what is left itself
			c.flush(c.ctx)
		}
	}
	s.asking = false
	c.markIdle(c.lane)
	c.updateSearchIndex(c.ctx)
}

// countAfterEntry has the organiser confirm that every paper ballot is entered, and returns the count. It asks again while the
// count is refused, as when the entry of a ballot began after the answer.
func (c consentCase) countAfterEntry() *ballot.Tally {
	for why := ""; ; {
		c.askOrganiser(consent.Count, Edited(consent.SealedCount), About(why), requirePollReady(nil))
		t := c.countPoll()
		if t.Why == "" {
			return &t
		}
		why = t.Why
	}
}
