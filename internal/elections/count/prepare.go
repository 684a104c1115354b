package count

import (
	"fmt"

	"gongzhi/internal/elections"
	"gongzhi/rules"
)

// Prepare builds the next ballot (round of voting) after previous, without its day, and stores nothing. list holds
// the current candidates. Kind First after a second ballot, which must have had too few voters, repeats that second
// ballot. A ballot that continues the last one fails if that has no result.
func Prepare(previous []Ballot, kind Kind, list rules.Election, stations []elections.Station) (Ballot, error) {
	var last Ballot
	if len(previous) > 0 {
		last = previous[len(previous)-1]
	}

	b := Ballot{N: last.nextNumber(), Kind: kind, Election: list, Stations: stations}
	switch {
	case kind == Recall, kind == First && !last.Election.Second:
	case last.Result == nil:
		return b, fmt.Errorf("ballot %d follows none that was counted", b.N)
	case kind == First: // a new day for a second ballot that too few attended: those who were elected keep their seats
		b.Kind, b.Election = Second, last.Election
		b.Election.Voters = list.Voters
	default:
		b = last.Next(kind)
		b.Stations = stations // one may have been added since
	}

	if b.Tie == nil && (b.Election.Second || b.Kind == Again) {
		// a result of an earlier release has none, and its notices have named nobody by them
		b.Election.Runners = last.Result.Runners
		b.Election = b.Election.Refill(list)
	}

	return b, nil
}
