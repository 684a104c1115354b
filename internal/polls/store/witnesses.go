package store

import (
	"context"
	"fmt"
	"time"

	"gorm.io/gorm"

	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/store/db"
)

// A witness is here an outsider who keeps a poll's checkpoints, the signed hashes of all ballots so far. This file
// stores what has been delivered to each witness, and when a failed delivery is tried again.

type witnessRow struct {
	Poll     string `gorm:"primaryKey"`
	Witness  string `gorm:"primaryKey"`
	Size     int64
	Sent     int64
	Failures int
	Reason   string
	Next     int64
}

func (witnessRow) TableName() string { return "poll_witnesses" }

func (r witnessRow) toSent() (ballot.Sent, error) {
	s := ballot.Sent{Witness: r.Witness, Size: r.Size, Failures: r.Failures, Reason: r.Reason, Next: db.Moment(r.Next)}
	if r.Sent != 0 {
		s.At = new(db.Moment(r.Sent))
	}
	return s, nil
}

// WitnessedPolls returns the numbers of the polls whose checkpoints go to witnesses: open, closed or counted
// ones with a leaf.
func (r *Reader) WitnessedPolls(ctx context.Context) ([]string, error) {
	return r.listNumbers(ctx, "witnessed polls", "state IN ? AND leaves > 0", []string{
		string(ballot.Open),
		string(ballot.Closed),
		string(ballot.Counted),
	})
}

// Sendings returns the delivery state of a poll's checkpoints for each witness.
func (r *Reader) Sendings(ctx context.Context, number string) ([]ballot.Sent, error) {
	return db.List(r.db.Read(ctx).Where("poll = ?", number).Order("witness"), "what witnesses have", witnessRow.toSent)
}

// FailedSendings returns the failing deliveries of checkpoints to witnesses, by poll number. Final and void
// polls are left out.
func (r *Reader) FailedSendings(ctx context.Context) (map[string][]ballot.Sent, error) {
	var rows []witnessRow
	err := r.db.Read(ctx).
		Where("failures > 0 AND poll IN (SELECT number FROM polls WHERE state IN ?)",
			[]string{string(ballot.Open), string(ballot.Closed), string(ballot.Counted)}).
		Order("poll, witness").
		Find(&rows).Error
	if err != nil {
		return nil, fmt.Errorf("read what witnesses lack: %w", err)
	}

	failed := map[string][]ballot.Sent{}
	for _, row := range rows {
		s, _ := row.toSent()
		failed[row.Poll] = append(failed[row.Poll], s)
	}

	return failed, nil
}

// ClaimSending leases the delivery of a checkpoint to before.Witness, by moving its next attempt to until. before is
// the state that the caller has read; the result is false if another process has moved the attempt since.
func (w *Writer) ClaimSending(ctx context.Context, number string, before ballot.Sent, until time.Time) (bool, error) {
	claimed := false
	err := w.db.Transaction(ctx, func(tx *gorm.DB) error {
		row := witnessRow{Poll: number, Witness: before.Witness, Next: db.Micros(until)}
		result := db.Once(tx, "poll", "witness").Create(&row)
		if result.Error == nil && result.RowsAffected == 0 {
			result = tx.Model(&witnessRow{}).
				Where("poll = ? AND witness = ? AND next = ?", number, before.Witness, db.Micros(before.Next)).
				Update("next", row.Next)
		}
		claimed = result.RowsAffected == 1
		return db.ErrorOf(result, "claim what is due to a witness")
	})
	return claimed, err
}

// SaveSending stores the outcome of a delivery attempt.
func (w *Writer) SaveSending(ctx context.Context, number string, s ballot.Sent) error {
	row := witnessRow{
		Poll:     number,
		Witness:  s.Witness,
		Size:     s.Size,
		Sent:     db.MicrosOr(s.At, 0),
		Failures: s.Failures,
		Reason:   s.Reason,
		Next:     db.Micros(s.Next),
	}
	return w.db.Transaction(ctx, func(tx *gorm.DB) error {
		return db.ErrorOf(tx.Save(&row), "keep what a witness has")
	})
}
