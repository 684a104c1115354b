package purchases

import (
	"fmt"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/slicex"
	"gongzhi/test/sim"
)

// This file plays payments that the bank returns, and compares every list of a contract's payments with the tally.

// payAndSeeReturned pays what a milestone is owed, and has the bank send it back.
func (l *ledger) payAndSeeReturned(milestone int, fen int64) {
	before := len(l.payments)
	l.pay(milestone, fen, l.w.Today(), fmt.Sprintf("P-%d", l.w.Requests), false)
	if len(l.payments) > before { // a hold refuses it
		l.reportReturn(l.payments[before])
	}
}

// reportReturn reports the return of a payment, and has it reviewed. The clerk alone changes no sum.
func (l *ledger) reportReturn(p movement) {
	w, by := l.w, l.clerk()
	l.refresh()
	id := l.view.Lines[len(l.view.Lines)-p.seq].Returnable.ID
	by.Post("/payments/"+id+"/return", sim.Object{"day": w.Today(), "why": "户名不符", "slip": by.Attach()}).Must()
	l.refresh()

	seq := l.view.Lines[0].Seq
	review := sim.Object{"review": sim.Object{"seq": seq, "approved": true}}
	if by.Post("/contracts/"+l.view.ID+"/entries", review).OK() {
		w.Fatalf("contract.returned-alone", l.number, "the clerk alone makes %d payable again", p.fen)
	}
	l.check()

	l.review(seq)
	l.payments = slices.DeleteFunc(l.payments, func(o movement) bool { return o.seq == p.seq })
	l.bounced = append(l.bounced, p)
	l.releaseVoucher(p.plainVoucher())
	l.check()
}

// checkListed: the list of payments has exactly the contract's payments, repayments and returns, each with its day, and
// as due what the book owes. So has the list from the day of the last payment on, for those days.
func (l *ledger) checkListed() {
	l.checkListedFrom(calendar.Date{})
	if len(l.payments) > 0 {
		l.checkListedFrom(l.payments[len(l.payments)-1].day)
	}
}

func (l *ledger) checkListedFrom(first calendar.Date) {
	var want, got []string
	tally := map[string][]movement{"paid": slices.Concat(l.payments, l.repayments), "returned": l.bounced}
	for state, moves := range tally {
		for _, m := range moves {
			if !m.day.Before(first) {
				want = append(want, fmt.Sprint(state, " ", m.day, " ", m.fen))
			}
		}
	}

	var due int64
	for _, row := range l.w.Auditor.ListPaymentsIn(first, calendar.Date{}) {
		switch {
		case row.Contract != l.view.ID:
		case row.State == "due":
			due += row.Fen
		default:
			got = append(got, fmt.Sprint(row.State, " ", row.Day, " ", row.Fen))
		}
	}

	slices.Sort(want)
	slices.Sort(got)
	stages := l.view.Stages
	if l.view.Settles { // a grant's last instalment waits for the settlement
		stages = stages[:len(stages)-1]
	}
	payable := slicex.Filter(stages, func(s stageView) bool { return !s.Refused })
	owed := slicex.Sum(payable, func(s stageView) int64 { return max(s.Accepted-s.Paid, 0) })
	if !slices.Equal(want, got) || due != owed {
		l.w.Failf("contract.listed", l.number, "from %q: %q instead of %q; %d is due, and %d owed",
			first, got, want, due, owed)
	}
}

// checkYearlyTables: the yearly table has, for each year, what was paid in it less what came back.
func (l *ledger) checkYearlyTables() {
	paid := slicex.Map(slices.Concat(l.payments, l.repayments), func(m movement) sim.Payment {
		return sim.Payment{Day: m.day, Fen: m.fen}
	})
	l.w.CheckYearlyTables("contract.yearly", paid, "合同编号", l.view.Terms.Number)
}
