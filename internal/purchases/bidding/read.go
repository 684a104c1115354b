package bidding

// OffersOf decrypts the offers of a bidding round. The callback stored loads the encrypted offers by the round's
// pseudonym, the keyed hash under which they are stored. Unlike Safe.Open, OffersOf neither locks the round nor
// checks its deadline.
func (k Key) OffersOf(r Round, stored func(round string) ([]Sealed, error)) ([]Offer, error) {
	kept, err := stored(k.pseudonym(r, ""))
	if err != nil {
		return nil, err
	}
	offers := make([]Offer, len(kept))
	for i, s := range kept {
		if offers[i], err = k.decryptOffer(r, s.Bidder, s.Body); err != nil {
			return nil, err
		}
	}
	return offers, nil
}
