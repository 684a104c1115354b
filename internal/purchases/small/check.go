package small

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/purchase"
	"gongzhi/rules"
	"gongzhi/rules/identity"
)

// This file validates the form of a small purchase, one below the legal procurement limit. The year's purchases of
// the same item are added up, so that a large purchase cannot be split into small ones. A tier is a range of amounts,
// which determines the approvals that are needed.

// Context is what a form is validated against.
type Context struct {
	Today, Filed calendar.Date
	Pack         rules.Pack
	Earlier      []rules.Bought // the street's other purchases, of every kind
	// Later are the purchases that were recorded after the entry which is being checked again. They count towards the
	// limit, but not towards that entry's tier.
	Later        []rules.Bought
	Others       purchases.SmallCases // the small ones among them, with their forms
	Communities  []string             // the communities of the street
	Case, Filer  string               // the number of a case under way, and the unit that applies
	Stored       Form                 // the form in force of a case under way
	SignableFrom calendar.Date        // the day on which the last approval and its display were complete
	ApprovedOn   calendar.Date        // the day of the last approval, also of an overrun
	VoucherIn    string               // the case or the contract that has the form's voucher already; empty: none
	IsBuyer      bool                 // who enters the form has filed or accepted the purchase

	Book *purchases.ContractBook // the contract at the stage Performance; nil: no contract is registered
}

// checker collects the findings on a form at a stage, and the values that are stored with it.
type checker struct {
	Context
	form Form
	procedure.Findings
	derived map[string]any
}

// stageChecks says what is done with the form at each stage that has one; the empty stage is the filing.
var stageChecks = map[string]struct {
	check   func(*checker)
	propose func(*checker) map[string]any // values for the fields that nobody has filled in yet; may be nil
}{
	"":               {(*checker).checkApplication, (*checker).applicationDefaults},
	Revision.Name:    {check: (*checker).checkRevision},
	Signing.Name:     {(*checker).checkSigning, (*checker).signingDefaults},
	Acceptance.Name:  {(*checker).checkAcceptance, (*checker).acceptanceDefaults},
	Payment.Name:     {(*checker).checkPaymentDayAndVoucher, (*checker).paymentDefaults},
	Performance.Name: {check: (*checker).derivePayDay},
}

// Check validates a form at a stage; the empty stage is the filing.
func Check(f Form, stage string, c Context) (result hook.Check) {
	ch := checker{Context: c, form: f, derived: map[string]any{}}
	at := stageChecks[stage]
	if at.check != nil {
		at.check(&ch)
	}
	if at.propose != nil {
		result.Proposed = at.propose(&ch)
	}

	// A start before the filing is no plan that has lapsed: the work has begun on that day.
	hasPlanLapsed := ch.Stored.From.Before(ch.Today) && !ch.Stored.From.Before(ch.Filed)
	if stage == Signing.Name && !ch.Stored.From.IsZero() && hasPlanLapsed {
		ch.postponeTerm(&result)
	}

	result.Findings, result.Derived = ch.Findings, ch.derived
	return result
}

// postponeTerm proposes a term of the approved length that begins no earlier than the signing.
func (ch *checker) postponeTerm(result *hook.Check) {
	approved := ch.Stored
	from := calendar.Later(approved.From, cmp.Or(ch.form.SignedOn, ch.Today))

	result.Proposed["from"] = from
	result.Outdated = []string{"from"}
	if !approved.Until.IsZero() {
		result.Proposed["until"] = purchases.MovedEnd(approved.From, approved.Until, from)
		result.Outdated = append(result.Outdated, "until")
	}
}

// applicationDefaults returns suggested field values: today's date, and the item and budget line of a matching
// earlier purchase.
func (ch *checker) applicationDefaults() map[string]any {
	f := ch.form
	proposed := map[string]any{"from": ch.Today}
	if slices.Contains(ch.Communities, ch.Filer) {
		proposed["communities"] = []string{ch.Filer}
	}
	for _, c := range ch.Others {
		if f.Title != "" && identity.SameItem(c.Title, f.Title) {
			proposed["item"] = c.Item
		}
		if f.Item != "" && identity.SameItem(c.Item, f.Item) && c.From.Year == cmp.Or(f.From, ch.Today).Year {
			proposed["budget_line"] = c.BudgetLine
		}
	}
	return proposed
}

// checkApplication validates all fields of an application and its tier's requirements, and derives the
// assessment for approvers.
func (ch *checker) checkApplication() {
	f := ch.form
	ch.RequireText("title", "采购内容", f.Title, 60)
	ch.RequireText("item", "品目", f.Item, 60)
	ch.checkSupplierName("supplier", f.Supplier)
	ch.RequireText("budget_line", "经费来源", f.BudgetLine, 80)
	ch.checkMaxLength("need", "用途和要求", f.Need, 2000)
	ch.checkMaxLength("why_few", "报价不足的理由", f.WhyFew, 500)
	ch.checkMaxLength("why_chosen", "不选最低报价的理由", f.WhyChosen, 500)

	for i, code := range f.Communities {
		if !slices.Contains(ch.Communities, code) || slices.Contains(f.Communities[:i], code) {
			ch.Block("purchase.community", "communities",
				"所选的第 %d 个社区不属于本街道，或重复选择。请仅选择本街道的社区", i+1)
			break
		}
	}

	if warning := purchases.ProhibitedWarning(f.Title, f.Item); warning != "" {
		ch.Warn("small.prohibited", "item", "%s", warning)
	}
	ch.checkDates()
	ch.checkOtherQuotes()
	if !ch.checkAmount("amount", "金额", f.Amount) {
		return
	}

	t, err := ch.totalOf(f, f.Amount)
	if err != nil { // the findings say what is missing
		return
	}
	if t.overLimit {
		ch.referToPurchase(t)
		return
	}

	ch.requireQuotesOrReason(t.tier)
	ch.checkStartAfterFiling(t.tier)
	ch.warnOfSimilarItems(t)
	ch.warnOfSameSupplier(t)
	summary := t.beforeTier() + t.tier.Describe(ch.Pack)
	ch.derived["assessment"] = ch.withWarnings(summary)
	ch.Fine("small.tier", "amount", "%s", summary)
}

// warningLead begins each warning in a text from withWarnings.
const warningLead = "请注意："

// withWarnings returns a text for the approver: the summary, and a line for each warning so far. It leaves out doubts,
// which the record shows to him.
func (ch *checker) withWarnings(summary string) string {
	lines := []string{procedure.FullStop(summary)}
	for _, f := range ch.Findings {
		if f.Level == procedure.Warn && !f.Doubt {
			lines = append(lines, warningLead+procedure.FullStop(f.Message))
		}
	}
	return strings.Join(lines, "\n")
}

// checkRevision checks the application again, and clears the fields entered under the previous approval.
func (ch *checker) checkRevision() {
	ch.checkApplication()
	for _, field := range []string{
		"signed_on", "accepted_on", "final", "why_over", "why_unmet", "contract_no", "provider_code", "advance",
		"own_contract",
	} {
		ch.derived[field] = nil
	}
	if ch.Stored.Variance != "" {
		ch.derived["variance"] = "申请已修改，原验收结果不再有效。"
	}
}

func (ch *checker) checkMaxLength(field, name, text string, most int) {
	if utf8.RuneCountInString(text) > most {
		ch.Block("form.range", field, "%s最多 %d 字", name, most)
	}
}

func (ch *checker) checkSupplierName(field, name string) {
	ch.RequireText(field, "供应商的名称", name, 60)
	length := utf8.RuneCountInString(strings.TrimSpace(name))
	if length == 1 || (length > 1 && identity.IsPlaceholderName(name)) {
		ch.Block("small.supplier", field, "“%.60s”不是有效的供应商名称，请按发票或报价单填写", name)
	}
}

// checkAmount reports whether fen is a valid amount, and otherwise adds a blocking finding on field,
// whose label is name.
func (ch *checker) checkAmount(field, name string, fen int64) bool {
	switch {
	case fen == 0:
		ch.Block("form.required", field, "请填写%s", name)
	case rules.CheckMoney(name, fen) != nil:
		ch.Block("form.range", field, "%s须大于 0，最多 10 亿元", name)
	default:
		return true
	}
	return false
}

// checkDates blocks a missing start, an end before the start, a duration above the rule pack's longest term, and a
// start more than that term after today. It warns of a start more than that term before the filing.
func (ch *checker) checkDates() {
	f, months := ch.form, int(ch.Pack.Figures["term"].Value)
	rule := rules.PurchaseRule{Term: int64(months), TermLong: int64(months)}
	switch {
	case f.From.IsZero():
		ch.Block("form.required", "from", "请填写购买或开始服务的日期")
	case f.From.After(ch.Today.AddMonths(months)):
		ch.Block("small.day", "from", "%s距今超过 %d 个月，请核对年份", f.From.Long(), months)
	case f.LastDay().Before(f.From):
		ch.Block("small.day", "until", "完成日期不得早于开始日期")
	case rule.CheckTerm(deliveryPeriodOf(f)) != nil:
		ch.Block(rules.CodeTerm, "until",
			"小额采购的期限不得超过 %d 个月。期限更长的，请每年申请一次，或办理「政府购买服务」", months)
	case f.From.Before(ch.Filed.AddMonths(-months)):
		ch.Warn("small.day", "from", "%s距今超过 %d 个月，请核对年份", f.From.Long(), months)
	}
}

// checkStartAfterFiling finds a start before the filing irregular. If t requires a contract, it blocks a missing end
// date.
func (ch *checker) checkStartAfterFiling(t Tier) {
	f := ch.form
	if f.From.Before(ch.Filed) {
		ch.Irregular("small.early", "from", "购买或开始服务的日期（%s）早于申请日期，属事后补办审批", f.From.Long())
	}
	if t.Contract && f.Until.IsZero() {
		ch.Block("form.required", "until", "%s须签订合同，请填写完成日期", t.name())
	}
}

// referToPurchase blocks a total that reaches the purchase limit, and offers the form of a full purchase instead.
func (ch *checker) referToPurchase(t total) {
	f, limit := ch.form, ch.Pack.Figures[rules.PurchaseLimit]
	finding := procedure.Finding{
		Level: procedure.Block,
		Code:  "small.limit",
		Field: "amount",
		Message: fmt.Sprintf(
			"%s，达到采购限额 %s（%s），不得按小额采购办理。服务请办理「政府购买服务」；货物请按政府采购的规定另行办理",
			t, limit.Text(), limit.Source.Citation(),
		),
	}

	finding.Instead = purchase.Refer(purchase.Kind, "改办政府购买服务", map[string]any{
		"title":       f.Title,
		"item":        f.Item,
		"need":        f.Need,
		"communities": f.Communities,
		"from":        f.From,
		"until":       f.Until,
		"budget":      f.Amount,
		"budget_line": f.BudgetLine,
	})

	ch.Findings = append(ch.Findings, finding)
}

// warnOfSimilarItems warns if adding the year's purchases of similar items would raise the tier or reach the limit.
func (ch *checker) warnOfSimilarItems(own total) {
	merged := ch.Context
	merged.Earlier = purchases.MergeSimilar(ch.Earlier, ch.form.Item)
	t, err := merged.totalOf(ch.form, own.own)
	if err != nil || (t.tier.No == own.tier.No && !t.overLimit) {
		return
	}
	result := "属于" + t.tier.name()
	if t.overLimit {
		result = "达到采购限额"
	}
	similar := slices.DeleteFunc(t.with, func(number string) bool { return slices.Contains(own.with, number) })
	ch.Warn(rules.CodePurchaseSplit, "item", "同一年度的采购 %s 与本次品目相近。如属同一品目，合计 %s 元，%s，品目名称须保持一致",
		purchase.ListNumbers(similar), rules.Yuan(t.fen), result)
}

// warnOfSameSupplier warns of a likely duplicate, of purchases of one day that together are in a higher tier, and if
// adding the year's other items from the same supplier would raise the tier or reach the limit.
func (ch *checker) warnOfSameSupplier(own total) {
	f := ch.form
	fen := own.fen
	dayFen := own.own
	var twice, sameDay, others []string
	for i, bought := range ch.Others.Bought() {
		c := ch.Others[i]
		if !identity.SameName(c.Supplier, f.Supplier) || c.From.Year != f.From.Year {
			continue
		}
		if c.From == f.From {
			sameDay, dayFen = append(sameDay, c.Number), dayFen+bought.Budget
		}
		if c.From == f.From && (c.Amount == f.Amount || identity.SameName(c.Title, f.Title)) {
			twice = append(twice, c.Number)
		}
		if !slices.Contains(own.with, c.Number) {
			others, fen = append(others, c.Number), fen+bought.Budget
		}
	}

	if len(twice) > 0 {
		ch.Warn("small.twice", "supplier", "%s 也于同日向%s购买，且名称或金额相同，请核对是否重复申请",
			purchase.ListNumbers(twice), f.Supplier)
	}

	if !differencesOf(f).Has(TierOfYear) && len(twice) == 0 && len(sameDay) > 0 &&
		TierOf(ch.Pack, dayFen).No > own.tier.No {
		ch.Warn(rules.CodePurchaseSplit, "supplier",
			"连同当日向%s购买的其他项目 %s，合计 %s 元，属于%s，请核对是否存在拆分采购",
			f.Supplier, purchase.ListNumbers(sameDay), rules.Yuan(dayFen), TierOf(ch.Pack, dayFen).name())
	}

	if len(others) == 0 {
		return
	}
	tier := TierOf(ch.Pack, fen)

	result := "属于" + tier.name()
	if limit := ch.Pack.Figures[rules.PurchaseLimit].Value * 100; fen >= limit && own.fen < limit {
		result = "达到采购限额"
	} else if tier.No == own.tier.No || !differencesOf(f).Has(TierOfYear) {
		return
	}

	ch.Warn("small.same_supplier", "supplier",
		"同一年度另有采购 %s，供应商也是%s，但品目不同。如属同一类别，合计 %s 元，%s，品目名称须保持一致",
		purchase.ListNumbers(others), f.Supplier, rules.Yuan(fen), result)
}

// checkOtherQuotes validates the other suppliers' quotes, 20 at most. If one is lower than the chosen quote, it
// requires a reason.
func (ch *checker) checkOtherQuotes() {
	const most = 20
	f := ch.form
	if len(f.Quotes) > most {
		ch.Block("form.range", "quotes", "其他报价最多 %d 家", most)
		return
	}

	names, lowest := []string{f.Supplier}, f.Amount
	for i, q := range f.Quotes {
		field := fmt.Sprintf("quotes.%d.", i)
		ch.checkSupplierName(field+"name", q.Name)
		if ch.checkAmount(field+"price", "报价", q.Price) {
			lowest = min(lowest, q.Price)
		}
		same := slices.IndexFunc(names, func(name string) bool { return identity.SameName(name, q.Name) })
		similar := slices.IndexFunc(names, func(name string) bool { return identity.SimilarFirm(name, q.Name) })
		switch {
		case strings.TrimSpace(q.Name) == "":
		case same >= 0:
			ch.Block("small.quote_twice", field+"name", "%s重复填写。每家供应商仅计一个报价，选定的供应商无需在此填写",
				q.Name)
		case similar >= 0:
			ch.Warn("small.quote_similar", field+"name", "%s与%s名称相近，请核对是否为同一供应商", q.Name, names[similar])
		}
		names = append(names, q.Name)
	}

	if lowest < f.Amount {
		ch.requireReason("small.not_lowest", "why_chosen", f.WhyChosen,
			fmt.Sprintf("选定的报价比最低报价高 %s 元", rules.Yuan(f.Amount-lowest)), "请写明选定该供应商的理由")
	}
}

func (ch *checker) requireQuotesOrReason(t Tier) {
	if have := int64(len(ch.form.Quotes)) + 1; have < t.Quotes {
		ch.requireReason(
			"small.few_quotes",
			"why_few",
			ch.form.WhyFew,
			fmt.Sprintf("%s须有 %d 家报价，当前含选定的供应商仅 %d 家", t.name(), t.Quotes, have),
			"请添加其他供应商的报价，或写明理由",
		)
	}
}

// shortestReason is in characters.
const shortestReason = 4

// isReason reports whether a text is long enough for a reason (shortestReason) and is no placeholder such as 无.
func isReason(text string) bool {
	return utf8.RuneCountInString(strings.TrimSpace(text)) >= shortestReason && !identity.IsPlaceholderName(text)
}

// requireReason blocks a deviation from the tier's rules that has no reason, and otherwise warns of it. departure
// describes the deviation, and ask is the advice to the user.
func (ch *checker) requireReason(code, field, reason, departure, ask string) {
	if !isReason(reason) {
		ch.Block(code, field, "%s：%s（理由至少 %d 个字），供审批人查阅", departure, ask, shortestReason)
		return
	}
	ch.Warn(code, field, "%s，已写明理由", departure)
}

// amountAtStage returns f.Final at the stages Acceptance and Payment if it is entered, and otherwise the
// amount applied for.
func amountAtStage(f Form, stage string) int64 {
	if stage == Acceptance.Name || stage == Payment.Name {
		return cmp.Or(f.Final, f.Amount)
	}
	return f.Amount
}
