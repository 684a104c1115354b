package elections

import (
	"gongzhi/calendar"
	"gongzhi/internal/elections/count"
	"gongzhi/internal/elections/election"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
	"gongzhi/workflows/caserun"
	"gongzhi/workflows/gate"
)

// This file handles the people who drop out of an election once voting is under way. What follows depends on when
// they do so:
//
//   - Before a ballot paper is handed out, the ballot is cancelled and opened again without the candidate. If too few
//     are left, more people are nominated first.
//   - After that, the ballot stands, and its result is computed again for the remaining candidates.
//
// Withdrawals arrive as amendments, on lanes of their own. Those lanes publish the notice and leave a mark in the
// case's state. The main lane finds the mark in holdBallot, and repeats the ballot or revises its result.

// ballotState is what an election remembers of its ballots. They are numbered from 1.
type ballotState struct {
	open      int  // the number of the ballot that was opened last
	cancelled bool // that ballot was cancelled before a ballot paper was handed out

	counted  int        // the number of the ballot that was counted last
	kind     count.Kind // the kind of that ballot
	unvetted int        // how many of its write-in winners have not been vetted

	// corrections is how often void elections were corrected, or candidates disqualified, after a ballot had opened.
	corrections int
	// changesInResult is how many of the changes that countCandidateChanges counts the result takes into account.
	changesInResult int
}

// watchCandidates registers what follows from each of the three amendments by which a candidate withdraws.
func (c electionCase) watchCandidates() {
	c.OnAmendment(election.StandDown, func(lane caserun.Case) { c.onLane(lane).followWithdrawal() })
	c.OnAmendment(election.LateLeave, func(lane caserun.Case) { c.onLane(lane).announceWithdrawal(election.LateLeave) })
	c.OnAmendment(election.EarlyLeave, func(lane caserun.Case) { c.onLane(lane).cancelBallotForWithdrawal() })
}

// cancelBallotForWithdrawal cancels the open ballot and announces the withdrawal. If a ballot paper was handed out just
// now, the ballot stands, and the withdrawal is announced as a late one.
func (c electionCase) cancelBallotForWithdrawal() {
	var cancelled bool
	c.Write("撤回选票", countActivities.CancelBallot, &cancelled, c.Filing().Case, c.ballots.number(c.ballot.open))

	if cancelled {
		c.announceWithdrawal(election.EarlyLeave)
	} else {
		c.announceWithdrawal(election.LateLeave)
	}
	c.ballot.cancelled = cancelled
}

// countCandidateChanges returns how often other lanes have changed who can win a seat: by a late withdrawal, by a
// disqualification or by a correction.
func (c electionCase) countCandidateChanges() int {
	return c.Amendments(election.LateLeave) + c.ballot.corrections
}

// isResultOutdated reports whether the people who can win a seat have changed since the last ballot was opened, or
// since its result was revised.
func (c electionCase) isResultOutdated() bool {
	return c.countCandidateChanges() != c.ballot.changesInResult
}

// holdBallot holds ballot n, and returns the latest result with the number and kind of its ballot. That is the result
// of ballot n, with these exceptions:
//
//   - If a ballot with that number has been counted already, nobody votes, and the last result is revised.
//   - If a first ballot is cancelled and needs another day, it returns ElectionTooFew and the number n-1.
//   - If a further ballot is cancelled and needs another day, it returns the revised result of the ballot before it.
func (c electionCase) holdBallot(n int, kind count.Kind, day calendar.Date) (procedure.Counted, int, count.Kind) {
	for n > c.ballot.counted && !c.IsOver() {
		c.ballot.open = n
		c.ballot.changesInResult = c.countCandidateChanges()
		result := c.openAndCountBallot(n, kind, day)

		if !c.ballot.cancelled {
			c.ballot.counted = n
			c.ballot.kind = kind
			if c.isResultOutdated() {
				break // somebody has dropped out while people voted
			}
			return result, n, kind
		}

		if c.prepareToReopenBallot(n, day) {
			continue
		}
		if kind == count.First {
			return procedure.Counted{State: rules.ElectionTooFew}, n - 1, kind
		}
		n-- // the ballot before it is the latest again
	}
	return c.reviseResult(day), c.ballot.counted, c.ballot.kind
}

// prepareToReopenBallot forgets the cancelled ballot n, and has more people nominated if too few candidates are left.
// It reports whether the ballot can be opened again on its day. After a nomination it can only if the local rule lets
// people vote on the same day, and that day has not passed.
func (c electionCase) prepareToReopenBallot(n int, day calendar.Date) bool {
	c.ballot.cancelled = false
	c.ballots.opened = c.ballots.opened[:n-1]
	if !c.facts.TooFewCandidates {
		return true
	}

	c.renominate()
	allowsSameDay := c.Filing().Figures[election.ShortageFigure] == election.SameDay
	return allowsSameDay && !c.Today().After(day)
}

// reviseResult evaluates the last counted ballot again for the remaining candidates, and returns the result. It
// publishes a result that has changed.
func (c electionCase) reviseResult(day calendar.Date) procedure.Counted {
	if c.IsOver() {
		return procedure.Counted{}
	}
	c.ballot.changesInResult = c.countCandidateChanges()
	c.AwaitStoredEvents() // the recorder reads a result's names from the ballot, which is about to change

	opening := c.ballotOpening(c.ballot.counted, c.ballot.kind, day)
	opening.Revised = true
	var judged count.Judged
	c.Write("计票", countActivities.CountBallot, &judged, opening)

	if judged.Changed {
		c.announceResult(judged, calendar.Date{})
	}
	return judged.Counted
}

// renominateAfterWithdrawals has more people nominated if withdrawals or disqualifications during a ballot have left
// too few candidates (art. 18).
func (c electionCase) renominateAfterWithdrawals() {
	droppedOut := c.Amendments(election.LateLeave) + c.Amendments(election.Disqualify)
	if droppedOut > 0 && c.facts.TooFewCandidates && !c.IsOver() {
		c.renominate()
	}
}

// vetWriteIns has the street vet the winners who were no candidates, but whose names the voters wrote in. It reports
// whether the street has voided the election of one of them.
func (c electionCase) vetWriteIns() (voided bool) {
	if c.ballot.unvetted == 0 || c.isResultOutdated() || !c.UsesNewPath(gate.WriteInVetting) {
		return false
	}

	about := caserun.About(c.doubts.organisersWarning)
	answer := c.Decide(election.WriteInVetting, about, caserun.Until(c.isResultOutdated))
	if answer != procedure.Agree {
		return false
	}
	c.postNotices(election.WriteInVetting.Name, procedure.Agree)

	voided = c.facts.Voided
	c.facts.Voided = false
	c.ballot.unvetted = 0
	return voided
}

// takeTooFewCandidates reports whether the last answer has left too few candidates, and clears the fact Lacking, which
// says so. An answer without a form does not replace the facts, so Lacking would otherwise stay set.
func (c electionCase) takeTooFewCandidates() bool {
	tooFew := c.facts.Lacking
	c.facts.Lacking = false
	return tooFew
}
