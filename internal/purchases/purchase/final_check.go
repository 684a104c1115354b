package purchase

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
	"gongzhi/rules/identity"
)

// This file checks the final prices (最后报价), which bidders submit under seal after negotiating with the committee.
// The buyer can call for them in several rounds.

// Finals is the state of the final prices in the current round of offers.
type Finals struct {
	Rounds []purchases.FinalRound
	Sealed bool                   // the last round has not closed
	Prices []purchases.FinalPrice // the prices of the closed rounds, the oldest first
	Now    time.Time
}

// nextRound returns the round, from 1, to which a new call for final prices applies: the last one while it is sealed,
// otherwise a new one.
func (f Finals) nextRound() int {
	if f.Sealed {
		return len(f.Rounds)
	}
	return len(f.Rounds) + 1
}

func formatBeijingMinute(t time.Time) string {
	return ClosingText(calendar.DateOf(t), t.In(calendar.Zone).Format("15:04"))
}

// deriveFinalCall returns the computed form fields of a call for final prices: the normalised closing hour and
// the round number.
func (ch *checker) deriveFinalCall() map[string]any {
	hour, _ := parseHour(ch.form.FinalAt)
	return map[string]any{"final_at": hour, "final_round": ch.Finals.nextRound()}
}

// checkFinalCall checks a call for final prices: the closing time and the prices entered from paper.
func (ch *checker) checkFinalCall() {
	f, finals := ch.form, ch.Finals
	switch readable := ch.checkHour("final_at", f.FinalAt); {
	case f.FinalDay.IsZero():
		ch.Block("form.required", "final_day", "请填写最后报价截止日期")
	case !readable:
	case !f.finalUntil().After(finals.Now):
		ch.Block("purchase.final_time", "final_at", "%s 已过，请填写晚于当前的时间",
			formatBeijingMinute(f.finalUntil()))
	case finals.Sealed && f.finalUntil().Before(ch.Stored.finalUntil()):
		ch.Warn("purchase.final_earlier", "final_at",
			"原通知的截止时间为 %s。如需提前，请在意见中写明原因，并逐一告知供应商",
			formatBeijingMinute(ch.Stored.finalUntil()))
	}

	if !finals.Sealed && len(finals.Prices) > 0 {
		ch.Warn("purchase.final_again", "final_day",
			"上一轮的报价已开启。再次征集将记入评审报告，请在意见中写明原因；供应商未再次报价的，其上一轮报价仍然有效")
	}

	firms, listed := f.bidderFirms(), map[int]bool{}
	for _, p := range f.FinalPaper {
		ref := identity.Firm{Name: p.Name, Code: p.Code}
		matches := ref.Find(firms)
		at, found := ch.requireSingleMatch("final_paper", ref, firms, matches)
		switch {
		case len(matches) > 1:
		case !found || !f.Bidders[at].Passed:
			ch.Block("purchase.unqualified", "final_paper", "%s不是通过资格审查的供应商，请按开标时登记的名称填写",
				p.Name)
		case ch.bids().hasOnlineOffer(f.Bidders[at]):
			ch.Block("purchase.final_online", "final_paper",
				"%s已在网上递交响应文件，最后报价须由其自行在网上提交，请移除该项", p.Name)
		case listed[at]:
			ch.Block("purchase.name", "final_paper", "%s重复填写", p.Name)
		case p.Price != 0:
			ch.blockOnRuleError("final_paper", rules.CheckMoney(p.Name+"的最后报价", p.Price))
		}
		listed[at] = listed[at] || found
	}
}

func (r bidReader) hasOnlineOffer(b Bidder) bool {
	return len(b.firm().Find(onlineFirms(r.offered))) == 1
}

// finalCallProposals proposes closing in two hours, and a row for each qualified bidder whose offer came on paper.
func (ch *checker) finalCallProposals() map[string]any {
	until := ch.Finals.Now.Add(2 * time.Hour).Truncate(30 * time.Minute)
	proposed := map[string]any{"final_day": calendar.DateOf(until), "final_at": until.In(calendar.Zone).Format("15:04")}
	var paper []PaperPrice
	for _, b := range ch.form.Bidders {
		if b.Passed && !ch.bids().hasOnlineOffer(b) {
			paper = append(paper, PaperPrice{Name: b.Name, Code: b.Code})
		}
	}
	if len(paper) > 0 {
		proposed["final_paper"] = paper
	}
	return proposed
}

// onlineFinalPrice returns the last final price that a bidder submitted online in a closed round.
func (r bidReader) onlineFinalPrice(b Bidder) (purchases.FinalPrice, bool) {
	known := r.withOnlineOffer(b)
	for _, p := range slices.Backward(r.finals.Prices) {
		if p.Code == known.Code {
			return p, true
		}
	}
	return purchases.FinalPrice{}, false
}

// paperFinalPrice returns a bidder's latest final price entered from paper, and the first round that had this price.
func (r bidReader) paperFinalPrice(b Bidder) (fen int64, round int) {
	for no, call := range r.finals.Rounds {
		for _, other := range call.Bidders {
			if other.Name == b.Name && other.Code == b.Code && other.PaperFen != fen {
				fen, round = other.PaperFen, no+1
			}
		}
	}
	return fen, round
}

// finalPriceOf returns a bidder's final price, or 0 if it is unknown or still sealed. left is true if the
// bidder has withdrawn.
func (r bidReader) finalPriceOf(b Bidder) (fen int64, left bool) {
	if r.finals.Sealed {
		return 0, false
	}
	if p, online := r.onlineFinalPrice(b); online {
		return p.Fen, p.Fen == 0
	}
	fen, _ = r.paperFinalPrice(b)
	return fen, false
}

// offerInReport returns the report's offer of the bidder with that index in the form's bidders.
func (r bidReader) offerInReport(bidder int) (Offer, bool) {
	firms := r.form.bidderFirms()
	return slicex.Find(r.form.Offers, func(o Offer) bool {
		return slices.Equal(identity.Firm{Name: o.Name, Code: o.Code}.Find(firms), []int{bidder})
	})
}

// checkFinalPrices blocks the report while final prices are sealed or if it contradicts them. It reports
// whether it blocked nothing.
func (ch *checker) checkFinalPrices() bool {
	const code = "purchase.final_price"
	if len(ch.Finals.Rounds) == 0 {
		return true
	}

	if ch.Finals.Sealed {
		ch.Block("purchase.final_sealed", "offers",
			"最后报价于 %s 截止，截止或各供应商均已提交后方可送交。时间有误的，请重新办理「%s」",
			formatBeijingMinute(ch.Stored.finalUntil()), FinalCall.Title)
		return false
	}

	before := len(ch.Findings)
	for i, b := range ch.form.Bidders {
		o, listed := ch.bids().offerInReport(i)
		p, online := ch.bids().onlineFinalPrice(b)
		paper, _ := ch.bids().paperFinalPrice(b)
		switch {
		case !b.Passed:
		case online && p.Fen == 0 && listed:
			ch.Block(code, "offers", "%s已在网上退出，请移除其报价", b.Name)
		case online && p.Fen > 0 && !listed, !online && paper > 0 && !listed:
			ch.Block(codeLeftOut, "offers",
				"%s已提交最后报价 %s 元，须列出；响应无效的，勾选「响应无效」并写明理由",
				b.Name, rules.Yuan(max(p.Fen, paper)))
		case online && listed && o.Price != p.Fen:
			ch.Block(code, "offers", "%s在网上提交的最后报价为 %s 元，不得改为 %s 元",
				b.Name, rules.Yuan(p.Fen), rules.Yuan(o.Price))
		case !online && listed && o.Price != paper && len(ch.Finals.Prices) > 0:
			ch.Warn("purchase.final_late", "offers",
				"%s的最后报价在网上报价开启后录入，评审报告将予以注明。请附上经其签字的报价单", b.Name)
		}
	}

	return !slices.ContainsFunc(ch.Findings[before:], func(found procedure.Finding) bool {
		return found.Level == procedure.Block
	})
}

// describeFinalPrices returns how each final price in the report was submitted; empty if none were called for.
func (r bidReader) describeFinalPrices() string {
	var lines []string
	for no, call := range r.finals.Rounds {
		lines = append(lines, fmt.Sprintf("第 %d 轮：%s 通知，最迟 %s 截止。",
			no+1, formatBeijingMinute(call.From), formatBeijingMinute(call.Until)))
	}

	if len(lines) == 0 {
		return ""
	}

	for i, b := range r.form.Bidders {
		if b.Passed {
			lines = append(lines, r.form.offerLabel(Offer{Name: b.Name, Code: b.Code})+"："+
				strings.Join(r.describeSubmissions(i), "；")+"。")
		}
	}

	return strings.Join(lines, "\n")
}

// describeSubmissions returns a Chinese clause for each final price of the bidder with that index: when and how
// it was submitted.
func (r bidReader) describeSubmissions(bidder int) (steps []string) {
	b := r.form.Bidders[bidder]
	for _, p := range r.finals.Prices {
		if p.Code != r.withOnlineOffer(b).Code {
			continue
		}
		what := "提交 " + rules.Yuan(p.Fen) + " 元"
		if p.Fen == 0 {
			what = "退出"
		}
		steps = append(steps,
			fmt.Sprintf("第 %d 轮在网上%s（%s，核对码 %.8s）", p.Round, what, formatBeijingMinute(p.At), p.Fingerprint))
	}

	if len(steps) > 0 {
		return steps
	}
	paper, round := r.paperFinalPrice(b)
	if paper > 0 {
		steps = append(steps, fmt.Sprintf("书面报价 %s 元，经办人在第 %d 轮开启前录入", rules.Yuan(paper), round))
	}

	switch o, listed := r.offerInReport(bidder); {
	case !listed, o.Price == 0 && paper == 0:
		steps = append(steps, "未提交最后报价")
	case o.Price == paper:
	case len(r.finals.Prices) > 0:
		steps = append(steps, "书面报价 "+rules.Yuan(o.Price)+" 元，经办人在获知网上最后报价后录入")
	default:
		steps = append(steps, "书面报价 "+rules.Yuan(o.Price)+" 元，经办人在截止后录入")
	}

	return steps
}
