package store

import (
	"context"
	"fmt"

	"gorm.io/gorm"

	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/store/db"
)

// This file stores checkpoints, the signed sizes and Merkle roots of a poll's ledger (its append-only log of
// ballots).

type checkpointRow struct {
	Poll string `gorm:"primaryKey"`
	Size int64  `gorm:"primaryKey;autoIncrement:false"`
	Root string
	Note string
	At   int64
}

func (checkpointRow) TableName() string { return "poll_checkpoints" }

// AddCheckpoint stores a signed checkpoint, unless one of that size exists. A different root for the same size is an
// error: the ledger was changed.
func (w *Writer) AddCheckpoint(ctx context.Context, number string, c ballot.Checkpoint) error {
	row := checkpointRow{Poll: number, Size: c.Size, Root: c.Root, Note: c.Note, At: db.Micros(db.Clean(c.At))}
	return w.db.Transaction(ctx, func(tx *gorm.DB) error {
		p, err := lockPoll(tx, number)
		if err != nil {
			return err
		}
		if c.Size < 0 || c.Size > p.Leaves {
			return fmt.Errorf("checkpoint of poll %s: size %d, but the ledger has %d leaves", number, c.Size, p.Leaves)
		}

		result := db.Once(tx, "poll", "size").Create(&row)
		if result.Error != nil {
			return fmt.Errorf("keep the checkpoint: %w", result.Error)
		}
		if result.RowsAffected == 1 {
			return nil
		}

		var old checkpointRow
		if err := tx.Where("poll = ? AND size = ?", number, c.Size).Take(&old).Error; err != nil {
			return fmt.Errorf("read the checkpoint: %w", err)
		}
		if old.Root != c.Root {
			return fmt.Errorf("checkpoint of poll %s: another root was signed for size %d", number, c.Size)
		}

		return nil
	})
}

func (r checkpointRow) checkpoint() (ballot.Checkpoint, error) {
	return ballot.Checkpoint{Size: r.Size, Root: r.Root, Note: r.Note, At: db.Moment(r.At)}, nil
}

// Checkpoints lists all checkpoints of a poll, oldest first.
func (r *Reader) Checkpoints(ctx context.Context, number string) ([]ballot.Checkpoint, error) {
	return db.List(r.db.Read(ctx).Where("poll = ?", number).Order("size"), "the checkpoints", checkpointRow.checkpoint)
}

// LastCheckpoints lists the newest checkpoints of a poll, newest first.
func (r *Reader) LastCheckpoints(ctx context.Context, number string, limit int) ([]ballot.Checkpoint, error) {
	q := r.db.Read(ctx).Where("poll = ?", number).Order("size DESC").Limit(limitOrDefault(limit))
	return db.List(q, "the last checkpoints", checkpointRow.checkpoint)
}
