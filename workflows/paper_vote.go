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
	tell                func(count.Judged) // publishes a ballot's result; the recorder adds the names
	boxes               *boxState
	// cancelled reports whether the open ballot was taken back; nil: it never is.
	cancelled func() bool
}

func (c paperVote) until(what, title string, moment time.Time, basis procedure.Basis) {
	c.untilOr(what, title, moment, basis, never)
}

func (c paperVote) untilOr(what, title string, moment time.Time, basis procedure.Basis, moot func() bool) {
	c.Await(procedure.Waiting{What: what, For: title, Court: procedure.Time, Outside: true, Until: &moment, Basis: basis}, moot)
}

func (c paperVote) vote(n int, kind count.Kind, day calendar.Date) procedure.Counted {
	c.until("polling", "投票日", day.Start(), c.counting.Basis)
	return c.cast(n, kind, day)
}

// openAndCountBallot opens the n-th ballot, has it counted and announced, and returns the result.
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
		c.Forbid() // people have voted, so the case is irrevocable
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

func (c paperVote) announce(j count.Judged) procedure.Counted {
	if !c.over() {
		c.emit(c.ctx, procedure.BallotCounted, procedure.SystemEngine, "", j.Counted)
		c.tell(j)
	}
	return j.Counted
}

// computeResult runs the activity that evaluates a ballot's count sheets.
func (c paperVote) judge(n int, kind count.Kind, day calendar.Date) (j count.Judged) {
	c.writeActivity("计票", tally.CountBallot, &j, c.ballot(n, kind, day))
	return j
}

// checkSheetsAgree refuses to end a count while a station's sheet is missing, or its two entries differ.
func (c paperVote) sheetsAgree(k Case, _ string, _ procedure.Answer) error {
	return k.checkReady("核对计票单", tally.ReadyBallot, c.filing.Case)
}
