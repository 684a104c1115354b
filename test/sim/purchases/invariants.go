package purchases

import (
	"fmt"
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

// check follows the record of a purchase, and holds each new event against the law.
func (p *purchaseRun) check() {
	p.form = purchaseForm{}
	p.Decode(p.Filing.Form, &p.form)
	p.checkAgency()

	events := p.Events[p.seen:]
	p.seen = len(p.Events)
	for _, e := range events {
		var data struct {
			Stage, What string
			Answer      procedure.Answer
		}
		switch e.Type {
		case procedure.StageEntered:
			p.Decode(e.Data, &data)
			p.entered(data.Stage)
		case procedure.TaskAnswered:
			p.Decode(e.Data, &data)
			p.checkSuspension(data.Stage)
		case procedure.StageLeft:
			p.Decode(e.Data, &data)
			p.noteDropout(data.Stage, data.Answer)
			if p.left(data.Stage, data.Answer) {
				p.passed[data.Stage] = calendar.DateOf(e.At)
			}
		case procedure.NoticePosted:
			p.Decode(e.Data, &data)
			if e.Actor.User == "" { // an operator may post a notice again
				p.posted(data.What, e)
			}
		case procedure.CaseCorrected:
			p.reviewed = p.form.reviewedRules()
		case procedure.CaseClosed:
			p.checkEnd()
			p.checkCancellation()
		}
	}

	p.checkLots()
}

func (f purchaseForm) scoringRules() string {
	return fmt.Sprint(f.Weight, f.Deduction, f.ConsortiumDeduction, f.limit(), f.Criteria)
}

func (p *purchaseRun) entered(stage string) {
	switch stage {
	case "open":
		p.scoring = p.form.scoringRules()
		if p.W.Now().Before(p.form.closes()) {
			p.Failf("purchase.opened-early", "offers close at %s", p.form.closes())
		}
		days := map[string]int{"tender": 20, "talks": 10}[p.form.Channel] // 政府采购法 art. 35, 财库〔2014〕214号 art. 10
		if p.invited.DaysUntil(p.W.Today()) < days {
			p.Failf("purchase.short-window", "invited on %s, opened on %s", p.invited, p.W.Today())
		}
	case "accepted":
		p.checkAsked()
	case "decide", "again":
		p.winner, p.report = nil, nil
		if p.book != nil {
			p.cancelled, p.book = append(p.cancelled, p.book), nil
		}
	}
}

// left tells whether a stage was passed.
func (p *purchaseRun) left(stage string, answer procedure.Answer) bool {
	if !slices.Contains([]procedure.Answer{
		procedure.Submit, procedure.Agree, procedure.Accept, procedure.Publish, procedure.Paid,
	}, answer) {
		return false
	}

	p.checkFirms(stage)
	switch stage {
	case "review":
		p.reviewed = p.form.reviewedRules()
	case "signed":
		p.checkSigning()
		p.checkRenewal()
		if p.form.Origin.Year > 0 {
			p.W.Coverage.Reach(sim.RenewalSigned)
		} else if p.form.Origin.Lot > 0 {
			p.W.Coverage.Reach(sim.LotSigned)
		}
	case "payment":
		if part := p.form.Parts[p.paidParts].Day; p.book.owes(part) {
			p.Failf("purchase.unpaid", "the part until %s is recorded as paid, and the book owes it", part)
		}
		p.paidParts++
	}

	return true
}

// checkPreparation: budget, contract and need are reviewed before the notice, and the intention is public for 30 days
// (财库〔2020〕10号).
func (p *purchaseRun) checkPreparation() {
	if !p.form.IntentOn.IsZero() {
		p.passed["intent"] = p.form.IntentOn
	}

	for _, stage := range []string{"need", "funding", "counsel", "review"} {
		if _, passed := p.passed[stage]; !passed {
			p.Failf("purchase.unreviewed", "the notice is out, and %s was not passed", stage)
		}
	}

	public, passed := p.passed["intent"]
	if p.form.Channel != "below_limit" && !p.form.Urgent && (!passed || public.DaysUntil(p.invited) < 30) {
		p.Failf("purchase.intent", "the intention is public since %q, and the notice is out on %s", public, p.invited)
	}
}

// posted holds a notice against what has happened.
func (p *purchaseRun) posted(what string, e cases.EventView) {
	var notice procedure.Posted
	p.Decode(e.Data, &notice)
	text, must := notice.Text+e.Note, []string{}

	var place int
	if _, err := fmt.Sscanf(what, "result-%d", &place); err == nil {
		p.checkAward(place, text)
		p.checkOwnResults()
		return
	}

	switch what {
	case "intent":
		p.passed[what] = calendar.DateOf(e.At)
	case "change":
		p.checkAsReviewed(text)
	case "start":
		p.rounds, p.invited = p.rounds+1, p.W.Today()
		if p.report != nil {
			p.invited = p.report.invited
		}
		p.checkPreparation()
		p.checkAsReviewed(text)
		if !p.divided() && p.report == nil {
			p.expectBids()
		}
		must = append(p.form.noticeTerms(), yuan(p.form.Budget), p.form.From.Long())
	case "contract":
		if p.book != nil {
			must = append(p.winner.names(), yuan(p.book.price))
		}
	case "accepted":
		must = p.book.verdictWords(p.form.Parts[p.paidParts].Day)
	case "contract_change":
		must = []string{yuan(max(p.book.added, p.book.cut))}
	case "terminated":
		must = []string{p.book.provider.Name}
		if p.book.worth() > 0 { // without accepted work there is no settlement to state
			must = append(must, yuan(p.book.worth()))
		}
	}

	for _, words := range must {
		if !strings.Contains(text, words) {
			p.Failf("purchase.notice."+what, "the notice does not say %q: %s", words, text)
		}
	}
}

// checkAward: the winner's bid is valid, its price is the one submitted, enough valid bids competed, and it is the best
// by rules that were fixed before the opening (政府采购法 art. 36, 实施条例 art. 34, 财政部令第87号 art. 57, 59, 63).
func (p *purchaseRun) checkAward(place int, notice string) {
	named := slices.DeleteFunc(slices.Clone(p.bids), func(b *bid) bool {
		return !strings.Contains(strings.Replace(notice, "供应商名称：联合体（", "供应商名称：", 1), "供应商名称："+b.Name) ||
			(p.namesake(b) && !strings.Contains(notice, b.Code))
	})
	if len(named) == 0 {
		p.W.Fatalf("purchase.notice.result", p.Number, "the notice names no bidder: %s", notice)
	}

	won := named[0]
	p.winner = won
	p.awarded = p.W.Today()
	p.awardVoided = false
	if len(won.members) > 0 {
		p.W.Coverage.Reach(sim.ConsortiumWon)
	}

	if !won.qualified || !won.valid {
		p.Failf("purchase.invalid-winner", "the bid of %s was found invalid: %s", won.Name, notice)
		return
	}
	if !strings.Contains(notice, yuan(won.price)) {
		p.Failf("purchase.price-changed", "%s has offered %s: %s", won.Name, yuan(won.price), notice)
	}

	valid := slices.DeleteFunc(slices.Clone(p.bids), func(b *bid) bool { return !b.valid })
	p.checkNoRefuser(won)
	if len(valid) < p.form.leastBids() {
		p.Failf("purchase.too-few-bids", "%s is awarded with %d valid bids", p.form.Channel, len(valid))
	}
	if p.form.scoringRules() != p.scoring {
		p.Failf("purchase.scoring-late", "the rules were %s at the opening, and are %s",
			p.scoring, p.form.scoringRules())
	}

	p.checkResultNotice(won, valid, notice)
	better := slices.DeleteFunc(slices.Clone(valid), func(b *bid) bool {
		return p.score(b, valid) <= p.score(won, valid)+rounding
	})
	if len(better) >= place {
		p.Failf("purchase.wrong-winner", "%s wins at place %d, and %d bids are better", won.Name, place, len(better))
	}
}

// rounding is how far a score may be from the published one, which is rounded to hundredths.
const rounding = 200

// score is in ten-thousandths of a point. Without scoring the lowest price is the best.
func (p *purchaseRun) score(b *bid, valid []*bid) int64 {
	compared := func(b *bid) int64 { return b.typed * (100 - p.deduction(b)) }
	if !p.form.scored() {
		return -compared(b)
	}
	lowest := compared(b)
	for _, o := range valid {
		lowest = min(lowest, compared(o))
	}
	return lowest*p.form.Weight*10_000/compared(b) + b.points*10_000
}

// checkSigning: no signing is recorded while a timely challenge is unanswered, with a day before the result, or with a
// winner whom a remedy has struck (实施条例 art. 54, 政府采购法 art. 46).
func (p *purchaseRun) checkSigning() {
	day := p.W.Today()
	for _, l := range p.letters {
		if c := p.W.Case(l.number); l.timely && (c == nil || c.Open()) {
			p.Failf("purchase.signed-under-challenge", "the challenge of %s (case %q) is not answered",
				l.by.Name, l.number)
		}
	}

	if !p.form.SignedOn.IsZero() {
		day = p.form.SignedOn
	}
	if p.form.Origin.Year == 0 && day.Before(p.passedOn("result")) {
		p.Failf("purchase.signed-early", "signed on %s, before the result", day)
	}
	if p.awardVoided {
		p.Failf("purchase.signed-after-ruling", "a remedy has struck the award to %s", p.winner.Name)
	}

	p.book = &ledger{
		w:           p.W,
		unit:        p.CaseDetail.Case.Unit,
		number:      p.Number,
		provider:    p.winner.Supplier,
		codeKnown:   p.row(p.winner)["code"] != nil || p.winner.online,
		channel:     p.form.Channel,
		price:       p.winner.typed,
		budget:      p.form.Budget,
		communities: p.form.Communities,
		signed:      day,
		from:        p.form.From,
		until:       p.form.Until,
		faulty:      p.W.Chance(20),
		rare:        drawContractScenario(p.W),
	}
}

// passedOn returns the real day on which a stage last ended.
func (p *purchaseRun) passedOn(stage string) (day calendar.Date) {
	for _, e := range sim.EventsOf[procedure.Left](p.Case, procedure.StageLeft) {
		if e.Value.Stage != stage {
			continue
		}
		day = calendar.DateOf(e.At)
		if e.Value.Happened != nil {
			day = e.Value.Happened.Day
		}
	}
	return day
}

// challengeEnd is the last day to challenge the result: the notice hangs for one working day, and seven follow
// (实施条例 art. 53).
func (p *purchaseRun) challengeEnd() calendar.Date { return sim.AddWorkingDays(p.awarded, 8) }

// checkSuspension: the purchase stands still for the 30 days that finance has ordered (政府采购法 art. 57).
func (p *purchaseRun) checkSuspension(stage string) {
	for complaint, since := range p.suspended {
		if since.DaysUntil(p.W.Today()) < 30 && p.W.Case(complaint).Open() &&
			slices.Contains([]string{"start", "open", "report", "decide", "result", "signed"}, stage) {
			p.Failf("purchase.suspension-ignored", "%s is answered while the purchase is suspended", stage)
		}
	}
}

// checkEnd: the result says what has become of the contract, and its money is settled.
func (p *purchaseRun) checkEnd() {
	state, f := p.CaseDetail.Case.State, p.form
	if p.divided() {
		p.checkLotsEnd()
		return
	}
	if state != procedure.Completed && state != procedure.Revoked {
		return
	}
	if p.book == nil {
		p.Failf("purchase.no-contract", "the case has ended as %s without a contract", state)
		return
	}

	if p.book.terminated != strings.Contains(p.CaseDetail.Case.Result, "解除") ||
		p.book.terminated != (state == procedure.Revoked) {
		p.Failf("purchase.result-untrue", "terminated: %t; result: %s", p.book.terminated, p.CaseDetail.Case.Result)
	}
	p.book.checkArchived(p.Case)
	p.book.checkClosed()
	if !p.book.terminated && f.Approval == "" {
		noteBought(p.W, bought{p.CaseDetail.Case.Unit, f.Item, f.Channel, f.From.Year, f.Budget})
	}
}

// bought is a purchase as the rule against splitting sees it.
type bought struct {
	street, item, channel string
	year                  int
	budget                int64
}

func noteBought(w *sim.World, b bought) {
	all, _ := w.Memory["bought"].([]bought)
	w.Memory["bought"] = append(all, b)
}

// checkSplit: what a street buys of one item in a year without any method stays below the purchase limit
// (实施条例 art. 28).
func checkSplit(w *sim.World, number string, b bought) {
	all, _ := w.Memory["bought"].([]bought)
	sum := b.budget
	for _, o := range all {
		if o.street == b.street && o.year == b.year && o.channel == "below_limit" &&
			strings.ReplaceAll(o.item, " ", "") == strings.ReplaceAll(b.item, " ", "") {
			sum += o.budget
		}
	}
	if b.channel == "below_limit" && sum >= sim.PurchaseLimit {
		w.Failf("purchase.split", number, "%s of %s is bought without a method", yuan(sum), b.item)
	}
}
