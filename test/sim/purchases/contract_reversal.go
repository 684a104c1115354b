package purchases

import (
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

// reversals is what the model knows of the mistakes that were corrected in a book.
type reversals struct {
	reopened   int      // the milestone whose acceptance is reversed and not made again; 0: none
	vouchers   []string // the vouchers of reversed payments
	addedFunds int64
}

// HasReversed reports whether a model has reversed the payment with a voucher in order to reverse its acceptance.
func HasReversed(w *sim.World, voucher string) bool { return w.Memory[reversedKey(voucher)] != nil }

func reversedKey(voucher string) string { return "reversed " + voucher }

func (l *ledger) undo(seq int, doubtful bool) bool {
	return l.write("undo", sim.Object{"seq": seq, "why": "登记有误"}, doubtful)
}

// mayCorrect tells whether the contract runs, with no reversed acceptance that is still to be made again,
// and no repayment.
func (l *ledger) mayCorrect() bool {
	return l.view.ID != "" &&
		!l.terminated &&
		l.spent == nil &&
		l.reopened == 0 &&
		l.returned+l.writtenOff == 0 &&
		!l.w.Today().Before(l.from)
}

// correct makes or finds a mistake, and reverses it.
func (l *ledger) correct() {
	w, today := l.w, l.w.Today()
	if !l.mayCorrect() {
		return
	}

	place := 1 + slices.IndexFunc(l.view.Stages, func(s stageView) bool { return openItem(s.Items[0].Verdict) })
	switch w.Rand.IntN(8) {
	case 0:
		if !l.fromSigning {
			l.addBudget(int64(w.Between(1, 150)) * l.budget / 1000)
		}
	case 1:
		if place > 0 {
			l.mistake("work", sim.Object{
				"milestone": place,
				"community": l.communities[0],
				"day":       today.String(),
				"people":    12,
				"text":      "上门",
			})
		}
	case 2:
		if place > 0 {
			l.mistake("change", sim.Object{"milestone": place, "due": l.until.String(), "why": "顺延"})
		}
	case 3:
		if l.channel != "grant" && !l.heldToLimit() && l.added == 0 && !today.After(l.until) {
			milestone := sim.Object{
				"name":  "误登",
				"due":   l.until.String(),
				"items": []sim.Object{{"name": "追加的服务", "fen": l.price / 20}},
			}
			l.mistake("supplement", sim.Object{
				"number":    "B-1",
				"signed":    today.String(),
				"why":       "服务对象增加",
				"milestone": milestone,
			})
		}
	default:
		l.reverseAcceptance()
	}
}

// mistake writes an entry and reverses it, which must leave the accounts as they were.
func (l *ledger) mistake(kind string, entry sim.Object) {
	before := l.view
	l.write(kind, entry, false)
	l.undo(l.view.Lines[0].Seq, false)
	if !slices.Equal(before.Accounts, l.view.Accounts) || len(l.view.Lines) != len(before.Lines)+2 {
		l.w.Failf("contract.reversal", l.number, "a reversed %s leaves %v of %v",
			kind, l.view.Accounts, before.Accounts)
	}
}

// reverseAcceptance reverses the last acceptance, after the payments of its milestone. It is made again
// at once, or later.
func (l *ledger) reverseAcceptance() {
	n := len(l.acceptances)
	if n == 0 {
		return
	}

	a := l.acceptances[n-1]
	if l.w.Chance(50) && l.undo(a.seq, true) { // check reports it if that is more than was paid for
		l.acceptances = l.acceptances[:n-1]
		l.check()
	}

	l.payments = slices.DeleteFunc(l.payments, func(p movement) bool {
		if p.milestone == a.milestone {
			l.undo(p.seq, false)
			if p.isAhead {
				l.checkBarredUntilReview()
			}
			l.vouchers = append(l.vouchers, p.voucher)
			l.w.Memory[reversedKey(p.voucher)] = true
			l.releaseVoucher(p.plainVoucher())
		}
		return p.milestone == a.milestone
	})
	if len(l.acceptances) == n {
		l.undo(a.seq, false)
	}

	l.acceptances, l.reopened = l.acceptances[:n-1], a.milestone
	l.check()
	if l.w.Chance(50) {
		l.reaccept()
	}
}

// reaccept makes a reversed acceptance again, with the same verdicts and another number of people.
func (l *ledger) reaccept() {
	if l.reopened == 0 {
		return
	}

	a := movement{milestone: l.reopened, day: l.w.Today()}
	l.reopened, l.heard = 0, l.heard+1
	l.write("acceptance", sim.Object{
		"milestone": a.milestone,
		"day":       a.day.String(),
		"items":     l.lastVerdicts,
		"asked":     l.heard,
		"satisfied": l.heard - 2,
		"opinion":   "总体满意",
		"why_early": whyEarly(a.day, l.view.Stages[a.milestone-1].Due),
		"group":     []string{"示例-甲", "示例-乙"},
	}, false)

	l.noteAcceptance(a.milestone, a.day)
}

// addBudget adds to the first year's budget, which began at the price. It stays within a bound, and counts only after a
// second person's review.
func (l *ledger) addBudget(fen int64) {
	if fen <= 0 {
		return
	}

	w, before := l.w, l.view.Accounts
	beyond := l.price+l.addedFunds+fen > max(l.budget, l.price+l.added-l.cut)
	if l.fromSigning {
		beyond = l.budget+fen > l.price+l.added-l.cut
	}

	by, path := l.clerk(), "/contracts/"+l.view.ID+"/entries" // one clerk throughout: a colleague may review
	r := by.Post(path, sim.Object{
		"fund": sim.Object{
			"year":  l.signed.Year,
			"fen":   fen,
			"basis": fmt.Sprintf("财预〔%d〕%d号", l.signed.Year, w.Requests),
		},
	})
	if beyond && !r.OK() {
		return
	}

	l.view = contractView{}
	r.Into(&l.view)
	review := sim.Object{"seq": l.view.Lines[0].Seq, "approved": true}
	if beyond || !slices.Equal(before, l.view.Accounts) || by.Post(path, sim.Object{"review": review}).OK() {
		w.Fatalf("contract.budget-alone", l.number, "the clerk alone adds %d; beyond the bound: %t", fen, beyond)
	}

	// the head may be the clerk
	if !w.Actor(l.unit, procedure.StreetHead).Post(path, sim.Object{"review": review}).OK() {
		l.undo(l.view.Lines[0].Seq, false)
		return
	}
	l.addedFunds += fen
	l.refresh()
}

// renewBudget adds a budget for this year, because money is carried over for one year only.
func (l *ledger) renewBudget(fen int64) {
	year := l.w.Today().Year
	l.write("fund", sim.Object{"year": year, "fen": fen, "basis": fmt.Sprintf("财预〔%d〕%d号", year, l.w.Requests)}, false)
	l.review(l.view.Lines[0].Seq)
}

func (l *ledger) refresh() {
	id := l.view.ID
	l.view = contractView{}
	l.clerk().Get("/contracts/" + id).Into(&l.view)
}

// remind opens the amendment of a case that has a correction to record.
func (l *ledger) remind(c *sim.Case) {
	if l.view.Unrecorded {
		l.refresh()
		if l.view.Unrecorded && !c.At("correction") {
			amend(c, "correction")
		}
	}
}

// answerCorrection records what there is to record.
func (l *ledger) answerCorrection(t *sim.Turn) {
	t.Skip, t.Answer = false, procedure.Abandon
	if l == nil || l.view.ID == "" {
		return
	}

	if l.channel == "grant" || l.w.Chance(50) {
		l.reaccept()
		// the entry may have answered a task, and changed them
		for _, field := range []string{"booked", "pay_by", "served"} {
			delete(t.Form, field)
		}
	}

	l.refresh()
	if l.view.Unrecorded {
		t.Answer = procedure.Publish
	}
}

// checkArchived: the record of the case says so of each reversed payment that it names, the book is closed, and open
// data has the money that the provider has kept.
func (l *ledger) checkArchived(c *sim.Case) {
	var notes strings.Builder
	for _, e := range c.Events {
		notes.WriteString(e.Note)
	}
	for _, v := range l.vouchers {
		if strings.Contains(notes.String(), "凭证 "+v+"。") && !strings.Contains(notes.String(), "（凭证 "+v+"）") {
			c.Failf("contract.reversal-unrecorded", "the case names the payment %s, and not its reversal", v)
		}
	}
	if n := len(l.payments); n > 0 && l.undo(l.payments[n-1].seq, true) {
		c.Failf("contract.open-after-archive", "a payment is reversed after the archive")
	}
	l.checkOpenData(c)
}

type openContract struct {
	ID, Status, Description string
	Implementation          struct {
		Transactions []struct {
			Value struct{ Amount *json.Number }
			Payer struct{ ID string }
		}
	}
}

func (l *ledger) checkOpenData(c *sim.Case) {
	var data struct {
		Releases []struct {
			Buyer     struct{ ID string }
			Contracts []openContract
		}
	}

	l.w.Stranger("open data").Get("/public/ocds/" + c.Number).Into(&data)
	for _, r := range slices.Backward(data.Releases) {
		i := slices.IndexFunc(r.Contracts, func(o openContract) bool {
			return o.ID == l.view.Terms.Number || o.Description == "合同编号："+l.view.Terms.Number
		})
		if i < 0 {
			continue
		}

		var kept int64
		for _, t := range r.Contracts[i].Implementation.Transactions {
			if t.Value.Amount == nil {
				continue
			}
			fen, _ := strconv.ParseInt(strings.Replace(t.Value.Amount.String(), ".", "", 1), 10, 64)
			if t.Payer.ID != r.Buyer.ID {
				fen = -fen
			}
			kept += fen
		}

		if kept != l.worth()+l.writtenOff || r.Contracts[i].Status != "terminated" {
			c.Failf("ocds.untrue", "the provider keeps %d, and open data says %d, %s",
				l.worth(), kept, r.Contracts[i].Status)
		}
		return
	}

	c.Failf("ocds.missing", "open data lacks the contract %s", l.view.Terms.Number)
}
