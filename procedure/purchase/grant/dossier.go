package grant

import (
	"context"
	"encoding/json"

	"gongzhi/procedure"
	"gongzhi/procedure/purchase"
	"gongzhi/procedure/purchase/purchasing"
	"gongzhi/rules"
)

// Dossier is part of purchasing.Hooks: a call has the experts' reviews. A repeated review is a round of its own.
func (i intake) Dossier(ctx context.Context, number string, unsent purchasing.Unsent) (d purchasing.Dossier, err error) {
	r, err := purchase.ReadRecord[Form](ctx, i, number)
	if err != nil || r == nil {
		return d, err
	}
	t, err := purchase.TimelineOf(r.Filed, r.Events)
	if err != nil {
		return d, err
	}
	d.Channel = rules.Grant
	add := func(act purchasing.Act, raw json.RawMessage) error {
		f, err := Parse(raw)
		act.Round = len(d.Evaluations) + 1
		e := purchasing.Evaluation{Act: act, Blank: len(f.Sheets) == 0,
			Project: purchasing.Project{Number: number, Title: f.Title, Channel: rules.Grant, Budget: f.Budget, Criteria: f.Criteria}}
		for _, name := range f.experts() {
			e.Members = append(e.Members, rules.Assessor{Name: name, Expert: true})
		}
		for n, row := range f.Standings().Bidders {
			b := purchase.BidOf(row)
			b.Name += "《" + f.Proposals[n].Title + "》"
			e.Bids = append(e.Bids, b)
		}
		d.Evaluations = append(d.Evaluations, e)
		return err
	}
	for n, e := range r.Events {
		if left := t.Left(n); left.Stage == Review.Name && left.Answer == procedure.Submit {
			if err := add(purchasing.Act{At: e.At, Stage: Review.Name}, t.Forms[n]); err != nil {
				return d, err
			}
		}
	}
	if !t.Awaits(Review.Name) {
		return d, nil
	}
	form, err := t.DraftForm(Procedure(), Review, unsent)
	if err != nil {
		return d, err
	}
	err = add(t.Draft(Review.Name), form)
	return d, err
}
