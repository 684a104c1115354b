package purchases

import (
	"fmt"
	"slices"

	"gongzhi/procedure/slicex"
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

// checkListed: the list of payments has exactly the contract's payments, repayments and returns, each with its day. It
// shows no more as due than the book owes.
func (l *ledger) checkListed() {
	var want, got []string
	tally := map[string][]movement{"paid": slices.Concat(l.payments, l.repayments), "returned": l.bounced}
	for state, moves := range tally {
		for _, m := range moves {
			want = append(want, fmt.Sprint(state, " ", m.day, " ", m.fen))
		}
	}

	owed := slicex.Sum(l.view.Stages, func(s stageView) int64 { return s.Accepted - s.Paid })
	for _, row := range l.w.Auditor.ListPayments() {
		switch {
		case row.Contract != l.view.ID:
		case row.State == "due":
			owed -= row.Fen
		default:
			got = append(got, fmt.Sprint(row.State, " ", row.Day, " ", row.Fen))
		}
	}

	slices.Sort(want)
	slices.Sort(got)
	if !slices.Equal(want, got) || owed < 0 {
		l.w.Failf("contract.listed", l.number, "%q instead of %q; %d less is due than owed", got, want, owed)
	}
}

// checkYearlyTables: the yearly table has, for each year, what was paid in it less what came back.
func (l *ledger) checkYearlyTables() {
	paid := slicex.Map(slices.Concat(l.payments, l.repayments), func(m movement) sim.Payment {
		return sim.Payment{Day: m.day, Fen: m.fen}
	})
	l.w.CheckYearlyTables("contract.yearly", paid, "合同编号", l.view.Terms.Number)
}
