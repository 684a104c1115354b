package election

import (
	"slices"

	"gongzhi/internal/elections"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// This file reads the counted results of an election: who has won so far, and which seats and candidates are left for
// the next ballot. A ballot is here a whole round of voting, and a contest is the election to one office.

// tally is the counted result of a ballot. Its methods accept nil, which means that nobody has voted.
type tally elections.Tally

// winners returns the names of the members whom this election has seated.
func (c *tally) winners() []string {
	if c == nil {
		return nil
	}
	return slicex.FilterMap(c.Result.Seated, func(s rules.Seated) (string, bool) { return s.Name, !s.Sitting })
}

// nextBallotHasAllCandidates reports whether the next ballot is the first, or repeats one with too low a turnout.
func (c *tally) nextBallotHasAllCandidates() bool {
	return c == nil || (len(c.Result.Seated) == 0 && c.Result.State == rules.ElectionTooFew)
}

// leavesOpenSeats reports whether the next ballot is for open seats, and no tie-break or repetition of the election.
func (c *tally) leavesOpenSeats() bool {
	if c == nil || c.Result.Next == rules.NextRevote {
		return false
	}
	return c.Result.Next == rules.NextSecond || len(c.winners()) > 0
}

// nextContests returns the open contests for the next ballot, or nil before any count. Except in a tie-break, it adds
// candidates from f.
func (c *tally) nextContests(f Form) []rules.Contest {
	switch {
	case c == nil:
		return nil
	case c.Result.Next == rules.NextRevote:
		return c.Open
	}
	list, _ := f.Election(nil) // the rule plays no part
	return rules.Election{
		Contests: c.Open,
		Runners:  c.Runners,
		Seated:   c.Result.Seated,
		Women:    c.Women,
		Barred:   c.Barred,
	}.Refill(list).Contests
}

// lastTally returns the tally of the latest count that was recorded with names, or nil.
func lastTally(s elections.State) *tally {
	for _, c := range slices.Backward(s.Counts) {
		if c.Tally != nil {
			return (*tally)(c.Tally)
		}
	}
	return nil
}

// SeatedMember converts a winner of a count to a Member. The seat reserved for a woman becomes an
// ordinary member's seat.
func SeatedMember(t *elections.Tally, s rules.Seated) Member {
	m := Member{Name: s.Name, Office: s.Office, Sex: "male"}
	if s.Office == rules.WomanMember {
		m.Office = rules.Member
	}
	if slices.Contains(t.Women, s.Name) {
		m.Sex = female
	}
	return m
}
