package purchase

import (
	"math/big"
	"slices"
	"strings"

	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/purchase/evaluation"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
	"gongzhi/rules/identity"
)

// This file matches the score sheets of a form to its judges and offers, and averages them.

// criteria returns the form's non-price criteria. If it has none and rest is positive, it returns one criterion
// worth rest/100 points.
func (f Form) criteria(rest int64) []rules.Criterion {
	all := evaluation.ReadCriteria(f.Criteria)
	if len(all) == 0 && rest > 0 {
		all = []rules.Criterion{{Name: "价格以外的因素", Most: rest}}
	}
	return all
}

// PathOfSheetFault returns the path for a finding that refuses score sheets: the first empty total, or else the list.
func PathOfSheetFault(sheets []purchases.ScoreSheet) string {
	for i, sheet := range sheets {
		if strings.TrimSpace(sheet.Total) == "" {
			return CellPath("sheets", i, "total")
		}
	}
	return "sheets"
}

// warnOfOutlyingMarks warns of a mark that may have lost a digit: below a third of every other member's, and at
// least 10 points lower.
func (ch *checker) warnOfOutlyingMarks() {
	const gap = 10_00
	sheets, _ := evaluation.ReadSheets(ch.form.validSheets()) // the ranking reports unfinished sheets
	for _, own := range sheets {
		for i, mark := range own.Marks {
			var others []int64
			for _, o := range sheets {
				if o.Bidder == own.Bidder && o.Expert != own.Expert && i < len(o.Marks) {
					others = append(others, o.Marks[i])
				}
			}
			if len(others) >= 2 && slices.Min(others) > 3*mark && slices.Min(others)-mark >= gap {
				ch.Warn("purchase.mark_apart", "sheets", "%s对%s的第 %d 项评分明显低于其他评审人员，请对照评分表核对录入是否有误",
					own.Expert, own.Bidder, i+1)
			}
		}
	}
}

func (f Form) judgeNames() []string {
	return slicex.Map(f.Judges, func(j rules.Assessor) string { return j.Name })
}

// nonPriceScores returns each supplier's mean score for the criteria other than price, by label. It averages the sheets
// of the valid offers (left) or, without sheets, the entered sums. In a method without scoring every score is 0.
func (f Form) nonPriceScores(s rules.Scoring, left []rules.Offer) (map[string]*big.Rat, error) {
	if isScored(f.Channel) && len(f.Sheets) > 0 {
		sheets, err := evaluation.ReadSheets(f.validSheets())
		if err != nil {
			return nil, err
		}
		return s.Average(f.judgeNames(), slicex.Map(left, func(o rules.Offer) string { return o.Bidder }), sheets)
	}

	other := map[string]*big.Rat{}
	for _, o := range f.Offers {
		other[f.offerLabel(o)] = new(big.Rat)
		if isScored(f.Channel) {
			other[f.offerLabel(o)] = meanPoints(o.Points, len(f.Judges))
		}
	}

	return other, nil
}

// validSheets returns the score sheets, without those of struck-out or withdrawn offers. It replaces each expert's name
// by its spelling in Judges, and each supplier's name or credit code by its label; what matches nobody stays as it is.
func (f Form) validSheets() (all []purchases.ScoreSheet) {
	firms := make([]identity.Firm, len(f.Offers))
	labels := make([]identity.Firm, len(f.Offers))
	for i, o := range f.Offers {
		firms[i], labels[i] = f.firmOf(o), identity.Firm{Name: f.offerLabel(o)}
	}

	for _, s := range f.Sheets {
		if !slices.Contains(f.judgeNames(), s.Expert) {
			at := slices.IndexFunc(f.Judges, func(j rules.Assessor) bool { return identity.SameName(j.Name, s.Expert) })
			if at >= 0 {
				s.Expert = f.Judges[at].Name
			}
		}

		at := identity.Firm{Name: s.Bidder}.Find(labels)
		if len(at) == 0 {
			at = identity.Firm{Name: s.Bidder}.Find(firms)
		}
		if code, valid := identity.CreditCode(s.Bidder); valid {
			at = identity.Firm{Code: code}.Find(firms)
		}

		if len(at) == 1 {
			s.Bidder = labels[at[0]].Name
			if f.Offers[at[0]].Void {
				continue
			}
		}

		if len(at) == 0 && slices.ContainsFunc(f.Bidders, func(b Bidder) bool {
			return b.Passed && f.offerLabel(Offer{Name: b.Name, Code: b.Code}) == s.Bidder
		}) {
			continue // it has left since it was scored
		}

		all = append(all, s)
	}

	return all
}
