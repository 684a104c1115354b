package rules

import (
	"math/big"
	"testing"

	"github.com/stretchr/testify/require"
)

func purchaseRule(t *testing.T) PurchaseRule {
	t.Helper()
	r, err := NewPurchaseRule(load(t, "purchase").Values())
	require.NoError(t, err)
	return r
}

func rat(t *testing.T, text string) *big.Rat {
	t.Helper()
	r, ok := new(big.Rat).SetString(text)
	require.True(t, ok, text)
	return r
}

// TestPriceScores are worked examples: a street buys home care for 960,000 yuan, tenders services for 2,600,000, and a
// case in which the rule of rounding decides who is first.
func TestPriceScores(t *testing.T) {
	t.Parallel()
	type bidder struct {
		name                                     string
		yuan                                     int64
		small                                    bool
		other, evaluated, price, shown, total, s string
	}
	for _, tc := range []struct {
		name          string
		weight        int64
		bidders       []bidder
		exact, twoDec []string
	}{
		{
			name:   "竞争性磋商",
			weight: 20,
			bidders: []bidder{
				{"甲", 900_000, false, "381/5", "90000000", "432/25", "17.28", "2337/25", "93.48"},
				{"乙", 864_000, true, "147/2", "77760000", "20", "20.00", "187/2", "93.50"},
				{"丙", 912_000, true, "373/5", "82080000", "360/19", "18.95", "8887/95", "93.55"},
			},
			exact:  []string{"丙", "乙", "甲"},
			twoDec: []string{"丙", "乙", "甲"},
		},
		{
			name:   "公开招标",
			weight: 15,
			bidders: []bidder{
				{"甲", 2_480_000, false, "801/10", "248000000", "432/31", "13.94", "29151/310", "94.04"},
				{"乙", 2_390_000, false, "398/5", "239000000", "3456/239", "14.46", "112402/1195", "94.06"},
				{"丙", 2_560_000, true, "799/10", "230400000", "15", "15.00", "949/10", "94.90"},
			},
			exact:  []string{"丙", "乙", "甲"},
			twoDec: []string{"丙", "乙", "甲"},
		},
		{
			name:   "rounding decides",
			weight: 20,
			bidders: []bidder{
				{"甲", 913_000, false, "14057/200", "91300000", "18000/913", "19.72", "16434041/182600", "90.00"},
				{"乙", 900_000, false, "70", "90000000", "20", "20.00", "90", "90.00"},
			},
			exact:  []string{"甲", "乙"},
			twoDec: []string{"乙", "甲"},
		},
	} {
		t.Run(tc.name, func(t *testing.T) {
			t.Parallel()
			offers := []Offer{}
			other := map[string]*big.Rat{}
			want := map[string]bidder{}
			for _, b := range tc.bidders {
				offers = append(offers, Offer{Bidder: b.name, Fen: b.yuan * 100, Small: b.small})
				other[b.name], want[b.name] = rat(t, b.other), b
			}

			for rounded, order := range map[bool][]string{false: tc.exact, true: tc.twoDec} {
				ranked, err := Scoring{Price: tc.weight * 100, Deduction: 10, Rounded: rounded}.Rank(offers, other)
				require.NoError(t, err)
				for i, got := range ranked {
					require.Equal(t, order[i], got.Bidder)
					require.Equal(t, i+1, got.Rank)
					w := want[got.Bidder]
					require.Equal(t, []string{w.evaluated, w.price, w.shown, w.total, w.s}, []string{
						got.Evaluated, got.Price, got.PriceShown, got.Total, got.TotalShown,
					}, got.Bidder)
				}
			}
		})
	}
}

func TestTies(t *testing.T) {
	t.Parallel()
	s := Scoring{Price: 10_00, Deduction: 10}
	other := map[string]*big.Rat{"甲": rat(t, "80"), "乙": rat(t, "80"), "丙": rat(t, "85"), "丁": rat(t, "1")}

	ranked, err := s.Rank([]Offer{
		{Bidder: "丁", Fen: 100},
		{Bidder: "甲", Fen: 100},
		{Bidder: "乙", Fen: 100},
		{Bidder: "丙", Fen: 200},
	}, other)
	require.NoError(t, err)

	places := func(all []Scored) (out []string) {
		for _, r := range all {
			out = append(out, r.Bidder+string(rune('0'+r.Rank)))
		}
		return out
	}
	require.Equal(t, []string{"甲1", "乙1", "丙3", "丁4"}, places(ranked),
		"丙 has 90 points as well, and asks for more money")
	require.Equal(t, [][]string{{"甲", "乙"}}, Tied(ranked))

	settled, err := Settle(ranked, []string{"乙", "甲"})
	require.NoError(t, err)
	require.Equal(t, []string{"乙1", "甲2", "丙3", "丁4"}, places(settled))
	require.Equal(t, []string{"甲1", "乙1", "丙3", "丁4"}, places(ranked), "what was ranked stays as it was")
	require.Empty(t, Tied(settled))
	for _, bad := range [][]string{{"乙"}, {"甲", "丙"}, {"甲", "甲"}, {"甲", "乙", "丙"}, nil} {
		_, err = Settle(ranked, bad)
		requireCode(t, err, CodeOffer)
	}
}

func TestRankRefuses(t *testing.T) {
	t.Parallel()
	s := Scoring{Price: 20_00, Deduction: 10}
	full := map[string]*big.Rat{"甲": rat(t, "80"), "乙": rat(t, "80.01")}
	for name, tc := range map[string]struct {
		offers []Offer
		code   string
	}{
		"nobody":                 {nil, CodeOffer},
		"twice":                  {[]Offer{{Bidder: "甲", Fen: 1}, {Bidder: "甲", Fen: 2}}, CodeOffer},
		"free of charge":         {[]Offer{{Bidder: "甲"}}, CodeMoney},
		"no name":                {[]Offer{{Bidder: " ", Fen: 1}}, CodeOffer},
		"negative":               {[]Offer{{Bidder: "甲", Fen: -1}}, CodeMoney},
		"beyond any service":     {[]Offer{{Bidder: "甲", Fen: maxFen + 1}}, CodeMoney},
		"more points than exist": {[]Offer{{Bidder: "乙", Fen: 1}}, CodeScoreSheet},
		"not scored":             {[]Offer{{Bidder: "丙", Fen: 1}}, CodeScoreSheet},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			_, err := s.Rank(tc.offers, full)
			requireCode(t, err, tc.code)
		})
	}

	_, err := Scoring{Deduction: 100}.Rank([]Offer{{Bidder: "甲", Fen: 1, Small: true}}, full)
	requireCode(t, err, CodeScoring)
}

func TestScoringDocument(t *testing.T) {
	t.Parallel()
	rule := purchaseRule(t)
	make := func(c Channel, price, deduction int64, reserved bool, criteria ...int64) Scoring {
		s := Scoring{Channel: c, Price: price * 100, Deduction: deduction, Reserved: reserved}
		for i, most := range criteria {
			s.Criteria = append(s.Criteria, Criterion{Name: string(rune('A' + i)), Most: most * 100})
		}
		return s
	}

	for _, good := range []Scoring{
		make(Talks, 10, 10, false, 60, 30),
		make(Talks, 30, 20, false, 70),
		make(Tender, 10, 10, false, 90),
		make(Tender, 60, 0, true, 40),
	} {
		require.NoError(t, rule.CheckScoring(good))
	}

	for name, bad := range map[string]Scoring{
		"price weighs too little in talks":   make(Talks, 9, 10, false, 91),
		"price weighs too much in talks":     make(Talks, 31, 10, false, 69),
		"price weighs too little in tenders": make(Tender, 9, 10, false, 91),
		"99 points":                          make(Talks, 20, 10, false, 79),
		"small firms get too little":         make(Talks, 20, 9, false, 80),
		"small firms get too much":           make(Talks, 20, 21, false, 80),
		"reserved and deducted":              make(Talks, 20, 10, true, 80),
		"nobody scores a negotiation":        make(Negotiation, 20, 10, false, 80),
		"a negative weight":                  make(Talks, 20, 10, false, 90, -10),
		"a weight of zero":                   make(Talks, 20, 10, false, 80, 0),
		"no name": {
			Channel:   Talks,
			Price:     20_00,
			Deduction: 10,
			Criteria:  []Criterion{{Name: " ", Most: 80_00}},
		},
		"a name twice": {
			Channel:   Talks,
			Price:     20_00,
			Deduction: 10,
			Criteria:  []Criterion{{Name: "A", Most: 40_00}, {Name: "A", Most: 40_00}},
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			requireCode(t, rule.CheckScoring(bad), CodeScoring)
		})
	}
}

func TestSheets(t *testing.T) {
	t.Parallel()
	scoring := Scoring{
		Channel:  Talks,
		Price:    20_00,
		Criteria: []Criterion{{Name: "方案", Most: 50_00}, {Name: "业绩", Most: 30_00, Objective: true}},
	}

	experts, bidders := []string{"一", "二", "三"}, []string{"甲", "乙"}
	good := func() []ScoreSheet {
		return []ScoreSheet{
			{Expert: "一", Bidder: "甲", Marks: []int64{40_00, 20_00}, Total: 60_00},
			{Expert: "二", Bidder: "甲", Marks: []int64{41_00, 20_00}, Total: 61_00},
			{Expert: "三", Bidder: "甲", Marks: []int64{40_50, 20_00}, Total: 60_50},
			{Expert: "一", Bidder: "乙", Marks: []int64{50_00, 30_00}, Total: 80_00},
			{Expert: "二", Bidder: "乙", Marks: []int64{0, 30_00}, Total: 30_00},
			{Expert: "三", Bidder: "乙", Marks: []int64{10_00, 30_00}, Total: 40_00},
		}
	}

	mean, err := scoring.Average(experts, bidders, good())
	require.NoError(t, err)
	require.Equal(t, "121/2", mean["甲"].RatString())
	require.Equal(t, "50", mean["乙"].RatString())
	for name, spoil := range map[string]func(all []ScoreSheet) []ScoreSheet{
		"a wrong sum": func(all []ScoreSheet) []ScoreSheet { all[0].Total++; return all },
		"more than the table": func(all []ScoreSheet) []ScoreSheet {
			all[0].Marks[0], all[0].Total = 50_01, 70_01
			return all
		},
		"negative": func(all []ScoreSheet) []ScoreSheet {
			all[0].Marks[0], all[0].Total = -1, 19_99
			return all
		},
		"objective marks differ": func(all []ScoreSheet) []ScoreSheet {
			all[0].Marks[1], all[0].Total = 21_00, 61_00
			return all
		},
		"a line is missing":       func(all []ScoreSheet) []ScoreSheet { all[0].Marks = all[0].Marks[:1]; return all },
		"a sheet is missing":      func(all []ScoreSheet) []ScoreSheet { return all[1:] },
		"a sheet twice":           func(all []ScoreSheet) []ScoreSheet { return append(all, all[0]) },
		"an expert nobody knows":  func(all []ScoreSheet) []ScoreSheet { all[0].Expert = "四"; return all },
		"a bidder nobody invited": func(all []ScoreSheet) []ScoreSheet { all[0].Bidder = "丙"; return all },
		"one expert too many": func(all []ScoreSheet) []ScoreSheet {
			return append(all, ScoreSheet{"四", "甲", all[0].Marks, 60_00})
		},
		"one bidder too many": func(all []ScoreSheet) []ScoreSheet {
			return append(all, ScoreSheet{"一", "丙", all[0].Marks, 60_00})
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			sheets := spoil(good())
			require.NotEmpty(t, scoring.CheckSheets(experts, bidders, sheets))
			_, err := scoring.Average(experts, bidders, sheets)
			requireCode(t, err, CodeScoreSheet)
		})
	}

	_, err = scoring.Average(nil, bidders, nil)
	requireCode(t, err, CodeScoreSheet)
}

func TestARankingNeedsWeightsDeductionsAndPointsInRange(t *testing.T) {
	t.Parallel()
	rank := func(s Scoring, points string) error {
		_, err := s.Rank([]Offer{{Bidder: "甲", Fen: 1}}, map[string]*big.Rat{"甲": rat(t, points)})
		return err
	}
	require.NoError(t, rank(Scoring{}, "100"))
	requireCode(t, rank(Scoring{}, "-0.01"), CodeScoreSheet)

	for _, bad := range []Scoring{
		{Price: -1},
		{Price: 100_01},
		{Deduction: -1},
		{ConsortiumDeduction: -1},
		{ConsortiumDeduction: 100},
	} {
		requireCode(t, rank(bad, "0"), CodeScoring)
	}
}

func TestTheTableOfAGrantAddsUpToAHundredPoints(t *testing.T) {
	t.Parallel()
	require.NoError(t, Scoring{Criteria: []Criterion{{Name: "方案", Most: 100_00}}}.CheckTable())
	requireCode(t, Scoring{Criteria: []Criterion{{Name: "方案", Most: 99_99}}}.CheckTable(), CodeScoring)
}

func TestScoringIsRefusedByTheRulesOfTheMethod(t *testing.T) {
	t.Parallel()
	short := []ScoreSheet{{Expert: "甲", Bidder: "春晖"}}
	for channel, source := range map[Channel]string{Tender: "第87号", Talks: "214号"} {
		scoring := Scoring{Channel: channel, Price: 9_99, Criteria: []Criterion{{Name: "方案", Most: 90_01}}}
		require.ErrorContains(t, purchaseRule(t).CheckScoring(scoring), source, "the price weighs too little")

		found := scoring.CheckSheets([]string{"甲"}, []string{"春晖"}, short)
		require.Contains(t, found[0].Text, "的评分有 0 项，评审办法有 1 项")
		require.Contains(t, found[0].Text, source)
	}
}

func TestNoCriterionWeighsMoreThanAHundredPoints(t *testing.T) {
	t.Parallel()
	scoring := Scoring{Criteria: []Criterion{{Name: "方案", Most: 100_01}}}
	require.ErrorContains(t, scoring.CheckTable(), "不超过 100 分")
}

func TestARankingShowsThePointsBesideThePrice(t *testing.T) {
	t.Parallel()
	scoring, offers := Scoring{Price: 20_00}, []Offer{{Bidder: "春晖", Fen: 100}}

	ranked, err := scoring.Rank(offers, map[string]*big.Rat{"春晖": big.NewRat(200, 3)})
	require.NoError(t, err)
	require.Equal(t, "200/3", ranked[0].Other)
	require.Equal(t, "66.67", ranked[0].OtherShown)
}
