package elections

import (
	"gongzhi/calendar"
	"gongzhi/features/elections/count"
	"gongzhi/procedure"
	"gongzhi/procedure/election"
	"gongzhi/rules"
	"gongzhi/workflows/caserun"
	"gongzhi/workflows/gate"
)

// ballotState is what an election remembers of its ballots, for candidates who leave from the polling day on.
type ballotState struct {
	open        int        // the ballot that was opened last
	cancelled   bool       // that ballot was cancelled before a ballot paper was handed out
	counted     int        // the ballot that was counted last
	kind        count.Kind // the kind of the counted ballot
	retirements int        // how many late withdrawals and corrections its result takes into account
	corrections int        // how often void elections were corrected, or candidates disqualified, after a ballot had opened
	unvetted    int        // how many write-in winners have not been vetted
}

// watchCandidates registers what follows when a candidate withdraws by an amendment: a notice, and on a polling day the cancellation
// of the ballot if no ballot paper has been handed out. The main lane corrects the result.
func (c electionCase) watchCandidates() {
	c.OnAmendment(election.StandDown, func(k caserun.Case) { c.onLane(k).followWithdrawal() })
	c.OnAmendment(election.LateLeave, func(k caserun.Case) { c.onLane(k).announceWithdrawal(election.LateLeave) })
	c.OnAmendment(election.EarlyLeave, func(k caserun.Case) {
		stage, gone := election.EarlyLeave, false
		k.Write("撤回选票", countActivities.CancelBallot, &gone, c.Filing().Case, c.ballots.number(c.ballot.open))
		if !gone { // a ballot paper was handed out just now
			stage = election.LateLeave
		}
		c.onLane(k).announceWithdrawal(stage)
		c.ballot.cancelled = gone
	})
}

// countRetirements returns how often it has changed, outside the main lane, who can win a seat.
func (c electionCase) countRetirements() int {
	return c.Amendments(election.LateLeave) + c.ballot.corrections
}

// isResultOutdated reports whether it has changed who can win a seat since the last ballot was opened or counted.
func (c electionCase) isResultOutdated() bool {
	return c.countRetirements() != c.ballot.retirements
}

// holdBallot holds ballot n unless it has been counted, and returns the latest result with its ballot's number and kind. If ballot
// n is cancelled and needs another day, it returns the previous ballot's result or, for a first ballot, ElectionTooFew and n-1.
func (c electionCase) holdBallot(n int, kind count.Kind, day calendar.Date) (procedure.Counted, int, count.Kind) {
	b := c.ballot
	for n > b.counted && !c.IsOver() {
		b.open, b.retirements = n, c.countRetirements()
		t := c.openAndCountBallot(n, kind, day)
		if !b.cancelled {
			b.counted, b.kind = n, kind
			if !c.isResultOutdated() {
				return t, n, kind
			}
			break
		}
		b.cancelled, c.ballots.opened = false, c.ballots.opened[:n-1]
		if !c.matter.TooFewCandidates {
			continue
		}
		c.renominate()
		switch {
		case c.Filing().Figures[election.ShortageFigure] == election.SameDay && !c.Today().After(day):
		case kind == count.First:
			return procedure.Counted{State: rules.ElectionTooFew}, n - 1, kind
		default:
			n--
		}
	}
	return c.reviseResult(day), b.counted, b.kind
}

// reviseResult evaluates the last counted ballot again for the remaining candidates, returns the result, and publishes it if it changed.
func (c electionCase) reviseResult(day calendar.Date) procedure.Counted {
	if c.IsOver() {
		return procedure.Counted{}
	}
	b := c.ballot
	b.retirements = c.countRetirements()
	c.AwaitStoredEvents() // the recorder reads a result's names from the ballot, which is about to change
	var j count.Judged
	o := c.ballotOpening(b.counted, b.kind, day)
	o.Revised = true
	c.Write("计票", countActivities.CountBallot, &j, o)
	if j.Changed {
		c.announceResult(j)
	}
	return j.Counted
}

// renominateAfterWithdrawals has further people nominated if withdrawals during a ballot have left too few candidates (art. 18).
func (c electionCase) renominateAfterWithdrawals() {
	if c.Amendments(election.LateLeave)+c.Amendments(election.Disqualify) > 0 && c.matter.TooFewCandidates && !c.IsOver() {
		c.renominate()
	}
}

// vetWriteIns has the street vet write-ins who are elected, and reports whether it has voided the election of one.
func (c electionCase) vetWriteIns() (voided bool) {
	if c.ballot.unvetted == 0 || c.isResultOutdated() || !c.UsesNewPath(gate.WriteInVetting) {
		return false
	}
	about := caserun.About(c.doubts.organisersWarning)
	if c.Decide(election.WriteInVetting, about, caserun.Until(c.isResultOutdated)) != procedure.Agree {
		return false
	}
	c.postNotices(election.WriteInVetting.Name, procedure.Agree)
	voided, c.matter.Voided = c.matter.Voided, false
	c.ballot.unvetted = 0
	return voided
}

// takeTooFewCandidates returns and clears the fact Lacking, which says that the last answer left too few candidates. An answer
// without a form does not replace the facts, so the flag would otherwise stay set.
func (c electionCase) takeTooFewCandidates() (few bool) {
	few, c.matter.Lacking = c.matter.Lacking, false
	return few
}
