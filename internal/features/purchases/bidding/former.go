package bidding

import (
	"context"
	"encoding/json"
	"fmt"
	"time"

	"gongzhi/procedure"
)

// Former records that an offer was replaced or withdrawn, without its content.
type Former struct {
	Bidder      string // stands for the supplier within the round
	At          time.Time
	Fingerprint string // that of its receipt
	Ended       time.Time
	Replaced    bool      // by another one; otherwise it was taken back
	Clears      time.Time // when its files are deleted
	Files       []byte    // their keys, sealed; nil once they are deleted, or where there were none
}

// Keep returns how long the files of a replaced or withdrawn offer are retained under the rules of its case.
func Keep(r procedure.Rules) (time.Duration, error) {
	pack, err := r.Load("purchase")
	return time.Duration(pack.Figures["former_offers"].Value) * 24 * time.Hour, err
}

// keep is Keep for a case.
func (s Safe) keep(ctx context.Context, number string) (time.Duration, error) {
	if s.Filed == nil {
		return Keep(procedure.Filing{})
	}
	filed, err := s.Filed(ctx, number)
	if err != nil {
		return 0, err
	}
	return Keep(filed)
}

// sealFiles seals the keys of an offer's files apart from the offer: whoever deletes them opens no offer. The bidder tells which purchase it is
// to nobody, so that the key is one for all rounds.
func (k Key) sealFiles(bidder string, files []File) ([]byte, error) {
	if len(files) == 0 {
		return nil, nil
	}
	keys := make([]string, len(files))
	for i, f := range files {
		keys[i] = f.Key
	}
	text, err := json.Marshal(keys)
	if err != nil {
		return nil, fmt.Errorf("encode the keys of files: %w", err)
	}
	return k.lock(Round{}).Seal("files "+bidder, padded(text)), nil
}

// Formers returns a supplier's replaced and withdrawn offers, by index in rounds.
func (s Safe) Formers(ctx context.Context, rounds []Round, supplier string) (map[int][]Former, error) {
	at, bidders, err := s.bidders(ctx, rounds, supplier)
	if err != nil {
		return nil, err
	}
	list, err := s.Store.FormerOffers(ctx, bidders)
	all := map[int][]Former{}
	for _, f := range list {
		all[at[f.Bidder]] = append(all[at[f.Bidder]], f)
	}
	return all, err
}

// Replaced returns all replaced and withdrawn offers of a round. It refuses before the round's deadline.
func (s Safe) Replaced(ctx context.Context, r Round) ([]Former, error) {
	key, err := s.Key.Of(ctx, r.Case)
	if err != nil {
		return nil, err
	}
	round := key.name(r, "")
	if _, err := s.Store.EndRound(ctx, round, r.Until, s.Clock); err != nil {
		return nil, err
	}
	return s.Store.FormerOffersOf(ctx, round)
}

// Clear deletes the files of former offers whose retention is over, and returns the number of offers. Their records
// are kept.
func (s Safe) Clear(ctx context.Context) (n int, err error) {
	due, err := s.Store.UnclearedOffers(ctx, s.Clock)
	if err != nil {
		return 0, err
	}
	key, err := s.Key.Of(ctx, "")
	if err != nil {
		return 0, err
	}
	for _, f := range due {
		text, err := key.open(Round{}, "files "+f.Bidder, f.Files)
		if err != nil {
			return n, err
		}
		var keys []string
		if err := json.Unmarshal(text, &keys); err != nil {
			return n, fmt.Errorf("decode the keys of files: %w", err)
		}
		if err := s.delete(ctx, keys); err != nil {
			return n, err
		}
		if err := s.Store.ClearOffer(ctx, f); err != nil {
			return n, err
		}
		n++
	}
	return n, nil
}

// delete deletes files. One that is gone already is no fault: the program may have ended in between.
func (s Safe) delete(ctx context.Context, keys []string) error {
	for _, key := range keys {
		if err := s.Blobs.Delete(ctx, key); err != nil {
			return fmt.Errorf("delete a file of an offer: %w", err)
		}
	}
	return nil
}
