package ballot

import (
	"context"
	"encoding/hex"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"gongzhi/internal/platform/each"
	"gongzhi/internal/procedure"
)

// A poll's ledger is an append-only Merkle tree whose leaves are the ballots. This file regularly signs its size and
// root (a checkpoint), and proves to a voter that the ballot on a receipt is in the signed tree.

const (
	// SignEvery is the interval at which SignOpenPolls should run: twice in the 60 s that may lie between checkpoints.
	SignEvery = 30 * time.Second
	// minCheckpointAge is how old the last checkpoint must be before a proof request signs a new one, which
	// limits their number.
	minCheckpointAge = 20 * time.Second
	// maxCachedLeaves is how many leaves of all ledgers together stay in memory, 64 bytes each.
	maxCachedLeaves = 4_000_000
)

// ErrForked means that the ledger in the database is not the one that was signed before: a leaf was changed, removed or
// moved. Nothing is signed any more.
var ErrForked = errors.New("the ledger contradicts its last checkpoint")

type checkpointStore interface {
	Poll(ctx context.Context, number string) (Poll, error)
	OpenPolls(ctx context.Context) ([]string, error)
	Leaves(ctx context.Context, number string, from int64, limit int) ([]LeafRow, error)
	LeafByTracker(ctx context.Context, number, tracker string) (LeafRow, error)
	LastCheckpoints(ctx context.Context, number string, limit int) ([]Checkpoint, error)
	AddCheckpoint(ctx context.Context, number string, c Checkpoint) error
	HoldPoll(ctx context.Context, number string, g Gap) (held bool, err error)
}

// Checkpointer maintains the ledgers: it signs checkpoints and returns inclusion proofs for receipts.
type Checkpointer struct {
	Store  checkpointStore
	Secret Secrets
	Now    func() time.Time // case time
	// Copies, if set, also stores the newest checkpoints outside the database.
	Copies Copies

	mu      sync.Mutex
	ledgers map[string]*Ledger
	recent  []string // numbers, the one used last at the end
}

// SignOpenPolls signs a checkpoint for every open poll that has grown. The failure of one poll does
// not stop the others.
func (k *Checkpointer) SignOpenPolls(ctx context.Context) error {
	return forEachPoll(ctx, k.Store.OpenPolls, func(ctx context.Context, number string) error {
		_, err := k.signAndCopy(ctx, number, false)
		return err
	})
}

// forEachPoll calls work for each listed poll, and joins the errors.
func forEachPoll(
	ctx context.Context, list func(context.Context) ([]string, error), work func(context.Context, string) error,
) error {
	numbers, err := list(ctx)
	if err != nil {
		return err
	}
	return each.Do(ctx, numbers, each.Named("表决"), func(number string) error { return work(ctx, number) })
}

// Checkpoint returns a checkpoint of the whole ledger, and signs and stores a new one if the ledger has
// grown: see signAndCopy.
func (k *Checkpointer) Checkpoint(ctx context.Context, number string) (Checkpoint, error) {
	return k.signAndCopy(ctx, number, true)
}

// signAndCopy returns a poll's newest checkpoint, signing one if the ledger has grown, and saves it in Copies. For an
// empty ledger it returns the zero Checkpoint unless the flag demanded is set. If signed entries are missing, it
// suspends the poll and refuses.
func (k *Checkpointer) signAndCopy(ctx context.Context, number string, demanded bool) (Checkpoint, error) {
	poll, kept, err := k.loadVerifiedPoll(ctx, number)
	if err != nil {
		return Checkpoint{}, err
	}
	if poll.Leaves == 0 && !demanded {
		return Checkpoint{}, nil
	}
	c, err := k.sign(ctx, poll)
	if err != nil {
		return c, err
	}
	return c, k.saveCopy(number, c, kept)
}

// sign returns the last checkpoint of a poll, or signs and stores a new one if the ledger has grown. It returns
// ErrForked if the ledger contradicts the last checkpoint.
func (k *Checkpointer) sign(ctx context.Context, poll Poll) (Checkpoint, error) {
	number := poll.Number
	l := k.cachedLedger(poll)
	l.signing.Lock()
	defer l.signing.Unlock()
	if l.last != nil && l.last.Size >= poll.Leaves {
		return *l.last, nil
	}

	size, err := l.Extend(ctx)
	if err != nil {
		return Checkpoint{}, err
	}

	if l.last == nil {
		last, err := k.Store.LastCheckpoints(ctx, number, 1)
		if err != nil {
			return Checkpoint{}, fmt.Errorf("last checkpoint of %s: %w", number, err)
		}
		if len(last) > 0 {
			l.last = &last[0]
		}
	}

	if l.last != nil {
		// The tree that is signed next must begin with the tree that was signed last.
		if root, err := l.Root(l.last.Size); err != nil || hex.EncodeToString(root[:]) != l.last.Root {
			return Checkpoint{}, fmt.Errorf("poll %s, %d leaves: %w", number, l.last.Size, ErrForked)
		}
		if l.last.Size == size {
			return *l.last, nil
		}
	}

	root, err := l.Root(size)
	if err != nil {
		return Checkpoint{}, err
	}
	secret, err := k.Secret.Of(ctx, number)
	if err != nil {
		return Checkpoint{}, err
	}

	c, err := signCheckpoint(secret, number, size, root, k.Now())
	if err != nil {
		return Checkpoint{}, err
	}
	if err := k.Store.AddCheckpoint(ctx, number, c); err != nil {
		return Checkpoint{}, fmt.Errorf("keep checkpoint of %s: %w", number, err)
	}

	l.last = &c
	return c, nil
}

// Proof returns the inclusion proof of the ballot with a tracker. If no checkpoint covers the ballot yet, it signs one,
// or refuses with a request to try later while the last one is younger than minCheckpointAge.
func (k *Checkpointer) Proof(ctx context.Context, number, tracker string) (Proof, error) {
	poll, err := k.Store.Poll(ctx, number)
	if err != nil {
		return Proof{}, err
	}

	row, err := k.Store.LeafByTracker(ctx, number, tracker)
	if err != nil {
		return Proof{}, err
	}
	c, err := k.checkpointCovering(ctx, poll, row.Index)
	if err != nil {
		return Proof{}, err
	}

	l := k.cachedLedger(poll)
	if known, _ := l.snapshot(); known < c.Size {
		if _, err := l.Extend(ctx); err != nil {
			return Proof{}, err
		}
	}

	path, err := l.Prove(c.Size, row.Index)
	if err != nil {
		return Proof{}, fmt.Errorf("prove leaf %d of %s: %w", row.Index, number, err)
	}
	p := Proof{Leaf: row.Text, Index: row.Index, Checkpoint: c.Note, Hashes: make([]string, len(path))}
	for i, h := range path {
		p.Hashes[i] = hex.EncodeToString(h[:])
	}

	return p, nil
}

// checkpointCovering returns the cached checkpoint if that covers the leaf at index. Otherwise it signs a new one, but
// refuses to do so while the cached checkpoint is younger than minCheckpointAge.
func (k *Checkpointer) checkpointCovering(ctx context.Context, poll Poll, index int64) (Checkpoint, error) {
	if last := k.cachedLedger(poll).cachedCheckpoint(); last != nil {
		if last.Size > index {
			return *last, nil
		}
		if k.Now().Sub(last.At) < minCheckpointAge {
			return Checkpoint{}, refuse(procedure.Conflict, CodeReceipt,
				"该表决票已收到，将在一分钟内写入签名检查点，请稍后查询")
		}
	}
	return k.Checkpoint(ctx, poll.Number)
}

func (l *Ledger) cachedCheckpoint() *Checkpoint {
	l.signing.Lock()
	defer l.signing.Unlock()
	return l.last
}

// cachedLedger returns a poll's cached ledger, or caches an empty one if there is none or a gap was detected since it
// was cached. It evicts the least recently used ledgers beyond maxCachedLeaves.
func (k *Checkpointer) cachedLedger(p Poll) *Ledger {
	k.mu.Lock()
	defer k.mu.Unlock()
	number := p.Number

	l, known := k.ledgers[number]
	if !known || l.gaps != p.Gaps {
		if k.ledgers == nil {
			k.ledgers = map[string]*Ledger{}
		}
		l = NewLedger(number, k.Store)
		l.gaps = p.Gaps
		k.ledgers[number] = l
	}

	k.recent = append(slices.DeleteFunc(k.recent, func(other string) bool { return other == number }), number)
	k.evictLedgers(maxCachedLeaves)
	return l
}

// evictLedgers drops the least recently used ledgers until at most limit leaves are cached. The most recent
// one always stays.
func (k *Checkpointer) evictLedgers(limit int64) {
	leaves := int64(0)
	for i := len(k.recent) - 1; i >= 0; i-- {
		size, _ := k.ledgers[k.recent[i]].snapshot()
		leaves += size
		if leaves > limit && i < len(k.recent)-1 {
			for _, number := range k.recent[:i+1] {
				delete(k.ledgers, number)
			}
			k.recent = slices.Clone(k.recent[i+1:])
			return
		}
	}
}
