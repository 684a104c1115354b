package rules

// Recalled takes the place of an office on the count sheet of a recall (罢免): a vote for a person is a
// vote to recall them.
const Recalled Office = "recalled"

// Recall is the vote on the recall of members of a residents' committee. It is held in the mode in which they were
// elected (art. 20).
type Recall struct {
	Mode    ElectionMode `json:"mode"`
	Voters  int64        `json:"voters"`
	Rule    ElectionRule `json:"rule"`
	Members []string     `json:"members"`
}

// RecallResult is the result of a recall vote.
type RecallResult struct {
	State ElectionState  `json:"state"`
	Tests []ElectionTest `json:"tests"` // the turnout tests, then one test for each member
	// Recalled are those for whose recall more than half of those who took part have voted.
	Recalled []string `json:"recalled"`
}

// Ballot returns the recall as an Election whose candidates are the members to be recalled, so that it can use the same
// count sheets. Election.Check and Election.Count recognise such a ballot.
func (r Recall) Ballot() Election {
	return Election{
		Mode:     r.Mode,
		Voters:   r.Voters,
		Rule:     r.Rule,
		Contests: []Contest{{Office: Recalled, Seats: int64(len(r.Members)), Candidates: r.Members}},
	}
}

// asRecall returns the recall that the ballot represents; ok is false for an ordinary election.
func (e Election) asRecall() (r Recall, ok bool) {
	if len(e.Contests) != 1 || e.Contests[0].Office != Recalled {
		return Recall{}, false
	}
	return Recall{Mode: e.Mode, Voters: e.Voters, Rule: e.Rule, Members: e.Contests[0].Candidates}, true
}

// checkSheet returns the faults of a recall's count sheet: impossible or voiding numbers, wrong names, or no
// mode or members in r.
func (r Recall) checkSheet(s CountSheet) faults {
	if r.Mode.Label() == "" || len(r.Members) == 0 {
		return faults{{Code: CodeElection, Text: "罢免须写明投票方式和被罢免人"}}
	}
	check := r.Ballot().newSheetCheck()
	check.turnout = lawCommittee + "第二十条"
	f := check.findFaults(s)
	if len(f) > 0 {
		return f
	}
	if !namesExactly(s.Offices[0].Votes, r.Members) {
		f.add(CodeSheetNames, Recalled, "", "计票单所列人员与被罢免人不一致：%s", joinNames(r.Members))
	}
	return f
}

// Count computes the result of the vote. It refuses an impossible sheet.
func (r Recall) Count(s CountSheet) (RecallResult, error) {
	if err := r.checkSheet(s).firstError(); err != nil {
		return RecallResult{}, err
	}

	result := RecallResult{Recalled: []string{}}
	if result.State, result.Tests = r.Ballot().checkTurnout(s); result.State != ElectionValid {
		return result, nil
	}

	for _, v := range s.Offices[0].Votes {
		t := thresholdRecalled.evaluate(v.Name, v.For, r.Rule.Basis.turnoutOf(s))
		result.Tests = append(result.Tests, t)
		if t.Pass {
			result.Recalled = append(result.Recalled, v.Name)
		}
	}

	return result, nil
}

// countAsElection returns the recall's result as an ElectionResult whose Elected are those recalled. If too few took
// part, nobody is recalled and no further vote follows.
func (r Recall) countAsElection(s CountSheet) (ElectionResult, error) {
	got, err := r.Count(s)
	if err != nil {
		return ElectionResult{}, err
	}

	all := ElectionResult{State: got.State, Next: NextCompleted}
	if got.State == ElectionVoid {
		all.Next = NextAnew
	}

	members := OfficeResult{
		Office:  Recalled,
		Seats:   int64(len(r.Members)),
		Need:    thresholdRecalled.ratio.Least(r.Rule.Basis.turnoutOf(s)),
		Elected: got.Recalled,
		Settled: true,
	}

	for _, t := range got.Tests {
		if t.About == "" {
			all.Tests = append(all.Tests, t)
		} else {
			members.Tests = append(members.Tests, t)
		}
	}

	all.Offices = []OfficeResult{members}
	return all, nil
}

func (r ElectionResult) describeRecall() string {
	switch r.State {
	case ElectionVoid:
		return voidText
	case ElectionTooFew:
		return "参加投票的人数未达到规定要求，罢免未通过（" + lawCommittee + "第二十条）。"
	}

	text := ""
	for _, t := range r.Offices[0].Tests {
		if t.Pass {
			text += t.About + "被罢免。"
		} else {
			text += "对" + t.About + "的罢免未通过。"
		}
	}

	return text
}

// RecallPetition tests whether enough people ask for a recall: a tenth of the voters or of the representatives of
// households, or a third of the residents' representatives (art. 20). It refuses impossible numbers with CodePetition.
func RecallPetition(by ElectionMode, signed, all int64) (ElectionTest, error) {
	if by.Label() == "" || all < 1 || signed < 0 || signed > all {
		return ElectionTest{}, newError(CodePetition, "联名人数 %d 或全体人数 %d 无效", signed, all)
	}
	if by == ResidentReps {
		return thresholdPetitionReps.evaluate("", signed, all), nil
	}
	return thresholdPetition.evaluate("", signed, all), nil
}
