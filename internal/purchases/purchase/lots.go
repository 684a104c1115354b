package purchase

import (
	"fmt"
	"math/big"
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/schedule"
	"gongzhi/rules"
)

// A purchase can be divided into lots (采购包), each with its own offers, winner and contract. Each lot runs as a
// child case of the purchase.

// Lot is a part of a purchase (采购包) with its own offers, award and contract.
type Lot struct {
	Title       string   `json:"title"`
	Need        string   `json:"need"`
	Communities []string `json:"communities,omitempty"` // empty: those of the purchase
	Budget      int64    `json:"budget"`
	Ceiling     int64    `json:"ceiling,omitempty"`
}

// Awarded is the outcome of a successful tender. A lot signals it to its parent case when its winner has been
// notified. From then on the purchase as a whole can no longer be withdrawn.
const Awarded procedure.Answer = "awarded"

// Retry is opened if the case of a lot could not be created, or did not take over the notice or a correction of its
// parent.
var Retry = procedure.Stage{
	Name:       "lots_retry",
	Title:      "同步到采购包",
	Segment:    "采购",
	Does:       "将公告同步至尚未收到公告的采购包",
	Shows:      []string{"lots"},
	Seat:       buyer,
	EscalateTo: head,
	Basis:      newBasis("系统默认：采购公告和更正公告对各采购包均有效", rules.Default),
	Undated:    "为免影响供应商响应，请尽快办理",
	Options: []procedure.Option{
		{Answer: procedure.Submit, Label: "重试", Said: "重试", Effect: procedure.Forward},
		{
			Answer:  procedure.Abandon,
			Label:   "不再同步",
			Said:    "不再同步",
			Effect:  procedure.Stop,
			Opinion: true,
			Danger:  true,
			After:   "已生成办件的采购包，请在其办件中发布公告；尚未生成办件的，不再采购",
		},
	},
}

// IsLot reports whether the form is that of one lot of a purchase.
func (f Form) IsLot() bool { return f.Origin != nil && f.Origin.Lot > 0 }

// LotForm returns the form of lot n, from 1. The deposit and the sums kept for small firms are shared in
// proportion to the budgets.
func (f Form) LotForm(n int) Form {
	lot, whole := f.Lots[n-1], f.Budget
	share := func(fen int64, roundUp bool) int64 {
		product := new(big.Int).Mul(big.NewInt(fen), big.NewInt(lot.Budget))
		if roundUp {
			product.Add(product, big.NewInt(whole-1))
		}
		return product.Quo(product, big.NewInt(max(whole, 1))).Int64()
	}

	f.Deposit = share(f.Deposit, false)
	f.Kept = share(f.Kept, true)
	f.KeptSmall = share(f.KeptSmall, true)
	if f.Deposit > 100 {
		f.Deposit -= f.Deposit % 100 // whole yuan
	}
	f.Origin = &Origin{Title: f.Title, Lot: n}
	f.Title = fmt.Sprintf("%s（第 %d 包：%s）", f.Title, n, lot.Title)
	f.Need = f.Need + "\n本包：" + lot.Need
	f.Budget = lot.Budget
	f.Ceiling = lot.Ceiling
	f.Lots = nil
	if len(lot.Communities) > 0 {
		f.Communities, f.Served = lot.Communities, ""
	}

	return f
}

// LotsText lists the lots for a notice, one in each line; empty: the purchase is not divided.
func (f Form) LotsText() string {
	if len(f.Lots) == 0 {
		return ""
	}

	lines := []string{
		fmt.Sprintf("本项目分为 %d 个采购包，供应商可以响应其中一个或多个，各包分别评审、成交和签订合同。",
			len(f.Lots)),
	}

	for i, lot := range f.Lots {
		line := fmt.Sprintf("第 %d 包：%s；预算 %s 元", i+1, lot.Title, rules.Yuan(lot.Budget))
		if lot.Ceiling > 0 {
			line += fmt.Sprintf("；最高限价 %s 元", rules.Yuan(lot.Ceiling))
		}
		if deposit := f.LotForm(i + 1).Deposit; deposit > 0 {
			line += fmt.Sprintf("；保证金 %s 元", rules.Yuan(deposit))
		}
		lines = append(lines, line+"；需求："+procedure.FullStop(lot.Need))
	}

	return strings.Join(lines, "\n")
}

// AsExcerpt marks a lot's notice as an excerpt of its parent's notice.
func AsExcerpt(notice procedure.Posted, parent string) procedure.Posted {
	notice.Text = fmt.Sprintf("本文摘自整个项目的公告（%s），仅列出本包的内容。\n%s", parent, notice.Text)
	return notice
}

// IsRepeated reports whether a lot's command repeats an answer of its parent. The id of such a command begins with
// the parent's number.
func IsRepeated(command string, parent *procedure.Parent) bool {
	return parent != nil && strings.HasPrefix(command, parent.Case+".")
}

// The longest texts of a lot, in characters. With the project's they must fit into the lot's own form.
const (
	lotTitleLength = 20
	lotNeedLength  = 2000
	needLength     = 5000
)

// checkLots checks the division into lots (政府采购需求管理办法 art. 17).
func (ch *checker) checkLots() {
	f := ch.form
	switch {
	case len(f.Lots) == 0:
		return
	case f.Origin != nil:
		ch.Block("purchase.lots", "lots", "本办件已是「%s」的一部分，不得再划分采购包", f.Origin.Title)
		return
	case len(f.Lots) == 1:
		ch.Block("purchase.lots", "lots", "采购包须至少有两个；不划分采购包的，请移除该采购包")
		return
	case f.Channel == rules.SoleSource:
		ch.Block("purchase.lots", "lots", "单一来源仅有一家供应商，不划分采购包。请移除采购包，或改用其他采购方式")
		return
	case f.Ceiling > 0:
		ch.Block("purchase.lots", "ceiling", "划分采购包的项目，最高限价在各采购包中填写，此处请留空")
	}

	ch.checkUniqueNames("lots", len(f.Lots), func(i int) string { return f.Lots[i].Title })
	var sum int64
	unserved := slices.Clone(f.Communities)
	for i, lot := range f.Lots {
		if !ch.checkLot(i+1, lot) {
			return
		}
		sum += lot.Budget
		unserved = slices.DeleteFunc(unserved, func(code string) bool {
			return len(lot.Communities) == 0 || slices.Contains(lot.Communities, code)
		})
	}

	if sum != f.Budget {
		ch.Block("purchase.lots_sum", "lots", "各包预算合计 %s 元，应等于预算金额 %s 元",
			rules.Yuan(sum), rules.Yuan(f.Budget))
	}
	if len(unserved) > 0 {
		ch.Block("purchase.lot_community", "lots", "有 %d 个社区未纳入任何采购包，请将其加入采购包",
			len(unserved))
	}
}

// checkLot checks lot n, and reports whether its budget is a valid amount.
func (ch *checker) checkLot(n int, lot Lot) bool {
	ch.RequireText("lots", fmt.Sprintf("第 %d 包的名称", n), lot.Title, lotTitleLength)
	ch.RequireText("lots", fmt.Sprintf("第 %d 包的需求", n), lot.Need, lotNeedLength)
	if len([]rune(ch.form.LotForm(n).Need)) > needLength {
		ch.Block("purchase.lots", "lots",
			"第 %d 包的需求和整个项目的需求合计不得超过 %d 字，详细内容请在采购文件中载明", n, needLength)
	}

	for i, code := range lot.Communities {
		if !slices.Contains(ch.form.Communities, code) || slices.Index(lot.Communities, code) < i {
			ch.Block("purchase.lot_community", "lots", "第 %d 包的第 %d 个社区不在「服务社区」范围内，或重复选择",
				n, i+1)
		}
	}

	if err := rules.CheckMoney(fmt.Sprintf("第 %d 包的预算", n), lot.Budget); err != nil {
		ch.blockOnRuleError("lots", err)
		return false
	}
	if lot.Ceiling < 0 || lot.Ceiling > lot.Budget {
		ch.Block("purchase.lot_ceiling", "lots", "第 %d 包的最高限价须大于 0，且不得高于本包预算 %s 元（%s第十二条）",
			n, rules.Yuan(lot.Budget), lawTender)
	}

	return true
}

// trimSteps drops a divided purchase's steps after offers close, and a lot's intention step unless done has it. It
// modifies steps in place.
func (f Form) trimSteps(steps []schedule.DayStep, done map[string]calendar.Date) []schedule.DayStep {
	last := slices.IndexFunc(steps, func(s schedule.DayStep) bool { return s.Key == Open })
	if len(f.Lots) > 0 && last >= 0 {
		steps[last].Stage, steps[last].Title = "", steps[last].Title+"（后续日程见各采购包）"
		return steps[:last+1]
	}
	_, published := done[Intent]
	return slices.DeleteFunc(steps, func(s schedule.DayStep) bool {
		return f.IsLot() && s.Key == Intent && !published
	})
}

// LotsOutcome returns a divided purchase's end state and sentence: Completed if any lot is, else Revoked if any is,
// else Rejected. A nil outcome is a lot that was never filed.
func LotsOutcome(lots []*procedure.Outcome) (procedure.CaseState, string) {
	var states []procedure.CaseState
	var results []string
	for i, o := range lots {
		result := "未开始采购"
		if o != nil {
			states = append(states, o.State)
			result = map[procedure.CaseState]string{
				procedure.Completed: "服务已完成",
				procedure.Revoked:   "合同提前解除",
				procedure.Rejected:  "未成交",
			}[o.State]
			if result == "" {
				result = o.State.Ending()
			}
		}
		results = append(results, fmt.Sprintf("第 %d 包%s", i+1, result))
	}

	state := procedure.Rejected
	for _, s := range []procedure.CaseState{procedure.Revoked, procedure.Completed} {
		if slices.Contains(states, s) {
			state = s
		}
	}

	return state, "各采购包均已结束：" + strings.Join(results, "；")
}
