package contracts

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestATrueDayThatBreaksARuleIsStoredAndListed(t *testing.T) {
	t.Parallel()
	p := started(t)
	owed := p.after(passed(t, 2)) // on 3 June
	pays := func(d string, milestone int) Entry { return on(day(t, d), paid(t, milestone, 100_00, "P9")) }
	adds := func(signed, due string) Entry {
		e := supplement(t)
		e.Supplement.Signed, e.Supplement.Milestone.Due = day(t, signed), day(t, due)
		return e
	}
	prepaid := registered(t, func(c *Terms) { c.Milestones[0].Advance = true })
	overpaid := prepaid.after(paid(t, 1, 100_00, "P1"), terminatedOn(t, "2027-07-01"))
	earlyReturn := returned(t, 100_00, "T1")
	earlyReturn.Return.Day = day(t, "2027-06-30")

	for name, c := range map[string]struct {
		in    *play
		entry Entry
		says  string // empty: it is regular
	}{
		"paid on the day of acceptance": {owed, pays("2027-06-03", 2), ""},
		"paid before it":                {owed, pays("2027-06-02", 2), "支付早于验收"},
		"paid before the signing":       {prepaid, pays("2026-11-19", 1), "早于合同签订日期"},
		"paid before the settlement":    {granted(t).after(settledAt(t, 200_00)), pays("2027-06-19", 2), "早于结算日期"},
		"returned before the end":       {overpaid, earlyReturn, "早于合同解除日期"},
		"accepted before the term":      {p, on(day(t, "2026-11-30"), firstHalf(t)), "服务开始日期"},
		"a supplement in time":          {p, adds("2027-08-01", "2027-08-01"), ""},
		"a supplement after its work":   {p, adds("2027-08-01", "2027-07-31"), "先服务、后补合同"},
		"a supplement after the end":    {p, adds("2027-12-01", "2027-11-30"), "到期"},
		"accepted before its supplement": {
			p.after(adds("2027-08-01", "2027-08-01")), on(day(t, "2027-07-31"), passed(t, 3)), "补充合同签订日期",
		},
		"settled before an acceptance": {
			granted(t).after(on(day(t, "2027-06-21"), passed(t, 2))), settledAt(t, 0), "笔验收的日期",
		},
	} {
		after := c.in.after(c.entry)
		listed := after.book.WarnedPayment("c1", after.last())
		if c.says == "" {
			assert.Empty(t, DescribeIrregular(after.last().Warnings), name)
			continue
		}
		require.NotNil(t, listed, name)
		assert.Contains(t, DescribeIrregular(after.last().Warnings), c.says, name)
		assert.Contains(t, listed.Reason, c.says, name)
	}

	owed.refused(CodeAbove, on(day(t, "2027-06-02"), paid(t, 2, 456_000_01, "P1")))
	owed.after(pays("2027-06-02", 2)).refused(CodeAbove, undo(2))
}

func TestServiceCountsFromItsTrueStart(t *testing.T) {
	t.Parallel()
	p := registered(t, func(c *Terms) {
		c.Signed = day(t, "2027-06-10")
		c.Bonds = nil
	})
	require.NotEmpty(t, p.book.FindEarlyStart())
	require.Empty(t, started(t).book.FindEarlyStart())

	attempts{
		"a record before the signing":      {p, served(t, 1), ""},
		"an acceptance before the signing": {p, firstHalf(t), ""},
		"a record after the acceptance":    {p.after(firstHalf(t)), served(t, 1), doubt + "已验收完毕"},
		"a record after the termination":   {p.after(terminatedOn(t, "2027-07-01")), served(t, 1), doubt + "不再履行"},
		"a record for an advance":          {granted(t), served(t, 1), "预付款"},
	}.check(t)
}

func TestATimelyEntryThatIsEnteredAfterwardsIsNotLate(t *testing.T) {
	t.Parallel()
	due, payBy := day(t, "2027-05-31"), day(t, "2027-07-05")
	late := payBy.AddDays(1)
	afterwards := func(e Entry) Entry { return enteredOn(late, e) }
	owed := started(t).after(enteredOn(payBy, passed(t, 2)))
	timely := func() Entry { return afterwards(on(payBy, paid(t, 2, 1, "P1"))) }

	for name, p := range map[string]*play{
		"a payment":                             owed.after(timely()),
		"an acceptance":                         started(t).after(afterwards(on(due, firstHalf(t)))),
		"a payment that was never shown as due": started(t).after(enteredOn(late, passed(t, 2)), timely()),
		"an acceptance that was never shown as due": unregistered(t).after(
			enteredOn(late, Entry{Agreed: new(care(t))}), afterwards(on(due, firstHalf(t)))),
	} {
		summary := p.book.Summary("c1")
		assert.True(t, summary.Backfilled, name)
		assert.False(t, summary.WasLate || summary.Review, name)
		assert.Contains(t, p.book.WarnedPayment("c1", p.last()).Reason, "事后补录", name)
		assert.False(t, p.book.FindDayAtOnce(p.last().Acceptance != nil).IsZero(), name)
	}

	paidLate := owed.after(afterwards(on(late, paid(t, 2, 1, "P1"))))
	assert.True(t, paidLate.book.Summary("c1").WasLate)
	assert.False(t, paidLate.last().Backfilled)

	redated := paidLate.after(enteredOn(late.AddDays(1), undo(3)), timely())
	summary := redated.book.Summary("c1")
	assert.True(t, summary.WasLate && summary.Review && !summary.Backfilled, "a delay on record needs the head")
	assert.Zero(t, redated.book.FindDayAtOnce(false))
	assert.Zero(t, owed.storedAsGiven(paid(t, 2, 1, "P1")).book.FindDayAtOnce(false), "it was stored without the mark")
}
