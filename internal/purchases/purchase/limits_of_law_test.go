package purchase

import (
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"

	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

// These tests check each figure of the law on both sides, through the check that a stage runs.

// blocks reports whether the check of a stage refuses the form with a code.
func (r *trial) blocks(stage, code string) bool {
	codes, _ := r.found(stage, procedure.Block)
	return slices.Contains(codes, code)
}

// committeeOf returns a committee with some experts, and the buyer's representatives in the other seats.
func committeeOf(members, experts int) (committee []rules.Assessor) {
	for i := range members {
		committee = append(committee, rules.Assessor{Name: fmt.Sprint("评委", i+1), Expert: i < experts})
	}
	return committee
}

// 财政部令第87号 art. 47, 第74号 art. 7.
func TestHowLargeACommitteeMustBe(t *testing.T) {
	t.Parallel()
	const tenMillion, twoMillion = 10_000_000_00, 2_000_000_00
	for _, row := range []struct {
		name             string
		method           rules.Channel
		budget           int64
		members, experts int
		isLawful         bool
	}{
		{"five judge a tender", rules.Tender, twoMillion, 5, 4, true},
		{"three do not", rules.Tender, twoMillion, 3, 3, false},
		{"six are an even number", rules.Tender, twoMillion, 6, 6, false},
		{"three experts of five are less than two thirds", rules.Tender, twoMillion, 5, 3, false},
		{"six experts of nine are exactly two thirds", rules.Tender, twoMillion, 9, 6, true},
		{"five suffice a fen below ten million", rules.Tender, tenMillion - 1, 5, 4, true},
		{"five do not suffice for ten million", rules.Tender, tenMillion, 5, 4, false},
		{"seven do", rules.Tender, tenMillion, 7, 5, true},
		{"three negotiate below the tender threshold", rules.Negotiation, twoMillion - 1, 3, 2, true},
		{"three do not negotiate at the threshold", rules.Negotiation, twoMillion, 3, 2, false},
		{"one expert of three is too few", rules.Negotiation, twoMillion - 1, 3, 1, false},
	} {
		t.Run(row.name, func(t *testing.T) {
			r := reported(t, row.method)
			r.Budget, r.Judges = row.budget, committeeOf(row.members, row.experts)

			assert.Equal(t, !row.isLawful, r.blocks(Reported, rules.CodeCommittee))
		})
	}
}

// 财库〔2026〕2号. The prices are in yuan, and the ceiling is 2,600,000.
func TestWhichOffersNeedAReviewOfTheirLowPrice(t *testing.T) {
	t.Parallel()
	for _, row := range []struct {
		name     string
		price    int64
		others   [2]int64
		isTooLow bool
	}{
		{"one below half of the next lowest does", 1_194_999, [2]int64{2_390_000, 2_480_000}, true},
		{"one of exactly half does not", 1_195_000, [2]int64{2_390_000, 2_480_000}, false},
		{"one below 45 % of the ceiling does", 1_169_999, [2]int64{2_000_000, 2_100_000}, true},
		{"one of exactly 45 % does not", 1_170_000, [2]int64{2_000_000, 2_100_000}, false},
	} {
		t.Run(row.name, func(t *testing.T) {
			r := reported(t, rules.Tender)
			r.Budget, r.Ceiling = 3_000_000_00, 2_600_000_00
			r.Offers[0].Price = row.price * 100
			r.Offers[1].Price, r.Offers[2].Price = row.others[0]*100, row.others[1]*100

			assert.Equal(t, row.isTooLow, r.blocks(Reported, rules.CodeLowReview))
		})
	}
}

// 财库〔2014〕214号 art. 24, 财政部令第87号 art. 55, 财库〔2020〕46号 art. 9 as raised in 2022.
func TestWhichScoringRulesAreLawfulForAService(t *testing.T) {
	t.Parallel()
	for _, row := range []struct {
		name              string
		method            rules.Channel
		weight, deduction int64 // in per cent: of the price in the score, and for small firms
		isLawful          bool
	}{
		{"a consultation may give the price 10 %", rules.Talks, 10, 10, true},
		{"it may not give it 9 %", rules.Talks, 9, 10, false},
		{"it may give it 30 %", rules.Talks, 30, 10, true},
		{"it may not give it 31 %", rules.Talks, 31, 10, false},
		{"a tender may give it more", rules.Tender, 31, 10, true},
		{"a tender may not give it 9 %", rules.Tender, 9, 10, false},
		{"small firms may not count only 9 % lower", rules.Talks, 20, 9, false},
		{"they may count 20 % lower", rules.Talks, 20, 20, true},
		{"they may not count 21 % lower", rules.Talks, 20, 21, false},
	} {
		t.Run(row.name, func(t *testing.T) {
			r := reported(t, row.method)
			r.Weight, r.Deduction = row.weight, row.deduction
			r.c.Stored = r.Form

			assert.Equal(t, !row.isLawful, r.blocks(Reported, "rules.invalid_scoring"))
		})
	}
}

// 财政部令第102号 art. 10.
func TestWhatIsNeverBoughtAsAService(t *testing.T) {
	t.Parallel()
	for _, row := range []struct {
		name, nature string
		isForbidden  bool
	}{
		{"a service is bought", "service", false},
		{"what is no duty of government is not", "no_duty", true},
		{"what government must do itself is not", "own_duty", true},
		{"goods and works are not", "goods", true},
		{"financing is not", "finance", true},
		{"staff is not", "hiring", true},
	} {
		t.Run(row.name, func(t *testing.T) {
			r := &trial{t: t, Form: homeCare(t), c: contextOf(t, "2026-08-20")}
			r.Nature = row.nature

			assert.Equal(t, row.isForbidden, r.blocks("", "purchase.never"))
		})
	}
}

// 政府采购法 art. 46: the contract keeps to what was announced. The service runs from 1 December 2026 to
// 30 November 2027.
func TestThePartsOfAContractLieWithinItsTermAndAddUpToItsPrice(t *testing.T) {
	t.Parallel()
	for _, row := range []struct {
		name   string
		change func(*trial)
		want   []string
	}{
		{name: "a part may end on the first day", change: func(r *trial) { r.Parts[0].Day = r.From }, want: nil},
		{
			name: "it may not end the day before",
			change: func(r *trial) {
				r.Parts[0].Day = r.From.AddDays(-1)
			},
			want: []string{"purchase.part"},
		},
		{
			name:   "two parts may end on successive days",
			change: func(r *trial) { r.Parts[0].Day = r.Until.AddDays(-1) },
			want:   nil,
		},
		{
			name: "a part is not free",
			change: func(r *trial) {
				r.Parts[0].Price, r.Parts[1].Price = 0, 912_000_00
			},
			want: []string{"purchase.part"},
		},
		{
			name: "the parts are not a fen less than the price",
			change: func(r *trial) {
				r.Parts[0].Price--
			},
			want: []string{"purchase.contract"},
		},
	} {
		t.Run(row.name, func(t *testing.T) {
			r := atSigning(t, "2026-11-20")
			row.change(r)

			codes, text := r.found(Signed, procedure.Block)

			assert.Equal(t, row.want, codes, text)
		})
	}
}
