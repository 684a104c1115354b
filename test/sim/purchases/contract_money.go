package purchases

import (
	"fmt"
	"slices"

	"gongzhi/internal/cases"
	"gongzhi/internal/record"
	"gongzhi/test/sim"
)

// followSigning takes over the book that the signing has registered, if there is one. The clerk may void it, to
// register more detail.
func (l *ledger) followSigning() {
	if l.number == "" || (l.view.ID != "" && !l.view.FollowsCase) {
		return
	}

	var d cases.CaseDetail
	l.clerk().Get("/cases/" + l.number).Into(&d)
	isNew := l.view.ID == ""
	l.view, l.fromSigning = contractView{}, false
	if d.Contract == nil || d.Contract.ID == "" {
		return
	}

	l.view.ID, l.fromSigning = d.Contract.ID, true
	l.refresh()
	l.checkTerms()

	switch {
	case isNew && l.view.Terms.Provider.Code == "" && l.w.Chance(50): // the clerk registers it again with the code
		l.view, l.fromSigning = contractView{}, false
	case isNew && l.w.Chance(30):
		l.write("void", sim.Object{"why": "要分项登记"}, false)
		l.view, l.fromSigning = contractView{}, false
	default:
		l.reviewDepartures()
	}
}

// hasClosed reports whether an entry has answered the task of a turn, which is then skipped.
func (l *ledger) hasClosed(t *sim.Turn) bool {
	var d cases.TaskDetail
	t.By.Get("/tasks/" + t.Task.ID).Into(&d)
	closed := d.Task.State != record.TaskOpen
	if closed { // the next task is answered with the form that the entry has left
		t.Skip = true
		l.w.Observe()
	}
	return closed
}

// reduce has both parties take a third off the first open item, once.
func (l *ledger) reduce() {
	if l.cut > 0 || l.reopened > 0 {
		return
	}
	for i, s := range l.view.Stages {
		for j, item := range s.Items {
			if !openItem(item.Verdict) {
				continue
			}
			l.cut = (item.Fen + item.SetOff) / 3
			cuts := []sim.Object{{"milestone": i + 1, "item": j + 1, "fen": l.cut}}
			l.write("reduction", sim.Object{"signed": l.w.Today().String(), "why": "服务对象减少", "cuts": cuts}, false)
			l.check()
			return
		}
	}
}

// recoverOverpayment takes back what was paid too much, or writes it off. The clerk alone cannot write it off.
func (l *ledger) recoverOverpayment() {
	w, back := l.w, l.view.Back
	if back == 0 {
		return
	}

	if w.Chance(70) {
		l.write("return", sim.Object{
			"fen":     back,
			"day":     w.Today().String(),
			"voucher": fmt.Sprintf("T-%d", w.Requests),
		}, false)
		l.returned += back
		l.repayments = append(l.repayments, movement{day: w.Today(), fen: -back})
		l.check()
		return
	}

	by, path := l.clerk(), "/contracts/"+l.view.ID+"/entries"
	debt := sim.Object{
		"fen":     back,
		"day":     w.Today().String(),
		"why":     "两次催收，对方已经注销",
		"pursuer": sim.Pick(w, []string{"", "区司法局"}),
	}

	by.Post(path, sim.Object{"write_off": debt}).Must()
	l.refresh()
	seq := l.view.Lines[0].Seq
	if l.view.Back != back || by.Post(path, sim.Object{"review": sim.Object{"seq": seq, "approved": true}}).OK() {
		w.Fatalf("contract.written-off-alone", l.number, "the clerk alone writes off %d", back)
	}

	l.review(seq)
	l.writtenOff += back
	l.check()
}

// acceptedGross is the value of the accepted work, before any advance is set off.
func (l *ledger) acceptedGross() (fen int64) {
	for _, a := range l.acceptances {
		fen += a.gross
	}
	return fen
}

// sumShares adds up the shares of the advance in the items that have one of some verdicts; with none, in all items.
func (l *ledger) sumShares(verdicts ...string) (fen int64) {
	for _, s := range l.view.Stages {
		for _, item := range s.Items {
			if len(verdicts) == 0 || slices.Contains(verdicts, item.Verdict) {
				fen += item.SetOff
			}
		}
	}
	return fen
}

// checkPayment: no payment leaves the provider with more than the accepted gross value and the advance that
// is not set off yet, apart from money already paid for work that is still open.
func (l *ledger) checkPayment() {
	kept, open := sum(l.payments)-l.returned, l.sumShares("", "rework")
	if kept > l.worth()+open+l.sumPaidAhead() {
		l.w.Failf("contract.overpaid", l.number, "the provider has %d for work worth %d; %d of the advance is open",
			kept, l.worth(), open)
	}
}
