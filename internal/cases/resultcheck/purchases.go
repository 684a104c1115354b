package resultcheck

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
	"gongzhi/rules/identity"
)

// This file checks a stored procurement case against the law, for example that there were enough valid offers, and
// that no contract was signed while a supplier's challenge was still unregistered.

type bid struct {
	Name, Code string
	Price      int64
	Void       bool
	Correction string // the ground on which the committee has corrected the price
}

type purchaseForm struct {
	Channel  string
	Offers   []bid
	SignedOn calendar.Date `json:"signed_on"`
}

// minValid is the least number of valid offers that the law accepts in any circumstances.
var minValid = map[string]struct {
	n     int
	basis string
}{
	"tender":      {3, "政府采购法第三十六条"},
	"talks":       {2, "财库〔2015〕124号"},
	"negotiation": {2, "政府采购非招标采购方式管理办法第二十七条"},
}

// checkPurchase reports a contract that was signed while a timely challenge was still unregistered, and checks
// the award in force.
func (c *checker) checkPurchase() {
	var award *entry
	var round, awardRound int
	var challengeEnds time.Time
	registered := map[string]bool{}
	for _, e := range c.entries {
		switch {
		case e.isAnswer("start", procedure.Publish), e.isAnswer("agency_report", procedure.Submit):
			round++
		case e.isResult():
			award = &e
			awardRound = round
			challengeEnds = time.Time{}
		case e.Type == procedure.NoticePosted && e.What == "void":
			award = nil
		case e.Type == procedure.WaitOpened && e.What == "challenge":
			c.decode(e.Event, e.Until, &challengeEnds)
		case e.Type == procedure.ChildOpened:
			registered[e.Child] = true
		case e.isAnswer("signed", procedure.Submit) && award != nil:
			until := c.findChallengeCutoff(e, challengeEnds)
			for _, l := range c.Challenges {
				if !registered[l.Case] && !l.At.Before(award.At) && l.At.Before(until) {
					c.addFinding("purchase.challenge", e,
						"%s在质疑期内提出的质疑尚未登记、答复，合同即已签订（政府采购质疑和投诉办法第十三条）", l.By)
				}
			}
		}
	}

	if award != nil {
		c.checkAward(*award, awardRound)
	}
}

func (e entry) isResult() bool {
	return e.Type == procedure.NoticePosted && strings.HasPrefix(e.What, "result-")
}

// findChallengeCutoff returns the moment before which a challenge was timely and had come before a signing. waitedUntil
// is the end of the period for challenges if the case has waited for it, and otherwise zero.
func (c *checker) findChallengeCutoff(signing entry, waitedUntil time.Time) time.Time {
	until := waitedUntil
	isLaterResult := func(e entry) bool { return e.isResult() && e.Seq > signing.Seq }
	if until.IsZero() && !slices.ContainsFunc(c.entries, isLaterResult) {
		until = slices.MinFunc([]time.Time{c.ChallengesEnd, signing.At}, time.Time.Compare)
	}

	signed := formAt[purchaseForm](c, signing).SignedOn
	if !signed.IsZero() && signed.Before(calendar.DateOf(signing.At)) {
		return slices.MinFunc([]time.Time{until, signed.Start()}, time.Time.Compare)
	}
	return until
}

// checkAward adds findings for a void winner, too few valid offers, and prices that differ from the sealed bids of
// that bidding round.
func (c *checker) checkAward(notice entry, round int) {
	f := formAt[purchaseForm](c, notice)
	valid := slices.DeleteFunc(slices.Clone(f.Offers), func(o bid) bool { return o.Void })
	winners := c.findWinners(notice, f.Offers)
	if len(winners) > 0 && !slices.ContainsFunc(winners, func(o bid) bool { return !o.Void }) {
		c.addFinding("purchase.invalid", notice, "%s的响应已被认定无效，却被公告为成交供应商", winners[0].Name)
	}
	if least := minValid[f.Channel]; len(valid) < least.n {
		c.addFinding("purchase.too_few", notice, "有效响应的供应商仅 %d 家，不足 %d 家，本应终止采购（%s）",
			len(valid), least.n, least.basis)
	}

	// by other channels a last offer may differ
	if c.SealedPrices == nil || (f.Channel != "tender" && f.Channel != "below_limit") {
		return
	}

	sealed := c.SealedPrices(round)
	for _, o := range valid {
		prices := sealed[cmp.Or(o.Code, o.Name)]
		if len(prices) > 0 && o.Correction == "" && !slices.Contains(prices, o.Price) {
			c.addFinding("purchase.price", notice, "%s递交的报价为 %s 元，但评审采用的报价为 %s 元",
				o.Name, rules.Yuan(prices[0]), rules.Yuan(o.Price))
		}
	}
}

// findWinners returns those offers whose supplier and price match the winner in an award notice.
func (c *checker) findWinners(notice entry, offers []bid) []bid {
	var recorded struct{ Facts *struct{ Winner bid } }
	c.decode(notice.Event, notice.Fields, &recorded)
	return slices.DeleteFunc(slices.Clone(offers), func(o bid) bool {
		if recorded.Facts == nil {
			return !formerNoticeNamesOffer(notice, o)
		}
		w := recorded.Facts.Winner
		return o.Price != w.Price ||
			!identity.Firm{Name: o.Name, Code: o.Code}.Same(identity.Firm{Name: w.Name, Code: w.Code})
	})
}
