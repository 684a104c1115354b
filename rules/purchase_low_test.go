package rules

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func offersOf(yuan ...int64) []Offer {
	all := make([]Offer, len(yuan))
	for i, y := range yuan {
		all[i] = Offer{Bidder: string(rune('A' + i)), Fen: y * 100}
	}
	return all
}

// TestLowOffers are worked examples, and the figures themselves: 低于 leaves the share out.
func TestLowOffers(t *testing.T) {
	t.Parallel()
	rates := purchaseRule(t).LowRates()
	for _, tc := range []struct {
		bid                    int64
		others                 []int64
		ceiling                int64
		average, next, highest bool
	}{
		{1_150_000, []int64{2_480_000, 2_390_000, 2_560_000}, 2_600_000, false, true, true},
		{1_170_000, []int64{2_480_000, 2_390_000, 2_560_000}, 2_600_000, false, true, false},
		{1_195_000, []int64{2_480_000, 2_390_000, 2_560_000}, 2_600_000, false, false, false},
		{410_000, []int64{780_000, 800_000, 890_000}, 1_000_000, false, false, true},
		{450_000, []int64{900_000}, 1_000_000, false, false, false},
		{449_999, []int64{900_000}, 1_000_000, false, true, true},
		{300_000, []int64{600_000, 900_000}, 600_000 * 2, false, false, true},
		{200_000, []int64{500_000, 500_000}, 500_000, false, true, true},
		{200_000, []int64{300_000, 900_000}, 1_000_000, true, false, true},
		{200_000, []int64{200_000, 800_000}, 1_000_000, false, false, true},
		{900_000, nil, 1_000_000, false, false, false},
	} {
		found, err := rates.Review(append(offersOf(tc.bid), renamed(offersOf(tc.others...))...), tc.ceiling*100, nil)
		require.NoError(t, err)
		var got LowOffer
		for _, f := range found {
			if f.Bidder == "A" {
				got = f
			}
		}
		require.Equal(t, []bool{tc.average, tc.next, tc.highest}, []bool{got.Average, got.Next, got.Ceiling}, "%+v", tc)
		require.Equal(t, tc.average || tc.next || tc.highest, got.Text != "", "%+v", tc)
	}
}

func renamed(offers []Offer) []Offer {
	for i := range offers {
		offers[i].Bidder += "*"
	}
	return offers
}

// TestLowOfferIsHeard: nobody is rejected by a figure, and nobody is scored before the explanation.
func TestLowOfferIsHeard(t *testing.T) {
	t.Parallel()
	rates := purchaseRule(t).LowRates()
	offers := offersOf(400_000, 900_000, 950_000)
	found, err := rates.Review(offers, 1_000_000_00, map[string]string{"C": "人员费用低于最低工资"})
	require.NoError(t, err)
	require.Len(t, found, 2)
	require.Equal(t, "A", found[0].Bidder)
	require.Equal(t, LowOffer{Bidder: "C", Doubt: "人员费用低于最低工资", Text: found[1].Text}, found[1])

	_, err = CloseReview(offers, found, []LowAnswer{{Bidder: "A", Proven: true, Reason: "志愿者承担"}})
	requireCode(t, err, CodeLowReview)
	_, err = CloseReview(offers, found, []LowAnswer{{Bidder: "B", Reason: "太低"}})
	requireCode(t, err, CodeLowReview)
	_, err = CloseReview(offers, found, []LowAnswer{{Bidder: "A", Proven: true, Reason: " "}})
	requireCode(t, err, CodeLowReview)
	rest, err := CloseReview(offers, found, []LowAnswer{
		{Bidder: "A", Proven: true, Reason: "志愿者承担"},
		{Bidder: "C", Reason: "没有提交证明"},
	})
	require.NoError(t, err)
	require.Equal(t, offers[:2], rest)
	require.Len(t, offers, 3)
	rest, err = CloseReview(offers, nil, nil)
	require.NoError(t, err)
	require.Equal(t, offers, rest)

	_, err = rates.Review(offers, 900_000_00, nil)
	requireCode(t, err, CodeOffer)
	_, err = rates.Review(offers, 0, nil)
	requireCode(t, err, CodeMoney)
	_, err = rates.Review(offers, 1_000_000_00, map[string]string{"D": "低"})
	requireCode(t, err, CodeLowReview)
}

func TestLowRates(t *testing.T) {
	t.Parallel()
	rule := purchaseRule(t)
	require.Equal(t, LowRates{Average: 50, Next: 50, Ceiling: 45}, rule.LowRates())
	require.NoError(t, rule.CheckLowRates(LowRates{Average: 65, Next: 65, Ceiling: 65}))
	require.NoError(t, rule.CheckLowRates(rule.LowRates()))
	for _, bad := range []LowRates{{49, 50, 45}, {50, 66, 45}, {50, 50, 44}, {}} {
		requireCode(t, rule.CheckLowRates(bad), CodeScoring)
	}
}

func TestOnlyAnOfferUnderReviewIsStruckOutAndOnlyOnce(t *testing.T) {
	t.Parallel()
	for _, second := range []string{"A", "B"} {
		answers := []LowAnswer{{Bidder: "A", Proven: true, Reason: "志愿者承担"}, {Bidder: second, Reason: "太低"}}
		_, err := CloseReview(offersOf(400_000, 900_000), []LowOffer{{Bidder: "A"}}, answers)
		requireCode(t, err, CodeLowReview)
	}
}
