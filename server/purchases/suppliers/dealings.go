package suppliers

import (
	"context"
	"slices"
	"time"

	"gongzhi/internal/access"
	"gongzhi/internal/cases/damage"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases/bidding"
	"gongzhi/server/purchases/tenders"
)

// A supplier has one account for all buyers, and its offers are secret until they are opened. This file decides what a
// buyer, which is a street, may see of that account, so that nothing there tells it who has made a sealed offer.

// Dealings says which suppliers one buyer may know of. A buyer deals with a supplier whose offer it has opened, or who
// has written to it. Both are the supplier's own acts and already known to the buyer. So an official can neither make
// up a dealing to look at a supplier, nor learn of a sealed offer from one.
type Dealings struct {
	// lastOpened holds the suppliers by id, each with the deadline of its last opened offer. The time is zero if the
	// supplier has only written.
	lastOpened map[string]time.Time
	// sealed holds the start of each of the buyer's rounds of offers that await their opening.
	sealed []time.Time
}

func (d Dealings) dealsWith(supplier string) bool {
	_, has := d.lastOpened[supplier]
	return has
}

// VisibleMandate returns the last of a supplier's mandates that the buyer may see, or the zero value. A mandate is the
// file that proves that an account may act for its organisation. The mandates are given oldest first.
func (d Dealings) VisibleMandate(mandates bidding.Mandates) bidding.Mandate {
	var visible bidding.Mandate
	for _, mandate := range mandates {
		if d.revealsSealedOffer(mandate, visible) {
			break
		}
		visible = mandate
	}
	return visible
}

// revealsSealedOffer reports whether a mandate must be withheld until an opening. A mandate that was uploaded during a
// sealed round suggests an offer in that round. It does not if it replaces a previous one that was rejected during that
// round, because the supplier could have made an offer without it.
func (d Dealings) revealsSealedOffer(mandate, previous bidding.Mandate) bool {
	if mandate.At.Before(d.lastOpened[mandate.Supplier]) {
		return false // an offer that is already opened explains the upload
	}

	rejectedAt, wasRejected := firstRejection(previous)
	for _, roundStart := range d.sealed {
		isUploadedInRound := !mandate.At.Before(roundStart)
		answersRejection := wasRejected && !rejectedAt.Before(roundStart) && !rejectedAt.After(mandate.At)
		if isUploadedInRound && !answersRejection {
			return true
		}
	}
	return false
}

// firstRejection returns when an official first rejected a mandate.
func firstRejection(mandate bidding.Mandate) (at time.Time, found bool) {
	for _, verdict := range mandate.Verdicts {
		if !verdict.Confirmed {
			return verdict.At, true
		}
	}
	return time.Time{}, false
}

// addSealedRound adds the last round of a tender, if it awaits its opening.
func (d *Dealings) addSealedRound(tender tenderView) {
	if tender.Running && tender.last.Taking && !tender.last.Opened {
		d.sealed = append(d.sealed, tender.last.From)
	}
}

// dealingsIn returns the dealings that a buyer has with the given suppliers through its tenders.
func (s *Service) dealingsIn(ctx context.Context, tenders []tenderView, suppliers []string) (Dealings, error) {
	found := Dealings{lastOpened: map[string]time.Time{}}
	for _, tender := range tenders {
		found.addSealedRound(tender)
		if err := s.addLetterWriters(ctx, &found, tender, suppliers); err != nil {
			return found, err
		}
		if err := s.addOpenedBidders(ctx, &found, tender, suppliers); err != nil {
			return found, err
		}
	}
	return found, nil
}

// buyerDealings is dealingsIn for the buyer's own request. A write fails if one of the tenders cannot be read.
func (s *Service) buyerDealings(
	ctx context.Context,
	tenders []tenderView,
	suppliers []string,
) (Dealings, error) {
	for _, tender := range tenders {
		if err := damage.Skip(ctx, tender.unread); err != nil {
			return Dealings{}, err
		}
	}
	return s.dealingsIn(ctx, tenders, suppliers)
}

// addLetterWriters adds those of the suppliers who have written to the buyer about a tender.
func (s *Service) addLetterWriters(
	ctx context.Context,
	found *Dealings,
	tender tenderView,
	suppliers []string,
) error {
	letters, err := s.Bidding.Store.Letters(ctx, tender.Number)
	if err != nil {
		return err
	}

	for _, letter := range letters {
		writer := letter.Supplier.ID
		if !found.dealsWith(writer) && slices.Contains(suppliers, writer) {
			found.lastOpened[writer] = time.Time{}
		}
	}
	return nil
}

// addOpenedBidders adds those of the suppliers who have an offer in an opened round of a tender.
func (s *Service) addOpenedBidders(
	ctx context.Context,
	found *Dealings,
	tender tenderView,
	suppliers []string,
) error {
	for i, round := range tender.Rounds {
		if !round.Opened {
			continue
		}

		bidders, err := s.Bidding.Bidders(ctx, tenders.RoundOf(tender.Number, tender.Tender, i+1), suppliers)
		if err != nil {
			return err
		}
		for _, bidder := range bidders {
			if round.Until.After(found.lastOpened[bidder]) {
				found.lastOpened[bidder] = round.Until
			}
		}
	}
	return nil
}

// UnitDealings returns the dealings of a street, including those of units merged into it.
func (s *Service) UnitDealings(ctx context.Context, street string, suppliers ...string) (Dealings, error) {
	units, err := s.Access.Units(ctx)
	if err != nil {
		return Dealings{}, err
	}
	tenders, err := s.loadTenders(ctx, nil)
	if err != nil {
		return Dealings{}, err
	}

	tenders = slices.DeleteFunc(tenders, func(t tenderView) bool { return !isWithinUnit(units, t.unit, street) })
	return s.buyerDealings(ctx, tenders, suppliers)
}

// ownDealings returns the dealings of the streets for which the session buys. A deputy gets only those of the tenders
// that are handed over to him, but the sealed rounds of the others withhold mandates from him too.
func (s *Service) ownDealings(ctx context.Context, suppliers ...string) (Dealings, error) {
	tenders, err := s.loadTenders(ctx, nil)
	if err != nil {
		return Dealings{}, err
	}

	who := access.From(ctx)
	findBuyer := func(p *access.Principal, tender tenderView) (procedure.Actor, bool) {
		return access.FindVoteActor(p.Seats(""), access.Buyers, tender.unit, p.Units())
	}

	var known, others []tenderView
	for _, tender := range tenders {
		by, buys := findBuyer(who, tender)
		if by.For != "" && tender.unread != nil { // ForCase may not be able to read it either
			others = append(others, tender)
			continue
		}
		if by.For != "" {
			inCase, err := s.Access.ForCase(ctx, who, tender.Number)
			if err != nil {
				return Dealings{}, err
			}
			if _, buys = findBuyer(inCase, tender); !buys {
				others = append(others, tender)
			}
		}
		if buys {
			known = append(known, tender)
		}
	}

	found, err := s.buyerDealings(ctx, known, suppliers)
	for _, tender := range others {
		found.addSealedRound(tender)
	}
	return found, err
}

// LoadDealtSupplier returns a supplier with whom the user's streets have dealings, and its visible mandate. Any other
// supplier is not found.
func (s *Service) LoadDealtSupplier(ctx context.Context, id string) (known bidding.Known, err error) {
	own, err := s.ownDealings(ctx, id)
	if err != nil {
		return known, err
	}
	if !own.dealsWith(id) {
		return known, procedure.Errorf(procedure.NotFound, bidding.CodeSupplier,
			"未找到该供应商，或其与本单位尚无业务往来。")
	}

	if known.Supplier, _, err = s.Bidding.Store.SupplierByID(ctx, id); err != nil {
		return known, err
	}
	mandates, err := s.Bidding.Store.Mandates(ctx, id)
	known.Mandate = own.VisibleMandate(mandates)
	return known, err
}

// dealingsByStreet returns the dealings of each unit that deals with a supplier, by the unit's code.
func (s *Service) dealingsByStreet(
	ctx context.Context, all []tenderView, supplier string,
) (map[string]Dealings, error) {
	byUnit := map[string][]tenderView{}
	for _, tender := range all {
		byUnit[tender.unit] = append(byUnit[tender.unit], tender)
	}

	streets := map[string]Dealings{}
	for unit, tenders := range byUnit {
		found, err := s.dealingsIn(ctx, tenders, []string{supplier})
		if err != nil {
			return nil, err
		}
		if found.dealsWith(supplier) {
			streets[unit] = found
		}
	}
	return streets, nil
}
