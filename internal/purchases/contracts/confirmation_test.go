package contracts

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

func TestNothingIsPaidBeforeItsReview(t *testing.T) {
	t.Parallel()
	terms := care(t)
	terms.Case = caseNumber
	direct := unreviewed(t).after(passed(t, 2))
	more := started(t).after(pending(supplement(t)), passed(t, 2), passed(t, 3))

	attempts{
		"without a case": {in: direct, entry: paid(t, 2, 1, "P1"), says: "无关联办件"},
		"with an advance": {
			in:    unregistered(t).after(pending(Entry{Agreed: &terms})),
			entry: paid(t, 2, 1, "P1"),
			says:  "与审批的内容不一致",
		},
		"approved in its case": {
			in:    unregistered(t).after(Entry{Agreed: &terms}, passed(t, 2)),
			entry: paid(t, 2, 1, "P1"),
			says:  "",
		},
		"approved":                 {in: direct.after(review(1, true)), entry: paid(t, 2, 1, "P1"), says: ""},
		"rejected":                 {in: direct.after(review(1, false)), entry: paid(t, 2, 1, "P1"), says: "合同复核未通过"},
		"a supplement":             {in: more, entry: paid(t, 3, 1, "P1"), says: "B-1 复核同意后"},
		"the rest of its contract": {in: more, entry: paid(t, 2, 1, "P1"), says: ""},
		"an approved supplement":   {in: more.after(review(2, true)), entry: paid(t, 3, 1, "P1"), says: ""},
		"a rejected supplement":    {in: more.after(review(2, false)), entry: paid(t, 3, 1, "P1"), says: "冲销第 2 笔"},
	}.check(t)
}

func TestAReviewNeedsASecondPersonAndARefusalItsReason(t *testing.T) {
	t.Parallel()
	own := func(seq int) Entry { return Entry{Review: review(seq, true).Review} }
	silent := func(approved bool) Entry {
		e := review(1, approved)
		e.Review.Why = ""
		return e
	}

	debt := overpaid(t).after(writtenOff(t, 100_000_00))
	attempts{
		"one's own contract":     {unreviewed(t), own(1), "合同和补充合同须由"},
		"one's own budget":       {started(t).after(funded(2027, 1)), own(2), "增加的预算须由"},
		"one's own write-off":    {debt, own(6), "核销须由"},
		"no such entry":          {debt, review(7, true), "无需复核"},
		"a reversed entry":       {debt.after(undo(6)), review(6, true), "无需复核"},
		"a silent approval":      {unreviewed(t), silent(true), ""},
		"a silent refusal":       {unreviewed(t), silent(false), "不同意的理由"},
		"a debt that has shrunk": {debt.after(returned(t, 1, "T1")), review(6, true), "未收回金额仅 99,999.99 元"},
		"its refusal":            {debt.after(returned(t, 1, "T1")), review(6, false), ""},
	}.check(t)
}

func TestTheHeadReviewsAgreementsAndWriteOffs(t *testing.T) {
	t.Parallel()
	p := started(t).after(funded(2027, 1), pending(supplement(t)))
	require.Equal(t, []int{1, 3}, slicex.Filter([]int{0, 1, 2, 3, 4}, p.book.NeedsHead))
	require.True(t, overpaid(t).after(writtenOff(t, 1)).book.NeedsHead(6))
	for seq, want := range map[int][]int{1: {1, 2, 3}, 2: {3}} {
		b := unreviewed(t).after(pending(supplement(t)), review(seq, true)).book
		require.Equal(t, want, slicex.Filter([]int{0, 1, 2, 3, 4}, func(m int) bool {
			return b.ListReviewers(m) != nil
		}))
	}
}

func TestWhichAdvanceNeedsAReview(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		kind            procedure.Kind
		channel         rules.Channel
		advance, agreed int64 // of a price of 100
		want            bool
	}{
		"none in a small purchase": {purchases.Small, rules.BelowLimit, 0, 0, false},
		"any in a small purchase":  {purchases.Small, rules.BelowLimit, 1, 0, true},
		"half":                     {"purchase", rules.Talks, 50, 0, false},
		"more than half":           {"purchase", rules.Talks, 51, 50, true},
		"as the case has it":       {"purchase", rules.Talks, 51, 51, false},
		"of a grant":               {"grant", rules.Grant, 51, 0, false},
	} {
		terms := Terms{
			Channel:    c.channel,
			Price:      100,
			Milestones: []Milestone{{Advance: true, Items: []Item{{Fen: c.advance}}}},
		}
		known := purchases.SignedContract{Parts: []purchases.ContractPart{{Advance: true, Fen: c.agreed}}}
		assert.Equal(t, c.want, terms.UnagreedAdvance(c.kind, known) != "", name)
	}
}

// belowLimit returns a contract of 280,000 yuan with a budget of 290,000.
func belowLimit(t *testing.T) *play {
	return registered(t, func(c *Terms) {
		c.Channel = rules.BelowLimit
		c.Price = 280_000_00
		c.Budget = 290_000_00
		c.Bonds = nil
		c.Funds, c.Milestones = []Fund{{2026, c.Budget, "预算"}}, c.Milestones[1:]
		c.Milestones[0].Items[0].Fen = c.Price
	})
}

func supplementOf(t *testing.T, fen int64) Entry {
	e := supplement(t)
	e.Supplement.Milestone.Items[0].Fen = fen
	return e
}

func TestASupplementThatReachesThePurchaseLimitIsIrregular(t *testing.T) {
	t.Parallel()
	b, l := belowLimit(t).book, limits(t)
	for fen, want := range map[int64]int64{1: 290_000_00, 19_999_99: 299_999_99} {
		terms, found, err := b.WithSupplement(*supplementOf(t, fen).Supplement, l, nil)
		require.NoError(t, err)
		require.Empty(t, found)
		total, err := terms.YearTotal(l, nil)
		require.NoError(t, err)
		require.Equal(t, want, total)
	}
	_, found, err := b.WithSupplement(*supplementOf(t, 20_000_00).Supplement, l, nil)
	require.NoError(t, err)
	require.Contains(t, DescribeIrregular(found), "达到采购限额 300,000.00 元")
	_, found, err = started(t).book.WithSupplement(*supplement(t).Supplement, l, nil)
	require.NoError(t, err)
	require.Empty(t, found, "it was bought above the limit")
}
