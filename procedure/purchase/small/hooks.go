package small

import "gongzhi/procedure/purchase/purchasing"

// Hooks returns the functions with which the purchases feature reads a small purchase's contract, tier,
// voucher and notices.
func Hooks(r purchasing.Reads) purchasing.Hooks {
	i := intake{r}
	return purchasing.Hooks{
		SignedContract:  i.SignedContract,
		SigningStage:    Signing.Name,
		ApprovedTerms:   i.ApprovedTerms,
		Settles:         i.Settles,
		Purchases:       i.Purchases,
		SmallCases:      i.SmallCases,
		DescribeTier:    i.DescribeTier,
		CaseWithVoucher: i.CaseWithVoucher,
		NoticeDuties:    i.NoticeDuties,
	}
}
