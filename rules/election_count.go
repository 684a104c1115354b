package rules

import "slices"

// This file computes the result of one round of voting (a ballot) in an election: whether it is valid, who is
// elected, and what must happen next.

// ElectionState says whether a vote elects anybody.
type ElectionState string

// The states.
const (
	ElectionValid  ElectionState = "valid"
	ElectionTooFew ElectionState = "too_few" // too few took part: a new election day
	ElectionVoid   ElectionState = "void"    // more ballots came back than were given out: vote again
)

// ElectionNext is the step that must follow a ballot.
type ElectionNext string

// The next steps.
const (
	NextAnew      ElectionNext = "anew"      // the whole vote again
	NextRevote    ElectionNext = "revote"    // a re-vote among those in Revote
	NextSecond    ElectionNext = "second"    // a second ballot (另行选举) for the open seats
	NextMayRest   ElectionNext = "may_rest"  // the open seats may stay vacant: the committee has its minimum size
	NextCompleted ElectionNext = "completed" // every seat is filled
	// the superior Party committee decides whether those in Confirm are elected
	NextSuperior ElectionNext = "superior"
)

// Revote is a vote among people with equal votes (重新投票): of them, those with more votes go first. It
// asks for no majority.
type Revote struct {
	Office Office   `json:"office"`
	Seats  int64    `json:"seats"`
	Names  []string `json:"names"`
}

// ElectionResult is the result of counting one ballot.
type ElectionResult struct {
	State   ElectionState  `json:"state"`
	Tests   []ElectionTest `json:"tests"` // issued against returned ballots, and the turnout
	Offices []OfficeResult `json:"offices,omitempty"`
	// Revote must be held before anything else is settled; it is nil when no tie affects the result.
	Revote *Revote `json:"revote,omitempty"`
	// Seated is the committee after this ballot, from the highest office down; nobody while a re-vote is due.
	Seated []Seated `json:"seated,omitempty"`
	// Left lists the members in Election.Seated who lose their seat because they, or a close relative, were elected
	// to a higher office.
	Left []Seated     `json:"left,omitempty"`
	Next ElectionNext `json:"next"`
}

// Turnout returns the test of how many of the voters took part. There is none if the ballot is
// void, or needs no quorum.
func (r ElectionResult) Turnout() (ElectionTest, bool) {
	for _, t := range r.Tests {
		if t.Rule == thresholdVoters.rule || t.Rule == thresholdReps.rule {
			return t, true
		}
	}
	return ElectionTest{}, false
}

// OfficeResult is the result of one ballot for one office.
type OfficeResult struct {
	Office Office `json:"office"`
	Seats  int64  `json:"seats"`
	Need   int64  `json:"need"` // the least number of votes that elects; Unreachable when nobody took part
	// Tests has one line for everybody whom a ballot names.
	Tests []ElectionTest `json:"tests"`
	// Elected have a seat for certain. While a re-vote is due, some may be missing who will have one.
	Elected []string `json:"elected"`
	// GaveWay had enough votes but cannot take a seat: a close relative holds one, or their election is void.
	GaveWay []string `json:"gave_way,omitempty"`
	// Voided and Related divide GaveWay by the reason. Results of earlier releases have neither.
	Voided  []string `json:"voided,omitempty"`
	Related []string `json:"related,omitempty"`
	// Retired are those of GaveWay who have withdrawn or died.
	Retired []string `json:"retired,omitempty"`
	// WomanFirst is elected ahead of somebody with as many votes or more, because the committee needs a woman. Results
	// of earlier releases do not name her.
	WomanFirst string `json:"woman_first,omitempty"`
	// WriteIns are those elected who were no candidates: they are reviewed before they are announced.
	WriteIns []string `json:"write_ins,omitempty"`
	Open     int64    `json:"open"` // seats without anybody, those that wait for a re-vote included
	// ForWomen is how many of the open seats only a woman can have.
	ForWomen int64 `json:"for_women,omitempty"`
	// Settled is false while a re-vote for this office or a higher one is due.
	Settled bool `json:"settled"`
}

// Count computes the result of a ballot from its count sheet. revotes are the sheets of the tie-breaks held so far, in
// order. While the result has a Revote, the caller holds it and counts again with its sheet added. Count refuses an
// impossible sheet, with the code of Check, and a re-vote that is not due (CodeRevote). A recall (see Recall.Ballot) is
// counted by its own rules, and revotes is ignored.
//
// Offices are settled from the highest down, because a lower one depends on who has a higher one:
//
//   - A person is elected with the votes of more than half of those who take part (art. 19), void and blank ballots
//     included; on a second ballot a third of the ballots cast is enough. With more such people than seats, those with
//     more votes go first.
//   - A woman belongs on the committee (art. 8). With none in a higher office, the woman with the most votes comes
//     first among the members; with none elected, one seat is kept for a second ballot among women (四川 art. 32).
//   - Of close relatives one can sit: who has the higher office, then who has more votes (art. 8, 四川 art. 33). The
//     seat of the other goes to the second ballot and not to the next in order.
func (e Election) Count(s CountSheet, revotes ...CountSheet) (ElectionResult, error) {
	if r, ok := e.asRecall(); ok {
		return r.countAsElection(s)
	}
	elects := thresholdElected
	if e.Second {
		elects = thresholdSecond
	}
	return e.countByThreshold(elects, s, revotes)
}

// countByThreshold does the work of Count. elects is the share of the votes that a winner needs.
func (e Election) countByThreshold(elects threshold, s CountSheet, revotes []CountSheet) (ElectionResult, error) {
	if err := e.validate(); err != nil {
		return ElectionResult{}, err
	}
	if err := e.newSheetCheck().findFaults(s).firstError(); err != nil {
		return ElectionResult{}, err
	}

	r := ElectionResult{Next: NextAnew}
	if r.State, r.Tests = e.checkTurnout(s); r.State != ElectionValid {
		if len(revotes) > 0 {
			return ElectionResult{}, newError(CodeRevote, "投票未成立，无法重新投票")
		}
		return r, nil
	}

	c := seating{e: e, check: e.newSheetCheck(), elects: elects, cast: e.Rule.Basis.turnoutOf(s), revotes: revotes}
	if e.Second {
		c.cast = s.Returned // the law says 已投选票: those of this ballot
	}

	for _, office := range CommitteeOffices() {
		c.seatIncumbents(office)
		if contest, ok := e.findContest(office); ok {
			i := slices.IndexFunc(s.Offices, func(o OfficeCount) bool { return o.Office == office })
			r.Offices = append(r.Offices, c.decideContest(contest, s.Offices[i].Votes))
		}
	}

	if err := c.revoteError(); err != nil {
		return ElectionResult{}, err
	}
	if r.Revote = c.revote; r.Revote == nil {
		r.Seated, r.Left = c.seated, c.left
	}

	r.Next = e.nextStep(r)
	return r, nil
}

// Quorate reports whether the number of returned ballots meets the quorum of a first ballot or a pre-selection (预选).
// It also returns the smallest number that does.
func (e Election) Quorate(returned int64) (enough bool, least int64) {
	ratio := e.Mode.quorum().ratio
	return ratio.OK(returned, e.Voters), ratio.Least(e.Voters)
}

// checkTurnout returns whether the ballot is valid, void or short of its quorum, with the comparisons made.
func (e Election) checkTurnout(s CountSheet) (ElectionState, []ElectionTest) {
	var tests []ElectionTest
	if s.Returned > 0 { // a ratio of zero ballots would fail
		tests = append(tests, thresholdReturned.evaluate("", s.Issued, s.Returned))
		if !tests[0].Pass {
			return ElectionVoid, tests
		}
	}

	if e.Second && !e.Rule.SecondQuorum {
		return ElectionValid, tests
	}
	t := e.Mode.quorum().evaluate("", e.Rule.Basis.turnoutOf(s), e.Voters)
	tests = append(tests, t)
	if !t.Pass {
		return ElectionTooFew, tests
	}

	return ElectionValid, tests
}

// nextStep returns what follows the valid ballot r: a re-vote, nothing if all seats are filled, or else a second
// ballot. After a second ballot, seats may stay vacant (NextMayRest) if the committee has its minimum size and a woman.
func (e Election) nextStep(r ElectionResult) ElectionNext {
	open := int64(0)
	for _, o := range r.Offices {
		open += o.Open
	}
	for _, s := range r.Left {
		if !s.Sitting { // an earlier member's seat is filled by another by-election
			open++
		}
	}

	switch {
	case r.Revote != nil:
		return NextRevote
	case open == 0:
		return NextCompleted
	case e.Second && int64(len(r.Seated)) >= e.Rule.Least && slices.ContainsFunc(r.Seated, e.isSeatedWoman):
		return NextMayRest // 四川 art. 36
	}

	return NextSecond
}
