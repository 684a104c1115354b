package ballot

import (
	"context"
	"errors"
	"fmt"
	"slices"
)

// This file checks that no ballot was changed or lost. It compares the ledger, a poll's Merkle tree of ballots, with
// the checkpoints, which are the tree's sizes and roots as they were signed earlier.

// Check compares a poll's ledger with its last stored checkpoint and the checkpoints in Copies, skipping any that gaps
// records. It writes nothing. newest is the first checkpoint that the ledger contradicts, or else the largest. faults
// lists the problems in Chinese.
func (k *Checkpointer) Check(ctx context.Context, p Poll, gaps []Gap) (newest Checkpoint, faults []string, _ error) {
	size, err := k.cachedLedger(p).Extend(ctx)
	switch {
	case ctx.Err() != nil:
		return newest, nil, ctx.Err()
	case err != nil:
		return newest, []string{"表决记录读不全：" + err.Error()}, nil
	case size != p.Leaves:
		faults = append(faults, fmt.Sprintf("应有 %d 条表决记录，现有 %d 条", p.Leaves, size))
	}

	last, err := k.Store.LastCheckpoints(ctx, p.Number, 1)
	notes, copiesErr := k.readCopies(ctx, p.Number)
	if err := errors.Join(err, copiesErr); err != nil {
		return newest, nil, err
	}

	for _, c := range last {
		notes = append(notes, c.Note)
	}
	slices.Sort(notes)

	for _, signed := range slices.Compact(notes) {
		if slices.ContainsFunc(gaps, func(g Gap) bool { return g.Note == signed }) {
			continue
		}
		c, err := k.openOwnCheckpoint(ctx, p.Number, signed)
		if err != nil {
			faults = append(faults, "有一个检查点已经损坏，或者不是用这个表决密钥签的")
			continue
		}
		if same, err := k.extendsCheckpoint(ctx, p, c); err != nil || !same {
			faults = append(faults, Gap{Size: c.Size, Leaves: size}.Text())
			newest = c // a server that finds this checkpoint will hold the poll
			break
		}
		if newest.Note == "" || c.Size > newest.Size {
			newest = c
		}
	}

	return newest, faults, nil
}
