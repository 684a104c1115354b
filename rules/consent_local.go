package rules

// This file defines the rules that a district can offer for a vote of residents, beside those of 75 % consent. They
// count as the seed75 rules do, with the district's own share.

// ResidentShare is the key of the figure with which a district chooses that share.
const ResidentShare = "resident_share"

// residentShares returns the share of each choice of the figure ResidentShare, by its index. Each is above one half.
// Choice 0 offers no other share.
func residentShares() map[int64]Ratio {
	return map[int64]Ratio{
		1: MoreThanHalf,
		2: {Num: 3, Den: 5},
		3: AtLeast2of3,
		4: {Num: 7, Den: 10},
		5: AtLeast4of5,
		6: {Num: 17, Den: 20},
		7: {Num: 9, Den: 10},
		8: {Num: 19, Den: 20},
	}
}

// LocalConsentRules returns the rules local.of_all and local.of_participating with the share that p sets for a vote of
// residents, or nil if it sets none. Their ids do not tell the share, so a vote must keep the whole rule.
func (p Pack) LocalConsentRules() []ConsentRule {
	figure := p.Figures[ResidentShare]
	share, isOffered := residentShares()[figure.Value]
	if !isOffered {
		return nil
	}

	ruleOf := func(id, base, voters string, tests ...ConsentTest) ConsentRule {
		return ConsentRule{
			ID:       id,
			Title:    base + figure.Text() + "同意",
			Counting: []Counting{ByResident, ByHousehold, ByOwner},
			Silent:   SilentAbsent,
			Text: "按本区规定，表决事项经" + voters + figure.Text() + "同意后实施。" +
				"涉及业主共同决定事项的，还须依照《民法典》第二百七十八条表决。",
			Sources: []Source{figure.Source},
			Tests:   tests,
		}
	}
	quorum := quorumTest(Heads, MoreThanHalf)
	quorum.Optional = true

	return []ConsentRule{
		ruleOf("local.of_all", "全体", "清册全体", consentTest(Heads, Everybody, share)),
		ruleOf("local.of_participating", "参与者", "参与表决者", quorum, consentTest(Heads, Participants, share)),
	}
}
