package contracts

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"gongzhi/calendar"
	"gongzhi/internal/purchases"
)

func TestWhichDeadlinesAHoldMoves(t *testing.T) {
	t.Parallel()
	hold := func(from, until string) purchases.Holds {
		return purchases.Holds{{From: day(t, from), Until: day(t, until)}}
	}
	tenDays := hold("2027-06-05", "2027-06-15")
	pay := func(d, voucher string) Entry {
		return enteredOn(day(t, d), on(day(t, d), paid(t, 1, 456_000_00, voucher)))
	}
	under := func(holds purchases.Holds, e Entry) Entry {
		e.Holds = Holds{All: holds, Calendar: calendar.Official(), Today: day(t, "2027-12-01")}
		return e
	}

	owed := started(t).after(firstHalf(t)) // accepted on 3 June, to be paid by 5 July
	reversed := owed.after(pay("2027-07-20", "P1"), enteredOn(day(t, "2027-07-21"), undo(3)))
	redated := reversed.after(under(tenDays, enteredOn(day(t, "2027-07-21"), pay("2027-07-12", "P2"))))

	for name, c := range map[string]struct {
		in     *play
		holds  purchases.Holds
		payBy  string
		missed string
	}{
		"inside the period":     {in: owed, holds: tenDays, payBy: "2027-07-15"},
		"before the acceptance": {in: owed, holds: hold("2027-05-20", "2027-06-03"), payBy: "2027-07-05"},
		"after the last day":    {in: owed, holds: hold("2027-07-06", "2027-07-16"), payBy: "2027-07-05"},
		"onto a Saturday":       {in: owed, holds: hold("2027-06-05", "2027-06-10"), payBy: "2027-07-12"},
		"while it lasts":        {in: owed, holds: purchases.Holds{{From: day(t, "2027-07-01")}}, payBy: "2027-12-06"},
		"dismissed after an entry": {
			in:    owed.after(under(tenDays, served(t, 2))),
			payBy: "2027-07-05",
		},
		"entered after the payment": {in: owed.after(pay("2027-07-12", "P1")), holds: tenDays},
		"too short for the payment": {in: owed.after(pay("2027-07-20", "P1")), holds: tenDays, missed: "7月15日"},
		"a payment entered again":   {in: redated.after(under(tenDays, review(5, true))), holds: tenDays},
		"before a return": {
			in:    paidInFull(t).after(bounced(t, 3), review(4, true)),
			holds: tenDays,
			payBy: "2027-12-25",
		},
		"after a return": {
			in:    paidInFull(t).after(bounced(t, 3), review(4, true)),
			holds: hold("2027-11-26", "2027-11-29"),
			payBy: "2027-12-28",
		},
	} {
		t.Run(name, func(t *testing.T) {
			book := c.in.book.UnderHolds(under(c.holds, Entry{}).Holds)
			assert.Equal(t, c.payBy, book.Stages[0].PayBy.String())
			assert.Equal(t, c.missed != "", book.Summary("c1").WasLate)
			assert.Contains(t, strings.Join(book.DescribeMissed(), ""), c.missed)
		})
	}

	entered := enteredOn(day(t, "2027-07-12"), pay("2027-07-02", "P1"))
	assert.True(t, owed.after(entered).last().Backfilled)
	assert.False(t, owed.after(under(tenDays, entered)).last().Backfilled, "the period had not ended")
}
