package contracts

import (
	"context"
	"testing"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

// registered returns the contract of care with changed terms, on the day after its end.
func registered(t *testing.T, change func(*Terms)) *play {
	t.Helper()
	terms := care(t)
	change(&terms)
	return unregistered(t).after(Entry{Agreed: &terms})
}

func unregistered(t *testing.T) *play { return &play{t, &Book{}, day(t, "2027-12-01")} }

// unreviewed returns the contract of care while it awaits its review.
func unreviewed(t *testing.T) *play {
	return unregistered(t).after(pending(Entry{Agreed: new(care(t))}))
}

// granted returns a grant of two instalments of 456,000 yuan. The first is an advance.
func granted(t *testing.T) *play {
	return registered(t, func(c *Terms) {
		c.Channel = rules.Grant
		c.Bonds = nil
		c.Milestones[0].Advance = true
	})
}

// after returns a copy of p with further entries.
func (p *play) after(entries ...Entry) *play {
	p.t.Helper()
	next := *p
	for _, e := range entries {
		next.does(e)
	}
	return &next
}

func (p *play) last() Entry { return p.book.Entries[len(p.book.Entries)-1] }

// attempts is a table of entries, each with its book and its outcome: see requireOutcome.
type attempts map[string]struct {
	in    *play
	entry Entry
	says  string
}

func (all attempts) check(t *testing.T) {
	for name, c := range all {
		t.Run(name, func(t *testing.T) {
			p := &play{t, c.in.book, c.in.today}
			var doubts procedure.Findings
			err := p.try(c.entry)
			if err == nil {
				doubts = p.last().Warnings
			}
			requireOutcome(t, c.says, doubts, err)
		})
	}
}

func pending(e Entry) Entry {
	e.Pending = true
	return e
}

func enteredOn(d calendar.Date, e Entry) Entry {
	e.At = d.Start()
	return e
}

func enteredBy(author procedure.Actor, e Entry) Entry {
	e.By = author
	return e
}

// passed accepts a milestone that has one item.
func passed(t *testing.T, milestone int) Entry {
	return accepted(t, milestone, Judged{Item: 1, Verdict: Passed})
}

func sentBack(t *testing.T, milestone int) Entry {
	return accepted(t, milestone, Judged{Item: 1, Verdict: Rework, Why: "少做"})
}

// firstHalf accepts both items of the first milestone of care.
func firstHalf(t *testing.T) Entry {
	return accepted(t, 1, Judged{Item: 1, Verdict: Passed}, Judged{Item: 2, Verdict: Passed})
}

func served(t *testing.T, milestone int) Entry {
	return Entry{Work: &Work{Milestone: milestone, Community: "0101", Day: day(t, "2027-06-01"), People: 5, Text: "照护"}}
}

func moved(t *testing.T, milestone int, due string) Entry {
	return Entry{Change: &Change{Milestone: milestone, Due: day(t, due), Why: "场地装修"}}
}

func cutBy(t *testing.T, cuts ...Cut) Entry {
	return Entry{Reduction: &Reduction{Signed: day(t, "2027-06-01"), Why: "少做一栋楼", Cuts: cuts}}
}

func funded(year int, fen int64) Entry {
	return Entry{Fund: &Fund{Year: year, Fen: fen, Basis: "财预9号"}}
}

func refunded(t *testing.T, kind BondKind) Entry {
	return Entry{Refund: &Refund{Kind: kind, Day: day(t, "2027-12-01")}}
}

func settledAt(t *testing.T, spent int64) Entry {
	return Entry{
		Settlement: &Settlement{Spent: spent, Day: day(t, "2027-06-20"), Text: "已核对", PayBy: day(t, "2027-07-20")},
	}
}

func returned(t *testing.T, fen int64, voucher string) Entry {
	return Entry{Return: &Return{Fen: fen, Day: day(t, "2027-12-01"), Voucher: voucher}}
}

func writtenOff(t *testing.T, fen int64) Entry {
	return Entry{WriteOff: &WriteOff{Fen: fen, Day: day(t, "2027-12-01"), Why: "单位注销"}}
}

func voided() Entry { return Entry{Void: &Void{Why: "重复登记"}} }

func prepaidSupplement(t *testing.T) Entry {
	e := supplement(t)
	e.Supplement.Milestone.Advance = true
	return e
}

func terminatedOn(t *testing.T, d string) Entry {
	e := termination(t)
	e.Termination.Day = day(t, d)
	return e
}

func annulled(t *testing.T) Entry {
	e := termination(t)
	e.Termination.Ground = Annulled
	return e
}

// shelf is a Reader of one book, whose id is "c1".
type shelf struct {
	book             *Book
	listErr, readErr error
}

func (s shelf) Contracts(context.Context) ([]Summary, error) {
	return []Summary{s.book.Summary("c1")}, s.listErr
}

func (s shelf) Contract(context.Context, string) (*Book, error) { return s.book, s.readErr }

const (
	caseNumber = "XW-CG-2026-001"
	otherCode  = "91350100M000100Y43"
)
