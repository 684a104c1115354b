package contracts

import (
	"gongzhi/internal/identity"
	"gongzhi/rules"
)

// anyYear makes checkVoucher compare the vouchers of all years.
const anyYear = 0

// voucher is the payment or the return that an entry records, as a payment; nil: it is neither.
func (e Entry) voucher() *Payment {
	if r := e.Return; r != nil {
		return &Payment{Fen: r.Fen, Day: r.Day, Voucher: r.Voucher}
	}
	return e.Payment
}

// checkVoucher refuses a payment or a return whose voucher the book already has for the same direction in a year.
func (b *Book) checkVoucher(e Entry, year int) error {
	for _, o := range b.Entries {
		old := o.voucher()
		if old == nil || (o.Return == nil) != (e.Return == nil) || b.Undone(o.Seq) || year != anyYear && old.Day.Year != year {
			continue
		}
		if identity.SameReference(old.Voucher, e.voucher().Voucher) {
			return conflict(CodeTwice, "凭证 %s 的 %s 元已于 %s 登记在合同 %s 里，不能重复登记。一张凭证确有几笔的，在凭证号后写明第几笔。",
				old.Voucher, rules.Yuan(old.Fen), old.Day, b.Number)
		}
	}
	return nil
}

// Numbered reports whether an entry brings a number that must be unique among the contracts of its buyer.
func (e Entry) Numbered() bool { return e.Agreed != nil || e.voucher() != nil }

// CheckUnique refuses an entry whose contract number or voucher occurs in this book, which is another one of the same
// buyer. Vouchers are numbered anew each year.
func (b *Book) CheckUnique(e Entry) error {
	switch {
	case b.Void || len(b.Entries) == 0:
	case e.Agreed != nil && identity.SameReference(e.Agreed.Number, b.Number):
		return conflict(CodeNumber, "编号为 %.60s 的合同已经登记。", b.Number)
	case e.voucher() != nil:
		return b.checkVoucher(e, e.voucher().Day.Year)
	}
	return nil
}
