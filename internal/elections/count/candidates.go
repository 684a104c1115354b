package count

import (
	"slices"

	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// This file checks the people in a counted result. It finds the runners-up who stand in the next round of voting, and
// checks write-ins: people who got votes although they were not printed on the ballot paper.

// nextRunners returns the runners-up who supply the candidates if result r requires a second or a repeated
// ballot, or else nil.
func (b Ballot) nextRunners(r Result) []rules.Runners {
	b.Result = &r
	switch {
	case r.Result.Next == rules.NextSecond:
		return b.Next(Second).Election.Runners
	case r.Result.Next == rules.NextAnew && b.Tie == nil:
		return b.Election.Runners
	}
	return nil
}

// AssessCandidates sets r.Runners to the runners-up, j.Changed if a revised result differs from the earlier one in
// b.Result, and j.TooFewCandidates if the second ballot would lack candidates. list holds the current candidates.
func (b Ballot) AssessCandidates(list rules.Election, revised bool, r *Result, j *Judged) {
	r.Runners = b.nextRunners(*r)
	if old := b.Result; old != nil && revised {
		j.Changed = old.Result.String() != r.Result.String() || !slices.Equal(old.Result.Seated, r.Result.Seated)
	}

	if r.Result.Next == rules.NextSecond {
		next := rules.Election{
			Contests: r.Open,
			Runners:  r.Runners,
			Seated:   r.Result.Seated,
			Women:    r.Women,
			Barred:   r.Barred,
		}.Refill(list)
		j.TooFewCandidates = j.TooFewCandidates || slices.ContainsFunc(next.Contests, rules.Contest.Short)
	}
}

// ElectedNames returns the names of the seated members whom this case has elected.
func ElectedNames(seated []rules.Seated) []string {
	return slicex.FilterMap(seated, func(s rules.Seated) (string, bool) { return s.Name, !s.Sitting })
}

// UnelectedWriteIns returns the write-ins who have votes in the ballot's result r and are not elected.
func (b Ballot) UnelectedWriteIns(r Result) []string {
	elected := ElectedNames(r.Result.Seated)
	var others []string
	for _, o := range r.Sheet.Offices {
		for _, v := range o.Votes {
			if v.For > 0 && !b.isCandidate(v.Name) && !slices.Contains(elected, v.Name) &&
				!slices.Contains(others, v.Name) {
				others = append(others, v.Name)
			}
		}
	}
	return others
}
