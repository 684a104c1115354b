package contracts

import (
	"context"
	"fmt"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
	"gongzhi/rules/identity"
)

// A contract that results from a purchase case must say what was awarded and signed in that case. This file compares
// the terms that a user registers with those of the case.

// MatchCase refuses terms that differ in substance from the contract c in their case, or that have a bid bond. It
// returns them with the case's provider names, item and budget, and with Milestone.SetOff computed. CaseDoubts reports
// the other differences.
func (t Terms) MatchCase(c purchases.SignedContract) (Terms, error) {
	known := FromPurchase(t.Case, c)
	sorted := func(codes []string) []string { return slices.Sorted(slices.Values(codes)) }
	for _, fact := range []struct {
		same bool
		is   string
	}{
		{identity.SameName(t.Provider.Name, c.Provider), "承接单位为" + c.Provider},
		{
			c.ProviderCode == "" || t.Provider.Code == c.ProviderCode,
			c.Provider + "的统一社会信用代码为 " + c.ProviderCode,
		},
		{
			len(t.Provider.Members) == 0 || slices.Equal(t.Provider.Members, c.Members),
			"承接单位为" + known.Provider.Label(),
		},
		{t.Price == known.Price, "金额为 " + rules.Yuan(known.Price) + " 元"},
		{
			c.Bond == 0 || (&Book{Terms: t}).findBond(PerformanceBond).Fen == c.Bond,
			"履约保证金为 " + rules.Yuan(c.Bond) + " 元",
		},
		{t.Channel == c.Channel, "采购方式为" + c.Channel.Label()},
		{
			slices.Equal(sorted(t.Communities), sorted(c.Communities)),
			fmt.Sprintf("服务范围为选定的 %d 个社区", len(c.Communities)),
		},
		{isWithinTerm(t.Term, c.Term), "期限为 " + c.Term.From + " 至 " + c.Term.Until},
	} {
		if !fact.same {
			return t, invalidf(CodePurchase, "办件 %s 中%s：登记内容须与办件一致，请在办件中点击「登记合同」，由系统自动填入%s。",
				t.Case, fact.is, known.cite("政府采购法第四十六条"))
		}
	}

	if name, taken := c.Others[t.Provider.Code]; taken && c.ProviderCode == "" {
		return t, invalidf(CodePurchase, "%s 是%s的统一社会信用代码：请对照%s的登记证书填写。",
			t.Provider.Code, name, c.Provider)
	}

	switch {
	case c.Earliest == c.Signed && t.Signed != c.Signed:
		return t, invalidf(CodePurchase, "办件 %s 中的签订日期为%s：登记内容须与办件一致。", t.Case, c.Signed.Long())
	case t.Signed.Before(c.Earliest) || t.Signed.After(c.Signed):
		return t, invalidf(CodePurchase,
			"办件 %s 自%s起方可签订合同，并已于%s办理签订。请填写合同载明的日期，且须在上述日期之间。",
			t.Case, c.Earliest.Long(), c.Signed.Long())
	case slices.ContainsFunc(t.Bonds, func(b Bond) bool { return b.Kind == BidBond }):
		return t, invalidf(CodePurchase, "投标保证金在采购办件中退还，此处不再登记。")
	}

	t.Provider.Name, t.Provider.Members = c.Provider, c.Members
	t.Item, t.Budget = c.Item, c.Budget
	t.Milestones = slices.Clone(t.Milestones)
	return t, t.matchParts(known.Milestones)
}

// isWithinTerm reports whether a term is the agreed one, or is postponed by less than a year without being longer.
func isWithinTerm(term, agreed rules.Term) bool {
	var days [4]calendar.Date
	for i, text := range []string{term.From, term.Until, agreed.From, agreed.Until} {
		day, err := calendar.ParseDate(text)
		if err != nil {
			return term.From == agreed.From && term.Until == agreed.Until
		}
		days[i] = day
	}

	from := days[0]
	until := days[1]
	agreedFrom := days[2]
	agreedUntil := days[3]
	const leapDay = 1
	delay := agreedFrom.DaysUntil(from)
	return delay >= 0 && from.Before(agreedFrom.AddMonths(12)) &&
		agreedUntil.DaysUntil(until) <= delay+min(delay, leapDay)
}

// CaseDoubts returns a warning for each permitted difference between the terms and their case, such as the number or
// the payment period.
func (t Terms) CaseDoubts(c purchases.SignedContract) (found procedure.Findings) {
	if c.Number != "" && !identity.SameReference(t.Number, c.Number) {
		found.Doubt(CodePurchase, "number", "办件中的合同编号为 %s，台账登记为 %s", c.Number, t.Number)
	}
	if c.PayWithin != 0 && t.PayWithin != c.PayWithin {
		found.Doubt(CodePurchase, "pay_within", "办件中约定验收后 %d 日内付款，台账登记为 %d 日",
			c.PayWithin, t.PayWithin)
	}
	if t.Term.From != c.Term.From || t.Term.Until != c.Term.Until {
		found.Doubt(CodePurchase, "term", "办件中的期限为 %s 至 %s，台账登记为 %s 至 %s",
			c.Term.From, c.Term.Until, t.Term.From, t.Term.Until)
	}
	if !identity.SameItem(t.Item, c.Item) {
		found.Doubt(CodePurchase, "item", "登记时填写的品目为%s，已按办件记为%s", t.Item, c.Item)
	}
	if t.Budget != c.Budget {
		found.Doubt(CodePurchase, "budget", "登记时填写的预算为 %s 元，已按办件记为 %s 元",
			rules.Yuan(t.Budget), rules.Yuan(c.Budget))
	}

	return found
}

// matchParts refuses milestones of t that do not fit parts, the case's payment schedule; a part may be split into
// several. A purchase may pay some of a part in advance: matchParts divides that share among the part's milestones in t
// (SetOff). The advance of a grant is an instalment of its own, and must have the case's sum and day.
func (t Terms) matchParts(parts []Milestone) error {
	var advance int64
	var due calendar.Date // the due day of the advance
	parts = slices.DeleteFunc(parts, func(p Milestone) bool {
		if p.Advance {
			advance, due = advance+p.Sum(), p.Due
		}
		return p.Advance
	})

	sums, within := make([]int64, len(parts)), make([][]*Milestone, len(parts))
	for i, m := range t.Milestones {
		at := slices.IndexFunc(parts, func(p Milestone) bool { return !m.Due.After(p.Due) })
		if at < 0 {
			at = len(parts) - 1
		}
		switch {
		case m.Advance && t.Channel == rules.Grant && !due.IsZero() && m.Due != due:
			return invalidf(CodePurchase, "办件 %s 中首期款的拨付期限为%s：登记内容须与办件一致。", t.Case, due.Long())
		case m.Advance:
			advance -= m.Sum()
		case at >= 0:
			sums[at] += m.Sum()
			within[at] = append(within[at], &t.Milestones[i])
		}
	}

	if t.Channel == rules.Grant && advance != 0 {
		return invalidf(CodePurchase, "预付的金额与办件 %s 中的首期款不同：登记内容须与办件一致。", t.Case)
	}

	for i, p := range parts {
		if sums[i] <= 0 || sums[i] > p.Sum() {
			return invalidf(CodePurchase,
				"办件 %s 中“%s”截至%s，金额 %s 元。该期须有验收后支付的节点，合计不得超过该金额。",
				t.Case, p.Name, p.Due.Long(), rules.Yuan(p.Sum()))
		}
		amounts := slicex.Map(within[i], (*Milestone).Sum)
		for j, share := range purchases.Apportion(p.Sum()+p.SetOff-sums[i], amounts) {
			within[i][j].SetOff = share
		}
	}

	return nil
}

// CheckWithoutCase returns the irregularities of a signed contract that has no case: its service begins before the
// signing, it is a grant that runs too long, or its procurement method is not allowed. earlier are the buyer's other
// purchases, which count towards the thresholds. It refuses only terms that cannot be judged.
func (t Terms) CheckWithoutCase(l Limits, earlier []rules.Bought) (procedure.Findings, error) {
	from, err := calendar.ParseDate(t.Term.From)
	if err != nil || !t.Signed.Valid() {
		return nil, invalidf(CodeDay, "请填写签订日期和履行开始日期。")
	}

	found := t.FindEarlyStart()
	if t.Channel == rules.Grant {
		return append(found, t.findLongGrant(from, l)...), nil
	}
	if _, err := t.chooseChannel(earlier, l); err != nil {
		return nil, fromRuleError(err)
	}

	if no := procedure.AsError(t.CheckMethod(l, earlier)); no != nil {
		found.Irregular(no.Code, "channel", "%s合同计入全年合计，不得支付", no.Message)
	}
	return found, nil
}

// CheckMethod refuses a procurement method that the year's total for the item does not allow.
func (t Terms) CheckMethod(l Limits, earlier []rules.Bought) error {
	return fromRuleError(t.checkChannel(earlier, l))
}

// DoubtsWithoutCase returns what the reviewer of a contract without a case should verify.
func (t Terms) DoubtsWithoutCase(l Limits, earlier []rules.Bought) (found procedure.Findings) {
	if t.Channel == rules.Grant {
		if limit := l.Thresholds.Limit * 100; t.Price >= limit {
			found.Doubt(CodeAbove, "price",
				"该笔资助达到采购限额 %s 元且无征集办件，请核实是否经过征集和评审、是否实为购买服务",
				rules.Yuan(limit))
		}
		return found
	}

	if rules.CheckApproval(t.Approval) != nil {
		found.Doubt(rules.CodePurchaseChannel, "approval", "“%.40s”不是批准文号，按未经批准登记", t.Approval)
	}

	similar := slices.Clone(earlier)
	for i, b := range similar {
		if identity.SimilarItem(b.Item, t.Item) {
			similar[i].Item = t.Item
		}
	}

	if isBlank(t.Distinct) && t.checkChannel(similar, l) != nil && t.checkChannel(earlier, l) == nil {
		found.Doubt(rules.CodePurchaseSplit, "distinct",
			"本年度有品目相近的采购，合并计算则不得采用%s，且登记时未填写「与相近品目的区别」。请核实是否化整为零",
			t.Channel.Label())
	}

	return found
}

// findLongGrant finds a grant whose term, which begins on the day from, is longer than l.GrantMonths.
func (t Terms) findLongGrant(from calendar.Date, l Limits) (found procedure.Findings) {
	last := from.AddMonths(l.GrantMonths).AddDays(-1)
	if t.Term.Until > last.String() {
		found.Irregular(CodeDay, "term", "资助的项目最长 %d 个月，本协议晚于%s结束（%s）",
			l.GrantMonths, last.Long(), l.Local.Citation("project_term"))
	}
	return found
}

// chooseChannel returns the procurement methods that are allowed once the buyer's earlier purchases are
// added to t's budget.
func (t Terms) chooseChannel(earlier []rules.Bought, l Limits) (rules.ChannelChoice, error) {
	return rules.ChooseChannel(rules.Purchase{
		Item:       t.Item,
		Kind:       rules.Services,
		Day:        t.Signed.String(),
		Budget:     t.Budget,
		BudgetYear: t.budgetYear(),
		Approved:   rules.NamesApproval(t.Approval),
	}, purchases.CountedWith(t.Channel, earlier), l.Thresholds)
}

// checkChannel refuses a procurement method that the year's total for the item does not allow. Below the purchase limit
// any method passes.
func (t Terms) checkChannel(earlier []rules.Bought, l Limits) error {
	choice, err := t.chooseChannel(earlier, l)
	// below the limit the buyer's own rules choose the method
	if err != nil || slices.Contains(choice.Open, rules.BelowLimit) {
		return err
	}
	return l.Local.Annotate(choice.Check(t.Channel), rules.PurchaseLimit, rules.TenderThreshold)
}

// budgetYear returns the fiscal year towards which a contract counts: the later of its first year of service and its
// first budget's year.
func (t Terms) budgetYear() int {
	from, _ := calendar.ParseDate(t.Term.From) // Check refuses a bad one
	if len(t.Funds) == 0 {
		return from.Year
	}
	return max(from.Year, slices.MinFunc(t.Funds, func(a, b Fund) int { return a.Year - b.Year }).Year)
}

// Purchases returns a unit's purchases for the rule against splitting (化整为零): cases, plus the unit's contracts in
// force without a case. It leaves out grants and the contract whose id is `except`. A contract that ended early counts
// with its final sum.
func Purchases(ctx context.Context, r Reader, unit, except string, cases []rules.Bought) ([]rules.Bought, error) {
	books, err := readBooks(ctx, r, func(s Summary) bool {
		return s.Unit == unit && s.ID != except && !s.Void && !s.Annulled && (s.Case == "" || s.Terminated)
	})
	if err != nil {
		return nil, err
	}

	all := slices.Clone(cases)
	for _, b := range books {
		bought := rules.Bought{
			Number:     b.Number,
			Item:       b.Item,
			Day:        b.Signed.String(),
			Budget:     b.Budget,
			BudgetYear: b.budgetYear(),
			Channel:    b.Channel,
			Approved:   rules.NamesApproval(b.Approval),
			Registered: b.Entries[0].At,
		}

		isOwnCase := func(o rules.Bought) bool {
			isNamed := o.OwnContract != "" && identity.SameReference(o.OwnContract, b.Number)
			return o.Number == b.Case || (b.Case == "" && isNamed)
		}
		var least int64 // a small purchase has happened, whatever has become of its copy
		if i := slices.IndexFunc(all, isOwnCase); i >= 0 {
			bought = all[i]
			all = slices.Delete(all, i, i+1)
			if b.Case == "" {
				least = bought.Budget
			}
		}

		if b.closing != nil {
			bought.Budget = max(least, b.closing.total)
		} else if b.Channel == rules.BelowLimit {
			bought.Budget = max(bought.Budget, b.Total()) // with its supplements
		}
		if b.Channel != rules.Grant && bought.Budget > 0 {
			all = append(all, bought)
		}
	}

	return all, nil
}
