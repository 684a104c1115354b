package purchase

import (
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/rules"
	"gongzhi/rules/identity"
)

// In competitive consultation (磋商) and competitive negotiation (谈判), the bidders first talk with the committee
// and then submit a sealed final price. This file declares the step that asks for those prices.

// FinalCall asks the qualified bidders for their final prices. If the buyer repeats it while the prices are sealed,
// that changes the current round of prices. Afterwards it opens another round.
var FinalCall = procedure.Stage{
	Name:       purchases.FinalCallStage,
	Title:      "征集最后报价",
	Segment:    "采购",
	Seat:       buyer,
	EscalateTo: head,
	Does:       "填写最后报价的截止时间，并在意见中写明报价要求，合格供应商均可查看",
	Shows:      []string{"ceiling", "bidders"},
	Basis:      newBasis(lawTalks+"第二十一条、政府采购非招标采购方式管理办法（财政部令第74号）第三十三条", rules.TextRead),
	Undated:    "磋商、谈判结束后办理",
	Editing:    procedure.Editing{EditsForm: true, Asks: []string{"final_day", "final_at", "final_paper"}},
	Optional:   true,
	Binding:    true,
	Options: []procedure.Option{
		{
			Answer:  procedure.Submit,
			Label:   "通知供应商提交最后报价",
			Said:    "已通知",
			Effect:  procedure.Forward,
			Opinion: true,
			After:   "合格供应商可在供应商网页查看截止时间和您的意见；到达截止时间或各供应商均提交后，报价自动填入评审报告",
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
		During:  []string{Reported},
		ByAgent: true,
		Closed:  "最后报价在登记开标结果后、送交评审报告前征集",
	},
}

// WaitFinal is the wait for the end of a round of final prices.
const WaitFinal = "final_closing"

// FinalPrices are the fields of the form about final prices (最后报价).
type FinalPrices struct {
	FinalDay   calendar.Date `json:"final_day,omitzero"`
	FinalAt    string        `json:"final_at,omitempty"`
	FinalPaper []PaperPrice  `json:"final_paper,omitempty"`
	// FinalRound numbers the round, from 1, and FinalRecord says how each price in the report came. Both are computed.
	FinalRound  int    `json:"final_round,omitempty"`
	FinalRecord string `json:"final_record,omitempty"`
}

// PaperPrice is the final price of a bidder whose offer came on paper.
type PaperPrice struct {
	Name  string `json:"name"`
	Code  string `json:"code,omitempty"`
	Price int64  `json:"price,omitempty"` // fen; 0: it has not come yet
}

// isNegotiated reports whether the method is competitive consultation (磋商) or negotiation (谈判), which
// have final prices.
func isNegotiated(c rules.Channel) bool { return c == rules.Talks || c == rules.Negotiation }

// finalUntil is when the last round of final prices closes; zero: there is none.
func (f FinalPrices) finalUntil() time.Time {
	if f.FinalDay.IsZero() {
		return time.Time{}
	}
	return atHour(f.FinalDay, f.FinalAt)
}

// finalBidders returns the qualified bidders, with the final prices that were entered from paper.
func (f Form) finalBidders() (all []purchases.FinalBidder) {
	firms := f.bidderFirms()
	for i, b := range f.Bidders {
		if !b.Passed {
			continue
		}
		bidder := purchases.FinalBidder{Name: b.Name, Code: b.Code}
		for _, p := range f.FinalPaper {
			if slices.Equal(identity.Firm{Name: p.Name, Code: p.Code}.Find(firms), []int{i}) {
				bidder.PaperFen = p.Price
			}
		}
		all = append(all, bidder)
	}
	return all
}
