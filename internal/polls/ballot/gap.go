package ballot

import (
	"context"
	"encoding/hex"
	"errors"
	"fmt"
	"slices"
	"time"

	"gongzhi/internal/procedure"
)

// Gap describes signed entries that are missing from a vote's ledger because an older backup was restored. No ballot
// is accepted until somebody decides: it would take the index of a lost one whose voter has the receipt.
type Gap struct {
	Size    int64      `json:"size" doc:"entries of the ledger that were signed"`
	Signed  time.Time  `json:"signed" doc:"the time at which those entries were signed"`
	Leaves  int64      `json:"leaves" doc:"entries that were there when the gap was found; with as many as size or more, what they say differs"`
	Note    string     `json:"note" doc:"the signed checkpoint that shows it"`
	Found   time.Time  `json:"found" doc:"the time at which the loss was detected"`
	Decided *time.Time `json:"decided,omitempty" doc:"the time of the decision to continue without the entries; absent until it is taken"`
	By      string     `json:"by,omitempty" doc:"the person who decided to continue"`
	Reason  string     `json:"reason,omitempty" doc:"the reason that was given for continuing"`
}

// Text describes the missing entries, in Chinese.
func (g Gap) Text() string {
	switch missing := g.Size - g.Leaves; {
	case missing == 1:
		return fmt.Sprintf("缺少表决记录第 %d 条", g.Size)
	case missing > 1:
		return fmt.Sprintf("缺少表决记录第 %d 至 %d 条，共 %d 条", g.Leaves+1, g.Size, missing)
	}
	return fmt.Sprintf("表决记录前 %d 条的内容与签名时不一致", g.Size)
}

// Copies stores the newest checkpoint of each vote outside the database, in one or more places, so that restoring an
// older database does not roll them back.
type Copies interface {
	// Numbers returns the votes that have a checkpoint.
	Numbers() ([]string, error)
	// Read returns the notes of a vote, one for each place that has one.
	Read(number string) ([]string, error)
	Write(number, note string) error
}

// HeldError returns the error that refuses additions to a ledger with a gap.
func HeldError() error {
	return refuse(procedure.Conflict, CodeHeld,
		"本次表决的数据已从较早的备份恢复，经工作人员核对后方可继续收票，请稍后重试")
}

// DetectRollbacks compares every externally stored checkpoint with the database, and suspends each poll whose signed
// entries are missing. Call it before the first ballot is accepted. report is called for each poll that differs or
// cannot be compared.
func (k *Checkpointer) DetectRollbacks(ctx context.Context, report func(number string, err error)) error {
	if k.Copies == nil {
		return nil
	}

	numbers, err := k.Copies.Numbers()
	if err != nil {
		return fmt.Errorf("checkpoints outside of the database: %w", err)
	}

	for _, number := range numbers {
		_, _, err := k.loadVerifiedPoll(ctx, number)
		if refusal, ok := errors.AsType[*procedure.Error](err); ok && refusal.Code == CodePoll {
			err = errors.New("was signed, and is not in the database: it is older than the vote")
		}
		if err != nil {
			report(number, err)
		}
	}

	return nil
}

// loadVerifiedPoll returns a poll and the checkpoints in Copies that its ledger matches. If signed entries are
// missing, it stores the gap and suspends the poll. It refuses a suspended poll, and does not compare a counted,
// final or void one.
func (k *Checkpointer) loadVerifiedPoll(ctx context.Context, number string) (Poll, []Checkpoint, error) {
	var notes []string
	if k.Copies != nil {
		var err error
		if notes, err = k.readCopies(ctx, number); err != nil { // read first: the poll must then have every signed leaf
			return Poll{}, nil, fmt.Errorf("checkpoint of %s outside of the database: %w", number, err)
		}
	}

	poll, err := k.Store.Poll(ctx, number)
	switch {
	case err != nil:
		return poll, nil, err
	case poll.Held:
		return poll, nil, HeldError()
	case poll.State == Counted || poll.State == Final || poll.State == Void:
		return poll, nil, nil
	}

	var kept []Checkpoint
	for _, signed := range notes {
		c, err := k.openOwnCheckpoint(ctx, number, signed)
		if err != nil {
			return poll, nil, err
		}

		same, err := k.extendsCheckpoint(ctx, poll, c)
		if err != nil {
			return poll, nil, err
		}
		if same {
			kept = append(kept, c)
			continue
		}

		gap := Gap{Size: c.Size, Signed: c.At, Leaves: poll.Leaves, Note: signed, Found: k.Now()}
		held, err := k.Store.HoldPoll(ctx, number, gap)
		if err != nil {
			return poll, nil, fmt.Errorf("hold %s: %w", number, err)
		}
		if held {
			return poll, nil, refuse(procedure.Conflict, CodeHeld, "当前数据来自较早的备份：%s。工作人员完成核对前暂停收票",
				gap.Text())
		}
	}

	return poll, kept, nil
}

// readCopies returns the checkpoints of a poll that are kept outside the database. It leaves out those with another
// signer: they are of a vote that had the same number and was lost in a restore.
func (k *Checkpointer) readCopies(ctx context.Context, number string) ([]string, error) {
	notes, err := k.Copies.Read(number)
	if err != nil || len(notes) == 0 {
		return nil, err
	}
	key, err := VerifierOf(ctx, k.Secret, number)
	if err != nil {
		return nil, err
	}
	return slices.DeleteFunc(notes, func(signed string) bool { return hasOtherSigner(signed, key) }), nil
}

// openOwnCheckpoint parses a checkpoint's note, and fails unless it is signed with the poll's key.
func (k *Checkpointer) openOwnCheckpoint(ctx context.Context, number, signed string) (Checkpoint, error) {
	key, err := VerifierOf(ctx, k.Secret, number)
	if err != nil {
		return Checkpoint{}, err
	}
	_, tree, at, err := openCheckpoint(signed, key)
	if err != nil {
		return Checkpoint{}, fmt.Errorf("checkpoint of %s outside of the database: %w", number, err)
	}
	return Checkpoint{Size: tree.N, Root: hex.EncodeToString(tree.Hash[:]), Note: signed, At: at}, nil
}

// extendsCheckpoint reports whether the ledger begins with the leaves that a checkpoint covers.
func (k *Checkpointer) extendsCheckpoint(ctx context.Context, p Poll, c Checkpoint) (bool, error) {
	if c.Size > p.Leaves {
		return false, nil
	}
	l := k.cachedLedger(p)
	if last := l.cachedCheckpoint(); last != nil && last.Note == c.Note {
		return true, nil
	}
	if _, err := l.Extend(ctx); err != nil {
		return false, err
	}
	root, err := l.Root(c.Size)
	return err == nil && hex.EncodeToString(root[:]) == c.Root, err
}

// saveCopy writes c to k.Copies. It does nothing if k.Copies is nil, or if a checkpoint in kept (read from k.Copies)
// covers more leaves.
func (k *Checkpointer) saveCopy(number string, c Checkpoint, kept []Checkpoint) error {
	if k.Copies == nil || slices.ContainsFunc(kept, func(other Checkpoint) bool { return other.Size > c.Size }) {
		return nil
	}
	if err := k.Copies.Write(number, c.Note); err != nil {
		return fmt.Errorf("keep the checkpoint of %s outside of the database: %w", number, err)
	}
	return nil
}
