package purchases

import (
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"

	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

// bid is what a supplier has offered, and what the committee has found.
type bid struct {
	*sim.Supplier          // the lead, if it is a consortium
	members       []member // the members of a consortium, the lead first
	online        bool
	submitted     int64 // at the opening
	price         int64 // the supplier's last word
	typed         int64 // in the report

	qualified bool
	valid     bool  // the committee has ranked it
	points    int64 // beside the price, from each member
}

// expectBids decides who answers a notice, and with which price.
func (p *purchaseRun) expectBids() {
	w := p.W
	n := sim.Pick(w, []int{3, 3, 3, 4, 4, 5})
	switch {
	case p.form.Channel == "sole_source":
		n = 1
	case w.Upset(12):
		n = w.Between(0, 2)
	}

	p.counted = false
	p.expected = nil
	p.bids = nil
	p.finals = finalRun{wanted: w.Chance(60)}
	if p.sole != nil && p.form.Channel == "sole_source" {
		p.bids = []*bid{{Supplier: p.sole, submitted: p.form.limit() / 10 * 9}}
		return
	}

	for i, s := range p.interested()[:n] {
		share := w.Between(800, 1000)
		if w.Upset(12) {
			share = sim.Pick(w, []int{w.Between(350, 700), w.Between(1001, 1100)})
		}
		b := &bid{Supplier: s, online: w.Chance(65) && n > 1, submitted: p.form.limit() / 1000 * int64(share)}
		if i > 0 && (w.Chance(6) || w.ChanceOnTape(15)) {
			b.submitted = slices.Concat(p.expected, p.bids)[0].submitted
		}
		if b.online {
			p.expected = append(p.expected, b)
		} else {
			p.bids = append(p.bids, b)
		}
	}

	p.formConsortia()
}

// handIn lets suppliers bid on /gys, change their price or withdraw. Some try when the time is over.
func (p *purchaseRun) handIn() {
	w, path := p.W, "//gys/cg/"+p.Number
	inTime := p.Waiting("offers") != nil && w.Now().Before(p.form.closes().Add(-time.Minute))
	p.expected = slices.DeleteFunc(p.expected, func(b *bid) bool {
		switch {
		case inTime && p.barred(b):
			if p.sendOffer(b).OK() {
				p.Failf("purchase.barred-bid", "%s has bid against the notice", b.Name)
			}
		case inTime && !w.Upset(25):
			if r := p.sendOffer(b); b.submitted <= p.form.Budget || r.Status == http.StatusSeeOther {
				mustPage(r)
				p.bids = append(p.bids, b)
				if w.Schemes(8) {
					p.resetAlone(b.Supplier)
				}
			}
		case p.At("report") || w.Now().After(p.form.Open.End()):
			if p.sendOffer(b).OK() {
				p.Failf("purchase.late-bid", "%s has bid after the closing", b.Name)
			}
		default:
			return false
		}
		return true
	})
	if i := w.Rand.IntN(len(p.bids) + 1); inTime && i < len(p.bids) && p.bids[i].online && w.Upset(12) {
		if w.Chance(60) {
			b := p.bids[i]
			b.submitted = min(b.submitted, p.form.Budget) - 100_00
			mustPage(p.sendOffer(b))
			return
		}
		mustPage(signIn(w, p.bids[i].Supplier).PostForm(path+"/withdraw", url.Values{}))
		p.bids = slices.Delete(p.bids, i, i+1)
	}
}

// row names a bidder as the form can. One that claims to be small needs its credit code.
func (p *purchaseRun) row(b *bid) sim.Object {
	row := sim.Object{"name": b.Name}
	if b.online || p.namesake(b) || b.Small || p.form.Reserve == "whole" || b.submitted%200 == 0 {
		row["code"] = b.Code
	}
	return row
}

func (p *purchaseRun) namesake(b *bid) bool {
	return slices.ContainsFunc(p.bids, func(o *bid) bool { return o != b && o.Name == b.Name })
}

// isUnopened tells whether a tender has too few bidders to be opened (财政部令第87号 art. 41).
func (p *purchaseRun) isUnopened() bool { return p.form.Channel == "tender" && len(p.bids) < 3 }

// countsFirst tells whether the opening of a tender waits, because the clerk has asked to count its paper offers.
func (p *purchaseRun) countsFirst() bool {
	if p.counted || p.form.Channel != "tender" {
		return false
	}

	p.counted = true
	online := 0
	for _, b := range p.bids {
		if b.online {
			online++
		}
	}

	if online >= 3 && p.W.Chance(50) { // the count is needless
		return false
	}
	amend(p.Case, "count")
	return true
}

// count records the paper offers, where there are any and no names are shared.
func (p *purchaseRun) count(t *sim.Turn) {
	var names []string
	for _, b := range p.bids {
		if !b.online && !p.namesake(b) {
			names = append(names, b.Name)
		}
	}
	t.Skip, t.Answer = false, procedure.Abandon
	if len(names) > 0 && p.form.Channel == "tender" {
		t.Answer, t.Form["on_paper"] = procedure.Submit, names
	}
}

// open registers the bidders and their qualification.
func (p *purchaseRun) open(t *sim.Turn) {
	w, rows := p.W, []sim.Object{}
	for _, b := range p.bids {
		b.qualified = !w.Upset(8)
		row := p.row(b)
		row["passed"] = b.qualified
		row["price"] = b.submitted
		p.registerMembers(t, b, row)
		p.excludeRefuser(t, b, row)
		if row["passed"] == false {
			row["why"] = "资格证明不齐全"
		}
		if b.online && w.Upset(3) { // overlooked
			t.Doubtful = true
			continue
		}
		rows = append(rows, row)
	}

	t.Form["bidders"] = rows
	t.Done = func(r *sim.Response) {
		if r.OK() && len(rows) < len(p.bids) {
			p.Failf("purchase.bid-lost", "%d have bid, and %d are registered", len(p.bids), len(rows))
		}
	}
}

// evaluate has the committee judge the offers, and the clerk type its report.
func (p *purchaseRun) evaluate(turn *sim.Turn) {
	w := p.W
	for _, field := range []string{"sheets", "ranking", "tie_by", "tie_note"} {
		delete(turn.Form, field)
	}
	if w.Upset(5) { // with the prices in sight
		p.chooseScoring(turn)
		turn.Doubtful = true
	}

	judges := p.committee(turn)
	offers := []sim.Object{}
	sheets := []sim.Object{}
	rows := map[*bid]sim.Object{}
	for i, b := range p.bids {
		b.price = b.submitted
		b.points = int64(w.Between(40, 68))
		b.valid = false
		if p.form.negotiated() {
			b.price = b.submitted / 100_00 * 98_00
		}
		final, submitted := p.finals.prices[b]
		if submitted {
			b.price = final
		}
		if twin := slices.IndexFunc(p.bids[:i], func(o *bid) bool { return o.price == b.price }); twin >= 0 {
			b.points = p.bids[twin].points
		}

		if !b.qualified || (submitted && final == 0) {
			continue
		}
		if !submitted && len(offers) > 0 && w.Upset(5) { // the supplier has left, which only a negotiation allows
			turn.Doubtful = turn.Doubtful || !p.form.negotiated()
			continue
		}

		doubted := 5
		// committees look hardest at the cheapest
		if !slices.ContainsFunc(p.bids, func(o *bid) bool { return o.submitted < b.submitted }) {
			doubted = 30
		}

		b.valid = b.price <= p.form.limit() && !w.Chance(doubted)
		rows[b] = p.offerRow(turn, b)
		offers = append(offers, rows[b])

		if p.form.scored() && b.valid {
			sheets = append(sheets, p.sheets(judges, b)...)
		}
	}

	turn.Form["offers"] = offers
	if len(sheets) > 0 {
		turn.Form["sheets"] = sheets
	}
	takeProposed(turn, "withdrawn")
	p.tamperWithFinals(turn, rows)
	sitCommittee(p.Case, turn, p.onlineBidders()) // before the ranking, which counts the marks that were saved online

	if slices.ContainsFunc(turn.Precheck().Findings, func(f procedure.Finding) bool {
		return f.Code == "purchase.tie"
	}) {
		p.breakTie(turn, rows)
	}

	takeProposed(turn, "ranking")
}

// committee names the members. Sometimes one is tied to a bidder, whose name he writes his own way.
func (p *purchaseRun) committee(t *sim.Turn) (names []string) {
	w, judges := p.W, []sim.Object{}
	for i := range 5 {
		names = append(names, fmt.Sprintf("评委%c", "ABCDE"[i]))
		judges = append(judges, sim.Object{"name": names[i], "expert": i > 0})
	}

	t.Form["judges"] = judges
	if len(p.bids) == 0 || !w.Upset(5) {
		return names
	}
	tied := sim.Pick(w, sim.Pick(w, p.bids).firms())
	judges[1]["ties"], t.Doubtful = []string{
		sim.Pick(w, []string{tied.Name, " " + tied.Name, strings.TrimSuffix(tied.Name, "服务中心")}),
	}, true

	t.Done = func(r *sim.Response) {
		if r.OK() {
			p.Failf("purchase.conflict", "a member with ties to %s has judged", tied.Name)
		}
	}
	return names
}

func (p *purchaseRun) offerRow(t *sim.Turn, b *bid) sim.Object {
	row := p.row(b)
	b.typed = b.price
	if !p.form.negotiated() && p.W.Upset(4) { // a slip, or a favour
		b.typed, t.Doubtful = b.price-int64(p.W.Between(1, 9))*100_00, true
	}

	row["price"] = b.typed
	if b.price < p.form.Budget*3/4 {
		row["proof"] = "已听取说明，成本测算可信"
	}
	if !b.valid {
		row["void"], row["proof"] = true, "评审小组认定不能诚信履约"
	}
	if b.typed > p.form.limit() && p.W.Upset(25) { // the limit is overlooked
		row["void"], t.Doubtful = false, true
	}

	p.declareSize(t, b, row)
	return row
}

func (p *purchaseRun) sheets(judges []string, b *bid) (all []sim.Object) {
	bidder := b.label()
	if p.namesake(b) {
		bidder = b.Code
	}
	for _, judge := range judges {
		all = append(all, sim.Object{
			"expert": judge,
			"bidder": bidder,
			"marks":  fmt.Sprint(b.points-28, " ", 28),
			"total":  fmt.Sprint(b.points),
		})
	}
	return all
}

// breakTie orders the offers with equal scores and prices.
func (p *purchaseRun) breakTie(t *sim.Turn, rows map[*bid]sim.Object) {
	t.Form["tie_by"], t.Form["tie_note"] = "lot", "在监督人员见证下确定"
	if p.form.Channel == "talks" {
		t.Form["tie_by"] = "merit"
	}
	for i, b := range p.bids {
		equal := func(o *bid) bool { return o != b && o.valid && o.typed == b.typed }
		if b.valid && slices.ContainsFunc(p.bids, equal) {
			rows[b]["tie"] = len(slices.DeleteFunc(slices.Clone(p.bids[:i]), func(o *bid) bool { return !equal(o) })) +
				1
		}
	}
}
