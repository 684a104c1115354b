package contracts

import (
	"fmt"
	"reflect"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// Ground is the legal ground on which a contract ends early.
type Ground string

// The grounds.
const (
	ByAgreement    Ground = "agreement"
	ByClause       Ground = "clause"
	ForceMajeure   Ground = "force_majeure"
	ProviderQuit   Ground = "refusal"
	ProviderLate   Ground = "delay"
	Breach         Ground = "breach"
	PublicInterest Ground = "public_interest"
	// Annulled: an upheld challenge or complaint has cancelled the contract. Its purchase may go on to another one.
	Annulled Ground = "annulled"
	// Upheld: a challenge or complaint was upheld when the service had begun, and the buyer stops the service.
	Upheld Ground = "upheld"
)

var groundTitles = map[Ground]string{
	ByAgreement:    "双方协商一致（民法典第五百六十二条）",
	ByClause:       "合同约定的解除事由发生（民法典第五百六十二条）",
	ForceMajeure:   "因不可抗力不能实现合同目的（民法典第五百六十三条）",
	ProviderQuit:   "承接单位表明不再履行（民法典第五百六十三条）",
	ProviderLate:   "迟延履行，经催告仍未履行（民法典第五百六十三条）",
	Breach:         "违约致使不能实现合同目的（民法典第五百六十三条）",
	PublicInterest: "继续履行将损害国家利益和社会公共利益（政府采购法第五十条）",
	Annulled:       "质疑或者投诉成立，合同被撤销",
	Upheld:         "质疑或者投诉成立，停止履行（政府采购法实施条例第五十四条，财政部令第94号第十六条、第三十二条）",
}

// Title returns the ground in Chinese with its article, or "" for an unknown ground.
func (g Ground) Title() string { return groundTitles[g] }

// Termination ends a contract early (解除). Items that were not accepted stop, accepted ones are still paid, and an
// advance is set off against them or comes back (民法典第五百六十六条).
type Termination struct {
	Ground Ground        `json:"ground" enum:"agreement,clause,force_majeure,refusal,delay,breach,public_interest,annulled,upheld"`
	Day    calendar.Date `json:"day" doc:"the day on which the agreement was made or the notice arrived"`
	Why    string        `json:"why" minLength:"1" maxLength:"1000" text:"lines" doc:"the facts, and the paper that ends the contract"`
	Earned *int64        `json:"earned,omitempty" doc:"the share of the advance that is part of the price of accepted work; absent: the contract's earned. Required if an earlier release has stored a reduced amount without its share"`
	PayBy  calendar.Date `json:"pay_by" required:"false" doc:"the last day for payment, which the server reckons from day, whatever is sent"`
}

// Termination returns the contract's early termination, or nil.
func (b *Book) Termination() *Termination {
	return slicex.First(b.EntriesInForce(), func(e Entry) bool { return e.Termination != nil }).Termination
}

// sumAcceptedAndAdvances returns the sum of the agreed advances, and the value of the accepted items without the shares
// that Termination.Earned accounts for.
func (b *Book) sumAcceptedAndAdvances() (accepted, advances int64) {
	for _, s := range b.Stages {
		if s.Advance && !s.Reversed {
			advances += s.Milestone.Sum()
			continue
		}
		for _, item := range s.Items {
			if item.Verdict == Reduced {
				accepted += item.statedValue()
			} else {
				accepted += item.Taken
			}
		}
	}
	return accepted, advances
}

// EarnedAdvance returns the share of the advance that the provider keeps on termination, beside the values that
// acceptances state: that of the passed items. isExact is false if the terms state no shares, or an earlier release has
// reduced an item that has one. Such an item counts if a later milestone has been accepted, because otherwise it may
// have been cut short.
func (b *Book) EarnedAdvance() (fen int64, isExact bool) {
	isExact = b.statesShares()
	for _, s := range b.Stages {
		followed := slices.ContainsFunc(b.Stages, func(o Stage) bool {
			return !o.Advance && o.sumTaken() > 0 && o.Due.After(s.Due)
		})
		for _, item := range s.Items {
			isExact = isExact && !item.hasOpenShare()
			if item.Verdict == Passed || (item.hasOpenShare() && followed && item.Taken > 0) {
				fen += item.SetOff
			}
		}
	}
	return fen, isExact
}

// hasOpenShare reports whether the item was reduced to an amount that says nothing about its share of the advance.
func (i ItemState) hasOpenShare() bool { return i.Verdict == Reduced && i.isNet && i.SetOff > 0 }

// AcceptedValue returns the value of the accepted work. The final sum of a termination is this plus Termination.Earned.
func (b *Book) AcceptedValue() int64 {
	accepted, _ := b.sumAcceptedAndAdvances()
	return accepted
}

// Terminable reports whether the contract can still be ended early. A grant is settled instead.
func (b *Book) Terminable() bool {
	return b.Channel != rules.Grant && !b.Void &&
		(!b.IsAllJudged() || (b.closing == nil && b.LastReducedMilestone() > 0))
}

// LastReducedMilestone returns the position of the milestone that is due last, if some of it was accepted at a reduced
// price: the provider may have left during it. Otherwise it returns 0.
func (b *Book) LastReducedMilestone() (place int) {
	var last calendar.Date
	for i, s := range b.Stages {
		if s.Advance || s.Reversed || s.Due.Before(last) {
			continue
		}
		if s.Due.After(last) {
			last, place = s.Due, 0
		}
		if slices.ContainsFunc(s.Items, func(item ItemState) bool { return item.Verdict == Reduced }) {
			place = i + 1
		}
	}
	return place
}

func (ch checker) checkTermination(t Termination) error {
	accepted, advances := ch.sumAcceptedAndAdvances()
	earned, isExact := ch.EarnedAdvance()
	switch {
	case ch.Channel == rules.Grant:
		return conflictf(CodeEntry, "资助协议提前终止的，请登记结算。")
	case ch.Termination() != nil:
		return conflictf(CodeTwice, "合同已解除。")
	case !ch.Terminable() && (t.Ground != Annulled || ch.Case == ""):
		// A contract that its case has annulled can be terminated even now, so that the next one can be registered.
		return conflictf(CodeEntry, "全部服务已验收，无可解除的部分，请按验收结果支付。")
	case ch.IsAllJudged() && t.Ground != Annulled && t.Day.After(ch.Stages[ch.LastReducedMilestone()-1].Due):
		return invalidf(CodeDay,
			"截至该日服务已期满并验收，无可解除的部分。请核对解除文书；不属于提前解除的，按验收结果支付。")
	case t.Ground.Title() == "" || isBlank(t.Why):
		return invalidf(CodeEntry, "不得擅自终止合同：请选择解除的事由，并写明事实和依据的文书（政府采购法第五十条）。")
	case t.Earned == nil:
		return invalidf(CodeAbove, "此前减价验收的金额不含预付款，请按合同填写预付款中属于已验收服务的价款，没有的填 0。")
	case *t.Earned < 0 || *t.Earned > advances:
		return invalidf(CodeAbove, "抵作价款的预付款须在 0 至约定的预付款 %s 元之间。", rules.Yuan(advances))
	case *t.Earned < earned && ch.statesShares():
		return invalidf(CodeAbove,
			"已验收的各期已从预付款中扣回 %s 元并计入价款，抵作价款的预付款不得少于该金额。",
			rules.Yuan(earned))
	case *t.Earned > earned && isExact && accepted > 0:
		return invalidf(CodeAbove,
			"验收合格的各项价款中仅含预付款 %s 元，抵作价款的金额不得超过该数额。尚有已履行但未验收的，请先逐项验收。",
			rules.Yuan(earned))
	case *t.Earned > earned && accepted == 0:
		return invalidf(CodeAbove,
			"尚未验收任何服务，预付款须全部退回。已部分履行的，请先逐项验收，减价接收（民法典第五百六十六条）。")
	}

	return ch.checkDaySinceSigning(t.Day)
}

// withEarned returns t with the computed share of the advance if it states none. The share stays absent if the book
// can only guess it.
func (b *Book) withEarned(t Termination) *Termination {
	isGuess := slices.ContainsFunc(b.Stages, func(s Stage) bool {
		return slices.ContainsFunc(s.Items, func(item ItemState) bool { return item.hasOpenShare() && item.Taken > 0 })
	})
	if t.Earned == nil && !isGuess {
		earned, _ := b.EarnedAdvance()
		t.Earned = &earned
	}
	return &t
}

// terminate stops the open items, limits what is owed to the value of the accepted work, and frees the
// rest of the budget.
func (b *Book) terminate(seq int, t Termination) {
	b.fixFinalSum(seq, t.Day, b.AcceptedValue()+orZero(t.Earned), t.PayBy)
	b.setOffAdvance(seq)
	for i, s := range b.Stages {
		b.Stages[i].PayBy = b.nextPaymentDeadline(i+1, s.Paid)
	}
	b.Freed = max(b.Balances[Funds]-b.Balances[Owed], 0)
	b.post(seq, Funds, Granted, b.Freed)
}

// describeTermination returns the public text of a termination: day, ground and sum.
func (b *Book) describeTermination(t Termination) string {
	text := fmt.Sprintf("与%s的合同 %s 于%s解除，事由：%s。",
		b.Provider.Label(), b.Number, t.Day.Long(), t.Ground.Title())
	if in := b.Termination(); in == nil || !reflect.DeepEqual(*in, t) { // it was reversed
		return text
	}
	if b.closing.total == 0 { // nobody has stated what the work so far is worth
		return text + "未履行的部分不再履行。"
	}
	return text + fmt.Sprintf("未履行的部分不再履行，已履行的部分结算 %s 元。", rules.Yuan(b.closing.total))
}
