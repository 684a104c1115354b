package rules

import (
	"fmt"
	"slices"
	"strings"
	"time"
	"unicode"

	"gongzhi/rules/identity"
)

// This file decides which procurement methods (channels) the law allows for a purchase of a given amount. Money is in
// fen, a hundredth of a yuan.

// Purchase describes a planned purchase, as input to ChooseChannel.
type Purchase struct {
	Item   string       `json:"item"` // 品目
	Kind   PurchaseKind `json:"kind"`
	Day    string       `json:"day"`    // on which it starts, 2006-01-02
	Budget int64        `json:"budget"` // fen
	// BudgetYear is the fiscal year whose budget pays, where that is later than the year of Day.
	BudgetYear int `json:"budget_year,omitempty"`
	// InCatalogue: the item stands in the catalogue of what an agency buys for everybody (集中采购目录).
	InCatalogue bool `json:"in_catalogue,omitempty"`
	// Approved: the finance department of the city has approved a method other than a public tender.
	Approved bool `json:"approved,omitempty"`
}

// Bought is an earlier purchase of the same buyer.
type Bought struct {
	Number  string  `json:"number"`
	Item    string  `json:"item"`
	Day     string  `json:"day"`
	Budget  int64   `json:"budget"`
	Channel Channel `json:"channel"`
	// BudgetYear is as in Purchase.
	BudgetYear int `json:"budget_year,omitempty"`
	// Approved purchases do not count towards a split.
	Approved bool `json:"approved,omitempty"`
	// Registered is when a contract without a case was entered. The rule does not read it.
	Registered time.Time `json:"-"`
	// OwnContract is the number of a small purchase's contract that has no book. The rule does not read it.
	OwnContract string `json:"-"`
}

// ChannelChoice lists the procurement methods allowed for a purchase, with the reason.
type ChannelChoice struct {
	Limits Limits `json:"limits"`
	// Total is the budget plus the budgets of earlier purchases of the same item in the same fiscal year, in fen.
	Total   int64     `json:"total"`
	With    []string  `json:"with,omitempty"` // the numbers of those purchases
	Open    []Channel `json:"open"`           // the first is the usual one
	Agency  bool      `json:"agency"`         // an agency for central purchasing must be charged with it
	Text    string    `json:"text"`           // in Chinese, with the articles
	Article string    `json:"article"`
}

// ChooseChannel validates p and returns the procurement methods that the limits l allow for it. To prevent
// splitting (化整为零), it adds to p's budget the earlier purchases that countsWith accepts. A total that equals a
// limit counts as reaching it.
func ChooseChannel(p Purchase, earlier []Bought, l Limits) (ChannelChoice, error) {
	if err := p.check(); err != nil {
		return ChannelChoice{}, err
	}
	if l.Kind != p.Kind || l.Limit <= 0 || l.Tender < l.Limit || l.Tender > maxFen/100 {
		return ChannelChoice{}, newError(CodePurchaseLimits, "采购限额标准无效")
	}

	c := ChannelChoice{Limits: l, Total: p.Budget, Agency: p.InCatalogue}
	for _, b := range earlier {
		if !b.countsWith(p) {
			continue
		}
		if err := CheckMoney("采购 "+b.Number+" 的预算", b.Budget); err != nil {
			return ChannelChoice{}, err
		}
		c.Total = min(c.Total+b.Budget, maxFen+p.Budget) // more changes nothing
		c.With = append(c.With, b.Number)
	}

	sum := "预算 " + Yuan(p.Budget) + " 元"
	if len(c.With) > 0 {
		sum += fmt.Sprintf("，与本年度同一品目的采购 %s 合计 %s 元", joinNames(c.With), Yuan(c.Total))
	}

	tender, limit := Yuan(l.Tender*100), Yuan(l.Limit*100)
	switch {
	case c.Total >= l.Tender*100 && !p.Approved:
		c.Open = []Channel{Tender}
		c.Article = lawProcurement + "第二十七条、" + lawProcureRule + "第二十三条、第二十八条"
		c.Text = fmt.Sprintf(
			"%s，达到公开招标数额标准 %s 元：须公开招标。采用其他方式的，须在采购开始前经设区的市以上财政部门批准",
			sum, tender,
		)
	case c.Total >= l.Tender*100:
		c.Open = []Channel{Talks, Negotiation, SoleSource, Tender}
		c.Article = lawProcurement + "第二十七条、" + lawProcureRule + "第二十三条"
		c.Text = fmt.Sprintf("%s，达到公开招标数额标准 %s 元；财政部门已批准采用其他方式", sum, tender)
	case c.Total >= l.Limit*100 || p.InCatalogue:
		c.Open = []Channel{Talks, Negotiation, SoleSource, Tender}
		c.Article = lawOtherways + "第三条、" + lawTalks
		c.Text = fmt.Sprintf("%s，达到采购限额 %s 元，低于公开招标数额标准 %s 元：可以采用竞争性磋商、竞争性谈判方式；符合条件的，可以采用单一来源方式",
			sum, limit, tender)
		if c.Total < l.Limit*100 {
			c.Text = sum + "，品目列入集中采购目录，不论金额均属政府采购"
		}
	default:
		c.Open = []Channel{BelowLimit, Talks, Negotiation, Tender}
		c.Article = "本单位内部采购制度"
		c.Text = fmt.Sprintf("%s，低于采购限额 %s 元：按本单位内部制度采购", sum, limit)
	}

	if c.Agency {
		c.Article += "、" + lawProcurement + "第十八条"
		c.Text += "；列入集中采购目录的，须委托集中采购机构"
	}
	c.Text += "（" + c.Article + "）。"
	return c, nil
}

// Check refuses a channel that is not allowed. The code is CodePurchaseSplit if earlier purchases were
// added to the budget.
func (c ChannelChoice) Check(wanted Channel) error {
	switch {
	case wanted.Label() == "":
		return newError(CodePurchaseChannel, "采购方式 %.40q 无效", wanted)
	case slices.Contains(c.Open, wanted):
		return nil
	case len(c.With) > 0:
		return newError(CodePurchaseSplit, "不得采用%s，不得化整为零：%s", wanted.Label(), c.Text)
	}
	return newError(CodePurchaseChannel, "不得采用%s：%s", wanted.Label(), c.Text)
}

// NamesApproval reports whether a text can be the document number of the finance department's approval: it
// contains a digit.
func NamesApproval(number string) bool { return strings.ContainsFunc(number, unicode.IsDigit) }

// CheckApproval refuses a text, such as 无, that is neither empty nor the document number of the finance
// department's approval.
func CheckApproval(number string) error {
	if strings.TrimSpace(number) != "" && !NamesApproval(number) {
		return newError(CodePurchaseChannel,
			"“%.40s”不是批准文号：请按财政部门的批准文件填写，如“财采〔2026〕3号”；未经批准的请留空（%s第二十七条）",
			number, lawProcurement)
	}
	return nil
}

// check refuses a purchase that is not of services, or whose item, day or budget is missing or invalid.
func (p Purchase) check() error {
	if p.Kind != Services {
		return newError(CodePurchaseKind,
			"政府购买服务的内容不得包括货物、工程，以及将工程和服务打包的项目（%s第十条）", lawServices)
	}
	if strings.TrimSpace(p.Item) == "" {
		return newError(CodePurchaseItem, "请写明采购品目：同一品目在一个财政年度内合并计算（%s第二十八条）",
			lawProcureRule)
	}
	if _, err := fiscalYear(p.Day); err != nil {
		return err
	}
	return CheckMoney("采购预算", p.Budget)
}

// countsWith reports whether the earlier purchase b is added to p under the rule against splitting: it has the same
// item and fiscal year, and was neither tendered nor approved by the finance department.
func (b Bought) countsWith(p Purchase) bool {
	year, err := fiscalYear(b.Day)
	now, _ := fiscalYear(p.Day)
	return err == nil &&
		max(year, b.BudgetYear) == max(now, p.BudgetYear) &&
		identity.SameItem(b.Item, p.Item) &&
		b.Channel != Tender &&
		!b.Approved
}

// Reserve is the part of a purchase set aside for small and medium firms (预留份额), in fen.
type Reserve struct {
	All   bool  `json:"all"`   // the whole purchase
	Least int64 `json:"least"` // for small and medium firms together
	Small int64 `json:"small"` // the part of it for small and micro firms
}

// Reserve returns the part of budget (fen) to set aside for small and medium firms if the service suits them;
// nothing below l.Limit.
func (r PurchaseRule) Reserve(budget int64, l Limits) Reserve {
	switch {
	case budget < l.Limit*100:
		return Reserve{}
	case budget <= r.ReserveAllTo:
		return Reserve{All: true, Least: budget}
	}
	least := atLeastPercent(r.ReserveShare).Least(budget)
	return Reserve{Least: least, Small: atLeastPercent(r.ReserveSmall).Least(least)}
}

// CheckReserve refuses a purchase that sets aside less than Reserve requires. kept is the amount in fen for small and
// medium firms, and small the part of it for small and micro firms. Any reason in why exempts the purchase, such as a
// policy that favours social organisations (政府采购促进中小企业发展管理办法 art. 6).
func (r PurchaseRule) CheckReserve(budget, kept, small int64, why string, l Limits) error {
	want := r.Reserve(budget, l)
	if kept < 0 || small < 0 || small > kept || kept > budget {
		return newError(CodeReserve, "预留金额无效：小微企业的份额须在中小企业的份额之内，两者均不得超过预算")
	}
	if strings.TrimSpace(why) != "" || (kept >= want.Least && small >= want.Small) {
		return nil
	}
	if want.All {
		return newError(CodeReserve,
			"预算 %s 元的服务适宜由中小企业提供的，须全部预留；不预留的，请写明理由（%s第六条、第七条）",
			Yuan(budget), lawSmall)
	}

	return newError(CodeReserve,
		"须为中小企业预留至少 %s 元，其中为小微企业预留 %s 元；不预留的，请写明理由（%s第六条、第八条）",
		Yuan(want.Least), Yuan(want.Small), lawSmall)
}

// CheckReserved refuses a purchase reserved for small and medium firms (专门面向中小企业) if n, the number that
// qualify, is below three.
func (r PurchaseRule) CheckReserved(n int64) error {
	if n < r.Suppliers {
		return newError(CodeSuppliers,
			"专门面向中小企业的采购，符合要求的供应商仅有 %d 家，不足 %d 家：须终止本次采购，按未预留份额的项目重新组织采购（%s第十条）",
			n, r.Suppliers, lawSmall)
	}
	return nil
}

// CheckSuppliers refuses n qualified suppliers if they are too few for method c; SoleSource and BelowLimit have no
// minimum. Two are enough for Talks about a public service, and for a Negotiation approved after a tender with two
// bidders (leftOver).
func (r PurchaseRule) CheckSuppliers(c Channel, n int64, leftOver bool) error {
	least, article := r.Suppliers, lawProcurement+"第三十六条、"+lawTenders+"第四十三条"
	switch c {
	case SoleSource, BelowLimit:
		return nil
	case Talks:
		least, article = r.SuppliersTalks, "财库〔2015〕124号"
	case Negotiation:
		article = lawOtherways + "第二十七条、第二十九条"
		if leftOver {
			least = 2
		}
	}

	if n < least {
		return newError(CodeSuppliers, "%s须至少有 %d 家符合要求的供应商，当前仅有 %d 家：须终止本次采购，重新组织采购（%s）",
			c.Label(), least, n, article)
	}
	return nil
}
