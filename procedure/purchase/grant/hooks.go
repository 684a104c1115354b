package grant

import "gongzhi/procedure/purchase/purchasing"

// Hooks returns the functions with which the purchases feature reads a call's proposals, review, open
// data and documents.
func Hooks(r purchasing.Reads) purchasing.Hooks {
	i := intake{r}
	return purchasing.Hooks{
		Tender:          i.Tender,
		Outcomes:        i.Outcomes,
		Standings:       i.Standings,
		EvaluationStage: Review.Name,
		Disclose:        i.Disclose,
		Dossier:         i.Dossier,
	}
}
