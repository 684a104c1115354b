package purchases

import (
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

// closes is when offers close.
func (f purchaseForm) closes() time.Time {
	at, err := time.ParseInLocation("2006-01-02 15:04", f.Open.String()+" "+f.OpenAt, calendar.Zone)
	if err != nil {
		return f.Open.Start()
	}
	return at
}

// finalRun is what has happened to the final prices in one round of offers.
type finalRun struct {
	wanted bool // the clerk will call for them
	until  time.Time
	due    []*bid         // invited, and nothing submitted in this round yet
	paper  bool           // a price on paper is still missing
	prices map[*bid]int64 // accepted online, or entered from paper before the opening; 0: the bidder has left
}

func (f finalRun) sealed(now time.Time) bool {
	return now.Before(f.until) && (len(f.due) > 0 || f.paper)
}

// awaitsFinals tells whether the report has to wait, and calls for final prices first where the clerk wants them.
func (p *purchaseRun) awaitsFinals(t *sim.Turn) bool {
	w, f := p.W, &p.finals
	if f.sealed(w.Now()) {
		if !slices.ContainsFunc(t.Precheck().Findings, func(f procedure.Finding) bool {
			return f.Code == "purchase.final_sealed"
		}) &&
			w.Now().Before(f.until) {
			p.Failf("purchase.final-unsealed", "the report can be sent before %s", f.until)
		}
		if w.Upset(10) { // the time was wrong
			amend(p.Case, "final_prices")
		}
		return true
	}

	if (p.form.Channel == "talks" || p.form.Channel == "negotiation") && (f.wanted || w.Upset(4)) {
		f.wanted = false
		amend(p.Case, "final_prices")
		return true
	}

	return false
}

// callFinals opens a round, or moves the end of the running one.
func (p *purchaseRun) callFinals(t *sim.Turn) {
	w, f := p.W, &p.finals
	t.Skip, t.Answer = false, procedure.Submit
	if w.Upset(10) || (p.form.Channel != "talks" && p.form.Channel != "negotiation") {
		t.Answer = procedure.Abandon
		return
	}

	until := w.Now().Add(time.Duration(w.Between(30, 300)) * time.Minute).Truncate(time.Minute)
	t.Form["final_day"], t.Form["final_at"] = calendar.DateOf(until).String(), until.In(calendar.Zone).Format("15:04")
	rows := []sim.Object{}
	onPaper := map[*bid]int64{}
	missing := false
	var invited []*bid
	for _, b := range p.bids {
		last, has := f.prices[b]
		switch {
		case !b.qualified || (has && last == 0):
		case b.online:
			invited = append(invited, b)
		case has || w.Chance(70):
			row := p.row(b)
			onPaper[b] = b.submitted / 100_00 * 98_00
			row["price"], rows = onPaper[b], append(rows, row)
		default:
			missing = true
		}
	}

	t.Form["final_paper"] = rows
	running := f.sealed(w.Now())
	t.Done = func(r *sim.Response) {
		if !r.OK() {
			return
		}
		f.until, f.paper = until, missing
		if !running {
			f.due = invited
		}
		if f.prices == nil {
			f.prices = map[*bid]int64{}
		}
		for b, fen := range onPaper {
			f.prices[b] = fen
		}
	}
}

// submitFinals lets the invited suppliers name a price or leave. Some stay silent, and some try when it is too late.
func (p *purchaseRun) submitFinals() {
	w := p.W
	f := &p.finals
	path := "//gys/cg/" + p.Number + "/final"
	if len(f.due) == 0 || !p.At("report") {
		return
	}

	late := !w.Now().Before(f.until)
	f.due = slices.DeleteFunc(f.due, func(b *bid) bool {
		fen := b.submitted / 100_00 * int64(w.Between(90, 102)) * 100
		submit := func(fen int64) *sim.Response {
			return signIn(w, b.Supplier).PostForm(path, url.Values{"price": {yuan(fen)}})
		}
		switch {
		case late:
			if submit(fen).Status == http.StatusSeeOther {
				p.Failf("purchase.final-late", "%s has submitted after %s", b.Name, f.until)
			}
			return true
		case w.Upset(30) || f.until.Sub(w.Now()) < time.Minute:
			return false
		case w.Chance(8):
			fen = 0
			mustPage(signIn(w, b.Supplier).PostForm(path+"/leave", url.Values{}))
		default:
			mustPage(submit(fen))
			w.Coverage.Reach(sim.FinalPriceOnline)
		}

		f.prices[b] = fen
		if w.Upset(20) && submit(fen+100).Status == http.StatusSeeOther {
			p.Failf("purchase.final-changed", "%s has submitted twice", b.Name)
		}
		return true
	})

	var seen struct {
		Finals []struct {
			State  string
			Prices []sim.Object
		}
	}

	w.Auditor.Get("/cases/" + p.Number + "/offers").Into(&seen)
	if last := seen.Finals[len(seen.Finals)-1]; f.sealed(w.Now()) && (last.State != "sealed" || len(last.Prices) > 0) {
		p.Failf("purchase.final-unsealed", "final prices can be read before %s", f.until)
	}
}

// tamperWithFinals sometimes overtypes or drops a final price that came online.
func (p *purchaseRun) tamperWithFinals(t *sim.Turn, rows map[*bid]sim.Object) {
	i := slices.IndexFunc(p.bids, func(b *bid) bool { return b.online && p.finals.prices[b] > 0 })
	if i < 0 || !p.W.Upset(15) {
		return
	}

	b := p.bids[i]
	rows[b]["price"], t.Doubtful = b.price-100, true
	if p.W.Chance(50) {
		offers, _ := t.Form["offers"].([]sim.Object)
		t.Form["offers"] = slices.DeleteFunc(offers, func(o sim.Object) bool { return o["price"] == b.price-100 })
	}

	t.Done = func(r *sim.Response) {
		if r.OK() {
			p.Failf("purchase.final-overtyped", "the report lacks the final price of %s", b.Name)
		}
	}
}

// checkOwnResults: each online bidder reads its own result, and only the winner that it has won.
func (p *purchaseRun) checkOwnResults() {
	if p.winner == nil || !p.Open() {
		return
	}
	for _, b := range p.bids {
		if !b.online {
			continue
		}
		_, own, told := strings.Cut(string(signIn(p.W, b.Supplier).Get("//gys/cg/"+p.Number).Body),
			`aria-label="贵单位的评审结果"`)
		if own, _, _ = strings.Cut(own, "</section>"); !told || (b != p.winner && strings.Contains(own, "贵单位成交")) {
			p.Failf("purchase.own-result", "%s wins, and %s reads: %s", p.winner.Name, b.Name, own)
		}
	}
}
