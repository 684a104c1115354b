package rules

import "slices"

// Ballot is one ballot paper: the names marked for each office.
type Ballot map[Office][]string

// Tally counts ballot papers into a count sheet. The names on a void ballot get no votes. The caller adds
// Issued and SignedIn.
func (e Election) Tally(ballots []Ballot) CountSheet {
	s := CountSheet{Returned: int64(len(ballots)), Offices: make([]OfficeCount, len(e.Contests))}
	for i, c := range e.Contests {
		s.Offices[i].Office = c.Office
		for _, name := range c.Candidates {
			s.Offices[i].Votes = append(s.Offices[i].Votes, Votes{Name: name})
		}
	}
	for _, b := range ballots {
		all := e.isWhollyVoid(b)
		for i, c := range e.Contests {
			s.Offices[i].addMarks(uniqueNames(b[c.Office]), c.Seats, all)
		}
	}
	return s
}

// addMarks adds one ballot paper to the office's count: as void if void is set or it marks too many names, as blank if
// it marks none, and otherwise as one vote for each name.
func (o *OfficeCount) addMarks(names []string, seats int64, void bool) {
	switch {
	case void || int64(len(names)) > seats:
		o.Void++
		return
	case len(names) == 0:
		o.Blank++
		return
	}
	for _, name := range names {
		o.add(OfficeCount{Votes: []Votes{{Name: name, For: 1}}})
	}
}

// isWhollyVoid reports whether the local rule voids the whole ballot paper, because it marks too many names for one
// office or the same name for two.
func (e Election) isWhollyVoid(b Ballot) bool {
	for i, c := range e.Contests {
		if e.Rule.OvermarkVoidsAll && int64(len(uniqueNames(b[c.Office]))) > c.Seats {
			return true
		}
		if !e.Rule.DualVoidsAll {
			continue
		}
		for _, d := range e.Contests[:i] {
			if slices.ContainsFunc(b[c.Office], func(name string) bool { return slices.Contains(b[d.Office], name) }) {
				return true
			}
		}
	}
	return false
}

// uniqueNames removes repeated names: a name written twice is one vote.
func uniqueNames(names []string) []string {
	for i, name := range names {
		if slices.Contains(names[:i], name) {
			return uniqueNames(slices.Delete(slices.Clone(names), i, i+1))
		}
	}
	return names
}
