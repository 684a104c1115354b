package contracts

import (
	"fmt"
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// Reduction lowers the price of work that is not accepted yet, by agreement of both parties (协议核减).
type Reduction struct {
	Signed calendar.Date `json:"signed"`
	Why    string        `json:"why" minLength:"1" maxLength:"500" text:"lines" doc:"a note on what is no longer wanted, and the paper that says so"`
	Cuts   []Cut         `json:"cuts" maxItems:"200"`
}

// Cut is what a Reduction takes off one item.
type Cut struct {
	Milestone int   `json:"milestone"`
	Item      int   `json:"item" doc:"the item's position in the milestone, from 1"`
	Fen       int64 `json:"fen" doc:"the amount that is taken off: at most the item's price, with its share of the advance"`
}

// Sum returns by how much the contract's price falls.
func (r Reduction) Sum() int64 {
	return slicex.Sum(r.Cuts, func(c Cut) int64 { return c.Fen })
}

func (r Reduction) concerns(milestone int) bool {
	return slices.ContainsFunc(r.Cuts, func(c Cut) bool { return c.Milestone == milestone })
}

// checkReduction refuses a reduction of a grant, of accepted work, by more than an item's price, or of
// all that is left.
func (ch checker) checkReduction(r Reduction) error {
	switch {
	case ch.Channel == rules.Grant:
		return conflictf(CodeEntry, "资助项目未全部实施的，在结算时核减。")
	case isBlank(r.Why) || len(r.Cuts) == 0:
		return invalidf(CodeEntry, "请填写核减金额，并写明核减内容及双方签订的协议。")
	}

	for i, c := range r.Cuts {
		s, err := ch.stageAt(c.Milestone)
		if err != nil {
			return err
		}
		repeated := slices.ContainsFunc(r.Cuts[:i], func(o Cut) bool {
			return o.Milestone == c.Milestone && o.Item == c.Item
		})
		if c.Item < 1 || c.Item > len(s.Items) || repeated || !s.Items[c.Item-1].awaitsAcceptance() {
			return invalidf(CodeMilestone, "仅可核减尚未验收的服务内容，且各项不得重复。")
		}
		if item := s.Items[c.Item-1]; c.Fen < 1 || c.Fen > item.Price() {
			return invalidf(CodeAbove, "“%s”核减的金额须大于 0，且不得超过其价款 %s 元。",
				item.Name, rules.Yuan(item.Price()))
		}
	}

	if r.Sum() == ch.sumOpenPrices() {
		return conflictf(CodeAbove, "剩余服务均不再履行的，请点击「解除合同」，事由选择「双方协商一致」。")
	}
	return ch.checkDaySinceSigning(r.Signed)
}

// sumOpenPrices returns the full price of the items that await acceptance.
func (b *Book) sumOpenPrices() (fen int64) {
	for _, s := range b.Stages {
		for _, item := range s.Items {
			if item.awaitsAcceptance() {
				fen += item.Price()
			}
		}
	}
	return fen
}

func (b *Book) applyReduction(seq int, r Reduction) {
	for _, c := range r.Cuts {
		b.post(seq, Open, Claim, b.Stages[c.Milestone-1].Items[c.Item-1].reduceBy(c.Fen))
	}
}

// reduceBy takes fen off the item's price, from its share of the advance last. It returns how much less the
// schedule pays for it.
func (i *ItemState) reduceBy(fen int64) (scheduled int64) {
	scheduled = min(fen, i.Fen)
	i.Fen, i.SetOff = i.Fen-scheduled, i.SetOff-(fen-scheduled)
	if i.Price() == 0 {
		i.Verdict, i.Why = Dropped, ""
	}
	return scheduled
}

// describeReduction returns the Chinese text of a price reduction. Do not change its wording, because a purchase case
// recognises by this text which changes it has published.
func (b *Book) describeReduction(r Reduction) string {
	var cuts []string
	for _, c := range r.Cuts {
		s := b.Stages[c.Milestone-1]
		cuts = append(cuts, fmt.Sprintf("“%s”的%s %s 元", s.Name, s.Items[c.Item-1].Name, rules.Yuan(c.Fen)))
	}
	return fmt.Sprintf("%s双方协议核减合同金额 %s 元（%s）：%s",
		r.Signed.Long(), rules.Yuan(r.Sum()), strings.Join(cuts, "，"), r.Why)
}
