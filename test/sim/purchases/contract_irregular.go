package purchases

import (
	"fmt"
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases/contracts"
	"gongzhi/rules"
	"gongzhi/test/sim"
)

// This file plays what a contract's book admits although it broke a rule, and checks that no money follows unreviewed.

// payAhead enters a small sum that finance has paid for a milestone before its acceptance.
func (l *ledger) payAhead(milestone int) {
	w := l.w
	paid := movement{
		milestone: milestone,
		day:       w.Today(),
		fen:       int64(w.Between(1, 100)) * 100,
		voucher:   fmt.Sprintf("Y-%d", w.Requests),
		isAhead:   true,
	}
	entry := sim.Object{"milestone": milestone, "fen": paid.fen, "day": paid.day.String(), "voucher": paid.voucher}
	l.write("already_paid", entry, false)
	paid.seq = l.view.Lines[0].Seq
	l.checkVoucher(paid.plainVoucher())
	l.payments = append(l.payments, paid)
	l.check()

	if l.write("already_paid", entry, true) {
		w.Fatalf("contract.voucher-twice", l.number, "%s is entered as already paid twice", paid.voucher)
	}
	l.checkBarredUntilReview()
}

// checkBarredUntilReview: the last entry, which concerns money already paid, is marked as irregular and bars every
// payment until somebody else has reviewed it. It then has the entry reviewed.
func (l *ledger) checkBarredUntilReview() {
	line, path := l.view.Lines[0], "/contracts/"+l.view.ID+"/entries"
	payment := sim.Object{"milestone": 1, "fen": 1, "day": l.w.Today().String(), "voucher": "P-0"}
	code := l.clerk().Post(path, sim.Object{"payment": payment}).Problem.Code
	if !line.Pending || !l.isIrregular(line.Seq) || code != contracts.CodeSecond {
		l.w.Fatalf(
			"contract.paid-unreviewed",
			l.number,
			"entry %d bars no payment, or is not marked: %s",
			line.Seq,
			code,
		)
	}
	l.review(line.Seq)
}

// sumPaidAhead is the money that was entered as already paid for work which has not been accepted for as much.
func (l *ledger) sumPaidAhead() (fen int64) {
	for i := range l.view.Stages {
		ahead := slices.DeleteFunc(slices.Clone(l.payments), func(p movement) bool { return !p.isAhead })
		fen += max(sumBy(ahead, i+1, l.w.Today())-sumBy(l.acceptances, i+1, l.w.Today()), 0)
	}
	return fen
}

// isIrregular reports whether the book has marked an entry as irregular, and so has listed it.
func (l *ledger) isIrregular(seq int) bool {
	for _, line := range l.view.Lines {
		if line.Seq == seq {
			return slices.ContainsFunc(line.Warnings, func(f procedure.Finding) bool { return f.Irregular })
		}
	}
	return false
}

// brokeLimit reports whether the contract has just been registered with a method that the year's total does not allow.
func (l *ledger) brokeLimit() bool {
	return slices.ContainsFunc(l.view.Lines[0].Warnings, func(f procedure.Finding) bool {
		return f.Irregular && (f.Code == rules.CodePurchaseSplit || f.Code == rules.CodePurchaseChannel)
	})
}

// checkBarredByLimit: such a contract is neither approved nor paid. The clerk then voids it, which takes it out of the
// year's total again.
func (l *ledger) checkBarredByLimit() {
	w, path := l.w, "/contracts/"+l.view.ID+"/entries"
	review := sim.Object{"review": sim.Object{"seq": contracts.Registration, "approved": true}}
	payment := sim.Object{"milestone": 1, "fen": 1, "day": w.Today().String(), "voucher": "P-0"}
	if w.Actor(l.unit, procedure.StreetHead).Post(path, review).OK() || l.write("payment", payment, true) {
		w.Fatalf("purchase.split", l.view.ID, "a contract above the limit is approved or paid")
	}
	l.write("void", sim.Object{"why": "超过采购限额，改按政府采购办理"}, false)
}
