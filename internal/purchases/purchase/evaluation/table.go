package evaluation

import (
	"math/big"
	"slices"

	"gongzhi/internal/purchases"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// FullMarks are 100 points, in hundredths.
const FullMarks = 100_00

// AddSheets adds the members' marks to the valid bidders in s. It returns the exact mean of each bidder whose sheets
// are complete and correct.
func AddSheets(s *purchases.Standings, scoring rules.Scoring, sheets []purchases.ScoreSheet) map[string]*big.Rat {
	means := map[string]*big.Rat{}
	for i := range s.Bidders {
		b := &s.Bidders[i]
		if b.Status != purchases.BidValid || len(s.Criteria) == 0 {
			continue
		}

		var correct []rules.ScoreSheet
		for _, expert := range s.Experts {
			marks := purchases.MemberMarks{Expert: expert, Marks: []string{}}
			at := slices.IndexFunc(sheets, func(t purchases.ScoreSheet) bool {
				return t.Expert == expert && t.Bidder == b.Label
			})
			if at >= 0 {
				marks.Online = sheets[at].Online
				read, err := ReadSheets(sheets[at : at+1])
				if err == nil && len(scoring.CheckSheets([]string{expert}, []string{b.Label}, read)) == 0 {
					correct, marks.Total = append(correct, read[0]), purchases.FormatPoints(read[0].Total)
					for _, mark := range read[0].Marks {
						marks.Marks = append(marks.Marks, purchases.FormatPoints(mark))
					}
				}
			}
			b.Sheets = append(b.Sheets, marks)
		}

		if mean, err := scoring.Average(s.Experts, []string{b.Label}, correct); err == nil {
			means[b.Label] = mean[b.Label]
			for factor := range s.Criteria {
				sum := slicex.Sum(correct, func(sheet rules.ScoreSheet) int64 { return sheet.Marks[factor] })
				b.Means = append(b.Means, big.NewRat(sum, 100*int64(len(correct))).FloatString(2))
			}
		}
	}
	return means
}

// AddScores sets each valid offer's evaluated price and price score in s, and its total if means (non-price scores
// by label) has it.
func AddScores(s *purchases.Standings, scoring rules.Scoring, valid []rules.Offer, means map[string]*big.Rat) {
	known, complete := map[string]*big.Rat{}, map[string]bool{}
	for _, o := range valid {
		mean := means[o.Bidder]
		complete[o.Bidder] = mean != nil && mean.Cmp(big.NewRat(FullMarks-scoring.Price, 100)) <= 0
		known[o.Bidder] = new(big.Rat)
		if complete[o.Bidder] {
			known[o.Bidder] = mean
		}
	}

	all, _ := scoring.Rank(valid, known) // offers that cannot be compared have no scores
	for _, r := range all {
		b := RowOf(s, r.Bidder)
		if fen, ok := new(big.Rat).SetString(r.Evaluated); ok {
			rounded, _ := new(big.Int).SetString(fen.FloatString(0), 10)
			b.Evaluated = rules.Yuan(rounded.Int64())
		}
		if s.Scored && s.Weight > 0 {
			b.PriceScore = r.PriceShown
		}
		if s.Scored && complete[r.Bidder] {
			b.OtherScore, b.Total = r.OtherShown, r.TotalShown
		}
	}
}

// AddRanks adds the final ranks to s. tied are the labels of the bidders with equal scores and prices.
func AddRanks(s *purchases.Standings, ranked []rules.Scored, tied []string) {
	for _, r := range ranked {
		b := RowOf(s, r.Bidder)
		b.Rank, b.Tied = r.Rank, slices.Contains(tied, r.Bidder)
	}
}

// RowOf returns a pointer to the row of the valid bidder with a label, or to a throwaway row if there is none.
func RowOf(s *purchases.Standings, label string) *purchases.Standing {
	at := slices.IndexFunc(s.Bidders, func(b purchases.Standing) bool {
		return b.Label == label && b.Status == purchases.BidValid
	})
	if at >= 0 {
		return &s.Bidders[at]
	}
	return &purchases.Standing{}
}
