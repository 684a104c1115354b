package project

import "gongzhi/procedure/purchase/purchasing"

// Hooks returns what the purchases feature asks about funded projects.
func Hooks(r purchasing.Reads) purchasing.Hooks {
	i := intake{r}
	return purchasing.Hooks{
		SignedContract:  i.SignedContract,
		Settles:         i.Settles,
		TakenOver:       i.TakenOver,
		CheckSettlement: i.CheckSettlement,
		PaymentStage:    i.PaymentStage,
		Disclose:        i.Disclose,
		Dossier:         i.Dossier,
	}
}
