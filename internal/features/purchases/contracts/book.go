package contracts

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"

	"gongzhi/calendar"
	"gongzhi/rules"
)

// Book is the state of a contract, folded from its entries.
type Book struct {
	Terms
	Stages   []Stage           `json:"stages"`
	Entries  []Entry           `json:"entries"`
	Postings []Posting         `json:"postings"`
	Balances map[Account]int64 `json:"balances"`
	Void     bool              `json:"void,omitempty"`  // registered by mistake
	Freed    int64             `json:"freed,omitempty"` // budget that a termination has given back
	closing  *closing          // nil: the final sum is not fixed

	// Head is the hash of the last entry, which covers all earlier ones. Broken is the number of the first entry that
	// was altered in the database, or 0; it and the later entries are left out. The store sets both.
	Head   string `json:"head"`
	Broken int    `json:"broken,omitempty"`
}

// Stage is the progress of a milestone.
type Stage struct {
	Milestone
	Supplement string        `json:"supplement,omitempty"` // number of the contract that added it
	Items      []ItemState   `json:"items"`
	Accepted   int64         `json:"accepted"` // what is owed for accepted items, paid or not
	Paid       int64         `json:"paid"`
	PayBy      calendar.Date `json:"pay_by,omitzero"` // of what is not paid; zero: nothing is owed
	Served     int64         `json:"served"`
	// Asked, Satisfied and Heard are the recipients' feedback that the communities recorded. An acceptance starts
	// from them.
	Asked     int64   `json:"asked,omitempty"`
	Satisfied int64   `json:"satisfied,omitempty"`
	Heard     []Heard `json:"heard,omitempty"`
}

// Heard is one community's feedback on a service.
type Heard struct {
	Community string `json:"community"`
	Opinion   string `json:"opinion"`
}

// ItemState is an item with its last verdict, which is empty until it is assessed.
type ItemState struct {
	Item
	Verdict Verdict `json:"verdict,omitempty"`
	Why     string  `json:"why,omitempty"`
	Taken   int64   `json:"taken"` // what is owed for it
}

// Settled reports whether nothing is left to accept.
func (s Stage) Settled() bool {
	return !slices.ContainsFunc(s.Items, func(i ItemState) bool { return i.open() })
}

// stopped reports whether an item was given up unaccepted.
func (s Stage) stopped() bool {
	return slices.ContainsFunc(s.Items, func(i ItemState) bool { return i.Verdict == Stopped })
}

func (i ItemState) open() bool { return i.Verdict == "" || i.Verdict == Rework }

// Fold builds a book from its entries. It does not validate them again, because limits may have changed since they
// were accepted.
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

// Add validates an entry and returns the book with it. It is idempotent: for a known entry it returns b and added is
// false. A refusal leaves b unchanged.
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

// same reports whether two entries say the same, whoever writes them when.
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

// PaidIn returns the amount paid in a year.
func (b *Book) PaidIn(year int) (fen int64) {
	for i, e := range b.Entries {
		if e.Payment != nil && e.Payment.Day.Year == year && !b.Undone(i+1) {
			fen += e.Payment.Fen
		}
	}
	return fen
}

// FundsOf returns the budget of a year.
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

// Undone reports whether a payment was reversed.
func (b *Book) Undone(seq int) bool {
	return slices.ContainsFunc(b.Entries, func(e Entry) bool { return e.Undo != nil && e.Undo.Seq == seq })
}

// Undoable reports whether an entry is a payment or a return that can be reversed. Those before a settlement or a
// termination cannot, because it depends on them.
func (b *Book) Undoable(seq int) bool {
	return b.Entries[seq-1].movesMoney() && !b.Undone(seq) && (b.closing == nil || seq > b.closing.seq)
}

// Refund returns the refund of a deposit. Its day is zero while the deposit is held.
func (b *Book) Refund(kind BondKind) Refund {
	for _, e := range b.Entries {
		if e.Refund != nil && e.Refund.Kind == kind {
			return *e.Refund
		}
	}
	return Refund{Kind: kind}
}

// Returned returns the day on which a deposit was refunded, or zero while it is held.
func (b *Book) Returned(kind BondKind) calendar.Date { return b.Refund(kind).Day }

// Finished reports whether everything is accepted, paid and given back.
func (b *Book) Finished() bool {
	return b.Balances[Open] == 0 && b.Balances[Owed] == 0 && b.Balances[Held] == 0 && b.Back() == 0
}
