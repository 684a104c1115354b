package bidding

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"time"

	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
)

// Blobs is a content-addressed blob store.
type Blobs interface {
	Put(ctx context.Context, key string, content []byte) error
	Open(ctx context.Context, key string) (io.ReadCloser, error)
	// Delete removes a blob. A missing one is not an error.
	Delete(ctx context.Context, key string) error
}

// Safe stores offers encrypted. Before a round closes it decrypts an offer only for its own supplier. The API
// has no other access.
type Safe struct {
	Store Store
	Blobs Blobs // holds the files; without it no file can be read
	Key   Keys
	Clock func(time.Time) time.Time // converts the database's time to case time
	// Filed returns the filing of a case, whose rules say how long withdrawn offers are retained. If nil, the
	// embedded pack applies.
	Filed func(ctx context.Context, number string) (procedure.Filing, error)
}

// Put validates, encrypts and stores an offer, replacing the supplier's earlier one. If the store refuses it, its
// files are deleted.
func (s Safe) Put(ctx context.Context, r Round, o Offer) (Receipt, error) {
	return s.putReplacing(ctx, r, o, Offer{})
}

// putReplacing is Put for an offer that replaces current. Files that both share are kept. It refuses if current was
// replaced meanwhile.
func (s Safe) putReplacing(ctx context.Context, r Round, o, current Offer) (Receipt, error) {
	if err := o.Check(); err != nil {
		return Receipt{}, err
	}

	key, err := s.Key.Of(ctx, r.Case)
	if err != nil {
		return Receipt{}, err
	}
	common, err := s.Key.Of(ctx, "")
	if err != nil {
		return Receipt{}, err
	}

	round, bidder := key.pseudonym(r, ""), key.pseudonym(r, o.Supplier.ID)
	files, err := common.encryptFileKeys(bidder, o.Files)
	if err != nil {
		return Receipt{}, err
	}

	keep, err := s.retention(ctx, r.Case)
	if err != nil {
		return Receipt{}, err
	}
	h := Handover{Round: round, Bidder: bidder, Until: r.Until, Files: files, Keep: keep, Replaces: current.Fingerprint}
	if h.Unshared, err = common.encryptFileKeys(bidder, filesNotIn(current.Files, o.Files)); err != nil {
		return Receipt{}, err
	}

	added := filesNotIn(o.Files, current.Files)
	h.Size = slicex.Sum(added, func(f File) int64 { return int64(f.Size) })
	kept, err := s.Store.PutOffer(ctx, h, s.Clock, func(at time.Time) ([]byte, error) {
		o.At = at
		return key.encryptOffer(r, bidder, o)
	})
	if err != nil && procedure.AsError(err) == nil {
		return Receipt{}, err // the offer may have been stored, so its files must stay
	}
	if err != nil {
		return Receipt{}, errors.Join(err, s.deleteBlobs(context.WithoutCancel(ctx), blobKeys(added)))
	}

	return Receipt{At: kept.At, Fingerprint: Fingerprint(kept.Body), Files: len(o.Files)}, nil
}

// Drop withdraws a supplier's offer, and keeps a record of it (Withdrawn). It refuses after the deadline, or if
// there is no offer.
func (s Safe) Drop(ctx context.Context, r Round, supplier string) error {
	key, err := s.Key.Of(ctx, r.Case)
	if err != nil {
		return err
	}
	round, bidder := key.pseudonym(r, ""), key.pseudonym(r, supplier)
	keep, err := s.retention(ctx, r.Case)
	if err != nil {
		return err
	}
	return s.Store.DropOffer(ctx, Handover{Round: round, Bidder: bidder, Until: r.Until, Keep: keep}, s.Clock)
}

// Receipts returns a supplier's receipts by index in rounds, each with the decrypted offer, even before the deadline.
func (s Safe) Receipts(ctx context.Context, rounds []Round, supplier string) (map[int]Receipt, error) {
	at, bidders, err := s.bidderPseudonyms(ctx, rounds, supplier)
	if err != nil {
		return nil, err
	}

	kept, err := s.Store.SealedOffers(ctx, bidders)
	all := map[int]Receipt{}
	for _, k := range kept {
		r := rounds[at[k.Bidder]]
		key, err := s.Key.Of(ctx, r.Case)
		if err != nil {
			return nil, err
		}
		// a damaged offer keeps its receipt, and has no file that can be read
		o, _ := key.decryptOffer(r, k.Bidder, k.Body)
		all[at[k.Bidder]] = Receipt{At: k.At, Fingerprint: Fingerprint(k.Body), Files: len(o.Files), Offer: o}
	}

	return all, err
}

// Unopened returns the times and fingerprints of the offers of a round, in order of arrival. It decrypts nothing. The
// caller must not disclose the result while the round can still be opened.
func (s Safe) Unopened(ctx context.Context, r Round) (all []Receipt, err error) {
	key, err := s.Key.Of(ctx, r.Case)
	if err != nil {
		return nil, err
	}
	kept, err := s.Store.RoundOffers(ctx, key.pseudonym(r, ""))
	return slicex.Map(kept, func(k Sealed) Receipt { return Receipt{At: k.At, Fingerprint: Fingerprint(k.Body)} }), err
}

// Open closes a round to further offers and decrypts them, in order of arrival. Before the deadline it returns
// CodeSealed. Of fewer than r.Least offers it withholds the content.
func (s Safe) Open(ctx context.Context, r Round) ([]Offer, error) {
	key, err := s.Key.Of(ctx, r.Case)
	if err != nil {
		return nil, err
	}

	offers, err := key.OffersOf(r, func(round string) ([]Sealed, error) {
		return s.Store.EndRound(ctx, round, r.Until, s.Clock)
	})
	if len(offers) < r.Least {
		for i, o := range offers {
			offers[i] = Offer{
				Supplier:    o.Supplier,
				Members:     o.Members,
				At:          o.At,
				Fingerprint: o.Fingerprint,
				Withheld:    true,
			}
		}
	}

	return offers, err
}

// PutFile encrypts and stores one file of the MIME type kind, and returns its description. The caller must add
// that to the offer.
func (s Safe) PutFile(ctx context.Context, r Round, supplier, name, kind string, content []byte) (File, error) {
	key, err := s.Key.Of(ctx, r.Case)
	if err != nil {
		return File{}, err
	}
	sealed := key.roundCipher(r).Seal("file "+supplier, content)
	sum := sha256.Sum256(sealed)
	f := File{Name: name, Type: kind, Size: len(content), Key: hex.EncodeToString(sum[:])}
	if err := s.Blobs.Put(ctx, f.Key, sealed); err != nil {
		return f, fmt.Errorf("keep a file of an offer: %w", err)
	}
	return f, nil
}

// File decrypts a file of an offer that Open returned.
func (s Safe) File(ctx context.Context, r Round, o Offer, f File) ([]byte, error) {
	sealed, err := s.Blobs.Open(ctx, f.Key)
	if err != nil {
		return nil, fmt.Errorf("read a file of an offer: %w", err)
	}
	defer sealed.Close()
	content, err := io.ReadAll(sealed)
	if err != nil {
		return nil, fmt.Errorf("read a file of an offer: %w", err)
	}
	key, err := s.Key.Of(ctx, r.Case)
	if err != nil {
		return nil, err
	}
	return key.decrypt(r, "file "+o.Supplier.ID, content)
}

// bidderPseudonyms returns a supplier's pseudonym in each round, and the index in rounds of each pseudonym.
func (s Safe) bidderPseudonyms(
	ctx context.Context, rounds []Round, supplier string,
) (at map[string]int, bidders []string, _ error) {
	at, bidders = map[string]int{}, make([]string, len(rounds))
	for i, r := range rounds {
		key, err := s.Key.Of(ctx, r.Case)
		if err != nil {
			return nil, nil, err
		}
		bidders[i] = key.pseudonym(r, supplier)
		at[bidders[i]] = i
	}
	return at, bidders, nil
}
