package bidding

import (
	"context"
	"encoding/json"
	"fmt"
	"time"

	"gongzhi/internal/platform/each"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
)

// Withdrawn records that an offer was replaced or withdrawn, without its content.
type Withdrawn struct {
	Bidder         string // the supplier's pseudonym within the round
	At             time.Time
	Fingerprint    string // the fingerprint on the offer's receipt
	Ended          time.Time
	Replaced       bool      // true if another offer replaced it, false if it was withdrawn
	FilesKeptUntil time.Time // when its files are deleted
	Files          []byte    // the encrypted blob keys of its files; nil once they are deleted, or if there were none
}

// FileRetention returns how long the files of a replaced or withdrawn offer are retained under the rules of its case.
func FileRetention(r procedure.Rules) (time.Duration, error) {
	pack, err := r.Load("purchase")
	return time.Duration(pack.Figures["former_offers"].Value) * 24 * time.Hour, err
}

// retention returns how long the files of a case's replaced and withdrawn offers are retained.
func (s Safe) retention(ctx context.Context, number string) (time.Duration, error) {
	if s.Filed == nil {
		return FileRetention(procedure.Filing{})
	}
	filed, err := s.Filed(ctx, number)
	if err != nil {
		return 0, err
	}
	return FileRetention(filed)
}

// encryptFileKeys encrypts the blob keys of an offer's files apart from the offer, so that the files can be deleted
// without opening it. A bidder's pseudonym does not reveal the purchase, so one key serves all rounds.
func (k Key) encryptFileKeys(bidder string, files []File) ([]byte, error) {
	if len(files) == 0 {
		return nil, nil
	}
	text, err := json.Marshal(blobKeys(files))
	if err != nil {
		return nil, fmt.Errorf("encode the keys of files: %w", err)
	}
	return k.roundCipher(Round{}).Seal("files "+bidder, padToBlock(text)), nil
}

func blobKeys(files []File) []string {
	return slicex.Map(files, func(f File) string { return f.Key })
}

// Withdrawals returns a supplier's replaced and withdrawn offers, by index in rounds.
func (s Safe) Withdrawals(ctx context.Context, rounds []Round, supplier string) (map[int][]Withdrawn, error) {
	at, bidders, err := s.bidderPseudonyms(ctx, rounds, supplier)
	if err != nil {
		return nil, err
	}
	list, err := s.Store.WithdrawnOffers(ctx, bidders)
	all := map[int][]Withdrawn{}
	for _, f := range list {
		all[at[f.Bidder]] = append(all[at[f.Bidder]], f)
	}
	return all, err
}

// Replaced closes a round to offers, and returns its replaced and withdrawn ones. It refuses before the
// round's deadline.
func (s Safe) Replaced(ctx context.Context, r Round) ([]Withdrawn, error) {
	key, err := s.Key.Of(ctx, r.Case)
	if err != nil {
		return nil, err
	}
	round := key.pseudonym(r, "")
	if _, err := s.Store.EndRound(ctx, round, r.Until, s.Clock); err != nil {
		return nil, err
	}
	return s.Store.WithdrawnOffersOf(ctx, round)
}

// Clear deletes the files of the replaced or withdrawn offers whose retention is over. n counts the offers, whose
// records stay. The error names those whose files are left.
func (s Safe) Clear(ctx context.Context) (n int, err error) {
	due, err := s.Store.UnclearedOffers(ctx, s.Clock)
	if err != nil {
		return 0, err
	}

	key, err := s.Key.Of(ctx, "")
	if err != nil {
		return 0, err
	}

	name := func(f Withdrawn) string { return "响应文件 " + f.Fingerprint }
	err = each.Do(ctx, due, name, func(f Withdrawn) error {
		if err := s.clearOffer(ctx, key, f); err != nil {
			return err
		}
		n++
		return nil
	})
	return n, err
}

// clearOffer deletes the files of a replaced or withdrawn offer, and records that.
func (s Safe) clearOffer(ctx context.Context, key Key, f Withdrawn) error {
	text, err := key.decrypt(Round{}, "files "+f.Bidder, f.Files)
	if err != nil {
		return err
	}

	var keys []string
	if err := json.Unmarshal(text, &keys); err != nil {
		return fmt.Errorf("decode the keys of files: %w", err)
	}
	if err := s.deleteBlobs(ctx, keys); err != nil {
		return err
	}
	return s.Store.ClearOffer(ctx, f)
}

// deleteBlobs deletes files. A missing file is not an error, because the program may have stopped
// during an earlier attempt.
func (s Safe) deleteBlobs(ctx context.Context, keys []string) error {
	for _, key := range keys {
		if err := s.Blobs.Delete(ctx, key); err != nil {
			return fmt.Errorf("delete a file of an offer: %w", err)
		}
	}
	return nil
}
