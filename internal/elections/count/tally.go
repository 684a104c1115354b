package count

import (
	"fmt"
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// Count computes b's result from its stations' sheets. barred names people who cannot be elected; previous are the
// earlier ballots in order, which a tie-break needs. It refuses sheets that fail b.CheckReady, and returns CodeResult
// if their summed figures are impossible.
func (b Ballot) Count(previous []Ballot, sheets []Sheet, barred []string) (Result, error) {
	if err := b.CheckReady(sheets); err != nil {
		return Result{}, err
	}

	known := b.knownSpellings()
	r := b.sumSheets(sheets, known)
	main, revotes := r.Sheet, []Ballot(nil)
	if b.Tie != nil {
		tied, earlier, err := tiedBallot(previous)
		if err != nil {
			return r, err
		}
		main, r.Women = tied.Result.Sheet, tied.Result.Women
		b.Result = &r
		revotes = append(earlier, b)
	}

	for _, o := range main.Offices {
		for _, v := range o.Votes {
			known.respell(v.Name)
		}
	}

	e := b.Election
	r.Barred = known.respellAll(barred)
	e.Women = r.Women
	e.Barred = r.Barred
	e.BarredBefore = known.respellAll(b.Election.Barred)
	var err error
	switch {
	case b.Tie == nil:
		r.Result, err = e.Count(main)
	case r.Sheet.Returned > r.Sheet.Issued:
		r.Result = rules.ElectionResult{State: rules.ElectionVoid, Next: rules.NextAnew}
	default:
		r.Result, err = countWithRevotes(e, main, revotes)
	}

	if err != nil {
		return r, procedure.Errorf(procedure.Conflict, CodeResult,
			"各站计票单汇总后数据矛盾：%v。计票单已退回，请对照领票登记和纸质计票单核对后，由两人重新录入。", err)
	}
	if e.Second && r.Result.State != rules.ElectionValid { // what the earlier ballots have decided stands
		r.Result.Seated = e.Seated
	}
	if slices.ContainsFunc(sheets, func(s Sheet) bool { return s.isUncounted() && !b.isVoid(s.Station) }) {
		b.removeVotes(&r) // its zeros are no votes
	}
	if r.Result.State != rules.ElectionValid && b.countsOnlyMobileBoxes(sheets) {
		b.removeVotes(&r) // they decide nothing, and the voters are known
	}

	b.Result = &r
	r.Open = b.nextContests()
	return r, nil
}

// removeVotes takes the votes out of a result, and the women among its write-ins, whose names show who got a vote.
func (b Ballot) removeVotes(r *Result) {
	r.Sheet.Offices = []rules.OfficeCount{}
	if b.Tie == nil { // a tie-break has the women of the tied ballot
		r.Women = b.Election.Women
	}
}

// sumSheets adds up the stations' agreed sheets, with names spelt as in known, and elects nobody. It omits void boxes
// and sheets that b.WhyLeftOut excludes, adds b.voidBoxTurnout, and notes the stations whose sheets are excluded,
// over-full or implausible.
func (b Ballot) sumSheets(sheets []Sheet, known spellings) Result {
	r := Result{Women: b.Election.Women}
	signs := slices.ContainsFunc(sheets, func(s Sheet) bool { return s.First != nil && s.Count().SignedIn > 0 })
	for _, s := range sheets {
		if b.checkStationExists(s.Station) != nil || b.isVoid(s.Station) {
			continue
		}

		if q, ok := b.doubtsOnAgreedSheet(s, sheets); ok {
			r.Doubts = append(r.Doubts, q)
		}
		counted := known.respellSheet(s.Count())
		if b.WhyLeftOut(s) != "" {
			r.Void = append(r.Void, s.Station)
			continue
		}

		if counted.Returned > counted.Issued {
			r.Excess = append(r.Excess, s.Station)
		}
		if signs && counted.SignedIn == 0 { // this station did not count signatures: each ballot was signed for
			counted.SignedIn = counted.Issued
		}

		r.Sheet = r.Sheet.Plus(counted)
		r.Signed = record.AppendOnce(r.Signed, s.First.Name, s.Second.Name)

		// The sex of a candidate was entered at the nomination.
		r.Women = known.respellAll(
			slices.Concat(r.Women, slices.DeleteFunc(slices.Clone(s.First.Women), b.isCandidate)),
		)
	}

	r.Sheet = r.Sheet.Plus(b.voidBoxTurnout(signs))
	if len(r.Sheet.Offices) == 0 { // every box is void
		for _, c := range b.Contests() {
			r.Sheet.Offices = append(r.Sheet.Offices, rules.OfficeCount{Office: c.Office})
		}
	}

	for _, c := range b.Contests() { // a candidate who is on no sheet has no votes
		if c.Office == rules.Recalled {
			continue
		}
		zero := rules.OfficeCount{Office: c.Office}
		zero.Votes = slicex.Map(c.Candidates, func(name string) rules.Votes { return rules.Votes{Name: name} })
		r.Sheet = r.Sheet.Plus(rules.CountSheet{Offices: []rules.OfficeCount{zero}})
	}

	return r
}

// tiedBallot returns the last valid ballot in previous that is no tie-break, and the valid tie-breaks after it. It
// fails if there is none.
func tiedBallot(previous []Ballot) (tied Ballot, revotes []Ballot, err error) {
	for _, earlier := range slices.Backward(previous) {
		switch {
		case earlier.Result == nil:
			return tied, nil, fmt.Errorf("ballot %d of an election was never counted", earlier.N)
		case earlier.Result.Result.State != rules.ElectionValid:
		case earlier.Tie == nil:
			return earlier, revotes, nil
		default:
			revotes = slices.Insert(revotes, 0, earlier)
		}
	}
	return tied, nil, fmt.Errorf("a re-vote follows none of %d ballots", len(previous))
}

// countWithRevotes counts election e from sheet main, and settles each tie with the matching tie-break in held. After a
// ruling has voided a winner's election, a tie-break that was held may be unused, and the result may ask for another.
func countWithRevotes(e rules.Election, main rules.CountSheet, held []Ballot) (rules.ElectionResult, error) {
	var applied []rules.CountSheet
	for {
		r, err := e.Count(main, applied...)
		if err != nil || r.Revote == nil {
			return r, err
		}
		i := slices.IndexFunc(held, func(b Ballot) bool {
			return b.Tie.Office == r.Revote.Office && b.Tie.Seats == r.Revote.Seats &&
				slices.Equal(slices.Sorted(slices.Values(b.Tie.Names)), slices.Sorted(slices.Values(r.Revote.Names)))
		})
		if i < 0 {
			return r, nil
		}
		applied = append(applied, held[i].Result.Sheet)
		held = slices.Concat(held[:i], held[i+1:])
	}
}

// nextContests returns the contests of the ballot that must follow this counted one, or nil if none does.
func (b Ballot) nextContests() []rules.Contest {
	if b.Election.Contests[0].Office == rules.Recalled {
		return nil
	}
	switch b.Result.Result.Next {
	case rules.NextAnew:
		return b.Contests()
	case rules.NextRevote:
		return b.Next(Tied).Contests()
	case rules.NextSecond:
		return b.Next(Second).Contests()
	}
	return nil
}
