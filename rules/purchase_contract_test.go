package rules

import (
	"math"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestPurchaseRule(t *testing.T) {
	t.Parallel()
	everyChoice(t, "purchase", func(f map[string]int64) (any, error) { return NewPurchaseRule(f) })
	pack := load(t, "purchase")
	_, err := pack.Override(Change{Key: "reserve_share", Value: 40, By: "示例-孙一", Reason: "本省规定"})
	require.NoError(t, err)
	_, err = pack.Override(Change{Key: "reserve_share", Value: 101, By: "示例-孙一", Reason: "笔误"})
	requireCode(t, err, CodeFigureValue)
	_, err = pack.Override(Change{Key: "supplement", Value: 20, By: "示例-孙一", Reason: "来不及"})
	requireCode(t, err, CodeFigureFixed)
}

func TestYuan(t *testing.T) {
	t.Parallel()
	for fen, want := range map[int64]string{
		0: "0.00", 5: "0.05", 960_000: "9,600.00", 100_000_000_00: "100,000,000.00", -12_345: "-123.45", -5: "-0.05",
		math.MinInt64: "-92,233,720,368,547,758.08",
	} {
		require.Equal(t, want, Yuan(fen))
	}
}

func TestContractLimits(t *testing.T) {
	t.Parallel()
	rule := purchaseRule(t)
	for _, tc := range []struct {
		name string
		err  error
		code string
	}{
		{"2 % of the budget", rule.CheckBidBond(19_200_00, 960_000_00), ""},
		{"a fen more", rule.CheckBidBond(19_200_01, 960_000_00), CodeBond},
		{"no deposit", rule.CheckBidBond(0, 960_000_00), ""},
		{"a negative deposit", rule.CheckBidBond(-1, 960_000_00), CodeBond},
		{"of no budget", rule.CheckBidBond(0, 0), CodeMoney},
		{"10 % of the contract", rule.CheckPerformanceBond(91_200_00, 912_000_00), ""},
		{"a fen more", rule.CheckPerformanceBond(91_200_01, 912_000_00), CodeBond},
		{"10 % more of the same", rule.CheckSupplement(912_000_00, 50_000_00, 41_200_00), ""},
		{"a fen more", rule.CheckSupplement(912_000_00, 50_000_00, 41_200_01), CodeSupplement},
		{"nothing more", rule.CheckSupplement(912_000_00, 0, 0), CodeMoney},
		{"a first supplement", rule.CheckSupplement(912_000_00, 0, 91_200_00), ""},
		{"negative earlier supplements", rule.CheckSupplement(912_000_00, -1, 91_200_01), CodeMoney},
		{"less", rule.CheckSupplement(912_000_00, 0, -1), CodeMoney},
		{"overflowing", rule.CheckSupplement(912_000_00, math.MaxInt64, 1), CodeMoney},
		{"overflowing", rule.CheckSupplement(912_000_00, 1, math.MaxInt64), CodeMoney},
	} {
		if tc.code == "" {
			require.NoError(t, tc.err, tc.name)
			continue
		}
		requireCode(t, tc.err, tc.code)
		if tc.code != CodeMoney {
			require.Contains(t, tc.err.Error(), "第", "the article")
		}
	}
}

func TestTerm(t *testing.T) {
	t.Parallel()
	rule := purchaseRule(t)
	steady := Term{Fixed: true, Continuous: true, Funded: true, Stable: true}
	for _, tc := range []struct {
		from, until string
		conditions  Term
		code        string
	}{
		{"2026-12-01", "2027-11-30", Term{}, ""},
		{"2026-12-01", "2027-12-01", Term{}, CodeTerm},
		{"2026-12-01", "2027-12-01", steady, ""},
		{"2026-12-01", "2029-11-30", steady, ""},
		{"2026-12-01", "2029-12-31", steady, CodeTerm}, // 37 months
		{"2026-12-01", "2029-11-30", Term{Fixed: true, Continuous: true, Funded: true}, CodeTerm},
		{"2026-12-01", "2026-11-30", steady, CodePurchaseDay},
		{"2026-12-01", "", steady, CodePurchaseDay},
	} {
		term := tc.conditions
		term.From, term.Until = tc.from, tc.until
		err := rule.CheckTerm(term)
		if tc.code == "" {
			require.NoError(t, err, "%+v", term)
		} else {
			requireCode(t, err, tc.code)
		}
	}
}

func TestCommittee(t *testing.T) {
	t.Parallel()
	rule := purchaseRule(t)
	people := func(experts, others int) []Assessor {
		all := make([]Assessor, experts+others)
		for i := range all {
			all[i] = Assessor{Name: string(rune('A' + i)), Expert: i < experts}
		}
		return all
	}

	for _, test := range []struct {
		name string
		c    Committee
		ok   bool
	}{
		{name: "tender", c: Committee{Channel: Tender, Budget: 2_600_000_00, Members: people(4, 1)}, ok: true},
		{
			name: "three experts of five",
			c:    Committee{Channel: Tender, Budget: 2_600_000_00, Members: people(3, 2)},
			ok:   false,
		},
		{name: "six", c: Committee{Channel: Tender, Budget: 2_600_000_00, Members: people(5, 1)}, ok: false},
		{
			name: "three for a tender",
			c:    Committee{Channel: Tender, Budget: 2_600_000_00, Members: people(2, 1)},
			ok:   false,
		},
		{name: "ten million", c: Committee{Channel: Tender, Budget: 10_000_000_00, Members: people(4, 1)}, ok: false},
		{name: "a fen less", c: Committee{Channel: Tender, Budget: 9_999_999_99, Members: people(4, 1)}, ok: true},
		{name: "seven", c: Committee{Channel: Tender, Budget: 10_000_000_00, Members: people(5, 2)}, ok: true},
		{
			name: "of high impact",
			c:    Committee{Channel: Tender, Budget: 2_600_000_00, Weighty: true, Members: people(4, 1)},
			ok:   false,
		},
		{name: "talks", c: Committee{Channel: Talks, Budget: 960_000_00, Members: people(2, 1)}, ok: true},
		{
			name: "talks of a tender's size",
			c:    Committee{Channel: Talks, Budget: 2_600_000_00, AtTender: true, Members: people(2, 1)},
			ok:   false,
		},
		{
			name: "the same with five",
			c:    Committee{Channel: Negotiation, Budget: 2_600_000_00, AtTender: true, Members: people(4, 1)},
			ok:   true,
		},
		{
			name: "talks of high impact",
			c:    Committee{Channel: Talks, Budget: 960_000_00, Weighty: true, Members: people(2, 1)},
			ok:   true,
		},
		{
			name: "one negotiator",
			c:    Committee{Channel: Negotiation, Budget: 960_000_00, Members: people(1, 0)},
			ok:   false,
		},
		{
			name: "a member without a name",
			c:    Committee{Channel: Talks, Budget: 960_000_00, Members: append(people(2, 0), Assessor{Name: " "})},
			ok:   false,
		},
		{name: "nobody", c: Committee{Channel: Talks, Budget: 960_000_00}, ok: false},
		{name: "below the limit", c: Committee{Channel: BelowLimit, Budget: 100_00}, ok: true},
	} {
		require.Equal(t, test.ok, len(rule.CheckCommittee(test.c, nil)) == 0, test.name)
	}

	c := Committee{Channel: Talks, Budget: 960_000_00, Members: people(2, 1)}
	c.Members[0].Ties = []string{"别处", "春风社工"}
	require.Empty(t, rule.CheckCommittee(c, []string{"和顺养老"}))
	faults := rule.CheckCommittee(c, []string{"和顺养老", "春风社工"})
	require.Len(t, faults, 1)
	require.Equal(t, CodeConflict, faults[0].Code)
	require.Contains(t, faults[0].Text, "春风社工")
	require.NotContains(t, faults[0].Text, "别处")

	faults = rule.CheckCommittee(c, []string{"春风社工服务中心", "和顺养老"})
	require.Len(t, faults, 1, "a tie to the short form of a supplier's name counts")
	require.Contains(t, faults[0].Text, "如该单位即参加本次采购的春风社工服务中心，须回避")
	c.Members[0] = Assessor{Name: "A", Expert: true, Advised: true}
	require.Equal(t, CodeConflict, rule.CheckCommittee(c, nil)[0].Code)

	c.Members[0] = c.Members[1]
	require.Equal(t, CodeCommittee, rule.CheckCommittee(c, nil)[0].Code)
}

func TestAnAmountIsBetweenOneFenAndOneBillionYuan(t *testing.T) {
	t.Parallel()
	for fen, isValid := range map[int64]bool{0: false, 1: true, 1_000_000_000_00: true, 1_000_000_000_01: false} {
		require.Equal(t, isValid, CheckMoney("金额", fen) == nil, fen)
	}
}

func TestALongTermNeedsAllFourConditions(t *testing.T) {
	t.Parallel()
	rule := purchaseRule(t)
	for missing := range 4 {
		term := Term{"2026-12-01", "2027-12-01", missing != 0, missing != 1, missing != 2, missing != 3}
		require.ErrorContains(t, rule.CheckTerm(term), "第二十四条")
	}
	require.NoError(t, rule.CheckTerm(Term{From: "2026-12-01", Until: "2026-12-01"}))
	rule.Term = 6
	require.NotContains(t, rule.CheckTerm(Term{From: "2026-12-01", Until: "2027-06-01"}).Error(), "第二十四条",
		"the district has set it")
}
