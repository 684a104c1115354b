package purchases

import (
	"fmt"
	"maps"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
	"gongzhi/test/sim"
)

// purchaseModel drives 政府购买服务 by all methods, and contracts that are registered without a case.
func purchaseModel() sim.Model {
	return sim.Model{
		Name:         "purchase",
		Kinds:        []procedure.Kind{"purchase"},
		Weight:       4,
		Rounds:       2,
		MaxCalmSteps: 300,
		File:         filePurchase,
		Drive:        drivePurchase,
	}
}

// tenderThreshold is the tender threshold of a county, in fen.
const tenderThreshold = 2_000_000_00

var purchaseItems = []string{"助浴服务", "助餐服务", "课后托管", "文体活动", "心理咨询", "法律援助", "楼道保洁", "就业辅导"}

var sampleContact = sim.Object{"name": "示例-岑联", "phone": "010-5550123", "address": "东关路 12 号"}

// purchaseForm is what the model reads of a form.
type purchaseForm struct {
	continuation
	bidderTerms
	Item, Channel, Reserve, Approval string
	Communities                      []string
	Budget, Weight, Deduction        int64
	Criteria                         []struct {
		Name, Standard string
		Most           int64
	}
	IntentOn                 calendar.Date `json:"intent_on"`
	Parts                    []struct{ Day calendar.Date }
	Urgent                   bool
	Start, Open, From, Until calendar.Date
	OpenAt                   string        `json:"open_at"`
	SignedOn                 calendar.Date `json:"signed_on"`
}

func (f purchaseForm) scored() bool { return f.Channel == "tender" || f.Channel == "talks" }

// negotiated tells whether suppliers name a final price after the opening.
func (f purchaseForm) negotiated() bool { return f.Channel != "tender" && f.Channel != "below_limit" }

func filePurchase(world *sim.World) {
	street := sim.Pick(world, world.Streets).Code
	for range sim.Pick(world, []int{0, 0, 1, 2}) {
		contractWithoutCase(world, street)
	}
	channel := sim.Pick(world, []string{
		"tender", "tender", "talks", "talks", "negotiation", "sole_source", "below_limit", "below_limit",
	})
	if world.ChanceOnTape(12) {
		channel = "sole_source"
	}

	budget := int64(world.Between(310, 1900)) * 1000_00
	start := sim.AddWorkingDays(world.Today().AddDays(world.Between(40, 50)), 1)
	from := start.AddDays(world.Between(45, 90))

	form := sim.Object{
		"title":       fmt.Sprintf("第 %d 项社区服务", len(world.Cases)+1),
		"nature":      "service",
		"communities": world.SomeCommunities(street),
		"need":        "每周上门两次，按月回访",
		"from":        from.String(),
		"until":       from.AddDays(world.Between(60, 360)).String(),
		"budget_line": "社区服务经费",
		"channel":     channel,
		"start":       start.String(),
	}

	switch {
	case channel == "below_limit":
		budget = int64(world.Between(3, 290)) * 1000_00
	case channel == "tender":
		budget += tenderThreshold
	case world.Chance(10) || world.ChanceOnTape(40):
		budget, form["approval"] = budget+tenderThreshold, "江财采〔2026〕3号"
	}

	form["budget"] = budget
	if channel != "below_limit" && (world.Chance(10) || world.ChanceOnTape(30)) {
		form["intent_on"] = world.Today().AddDays(-world.Between(0, 60)).String()
	}

	if channel != "below_limit" && channel != "sole_source" {
		reserve(world, form, budget)
		if world.Chance(40) || world.ChanceOnTape(30) {
			form["deposit"] = budget / 100
		}
	}

	if channel != "below_limit" && (world.Memory[entrustsAll] != nil || world.Chance(25) || world.ChanceOnTape(15)) {
		drawMandate(world, form, street)
		leaveToClerk(world, form)
	}
	world.FillOptional(form, sim.Object{"urgent": false})
	if world.Chance(10) {
		form["urgent"] = true
	}

	world.FillOptional(form, sim.Object{"contact": sampleContact})
	divideOrRenew(world, form)
	setCeilings(world, form)

	items := slices.Concat([]string{usualItem(world)}, sim.Shuffled(world, purchaseItems))
	for i, item := range items { // an item that the street has bought this year may need another method
		form["item"] = item
		c, r := world.File(world.Actor(street, procedure.StreetOffice), "purchase", form)
		if c != nil {
			checkSplit(world, c.Number, bought{street, item, channel, from.Year, budget})
			return
		}
		if i == len(items)-1 {
			r.Must()
		}
	}
}

// usualItem is one of the few items that streets buy again and again, as somebody types it.
func usualItem(w *sim.World) string {
	item := sim.Pick(w, purchaseItems[:2])
	if w.Upset(30) {
		return item[:len("助浴")] + " 服务"
	}
	return item
}

func reserve(w *sim.World, form sim.Object, budget int64) {
	switch {
	case w.Chance(20):
		form["reserve"], form["kept_small"] = "whole", budget
	case budget > tenderThreshold && (w.Chance(30) || w.ChanceOnTape(50)):
		form["reserve"] = "part"
		form["kept"] = budget / 2
		form["kept_small"] = budget / 2
	default:
		form["reserve"], form["kept_why"] = "open", "按政策优先由社会组织承接"
	}
}

// purchaseRun is what really happened in a purchase, whatever the clerk has typed.
type purchaseRun struct {
	*sim.Case
	form purchaseForm
	seen int // events

	rounds   int
	invited  calendar.Date
	sole     *sim.Supplier // whom the notice of a single source names; nil: nobody
	expected []*bid        // not handed in yet
	bids     []*bid
	counted  bool // the clerk has thought of counting the paper offers
	finals   finalRun
	report   *agencyTender   // nil: the tender is held on the platform
	scoring  string          // the rules when the offers were opened
	reviewed string          // the rules that the review group has passed
	refusers []*sim.Supplier // who may not bid again, having refused to sign
	passed   map[string]calendar.Date

	winner      *bid
	awarded     calendar.Date
	awardVoided bool // by a remedy

	letters   []*letter
	suspended map[string]calendar.Date // by complaint, since when
	book      *ledger                  // nil: no contract is signed
	paidParts int
	cancelled []*ledger // by a remedy, and not closed yet

	// What the case has drawn to happen once, also in a calm world.
	detours       detours
	plannedLetter letterPlan
	quits         bool // the supplier, under the contract
}

func drivePurchase(c *sim.Case) sim.Driver {
	p := &purchaseRun{Case: c, passed: map[string]calendar.Date{}, suspended: map[string]calendar.Date{}}
	p.detours = drawDetours(c.W, purchaseDetours)
	p.plannedLetter = drawLetterPlan(c.W)
	p.quits = c.W.Chance(12) || c.W.ChanceOnTape(20)
	c.W.Memory[c.Number] = p
	p.inherit()
	for _, action := range sim.PurchaseActions {
		c.W.Coverage[action] += 0
	}

	return sim.Driver{
		Judges: func(stage string) bool {
			return slices.Contains([]string{"funding", "counsel", "review", "decide", "renewal_funding"}, stage)
		},
		Step: func() {
			p.handIn()
			p.submitFinals()
			p.correspond()
			p.perform()
			p.placeNotice()
			p.SamplePapers()
		},
		Answer: p.answer,
		Check:  p.check,
	}
}

func (p *purchaseRun) answer(turn *sim.Turn) {
	world := p.W
	switch turn.Task.Stage {
	case "need":
		turn.Form["survey"] = world.Today().String()
		turn.Form["asked"] = sim.SupplierNames[:3]
		turn.Form["heard"] = "采纳了增加回访的意见"
		postponeTerm(p.Case, turn, sim.LaterDay(world.Today(), dayIn(turn, "start")).AddDays(45))
		tenderIfSplit(turn)
		p.chooseScoring(turn)
	case "start":
		p.invite(turn)
	case "change":
		turn.Skip = !world.Upset(6) && (turn.Form["change"] != nil || !world.ChanceOnTape(20))
		turn.Form["change"] = "回访改为每两周一次。"
		if turn.Doubtful = world.Upset(25); !turn.Doubtful { // a late change must postpone the closing
			turn.Form["open"] = sim.AddWorkingDays(sim.LaterDay(dayIn(turn, "open"), world.Today().AddDays(21)), 1).
				String()
		}
	case "argument":
		vary(turn, world, 50)
	case "open":
		if turn.Skip = p.countsFirst(); !turn.Skip {
			p.open(turn)
		}
	case "count":
		p.count(turn)
	case "final_prices":
		p.callFinals(turn)
	case "report":
		if turn.Skip = p.awaitsFinals(turn); !turn.Skip {
			p.evaluate(turn)
		}
	case "again":
		p.restart(turn)
		tenderIfSplit(turn)
		p.chooseScoring(turn)
	case "signed":
		p.sign(turn)
	case "accepted":
		p.book.accept(p.form.Parts[p.paidParts].Day)
		if p.book.hasClosed(turn) {
			return
		}
		takeProposed(turn, "checked")
		if world.Upset(8) {
			turn.Form["checked"], turn.Doubtful = []sim.Object{{"item": "全部服务", "passed": true}}, true
		}
	case "payment", "final_account":
		p.book.settle()
		if p.book.isPaymentHeld {
			turn.Skip = true
			return
		}
		if p.book.hasClosed(turn) {
			return
		}
	case "termination":
		turn.Skip, turn.Answer = false, procedure.Abandon
		if p.book != nil && p.book.terminated {
			turn.Answer = procedure.Publish
		}
		if world.Tape != nil {
			takeProposed(turn, "terminated_on")
		}
	case "correction":
		p.book.answerCorrection(turn)
	case "contract_change":
		p.announceChange(turn)
	case "archive":
		p.book.close()
	}

	if slices.Contains([]string{"need", "start", "again"}, turn.Task.Stage) {
		dropAgent(turn)
	}
	p.fillOptional(turn)
	if turn.Task.Stage == "change" { // the need is changed by a correction
		turn.Form["change_was"], turn.Form["change"] = "响应文件一式两份。", "响应文件一式三份。"
	}

	p.chooseTerms(turn)
	p.tryReport(turn)
	p.detours.take(turn)
	p.answerContinued(turn)
}

// demandedFields returns values for what the notice of a stage must state.
func demandedFields(stage string) sim.Object {
	return map[string]sim.Object{
		"start":  {"contact": sampleContact, "place": "街道办事处 201 室"},
		"result": {"awardee": sim.Object{"address": "江宁路 20 号", "phone": "010-5550166"}},
	}[stage]
}

// FillOptional writes the fields of a stage on which nothing in the model depends.
func (p *purchaseRun) fillOptional(t *sim.Turn) {
	w := p.W
	w.FillOptional(t.Form, map[string]sim.Object{
		"need":   {"qualifications": "有养老服务的经验", "advance_rate": 10, "bond_rate": 2},
		"start":  {"deposit_account": "示例-街道办事处 6200 0001"},
		"change": {"change_was": "每月回访一次。"},
		"report": {"meeting": sim.Object{"day": w.Today().String(), "talks": "澄清了人员安排", "dissent": "没有不同意见"}},
		"signed": {"contract_no": "HT-" + p.Number, "pay_within": 30, "performance_bond": 100_00},
	}[t.Task.Stage])

	maps.Copy(t.Form, demandedFields(t.Task.Stage))
	if t.Task.Stage == "start" && p.form.Channel == "sole_source" {
		p.sole = p.interested()[0]
		maps.Copy(t.Form, soleSourceFields(p.sole))
	}
}

// soleSourceFields returns what the notice of a single source must state.
func soleSourceFields(sole *sim.Supplier) sim.Object {
	return sim.Object{
		"sole":         sim.Object{"supplier": sole.Name, "address": "江宁路 20 号", "reasons": "本区只有这一家"},
		"sole_experts": []sim.Object{{"name": "示例-论证人", "employer": "示例-职业学院", "title": "教授", "opinion": "同意"}},
		"finance":      sampleContact,
	}
}

// tenderIfSplit changes to a tender where a postponed service has come into a year in which the street has
// bought the same item.
func tenderIfSplit(t *sim.Turn) {
	split := func(f procedure.Finding) bool { return f.Level == procedure.Block && f.Code == rules.CodePurchaseSplit }
	if !slices.ContainsFunc(t.Precheck().Findings, split) {
		return
	}
	delete(t.Form, "kept")
	delete(t.Form, "kept_small")
	t.Form["channel"] = "tender"
	t.Form["reserve"] = "open"
	t.Form["kept_why"] = "按政策优先由社会组织承接"
}

func (p *purchaseRun) invite(t *sim.Turn) {
	w := p.W
	postponeTerm(p.Case, t, w.Today().AddDays(30))
	takeProposed(t, "open")
	delete(t.Form, "open_at")
	if w.Chance(70) {
		t.Form["open_at"] = sim.Pick(w, []string{"09:30", "9点", "14：00"})
	}
	if t.Doubtful = w.Upset(8); t.Doubtful {
		t.Form["open"] = dayIn(t, "open").AddDays(-w.Between(1, 9)).String()
	}
	if w.Upset(15) { // rules that were reviewed are reviewed again
		p.chooseScoring(t)
	}
}

// chooseScoring writes scoring rules that the law admits.
func (p *purchaseRun) chooseScoring(t *sim.Turn) {
	w, f := p.W, p.form
	f.Channel, _ = t.Form["channel"].(string)
	f.Reserve, _ = t.Form["reserve"].(string)
	for _, field := range []string{"weight", "deduction", "criteria"} {
		delete(t.Form, field)
	}

	if f.Reserve == "open" && (f.scored() || f.Channel == "negotiation") {
		t.Form["deduction"] = w.Between(10, 20)
	}

	if f.scored() {
		weight := w.Between(10, 30)
		t.Form["weight"] = weight
		t.Form["criteria"] = []sim.Object{
			{"name": "服务方案", "most": 40, "standard": "每缺一个方面扣 10 分"},
			{"name": "人员", "most": 60 - weight, "standard": "每有一人持证得 5 分"},
		}
	}
}

// restart gives up after a few rounds, and otherwise begins anew with open competition.
func (p *purchaseRun) restart(t *sim.Turn) {
	w := p.W
	if w.Calm && p.rounds > 2 {
		t.Answer = procedure.Abandon
	}
	t.Form["start"] = sim.AddWorkingDays(w.Today(), 1).String()
	postponeTerm(p.Case, t, w.Today().AddDays(45))
	if p.form.Channel == "sole_source" {
		t.Form["channel"] = "talks"
	}
	if p.form.Channel != "below_limit" {
		delete(t.Form, "kept")
		delete(t.Form, "kept_small")
		t.Form["reserve"], t.Form["kept_why"] = "open", "上一次符合要求的供应商太少"
	}
}

// sign divides the winner's price into parts. The paper may bear an earlier day than that of the entry.
func (p *purchaseRun) sign(t *sim.Turn) {
	w := p.W
	if p.winner == nil {
		w.Fatalf("purchase.no-winner", p.Number, "a contract is to be signed, and no notice has named a bidder")
	}
	if w.Upset(12) {
		t.Answer = "declined"
	}
	if slices.ContainsFunc(p.cancelled, func(l *ledger) bool { return l.signed == w.Today() }) {
		t.Skip = true // a new contract bears a later date than the cancelled one
	}

	delete(t.Form, "signed_on")
	w.FillOptional(t.Form, sim.Object{"signed_on": w.Today().String()})
	if w.Upset(25) {
		t.Form["signed_on"], t.Doubtful = w.Today().AddDays(-w.Between(1, 12)).String(), true
	}
	if w.Upset(10) {
		t.Doubtful = true // the term is not looked at
	} else {
		postponeTerm(p.Case, t, w.Today())
	}
	if dayIn(t, "from").Year != p.form.From.Year {
		giveUpOn(t, rules.CodePurchaseSplit, "declined")
	}

	from := dayIn(t, "from")
	until := dayIn(t, "until")
	n := w.Between(1, 3)
	var parts []sim.Object
	for i, left := 1, p.winner.typed; i <= n; i++ {
		price := left / int64(n-i+1)
		parts = append(parts, sim.Object{"day": from.AddDays(from.DaysUntil(until) * i / n).String(), "price": price})
		left = left - price
	}

	delete(t.Form, "provider_code")
	if w.Chance(70) {
		t.Form["provider_code"] = p.winner.Code
	}
	takeProposed(t, "advance", "performance_bond")
	if w.Chance(25) {
		t.Form["advance"] = p.winner.typed * int64(w.Between(1, 8)) / 10
	}

	t.Form["parts"] = parts
	if w.Upset(6) {
		parts[0]["price"], t.Doubtful = p.winner.typed+1000_00, true
	}
}

// perform keeps the contract book between the tasks. A supplier may quit.
func (p *purchaseRun) perform() {
	w := p.W
	for _, l := range p.cancelled {
		l.annul()
	}
	p.cancelled = nil
	if p.book == nil {
		return
	}

	p.book.step()
	p.book.remind(p.Case)
	if _, ended := p.passed["termination"]; !ended && !p.book.terminated && ((p.quits && w.Chance(20)) || w.Upset(2)) {
		p.book.terminate(sim.Pick(w, []string{
			"refusal", "refusal", "agreement", "breach", "force_majeure", "public_interest",
		}))
		w.Observe()
	}

	if _, ended := p.passed["termination"]; !ended && p.book.terminated && !p.At("termination") && !w.Upset(70) {
		amend(p.Case, "termination")
	}
}
