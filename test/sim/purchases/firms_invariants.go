package purchases

import (
	"cmp"
	"math"
	"slices"
	"strconv"
	"strings"

	"gongzhi/test/sim"
)

// bidderTerms is what the model reads of the ceiling, of consortia and of the recorded bidders.
type bidderTerms struct {
	Ceiling             int64
	NoConsortia         bool  `json:"no_consortia"`
	ConsortiumDeduction int64 `json:"consortium_deduction"`
	Bidders             []struct {
		Name, Code string
		Passed     bool
		Members    []recordedMember
	}
	Offers []struct {
		Name, Code  string
		Price       int64
		Small, Void bool
	}
}

type recordedMember struct {
	Code  string
	Share int64
	Small bool
}

// limit is the highest valid price (财政部令第87号 art. 63).
func (f purchaseForm) limit() int64 { return cmp.Or(f.Ceiling, f.Budget) }

func (f purchaseForm) competes() bool { return f.scored() || f.Channel == "negotiation" }

func (f purchaseForm) smallOnly() bool { return f.competes() && f.Reserve == "whole" }

// deducts tells whether small firms get a price deduction (财库〔2020〕46号 art. 9).
func (f purchaseForm) deducts() bool { return f.competes() && f.Reserve == "open" }

// noticeTerms are what a notice must say of the ceiling and of consortia (财政部令第87号 art. 13, 19).
func (f purchaseForm) noticeTerms() (words []string) {
	if f.Ceiling > 0 {
		words = append(words, "最高限价："+yuan(f.Ceiling))
	}
	if f.NoConsortia && f.Channel != "sole_source" {
		words = append(words, "是否接受联合体：否")
	}
	return words
}

// barred tells whether the notice alone excludes a bid (财政部令第87号 art. 19, 财库〔2020〕46号 art. 2).
func (p *purchaseRun) barred(b *bid) bool {
	return (len(b.members) > 0 && p.form.NoConsortia) ||
		(p.form.smallOnly() && slices.ContainsFunc(b.firms(), (*sim.Supplier).Social))
}

// excluded tells whether a bid may not qualify: it is barred, or shares a firm with another (实施条例 art. 22).
func (p *purchaseRun) excluded(b *bid) bool {
	return p.barred(b) || slices.ContainsFunc(p.bids, func(o *bid) bool {
		return o != b &&
			slices.ContainsFunc(o.firms(), func(s *sim.Supplier) bool { return slices.Contains(b.firms(), s) })
	})
}

// deduction is the percentage taken off a bid for the comparison (财库〔2020〕46号 art. 4, 9).
func (p *purchaseRun) deduction(b *bid) int64 {
	var small int64
	for _, m := range b.members {
		if m.Small {
			small += m.share
		}
	}
	switch {
	case !p.form.deducts():
	case small == 100, len(b.members) == 0 && b.Small:
		return p.form.Deduction
	case small >= 30:
		return p.form.ConsortiumDeduction
	}
	return 0
}

// recordedBid finds the bid behind a row of the form; nil: there is none.
func (p *purchaseRun) recordedBid(name, code string) *bid {
	at := slices.IndexFunc(p.bids, func(b *bid) bool { return b.Code == code || (code == "" && b.Name == name) })
	if at >= 0 {
		return p.bids[at]
	}
	return nil
}

// checkFirms holds the form against what has really happened, when a stage has been passed.
func (p *purchaseRun) checkFirms(stage string) {
	f := p.form
	switch stage {
	case "start", "change":
		if f.Ceiling > f.Budget {
			p.Failf("purchase.ceiling", "the ceiling %s is above the budget", yuan(f.Ceiling))
		}
		if f.deducts() && !f.NoConsortia && (f.ConsortiumDeduction < 4 || f.ConsortiumDeduction > 6) {
			p.Failf("purchase.consortium-rate", "the notice admits consortia with a deduction of %d%%",
				f.ConsortiumDeduction)
		}
	case "open":
		p.checkBidders()
	case "report":
		p.checkOffers()
	}
}

func (p *purchaseRun) checkBidders() {
	for _, row := range p.form.Bidders {
		b := p.recordedBid(row.Name, row.Code)
		if b == nil {
			p.Failf("purchase.unknown-bidder", "%s is recorded, and has not bid", row.Name)
			continue
		}

		if p.isUnopened() {
			offers := p.W.Auditor.Get("/cases/" + p.Number + "/offers")
			if row.Passed || strings.Contains(string(offers.Body), `"fen"`) {
				p.Failf("purchase.opened-too-few", "%d have bid, and %s is examined or the offers are open",
					len(p.bids), b.label())
			}
			continue
		}

		if row.Passed && p.excluded(b) {
			p.Failf("purchase.excluded-bidder", "%s has qualified", b.label())
		}
		if !slices.EqualFunc(row.Members, b.members, func(r recordedMember, m member) bool {
			return r == recordedMember{m.Code, m.share, m.Small}
		}) {
			p.Failf("purchase.members", "%s is recorded with %v", b.label(), row.Members)
		}
	}
}

func (p *purchaseRun) checkOffers() {
	for _, o := range p.form.Offers {
		if o.Void {
			continue
		}
		if o.Price > p.form.limit() {
			p.Failf("purchase.above-limit", "the offer of %s is valid at %s", o.Name, yuan(o.Price))
		}
		if b := p.recordedBid(o.Name, o.Code); b != nil && b.Social() && o.Small && p.form.competes() {
			p.Failf("purchase.social-small", "%s is scored as a small firm", o.Name)
		}
	}
}

// checkResultNotice: the result names every member of a consortium, and its score or compared price has the
// deductions of the law.
func (p *purchaseRun) checkResultNotice(won *bid, valid []*bid, notice string) {
	for _, name := range won.names() {
		if !strings.Contains(notice, name) {
			p.Failf("purchase.notice.members", "the notice leaves out %s: %s", name, notice)
		}
	}

	field := "评审总得分："
	want := float64(p.score(won, valid)) / 10_000
	slack := float64(rounding) / 10_000
	if !p.form.scored() {
		field = "评审报价（价格扣除后）："
		want = float64(won.typed*(100-p.deduction(won))) / 100_00
		slack = 0.01
	}
	_, after, stated := strings.Cut(notice, field)
	if !stated && !p.form.scored() && p.deduction(won) == 0 {
		return
	}

	line, _, _ := strings.Cut(after, "\n")
	got, err := strconv.ParseFloat(strings.NewReplacer(",", "", " 元", "").Replace(line), 64)
	if err != nil || math.Abs(got-want) > slack {
		p.Failf("purchase.notice.score", "%s has %.2f, and the notice says %q", won.label(), want, line)
	}
}
