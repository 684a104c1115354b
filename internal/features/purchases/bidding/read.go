package bidding

// OffersOf decrypts the offers of a round that has been opened, for a check of the record. stored reads them by the round's name in the
// store. Unlike Safe.Open it takes no lock and asks no clock.
func (k Key) OffersOf(r Round, stored func(round string) ([]Sealed, error)) ([]Offer, error) {
	kept, err := stored(k.pseudonym(r, ""))
	if err != nil {
		return nil, err
	}
	offers := make([]Offer, len(kept))
	for i, s := range kept {
		if offers[i], err = k.openOffer(r, s.Bidder, s.Body); err != nil {
			return nil, err
		}
	}
	return offers, nil
}
