package grant

import "gongzhi/procedure/purchase/purchasing"

// Hooks returns what the purchases feature asks about calls for projects.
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
