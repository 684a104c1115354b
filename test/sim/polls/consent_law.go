package polls

import (
	"maps"
	"slices"
)

// voteShare is a share that a part of a whole must reach. Strict is "more than" (过半数), otherwise "at least" (以上):
// 民法典 art. 1259.
type voteShare struct {
	Num, Den int64
	Strict   bool
}

var (
	moreThanHalf         = voteShare{Num: 1, Den: 2, Strict: true}
	atLeastTwoThirds     = voteShare{Num: 2, Den: 3}
	atLeastThreeQuarters = voteShare{Num: 3, Den: 4}
)

// The sides of a threshold.
const (
	justMet   = "met"   // the smallest figure that passes
	justShort = "short" // the largest figure that fails
)

var thresholdSides = []string{justMet, justShort}

// margin is positive above the share, and zero exactly on it.
func (s voteShare) margin(part, whole int64) int64 { return part*s.Den - whole*s.Num }

// reached tells whether part of whole passes. Nothing passes of an empty whole.
func (s voteShare) reached(part, whole int64) bool {
	return whole > 0 && (s.margin(part, whole) > 0 || (s.margin(part, whole) == 0 && !s.Strict))
}

// side tells on which side of the share a figure lies; empty: it is not next to it. The side that includes equality
// counts only when the figure is exactly on the share, because only that tells "at least" from "more than".
func (s voteShare) side(part, whole int64) string {
	exact := s.margin(part, whole) == 0
	switch {
	case s.reached(part, whole) && !s.reached(part-1, whole) && (exact || s.Strict):
		return justMet
	case !s.reached(part, whole) && s.reached(part+1, whole) && (exact || !s.Strict):
		return justShort
	}
	return ""
}

// voteWeight is the weight of some voters: their number, and their floor area in 0.01 m².
type voteWeight struct {
	Heads int64 `json:"heads"`
	Area  int64 `json:"area"`
}

func (w voteWeight) plus(o voteWeight) voteWeight {
	return voteWeight{Heads: w.Heads + o.Heads, Area: w.Area + o.Area}
}

// What a voter can do beside casting "yes", "no" or "abstain".
const (
	onlySigned = "signed" // signed for the ballot sheet or opened the voting page, and cast nothing
	staysAway  = ""
)

// voteTotals are the weights of the roll and of each choice.
type voteTotals struct {
	Counting string     `json:"counting"`
	All      voteWeight `json:"all"`
	Yes      voteWeight `json:"yes"`
	No       voteWeight `json:"no"`
	Abstain  voteWeight `json:"abstain"`
	Signed   voteWeight `json:"signed"`
}

// add counts one voter.
func (t *voteTotals) add(choice string, area int64) {
	voter := voteWeight{Heads: 1, Area: area}
	t.All = t.All.plus(voter)
	switch choice {
	case "yes":
		t.Yes = t.Yes.plus(voter)
	case "no":
		t.No = t.No.plus(voter)
	case "abstain":
		t.Abstain = t.Abstain.plus(voter)
	case onlySigned:
		t.Signed = t.Signed.plus(voter)
	}
}

// The ways in which those without a ballot count.
const (
	silentAbsent   = "none"            // they do not take part
	silentAbstains = "abstainIfSigned" // those who signed take part and abstain (四川, 达州)
	silentFollows  = "followMajority"  // all join the majority (业主大会和业主委员会指导规则 art. 26)
)

// groups returns who takes part and who agrees. An abstention takes part and does not agree.
func (t voteTotals) groups(silent string) (participants, agreeing voteWeight) {
	cast := t.Yes.plus(t.No).plus(t.Abstain)
	// A majority is ahead of both other choices in everything that is counted. Without one, the silent join nobody.
	ahead := func(a, b voteWeight) bool { return a.Heads > b.Heads && (a.Area > b.Area || t.All.Area == 0) }

	majority := func(choice, a, b voteWeight) bool {
		return silent == silentFollows && ahead(choice, a) && ahead(choice, b)
	}
	switch {
	case silent == silentAbstains:
		return cast.plus(t.Signed), t.Yes
	case majority(t.Yes, t.No, t.Abstain):
		return t.All, t.Yes.plus(voteWeight{Heads: t.All.Heads - cast.Heads, Area: t.All.Area - cast.Area})
	case majority(t.No, t.Yes, t.Abstain), majority(t.Abstain, t.Yes, t.No):
		return t.All, t.Yes
	}

	return cast, t.Yes
}

// The thresholds of a vote, by the keys that the API gives them.
const (
	quorumHeads  = "quorum.heads"
	quorumArea   = "quorum.area"
	consentHeads = "consent.heads"
	consentArea  = "consent.area"
)

func isQuorum(threshold string) bool { return threshold == quorumHeads || threshold == quorumArea }

// voteRule is a rule by which a vote is judged. All its thresholds must be met.
type voteRule struct {
	kind       string // the legal kind of its votes
	thresholds map[string]voteShare
	ofAll      bool // consent is a share of the roll, not of those who take part
	conditions bool // the street confirms further conditions before the works
}

// The legal kinds of a vote.
const (
	ownersVote    = "OWNER_278"
	residentsVote = "RESIDENT_POLL"
	liftVote      = "UNIT_LIFT"
)

// article278 returns the thresholds of 民法典 art. 278: two thirds take part, and a share of them agrees, by
// heads and by area.
func article278(consent voteShare) map[string]voteShare {
	return map[string]voteShare{
		quorumHeads:  atLeastTwoThirds,
		quorumArea:   atLeastTwoThirds,
		consentHeads: consent,
		consentArea:  consent,
	}
}

// voteRules are the rules that the form offers.
var voteRules = map[string]voteRule{
	"cc278.special":  {kind: ownersVote, thresholds: article278(atLeastThreeQuarters)},
	"cc278.ordinary": {kind: ownersVote, thresholds: article278(moreThanHalf)},
	"lift.cc278":     {kind: liftVote, thresholds: article278(atLeastThreeQuarters)},
	"lift.jinan2019": {
		kind:       liftVote,
		ofAll:      true,
		conditions: true,
		thresholds: map[string]voteShare{consentHeads: atLeastTwoThirds, consentArea: atLeastTwoThirds},
	},
	"lift.two_thirds_heads": {
		kind:       liftVote,
		ofAll:      true,
		thresholds: map[string]voteShare{consentHeads: atLeastTwoThirds},
	},
	"seed75.of_all": {
		kind:       residentsVote,
		ofAll:      true,
		thresholds: map[string]voteShare{consentHeads: atLeastThreeQuarters},
	},
	"seed75.of_participating": {
		kind:       residentsVote,
		thresholds: map[string]voteShare{quorumHeads: moreThanHalf, consentHeads: atLeastThreeQuarters},
	},
}

// voteTest is one threshold with its figures, as the API reports it.
type voteTest struct {
	Key         string
	Ratio       voteShare
	Left, Right int64
	Met         bool
}

// voteTests are the thresholds of a rule with their figures, in the order of their keys.
type voteTests []voteTest

// apply measures totals against each threshold of the rule.
func (r voteRule) apply(t voteTotals, silent string) (tests voteTests) {
	participants, agreeing := t.groups(silent)
	for _, key := range slices.Sorted(maps.Keys(r.thresholds)) {
		part, whole := agreeing, participants
		if isQuorum(key) {
			part = participants
		}
		if isQuorum(key) || r.ofAll {
			whole = t.All
		}
		test := voteTest{Key: key, Ratio: r.thresholds[key], Left: part.Heads, Right: whole.Heads}
		if key == quorumArea || key == consentArea {
			test.Left, test.Right = part.Area, whole.Area
		}
		test.Met = test.Ratio.reached(test.Left, test.Right)
		tests = append(tests, test)
	}
	return tests
}

// The outcomes of a vote.
const (
	votePassed   = "passed"
	voteRejected = "rejected"
	voteInvalid  = "invalid" // too few took part
)

func (tests voteTests) outcome() string {
	switch {
	case slices.ContainsFunc(tests, func(t voteTest) bool { return !t.Met && isQuorum(t.Key) }):
		return voteInvalid
	case slices.ContainsFunc(tests, func(t voteTest) bool { return !t.Met }):
		return voteRejected
	}
	return votePassed
}

func (tests voteTests) find(key string) voteTest {
	return tests[slices.IndexFunc(tests, func(t voteTest) bool { return t.Key == key })]
}

// decidingSide is the side of a threshold on which the vote lies, if all other thresholds are met;
// otherwise it is empty.
func (tests voteTests) decidingSide(key string) string {
	if slices.ContainsFunc(tests, func(t voteTest) bool { return t.Key != key && !t.Met }) {
		return ""
	}
	t := tests.find(key)
	return t.Ratio.side(t.Left, t.Right)
}
