package project

import "gongzhi/internal/purchases"

// Hooks returns the functions with which the purchases module reads a funded project's agreement,
// payments and documents.
func Hooks(r purchases.Reads) purchases.Hooks {
	i := intake{r}
	return purchases.Hooks{
		SignedContract:  i.SignedContract,
		SigningStage:    Agreement.Name,
		ApprovedTerms:   i.ApprovedTerms,
		Settles:         i.Settles,
		TakenOver:       i.TakenOver,
		Heard:           i.Heard,
		CheckSettlement: i.CheckSettlement,
		PaymentStage:    i.PaymentStage,
		Disclose:        i.Disclose,
		Dossier:         i.Dossier,

		CaseEntries:      i.CaseEntries,
		AcceptanceStages: []string{Midterm.Name, Mending.Name, Opinion.Name, Acceptance.Name, Rework.Name},
		SettlingStages:   []string{Refund.Name},
	}
}
