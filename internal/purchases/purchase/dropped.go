package purchase

import (
	"cmp"
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/purchases"
	"gongzhi/rules"
	"gongzhi/rules/identity"
)

// This file finds the suppliers that have dropped out of a purchase, such as a winner that refused to sign the
// contract. It also says what follows for them and for the other bidders.

// lawOtherways cites the regulation on procurement methods other than a tender.
const lawOtherways = "政府采购非招标采购方式管理办法（财政部令第74号）"

// refusal is a winner that has refused to sign.
type refusal struct {
	Announcement
	firms   []identity.Firm // the winner, with the members of a consortium
	channel rules.Channel
}

// listRefusals returns the winners of all rounds that have refused to sign.
func (s State) listRefusals() (all []refusal) {
	for _, result := range s.Results {
		f, err := Parse(result.Form)
		if result.Void.Cause != winnerDeclined || err != nil {
			continue
		}
		if won, found := f.winningOffer(s.rule, result); found && !won.Void {
			all = append(all, refusal{
				Announcement: result,
				firms:        purchases.Firms(f.firmOf(won), f.MembersOf(won)),
				channel:      f.Channel,
			})
		}
	}
	return all
}

// isBarred reports whether the refusal excludes its supplier from a new round. No such rule exists for tenders.
func (r refusal) isBarred() bool { return UnderProcurementLaw(r.channel) && r.channel != rules.Tender }

// findRefusal returns the refusal to sign of one of b's firms in an earlier round.
func (ch *checker) findRefusal(b Bidder) (refusal, bool) {
	for _, r := range ch.listRefusals() {
		isRefuser := func(firm identity.Firm) bool { return slices.ContainsFunc(r.firms, firm.Same) }
		if r.Round < len(ch.Rounds) && slices.ContainsFunc(b.firmAndMembers(), isRefuser) {
			return r, true
		}
	}
	return refusal{}, false
}

// refusalExclusion returns why its refusal to sign excludes a bidder; empty if it does not.
func (ch *checker) refusalExclusion(b Bidder) string {
	r, found := ch.findRefusal(b)
	if !found || !r.isBarred() {
		return ""
	}
	return "在本项目此前的采购中成交后拒绝签订合同，不得参加重新开展的采购（" + citeOtherways(r.channel, "第二十二条") +
		"）"
}

// citeOtherways cites an article of lawOtherways, by analogy for a method that it does not name.
func citeOtherways(c rules.Channel, article string) string {
	if c == rules.Negotiation || c == rules.SoleSource {
		return lawOtherways + article
	}
	return "参照" + lawOtherways + article
}

// countUnfit returns how many candidates before the current one were set aside as unfit. Those who refused to
// sign were qualified.
func (s State) countUnfit() int64 {
	unfit := int64(s.Candidate - 1)
	for _, r := range s.listRefusals() {
		if r.Round == len(s.Rounds) && r.Place < s.Candidate {
			unfit--
		}
	}
	return max(unfit, 0)
}

// WhyNoNextCandidate returns why a ruling against the current candidate cannot pass the award on, or "". It can if
// another supplier is ranked, and the qualified ones still reach the legal number (财政部令第94号 art. 16).
func (f Form) WhyNoNextCandidate(s State) string {
	if _, found := f.candidateAt(s.rule, s.Candidate+1); !found || s.Candidate == 0 || f.hasFailed(s.rule, s.pack) {
		return "当前无下一名候选供应商"
	}
	if UnderProcurementLaw(f.Channel) &&
		f.checkEnoughSuppliers(s.rule, s.pack, f.countValid()-s.countUnfit()-1) != nil {
		return "排除该供应商后，合格供应商不足法定数量，不得由下一名成交"
	}
	return ""
}

// warnOfDropouts returns warnings about higher-ranked candidates who have dropped out: that one has refused to sign,
// and that too few qualified suppliers may be left.
func (f Form) warnOfDropouts(s State) (found procedure.Findings) {
	for _, r := range s.listRefusals() {
		if r.Round == len(s.Rounds) && r.Place < s.Candidate {
			found.Warn("purchase.declined", "",
				"第 %d 名拒绝签订合同：可以由下一名成交，也可以重新采购（%s第四十九条）。", r.Place, lawDetail)
		}
	}
	left := f.countValid() - s.countUnfit()
	if len(f.Offers) > 0 && s.countUnfit() > 0 && UnderProcurementLaw(f.Channel) &&
		f.checkEnoughSuppliers(s.rule, s.pack, left) != nil {
		found.Warn(rules.CodeSuppliers, "",
			"排名在前的供应商如不合格，合格供应商仅余 %d 家，不足法定数量，应当重新采购。", left)
	}
	return found
}

// briefOfDeposits states the grounds on which a deposit is forfeited, and who has met one on the record.
func (f Form) briefOfDeposits(s State) hook.Brief {
	b := hook.Brief{
		Note: "不予退还的情形：" + purchases.ForfeitGrounds + "（" + citeOtherways(f.Channel, "第二十条") +
			"）。存在不予退还情形的，请在意见中写明。",
	}
	last := len(s.Rounds)
	if s.currentRound().Invitation == nil {
		last--
	}

	for _, r := range s.listRefusals() {
		if r.Round == last && r.Winner != nil {
			b.Findings.Warn("purchase.forfeit", "", "%s成交后拒绝签订合同：除因不可抗力外，其保证金不予退还。",
				cmp.Or(r.Winner.Supplier, r.Winner.Name))
		}
	}

	for _, sign := range f.Signs {
		if sign.Decision == purchases.Colluded {
			b.Findings.Warn("purchase.forfeit", "", "评审人员认定串通：%s。参与串通的，保证金不予退还。", sign.Text)
		}
	}

	return b
}
