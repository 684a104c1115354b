package party

import (
	"slices"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

// This file works out who is elected at a meeting of Party members. The regulation can be read as requiring a
// majority of the members present, or of all who should attend. Where the two readings differ and the district has
// chosen neither, the street's (subdistrict's) Party committee decides, which the code calls its ruling.

// tally is the combined result of all votes of a meeting.
type tally struct {
	valid     bool
	countable bool     // enough came, and no more ballots were returned than issued
	elected   []string // people elected by both readings of the majority
	confirm   []string // elected if the street counts a majority of those present
	tied      []string // people with such a majority and equal votes, and more than the seats that are left
	revote    []string // people with equal votes, so that the meeting must vote on them again
	pending   string   // why the meeting is not over: what it still has to vote on
	failure   string   // why the meeting failed
	fault     *rules.Fault
	extra     string // the field with a vote that was not due
	field     string // the form field that pending or fault refers to
}

// electedMembers returns the members of the new committee: those of listWinners who have not lost their seats.
func (f Form) electedMembers(figures map[string]int64, ruling procedure.Answer) []string {
	return without(f.listWinners(figures, ruling), f.Unseated)
}

// isClear reports whether the meeting has elected a committee that needs no ruling of the street.
func (t tally) isClear() bool { return t.valid && len(t.confirm) == 0 && len(t.tied) == 0 }

// listWinners returns the elected names under the rule pack's figures. If ruling is Agree, a majority of those
// present suffices.
func (f Form) listWinners(figures map[string]int64, ruling procedure.Answer) []string {
	t := f.countVotes(figures, f.Due)
	switch ruling {
	case procedure.Agree:
		return slices.Concat(t.elected, t.confirm)
	case procedure.Object:
		return slices.Concat(t.elected, f.listRefilled(figures, t.elected))
	}
	return t.elected
}

// countSheet returns the count sheet of one vote. Names are spelled as first written, so that a space makes
// no second person.
func (f Form) countSheet(votes []Vote) rules.CountSheet {
	known := slices.Clone(f.People)
	for _, v := range slices.Concat(f.Votes, f.More) {
		known = append(known, v.Name)
	}

	o := rules.OfficeCount{Office: rules.PartyMember}
	for _, v := range votes {
		n := rules.Votes{Name: listedSpelling(known, v.Name)}
		if v.For != nil {
			n.For = *v.For
		}
		o.Votes = append(o.Votes, n)
	}

	return rules.CountSheet{
		SignedIn: f.Present,
		Issued:   f.Issued,
		Returned: f.Returned,
		Offices:  []rules.OfficeCount{o},
	}
}

// counter counts the votes of a meeting in the order in which they were held.
type counter struct {
	Form
	tally
	election rules.PartyElection
	unused   []Vote // rows of Again that no tie has used yet
	voters   int64  // the most who can have taken part in a vote among equals
	returned int64  // ballots of the last such vote
}

// countVotes counts the first vote, the vote for seats left open, and the tie-breaks that either needs. voters is the
// most who can have voted in a tie-break: those present, or all members at a later meeting.
func (f Form) countVotes(figures map[string]int64, voters int64) tally {
	return f.countVotesWithReturned(figures, voters, voters)
}

// countVotesWithReturned is countVotes with the number of ballots returned in the last tie-break.
func (f Form) countVotesWithReturned(figures map[string]int64, voters, returned int64) tally {
	rule, err := rules.NewPartyRule(figures)
	if err != nil {
		return tally{fault: &rules.Fault{Code: "party.rule", Text: err.Error()}}
	}

	c := counter{
		Form:     f,
		election: rules.PartyElection{Due: f.Due, Seats: f.Seats, Candidates: f.People, Rule: rule},
		unused:   f.Again,
		voters:   voters,
		returned: returned,
	}
	if !c.countVote("votes", f.Votes) {
		return c.tally
	}

	switch {
	case len(f.More) == 0:
	case c.openSeats() == 0:
		c.extra = "more"
	case !c.countSecondVote():
		return c.tally
	}

	if len(c.unused) > 0 {
		c.extra = "again"
	}
	c.finish()
	return c.tally
}

// openSeats returns how many seats stay unfilled even if a majority of those present, rather than of
// all members, elects.
func (c *counter) openSeats() int64 {
	return max(c.Seats-int64(len(c.elected)+len(c.confirm)+len(c.tied)), 0)
}

// refuse records an error about a form field in the tally, and returns false.
func (c *counter) refuse(field, text string) bool {
	c.fault, c.field = &rules.Fault{Code: "party.votes", Text: text}, field
	return false
}

// countVote adds one vote for the open seats to the tally; field is its form field. It returns false on a fault,
// failure or open tie.
func (c *counter) countVote(field string, votes []Vote) bool {
	e, sheet := c.election, c.countSheet(votes)
	e.Seats = c.openSeats()
	for _, fault := range e.Check(sheet) {
		if !fault.Voids {
			c.fault, c.field = &fault, field
			return false
		}
	}

	r, ok := c.countWithTieBreaks(e, sheet)
	switch {
	case !ok:
		return false
	case r.State == rules.ElectionTooFew:
		c.failure = "到会人数不足应到会人数的五分之四，会议无效，须重新召开"
		return false
	case r.State == rules.ElectionVoid:
		c.failure = "收回的选票多于发出的选票，选举无效，须重新投票"
		return false
	}

	c.countable, c.elected = true, append(c.elected, r.Elected...)
	if r.Revote != nil {
		c.revote = r.Revote.Names
		c.pending, c.field = strings.Join(r.Revote.Names, "、")+"得票相同：请当场对上述人员再次投票，并填写结果", "again"
		return false
	}
	if int64(len(r.Confirm)) <= r.Open {
		c.confirm = append(c.confirm, r.Confirm...)
		return true
	}

	e.Rule.Base = rules.MajorityPresent // the tie matters only by this reading
	present, ok := c.countWithTieBreaks(e, sheet)
	if !ok {
		return false
	}

	c.confirm = append(c.confirm, present.Elected[len(r.Elected):]...)
	if present.Revote != nil {
		c.tied = present.Revote.Names
	}
	return true
}

// countWithTieBreaks counts a sheet with the tie-breaks that it needs, consuming one row of c.unused for each tied
// candidate. It returns false after recording an error in the tally.
func (c *counter) countWithTieBreaks(e rules.PartyElection, sheet rules.CountSheet) (rules.PartyResult, bool) {
	var revotes []rules.CountSheet
	for {
		r, err := e.Count(sheet, revotes...)
		if err != nil {
			return r, c.refuse("again", err.Error())
		}
		if r.Revote == nil || len(c.unused) == 0 {
			return r, true
		}
		n := min(len(r.Revote.Names), len(c.unused))
		revote := c.countSheet(c.unused[:n])
		revote.SignedIn = c.voters
		revote.Issued = c.voters
		revote.Returned = c.voters
		if n == len(c.unused) {
			revote.Returned = c.returned
		}
		revotes, c.unused = append(revotes, revote), c.unused[n:]
	}
}

// countSecondVote is countVote for c.More, the vote for seats left open. It refuses a candidate who already has a seat.
func (c *counter) countSecondVote() bool {
	for _, v := range c.More {
		if indexOfName(slices.Concat(c.elected, c.confirm), v.Name) >= 0 {
			return c.refuse("more", v.Name+"已在此前的投票中入选，不得列入再次投票")
		}
	}
	return c.countVote("more", c.More)
}

// finish sets the meeting's result. If seats are still open, it asks for another vote, or for consent
// to leave them open.
func (c *counter) finish() {
	fewer := c.hasConsentToFewer()
	switch open := c.openSeats(); {
	case open == c.Seats && (fewer || len(c.More) > 0):
		c.failure = "无人获得过半数的赞成票，委员会未能产生，须重新召开会议"
	case open == 0 || fewer:
		c.valid = true
	case len(c.More) == 0:
		c.pending, c.field = "尚有名额未选出：请当场对其余候选人再次投票，或经半数以上到会党员同意减少名额", "more"
	default:
		c.pending, c.field = "再次投票后仍有名额未选出：请经半数以上到会党员同意减少名额，并填写同意人数", "fewer"
	}
}
