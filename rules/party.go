package rules

import "slices"

// This file counts the election of the committee of a community's Communist Party organisation.

// The regulations of the Party. Their articles are not named: the official texts were not at hand, only excerpts.
const (
	lawParty  = "中国共产党基层组织选举工作条例"
	lawBranch = "中国共产党支部工作条例（试行）"
)

// PartyMember is a seat on the committee of a Party organisation.
const PartyMember Office = "party_member"

// MajorityBase selects the number of which a winner needs more than half. Secondary sources of the regulation disagree,
// so each locality chooses once.
type MajorityBase string

// The bases, in the order of the choices of the figure majority_base.
const (
	// MajorityBoth elects those who have the votes of more than half of the members who should attend, which is
	// enough under both readings. Somebody with only more than half of those present is not announced, and the
	// superior Party committee decides.
	MajorityBoth    MajorityBase = "both"
	MajorityDue     MajorityBase = "due"     // 应到会
	MajorityPresent MajorityBase = "present" // 实到会
)

// PartyRule holds the local options for a Party election.
type PartyRule struct {
	Base MajorityBase `json:"base"`
	// QuorumExceeds asks for more than four fifths, as the rules of 1990 did. Exactly four fifths are enough otherwise.
	QuorumExceeds bool `json:"quorum_exceeds,omitempty"`
}

// NewPartyRule builds the rule from the figures of a Party election pack.
func NewPartyRule(figures map[string]int64) (PartyRule, error) {
	f := figureReader{figures: figures}
	r := PartyRule{
		Base:          readOption(&f, "majority_base", MajorityBoth, MajorityDue, MajorityPresent),
		QuorumExceeds: readOption(&f, "quorum_exceeds", false, true),
	}
	return r, f.err
}

// PartyElection is the election of a Party committee by a meeting of members (党员大会). On its count sheet SignedIn is
// who came and may vote (实到会), and PartyMember the only office.
type PartyElection struct {
	// number of members who may vote and should attend (应到会), less those whom the meeting has left out
	Due        int64     `json:"due"`
	Seats      int64     `json:"seats"`
	Candidates []string  `json:"candidates,omitempty"`
	Rule       PartyRule `json:"rule"`
	// Leaders marks the election of secretary and deputies by the new committee, with as many
	// candidates as seats (等额).
	Leaders bool `json:"leaders,omitempty"`
}

// PartyResult is the result of a Party election.
type PartyResult struct {
	State ElectionState `json:"state"`
	// Exact marks a quorum of exactly four fifths: say so in the minutes, as old rules asked for more.
	Exact bool           `json:"exact,omitempty"`
	Tests []ElectionTest `json:"tests"` // the turnout tests, then the majority tests of each person on the sheet
	// Elected have a seat, by more than half of the base.
	Elected []string `json:"elected"`
	// Confirm lists those with the votes of more than half of those present, but not of those who should attend. They
	// are not announced: the superior Party committee says which base counts, and the votes are counted again by it. If
	// there are more names than open seats, the last ones have equal votes.
	Confirm []string     `json:"confirm,omitempty"`
	Open    int64        `json:"open"` // seats without anybody elected
	Revote  *Revote      `json:"revote,omitempty"`
	Next    ElectionNext `json:"next"`
}

var (
	partyQuorum            = threshold{rule: "party2020.quorum", article: lawParty, ratio: AtLeast4of5}
	partyReturned          = threshold{rule: "party2020.returned", article: lawParty, ratio: Ratio{Num: 1, Den: 1}}
	partyMargin            = threshold{rule: "party2020.margin", article: lawParty, ratio: AtLeast1of5}
	partyMajorityOfDue     = threshold{rule: "party2020.elected_due", article: lawParty, ratio: MoreThanHalf}
	partyMajorityOfPresent = threshold{rule: "party2020.elected_present", article: lawParty, ratio: MoreThanHalf}
	partyFewerSeats        = threshold{rule: "party2020.fewer_seats", article: lawParty, ratio: AtLeastHalf}
	branchAttendance       = threshold{rule: "branch2018.attendance", article: lawBranch, ratio: AtLeastHalf}
	branchMajority         = threshold{rule: "branch2018.decision", article: lawBranch, ratio: MoreThanHalf}
)

// validate refuses a number of members or seats that is out of range, and an unknown majority base.
func (e PartyElection) validate() error {
	if e.Due < 0 || e.Due > maxCount || e.Seats < 1 || e.Seats > maxCount {
		return newError(CodeElection, "应到会 %d 人、应选 %d 人无效", e.Due, e.Seats)
	}
	if !slices.Contains([]MajorityBase{MajorityBoth, MajorityDue, MajorityPresent}, e.Rule.Base) {
		return newError(CodeElection, "过半数的计算基数 %.60q 无效", e.Rule.Base)
	}
	return nil
}

// PartyCandidates returns the fewest candidates allowed: seats plus a fifth, rounded up (差额不少于应选人数的 20%);
// Unreachable if seats < 1.
func PartyCandidates(seats int64) int64 {
	more := AtLeast1of5.Least(seats)
	if more == Unreachable {
		return Unreachable
	}
	return seats + more
}

// Faults returns the violations of the regulation in the number of candidates. Call it before the ballots are printed.
func (e PartyElection) Faults() []Fault {
	if err := e.validate(); err != nil {
		return []Fault{toFault(err)}
	}
	var f faults
	n := int64(len(e.Candidates))
	switch {
	case e.Leaders && n != e.Seats:
		f.add(CodeElection, PartyMember, "", "书记、副书记等额选举：应选 %d 人，候选人 %d 人（%s）",
			e.Seats, n, lawParty)
	case !e.Leaders && !partyMargin.ratio.OK(n-e.Seats, e.Seats):
		f.add(CodeElection, PartyMember, "", "应选 %d 人，候选人 %d 人：差额不少于应选人数的 20%%，至少 %d 人（%s）",
			e.Seats, n, PartyCandidates(e.Seats), lawParty)
	}
	return f
}

func (e PartyElection) newSheetCheck() sheetCheck {
	return sheetCheck{
		contests: []Contest{{Office: PartyMember, Seats: e.Seats}},
		voters:   e.Due,
		who:      "应到会",
		roll:     lawParty,
		turnout:  lawParty,
		marks:    lawParty,
	}
}

// Check validates a count sheet against this election. It returns impossible numbers and those that void the vote.
func (e PartyElection) Check(s CountSheet) []Fault {
	if err := e.validate(); err != nil {
		return []Fault{toFault(err)}
	}
	return e.newSheetCheck().findFaults(s)
}

// Count computes the result of the election from its count sheet. revotes are the sheets of the re-votes held so far,
// in order. It refuses an impossible sheet, and a re-vote that is not due.
func (e PartyElection) Count(s CountSheet, revotes ...CountSheet) (PartyResult, error) {
	if err := e.validate(); err != nil {
		return PartyResult{}, err
	}
	if err := e.newSheetCheck().findFaults(s).firstError(); err != nil {
		return PartyResult{}, err
	}

	r := PartyResult{Elected: []string{}, Open: e.Seats, Next: NextAnew}
	if r.State = e.checkTurnout(s, &r); r.State != ElectionValid {
		if len(revotes) > 0 {
			return PartyResult{}, newError(CodeRevote, "投票未成立，无法重新投票")
		}
		return r, nil
	}

	elected, confirm := e.findMajorities(s, &r)
	c := seating{check: e.newSheetCheck(), revotes: revotes}
	sure, tied := splitAtSeats(elected, e.Seats)
	in, ok := c.breakTies(PartyMember, sure, tied, e.Seats)
	if err := c.revoteError(); err != nil {
		return PartyResult{}, err
	}

	r.Revote, r.Open = c.revote, e.Seats-int64(len(in))
	r.Elected = append(r.Elected, namesOf(in)...)
	if ok && r.Open > 0 {
		r.Confirm = topNames(confirm, r.Open)
	}

	switch {
	case !ok:
		r.Next = NextRevote
	case len(r.Confirm) > 0:
		r.Next = NextSuperior
	case r.Open > 0:
		r.Next = NextSecond
	default:
		r.Next = NextCompleted
	}

	return r, nil
}

// checkTurnout returns whether the ballot is valid, void or short of its quorum, and adds the comparisons to r.
func (e PartyElection) checkTurnout(s CountSheet, r *PartyResult) ElectionState {
	quorum := partyQuorum
	quorum.ratio.Strict = e.Rule.QuorumExceeds
	t := quorum.evaluate("", s.SignedIn, e.Due)
	r.Tests = append(r.Tests, t)
	r.Exact = e.Due > 0 && AtLeast4of5.OK(s.SignedIn, e.Due) &&
		!Ratio{Num: 4, Den: 5, Strict: true}.OK(s.SignedIn, e.Due)
	if !t.Pass {
		return ElectionTooFew
	}

	if s.Returned > 0 { // a ratio of zero ballots would fail
		t = partyReturned.evaluate("", s.Issued, s.Returned)
		r.Tests = append(r.Tests, t)
		if !t.Pass {
			return ElectionVoid
		}
	}

	return ElectionValid
}

// findMajorities returns as elected those with the majority that Rule.Base requires. Under MajorityBoth, confirm holds
// those with a majority only of the members present, not of all who should attend. Both are sorted by votes. It adds
// the comparisons to r.
func (e PartyElection) findMajorities(s CountSheet, r *PartyResult) (elected, confirm []Votes) {
	for _, v := range s.Offices[0].Votes {
		due := partyMajorityOfDue.evaluate(v.Name, v.For, e.Due)
		present := partyMajorityOfPresent.evaluate(v.Name, v.For, s.SignedIn)
		passes := due.Pass
		if e.Rule.Base != MajorityPresent {
			r.Tests = append(r.Tests, due)
		}
		if e.Rule.Base != MajorityDue {
			r.Tests = append(r.Tests, present)
		}
		if e.Rule.Base == MajorityPresent {
			passes = present.Pass
		}

		switch {
		case passes:
			elected = append(elected, v)
		case e.Rule.Base == MajorityBoth && present.Pass:
			confirm = append(confirm, v)
		}
	}

	sortByVotes(elected)
	sortByVotes(confirm)
	return elected, confirm
}

// FewerSeats tests whether enough electors agree to elect fewer people than planned, after too few candidates won a
// majority. Half of the electors are enough (半数以上).
func FewerSeats(agree, electors int64) ElectionTest {
	return partyFewerSeats.evaluate("", agree, electors)
}

// BranchDecision returns the two tests of an ordinary decision of a Party branch. due is the number of members who
// should attend (应到会): at least half of them must be present, and more than half of them, not only of those
// present, must agree.
func BranchDecision(due, present, agree int64) (attendance, decision ElectionTest) {
	return branchAttendance.evaluate("", present, due), branchMajority.evaluate("", agree, due)
}
