package flow

import (
	"cmp"
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow/internal/phrase"
	"gongzhi/internal/slicex"
)

// Since format 9, a stage declares what it does with money. It approves with an answer that means consent, unless it
// only advises, and it pays what its Payment names. This file compiles these declarations.

// DeclaresMoney reports whether some stage advises or has a Payment. Then no title or label is read for its meaning
// about money.
func (d *Definition) DeclaresMoney() bool {
	return d.HasLine(func(l *Line) bool { return l.Ask != nil && (l.Ask.Advises || l.Ask.Payment != nil) })
}

// IsAdvisory reports whether the answers of the stage are only opinions.
func (s *Stage) IsAdvisory() bool { return s.Advises || s.Sign == procedure.Collect }

// compilePayment returns nil for nil.
func (d *Definition) compilePayment(p *Payment) *procedure.Payout {
	if p == nil {
		return nil
	}
	return &procedure.Payout{
		Amount:   p.Amount,
		Limit:    cmp.Or(p.Limit, cmp.Or(d.Field(p.Amount), &Field{}).Within),
		Payees:   p.Payees,
		Accounts: p.Accounts,
		Bank:     p.Bank,
		Until:    p.Until,
	}
}

// PayeeFields returns the fields that say to whom, or to which account, some stage pays.
func (d *Definition) PayeeFields() (names []string) {
	if !d.DeclaresMoney() {
		return d.possiblePayees()
	}
	for _, l := range d.Lines() {
		if l.Ask == nil || l.Ask.Payment == nil {
			continue
		}
		for _, name := range d.compilePayment(l.Ask.Payment).Recipients() {
			names = slicex.AppendMissing(names, name)
		}
	}
	return names
}

// checkBanks adds a finding for an optional bank that is left empty although its account is filled in.
func (r *FormReader) checkBanks() {
	d := r.Definition
	isFilled := func(name string) bool { return r.Values.Get(name).Is != "" }
	for _, f := range d.Form {
		isBankOfFilledAccount := func(l *Line) bool {
			return l.Ask != nil && l.Ask.Payment != nil && l.Ask.Payment.Bank == f.Name &&
				slices.ContainsFunc(l.Ask.Payment.Accounts, isFilled)
		}
		isLeftEmpty := f.Optional && !isFilled(f.Name) && r.validatesFieldAt(f, r.who.Stage) && r.Values.Hold(f.When)
		if isLeftEmpty && d.HasLine(isBankOfFilledAccount) {
			r.addError("form.required", f, "已填写账号，请同时填写「%s」", f.Title)
		}
	}
}

// describeMoneyRole returns the words for what a stage declares about money, for Differences.
func (d *Definition) describeMoneyRole(s *Stage) []string {
	p := s.Payment
	if p == nil {
		return []string{phrase.If(s.Advises, "仅提供意见")}
	}
	return []string{
		"付款",
		phrase.If(p.Amount != "", "金额为"+d.FieldDisplayName(p.Amount)),
		phrase.If(p.Limit != "", "以批准的"+d.FieldDisplayName(p.Limit)+"为限"),
		phrase.If(len(p.Payees) > 0, "收款人为"+phrase.Join(p.Payees, d.FieldDisplayName)),
		phrase.If(p.Bank != "", "开户银行为"+d.FieldDisplayName(p.Bank)),
		phrase.If(len(p.Accounts) > 0, "账号为"+phrase.Join(p.Accounts, d.FieldDisplayName)),
		phrase.If(len(p.Until) > 0, "停发日期为"+phrase.Join(p.Until, d.FieldDisplayName)),
	}
}
