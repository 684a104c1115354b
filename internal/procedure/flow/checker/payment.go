package checker

import (
	"slices"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
)

// namesBanks reports whether every stage that pays names a payee, a bank and an account.
func namesBanks(d *flow.Definition) bool {
	return !d.HasLine(func(l *flow.Line) bool {
		if !l.Ask.CanPay() {
			return false
		}
		p := l.Ask.Payment
		return p == nil || len(p.Payees) == 0 || len(p.Accounts) == 0 || p.Bank == ""
	})
}

// checkPayment checks that the stage l has a Payment exactly if it pays, and that its fields fit.
func (c *checker) checkPayment(l flow.Line) {
	s := l.Ask
	switch {
	case s.Payment == nil:
		if s.CanPay() && c.d.DeclaresMoney() {
			c.addFlaw("payment.missing", "本环节有表示已付款的答复。请在「资金」中选择「付款」，并指定金额和收款人")
		}
		return
	case !s.RecordsPayment():
		c.addFlaw("payment.answer", "付款环节须有表示已付款的答复。请在该答复的「设置」中勾选「已付款」")
	case s.Advises:
		c.addFlaw("payment.advises", "付款环节不得同时设为仅提供意见")
	}

	for _, name := range []string{s.Payment.Amount, s.Payment.Limit} {
		if name == "" {
			continue
		}
		f := c.checkPaidField(l, name, "付款金额和批准金额须为金额字段", procedure.FieldMoney)
		if f != nil && len(f.Only) > 0 && !slices.Contains(f.Only, l.Name) && f.At != l.Name {
			c.addFlaw("payment.field", "付款人无权查看「%s」。请在该字段的「查看范围」中加入本环节", f.Title)
		}
	}

	for _, name := range slices.Concat(s.Payment.Payees, s.Payment.Accounts) {
		c.checkPaidField(l, name, "收款人和账号须为文字、银行账号、单选或表格字段", procedure.FieldAccount,
			procedure.FieldText, procedure.FieldLong, procedure.FieldChoice, procedure.FieldRows)
	}
	if s.Payment.Bank != "" {
		c.checkPaidField(l, s.Payment.Bank, "开户银行须为文字或单选字段", procedure.FieldText, procedure.FieldChoice)
	}
	for _, name := range s.Payment.Until {
		if f := c.d.Field(name); f == nil || f.Type != procedure.FieldDate || f.At == "" {
			c.addFlaw("payment.field", "停发日期须为办理环节中填写的日期字段，请重新选择")
		}
	}
}

// checkPaidField returns the named field if it has one of the types and is known when the stage l pays. Otherwise it
// adds a flaw and returns nil. rule describes the types.
func (c *checker) checkPaidField(l flow.Line, name, rule string, types ...procedure.FieldType) *flow.Field {
	switch f := c.d.Field(name); {
	case f == nil || !slices.Contains(types, f.Type):
		c.addFlaw("payment.field", "%s，请重新选择", rule)
	case f.At != l.Name && !c.d.IsLater(l.Name, f.At):
		c.addFlaw("payment.field", "「%s」在付款时尚未填写。请选择本环节或此前填写的字段", f.Title)
	default:
		return f
	}
	return nil
}

// warnAboutUndeclaredPayment warns if the stage l seems to pay, but the payer's checks would not run or would lack the
// amount. It seems to pay if it is the cashier's, and no stage of that post pays.
func (c *checker) warnAboutUndeclaredPayment(l flow.Line) {
	s := l.Ask
	hasMoney := slices.ContainsFunc(c.d.Form, func(f flow.Field) bool { return f.Type == procedure.FieldMoney })
	paysInSamePost := func(o *flow.Line) bool { return o.Ask.CanPay() && o.Ask.Who.Role == s.Who.Role }
	isIdleCashier := isCashier(s.Who.Role) && !c.d.HasLine(paysInSamePost)
	readsAsPayment := !c.d.DeclaresMoney() && slices.ContainsFunc(s.Answers, paysWithoutTick)

	switch {
	case !hasMoney:
	case s.Payment != nil && s.Payment.Amount == "":
		c.addWarning("pays.unnamed", "未指定付款金额，系统不会核对付款是否超过批准的金额。请在「资金」中选择金额字段")
	case s.Payment != nil && len(s.Payment.Accounts) > 0 && s.Payment.Bank == "":
		c.addWarning("pays.bank", "未指定开户银行，发放表可能需要手工整理。请将开户银行和账号分设为两个字段，并在「资金」中分别选择")
	case !s.CanPay() && (isIdleCashier || readsAsPayment):
		c.addWarning("pays.undeclared",
			"本环节未设为付款，系统不会核对金额、收款人和账号。如在本环节付款，请在「资金」中选择「付款」")
	}
}

// isCashier reports whether a role is a cashier's post. A district's own post has its first title as its code.
func isCashier(r procedure.Role) bool { return r.Own() && strings.Contains(string(r), "出纳") }
