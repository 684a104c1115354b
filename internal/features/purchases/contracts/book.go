package contracts

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"

	"gongzhi/calendar"
	"gongzhi/rules"
)

// Book is a contract as its entries have left it.
type Book struct {
	Terms
	Stages   []Stage           `json:"stages"`
	Entries  []Entry           `json:"entries"`
	Postings []Posting         `json:"postings"`
	Balances map[Account]int64 `json:"balances"`
	Void     bool              `json:"void,omitempty"`  // registered by mistake
	Freed    int64             `json:"freed,omitempty"` // budget that a termination has given back
	closing  *closing          // nil: the final sum is not fixed

	// Head is the hash of the last entry, which covers all of them. Broken is the first entry that was changed behind the program's back; it and
	// what follows are left out; 0: none. The store knows both.
	Head   string `json:"head"`
	Broken int    `json:"broken,omitempty"`
}

// Stage is how far a milestone has come.
type Stage struct {
	Milestone
	Supplement string        `json:"supplement,omitempty"` // number of the contract that added it
	Items      []ItemState   `json:"items"`
	Accepted   int64         `json:"accepted"` // what is owed for accepted items, paid or not
	Paid       int64         `json:"paid"`
	PayBy      calendar.Date `json:"pay_by,omitzero"` // of what is not paid; zero: nothing is owed
	Served     int64         `json:"served"`
	// What the communities have written down of those who receive the service: an acceptance begins with it.
	Asked     int64   `json:"asked,omitempty"`
	Satisfied int64   `json:"satisfied,omitempty"`
	Heard     []Heard `json:"heard,omitempty"`
}

// Heard is what people in a community say of a service.
type Heard struct {
	Community string `json:"community"`
	Opinion   string `json:"opinion"`
}

// ItemState is an item with the last verdict on it; empty: nobody has judged it.
type ItemState struct {
	Item
	Verdict Verdict `json:"verdict,omitempty"`
	Why     string  `json:"why,omitempty"`
	Taken   int64   `json:"taken"` // what is owed for it
}

// Settled tells whether nothing is left to accept.
func (s Stage) Settled() bool {
	return !slices.ContainsFunc(s.Items, func(i ItemState) bool { return i.open() })
}

// stopped tells whether an item was given up unaccepted.
func (s Stage) stopped() bool {
	return slices.ContainsFunc(s.Items, func(i ItemState) bool { return i.Verdict == Stopped })
}

func (i ItemState) open() bool { return i.Verdict == "" || i.Verdict == Rework }

// Fold makes the book of some entries. What was admitted once is not judged anew: limits may have changed since.
func Fold(entries []Entry) (*Book, error) {
	b := &Book{}
	for i, e := range entries {
		if e.Seq != i+1 {
			return nil, fmt.Errorf("entry %d of a contract has the number %d", i+1, e.Seq)
		}
		b.apply(e)
	}
	return b, nil
}

// Add judges an entry and returns the book with it. The same entry again gives the book as it is, and added is false. A refusal leaves b as
// it was.
func (b *Book) Add(e Entry, l Limits, today calendar.Date) (next *Book, added bool, err error) {
	if i := slices.IndexFunc(b.Entries, func(o Entry) bool { return o.Key == e.Key }); i >= 0 {
		if !b.Entries[i].same(e) {
			return b, false, conflict(CodeMoved, "这个请求已用于另一项登记，请刷新页面后重试。")
		}
		return b, false, nil
	}
	if err := b.judge(e, l, today); err != nil {
		return b, false, err
	}
	e.Seq = len(b.Entries) + 1
	next, err = Fold(append(slices.Clone(b.Entries), e))
	return next, err == nil, err
}

// same tells whether two entries say the same, whoever writes them when.
func (e Entry) same(o Entry) bool {
	e.Seq, e.By, e.At = o.Seq, o.By, o.At
	one, err := json.Marshal(e)
	other, err2 := json.Marshal(o)
	return err == nil && err2 == nil && string(one) == string(other)
}

// apply writes an entry that was judged.
func (b *Book) apply(e Entry) {
	b.Entries = append(b.Entries, e)
	switch {
	case e.Agreed != nil:
		b.agree(e.Seq, *e.Agreed)
	case e.Work != nil:
		s := &b.Stages[e.Work.Milestone-1]
		s.Served, s.Asked, s.Satisfied = s.Served+e.Work.People, s.Asked+e.Work.Asked, s.Satisfied+e.Work.Satisfied
		if e.Work.Opinion != "" {
			s.Heard = append(s.Heard, Heard{e.Work.Community, e.Work.Opinion})
		}
	case e.Acceptance != nil:
		b.accept(e.Seq, *e.Acceptance)
	case e.Payment != nil:
		b.pay(e.Seq, *e.Payment, e.Payment.Fen)
	case e.Undo != nil && b.Entries[e.Undo.Seq-1].Return != nil:
		b.post(e.Seq, Granted, Paid, b.Entries[e.Undo.Seq-1].Return.Fen)
	case e.Undo != nil:
		p := b.Entries[e.Undo.Seq-1].Payment
		b.pay(e.Seq, *p, -p.Fen)
	case e.Void != nil:
		b.Void = true
		for _, p := range slices.Clone(b.Postings) {
			b.post(e.Seq, p.To, p.From, p.Fen)
		}
		for i := range b.Stages {
			b.Stages[i].Accepted, b.Stages[i].PayBy = 0, calendar.Date{}
		}
	case e.Supplement != nil:
		b.stage(e.Seq, e.Supplement.Milestone, e.Supplement.Number)
	case e.Change != nil:
		b.Stages[e.Change.Milestone-1].Due = e.Change.Due
	case e.Fund != nil:
		b.Funds = append(slices.Clone(b.Funds), *e.Fund)
		b.post(e.Seq, Granted, Funds, e.Fund.Fen)
	case e.Refund != nil:
		b.post(e.Seq, Held, Given, b.bond(e.Refund.Kind).Fen-e.Refund.Kept)
		b.post(e.Seq, Held, Forfeit, e.Refund.Kept)
	case e.Settlement != nil:
		b.settle(e.Seq, *e.Settlement)
	case e.Termination != nil:
		b.terminate(e.Seq, *e.Termination)
	case e.Return != nil:
		b.post(e.Seq, Paid, Granted, e.Return.Fen)
	}
}

func (b *Book) agree(seq int, t Terms) {
	b.Terms, b.Balances = t, map[Account]int64{}
	for account := range maps.Keys(accountTitles) {
		b.Balances[account] = 0
	}
	for _, f := range t.Funds {
		b.post(seq, Granted, Funds, f.Fen)
	}
	for _, bond := range t.Bonds {
		b.post(seq, Given, Held, bond.Fen)
	}
	for _, m := range t.Milestones {
		b.stage(seq, m, "")
	}
}

func (b *Book) stage(seq int, m Milestone, supplement string) {
	s := Stage{Milestone: m, Supplement: supplement}
	for _, item := range m.Items {
		s.Items = append(s.Items, ItemState{Item: item})
	}
	b.post(seq, Claim, Open, m.Sum())
	if m.Advance {
		for i := range s.Items {
			s.Items[i].Verdict, s.Items[i].Taken = Passed, s.Items[i].Fen
		}
		s.Accepted, s.PayBy = m.Sum(), m.Due
		b.post(seq, Open, Owed, s.Accepted)
	}
	b.Stages = append(b.Stages, s)
}

func (b *Book) accept(seq int, a Acceptance) {
	s := &b.Stages[a.Milestone-1]
	for _, j := range a.Items {
		item := &s.Items[j.Item-1]
		item.Verdict, item.Why = j.Verdict, j.Why
		switch j.Verdict {
		case Passed:
			item.Taken = item.Fen
		case Reduced:
			item.Taken = j.Fen
		default:
			continue
		}
		s.Accepted += item.Taken
		b.post(seq, Open, Owed, item.Taken)
		b.post(seq, Open, Claim, item.Fen-item.Taken)
	}
	s.PayBy = b.payBy(a.Milestone, s.Paid)
}

func (b *Book) pay(seq int, p Payment, fen int64) {
	s := &b.Stages[p.Milestone-1]
	s.Paid += fen
	b.post(seq, Owed, Claim, fen)
	b.post(seq, Funds, Paid, fen)
	s.PayBy = b.payBy(p.Milestone, s.Paid)
}

// payBy is the day by which the next fen of a milestone must be paid: that of the first acceptance whose money is not all paid.
func (b *Book) payBy(milestone int, paid int64) calendar.Date {
	switch s := b.Stages[milestone-1]; {
	case paid >= s.Accepted:
		return calendar.Date{}
	case b.closing != nil && (s.Advance || b.Channel == rules.Grant):
		return b.closing.payBy
	case s.Advance:
		return s.Due
	}
	for _, e := range b.Entries {
		if e.Acceptance == nil || e.Acceptance.Milestone != milestone {
			continue
		}
		if paid -= b.value(*e.Acceptance); paid < 0 {
			return e.Acceptance.PayBy
		}
	}
	return calendar.Date{}
}

func (b *Book) bond(kind BondKind) Bond {
	for _, bond := range b.Bonds {
		if bond.Kind == kind {
			return bond
		}
	}
	return Bond{}
}

// PaidIn is what was paid in a year.
func (b *Book) PaidIn(year int) (fen int64) {
	for i, e := range b.Entries {
		if e.Payment != nil && e.Payment.Day.Year == year && !b.Undone(i+1) {
			fen += e.Payment.Fen
		}
	}
	return fen
}

// FundsOf is the budget of a year.
func (b *Book) FundsOf(year int) (fen int64) {
	for _, f := range b.Funds {
		if f.Year == year {
			fen += f.Fen
		}
	}
	return fen
}

// Drawn is what was paid out of a year's budget: in that year, and in the next one beyond the next one's own budget (结转, 预算法第四十二条).
func (b *Book) Drawn(year int) int64 {
	return min(b.PaidIn(year), b.FundsOf(year)) + max(b.PaidIn(year+1)-b.FundsOf(year+1), 0)
}

// available is what can still be paid in a year: the rest of its own budget, and then that of the year before.
func (b *Book) available(year int) int64 {
	own := b.FundsOf(year) - b.Drawn(year)
	if b.PaidIn(year+1) > b.FundsOf(year+1) { // the next year has drawn on this one, so this one never went beyond its own
		return own
	}
	return own + b.FundsOf(year-1) - b.Drawn(year-1)
}

// Undone tells whether a payment was taken back.
func (b *Book) Undone(seq int) bool {
	return slices.ContainsFunc(b.Entries, func(e Entry) bool { return e.Undo != nil && e.Undo.Seq == seq })
}

// Undoable tells whether an entry is a payment or a return that can be taken back. A settlement or a termination counts on those before it.
func (b *Book) Undoable(seq int) bool {
	return b.Entries[seq-1].movesMoney() && !b.Undone(seq) && (b.closing == nil || seq > b.closing.seq)
}

// Refund is how a deposit was given back; its day is zero while it is held.
func (b *Book) Refund(kind BondKind) Refund {
	for _, e := range b.Entries {
		if e.Refund != nil && e.Refund.Kind == kind {
			return *e.Refund
		}
	}
	return Refund{Kind: kind}
}

// Returned is the day on which a deposit was given back; zero: it is still held.
func (b *Book) Returned(kind BondKind) calendar.Date { return b.Refund(kind).Day }

// Finished tells whether everything is accepted, paid and given back.
func (b *Book) Finished() bool {
	return b.Balances[Open] == 0 && b.Balances[Owed] == 0 && b.Balances[Held] == 0 && b.Back() == 0
}
