package polls

import (
	"context"
	"slices"

	"gongzhi/internal/polls/ballot"
	pollstore "gongzhi/internal/polls/store"
	"gongzhi/internal/record"
	"gongzhi/internal/store/stores"
)

// A poll's ledger is the append-only Merkle tree of its ballots, and a checkpoint is a signed statement of the
// ledger's size and root hash. Comparing the two shows whether ballots were changed or lost.

// Ledgers is the result of CheckLedgers.
type Ledgers struct {
	Polls, Open int
	Leaves      int64
	Faults      []string // the faults, in Chinese

	newest map[string]string // the signed text of the newest checkpoint, by poll number
}

// CheckLedgers compares the ledger of every poll with its signed checkpoints, in the database and in folders, and
// writes nothing. It reports mismatches in Faults, not as an error. s must be unlocked, because the polls' secrets are
// derived from its keys.
func CheckLedgers(ctx context.Context, s *stores.Store, folders ...string) (Ledgers, error) {
	found := Ledgers{newest: map[string]string{}}
	polls := pollstore.New(s.Core)
	k := &ballot.Checkpointer{Store: polls, Secret: secrets{s}, Copies: copies(folders)}
	unknown, err := k.Copies.Numbers()
	if err != nil {
		return found, err
	}

	all, err := record.ReadAll(func(after string) (record.Page[ballot.Listed], error) {
		return polls.PollPage(ctx, record.Scope{{Everything: true}}, ballot.PollFilter{After: after, Limit: 200})
	})
	if err != nil {
		return found, err
	}

	for _, p := range all {
		gaps, err := polls.Gaps(ctx, p.Number)
		if err != nil {
			return found, err
		}
		newest, faults, err := k.Check(ctx, p.Poll, gaps)
		if err != nil {
			return found, err
		}
		for _, fault := range faults {
			found.Faults = append(found.Faults, "表决 "+p.Number+"："+fault)
		}
		if newest.Note != "" {
			found.newest[p.Number] = newest.Note
		}
		found.Polls, found.Leaves = found.Polls+1, found.Leaves+p.Leaves
		unknown = slices.DeleteFunc(unknown, func(number string) bool { return number == p.Number })
	}

	for _, number := range unknown {
		found.Faults = append(found.Faults, "表决 "+number+"：有它的检查点，数据库里却没有这次表决")
	}
	open, err := polls.OpenPolls(ctx)
	found.Open = len(open)
	return found, err
}

// SaveCheckpoints writes the newest checkpoint of each poll into a folder.
func (l Ledgers) SaveCheckpoints(folder string) error {
	for number, note := range l.newest {
		if err := (copies{folder}).Write(number, note); err != nil {
			return err
		}
	}
	return nil
}
