package rules

import "math/big"

// This file predicts the outcome of a running vote on a renovation from the ballots cast so far. An entry is one
// voter on the roll (the list of who may vote), and is weighed by heads and, for owners, by floor area.

// Prospect is the outcome that the ballots cast so far point to.
type Prospect string

// The prospects.
const (
	WillPass Prospect = "passes"
	WillFail Prospect = "fails"
	Open     Prospect = "open"
)

// Forecast says whether a running vote is decided, and what it still needs.
type Forecast struct {
	Rule     string   `json:"rule" doc:"the id of the consent rule, such as cc278.special; the ids seed75.* are the rules of 75 % consent"`
	Prospect Prospect `json:"prospect" doc:"the outlook of the vote: passes, fails or open"`
	Certain  bool     `json:"certain" doc:"whether nothing that may still happen can change the result of the count; never true while ballots can be changed, when prospect assumes that those cast so far stay as they are"`
	Needs    []Need   `json:"needs" doc:"the shortfall of the vote, one item for every measure of the rule"`
	Text     string   `json:"text" doc:"the forecast in Chinese"`
}

// Need is the shortfall of a vote in one measure: heads, or area in 0.01 m². A number is 0 when nothing is missing and
// Unreachable when no ballots can help.
//
// Each number is exact for its own measure. Heads and area come together, entry by entry, so the ballots that fill one
// measure may fall short of, or exceed, the other, and whether some entries have exactly a given area is a subset-sum
// question: it is not asked here, and Prospect does not depend on it.
type Need struct {
	Measure      Measure `json:"measure" doc:"the measure of the numbers here: heads, or area in 0.01 m²"`
	Left         int64   `json:"left" doc:"the weight of the entries without a ballot"`
	Participants int64   `json:"participants" doc:"the weight that must still take part to meet the quorum; 0 if none is missing, and 2^63-1 if no ballots can help"`
	// Yes counts votes of entries that do not take part yet; one that has signed and counts as abstaining helps consent
	// more and the quorum less. Where silent votes follow the majority the number is enough, but fewer may do.
	Yes             int64 `json:"yes" doc:"the weight of the further yes votes that meet every test if nobody else votes; 0 if none is missing, and 2^63-1 if no ballots can help"`
	YesForCertainty int64 `json:"yes_for_certainty" doc:"the weight of the further yes votes that decide the vote however all others vote; 0 if none is missing, and 2^63-1 if no ballots can help"`
}

// Predict computes whether the vote under r is decided by the ballots cast so far. Pass final when a ballot that is
// cast can no longer be changed.
//
// The forecast is exact for all ConsentRules and every way of counting non-voters (Silent), although each open entry, a
// voter without a ballot, brings its head and its area together:
//
//   - The vote surely fails when it fails with every open entry voting yes. That is the best
//     ending for every test at once: a further yes raises participation, and raises a
//     share of participants that is not above one.
//   - The vote surely passes when every test is met at its own worst ending, for each test is
//     met at all endings just when it is met at its worst. A quorum is worst off when
//     nobody else votes, consent when every open entry votes no: then the moving
//     denominator, those who take part, has become the whole roll.
//
// For a custom rule Predict is never wrong, but if silent votes follow the majority it may report a
// decided vote as Open.
func Predict(r ConsentRule, t Totals, final bool) (Forecast, error) {
	if err := r.checkTotals(t); err != nil {
		return Forecast{}, err
	}
	prospect := r.prospect(t)
	f := Forecast{Rule: r.ID, Prospect: prospect, Certain: final && prospect != Open, Needs: r.computeNeeds(t)}
	f.Text = f.describe(final)
	return f, nil
}

// prospect returns WillPass or WillFail if no way of casting the remaining ballots can change the outcome,
// and otherwise Open.
func (r ConsentRule) prospect(t Totals) Prospect {
	best := t
	best.Yes, best.Signed = t.Yes.plus(t.uncastWeight()), Weight{}
	if _, outcome := r.evaluateTests(best); outcome != Passed {
		return WillFail
	}

	least := r.minParticipants(t)
	for _, test := range r.Tests {
		part := t.Yes
		if test.Quorum() {
			part = least
		}
		if !test.Ratio.OK(test.Measure.In(part), test.Measure.In(t.All)) {
			return Open
		}
	}

	return WillPass
}

// minParticipants returns the lowest participation with which the vote can end. Where silent votes follow the majority,
// that is everybody once yes holds more than half of the roll.
func (r ConsentRule) minParticipants(t Totals) Weight {
	if r.Silent == SilentFollows {
		if t.leads(t.Yes, t.All.minus(t.Yes)) {
			return t.All
		}
		return t.castWeight()
	}
	return t.groups(r.Silent)[Participants]
}

// computeNeeds returns, for each measure that the rule tests, the participation and the yes votes that
// are still missing.
func (r ConsentRule) computeNeeds(t Totals) []Need {
	takesPart := t.castWeight()
	if r.Silent == SilentAbstains {
		takesPart = takesPart.plus(t.Signed)
	}

	var needs []Need
	for _, m := range []Measure{Heads, Area} {
		n, counted := Need{Measure: m, Left: m.In(t.uncastWeight())}, false
		all := m.In(t.All)
		participants := m.In(takesPart)
		yes := m.In(t.Yes)
		for _, test := range r.Tests {
			if test.Measure != m {
				continue
			}
			counted = true
			switch {
			case test.Quorum():
				missing := shortfall(test.Ratio.Least(all), participants)
				n.Participants = max(n.Participants, missing)
				n.Yes, n.YesForCertainty = max(n.Yes, missing), max(n.YesForCertainty, missing)
			case test.Whole == Everybody:
				missing := shortfall(test.Ratio.Least(all), yes)
				n.Yes, n.YesForCertainty = max(n.Yes, missing), max(n.YesForCertainty, missing)
			default:
				n.Yes = max(n.Yes, test.Ratio.minAddedToPass(yes, participants))
				n.YesForCertainty = max(n.YesForCertainty, shortfall(test.Ratio.Least(all), yes))
			}
		}

		if counted {
			needs = append(needs, n)
		}
	}

	return needs
}

// shortfall returns least minus have, or 0 if have is enough. It returns Unreachable if least is Unreachable.
func shortfall(least, have int64) int64 {
	if least == Unreachable {
		return Unreachable
	}
	return max(0, least-have)
}

// minAddedToPass returns the smallest k for which (part+k)/(whole+k) meets the ratio, or Unreachable if there is none.
// For that, k×(Den−Num) must reach Num×whole − Den×part.
func (r Ratio) minAddedToPass(part, whole int64) int64 {
	if r.OK(part, whole) {
		return 0
	}

	gap := new(big.Int).Sub(product(r.Num, whole), product(r.Den, part))
	step := big.NewInt(r.Den - r.Num)
	if step.Sign() <= 0 {
		if whole == 0 && r.OK(1, 1) {
			return 1
		}
		return Unreachable
	}

	k, rest := new(big.Int).QuoRem(gap, step, new(big.Int))
	if r.Strict || rest.Sign() != 0 {
		k.Add(k, big.NewInt(1))
	}
	if !k.IsInt64() {
		return Unreachable
	}

	return max(1, k.Int64()) // an empty whole needs one at least
}

func product(a, b int64) *big.Int { return new(big.Int).Mul(big.NewInt(a), big.NewInt(b)) }

// describe states the prospect in Chinese. If the prospect is not Open and final is false, it adds that ballots can
// still be changed.
func (f Forecast) describe(final bool) string {
	text := map[Prospect]string{
		WillPass: "按现有投票，无论其余人员如何表决，票数均将达到规定比例。",
		WillFail: "按现有投票，即使其余人员全部同意，票数也无法达到规定比例。",
		Open:     "结果未定。",
	}[f.Prospect]
	if !final && f.Prospect != Open {
		text += "截止前仍可改票，此为预测，并非最终结果。"
	}
	return text
}
