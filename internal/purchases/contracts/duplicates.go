package contracts

import (
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/rules"
	"gongzhi/rules/identity"
)

// This file keeps a contract or a payment from being recorded twice. A payment is recognised by the number of its
// accounting voucher (凭证). A Return is money that the provider has paid back.

// anyYear makes paymentsWithVoucher compare the vouchers of all years.
const anyYear = 0

// asPayment returns the entry's payment, or its repayment (Return) converted to a Payment. It returns nil
// for any other entry.
func (e Entry) asPayment() *Payment {
	if r := e.Return; r != nil {
		return &Payment{Fen: r.Fen, Day: r.Day, Voucher: r.Voucher}
	}
	return e.Payment
}

// paymentsWithVoucher returns the book's payments of a year that have the voucher of e. If e is a return, it
// searches the returns.
func (b *Book) paymentsWithVoucher(e Entry, year int) (found []Payment) {
	for _, o := range b.Entries {
		old := o.asPayment()
		if old == nil || (o.Return == nil) != (e.Return == nil) || b.Undone(o.Seq) ||
			(year != anyYear && old.Day.Year != year) {
			continue
		}
		if identity.SameReference(old.Voucher, e.asPayment().Voucher) {
			found = append(found, *old)
		}
	}
	return found
}

// checkVoucher refuses a payment or a return whose voucher the book already has.
func (ch checker) checkVoucher(e Entry) error {
	if found := ch.paymentsWithVoucher(e, anyYear); len(found) > 0 {
		return ch.duplicateVoucherError(found[0])
	}
	return nil
}

func (b *Book) duplicateVoucherError(old Payment) error {
	return conflictf(CodeTwice,
		"凭证 %s 的 %s 元已于 %s 登记在合同 %s 中，不得重复登记。同一凭证确含多笔款项的，请在凭证号后注明笔次。",
		old.Voucher, rules.Yuan(old.Fen), old.Day, b.Number)
}

// HasUniqueNumber reports whether an entry has a contract number or a voucher, which must be unique among the
// contracts of its buyer.
func (e Entry) HasUniqueNumber() bool { return e.NewNumber() != "" || e.asPayment() != nil }

// CheckUnique checks an entry of another contract of the same buyer against b, unless b is void. It refuses b's
// contract number, and the same sum on the same voucher. A voucher can pay several contracts, so another sum only
// raises a doubt. Vouchers are numbered anew yearly.
func (b *Book) CheckUnique(e Entry) (doubts procedure.Findings, err error) {
	switch {
	case b.Void || len(b.Entries) == 0:
	case e.NewNumber() != "" && identity.SameReference(e.NewNumber(), b.Number):
		return nil, conflictf(CodeNumber, "编号为 %.60s 的合同已登记。", b.Number)
	case e.asPayment() != nil:
		for _, old := range b.paymentsWithVoucher(e, e.asPayment().Day.Year) {
			if old.Fen == e.asPayment().Fen {
				return nil, b.duplicateVoucherError(old)
			}
			doubts.Doubt(CodeTwice, "voucher", "凭证 %s 已在合同 %s 中登记，请核对该凭证是否包含多笔款项",
				old.Voucher, b.Number)
		}
	}
	return doubts, nil
}

// MayRepeat reports whether a contract without a case may be the same purchase as a small purchase that is paid in its
// case. It may if that names its number, or has its supplier and sum and begins within six months of its signing.
func (t Terms) MayRepeat(small purchases.SmallForm) bool {
	if t.Case != "" || !small.SignedOn.IsZero() {
		return false
	}
	if small.OwnContract != "" && identity.SameReference(small.OwnContract, t.Number) {
		return true
	}

	const months = 6
	isNear := small.From.After(t.Signed.AddMonths(-months)) && small.From.Before(t.Signed.AddMonths(months))
	hasSum := t.Price == small.Amount || t.Price == small.Final
	return isNear && hasSum && identity.SameName(t.Provider.Name, small.Supplier)
}
