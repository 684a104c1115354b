package grant

import "gongzhi/internal/purchases"

// Hooks returns the functions with which the purchases module reads a call's proposals, review, open
// data and documents.
func Hooks(r purchases.Reads) purchases.Hooks {
	i := intake{r}
	return purchases.Hooks{
		Tender:          i.Tender,
		Outcomes:        i.Outcomes,
		Standings:       i.Standings,
		EvaluationStage: Review.Name,
		Disclose:        i.Disclose,
		Dossier:         i.Dossier,
	}
}
