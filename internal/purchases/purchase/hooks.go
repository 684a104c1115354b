package purchase

import "gongzhi/internal/purchases"

// Hooks returns the functions with which the purchases module reads a purchase's offers, contract,
// notices and documents.
func Hooks(r purchases.Reads) purchases.Hooks {
	i := intake{r}
	return purchases.Hooks{
		Tender:          i.Tender,
		Lots:            i.Lots,
		Registration:    i.Registration,
		IsResent:        IsResent,
		Outcomes:        i.Outcomes,
		Standings:       i.Standings,
		EvaluationStage: Evaluation.Name,
		SignedContract:  i.SignedContract,
		SigningStage:    Signed,
		ApprovedTerms:   i.ApprovedTerms,
		ContractStatus:  i.ContractStatus,
		Settles:         i.Settles,
		TakenOver:       i.TakenOver,
		Heard:           i.Heard,
		Purchases:       i.Purchases,
		TrueDay:         i.TrueDay,
		NoticeDuties:    i.NoticeDuties,
		Disclose:        i.Disclose,
		Dossier:         i.Dossier,

		AcceptanceStages:     []string{Opinion.Name, Acceptance.Name, Rectify.Name},
		SettlingStages:       []string{FinalAccount.Name},
		PaysAcceptedWorkOnly: true,
	}
}
