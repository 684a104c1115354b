package small

import "gongzhi/internal/purchases"

// Hooks returns the functions with which the purchases module reads a small purchase's contract, tier,
// voucher and notices.
func Hooks(r purchases.Reads) purchases.Hooks {
	i := intake{r}
	return purchases.Hooks{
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
