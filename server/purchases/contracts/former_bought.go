package contracts

import (
	"slices"

	"gongzhi/rules/identity"
)

// Earlier releases let a contract be registered with the number of a small purchase's own contract. The two are one
// purchase.

// mergeFormerCopies returns inBooks without such contracts, and adds their payments to the rows in inCases. No payment
// is in both rows, since a voucher has always been refused the second time. So if both have paid, the money has left
// twice, and both payments count.
func mergeFormerCopies(inBooks, inCases []boughtRow) (others []boughtRow) {
	for _, book := range inBooks {
		if i := slices.IndexFunc(inCases, book.isFormerCopyOf); i >= 0 {
			inCases[i].addPaymentsOf(book)
		} else {
			others = append(others, book)
		}
	}
	return others
}

func (r boughtRow) isFormerCopyOf(small boughtRow) bool {
	return small.form != nil && small.buyerCode == r.buyerCode && r.terms.Case == "" &&
		small.form.OwnContract != "" && identity.SameReference(small.form.OwnContract, r.terms.Number)
}

func (r *boughtRow) addPaymentsOf(book boughtRow) {
	if len(book.moves) == 0 {
		return
	}
	if len(r.moves) == 0 {
		r.state = book.state
	}

	r.moves = slices.Concat(r.moves, book.moves)
	r.hasAllMoves = r.hasAllMoves && book.hasAllMoves
	r.remarks = slices.Concat(r.remarks, book.remarks, []string{"含合同台账中以同一编号登记的支付"})
	if r.paid != nil {
		r.paid = new(*r.paid + *book.paid)
	}
}
