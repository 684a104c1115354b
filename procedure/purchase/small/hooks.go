package small

import "gongzhi/procedure/purchase/purchasing"

// Hooks returns what the purchases feature asks about small purchases.
func Hooks(r purchasing.Reads) purchasing.Hooks {
	i := intake{r}
	return purchasing.Hooks{
		SignedContract:  i.SignedContract,
		Settles:         i.Settles,
		Purchases:       i.Purchases,
		DescribeTier:    i.DescribeTier,
		CaseWithVoucher: i.CaseWithVoucher,
		NoticeDuties:    i.NoticeDuties,
	}
}
