package rules

// Totals are the sums of the valid ballots of a vote at one moment. If joint owners vote against each other, their
// home counts as not having voted until they agree.
type Totals struct {
	Counting Counting `json:"counting" doc:"the unit that has one vote: owner, household or resident18"`
	All      Weight   `json:"all" doc:"the weight of the whole roll"`
	Yes      Weight   `json:"yes" doc:"the weight of the votes in favour"`
	No       Weight   `json:"no" doc:"the weight of the votes against"`
	Abstain  Weight   `json:"abstain" doc:"the weight of the ballots that abstain"`
	Signed   Weight   `json:"signed" doc:"the weight of the voters who signed for a ballot or logged in, but cast none"`
}

func (t Totals) castWeight() Weight { return t.Yes.plus(t.No).plus(t.Abstain) }

func (t Totals) uncastWeight() Weight { return t.All.minus(t.castWeight()) }

// check refuses totals whose parts exceed the whole roll, or in which a part or the remainder is an impossible weight
// (see isPossible).
func (t Totals) check() error {
	rest := t.All
	for _, part := range []Weight{t.Yes, t.No, t.Abstain, t.Signed} {
		if part.Heads > rest.Heads || part.Area > rest.Area || !part.isPossible(t.Counting) {
			return newError(CodeConsentImpossible, "票数或面积有误：各项不得为负数，合计不得超过清册的总数")
		}
		rest = rest.minus(part)
	}
	if !rest.isPossible(t.Counting) {
		return newError(CodeConsentImpossible, "票数与面积不符：按业主计票的，每位业主均须有专有部分面积；按户或居民计票的，面积须为 0")
	}
	return nil
}

// isPossible reports whether some voters of a roll could together have weight w. No number may be negative; when
// counting by owner, each head needs at least 0.01 m² and area needs a head; otherwise the area must be 0.
func (w Weight) isPossible(c Counting) bool {
	if w.Heads < 0 || w.Area < 0 {
		return false
	}
	if c != ByOwner {
		return w.Area == 0
	}
	return w.Area >= w.Heads && (w.Heads > 0 || w.Area == 0)
}

// groups returns the weights of the whole roll, the participants and the yes votes, with non-voters counted as s says.
func (t Totals) groups(s Silent) map[Group]Weight {
	yes, participants := t.Yes, t.castWeight()
	switch {
	case s == SilentAbstains:
		participants = participants.plus(t.Signed)
	case s == SilentFollows && t.leads(t.Yes, t.No, t.Abstain):
		yes, participants = yes.plus(t.uncastWeight()), t.All
	case s == SilentFollows && (t.leads(t.No, t.Yes, t.Abstain) || t.leads(t.Abstain, t.Yes, t.No)):
		participants = t.All
	}
	return map[Group]Weight{Everybody: t.All, Participants: participants, Agreeing: yes}
}

// leads reports whether option exceeds each of others in heads and, when counting by owner, also in area.
// Under SilentFollows non-voters join such an option. No rule says what holds when heads and area disagree,
// so then no option leads.
func (t Totals) leads(option Weight, others ...Weight) bool {
	for _, o := range others {
		if option.Heads <= o.Heads || (t.Counting == ByOwner && option.Area <= o.Area) {
			return false
		}
	}
	return true
}
