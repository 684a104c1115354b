package count

import (
	"slices"

	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// This file completes and checks an entry of a count sheet before it is stored.

// CodeUncounted is the error code for a sheet without votes in a ballot that needs them.
const CodeUncounted = "count.uncounted"

// Accept returns an entry for a station as it is stored, or the refusal. sheets are the ballot's current ones. An
// entry needs no votes if it reports every box, and too few have taken part.
func (b Ballot) Accept(station string, e Entry, sheets []Sheet) (Entry, error) {
	if err := b.CheckBoxes(station, e, sheets); err != nil {
		return e, err
	}

	e.Boxes = slices.Clone(e.Boxes)
	for i, box := range e.Boxes {
		e.Boxes[i].Apart = b.isOverfull(box.BoxPapers)
		e.Boxes[i].Round = b.Round
	}

	if len(e.Count.Offices) == 0 && b.failsByTurnout(station, e) {
		e.Uncounted = true
		e.Count.Offices = b.officesWithoutVotes()
	}

	if err := b.CheckBlanks(e); err != nil {
		return e, err
	}
	if err := b.checkOwnPapers(station, e); err != nil {
		return e, err
	}
	return e, b.Check(station, addMixedPapers(e.Count, e.Boxes))
}

// checkOwnPapers refuses impossible numbers of a station's own ballot papers, which those of other boxes could hide.
func (b Ballot) checkOwnPapers(station string, e Entry) error {
	if len(e.Boxes) == 0 {
		return nil
	}
	own := e.Count
	own.Offices = b.officesWithoutVotes()
	return b.Check(station, own)
}

// failsByTurnout reports whether an entry for a station reports every box that counts, with too few voters.
func (b Ballot) failsByTurnout(station string, e Entry) bool {
	isMissing := func(s elections.Station) bool {
		_, hasLine := e.findBox(s.Name)
		return s.Name != station && !hasLine && !b.isVoid(s.Name)
	}
	papers := addMixedPapers(e.Count, e.Boxes).Plus(b.voidBoxTurnout(e.Count.SignedIn > 0))
	return !slices.ContainsFunc(b.Stations, isMissing) && b.lacksQuorum(papers)
}

// lacksQuorum reports whether the ballot needs a turnout that the figures do not reach.
func (b Ballot) lacksQuorum(s rules.CountSheet) bool {
	quorum, required := b.Election.Quorum(s)
	return required && b.Tie == nil && !quorum.Pass
}

// isCalledOff reports whether an entry is of a meeting that has issued no ballot papers because too few came.
func (b Ballot) isCalledOff(e Entry) bool {
	present := e.Count.SignedIn
	ifAllVoted := rules.CountSheet{SignedIn: present, Issued: present, Returned: present}
	return e.Uncounted && e.Count.Issued == 0 && e.Count.Returned == 0 && present > 0 && b.lacksQuorum(ifAllVoted)
}

// officesWithoutVotes returns the lines of a sheet on which nobody has a vote.
func (b Ballot) officesWithoutVotes() []rules.OfficeCount {
	return slicex.Map(b.Contests(), func(c rules.Contest) rules.OfficeCount {
		votes := slicex.Map(c.Candidates, func(name string) rules.Votes { return rules.Votes{Name: name} })
		return rules.OfficeCount{Office: c.Office, Votes: votes}
	})
}

// isUncounted reports whether the sheet has an entry without votes.
func (s Sheet) isUncounted() bool {
	return slices.ContainsFunc(s.entries(), func(e *Entry) bool { return e.Uncounted })
}

// checkVotesEntered refuses an agreed sheet without votes if the ballot needs them after all, for example because the
// number of voters has been corrected.
func (b Ballot) checkVotesEntered(s Sheet) error {
	if !s.isUncounted() || b.failsByTurnout(s.Station, *s.First) {
		return nil
	}
	return procedure.Errorf(procedure.Conflict, CodeUncounted,
		"%s的计票单未录入得票，参加投票的人数或票箱已有变动。请更正计票单，录入得票。", s.Station)
}
