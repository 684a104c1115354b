package api

import (
	"context"
	"slices"
	"time"

	"gongzhi/features/purchases/bidding"
	"gongzhi/internal/access"
	"gongzhi/procedure"
)

// dealings is what one buyer may know of suppliers. A buyer deals with a supplier whose offer it has opened, or who has
// written to it. Both are the supplier's own acts and already known to the buyer, so the bound can be neither
// forged by an official nor used to learn of a sealed offer.
type dealings struct {
	// lastOpened holds the suppliers by id, each with the deadline of its last opened offer; zero if it has only written.
	lastOpened map[string]time.Time
	// sealed holds the start of each of the buyer's rounds that await their opening.
	sealed []time.Time
}

func (d dealings) dealsWith(supplier string) bool {
	_, has := d.lastOpened[supplier]
	return has
}

// visibleMandate returns the last of a supplier's mandates that the buyer may see, or the zero value. A mandate uploaded during a sealed
// round suggests an offer, so it is withheld until an opening. It is shown if it replaces a mandate that was rejected during that
// round, because the supplier could have made an offer without it.
func (d dealings) visibleMandate(all bidding.Mandates) (shown bidding.Mandate) {
	for _, m := range all {
		first := slices.IndexFunc(shown.Verdicts, func(v bidding.Verdict) bool { return !v.Confirmed })
		suggestsOffer := func(from time.Time) bool {
			answers := first >= 0 && !shown.Verdicts[first].At.Before(from) && !shown.Verdicts[first].At.After(m.At)
			return !m.At.Before(from) && !answers
		}
		if !m.At.Before(d.lastOpened[m.Supplier]) && slices.ContainsFunc(d.sealed, suggestsOffer) {
			break
		}
		shown = m
	}
	return shown
}

// dealingsIn returns which of the suppliers have written about one of the tenders or have an opened offer in it, and which
// rounds are still sealed.
func (s *Service) dealingsIn(ctx context.Context, tenders []tenderView, suppliers []string) (dealings, error) {
	d := dealings{lastOpened: map[string]time.Time{}}
	for _, t := range tenders {
		if t.Running && t.last.Taking && !t.last.Opened {
			d.sealed = append(d.sealed, t.last.From)
		}
		letters, err := s.Bidding.Store.Letters(ctx, t.Number)
		if err != nil {
			return d, err
		}
		for _, l := range letters {
			if !d.dealsWith(l.Supplier.ID) && slices.Contains(suppliers, l.Supplier.ID) {
				d.lastOpened[l.Supplier.ID] = time.Time{}
			}
		}
		for i, r := range t.Rounds {
			if !r.Opened {
				continue
			}
			bidders, err := s.Bidding.Bidders(ctx, roundOf(t.Number, t.Tender, i+1), suppliers)
			if err != nil {
				return d, err
			}
			for _, id := range bidders {
				if r.Until.After(d.lastOpened[id]) {
					d.lastOpened[id] = r.Until
				}
			}
		}
	}
	return d, nil
}

// dealingsOf runs dealingsIn for the given supplier ids, on the tenders of all units for which the filter buys returns true.
func (s *Service) dealingsOf(ctx context.Context, buys func(unit string) bool, suppliers ...string) (dealings, error) {
	all, err := s.listTenders(ctx, nil)
	if err != nil {
		return dealings{}, err
	}
	return s.dealingsIn(ctx, slices.DeleteFunc(all, func(t tenderView) bool { return !buys(t.unit) }), suppliers)
}

// unitDealings returns the dealings of a street, including those of units merged into it.
func (s *Service) unitDealings(ctx context.Context, street string, suppliers ...string) (dealings, error) {
	units, err := s.Access.Units(ctx)
	if err != nil {
		return dealings{}, err
	}
	return s.dealingsOf(ctx, func(unit string) bool { return isWithinUnit(units, unit, street) }, suppliers...)
}

// ownDealings returns the dealings of the streets for which the session buys.
func (s *Service) ownDealings(ctx context.Context, suppliers ...string) (dealings, error) {
	units, err := s.Access.Units(ctx)
	if err != nil {
		return dealings{}, err
	}
	seats := access.From(ctx).Seats("")
	return s.dealingsOf(ctx, func(unit string) bool {
		_, buys := access.FindVoteActor(seats, access.Buyers, unit, units)
		return buys
	}, suppliers...)
}

// loadDealtSupplier returns a supplier with whom the user's streets have dealings, and its visible mandate. Any other
// supplier is not found.
func (s *Service) loadDealtSupplier(ctx context.Context, id string) (k bidding.Known, err error) {
	d, err := s.ownDealings(ctx, id)
	if err != nil {
		return k, err
	}
	if !d.dealsWith(id) {
		return k, procedure.Errorf(procedure.NotFound, bidding.CodeSupplier, "没有这家供应商，或者它还没有和本单位往来过。")
	}
	if k.Supplier, _, err = s.Bidding.Store.SupplierByID(ctx, id); err != nil {
		return k, err
	}
	all, err := s.Bidding.Store.Mandates(ctx, id)
	k.Mandate = d.visibleMandate(all)
	return k, err
}

// dealingsByStreet returns the dealings of each unit that deals with a supplier.
func (s *Service) dealingsByStreet(ctx context.Context, all []tenderView, supplier string) (map[string]dealings, error) {
	byUnit := map[string][]tenderView{}
	for _, t := range all {
		byUnit[t.unit] = append(byUnit[t.unit], t)
	}
	streets := map[string]dealings{}
	for unit, tenders := range byUnit {
		d, err := s.dealingsIn(ctx, tenders, []string{supplier})
		if err != nil {
			return nil, err
		}
		if d.dealsWith(supplier) {
			streets[unit] = d
		}
	}
	return streets, nil
}
