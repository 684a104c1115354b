package purchases

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/server/purchases/tenders"
	"gongzhi/test/sim"
)

// continuation is what the model reads of lots and renewals in a form.
type continuation struct {
	Lots     []struct{ Budget int64 }
	Renewals int
	Origin   struct {
		Case      string
		Lot, Year int
	}
}

// divideOrRenew sometimes divides an application into lots, and sometimes announces renewals.
func divideOrRenew(w *sim.World, form sim.Object) {
	renewed, divided := 70, 40
	if len(w.Cases) == 0 { // many tests play only the first purchase, and each lot or year is a whole case
		renewed, divided = 25, 15
	}
	if w.Chance(renewed) {
		form["steady"], form["renewals"] = true, w.Between(1, 2)
	}

	if form["channel"] == "sole_source" || (!w.Chance(divided) && !w.ChanceOnTape(8)) {
		return
	}

	var lots []sim.Object
	communities, n := form["communities"].([]string), w.Between(2, 3)
	for i, left := 0, form["budget"].(int64); i < n; i++ {
		budget := left
		if i < n-1 {
			budget = left / 100_00 * int64(w.Between(35, 60)) / 100 * 100_00
		}
		lot := sim.Object{"title": fmt.Sprintf("第 %d 片区", i+1), "need": "按片区上门", "budget": budget}
		if i > 0 && w.Chance(50) {
			lot["communities"] = communities[:1]
		}
		lots, left = append(lots, lot), left-budget
	}

	form["lots"] = lots
	delete(form, "ceiling")
}

func (p *purchaseRun) divided() bool { return len(p.form.Lots) > 0 }

// origin is the purchase that this one continues; nil: none.
func (p *purchaseRun) origin() *purchaseRun {
	origin, _ := p.W.Memory[p.Case.Case.Parent].(*purchaseRun)
	return origin
}

// children are the lots or renewals of a purchase.
func (p *purchaseRun) children() (all []*purchaseRun) {
	for _, c := range p.W.Cases {
		if child, is := p.W.Memory[c.Number].(*purchaseRun); is && child.origin() == p {
			all = append(all, child)
		}
	}
	return all
}

// inherit gives a lot the reviews of its parent, and a renewal the winner of the year before.
func (p *purchaseRun) inherit() {
	origin := p.origin()
	if origin == nil {
		return
	}

	if origin.winner == nil || origin.divided() {
		maps.Copy(p.passed, origin.passed)
		p.reviewed = origin.reviewed
		return
	}

	winner := *origin.winner
	winner.typed = winner.price
	p.winner = &winner
	p.bids = []*bid{&winner}
	p.awarded = origin.awarded
	p.plannedLetter = noLetter
	if !slices.ContainsFunc(sim.EventsOf[procedure.Answered](origin.Case, procedure.TaskAnswered),
		func(e sim.Payload[procedure.Answered]) bool {
			return e.Value.Stage == "renewal_appraisal" && e.Value.Answer == procedure.Agree
		}) {
		p.Failf("renewal.unappraised", "%s is renewed without a passed appraisal", origin.Number)
	}
}

// answerContinued prepares the answers that lots and renewals add, or change.
func (p *purchaseRun) answerContinued(t *sim.Turn) {
	w, renewal := p.W, p.form.Origin.Year > 0
	switch stage := t.Task.Stage; {
	case stage == "start" && p.divided() && w.Upset(10):
		lots := t.Form["lots"].([]any)
		t.Form["lots"], t.Doubtful = lots[:len(lots)-1], true // they do not add up any more
	case stage == "renewal_terms":
		t.Form["budget_line"] = "下一年度的社区服务经费"
		if w.Chance(20) {
			t.Form["budget"] = p.winner.price / 1000 * 900
		}
		p.keepTerm(t, procedure.Abandon)
	case stage == "renewal_appraisal" && !t.Allows(procedure.Agree):
		t.Answer = procedure.Abandon
	case stage == "signed" && renewal:
		p.keepTerm(t, "declined")
		if !t.Allows(procedure.Submit) {
			t.Answer = "declined"
		}
		p.winner.typed = min(p.winner.price, p.form.Budget) - int64(w.Between(0, 1))*100
		price := p.winner.typed
		if t.Doubtful = w.Upset(15); t.Doubtful {
			price = p.winner.price + 100_00
		}
		t.Form["signed_on"], t.Form["parts"] =
			w.Today().String(), []sim.Object{{"day": t.Form["until"], "price": price}}
	}
}

// keepTerm lets a late renewal begin today and end as planned. It gives up where little of the year is left.
func (p *purchaseRun) keepTerm(t *sim.Turn, giveUp procedure.Answer) {
	from := sim.LaterDay(p.form.From, p.W.Today())
	t.Form["from"], t.Form["until"] = from.String(), p.form.Until.String()
	if from.DaysUntil(p.form.Until) < 30 {
		t.Answer = giveUp
	}
}

// checkRenewal: a renewal was announced, has its budget, follows a contract that stands, costs no more than was
// awarded, and all years together are three at most (政府购买服务管理办法 art. 24).
func (p *purchaseRun) checkRenewal() {
	f, before := p.form, p.origin()
	if f.Origin.Year == 0 {
		return
	}

	var price int64
	for _, part := range p.Form()["parts"].([]any) {
		price += int64(part.(map[string]any)["price"].(float64))
	}
	first := before
	for first.form.Origin.Year > 0 {
		first = first.origin()
	}

	_, funded := p.passed["renewal_funding"]
	for _, rule := range []struct {
		name   string
		broken bool
	}{
		{"unannounced", f.Origin.Year-1 > first.form.Renewals},
		{"unfunded", !funded || price > f.Budget},
		{"dearer", price > first.winner.price},
		{"after-termination", before.book == nil || before.book.terminated},
		{"overlap", !f.From.After(before.form.Until)},
		{"too-long", !f.Until.Before(first.form.From.AddMonths(36)) || !f.Until.Before(f.From.AddMonths(12))},
	} {
		if rule.broken {
			p.Failf("renewal."+rule.name, "year %d is signed for %s, from %s until %s",
				f.Origin.Year, yuan(price), f.From, f.Until)
		}
	}
}

// checkAsked: the question of a renewal has been put by the end of the first year.
func (p *purchaseRun) checkAsked() {
	f := p.form
	asked := slices.ContainsFunc(sim.EventsOf[procedure.Entered](p.Case, procedure.StageEntered),
		func(e sim.Payload[procedure.Entered]) bool {
			return e.Value.Stage == "renewal_appraisal"
		})
	if f.Renewals > 0 && f.Origin.Year == 0 && p.W.Today().After(f.Until) && !asked {
		p.Failf("renewal.unasked", "the service until %s is over, and nobody was asked about the next year", f.Until)
	}
}

// checkLots: a parent is awarded nothing itself, its lots add up, and its closing has reached those that take offers.
func (p *purchaseRun) checkLots() {
	for _, e := range sim.EventsOf[procedure.Entered](p.Case, procedure.StageEntered) {
		if p.divided() && p.rounds > 0 && e.At.After(p.invited.Start()) &&
			slices.Contains([]string{"open", "report", "signed"}, e.Value.Stage) {
			p.Failf("lots.parent-awarded", "the parent has entered %s", e.Value.Stage)
		}
	}

	if !p.divided() || p.rounds == 0 || !p.At("change") || p.gaveUpLots() {
		return
	}
	var rows []tenders.PurchaseLot
	p.W.Auditor.Get("/cases/" + p.Number + "/lots").Into(&rows)

	var sum int64
	for _, row := range rows {
		lot := p.W.Case(row.Case)
		sum += row.Budget
		if lot == nil {
			p.Failf("lots.missing", "lot %d has no case, and nobody is told", row.No)
			continue
		}
		var own struct{ Open calendar.Date }
		lot.Decode(lot.Filing.Form, &own)
		restarted := slices.ContainsFunc(sim.EventsOf[procedure.Posted](lot, procedure.NoticePosted),
			func(e sim.Payload[procedure.Posted]) bool { return e.Value.What == "void" })
		if lot.At("change") && !restarted && own.Open.Before(p.form.Open) && !correctedItself(lot) {
			p.Failf("lots.correction-lost", "the project closes on %s, and lot %d on %s", p.form.Open, row.No, own.Open)
		}
	}

	if sum != p.form.Budget {
		p.Failf("lots.sum", "the lots have %s of %s", yuan(sum), yuan(p.form.Budget))
	}
}

// correctedItself reports whether a lot has published a correction of its own.
func correctedItself(lot *sim.Case) bool {
	return slices.ContainsFunc(sim.EventsOf[procedure.Answered](lot, procedure.TaskAnswered),
		func(e sim.Payload[procedure.Answered]) bool {
			return e.Value.Stage == "change" && !strings.HasPrefix(e.Command, lot.Case.Parent)
		})
}

// gaveUpLots reports whether the clerk has chosen to leave a lot out.
func (p *purchaseRun) gaveUpLots() bool {
	return slices.ContainsFunc(sim.EventsOf[procedure.Left](p.Case, procedure.StageLeft),
		func(e sim.Payload[procedure.Left]) bool {
			return e.Value.Stage == "lots_retry" && e.Value.Answer == procedure.Abandon
		})
}

// checkLotsEnd: a parent ends after its lots, and is completed only if one of them is. When it is
// withdrawn, no lot goes on.
func (p *purchaseRun) checkLotsEnd() {
	state, completed := p.CaseDetail.Case.State, false
	for _, lot := range p.children() {
		completed = completed || lot.CaseDetail.Case.State == procedure.Completed
		if lot.Open() && state != procedure.Terminated {
			p.Failf("lots.outlived", "the parent has ended as %s, and %s goes on", state, lot.Number)
		}
	}
	result := p.CaseDetail.Case.Result
	if state != procedure.Terminated &&
		(completed != (state == procedure.Completed) || completed != strings.Contains(result, "服务已完成")) {
		p.Failf("lots.result-untrue", "a lot is completed: %t; the parent has ended as %s: %s",
			completed, state, result)
	}
}
