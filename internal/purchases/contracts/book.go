package contracts

import (
	"encoding/json"
	"fmt"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// Book is the state of a contract, computed by applying its entries in order. Entries record events such as the
// agreed terms, an acceptance of work or a payment, and are only ever appended. Amounts are in fen (0.01 yuan).
type Book struct {
	Terms
	Stages   []Stage           `json:"stages"`
	Entries  []Entry           `json:"entries"`
	Postings []Posting         `json:"postings"`
	Balances map[Account]int64 `json:"balances"`
	Void     bool              `json:"void,omitempty"`  // registered by mistake
	Freed    int64             `json:"freed,omitempty"` // budget that a termination has given back
	closing  *closing          // nil: the final sum is not fixed
	undone   map[int]bool      // the reversed entries
	lateness

	// Head is the hash of the last entry, which covers all earlier ones. Broken is the number of the first entry that
	// was altered in the database, or 0; it and the later entries are left out. The store sets both.
	Head   string `json:"head"`
	Broken int    `json:"broken,omitempty"`
}

// Stage is the progress of a milestone, a part of the work that is accepted and paid separately.
type Stage struct {
	Milestone
	Supplement string      `json:"supplement,omitempty"` // number of the contract that added it
	Items      []ItemState `json:"items"`
	// what is owed for accepted items once the advance is set off, paid or not
	Accepted int64         `json:"accepted"`
	Paid     int64         `json:"paid"`
	PayBy    calendar.Date `json:"pay_by,omitzero"` // deadline of the unpaid amount; zero if nothing is owed
	Served   int64         `json:"served"`
	// Asked, Satisfied and Heard are the recipients' feedback that the communities recorded. An acceptance
	// starts from them.
	Asked     int64   `json:"asked,omitempty"`
	Satisfied int64   `json:"satisfied,omitempty"`
	Heard     []Heard `json:"heard,omitempty"`
	// Reversed marks the milestone of a reversed supplement. It keeps its place, and counts for nothing.
	Reversed bool `json:"reversed,omitempty"`
	// Refused marks a milestone that cannot be paid, because the reviewer has refused an entry on which it rests.
	Refused bool `json:"refused,omitempty"`

	seq       int           // the entry that added the milestone
	laterDay  calendar.Date // the day of payment that the entries give, if PayBy is an earlier one that is kept
	agreedDue calendar.Date // the due day before any change
	agreed    []ItemState   // the items before any reduction or verdict
}

// Heard is one community's feedback on a service.
type Heard struct {
	Community string `json:"community"`
	Opinion   string `json:"opinion"`
}

// ItemState is an item with its last verdict, which is empty until it is assessed. Its Fen is what the schedule pays
// for it after the acceptance, less any agreed reduction; SetOff is the rest of its price.
type ItemState struct {
	Item
	SetOff  int64   `json:"set_off,omitempty" doc:"the share of the advance in its price"`
	Verdict Verdict `json:"verdict,omitempty"`
	Why     string  `json:"why,omitempty"`
	Worth   int64   `json:"worth,omitempty" doc:"the item's accepted value in fen, with the share of the advance"`
	Taken   int64   `json:"taken"` // what is owed for it beyond that share

	isNet bool // its last acceptance states amounts without the advance: see Entry.Gross
}

// Sum returns what the schedule pays for the milestone, less the agreed reductions.
func (s Stage) Sum() int64 {
	return slicex.Sum(s.Items, func(item ItemState) int64 { return item.Fen })
}

// Settled reports whether no item of the milestone awaits acceptance. It says nothing about payment.
func (s Stage) Settled() bool {
	return !slices.ContainsFunc(s.Items, ItemState.awaitsAcceptance)
}

func (s Stage) hasStoppedItem() bool {
	return slices.ContainsFunc(s.Items, func(i ItemState) bool { return i.Verdict == Stopped })
}

func (i ItemState) awaitsAcceptance() bool { return i.Verdict == "" || i.Verdict == Rework }

// Fold builds a book from its entries. It does not validate them again, because limits may have changed since
// they were accepted.
func Fold(entries []Entry) (*Book, error) {
	for i, e := range entries {
		if e.Seq != i+1 {
			return nil, fmt.Errorf("entry %d of a contract has the number %d", i+1, e.Seq)
		}
	}
	return fold(entries, Holds{}), nil
}

func fold(entries []Entry, holds Holds) *Book {
	b := &Book{
		undone: map[int]bool{},
		lateness: lateness{
			setBy:       map[milestoneDay]Entry{},
			postponedBy: map[int]postponement{},
			payAgainBy:  map[int]calendar.Date{},
			acceptBy:    map[calendar.Date]calendar.Date{},
			holds:       holds,
		},
	}

	for _, e := range entries {
		b.applyWithLateness(e)
	}

	b.applyKeptDays()
	b.applyHolds()
	bar, isBarred := b.findPaymentBar()
	for i, s := range b.Stages {
		hasRefusedGround := b.isRefused(s.seq) || slices.ContainsFunc(b.listGrounds(i+1), b.isRefusedGround)
		b.Stages[i].Refused = hasRefusedGround || (isBarred && b.isRefused(bar.Seq))
	}
	return b
}

// Add validates e and returns a new book that ends with it; b is never changed. It numbers e, adds its warnings, and
// marks the kinds of entry that always need a review. If e.Key is known, it returns b with added false, or refuses e
// if its content differs. The new book is under no holds.
func (b *Book) Add(e Entry, l Limits, today calendar.Date) (next *Book, added bool, err error) {
	if i := slices.IndexFunc(b.Entries, func(o Entry) bool { return o.Key == e.Key }); i >= 0 {
		if !e.repeats(b.Entries[i]) {
			return b, false, conflictf(CodeMoved, "该请求已用于另一项登记，请刷新页面后重试。")
		}
		return b, false, nil
	}

	b = b.UnderHolds(e.Holds)
	e.setMarks()
	if e.Termination != nil {
		e.Termination = b.withEarned(*e.Termination)
	}

	ch := checker{Book: b, limits: l, today: today}
	if err := ch.checkEntry(e); err != nil {
		return b, false, err
	}
	if b.isOrReversesAlreadyPaid(e) {
		b.markAlreadyPaid(&e)
	}
	e.Warnings = slices.Concat(e.Warnings, ch.findIrregularities(e))
	if e.Work != nil {
		e.Warnings = slices.Concat(e.Warnings, ch.serviceRecordDoubts(*e.Work))
	}
	if e.Acceptance != nil {
		ofDay := ch.earlierAcceptanceDoubts(e)
		e.Warnings = slices.Concat(e.Warnings, ch.acceptanceDoubts(*e.Acceptance), ch.overrulingDoubts(e), ofDay)
		b.markDatedBack(&e, len(ofDay) > 0)
	}
	if e.Payment != nil {
		ofDay := ch.earlierDayDoubts(e)
		e.Warnings = slices.Concat(e.Warnings, b.PayeeDoubts(*e.Payment), ofDay)
		b.markDatedBack(&e, len(ofDay) > 0)
	}
	if e.BankReturn != nil {
		b.markBankReturn(&e)
	}
	if e.Undo != nil {
		e.Warnings = slices.Concat(e.Warnings, ch.reversalDoubts(e))
	}
	if e.Refund != nil {
		e.Warnings = slices.Concat(e.Warnings, ch.earlyRefundDoubts(*e.Refund))
	}
	if e.WriteOff != nil {
		e.Warnings = slices.Concat(e.Warnings, ch.writeOffDoubts())
	}

	e.Seq, e.Pending = len(b.Entries)+1, e.Pending || e.Fund != nil || e.WriteOff != nil
	next, err = Fold(append(slices.Clone(b.Entries), e))
	if err != nil {
		return nil, false, err
	}

	next.Entries[e.Seq-1].Warnings = slices.Concat(e.Warnings, ch.debtDoubts(e, next))
	return next, true, nil
}

// setMarks sets the marks that tell a new entry from those which earlier releases stored with another meaning.
func (e *Entry) setMarks() {
	e.Gross = e.Acceptance != nil
	e.AtOnce = e.Payment != nil || (e.Acceptance != nil && !e.FromCase)
}

// repeats reports whether e equals the stored entry o apart from its author, its time and the fields that the server
// computes.
func (e Entry) repeats(o Entry) bool {
	e.Seq = o.Seq
	e.By = o.By
	e.At = o.At
	e.Pending = o.Pending
	e.Demands = o.Demands
	e.DatedBack = o.DatedBack
	e.AtOnce = o.AtOnce
	e.Backfilled = o.Backfilled
	e.DoubtedInCase = o.DoubtedInCase
	e.Restates = o.Restates
	e.Reopens = o.Reopens
	e.Warnings = o.Warnings
	e.Gross = o.Gross
	e.Said = o.Said
	e.Kept = o.Kept
	e.DaysOff = o.DaysOff
	e.AcceptBy = o.AcceptBy
	if e.Termination != nil && o.Termination != nil && e.Termination.Earned == nil {
		ended := *e.Termination
		ended.Earned = o.Termination.Earned
		e.Termination = &ended
	}

	one, err := json.Marshal(e)
	other, err2 := json.Marshal(o)
	return err == nil && err2 == nil && string(one) == string(other)
}

// apply adds a validated entry to the book's state.
func (b *Book) apply(e Entry) {
	b.Entries = append(b.Entries, e)
	switch returned := b.findConfirmedReturn(e); {
	case e.Agreed != nil:
		b.applyTerms(e.Seq, *e.Agreed)
	case e.Work != nil:
		b.Stages[e.Work.Milestone-1].addWork(*e.Work)
	case e.Acceptance != nil:
		b.applyAcceptance(e)
	case e.Payment != nil:
		b.applyPayment(e.Seq, *e.Payment)
	case e.Undo != nil:
		b.reverse(e.Seq, b.Subject(e))
	case returned != nil:
		b.applyBankReturn(e.Seq, *returned)
	case e.Void != nil:
		b.Void = true
		for _, p := range slices.Clone(b.Postings) {
			b.post(e.Seq, p.To, p.From, p.Fen)
		}
		for i := range b.Stages {
			b.Stages[i].Accepted, b.Stages[i].PayBy = 0, calendar.Date{}
		}
	case e.Supplement != nil:
		b.addStage(e.Seq, e.Supplement.Milestone, e.Supplement.Number)
	case e.Reduction != nil:
		b.applyReduction(e.Seq, *e.Reduction)
	case e.Renumbering != nil:
		b.Number = e.Renumbering.Number
	case e.Change != nil:
		b.Stages[e.Change.Milestone-1].Due = e.Change.Due
	case e.Fund != nil && !e.Pending:
		b.applyFund(e.Seq, *e.Fund)
	case e.Review != nil && e.Review.Approved && b.Entries[e.Review.Seq-1].Fund != nil:
		b.applyFund(e.Seq, *b.Entries[e.Review.Seq-1].Fund)
	case e.Refund != nil:
		b.post(e.Seq, Held, Given, b.sumRefunded(*e.Refund))
		b.post(e.Seq, Held, Forfeit, e.Refund.Kept)
	case e.Settlement != nil:
		b.applySettlement(e.Seq, *e.Settlement)
	case e.Termination != nil:
		b.terminate(e.Seq, *e.Termination)
	case e.Return != nil:
		b.post(e.Seq, Paid, Granted, e.Return.Fen)
	}
}

func (b *Book) applyTerms(seq int, t Terms) {
	b.Terms, b.Balances = t, map[Account]int64{}
	for account := range accountTitles {
		b.Balances[account] = 0
	}
	for _, f := range t.Funds {
		b.post(seq, Granted, Funds, f.Fen)
	}
	for _, bond := range t.Bonds {
		b.post(seq, Given, Held, bond.Fen)
	}
	for _, m := range t.Milestones {
		b.addStage(seq, m, "")
	}
	b.shareOutAdvance()
}

// addStage appends a milestone and posts its price. An advance is owed at once, without an acceptance.
func (b *Book) addStage(seq int, m Milestone, supplement string) {
	s := Stage{Milestone: m, Supplement: supplement, seq: seq, agreedDue: m.Due}
	s.Items = slicex.Map(m.Items, func(item Item) ItemState { return ItemState{Item: item} })
	s.agreed = slices.Clone(s.Items)
	b.post(seq, Claim, Open, m.Sum())
	if m.Advance {
		for i := range s.Items {
			s.Items[i].Verdict = Passed
			s.Items[i].Worth = s.Items[i].Fen
			s.Items[i].Taken = s.Items[i].Fen
		}
		s.Accepted, s.PayBy = m.Sum(), b.lastDayFor(m.Due)
		b.post(seq, Open, Owed, s.Accepted)
	}
	b.Stages = append(b.Stages, s)
}

func (s *Stage) addWork(w Work) {
	s.Served = s.Served + w.People
	s.Asked = s.Asked + w.Asked
	s.Satisfied = s.Satisfied + orZero(w.Satisfied)
	if w.Opinion != "" {
		s.Heard = append(s.Heard, Heard{w.Community, w.Opinion})
	}
}

// setVerdicts stores the verdicts of the acceptance e in the milestone's items, and adds what is owed for
// them to s.Accepted.
func (s *Stage) setVerdicts(e Entry) {
	for _, j := range e.Acceptance.Items {
		item := &s.Items[j.Item-1]
		item.Verdict = j.Verdict
		item.Why = j.Why
		item.isNet = !e.Gross
		item.Worth = item.worthBy(j, e.Gross)
		item.Taken = max(item.Worth-item.SetOff, 0)
		s.Accepted += item.Taken
	}
}

func (b *Book) applyAcceptance(e Entry) {
	seq, a := e.Seq, e.Acceptance
	s := &b.Stages[a.Milestone-1]
	s.setVerdicts(e)
	for _, j := range a.Items {
		if item := s.Items[j.Item-1]; !item.awaitsAcceptance() {
			b.post(seq, Open, Owed, item.Taken)
			b.post(seq, Open, Claim, item.Fen-item.Taken)
		}
	}
	s.PayBy = b.nextPaymentDeadline(a.Milestone, s.Paid)
}

func (b *Book) applyPayment(seq int, p Payment) {
	s := &b.Stages[p.Milestone-1]
	b.post(seq, Owed, Claim, min(p.Fen, s.Accepted-s.Paid)) // money that was already paid may exceed what is owed
	s.Paid += p.Fen
	b.post(seq, Funds, Paid, p.Fen)
	s.PayBy = b.nextPaymentDeadline(p.Milestone, s.Paid)
}

// nextPaymentDeadline returns the day by which a milestone must be paid further, or zero if nothing is owed.
func (b *Book) nextPaymentDeadline(milestone int, paid int64) calendar.Date {
	day := b.findAgreedDeadline(milestone, paid)
	if day.IsZero() {
		return day
	}
	return calendar.Later(day, b.payAgainBy[milestone])
}

// findAgreedDeadline returns the deadline of a milestone's first acceptance that the sum paid does not cover, or zero
// if nothing is owed. An advance is due on its own day. Once the final sum is fixed, advances and grants have the
// deadline of that sum.
func (b *Book) findAgreedDeadline(milestone int, paid int64) calendar.Date {
	switch s := b.Stages[milestone-1]; {
	case paid >= s.Accepted:
		return calendar.Date{}
	case b.closing != nil && (s.Advance || b.Channel == rules.Grant):
		return b.closing.payBy
	case s.Advance:
		return b.lastDayFor(s.Due)
	}
	for _, e := range b.EntriesInForce() {
		if e.Acceptance == nil || e.Acceptance.Milestone != milestone {
			continue
		}
		paid -= b.acceptedValue(e)
		if paid < 0 {
			return e.Acceptance.PayBy
		}
	}
	return calendar.Date{}
}

func (b *Book) findBond(kind BondKind) Bond {
	return slicex.First(b.Bonds, func(bond Bond) bool { return bond.Kind == kind })
}

// Total returns the price with the supplements and the agreed reductions that are not reversed.
func (b *Book) Total() (fen int64) {
	for _, s := range b.Stages {
		if !s.Reversed {
			fen += s.Milestone.Sum()
		}
	}
	for _, e := range b.EntriesInForce() {
		if e.Reduction != nil {
			fen -= e.Reduction.Sum()
		}
	}
	return fen
}

// IsAllJudged reports whether no item awaits acceptance.
func (b *Book) IsAllJudged() bool {
	return b.Void || !slices.ContainsFunc(b.Stages, func(s Stage) bool { return !s.Settled() })
}

// Refund returns the recorded refund of a deposit. Its Day is zero if no refund is recorded.
func (b *Book) Refund(kind BondKind) Refund {
	for _, e := range b.EntriesInForce() {
		if e.Refund != nil && e.Refund.Kind == kind {
			return *e.Refund
		}
	}
	return Refund{Kind: kind}
}

// Returned returns the day on which a deposit was refunded, or zero while it is held.
func (b *Book) Returned(kind BondKind) calendar.Date { return b.Refund(kind).Day }

// Finished reports whether everything is accepted, paid and given back, and no money that moved awaits its review.
func (b *Book) Finished() bool {
	isSettled := b.IsAllJudged() && b.Balances[Owed] == 0 && b.Balances[Held] == 0 && b.Overpayment() == 0
	return isSettled && (b.Void || (!b.awaitsReviewOfPaid() && !b.awaitsReviewOfBankReturn()))
}
