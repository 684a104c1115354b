package purchases

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/rules"
	"gongzhi/test/sim"
)

// smallPurchaseModel drives 小额采购. Several purchases of few items run side by side, so that their sums meet.
func smallPurchaseModel() sim.Model {
	return sim.Model{
		Name:   "small",
		Kinds:  []procedure.Kind{"small-purchase"},
		Weight: 2,
		Rounds: 3,
		File:   fileSmallPurchases,
		Drive:  driveSmallPurchase,
	}
}

// smallForm is what the model reads of the form.
type smallForm struct {
	Item, Supplier, Voucher string
	Amount, Final           int64
	Quotes                  []struct{ Price int64 }
	Communities             []string
	From, Until             calendar.Date
	WhyFew                  string        `json:"why_few"`
	WhyChosen               string        `json:"why_chosen"`
	SignedOn                calendar.Date `json:"signed_on"`
	AcceptedOn              calendar.Date `json:"accepted_on"`
	PaidOn                  calendar.Date `json:"paid_on"`
}

func fileSmallPurchases(w *sim.World) {
	if len(w.Cases) == 0 && w.Chance(50) {
		adoptColleagueReview(w)
	}
	street := sim.Pick(w, w.Streets).Code
	for range w.Between(2, 4) {
		if w.Tape != nil { // a correction tells earlier purchases from later ones by their time
			w.Advance(w.Now().Add(time.Minute))
		}
		if w.Chance(15) {
			contractWithoutCase(w, street)
		}

		form := sim.Object{
			"title":       "社区活动",
			"item":        usualItem(w),
			"budget_line": "社区工作经费",
			"communities": w.SomeCommunities(street),
		}

		if w.Chance(40) { // the sums of the usual items soon need a contract
			form["item"] = sim.Pick(w, purchaseItems)
		}

		w.FillOptional(form, sim.Object{"need": "重阳节活动用"})
		doubtful := planSmallPurchase(w, form)
		_, r := w.File(w.Actor(street, procedure.StreetOffice), "small-purchase", form)
		if !r.OK() && !doubtful && !r.Says("small.limit") {
			w.Failf("refused.small-purchase", "", "%v is valid: %s", form, r)
		}
	}
}

// adoptColleagueReview has a colleague approve the first tier alone, and review the third before the head.
func adoptColleagueReview(w *sim.World) {
	adoptRules(w, map[string]int{"tier1_approver": 0, "tier3_approver": 2})
	w.Memory[colleagueReview] = true
}

// adoptRules has the district set some parameters of purchases.
func adoptRules(w *sim.World, values map[string]int) {
	var settings []sim.Object
	for _, key := range slices.Sorted(maps.Keys(values)) {
		settings = append(settings, sim.Object{
			"pack":     "purchase",
			"key":      key,
			"value":    values[key],
			"document": "临河区小额采购办法",
			"number":   "临政办〔2026〕5号",
		})
	}

	var v struct {
		Version  int
		Proposal struct{ ID string }
	}
	w.Admin.Get("/rules").Into(&v)
	choices := sim.Object{"settings": settings}
	w.Admin.Post("/rules/proposal", sim.Object{"base": v.Version, "choices": choices, "reason": "区里发了新文件"}).Into(&v)
	w.Auditor.Post("/remedies/"+v.Proposal.ID+"/confirm", sim.Object{"reason": "已核对文件"}).Must()
}

// planSmallPurchase fills in sum, quotes and days. It reports whether the clerk has left out something that the
// tier may require.
func planSmallPurchase(w *sim.World, form sim.Object) (doubtful bool) {
	amount := sim.Pick(w, []int64{
		800_00, 3000_00, 3000_00, secondTier - 1, secondTier, 12_000_00, thirdTier - 1, thirdTier, 140_000_00,
		sim.PurchaseLimit,
	})
	from := w.Today().AddDays(w.Between(0, 20))
	form["supplier"] = sim.Pick(w, w.Suppliers()).Name
	form["amount"] = amount
	form["from"] = from.String()
	form["until"] = from.AddDays(w.Between(0, 40)).String()

	var quotes []sim.Object
	for i := range w.Between(0, 3) {
		quotes = append(quotes, sim.Object{
			"name":  []string{"示例-东风商行", "示例-南山文具", "示例-西湖广告"}[i],
			"price": amount + int64(w.Between(-2, 5))*100_00,
		})
	}

	form["quotes"] = quotes
	form["why_few"] = sim.GoodReason
	form["why_chosen"] = sim.GoodReason
	if !w.Upset(30) {
		return false
	}
	field := sim.Pick(w, []string{"why_few", "why_chosen", "from"})
	form[field] = sim.Object{"why_few": "", "why_chosen": "无", "from": w.Today().AddDays(-5).String()}[field]
	return true
}

// smallRun is one small purchase.
type smallRun struct {
	*sim.Case
	book *ledger // nil: no contract is signed
	rare sim.Scenario
	smallAudit
}

func driveSmallPurchase(c *sim.Case) sim.Driver {
	p := &smallRun{Case: c, rare: sim.DrawScenario(c.W, 60, "overrun")}
	p.colleague = c.W.Memory[colleagueReview] != nil
	return sim.Driver{
		Step:   c.SamplePapers,
		Answer: p.answer,
		Check:  p.check,
		Judges: func(stage string) bool {
			return slices.Contains([]string{"review", "approval", "meeting"}, strings.TrimPrefix(stage, "overrun_"))
		},
	}
}

func (p *smallRun) current() (f smallForm) {
	p.Decode(p.Filing.Form, &f)
	return f
}

func (p *smallRun) answer(t *sim.Turn) {
	w := p.W
	switch t.Task.Stage {
	case "revision":
		t.Form["communities"] = w.SomeCommunities(w.Successor(p.Case.Case.Unit)) // they may have moved
		t.Doubtful = planSmallPurchase(w, t.Form)
		giveUpOn(t, "small.limit", procedure.Abandon)
	case "signing":
		vary(t, w, 15)
		p.sign(t)
	case "performance":
		p.perform(t)
	case "acceptance":
		vary(t, w, 15)
		p.accept(t)
	case "overrun_review", "overrun_approval", "overrun_meeting":
		vary(t, w, 50)
	case "payment":
		t.Form["paid_on"], t.Form["voucher"] = w.Today().String(), fmt.Sprintf("P-%d", w.Requests)
		t.Form["invoice"] = fmt.Sprintf("F-%d", w.Requests)
		w.FillOptional(t.Form, sim.Object{"payee": p.current().Supplier, "account": "0012"})
		if used, _ := w.Memory["vouchers "+p.Case.Case.Unit].([]voucher); len(used) > 0 && w.Upset(30) {
			t.Form["voucher"], t.Doubtful = strings.ToLower(sim.Pick(w, used).number), true
		}
	}
}

// giveUpOn changes to another answer if the page shows a finding that no input mends.
func giveUpOn(t *sim.Turn, code string, answer procedure.Answer) {
	if slices.ContainsFunc(t.Precheck().Findings, func(f procedure.Finding) bool {
		return f.Code == code && f.Level == procedure.Block
	}) {
		t.Answer = answer
	}
}

func (p *smallRun) sign(t *sim.Turn) {
	w, f := p.W, p.current()
	t.Form["signed_on"] = w.Today().String()
	delete(t.Form, "provider_code")
	delete(t.Form, "advance")
	if w.Chance(80) {
		t.Form["provider_code"] = p.findSupplier().Code
	}
	if w.Chance(30) || w.ChanceOnTape(50) {
		t.Form["advance"] = f.Amount / 2
	}

	w.FillOptional(t.Form, sim.Object{"contract_no": "HT-" + p.Number})
	switch {
	case w.Upset(20):
		t.Form["signed_on"], t.Doubtful = w.Today().AddDays(sim.Pick(w, []int{-30, -1, 1})).String(), true
	case f.From.Before(w.Today()): // the approval took longer than planned
		t.Form["from"], t.Form["until"] =
			w.Today().String(), w.Today().AddDays(f.From.DaysUntil(cmp.Or(f.Until, f.From))).String()
		giveUpOn(t, rules.CodePurchaseSplit, "revise")
	}
}

func (p *smallRun) accept(t *sim.Turn) {
	w, f := p.W, p.current()
	takeProposed(t, "accepted_on", "final")
	if w.Today().Before(f.From) {
		t.Doubtful = true
		t.Skip = t.Answer == procedure.Submit && !w.Upset(20)
	}

	last := cmp.Or(f.Until, f.From)
	if w.Calm && t.Answer == procedure.Submit && purchases.IsFarAhead(w.Today(), last, f.From, last) {
		t.Skip = true
		p.Idle = 0 // waiting for the work to end is no dead end
	}

	switch {
	case !t.Doubtful && p.rare.Take("overrun"):
		t.Form["final"] = sim.Pick(w, []int64{f.Amount + 1, thirdTier})
	case w.Upset(55):
		t.Form["final"] = sim.Pick(w, []int64{
			f.Amount / 2, f.Amount - 1, f.Amount + 1, secondTier, thirdTier, sim.PurchaseLimit,
		})
	default:
		return
	}

	t.Form["why_over"], t.Form["why_unmet"] = "现场增加了数量", "当天来不及重新报批"
	t.Doubtful = t.Doubtful ||
		slices.ContainsFunc(t.Precheck().Findings, func(f procedure.Finding) bool { return f.Code == "small.limit" })
}

func (p *smallRun) findSupplier() *sim.Supplier {
	all, name := p.W.Suppliers(), p.current().Supplier
	return all[slices.IndexFunc(all, func(s *sim.Supplier) bool { return s.Name == name })]
}

// perform keeps the contract's book until nothing is left to do in it.
func (p *smallRun) perform(turn *sim.Turn) {
	w, f := p.W, p.current()
	if p.book == nil {
		p.book = &ledger{
			w:           w,
			unit:        p.Case.Case.Unit,
			number:      p.Number,
			channel:     "below_limit",
			provider:    p.findSupplier(),
			price:       f.Amount,
			budget:      f.Amount,
			communities: f.Communities,
			signed:      f.SignedOn,
			from:        f.From,
			until:       cmp.Or(f.Until, f.From),
		}
	}

	l := p.book
	w.Memory["small book "+p.Number] = l
	l.register()

	milestone := sim.Object{
		"name":  "追加",
		"due":   l.until.String(),
		"items": []sim.Object{{"name": "追加的服务", "fen": l.price / 20}},
	}

	switch {
	case w.Upset(10) &&
		l.write("supplement", sim.Object{
			"number":    "B-1",
			"signed":    w.Today().String(),
			"why":       "人数增加",
			"milestone": milestone,
		}, true):
		p.Failf("small.unapproved", "the ledger takes a supplement that nobody has approved")
	case w.Upset(15):
		l.terminate("refusal")
	case !w.Today().Before(l.until):
		l.accept(l.until)
	default:
		p.Idle = 0 // the task has no timer, and waiting for the delivery is no dead end
	}

	turn.Skip = l.open() && !w.Upset(20)
	if !l.open() {
		l.close()
	}
	l.hasClosed(turn)
	turn.Answer = procedure.Paid
	if l.terminated != w.Upset(10) {
		turn.Answer = "ended"
	}
}
