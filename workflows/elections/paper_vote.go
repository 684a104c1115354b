package elections

import (
	"cmp"
	"time"

	electionactivities "gongzhi/activities/elections"
	"gongzhi/calendar"
	"gongzhi/internal/elections/count"
	"gongzhi/internal/elections/election"
	"gongzhi/internal/procedure"
	"gongzhi/workflows/caserun"
	"gongzhi/workflows/gate"
)

// countActivities names the activities of a count on paper by method; its value is never used.
var countActivities *electionactivities.Counts

// paperVote is the part that elections, by-elections and recalls share. People vote on paper, and each round of voting
// (a ballot) is counted, confirmed by a witness and announced.
type paperVote struct {
	caserun.Case
	counting, witnesses procedure.Stage
	postResult          func(count.Judged, calendar.Date) // publishes a ballot's result; the recorder adds the names
	heading             func() election.Heading
	boxes               *boxState
	ballots             *ballotLog
	// cancelled reports whether the open ballot was taken back; nil: it never is.
	cancelled func() bool
}

func (c paperVote) awaitMoment(what, title string, moment time.Time, basis procedure.Basis) {
	c.awaitMomentOr(what, title, moment, basis, caserun.Never)
}

// awaitMomentOr records a wait with the code what, and blocks until moment or until moot is true.
func (c paperVote) awaitMomentOr(what, title string, moment time.Time, basis procedure.Basis, moot func() bool) {
	c.Await(procedure.Waiting{
		What:         what,
		For:          title,
		AwaitedParty: procedure.Time,
		Outside:      true,
		Until:        &moment,
		Basis:        basis,
	}, moot)
}

// newPaperVote returns the state of a vote on paper, and registers what a correction does to its ballots.
func newPaperVote(base caserun.Case, counting, witnesses procedure.Stage) paperVote {
	c := paperVote{Case: base, counting: counting, witnesses: witnesses, ballots: &ballotLog{}}
	base.OnCorrection(c.ballots.followCorrection)
	return c
}

// openAndCountBallot opens the n-th ballot, has it counted and announced, and returns the result.
func (c paperVote) openAndCountBallot(n int, kind count.Kind, day calendar.Date) procedure.Counted {
	if !c.IsOver() {
		c.ballots.opened = append(c.ballots.opened[:n-1], openedBallot{kind: kind, day: day})
	}
	c.Write("准备计票单", countActivities.OpenBallot, nil, c.ballotOpening(n, kind, day))

	// If the step that has set the ballot's day was entered after that day, the count was made before its task opens.
	if day.Before(c.Today()) && !c.IsOver() && c.UsesNewPath(gate.CountPrecedesItsTask) {
		c.Deadlines().ReachedOn(day)
	}
	return c.countBallot(n, kind, day)
}

// ballotOpening returns the input of the activities that open and count ballot n.
func (c paperVote) ballotOpening(n int, kind count.Kind, day calendar.Date) count.Opening {
	return count.Opening{
		Number:  c.Filing().Case,
		N:       c.ballots.number(n),
		Kind:    kind,
		Day:     day,
		Figures: c.Filing().Figures,
		AsOf:    c.Corrections().AsOf(),
	}
}

// countBallot has the sheets of a ballot entered, counts them, has the witness confirm the result, and announces
// and returns it. The case is irrevocable from the count on. It returns the zero value if the ballot is cancelled
// or the case is over.
func (c paperVote) countBallot(n int, kind count.Kind, day calendar.Date) procedure.Counted {
	defer c.boxes.beginBallot(c.ballots.number(n), day)()
	for why := ""; !c.IsOver(); {
		due := c.awaitStations()
		changed := c.boxes.watchDecisions() // a decision about a station starts the count anew
		cancelled := func() bool { return c.cancelled != nil && c.cancelled() }
		var countedOn, confirmedOn calendar.Date
		c.Decide(c.counting, caserun.DueOn(due), caserun.About(why), caserun.Provided(c.checkSheetsAgree),
			caserun.NotingDay(&countedOn), caserun.Until(func() bool { return changed() || cancelled() }))
		if cancelled() {
			break
		}
		if changed() {
			continue
		}

		c.MakeIrrevocable() // people have voted
		j := c.computeResult(n, kind, day)
		if why = j.Why; why != "" {
			continue
		}

		how := append(c.witnessOptions(j), followedBy(describeAfterCount(j)), caserun.DueOn(due),
			caserun.NotingDay(&confirmedOn), caserun.Until(changed))
		switch answer := c.Decide(c.witnesses, how...); {
		case changed():
		case answer == procedure.Agree:
			c.ballots.opened[n-1].counted = true
			return c.announceResult(j, cmp.Or(confirmedOn, countedOn))
		default:
			c.Write("重新清点", countActivities.RecountBallot, nil, c.Filing().Case, c.ballots.number(n))
		}
	}
	return procedure.Counted{}
}

// witnessOptions returns how the confirmation of a count is asked. A doubt needs a reason. If the result may depend on
// a dropped mobile box, the post that decides on ballot boxes confirms it, or has that box polled again.
func (c paperVote) witnessOptions(j count.Judged) []caserun.Option {
	about := caserun.About(j.ForWitness())
	switch {
	case j.DroppedMayDecide && c.UsesNewPath(gate.DroppedBoxGoesToDecider):
		return []caserun.Option{
			about,
			caserun.AtSeat(election.VoidBox.Decider(c.Filing().Figures)),
			caserun.Edited(election.WitnessingDroppedBox),
		}
	case j.Doubtful > 0 || j.ClosedTooEarly:
		return []caserun.Option{about, caserun.WithReason(procedure.Agree, "疑点已经查明，写明理由，确认并公布")}
	}
	return []caserun.Option{about}
}

// announceResult records a ballot's result, publishes its notice, and returns its numbers. day is the earlier day of a
// count that was entered late, or zero. A result is announced when it is counted, so its notice bears that day, and the
// next steps start from it.
func (c paperVote) announceResult(j count.Judged, day calendar.Date) procedure.Counted {
	var postedOn calendar.Date
	if !day.IsZero() && c.UsesNewPath(gate.ResultBearsItsDay) {
		postedOn = day
		c.Deadlines().ReachedOn(day)
	}

	if !c.IsOver() {
		c.Record(procedure.BallotCounted, procedure.SystemEngine, j.Counted)
		c.postResult(j, postedOn)
	}
	return j.Counted
}

// computeResult runs the activity that evaluates a ballot's count sheets.
func (c paperVote) computeResult(n int, kind count.Kind, day calendar.Date) (j count.Judged) {
	c.Write("计票", countActivities.CountBallot, &j, c.ballotOpening(n, kind, day))
	return j
}

// checkSheetsAgree refuses to end a count while a station's sheet is missing, or its two entries differ.
func (c paperVote) checkSheetsAgree(lane caserun.Case, _ string, _ procedure.Answer) error {
	return lane.CheckReady("核对计票单", countActivities.ReadyBallot, c.Filing().Case)
}
