package polls

import (
	"strconv"

	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/polls/consent"
	"gongzhi/internal/procedure"
	"gongzhi/workflows/caserun"
)

// Each paper ballot is typed in twice, by two people. This file keeps a task open for the second person while ballots
// wait for that second entry.

// secondEntry is the state of the one task that a vote has for all its half-entered paper ballots.
type secondEntry struct {
	holder procedure.Holder // zero: no ballot waits
	tasks  int              // opened so far
	asking bool             // its lane is running
	ended  bool             // no more ballots are accepted
}

// end makes the open task for the second entry close, and prevents further ones.
func (s *secondEntry) end() { s.holder, s.ended = procedure.Holder{}, true }

// follow opens, moves or closes the task for the second entry, as a procedure.SheetSignal says. Nothing happens before
// the first signal, so older histories replay without a version gate.
func (s *secondEntry) follow(c caserun.Case, holder procedure.Holder) {
	if s.ended || c.IsOver() {
		return
	}
	s.holder = holder
	if !s.asking && holder != (procedure.Holder{}) {
		s.asking = true
		c.Detach(s.ask)
	}
}

// ask keeps a task open for the current holder until no ballot paper awaits its second entry.
func (s *secondEntry) ask(c caserun.Case) {
	for s.holder != (procedure.Holder{}) && !c.IsOver() {
		asked := s.holder
		changed := func() bool { return s.holder.Role != asked.Role || s.holder.User != asked.User }
		s.tasks++
		first := caserun.InSeries(strconv.Itoa(s.tasks)) // each task is a first round: the vote is not held again
		c.Decide(consent.SecondEntry, atEnterer(asked), first, caserun.Until(changed),
			caserun.WithCloseReason("该岗位已无待复录的表决票"), requirePollReady(nil))
		if !changed() {
			s.holder = procedure.Holder{}
		}
		c.Flush()
	}
	s.asking = false
}

// atEnterer gives the second entry to a person, to the street, or to a post of the organising unit.
func atEnterer(holder procedure.Holder) caserun.Option {
	seat := consent.SecondEntry.Seat
	switch {
	case holder.User != "":
		return caserun.To(&holder)
	case holder.Role == procedure.StreetOffice:
		seat.Where = procedure.AtStreets
	}
	seat.Role = holder.Role
	return caserun.AtSeat(seat)
}

// countAfterEntry has the organiser confirm that every paper ballot is entered, and returns the count. It asks again
// while the count is refused, as when the entry of a ballot began after the answer.
func (c consentCase) countAfterEntry() *ballot.Tally {
	for why := ""; ; {
		due := c.readDeadlineOption(pollActivities.HasPaperBallots)
		sealed := caserun.Edited(consent.SealedCount)
		c.askOrganiser(consent.Count, sealed, caserun.About(why), due, requirePollReady(nil))
		t := c.countPoll()
		if t.Why == "" {
			return &t
		}
		why = t.Why
	}
}
