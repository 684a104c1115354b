package purchases

import (
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/record"
)

func sum(all []movement) (fen int64) {
	for _, m := range all {
		fen += m.fen
	}
	return fen
}

// sumBy is the money of a milestone up to a day.
func sumBy(all []movement, milestone int, day calendar.Date) int64 {
	return sum(slices.DeleteFunc(slices.Clone(all), func(m movement) bool {
		return m.milestone != milestone || m.day.After(day)
	}))
}

// advances is what the contract pays without an acceptance.
func (l *ledger) advances() (fen int64) {
	for _, s := range l.view.Stages {
		if s.Advance {
			fen += s.Items[0].Fen
		}
	}
	return fen
}

// worth is what the provider may keep: the recognised expenses of a grant, or the accepted work with the advance that
// belongs to it (民法典 art. 566).
func (l *ledger) worth() int64 {
	switch {
	case l.spent != nil:
		return *l.spent
	case l.terminated:
		return l.acceptedGross() + l.earned
	case l.channel == "grant":
		return l.acceptedGross() + l.advances()
	}
	return l.acceptedGross()
}

// checkTerms: the registered contract is the one that the case has led to (政府采购法 art. 46).
func (l *ledger) checkTerms() {
	t := l.view.Terms
	sorted := func(codes []string) []string { return slices.Sorted(slices.Values(codes)) }
	hasCode := t.Provider.Code == l.provider.Code || (t.Provider.Code == "" && l.fromSigning && !l.codeKnown)
	if t.Provider.Name != l.provider.Name ||
		!hasCode ||
		t.Channel != l.channel ||
		t.Price != l.price ||
		t.Budget != l.budget ||
		t.Term.From != l.from ||
		t.Term.Until != l.until ||
		t.Signed.After(l.signed) ||
		!slices.Equal(sorted(t.Communities), sorted(l.communities)) {
		l.w.Failf("contract.differs", l.number, "registered %+v", t)
	}

	if l.channel != "grant" && l.sumShares() != l.advances() {
		l.w.Failf("contract.shares", l.number, "the items bear %d of an advance of %d", l.sumShares(), l.advances())
	}
	l.signed = t.Signed
}

// check: paid ≤ accepted ≤ contract ≤ budget. An advance is paid unaccepted, and supplements add up to a tenth
// (政府采购法 art. 6, 49; 实施条例 art. 45, 51). Only money that was entered as already paid may exceed what is accepted,
// and an entry whose day is out of order is marked as irregular.
func (l *ledger) check() {
	l.noteMidtermReviews()
	fail := func(rule, format string, args ...any) { l.w.Failf(rule, l.number, format, args...) }
	accepted, paid := sum(l.acceptances)+l.advances(), sum(l.payments)
	if accepted > l.price+l.added || l.acceptedGross() > l.price+l.added-l.cut || l.price > l.budget ||
		l.added > l.price/10 {
		fail("contract.above", "accepted %d, price %d, added %d, budget %d", accepted, l.price, l.added, l.budget)
	}
	if paid-l.sumPaidAhead() > max(accepted, l.worth()) {
		fail("contract.overpaid", "paid %d, accepted %d", paid, accepted)
	}

	for _, a := range l.acceptances {
		if a.day.Before(l.from) && !l.isIrregular(a.seq) {
			fail("contract.accepted-early", "accepted on %s, served from %s", a.day, l.from)
		}
	}

	regular := slices.DeleteFunc(slices.Clone(l.payments), func(p movement) bool { return l.isIrregular(p.seq) })
	for _, p := range regular {
		if l.spent == nil && !l.view.Stages[p.milestone-1].Advance &&
			sumBy(regular, p.milestone, p.day) > sumBy(l.acceptances, p.milestone, p.day) {
			fail("contract.paid-early", "milestone %d is paid on %s before it is accepted", p.milestone, p.day)
		}
	}

	var total int64
	for _, a := range l.view.Accounts {
		total += a.Fen
		if a.Account == "paid" && a.Fen != paid-l.returned {
			fail("contract.ledger", "the book has paid %d, the vouchers %d", a.Fen, paid-l.returned)
		}
	}

	if total != 0 {
		fail("contract.ledger", "the accounts add up to %d", total)
	}
	l.checkListed()
}

// voucher is the number of a payment, without its spelling.
type voucher struct {
	number string
	year   int
}

func (m movement) plainVoucher() voucher {
	return voucher{strings.ToUpper(strings.TrimSpace(m.voucher)), m.day.Year}
}

// sharesVoucher reports whether the voucher of a new payment has so far paid only other sums under other contracts,
// which is lawful. It notes l among the street's books with payments.
func (l *ledger) sharesVoucher(paid movement) (shared bool) {
	books, _ := l.w.Memory["paying books "+l.unit].([]*ledger)
	l.w.Memory["paying books "+l.unit] = record.AppendOnce(books, l)
	for _, book := range books {
		for _, earlier := range book.payments {
			if earlier.plainVoucher() != paid.plainVoucher() {
				continue
			}
			if book == l || earlier.fen == paid.fen {
				return false
			}
			shared = true
		}
	}
	return shared
}

// checkVoucher: a street pays on a voucher once.
func (l *ledger) checkVoucher(v voucher) {
	used, _ := l.w.Memory["vouchers "+l.unit].([]voucher)
	if slices.Contains(used, v) {
		l.w.Failf("contract.voucher-twice", l.number, "%s is paid again", v.number)
	}
	l.w.Memory["vouchers "+l.unit] = append(used, v)
}

// owes tells whether a milestone that was due by a day is not accepted and paid in full.
func (l *ledger) owes(due calendar.Date) bool {
	for _, s := range l.view.Stages {
		if !s.Advance && !l.terminated && !s.Due.After(due) && (s.Items[0].Verdict == "" || s.Paid < s.Accepted) {
			return true
		}
	}
	return false
}

// checkClosed: in the end the provider has exactly what its work is worth and what was written off, and
// nothing is left to do.
func (l *ledger) checkClosed() {
	if kept := sum(l.payments) - l.returned; kept != l.worth()+l.writtenOff || !l.view.Finished {
		l.w.Failf("contract.unsettled", l.number, "the provider keeps %d for work worth %d; finished: %t",
			kept, l.worth(), l.view.Finished)
	}
	l.checkYearlyTables()
}

// verdictWords are what the notice of an acceptance must say of the items that were judged last, when these belong to
// the part it is about.
func (l *ledger) verdictWords(part calendar.Date) (words []string) {
	if n := len(l.acceptances); n == 0 || l.view.Stages[l.acceptances[n-1].milestone-1].Due != part {
		return nil
	}
	for _, v := range l.lastVerdicts {
		words = append(words, map[any]string{"passed": "：合格", "rework": "不合格", "reduced": "减价"}[v["verdict"]])
	}
	return words
}

// releaseVoucher: the voucher of a reversed payment may be entered again.
func (l *ledger) releaseVoucher(v voucher) {
	used, _ := l.w.Memory["vouchers "+l.unit].([]voucher)
	l.w.Memory["vouchers "+l.unit] = slices.DeleteFunc(used, func(o voucher) bool { return o == v })
}
