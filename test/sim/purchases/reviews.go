package purchases

import (
	"fmt"
	"slices"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

// reviewedRules returns the scoring rules that the review group passes.
func (f purchaseForm) reviewedRules() string { return fmt.Sprint(f.Weight, f.Deduction, f.Criteria) }

// reviewedAgain reports whether the review group has been asked more than once.
func (p *purchaseRun) reviewedAgain() bool {
	reviews := 0
	for _, e := range sim.EventsOf[procedure.Entered](p.Case, procedure.StageEntered) {
		if e.Value.Stage == "review" {
			reviews++
		}
	}
	return reviews > 1 || p.form.Origin.Lot > 0
}

// checkAsReviewed: a notice publishes the scoring rules that were reviewed, with the standard of each factor
// (财库〔2021〕22号 art. 31, 34).
func (p *purchaseRun) checkAsReviewed(notice string) {
	f := p.form
	if f.reviewedRules() != p.reviewed {
		p.Failf("purchase.published-unreviewed", "the review has passed %s, and %s is published",
			p.reviewed, f.reviewedRules())
	}
	if f.scored() && len(f.Criteria) == 0 {
		p.Failf("purchase.no-standard", "offers are scored, and the notice has no factor")
	}

	if p.report != nil { // the summary of an agency's notice refers to that notice for the standards
		return
	}
	for _, c := range f.Criteria {
		if f.scored() && (c.Standard == "" || !strings.Contains(notice, c.Standard)) {
			p.Failf("purchase.no-standard", "the notice does not say how %s is scored: %s", c.Name, notice)
		}
	}
}

// leastBids returns how many valid bids an award needs (政府采购法 art. 36, 财政部令第74号 art. 37, 财库〔2015〕124号).
func (f purchaseForm) leastBids() int {
	return map[string]int{"tender": 3, "negotiation": 3, "talks": 2}[f.Channel]
}

// checkEnoughLeft: a ruling passes the award on only if enough qualified suppliers remain (财政部令第94号 art. 16).
func (p *purchaseRun) checkEnoughLeft() {
	valid := slices.DeleteFunc(slices.Clone(p.bids), func(b *bid) bool { return !b.valid })
	if len(valid)-1 < p.form.leastBids() {
		p.Failf("purchase.too-few-left", "one of %d valid bids is struck, and the next one is to win the %s",
			len(valid), p.form.Channel)
	}
}

// noteDropout remembers a winner that refuses to sign, if its method bars it from the next round.
func (p *purchaseRun) noteDropout(stage string, answer procedure.Answer) {
	if stage == "signed" && answer == "declined" && p.winner != nil && p.form.Channel != "tender" &&
		p.form.Channel != "below_limit" {
		p.refusers = append(p.refusers, p.winner.firms()...)
	}
}

func (p *purchaseRun) hasRefused(b *bid) bool {
	return slices.ContainsFunc(b.firms(), func(s *sim.Supplier) bool { return slices.Contains(p.refusers, s) })
}

// excludeRefuser does not qualify a bidder with the name of one that has refused to sign. Sometimes the clerk has
// forgotten the refusal.
func (p *purchaseRun) excludeRefuser(t *sim.Turn, b *bid, row sim.Object) {
	hasRefusersName := func(s *sim.Supplier) bool {
		return slices.ContainsFunc(p.refusers, func(o *sim.Supplier) bool { return o.Name == s.Name })
	}
	switch {
	case b.qualified && p.hasRefused(b) && p.W.Upset(40):
		t.Doubtful = true
	case slices.ContainsFunc(b.firms(), hasRefusersName):
		b.qualified, row["passed"] = false, false
	}
}

// checkNoRefuser: a winner that has refused to sign wins no later round (财政部令第74号 art. 22).
func (p *purchaseRun) checkNoRefuser(won *bid) {
	if p.hasRefused(won) {
		p.Failf("purchase.refuser-wins", "%s has refused to sign, and wins again", won.Name)
	}
}
