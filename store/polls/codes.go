package polls

import (
	"context"
	"fmt"
	"time"

	"gongzhi/internal/ballot"
	"gongzhi/internal/groupcommit"
	"gongzhi/store/db"
)

// lookup is the search for one personal code. Those that come while the database is asked share the next question, which costs more than
// its rows do.
type lookup struct {
	hash  string
	found *knownVoter
}

func newLookups(r *db.Reader) *groupcommit.Writer[*lookup] {
	return &groupcommit.Writer[*lookup]{Most: 64, Budget: 30 * time.Second, Write: func(ctx context.Context, all []*lookup) error {
		hashes := make([]string, len(all))
		for i, l := range all {
			hashes[i] = l.hash
		}
		var rows []knownVoter
		if err := known(r.Read(ctx)).Where("code_hash <> '' AND code_hash IN ?", db.Padded(hashes)).Find(&rows).Error; err != nil {
			return fmt.Errorf("read the voter: %w", err)
		}
		for i := range rows {
			for _, l := range all {
				if l.hash == rows[i].Row.CodeHash {
					l.found = &rows[i]
				}
			}
		}
		return nil
	}}
}

// VoterByCode finds the voter whose personal code has the hash.
func (r *Reader) VoterByCode(ctx context.Context, hash string) (string, ballot.Voter, error) {
	l := &lookup{hash: hash}
	if err := r.lookups.Do(ctx, l); err != nil {
		return "", ballot.Voter{}, err
	}
	if l.found == nil {
		return "", ballot.Voter{}, db.NotFound(ballot.CodeCode, "这个表决码无效，请核对后重新输入")
	}
	v, err := r.opened(ctx, *l.found)
	return l.found.Row.Poll, v, err
}
