package bidding

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"slices"
)

// Submit stores an offer with the contents of its files. Repeating the supplier's current offer changes nothing and
// returns its receipt, and a file that the current offer already has is not stored again. The quota is checked
// before any file is written.
func (s Safe) Submit(ctx context.Context, round Round, offer Offer, contents [][]byte) (Receipt, error) {
	if err := offer.Check(); err != nil {
		return Receipt{}, err
	}

	key, err := s.Key.Of(ctx, round.Case)
	if err != nil {
		return Receipt{}, err
	}
	bidder := key.pseudonym(round, offer.Supplier.ID)
	stored, err := s.Store.SealedOffers(ctx, []string{bidder})
	if err != nil {
		return Receipt{}, err
	}

	var current Offer
	if len(stored) > 0 {
		current, _ = key.decryptOffer(round, bidder, stored[0].Body) // a damaged offer can still be replaced
	}
	keys := map[string]string{} // keyed by digest; empty until the file is stored
	for _, f := range current.Files {
		keys[f.SHA256] = f.Key
	}

	var size int64
	offer.Files = slices.Clone(offer.Files)
	for i, content := range contents {
		f, sum := &offer.Files[i], sha256.Sum256(content)
		f.SHA256, f.Size = hex.EncodeToString(sum[:]), len(content)
		if _, seen := keys[f.SHA256]; !seen {
			keys[f.SHA256] = ""
			size += int64(f.Size)
		}
		f.Key = keys[f.SHA256]
	}

	if offer.hasSameContent(current) {
		return Receipt{At: stored[0].At, Fingerprint: current.Fingerprint, Files: len(current.Files)}, nil
	}
	used, err := s.Store.Usage(ctx, key.pseudonym(round, ""), bidder)
	if err != nil {
		return Receipt{}, err
	}
	if err := used.Admit(size); err != nil {
		return Receipt{}, err
	}

	for i, f := range offer.Files {
		if keys[f.SHA256] == "" {
			added, err := s.PutFile(ctx, round, offer.Supplier.ID, f.Name, f.Type, contents[i])
			if err != nil {
				return Receipt{}, err
			}
			keys[f.SHA256] = added.Key
		}
		offer.Files[i].Key = keys[f.SHA256]
	}

	return s.putReplacing(ctx, round, offer, current)
}

func (o Offer) hasSameContent(stored Offer) bool {
	return stored.Fingerprint != "" &&
		o.Price == stored.Price &&
		o.Project == stored.Project &&
		o.Statement == stored.Statement &&
		slices.Equal(o.Lines, stored.Lines) &&
		slices.Equal(o.Members, stored.Members) &&
		slices.Equal(o.Files, stored.Files)
}

// filesNotIn returns the files, each blob once, whose blobs are not among others.
func filesNotIn(files, others []File) (rest []File) {
	for _, f := range files {
		same := func(g File) bool { return g.Key == f.Key }
		if !slices.ContainsFunc(others, same) && !slices.ContainsFunc(rest, same) {
			rest = append(rest, f)
		}
	}
	return rest
}

// Bidders returns those of the suppliers, by id, that have an offer in a round. It decrypts nothing. The caller must
// not disclose the result before the opening.
func (s Safe) Bidders(ctx context.Context, r Round, suppliers []string) (ids []string, err error) {
	key, err := s.Key.Of(ctx, r.Case)
	if err != nil {
		return nil, err
	}

	stored, err := s.Store.RoundOffers(ctx, key.pseudonym(r, ""))
	if err != nil || len(stored) == 0 {
		return nil, err
	}

	for _, id := range suppliers {
		name := key.pseudonym(r, id)
		if slices.ContainsFunc(stored, func(o Sealed) bool { return o.Bidder == name }) {
			ids = append(ids, id)
		}
	}

	return ids, nil
}
