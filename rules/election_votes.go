package rules

import (
	"cmp"
	"slices"
)

// splitAtSeats splits people sorted by votes into those sure of a seat and those tied for the last seats.
func splitAtSeats(ranked []Votes, seats int64) (sure, tied []Votes) {
	if int64(len(ranked)) <= seats {
		return ranked, nil
	}
	if seats < 1 {
		return nil, nil
	}
	last := ranked[seats-1].For
	if ranked[seats].For < last {
		return ranked[:seats], nil
	}
	return filterVotes(ranked, func(v Votes) bool { return v.For > last }), filterVotes(ranked, func(v Votes) bool {
		return v.For == last
	})
}

// sortByVotes sorts by descending votes; ties keep their order on the ballot paper.
func sortByVotes(votes []Votes) {
	slices.SortStableFunc(votes, func(a, b Votes) int { return cmp.Compare(b.For, a.For) })
}

func filterVotes(votes []Votes, keep func(Votes) bool) []Votes {
	var kept []Votes
	for _, v := range votes {
		if keep(v) {
			kept = append(kept, v)
		}
	}
	return kept
}

func namesOf(votes []Votes) []string {
	var names []string
	for _, v := range votes {
		names = append(names, v.Name)
	}
	return names
}

// namesExactly reports whether the votes are for these people and no others.
func namesExactly(votes []Votes, names []string) bool {
	return len(votes) == len(names) &&
		!slices.ContainsFunc(votes, func(v Votes) bool { return !slices.Contains(names, v.Name) })
}

// selectByName returns those of people whose names are in others, in the order of others.
func selectByName(people, others []Votes) []Votes {
	var same []Votes
	for _, o := range others {
		if i := slices.IndexFunc(people, func(v Votes) bool { return v.Name == o.Name }); i >= 0 {
			same = append(same, people[i])
		}
	}
	return same
}
