package store

import (
	"context"
	"time"

	"gorm.io/gorm"

	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/internal/store/rolls"
)

// WithdrawEntry is SetAside for an entry that was made under a wrong number. It refuses a paper ballot without an
// entry.
func (w *Writer) WithdrawEntry(
	ctx context.Context, number, voter, reason string, by procedure.Actor, clock func(time.Time) time.Time,
) (ballot.PaperBallot, error) {
	return w.setAside(ctx, number, voter, ballot.Aside{Reason: reason, Mistyped: true}, by, clock)
}

// countMistyped counts the paper ballots that are set aside only because their number was mistyped.
func countMistyped(tx *gorm.DB, safe *rolls.Safe, number string) (int64, error) {
	docs, err := decryptPapers(tx, tx.Model(&paperRow{}).Where("poll = ? AND aside", number), safe, number)
	return int64(slicex.Count(docs, paperDoc.IsOnlyMistyped)), err
}
