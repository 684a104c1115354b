package contracts

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// obligation returns the first obligation of a kind, or zero.
func (p *play) obligation(kind ObligationKind) Obligation {
	return slicex.First(p.book.Obligations(), func(o Obligation) bool { return o.Kind == kind })
}

// withBudget returns the contract of care with only this budget, which is for 2027.
func withBudget(t *testing.T, fen int64) *play {
	return registered(t, func(c *Terms) { c.Funds = []Fund{{2027, fen, "预算"}} })
}

func TestAPaymentNamesItsCauseAndTheReviewThatItAwaits(t *testing.T) {
	t.Parallel()
	p, short := withBudget(t, 456_000_00).after(passed(t, 2)), withBudget(t, 455_999_99).after(passed(t, 2))
	for name, c := range map[string]struct {
		in            *play
		of            string
		cause, review int
	}{
		"an advance":                {granted(t), "1", 1, 0},
		"paid in part":              {p.after(paid(t, 2, 1, "P1")), "2", 2, 0},
		"a reversed payment":        {p.after(paid(t, 2, 1, "P1"), undo(3)), "2", 4, 0},
		"a reversed service record": {started(t).after(served(t, 2), passed(t, 2), undo(2)), "2", 3, 0},
		"two acceptances":           {started(t).after(firstHalf(t), passed(t, 2)), "1", 2, 0},
		"an unreviewed contract":    {unreviewed(t).after(passed(t, 2)), "2", 2, 1},
		"a reviewed contract":       {unreviewed(t).after(passed(t, 2), review(1, true)), "2", 2, 0},
		"an unreviewed supplement":  {started(t).after(pending(supplement(t)), passed(t, 3)), "3", 3, 2},
		"another milestone's":       {p.after(pending(supplement(t))), "2", 2, 0},
		"budget that is not needed": {p.after(paid(t, 2, 1, "P1"), funded(2027, 1)), "2", 2, 0},
		"budget that is needed":     {short.after(funded(2027, 1)), "2", 2, 3},
		"rejected budget":           {short.after(funded(2027, 1), review(3, false)), "2", 2, 0},
		"next year's budget":        {short.after(funded(2028, 1)), "2", 2, 0},
		"that year has come":        {short.after(enteredOn(day(t, "2028-01-01"), funded(2028, 1))), "2", 2, 3},
	} {
		o := c.in.obligation(ToPay)
		assert.Equal(t, c.of, o.Of, name)
		assert.Equal(t, c.cause, o.Cause.Seq, name)
		assert.Equal(t, c.review, o.Review, name)
	}

	require.Equal(t, 3, started(t).after(firstHalf(t), undo(2)).obligation(ToAccept).Cause.Seq)
}

func TestAPaymentIsPossibleFromTheReviewThatItNeeded(t *testing.T) {
	t.Parallel()
	first, later := day(t, "2027-06-03"), day(t, "2027-06-10")
	accept := func(milestone int) Entry { return enteredOn(first, passed(t, milestone)) }
	approve := func(seq int) Entry { return enteredOn(later, review(seq, true)) }
	short, more := withBudget(t, 455_999_99).after(accept(2)), pending(supplement(t))
	for name, c := range map[string]struct {
		in   *play
		want calendar.Date
	}{
		"not yet reviewed":          {unreviewed(t).after(accept(2)), first},
		"reviewed before":           {unreviewed(t).after(review(1, true), accept(2)), first},
		"reviewed afterwards":       {unreviewed(t).after(accept(2), approve(1)), later},
		"its supplement":            {started(t).after(more, accept(3), approve(2)), later},
		"its supplement's contract": {unreviewed(t).after(supplement(t), accept(3), approve(1)), later},
		"another supplement":        {started(t).after(more, accept(2), approve(2)), first},
		"needed budget":             {short.after(funded(2027, 1), approve(3)), later},
		"rejected budget":           {short.after(funded(2027, 1), enteredOn(later, review(3, false))), first},
		"spare budget":              {withBudget(t, 456_000_00).after(accept(2), funded(2026, 1), approve(3)), first},
	} {
		assert.Equal(t, c.want.Start(), c.in.book.PayableSince(c.in.obligation(ToPay)), name)
	}
}

func TestALateInstalmentOfAGrantBearsNoInterest(t *testing.T) {
	t.Parallel()
	due := granted(t).book.Dues(day(t, "2027-06-01"), limits(t))[0]
	require.Equal(t, Due{Day: "2027-05-31", What: "支付“上半年” 456,000.00 元", Late: true}, due)
}

func TestASummaryHasTheFirstDayOfEachKind(t *testing.T) {
	t.Parallel()
	thisPlay := started(t)
	project := registered(t, func(c *Terms) {
		c.Channel = rules.Grant
		c.Case = caseNumber
		c.Bonds = nil
	})
	for name, test := range map[string]struct {
		in              *play
		pay, work, bond string
	}{
		"registered": {in: thisPlay, pay: "", work: "2027-05-31", bond: "2026-11-27"},
		"half done": {
			in:   thisPlay.after(firstHalf(t), refunded(t, BidBond)),
			pay:  "2027-07-05",
			work: "2027-11-30",
			bond: "2027-12-31",
		},
		"the second half first": {
			in:   thisPlay.after(passed(t, 2), on(thisPlay.today, firstHalf(t))),
			pay:  "2027-07-05",
			work: "",
			bond: "2026-11-27",
		},
		"void": {in: thisPlay.after(voided()), pay: "", work: "", bond: ""},
		"a rejected supplement": {
			in:   thisPlay.after(pending(prepaidSupplement(t)), review(2, false)),
			pay:  "",
			work: "2027-05-31",
			bond: "2026-11-27",
		},
		"a rejected contract": {
			in:   unreviewed(t).after(prepaidSupplement(t), review(1, false)),
			pay:  "",
			work: "2027-05-31",
			bond: "2026-11-27",
		},
		"an advance after the end": {
			in:   quarterly(t, 0).after(passed(t, 2), paid(t, 2, 200_000_00, "P1"), terminated(t, 100_000_00)),
			pay:  "2027-07-12",
			work: "",
			bond: "",
		},
		"accepted work after the end": {
			in:   thisPlay.after(firstHalf(t), termination(t)),
			pay:  "2027-07-05",
			work: "",
			bond: "2026-11-27",
		},
		"accepted after rework": {
			in:   thisPlay.after(sentBack(t, 2), on(thisPlay.today, passed(t, 2))),
			pay:  "2027-12-31",
			work: "2027-05-31",
			bond: "2026-11-27",
		},
		"a supplement in advance": {
			in:   thisPlay.after(prepaidSupplement(t)),
			pay:  "2027-11-30",
			work: "2027-05-31",
			bond: "2026-11-27",
		},
		"a project's midterm": {
			in:   project.after(firstHalf(t)),
			pay:  "2027-07-05",
			work: "2027-11-30",
			bond: "",
		},
		"its end": {in: project.after(passed(t, 2)), pay: "", work: "2027-05-31", bond: ""},
		"its settlement": {
			in:   project.after(firstHalf(t), settledAt(t, 1)),
			pay:  "2027-07-20",
			work: "",
			bond: "",
		},
		"settled at nothing": {in: project.after(settledAt(t, 0)), pay: "", work: "", bond: ""},
		"a grant without a case": {
			in:   granted(t).after(paid(t, 1, 456_000_00, "P1"), passed(t, 2)),
			pay:  "2027-07-05",
			work: "",
			bond: "",
		},
	} {
		s := test.in.book.Summary("")
		assert.Equal(t, []string{test.pay, test.work, test.bond}, []string{
			s.PayBy.String(),
			s.WorkBy.String(),
			s.BondBy.String(),
		}, name)
	}

	require.Equal(t, int64(1_003_199_99), thisPlay.after(supplement(t), cutBy(t, Cut{1, 1, 1})).book.Summary("").Price)
}

func TestAVoidOrAnnulledContractIsNotInForce(t *testing.T) {
	t.Parallel()
	p := registered(t, func(c *Terms) { c.Case = caseNumber })
	require.True(t, p.after(termination(t)).book.Summary("").IsInForceFor(caseNumber))
	for _, other := range []*play{started(t), p.after(voided()), p.after(annulled(t))} {
		require.False(t, other.book.Summary("").IsInForceFor(caseNumber))
	}
}
