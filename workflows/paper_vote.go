package workflows

import (
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/features/elections/count"
	"gongzhi/procedure"
	"gongzhi/procedure/election"
)

// tally names the activities of a count on paper by method; its value is never used.
var tally *count.Activities

// paperVote is a case in which people vote on paper: an election, a by-election, a recall.
type paperVote struct {
	Case
	counting, witnesses procedure.Stage
	tell                func(count.Judged) // publishes what a ballot came to. Whom the notice names is added by the recorder
	boxes               *boxState
	// cancelled reports whether the open ballot was taken back; nil: it never is.
	cancelled func() bool
}

// until waits for the end of a day of the plan, or for its beginning.
func (c paperVote) until(what, title string, moment time.Time, basis procedure.Basis) {
	c.untilOr(what, title, moment, basis, never)
}

// untilOr is until for a wait that can lose its object.
func (c paperVote) untilOr(what, title string, moment time.Time, basis procedure.Basis, moot func() bool) {
	c.Await(procedure.Waiting{What: what, For: title, Court: procedure.Time, Outside: true, Until: &moment, Basis: basis}, moot)
}

// vote waits for the day, has the ballots cast then, and tells the result.
func (c paperVote) vote(n int, kind count.Kind, day calendar.Date) procedure.Counted {
	c.until("polling", "投票日", day.Start(), c.counting.Basis)
	return c.cast(n, kind, day)
}

// cast opens a ballot whose day has come, and tells the result.
func (c paperVote) cast(n int, kind count.Kind, day calendar.Date) procedure.Counted {
	c.writeActivity("准备计票单", tally.OpenBallot, nil, c.ballot(n, kind, day))
	return c.count(n, kind, day)
}

func (c paperVote) ballot(n int, kind count.Kind, day calendar.Date) count.Opening {
	return count.Opening{Number: c.filing.Case, N: n, Kind: kind, Day: day, Figures: c.filing.Figures, AsOf: c.asOf}
}

// count has the sheets of a ballot entered, counts them, and has the witness confirm the result before it is announced.
func (c paperVote) count(n int, kind count.Kind, day calendar.Date) procedure.Counted {
	defer c.boxes.begin(n, day)()
	for why := ""; !c.over(); {
		due := c.awaitBoxes()
		changed := c.boxes.changedSince() // a decision about a station starts the count anew
		cancelled := func() bool { return c.cancelled != nil && c.cancelled() }
		c.Decide(c.counting, DueOn(due), About(why), Provided(c.sheetsAgree), Until(func() bool { return changed() || cancelled() }))
		if cancelled() {
			break
		}
		if changed() {
			continue
		}
		c.Forbid() // people have voted: nobody takes it back
		j := c.judge(n, kind, day)
		if why = j.Why; why != "" {
			continue
		}
		witnesses := c.witnesses
		if j.Doubtful > 0 {
			witnesses = election.WithReason(witnesses, procedure.Agree, "疑点已经查明，写明理由，确认并公布")
		}
		switch answer := c.Decide(witnesses, DueOn(due), About(j.ForWitness()), Until(changed)); {
		case changed():
		case answer == procedure.Agree:
			return c.announce(j)
		default:
			c.writeActivity("重新清点", tally.RecountBallot, nil, c.filing.Case, n)
		}
	}
	return procedure.Counted{}
}

// announce records a result and publishes it.
func (c paperVote) announce(j count.Judged) procedure.Counted {
	if !c.over() {
		c.emit(c.ctx, procedure.BallotCounted, procedure.SystemEngine, "", j.Counted)
		c.tell(j)
	}
	return j.Counted
}

// judge counts a ballot.
func (c paperVote) judge(n int, kind count.Kind, day calendar.Date) (j count.Judged) {
	c.writeActivity("计票", tally.CountBallot, &j, c.ballot(n, kind, day))
	return j
}

// sheetsAgree refuses the end of a count while the sheet of a station is missing, or two people have read it differently.
func (c paperVote) sheetsAgree(k Case, _ string, _ procedure.Answer) error {
	var h procedure.BlockReason
	if err := readActivity(k.ctx, "核对计票单", tally.ReadyBallot, &h, c.filing.Case); err != nil || h.Why == "" {
		return err
	}
	return procedure.Errorf(procedure.Conflict, h.Code, "%s", h.Why)
}
