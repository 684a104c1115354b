package purchases

import (
	"fmt"
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/contracts"
	"gongzhi/test/sim"
)

// ledger is a contract as it was signed, with a tally of the entries that its book has admitted.
type ledger struct {
	w                     *sim.World
	unit, number, channel string // number: of the case; empty: there is none
	provider              *sim.Supplier
	codeKnown             bool // the case has seen the provider's credit code
	price, budget         int64
	communities           []string
	signed, from, until   calendar.Date
	faulty                bool         // the next item that is judged must be reworked
	rare                  sim.Scenario // see drawContractScenario

	view                  contractView
	fromSigning           bool // the signing has registered it, with the whole budget of the purchase
	acceptances, payments []movement
	bounced               []movement // the payments that the bank has returned
	repayments            []movement // by the provider, below zero
	lastVerdicts          []sim.Object
	heard                 int
	added, cut            int64 // by a supplement, and by an agreed reduction
	returned, writtenOff  int64
	terminated            bool
	isPaymentHeld         bool   // a remedy has stopped a payment since settle began
	earned                int64  // what a termination has stated beyond the accepted value, or below it
	spent                 *int64 // the spent part of a grant, once it is settled
	reversals
}

// movement is money that was accepted or paid for a milestone.
type movement struct {
	milestone int
	day       calendar.Date
	fen       int64
	gross     int64 // the value of an acceptance before the advance is set off
	seq       int   // the number of its entry
	voucher   string
	isAhead   bool // it was entered as already paid
}

// contractView is what the model reads of the page of a contract.
type contractView struct {
	ID    string
	Terms struct {
		Number, Channel string
		Provider        struct{ Name, Code string }
		Price, Budget   int64
		Communities     []string
		Signed          calendar.Date
		Term            struct{ From, Until calendar.Date }
	}
	Stages   []stageView
	Earned   int64
	Bonds    []struct{ Kind, Returned string }
	Accounts []struct {
		Account string
		Fen     int64
	}
	Lines []struct {
		Seq               int
		Text              string
		Agreement         bool
		Warnings          []procedure.Finding
		Returnable        struct{ ID string }
		Pending, Reversed bool
	}
	Back                 int64
	Finished, Unrecorded bool
	Void, Settles        bool
	EarnedOpen           bool `json:"earned_open"`
	FollowsCase          bool `json:"follows_case"`
}

type stageView struct {
	Advance, Refused bool
	Due              calendar.Date
	PayBy            string `json:"pay_by"`
	Accepted, Paid   int64
	Items            []struct {
		Verdict string
		Fen     int64
		SetOff  int64 `json:"set_off"`
	}
}

func (l *ledger) clerk() *sim.Actor { return l.w.Actor(l.unit, procedure.StreetOffice) }

// contractWithoutCase registers a contract that was made outside the system, and plays it to its end.
func contractWithoutCase(world *sim.World, street string) {
	today := world.Today()
	currentLedger := &ledger{
		w:           world,
		unit:        street,
		provider:    sim.Pick(world, world.Suppliers()),
		channel:     "below_limit",
		budget:      int64(world.Between(3, 290)) * 1000_00,
		communities: world.SomeCommunities(street),
		signed:      today.AddDays(-60),
		from:        today.AddDays(-55),
		until:       today.AddDays(-1),
	}

	if world.Upset(15) {
		currentLedger.budget *= 20
	}
	currentLedger.price = currentLedger.budget

	half := func(name string, due calendar.Date) any {
		return sim.Object{
			"name":  name,
			"due":   due.String(),
			"items": []any{sim.Object{"name": "服务", "fen": float64(currentLedger.price / 2)}},
		}
	}

	purchase := bought{street, usualItem(world), currentLedger.channel, currentLedger.from.Year, currentLedger.budget}
	terms := sim.Object{
		"title":       "小额服务",
		"item":        purchase.item,
		"communities": currentLedger.communities,
		"channel":     currentLedger.channel,
		"price":       currentLedger.price,
		"budget":      currentLedger.budget,
		"signed":      currentLedger.signed.String(),
		"term": sim.Object{
			"from":       currentLedger.from.String(),
			"until":      currentLedger.until.String(),
			"fixed":      false,
			"continuous": false,
			"funded":     false,
			"stable":     false,
		},
		"milestones": []any{half("前期", today.AddDays(-30)), half("后期", currentLedger.until)},
	}

	by := currentLedger.clerk()
	r := by.Post("/contracts", currentLedger.complete(terms))
	if !r.OK() {
		world.Failf("refused.contract", "", "%s", r)
		return
	}

	r.Into(&currentLedger.view)
	if currentLedger.brokeLimit() {
		currentLedger.checkBarredByLimit()
		return
	}
	checkSplit(world, currentLedger.view.ID, purchase)
	currentLedger.confirm(by)
	currentLedger.settle()

	for due := today.AddDays(-30); currentLedger.open(); due = currentLedger.until {
		if world.Upset(30) {
			currentLedger.reduce()
		}
		currentLedger.accept(due)
		currentLedger.correct()
		if world.Upset(30) {
			currentLedger.terminate("refusal")
		}
	}

	currentLedger.close()
	currentLedger.checkClosed()
	if currentLedger.terminated {
		purchase.budget = currentLedger.worth()
	}

	noteBought(world, purchase)
}

// complete adds what only the paper says: number, budgets of the years, items, an advance, a deposit.
func (l *ledger) complete(terms sim.Object) sim.Object {
	w := l.w
	terms["pay_within"] = 30
	if terms["number"] == nil || terms["number"] == "" {
		terms["number"] = fmt.Sprintf("HT-%d", w.Requests)
	}

	terms["provider"] = sim.Object{"name": l.provider.Name, "code": l.provider.Code}
	if slices.ContainsFunc(w.Suppliers(), func(s *sim.Supplier) bool {
		return s.Name == l.provider.Name && s.Code != l.provider.Code
	}) {
		terms["renamed"] = "两家单位同名"
	}

	var funds []sim.Object
	for year := range 4 {
		funds = append(funds, sim.Object{"year": l.signed.Year + year, "fen": l.budget, "basis": "部门预算"})
	}
	funds[0]["fen"] = l.price
	terms["funds"] = funds
	milestones := terms["milestones"].([]any)
	last := milestones[len(milestones)-1].(sim.Object)

	fen := int64(last["items"].([]any)[0].(sim.Object)["fen"].(float64))
	if milestones[0].(sim.Object)["advance"] != true && l.channel != "grant" && w.Chance(40) {
		advance := fen / 2
		terms["milestones"] = append([]any{
			sim.Object{
				"name":    "预付款",
				"due":     l.from.String(),
				"advance": true,
				"items":   []sim.Object{{"name": "启动", "fen": advance}},
			},
		}, milestones...)
		fen -= advance
	}

	last["items"] = []sim.Object{{"name": "上门", "fen": fen / 2}, {"name": "回访", "fen": fen - fen/2}}
	if bonds, _ := terms["bonds"].([]any); len(bonds) > 0 { // the case has named the sum
		bonds[0].(sim.Object)["due"] = l.until.AddDays(30).String()
	} else if l.channel != "grant" && w.Chance(30) {
		terms["bonds"] = []sim.Object{{"kind": "performance", "fen": l.price / 20, "due": l.until.AddDays(30).String()}}
	}

	return terms
}

// register begins the book from what the case knows, unless it is there. The first attempt may differ from the case.
func (l *ledger) register() {
	w := l.w
	l.followSigning()
	l.followAnswers()

	for attempt := 0; l.view.ID == ""; attempt++ {
		var awaited []struct {
			Case  string
			Terms sim.Object
		}
		by := l.clerk()
		by.Get("/contracts/awaited").Into(&awaited)

		var terms sim.Object
		for _, a := range awaited {
			if a.Case == l.number {
				terms = l.complete(a.Terms)
			}
		}

		if terms == nil {
			w.Fatalf("contract.not-awaited", l.number, "the signed contract cannot be registered")
		}
		mistaken := attempt == 0 && w.Upset(25)
		if mistaken {
			l.mistype(terms)
		}

		if r := by.Post("/contracts", terms); r.OK() || !mistaken {
			r.Into(&l.view)
			l.checkTerms()
			if l.view.Lines[0].Pending { // it departs from the approved terms
				l.review(1)
			}
		}
	}
}

func (l *ledger) mistype(terms sim.Object) {
	w := l.w
	switch w.Rand.IntN(6) {
	case 0:
		terms["budget"] = l.budget * 5
	case 1:
		terms["channel"] = sim.Pick(w, []string{"tender", "talks"})
	case 2:
		terms["communities"] = []string{sim.Pick(w, w.Communities).Code}
	case 3:
		terms["term"].(sim.Object)["until"] = l.until.AddDays(1).String()
	case 4:
		terms["signed"] = l.signed.AddDays(-w.Between(1, 60)).String()
	case 5:
		if l.codeKnown {
			terms["provider"].(sim.Object)["code"] = sim.Pick(w, w.Suppliers()).Code
		}
	}
}

// write adds an entry, and tells whether the book has admitted it. One that is not doubtful must be admitted.
func (l *ledger) write(kind string, entry sim.Object, doubtful bool) bool {
	r := l.clerk().Post("/contracts/"+l.view.ID+"/entries", sim.Object{kind: entry})
	if kind == "undo" && !r.OK() && r.Problem.Code == contracts.CodeSecond { // the small purchase has closed
		r = l.w.Actor(l.unit, procedure.StreetHead).Post("/contracts/"+l.view.ID+"/entries", sim.Object{kind: entry})
	}
	if kind == "payment" && !doubtful && r.Problem.Code == contracts.CodeBudget && l.w.Today().Year > l.signed.Year+1 {
		l.renewBudget(entry["fen"].(int64))
		r = l.clerk().Post("/contracts/"+l.view.ID+"/entries", sim.Object{kind: entry})
	}

	if !r.OK() {
		isHeld := r.Problem.Code == purchases.CodeHeld
		l.isPaymentHeld = l.isPaymentHeld || isHeld
		if !doubtful && !isHeld {
			l.w.Fatalf("refused.contract."+kind, l.number, "%v is valid: %s", entry, r)
		}
		return false
	}

	l.view = contractView{}
	r.Into(&l.view)
	return true
}

func openItem(verdict string) bool { return verdict == "" || verdict == "rework" }

// open tells whether something is still to be accepted.
func (l *ledger) open() bool {
	for _, s := range l.view.Stages {
		for _, item := range s.Items {
			if openItem(item.Verdict) {
				return true
			}
		}
	}
	return false
}

// accept judges the open items of the milestones that are due by a day.
func (l *ledger) accept(due calendar.Date) {
	w := l.w
	l.register()
	if l.reopened != 0 {
		l.reaccept()
		w.Observe() // its notice must state these verdicts, and not those that follow
	}

	for i, s := range l.view.Stages {
		var verdicts []sim.Object
		for j, item := range s.Items {
			if !openItem(item.Verdict) || s.Due.After(due) {
				continue
			}
			v := sim.Object{"item": j + 1, "verdict": "passed"}
			switch {
			case l.faulty || w.Upset(15):
				v["verdict"] = "rework"
				v["why"] = "次数不足"
				l.faulty = false
			case w.Upset(15):
				v["verdict"] = "reduced"
				v["why"] = "少做了一部分"
				v["fen"] = (item.Fen + item.SetOff) * int64(w.Rand.IntN(4)) / 4
			}
			verdicts = append(verdicts, v)
		}

		if len(verdicts) == 0 {
			continue
		}
		if w.Upset(10) {
			l.payAhead(i + 1)
		}

		asked := w.Between(10, 40)
		for _, day := range l.days() {
			if l.write("acceptance", sim.Object{
				"milestone": i + 1,
				"day":       day.String(),
				"items":     verdicts,
				"asked":     asked,
				"satisfied": asked - 2,
				"opinion":   "总体满意",
				"why_early": whyEarly(day, s.Due),
			}, day != w.Today()) {
				l.lastVerdicts, l.heard = verdicts, asked
				l.noteAcceptance(i+1, day)
				break
			}
		}
	}
}

// noteAcceptance adds the last entry, an acceptance with l.lastVerdicts, to the tally.
func (l *ledger) noteAcceptance(milestone int, day calendar.Date) {
	a := movement{milestone: milestone, day: day, seq: l.view.Lines[0].Seq}
	for _, v := range l.lastVerdicts {
		item := l.view.Stages[milestone-1].Items[v["item"].(int)-1]
		worth, _ := v["fen"].(int64)
		if v["verdict"] == "passed" {
			worth = item.Fen + item.SetOff
		}
		a.gross, a.fen = a.gross+worth, a.fen+max(worth-item.SetOff, 0)
	}
	l.acceptances = append(l.acceptances, a)
	l.check()
}

// followAnswers reads the book of a grant again, since the answer to a task may have made an entry in it.
func (l *ledger) followAnswers() {
	if l.channel == "grant" && l.view.ID != "" {
		l.refresh()
		l.check()
	}
}

// noteMidtermReviews brings the tally into step with the acceptances that passing a midterm review has entered.
func (l *ledger) noteMidtermReviews() {
	for _, line := range l.view.Lines {
		isOwn := func(a movement) bool { return a.seq == line.Seq }
		switch {
		case !strings.Contains(line.Text, "已通过中期评估"):
		case line.Reversed:
			l.acceptances = slices.DeleteFunc(l.acceptances, isOwn)
		case !slices.ContainsFunc(l.acceptances, isOwn):
			i := slices.IndexFunc(l.view.Stages, func(s stageView) bool { return !s.Advance })
			a := movement{milestone: i + 1, day: l.view.Stages[i].Due, seq: line.Seq}
			l.lastVerdicts, l.heard = nil, max(l.heard, 10)
			for j, item := range l.view.Stages[i].Items {
				a.fen, a.gross = a.fen+item.Fen, a.gross+item.Fen
				l.lastVerdicts = append(l.lastVerdicts, sim.Object{"item": j + 1, "verdict": "passed"})
			}
			l.acceptances = append(l.acceptances, a)
		}
	}
}

// days are the dates that the clerk tries for an entry: sometimes a wrong one first.
func (l *ledger) days() []calendar.Date {
	today := l.w.Today()
	if l.w.Upset(12) {
		return []calendar.Date{l.signed.AddDays(l.w.Rand.IntN(l.signed.DaysUntil(today) + 1)), today}
	}
	return []calendar.Date{today}
}

// settle pays what is owed, and takes back what was paid too much.
func (l *ledger) settle() {
	w := l.w
	l.register()
	l.reaccept()
	l.reviewDepartures()

	l.isPaymentHeld = false
	for i := range l.view.Stages {
		owed := func() int64 { return l.view.Stages[i].Accepted - l.view.Stages[i].Paid }
		fresh := func() string { return fmt.Sprintf("P-%d", w.Requests) }
		used, _ := w.Memory["vouchers "+l.unit].([]voucher)
		switch {
		case owed() == 0:
			continue
		case w.Upset(8):
			l.pay(i+1, owed()+1, w.Today(), fresh(), true)
		case len(used) > 0 && w.Upset(10):
			l.pay(
				i+1,
				owed(),
				w.Today(),
				sim.Pick(w, []func(string) string{strings.ToLower, func(s string) string { return s + " " }})(
					sim.Pick(w, used).number,
				),
				true,
			)
		case w.Disturbs(20):
			l.payAndSeeReturned(i+1, owed())
		case w.Upset(15): // entered, and taken back
			payment := sim.Object{"milestone": i + 1, "fen": owed(), "day": w.Today().String(), "voucher": fresh()}
			if l.write("payment", payment, false) {
				l.write("undo", sim.Object{"seq": l.view.Lines[0].Seq, "why": "凭证号写错"}, false)
			}
		}

		for _, day := range l.days() {
			if owed() > 0 {
				l.pay(i+1, owed(), day, fresh(), day != w.Today())
			}
		}
	}

	l.recoverOverpayment()
}

func (l *ledger) pay(milestone int, fen int64, day calendar.Date, number string, doubtful bool) {
	if l.write("payment", sim.Object{
		"milestone": milestone,
		"fen":       fen,
		"day":       day.String(),
		"voucher":   number,
	}, doubtful) {
		paid := movement{milestone: milestone, day: day, fen: fen, seq: l.view.Lines[0].Seq, voucher: number}
		if !l.sharesVoucher(paid) {
			l.checkVoucher(paid.plainVoucher())
		}
		l.payments = append(l.payments, paid)
		l.check()
		l.checkPayment()
	}
}

// drawContractScenario draws the entries of a book that open an amendment of its case.
func drawContractScenario(w *sim.World) sim.Scenario {
	return sim.DrawScenario(w, 40, "supplement", "reversal", "reduction")
}

// step does what happens to a contract between the tasks of its case.
func (l *ledger) step() {
	w, today := l.w, l.w.Today()
	if l.view.FollowsCase {
		l.followSigning()
	}
	l.followAnswers()

	running := l.view.ID != "" && l.open() && !today.Before(l.from) && !today.After(l.until)
	switch {
	case l.mayCorrect() && len(l.payments) > 0 && len(l.acceptances) > 0 && l.rare.Take("reversal"):
		l.reverseAcceptance()
	case w.Upset(20):
		l.correct()
	case w.Upset(12):
		l.settle()
	case l.mayCorrect() && len(l.payments) > 0 && w.Disturbs(8):
		l.reportReturn(sim.Pick(w, l.payments))
		l.settle()
	case running && l.channel != "grant" && (l.rare.Take("reduction") || w.Upset(5)):
		l.reduce()
	case running && l.channel != "grant" && l.added == 0 && (l.rare.Take("supplement") || w.Upset(8)):
		fen := l.price * int64(w.Between(5, 13)) / 100
		milestone := sim.Object{
			"name":  "追加",
			"due":   l.until.String(),
			"items": []sim.Object{{"name": "追加的服务", "fen": fen}},
		}
		if l.write("supplement", sim.Object{
			"number":    "B-1",
			"signed":    today.String(),
			"why":       "服务对象增加",
			"milestone": milestone,
		}, fen > l.price/10 || l.heldToLimit()) {
			l.added = fen
			if l.view.Lines[0].Pending {
				l.review(l.view.Lines[0].Seq)
			}
			l.check()
			if l.fromSigning {
				l.addBudget(l.price + fen - l.cut - l.budget)
			} else if today.Year == l.signed.Year {
				l.addBudget(fen - l.cut - l.addedFunds)
			}
		}
	}
}

// terminate ends the contract early, if something is left of it.
func (l *ledger) terminate(ground string) {
	l.register()
	l.reaccept()
	if !l.open() {
		return
	}

	entry := sim.Object{"ground": ground, "day": l.w.Today().String(), "why": "来函说明不能继续履行"}
	var beyond int64
	if l.view.EarnedOpen && l.view.Earned > 0 && l.w.Chance(50) {
		beyond = -l.view.Earned / 3
		entry["earned"] = l.view.Earned + beyond
	}
	if ground != "annulled" && l.number == "" && l.w.Upset(30) {
		l.mistake("termination", entry)
	}

	if !l.write("termination", entry, true) {
		l.w.Failf("contract.cannot-end", l.number, "the contract cannot be ended on the ground %s", ground)
		return
	}
	l.terminated, l.earned = true, beyond
	l.check()
	if l.open() {
		l.w.Failf("contract.runs-on", l.number, "items are open after the termination")
	}
}

// annul closes the book of a contract that a remedy has cancelled.
func (l *ledger) annul() {
	if l.view.FollowsCase { // the case may have voided it
		l.refresh()
	}
	switch {
	case l.view.ID == "" || l.view.Void:
	case len(l.payments) == 0:
		l.write("void", sim.Object{"why": "合同已被撤销"}, false)
	default:
		if !l.terminated {
			l.terminate("annulled")
		}
		l.close()
	}
}

// close settles everything and returns the deposit.
func (l *ledger) close() {
	l.settle()
	for _, b := range slices.Clone(l.view.Bonds) {
		if b.Returned == "" {
			refund := sim.Object{"kind": b.Kind, "day": l.w.Today().String()}
			if l.w.Upset(30) {
				l.mistake("refund", refund)
			}
			l.write("refund", refund, false)
		}
	}
}
