package rules

import "slices"

// seating decides who gets the seats on the committee in one round of voting (a ballot), from the highest office
// down. It stops at a tie that needs a re-vote.
type seating struct {
	e       Election
	check   sheetCheck // for the sheets of re-votes
	elects  threshold
	cast    int64        // the number of ballots to which elects applies
	revotes []CountSheet // held and not yet used
	revote  *Revote      // due and not yet held
	seated  []Seated
	left    []Seated
	err     error
}

// seatIncumbents adds to c.seated those who held office o before this ballot. A holder goes to c.left instead if now
// elected to a higher office, or if now barred (see isBarred) and not a member from before a by-election
// (Seated.Sitting).
func (c *seating) seatIncumbents(o Office) {
	for _, s := range c.e.Seated {
		switch {
		case s.Office != o:
		case c.isSeated(s.Name) || (!s.Sitting && c.isBarred(s.Name)):
			c.left = append(c.left, s)
		default:
			c.seated = append(c.seated, s)
		}
	}
}

func (c *seating) isSeated(name string) bool {
	return slices.ContainsFunc(c.seated, func(s Seated) bool { return s.Name == name })
}

// isBarred reports whether a person cannot take a seat: their election is void, they have retired, or a close relative
// is seated. A member from before a by-election keeps the seat, whatever office a relative would be elected to.
func (c *seating) isBarred(name string) bool {
	related := func(s Seated) bool { return c.e.areRelatives(name, s.Name) }
	return slices.Contains(c.e.Barred, name) || hasName(c.e.Retired, name) || slices.ContainsFunc(c.seated, related) ||
		slices.ContainsFunc(c.e.Seated, func(s Seated) bool { return s.Sitting && related(s) })
}

// wasIneligible reports whether a person was known before this ballot to be unable to sit, and so is not ranked.
func (c *seating) wasIneligible(name string) bool {
	return slices.Contains(c.e.BarredBefore, name) ||
		(c.e.Second && slices.ContainsFunc(c.e.Seated, func(s Seated) bool {
			return c.e.areRelatives(name, s.Name) && (s.Sitting || slices.Contains(c.seated, s))
		}))
}

// isPassedOver reports whether v has withdrawn or died and is therefore left out when passed, the people with
// enough votes, are ranked. Under RetiredKeepPlace such a person is left out only if tied for the last seats,
// to avoid a re-vote.
func (c *seating) isPassedOver(v Votes, passed []Votes, seats int64) bool {
	if !hasName(c.e.Retired, v.Name) {
		return false
	}
	ranked := slices.Clone(passed)
	sortByVotes(ranked)
	_, tied := splitAtSeats(ranked, seats)
	return !c.e.Rule.RetiredKeepPlace || slices.Contains(tied, v)
}

// hasWoman reports whether a woman has been seated so far, or sits on the committee from before a by-election.
func (c *seating) hasWoman() bool {
	return slices.ContainsFunc(c.seated, c.e.isSeatedWoman) ||
		slices.ContainsFunc(c.e.Seated, func(s Seated) bool { return s.Sitting && c.e.isSeatedWoman(s) })
}

// decideContest seats the winners of one office and returns its result. While a re-vote is due, the result is not
// Settled and names only those who are elected for certain.
func (c *seating) decideContest(contest Contest, votes []Votes) OfficeResult {
	office := contest.Office
	result := OfficeResult{
		Office:  office,
		Seats:   contest.Seats,
		Need:    c.elects.ratio.Least(c.cast),
		Tests:   make([]ElectionTest, len(votes)),
		Elected: []string{},
	}

	var passed []Votes
	for i, v := range votes {
		result.Tests[i] = c.elects.evaluate(v.Name, v.For, c.cast)
		if result.Tests[i].Pass && !c.isSeated(v.Name) && (office != WomanMember || c.e.isWoman(v)) {
			passed = append(passed, v)
		}
	}

	unranked := filterVotes(passed, func(v Votes) bool {
		return c.wasIneligible(v.Name) || c.isPassedOver(v, passed, contest.Seats)
	})
	passed = filterVotes(passed, func(v Votes) bool { return !slices.Contains(unranked, v) })

	_, apart := c.e.findContest(WomanMember)
	if c.revote == nil && c.err == nil {
		sortByVotes(passed)
		needsWoman := office == Member && !apart && !c.hasWoman()
		unused := len(c.revotes)
		in, ok := c.keepAnnounced(office, passed, contest.Seats, needsWoman)
		if ok && needsWoman {
			result.WomanFirst = c.findWomanFirst(in, passed, len(c.revotes) < unused)
		}
		if ok {
			result.Settled = c.seatWinners(office, in)
		} else {
			c.seatCertain(office, in, passed)
		}

		result.Elected = append(result.Elected,
			namesOf(filterVotes(in, func(v Votes) bool { return c.isSeated(v.Name) }))...)
		if result.Settled {
			result.GaveWay = namesOf(filterVotes(slices.Concat(in, unranked), func(v Votes) bool {
				return !c.isSeated(v.Name)
			}))
			for _, name := range result.GaveWay {
				switch {
				case slices.Contains(c.e.Barred, name):
					result.Voided = append(result.Voided, name)
				case hasName(c.e.Retired, name):
					result.Retired = append(result.Retired, name)
				default:
					result.Related = append(result.Related, name)
				}
			}
		}
	}

	for _, name := range result.Elected {
		if !slices.Contains(contest.Candidates, name) {
			result.WriteIns = append(result.WriteIns, name)
		}
	}

	result.Open = contest.Seats - int64(len(result.Elected))
	if office == WomanMember {
		result.ForWomen = result.Open
	} else if office == Member && !apart && result.Settled && !c.hasWoman() {
		result.ForWomen = min(result.Open, 1)
	}

	return result
}

// findWomanFirst returns the only woman among the winners (in) if she goes ahead of a man of passed who has more votes,
// or as many without a re-vote. Otherwise it returns "".
func (c *seating) findWomanFirst(in, passed []Votes, hasRevoted bool) string {
	women := filterVotes(in, c.e.isWoman)
	if len(women) != 1 {
		return ""
	}

	woman := women[0]
	isOvertaken := func(v Votes) bool {
		isAhead := v.For > woman.For || (v.For == woman.For && !hasRevoted)
		return isAhead && !c.e.isWoman(v) && !slices.Contains(in, v)
	}
	if !slices.ContainsFunc(passed, isOvertaken) {
		return ""
	}
	return woman.Name
}

// keepAnnounced returns those of passed who were announced as elected, followed by whom pickWinners
// gives the other seats.
func (c *seating) keepAnnounced(o Office, passed []Votes, seats int64, needsWoman bool) (in []Votes, ok bool) {
	var kept []Votes
	for _, s := range c.e.Announced {
		if s.Office == o {
			kept = append(kept, selectByName(passed, []Votes{{Name: s.Name}})...)
		}
	}
	free := seats - int64(len(kept))
	if free <= 0 {
		return kept, true
	}
	others := filterVotes(passed, func(v Votes) bool { return !slices.Contains(kept, v) })
	in, ok = c.pickWinners(o, others, free, needsWoman && !slices.ContainsFunc(kept, c.e.isWoman))
	return slices.Concat(kept, in), ok
}

// pickWinners returns the winners among passed, the sorted people with enough votes. needsWoman gives one seat to the
// best-placed woman, or leaves it open if none passed. If a re-vote is due, ok is false and in holds only those who win
// whatever its result.
func (c *seating) pickWinners(o Office, passed []Votes, seats int64, needsWoman bool) (in []Votes, ok bool) {
	sure, tied := splitAtSeats(passed, seats)
	women := filterVotes(passed, c.e.isWoman)
	men := int64(len(tied) - len(filterVotes(tied, c.e.isWoman)))
	switch {
	case !needsWoman, len(filterVotes(sure, c.e.isWoman)) > 0, len(tied) > 0 && men < seats-int64(len(sure)):
		return c.breakTies(o, sure, tied, seats) // whoever wins a re-vote, a woman is among them
	case len(women) == 0:
		sure, tied = splitAtSeats(passed, seats-1)
		return c.breakTies(o, sure, tied, seats-1)
	}

	first, equal := splitAtSeats(women, 1)
	if first, ok = c.breakTies(o, first, equal, 1); !ok {
		more := filterVotes(passed, func(v Votes) bool { return v.For > equal[0].For })
		sure, _ = splitAtSeats(more, seats-1)
		return sure, false
	}

	sure, tied = splitAtSeats(filterVotes(passed, func(v Votes) bool { return v.Name != first[0].Name }), seats-1)
	return c.breakTies(o, slices.Concat(first, sure), tied, seats)
}

// breakTies returns sure plus those of tied who won the remaining seats, consuming the sheets of re-votes. ok is false
// if a re-vote is still due.
func (c *seating) breakTies(o Office, sure, tied []Votes, seats int64) (in []Votes, ok bool) {
	in = slices.Clone(sure)
	for len(tied) > 0 {
		free := seats - int64(len(in))
		votes, held := c.takeRevote(o, tied, free)
		if !held {
			return in, false
		}
		first, equal := splitAtSeats(votes, free)
		in = append(in, selectByName(tied, first)...)
		tied = selectByName(tied, equal)
	}
	return in, true
}

// seatWinners adds the winners (in) to c.seated in order of votes, and skips anyone barred (see isBarred).
// Close relatives with equal votes need a re-vote, whose sheet it consumes. It returns false if that sheet is
// missing or invalid.
func (c *seating) seatWinners(o Office, in []Votes) bool {
	in = slices.Clone(in)
	sortByVotes(in)
	for len(in) > 0 {
		equal := filterVotes(in, func(v Votes) bool { return v.For == in[0].For && !c.isBarred(v.Name) })
		in = filterVotes(in, func(v Votes) bool { return v.For < in[0].For })
		for len(equal) > 0 {
			family := c.familyOfFirst(equal)
			equal = filterVotes(equal, func(v Votes) bool { return len(selectByName(family, []Votes{v})) == 0 })
			if len(family) == 1 {
				c.seated = append(c.seated, Seated{Name: family[0].Name, Office: o})
				continue
			}
			if votes, held := c.takeRevote(o, family, 1); !held || !c.seatWinners(o, votes) {
				return false
			}
		}
	}

	return true
}

// familyOfFirst returns the first of people and all among them who are linked to that person by close relationships.
func (c *seating) familyOfFirst(people []Votes) []Votes {
	family := []Votes{people[0]}
	for i := 0; i < len(family); i++ {
		family = append(family, filterVotes(people, func(v Votes) bool {
			return c.e.areRelatives(family[i].Name, v.Name) && len(selectByName(family, []Votes{v})) == 0
		})...)
	}
	return family
}

// seatCertain adds to c.seated those winners (in) whose seat no re-vote can affect: they are not barred, and have no
// close relative among passed, the people with enough votes.
func (c *seating) seatCertain(o Office, in, passed []Votes) {
	for _, v := range in {
		related := func(w Votes) bool { return c.e.areRelatives(v.Name, w.Name) }
		if !c.isBarred(v.Name) && !slices.ContainsFunc(passed, related) {
			c.seated = append(c.seated, Seated{Name: v.Name, Office: o})
		}
	}
}

// takeRevote consumes the next re-vote's sheet, which must list exactly these people, and returns its sorted
// votes. held is false if no sheet is left, which records the re-vote as due in c.revote, or if a sheet is
// invalid, which sets c.err.
func (c *seating) takeRevote(o Office, people []Votes, seats int64) (votes []Votes, held bool) {
	due := Revote{Office: o, Seats: seats, Names: namesOf(people)}
	if c.revote != nil || c.err != nil {
		return nil, false
	}
	if len(c.revotes) == 0 {
		c.revote = &due
		return nil, false
	}
	votes, c.err = due.readSheet(c.check, c.revotes[0])
	c.revotes = c.revotes[1:]
	return votes, c.err == nil
}

// revoteError returns the first error in the re-votes, or an error if one of them was not needed.
func (c *seating) revoteError() error {
	if c.err == nil && len(c.revotes) > 0 {
		return newError(CodeRevote, "重新投票次数有误：无因得票相同而须重新投票的人员")
	}
	return c.err
}

// readSheet validates the count sheet of the re-vote and returns its sorted votes.
func (r Revote) readSheet(k sheetCheck, s CountSheet) ([]Votes, error) {
	k.contests = []Contest{{Office: r.Office, Seats: r.Seats, Candidates: r.Names}}
	for _, f := range k.findFaults(s) { // excess ballots void a re-vote too: it is repeated, not counted
		return nil, &Error{Code: f.Code, Text: "重新投票：" + f.Text}
	}
	votes := slices.Clone(s.Offices[0].Votes)
	if !namesExactly(votes, r.Names) {
		return nil, newError(CodeRevote, "%s得票相同的是%s，重新投票仅在上述人员中进行",
			r.Office.Label(), joinNames(r.Names))
	}
	sortByVotes(votes)
	return votes, nil
}
