package purchase

import (
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/rules"
	"gongzhi/rules/identity"
)

// In an open tender, no offer may be opened unless at least three have come (财政部令第87号 art. 41), so the offers
// are counted first. This file lets the buyer add the offers that came on paper to that count. They count only once
// the form is submitted, so typing one into a draft does not unseal the online offers.

// Count records the paper offers of a tender that has too few online ones, so that those can be read before the
// opening is recorded.
var Count = procedure.Stage{
	Name:       "count",
	Title:      "清点纸质文件",
	Segment:    "采购",
	Seat:       buyer,
	EscalateTo: head,
	Does:       "登记截止前递交纸质投标文件的供应商，暂不拆封；在意见中写明在场清点人员",
	Shows:      []string{"open", "open_at"},
	Basis:      newBasis(lawTender+"第四十一条：投标人不足 3 家的，不得开标", rules.TextRead),
	Undated:    "网上递交的供应商数量不足时，在开标前办理",
	Editing:    procedure.Editing{EditsForm: true, Asks: []string{"on_paper"}, Anew: true},
	Optional:   true,
	Binding:    true,
	Options: []procedure.Option{
		{
			Answer:  procedure.Submit,
			Label:   "登记清点结果",
			Said:    "已清点",
			Effect:  procedure.Forward,
			Opinion: true,
			After:   "纸质与网上递交的供应商合计达到规定数量后，网上文件随即开启，且无法重新密封",
		},
		{
			Answer: procedure.Abandon,
			Label:  "暂不办理",
			Said:   "暂不办理",
			Effect: procedure.Stop,
			After:  "办件按原流程继续办理",
		},
	},
	Amends: &procedure.Amendment{
		During:  []string{Open},
		ByAgent: true,
		Closed:  "纸质文件在响应截止后、登记开标结果前清点",
	},
}

const codeUnopened = "purchase.unopened"

// checkCount blocks a supplier who would be counted twice. It records a doubt if the count unseals the online offers.
func (ch *checker) checkCount() {
	counted := onlineFirms(ch.Offered)
	for _, name := range ch.form.OnPaper {
		firm := identity.Firm{Name: name}
		if oneLine(name) == "" || len(firm.Find(counted)) > 0 {
			ch.Block("purchase.name", "on_paper", "“%s”已计入，每家仅计一次；同名的供应商，请直接在「%s」中登记",
				name, Opening.Title)
		}
		counted = append(counted, firm)
	}
	if ch.bids().areOffersWithheld() && int64(len(counted)) >= ch.rule.Suppliers {
		ch.Doubt("purchase.count_opens", "on_paper",
			"计入纸质文件后方达到规定家数，网上文件开启后无法重新密封。请确认纸质文件已在截止前收到。")
	}
}

// hasTooFewToOpen reports whether the form lists too few bidders to open a tender.
func (f Form) hasTooFewToOpen(rule rules.PurchaseRule) bool {
	return f.Channel == rules.Tender && int64(len(f.Bidders)) < rule.Suppliers
}

// isUnopened reports whether the recorded opening left the offers sealed because there were too few. Earlier releases
// opened them anyway, which shows in a bidder's recorded price or qualification.
func (f Form) isUnopened(rule rules.PurchaseRule) bool {
	return f.hasTooFewToOpen(rule) &&
		!slices.ContainsFunc(f.Bidders, func(b Bidder) bool { return b.Price > 0 || b.Passed || b.Why != "" })
}

// countOffers updates Least, the number of online offers that the last tender needs before it may be opened. m is an
// answer to, or a correction of, the invitation, the count or the opening. Offers that have been opened stay open.
func (s *State) countOffers(stage string, m procedure.Moment) error {
	if m.Form == nil || len(s.Tenders) == 0 {
		return nil
	}

	f, err := Parse(m.Form)
	if err != nil || f.Channel != rules.Tender {
		return err
	}

	rule, _, err := loadRule(s.Pinned)
	switch t := &s.Tenders[len(s.Tenders)-1]; {
	case stage == Invitation.Name:
		t.Least = int(rule.Suppliers)
	case stage == Count.Name:
		s.OnPaper = f.OnPaper
		t.Least = min(t.Least, int(rule.Suppliers)-len(f.OnPaper))
	case t.Opened && !f.isUnopened(rule):
		t.Least = 0
	}

	return err
}

// areOffersWithheld reports whether there are online offers, of which only the bidders are known.
func (r bidReader) areOffersWithheld() bool { return len(r.offered) > 0 && r.offered[0].Withheld }

// withoutUnopenedPrices returns the bidders without the details that only an opened offer can show. If there are too
// few bidders to open the offers, it keeps only who they are. A price that was typed for a sealed online offer is
// dropped instead of checked, because the result of the check would reveal the sealed price.
func (ch *checker) withoutUnopenedPrices() []Bidder {
	rows := slices.Clone(ch.form.Bidders)
	for i, b := range rows {
		if ch.form.hasTooFewToOpen(ch.rule) {
			rows[i] = Bidder{Name: b.Name, Code: b.Code, Members: b.Members}
		} else if ch.bids().areOffersWithheld() && ch.bids().hasOnlineOffer(b) {
			rows[i].Price = 0
		}
	}
	return rows
}
