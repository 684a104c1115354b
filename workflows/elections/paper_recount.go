package elections

import (
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/elections/count"
	"gongzhi/internal/procedure"
	"gongzhi/workflows/caserun"
)

// This file handles mistakes in the count sheets of a paper vote. A correction that names a round of voting (a ballot)
// has its sheets entered again. The workflow leaves the code that holds the ballots (a Repeatable section), and resumes
// from that ballot.

// ballotLog is what a case remembers of its ballots. The workflow refers to a ballot by its place, from 1, among those
// that are still valid ("stand"). That is also its number, until a ballot is discarded ("set aside").
type ballotLog struct {
	opened   []openedBallot // those that stand, in order
	setAside []int          // the numbers of the others, ascending
	reopened int            // the place of the ballot that a correction has reopened; 0: none
	ordered  bool           // a complaint has ordered that correction, so nobody had to confirm it
}

type openedBallot struct {
	kind    count.Kind
	day     calendar.Date
	counted bool // a result of it has been announced
}

// number returns the number of the ballot at a place.
func (l *ballotLog) number(place int) int {
	for _, n := range l.setAside {
		if n <= place {
			place++
		}
	}
	return place
}

// followCorrection notes the ballot that a correction reopens, or passes corrected values on to the stored ballots.
func (l *ballotLog) followCorrection(c caserun.Case, made procedure.Correction) {
	for i := range l.opened {
		if l.number(i+1) == made.Ballot {
			l.reopened, l.ordered = i+1, len(made.Confirmers) == 0
		}
	}
	if made.Ballot == 0 && len(l.opened) > 0 {
		c.AwaitStoredEvents() // the activity reads the correction from the record
		c.Write("更正选票上的内容", countActivities.CorrectBallots, nil, c.Filing().Case, c.Filing().Figures)
	}
}

// holdBallots runs vote as a section that a correction of count sheets leaves. The reopened ballot is then counted
// again, and vote is called anew with the place of the last ballot that stands, and its result if it has one. The
// first call gets 0.
func (c paperVote) holdBallots(vote func(last int, result procedure.Counted)) {
	c.Repeatable(func() {
		if c.ballots.reopened == 0 {
			vote(0, procedure.Counted{})
			return
		}
		c.Corrections().ForgetEarlierPass() // no step after a result stands once that result is in doubt
		result := c.recountReopenedBallot()
		vote(len(c.ballots.opened), result)
	})
}

// recountReopenedBallot has the reopened ballot entered, counted and witnessed again. An unused later ballot is
// cancelled. Used ones stand if the outcome is the same, and are otherwise set aside. It returns the result of the last
// ballot that stands, if that has one.
func (c paperVote) recountReopenedBallot() procedure.Counted {
	l := c.ballots
	n, last := l.reopened, len(l.opened)
	if !l.opened[last-1].counted {
		var gone bool
		c.Write("撤回选票", countActivities.CancelBallot, &gone, c.Filing().Case, l.number(last))
		if gone {
			delete(c.boxes.ended, l.number(last))
			l.opened = l.opened[:last-1]
		}
	}
	c.Write("退回计票单", countActivities.ReopenBallot, nil, c.Filing().Case, l.number(n))
	later := l.opened[n:]
	c.Post(c.heading().ReopeningNotice(l.number(n), l.ordered, len(later) > 0))
	result := c.countBallot(n, l.opened[n-1].kind, c.Today())
	if len(later) == 0 || c.IsOver() {
		return result
	}

	var stand bool
	c.Write("核对后续投票", countActivities.RestoreLaterBallots, &stand, c.Filing().Case, l.number(n))
	if !stand {
		var numbers []int
		for i := range later {
			numbers = append(numbers, l.number(n+1+i))
		}
		c.Post(c.heading().SetAsideNotice(l.number(n), numbers))
		l.opened, l.setAside = l.opened[:n], slices.Sorted(slices.Values(append(l.setAside, numbers...)))
		return result
	}
	for i, b := range later {
		if !b.counted {
			return procedure.Counted{}
		}
		c.AwaitStoredEvents() // the recorder reads a result's names from its ballot
		result = c.announceResult(c.computeResult(n+1+i, b.kind, b.day), calendar.Date{})
	}
	return result
}
