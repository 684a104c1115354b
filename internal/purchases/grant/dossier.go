package grant

import (
	"context"

	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/purchase"
	"gongzhi/rules"
)

// Dossier returns the data from which the documents of a call for proposals are printed. It has each review by the
// experts as a round of its own, and a draft while a review is open.
func (i intake) Dossier(
	ctx context.Context, number string, unsent purchases.Unsent,
) (d purchases.Dossier, err error) {
	r, err := purchases.ReadRecord[Form](ctx, i, number, Fold)
	if err != nil || r == nil {
		return d, err
	}

	d.Channel = rules.Grant
	add := func(act purchases.Act, f Form) {
		act.Round = len(d.Evaluations) + 1
		e := purchases.Evaluation{
			Act:   act,
			Blank: len(f.Sheets) == 0,
			Project: purchases.Project{
				Number:   number,
				Title:    f.Title,
				Channel:  rules.Grant,
				Budget:   f.Budget,
				Criteria: f.Criteria,
			},
		}

		for _, name := range f.judgeNames() {
			e.Members = append(e.Members, rules.Assessor{Name: name, Expert: true})
		}
		for n, row := range f.Standings().Bidders {
			b := purchase.BidOf(row)
			b.Name += "《" + f.Proposals[n].Title + "》"
			e.Bids = append(e.Bids, b)
		}

		d.Evaluations = append(d.Evaluations, e)
	}

	for _, review := range r.State.Reviews {
		f, err := r.FormAt(review)
		if err != nil {
			return d, err
		}
		add(purchases.Act{At: review.At, Stage: Review.Name}, f)
	}

	if !r.State.IsStageOpen(Review.Name) {
		return d, nil
	}
	f, err := r.DraftForm(Procedure(), Review, unsent)
	if err != nil {
		return d, err
	}

	add(purchases.DraftAct(r.State.History, Review.Name), f)
	return d, nil
}
