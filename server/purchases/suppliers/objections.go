package suppliers

import (
	"context"
	"slices"

	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/bidding"
	"gongzhi/server/purchases/tenders"
)

// A letter that becomes no case of its own is answered by the stage that handles the objections to a display. This
// file gives its sender that answer. A procedure provides it in purchases.Tender.Objections.

// showObjection sets the state and the answer of a letter that its case answers itself. It promises no answer to a
// letter that came while no display was open to objections, or whose case has ended before handling it.
func (v *ownLetter) showObjection(t tenderView, l bidding.Letter) {
	round := t.Objections.Of(l.At)
	switch {
	case round == nil, !round.IsHandled() && !t.Running:
		v.State = "街道已收到。"
		return
	case !round.IsHandled():
		v.State = "街道已收到，公示期满后处理，并在此答复。"
		return
	case round.Upheld:
		v.State = "已处理：公示期内有异议成立，公示的内容作废。"
	default:
		v.State = "已处理：公示的内容不变。"
	}
	v.closed = true
	v.Answer, v.Answered = round.Answer, tenders.PreciseTime(round.Handled)
}

// objectorsAnsweredBy returns the suppliers whose objections the event with the number seq has handled, each once.
func (s *Service) objectorsAnsweredBy(
	ctx context.Context,
	t tenderView,
	seq int64,
) ([]bidding.Supplier, error) {
	if !slices.ContainsFunc(t.Objections, func(r purchases.ObjectionRound) bool { return r.Seq == seq }) {
		return nil, nil
	}

	var senders []bidding.Supplier
	letters, err := s.Bidding.Store.Letters(ctx, t.Number)
	for _, l := range letters {
		round := t.Objections.Of(l.At)
		isListed := slices.ContainsFunc(senders, func(who bidding.Supplier) bool { return who.ID == l.Supplier.ID })
		if round != nil && round.Seq == seq && !isListed {
			senders = append(senders, l.Supplier)
		}
	}
	return senders, err
}
