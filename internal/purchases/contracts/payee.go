package contracts

import (
	"cmp"
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/finance"
	"gongzhi/internal/purchases"
	"gongzhi/internal/slicex"
	"gongzhi/rules/identity"
)

// LastAccount returns the bank account of the last payment that names one, or "".
func (b *Book) LastAccount() string { return findLastAccount(b.EntriesInForce()) }

func findLastAccount(entries []Entry) string {
	for _, e := range slices.Backward(entries) {
		if e.Payment != nil && !isBlank(e.Payment.Account) {
			return e.Payment.Account
		}
	}
	return ""
}

// PayeeDoubts warns if p goes to somebody other than the provider, leaves out or changes the account that an earlier
// payment has named, or repeats the invoice and the sum of an earlier one.
func (b *Book) PayeeDoubts(p Payment) procedure.Findings {
	firms := slicex.Map(b.Provider.firms(), func(firm purchases.ConsortiumMember) string { return firm.Name })
	found := purchases.DoubtPayee(CodeProvider, p.Payee, p.Account, b.Provider.Label(), firms...)

	// a reversed payment counts if no other names an account
	switch last := cmp.Or(b.LastAccount(), findLastAccount(b.Entries)); {
	case last == "":
	case isBlank(p.Account):
		found.Doubt(CodeProvider, "account", "此前的支付填有收款账号，本次未填写：请核对银行回单")
	case !identity.SameReference(last, p.Account):
		found.Doubt(CodeProvider, "account", "收款账号与上一次支付的不同：请向承接单位核实")
	}

	repeats := func(e Entry) bool {
		return e.Payment != nil && e.Payment.Fen == p.Fen && finance.ShareInvoice(e.Payment.Invoices(), p.Invoices())
	}
	if slices.ContainsFunc(b.EntriesInForce(), repeats) {
		found.Doubt(CodeTwice, "invoice", "发票 %s 已有相同金额的支付记录，请核对是否重复支付", p.Invoice)
	}
	return found
}

// Invoices returns the invoices that a payment names.
func (p Payment) Invoices() []finance.Invoice { return finance.ParseInvoices(p.Invoice, "") }

// PaidInvoices returns the invoices of the payments in force.
func (b *Book) PaidInvoices() (all []finance.Invoice) {
	for _, e := range b.EntriesInForce() {
		if e.Payment != nil && !b.Void {
			all = append(all, e.Payment.Invoices()...)
		}
	}
	return all
}

// describePayee returns the sentences on a payment's invoice and payee. Of the account it shows the
// last four characters.
func (p Payment) describePayee() string {
	text := labelledSentence("发票 ", p.Invoice) + labelledSentence("收款单位：", p.Payee)
	return text + labelledSentence("收款账号", AbridgeAccount(p.Account))
}

// AbridgeAccount returns what those who may not pay read of a bank account: its last four characters.
func AbridgeAccount(account string) string {
	folded := []rune(identity.FoldReference(account))
	if len(folded) == 0 {
		return ""
	}
	return "尾号 " + string(folded[max(len(folded)-4, 0):])
}
