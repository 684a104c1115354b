package workplacestore

import (
	"context"
	"time"

	"gorm.io/gorm"

	"gongzhi/internal/store/db"
	"gongzhi/internal/workplace"
)

type workplaceFaultRow struct {
	Part   string `gorm:"primaryKey"`
	Reason string
	Until  int64
}

func (workplaceFaultRow) TableName() string { return "workplace_faults" }

type workplaceSendRow struct {
	Delivery string
	N        int
	UserID   string
	At       int64
	Receipt  string
	Asked    int
	NextAt   int64
}

func (workplaceSendRow) TableName() string { return "workplace_sends" }

// microsOrNever returns t in Unix microseconds, or db.Never for the zero time. momentOrZero is its inverse.
func microsOrNever(t time.Time) int64 {
	if t.IsZero() {
		return db.Never
	}
	return db.Micros(t)
}

func momentOrZero(us int64) time.Time {
	if us == db.Never {
		return time.Time{}
	}
	return db.Moment(us)
}

func wrapWorkplaceError(what string, err error) error {
	return db.Wrap(err, what+" of the workplace app")
}

// CountWorkplaceCall adds one to the month's count of calls to the workplace app.
func (s *Store) CountWorkplaceCall(ctx context.Context, month string) error {
	return wrapWorkplaceError("count a call", s.db.Write(ctx).Exec(
		`INSERT INTO workplace_calls (month, calls) VALUES (?, 1)
		ON CONFLICT (month) DO UPDATE SET calls = workplace_calls.calls + 1`, month,
	).Error)
}

// NoteWorkplaceFault stores why a part of the workplace app is failing, and until when. An empty reason
// clears the entry.
func (s *Store) NoteWorkplaceFault(ctx context.Context, f workplace.Fault) error {
	if f.Reason == "" {
		return db.ErrorOf(s.db.Write(ctx).Where("part = ?", string(f.Part)).Delete(&workplaceFaultRow{}),
			"clear a fault of the workplace app")
	}
	return db.ErrorOf(
		db.Replace(s.db.Write(ctx), "part").Create(&workplaceFaultRow{
			Part:   string(f.Part),
			Reason: f.Reason,
			Until:  db.Micros(f.Until),
		}),
		"note a fault of the workplace app",
	)
}

// WorkplaceStatus returns the app's current failures, the month's count of calls, and how many to-dos
// are stuck and why.
func (r *Reader) WorkplaceStatus(ctx context.Context, month string, now time.Time) (s workplace.Status, err error) {
	var faults []workplaceFaultRow
	if err := r.db.Read(ctx).Where("until > ?", db.Micros(now)).Order("part").Find(&faults).Error; err != nil {
		return s, wrapWorkplaceError("read the faults", err)
	}

	for _, f := range faults {
		s.Faults = append(s.Faults, workplace.Fault{
			Part:   workplace.Part(f.Part),
			Reason: f.Reason,
			Until:  db.Moment(f.Until),
		})
	}

	err = r.db.Read(ctx).
		Raw(
			`SELECT COALESCE((SELECT calls FROM workplace_calls WHERE month = ?), 0), count(*), COALESCE(max(reason), '')
		FROM workplace_todos WHERE reason <> ''`,
			month,
		).
		Row().Scan(&s.Calls, &s.StuckTodos, &s.StuckReason)
	return s, wrapWorkplaceError("read the status", err)
}

// WorkplaceSends returns the times of the stored messages to a user, newest first. answered is how many attempts of the
// given delivery are stored, and so the number of its next attempt.
func (r *Reader) WorkplaceSends(
	ctx context.Context, user, delivery string,
) (times []time.Time, answered int, err error) {
	var rows []workplaceSendRow
	err = r.db.Read(ctx).Select("delivery", "n", "at").Where("user_id = ?", user).Order("at DESC").Find(&rows).Error
	for _, row := range rows {
		times = append(times, db.Moment(row.At))
		if row.Delivery == delivery {
			answered = max(answered, row.N+1)
		}
	}
	return times, answered, wrapWorkplaceError("read the messages", err)
}

// NoteWorkplaceSend stores a message that was sent to the workplace app, with the time to ask for its receipt.
// It is idempotent.
func (s *Store) NoteWorkplaceSend(ctx context.Context, m workplace.Sent) error {
	row := workplaceSendRow{
		Delivery: m.Delivery,
		N:        m.N,
		UserID:   m.User,
		At:       db.Micros(m.At),
		Receipt:  m.Receipt,
		Asked:    m.Asked,
		NextAt:   microsOrNever(m.Next),
	}
	return db.ErrorOf(db.Once(s.db.Write(ctx), "delivery", "n").Create(&row), "note a message of the workplace app")
}

// ClaimReceipts leases, until a moment, up to limit sent messages whose receipt is due to be checked. It skips a
// delivery that its sender has not settled yet, because settling would overwrite the outcome.
func (s *Store) ClaimReceipts(ctx context.Context, now, until time.Time, limit int) (list []workplace.Sent, err error) {
	var rows []workplaceSendRow
	err = s.db.Read(ctx).Where("next_at <= ?", db.Micros(now)).
		Where("NOT EXISTS (SELECT 1 FROM deliveries WHERE deliveries.id = workplace_sends.delivery AND deliveries.state = 'sending')").
		Order("next_at").Limit(limit).Find(&rows).Error
	if err != nil || len(rows) == 0 {
		return nil, wrapWorkplaceError("read the receipts", err)
	}

	err = s.db.Transaction(ctx, func(tx *gorm.DB) error {
		list = nil
		for _, r := range rows {
			leased := tx.Exec("UPDATE workplace_sends SET next_at = ? WHERE delivery = ? AND n = ? AND next_at = ?",
				db.Micros(until), r.Delivery, r.N, r.NextAt)
			if leased.Error != nil {
				return leased.Error
			}
			if leased.RowsAffected > 0 {
				list = append(list, workplace.Sent{
					Delivery: r.Delivery,
					N:        r.N,
					User:     r.UserID,
					At:       db.Moment(r.At),
					Receipt:  r.Receipt,
					Asked:    r.Asked,
				})
			}
		}
		return nil
	})

	return list, wrapWorkplaceError("claim the receipts", err)
}

// SettleReceipt stores how often a message's receipt was checked, and when to check next. If reason is not empty and
// the message's delivery is in the state "sent", it also stores reason on the delivery and, if failed is set, changes
// that state to "failed".
func (s *Store) SettleReceipt(ctx context.Context, m workplace.Sent, failed bool, reason string) error {
	return wrapWorkplaceError("settle a receipt", s.db.Transaction(ctx, func(tx *gorm.DB) error {
		err := tx.Exec("UPDATE workplace_sends SET asked = ?, next_at = ? WHERE delivery = ? AND n = ?",
			m.Asked, microsOrNever(m.Next), m.Delivery, m.N).Error
		if err != nil || reason == "" {
			return err
		}
		change := map[string]any{"reason": reason}
		if failed {
			change["state"], change["sent_at"] = "failed", db.Never
		}
		return tx.Table("deliveries").Where("id = ? AND state = 'sent'", m.Delivery).Updates(change).Error
	}))
}

// ForgetWorkplaceSends deletes the records of messages sent before a moment. It writes only if there is
// something to delete.
func (s *Store) ForgetWorkplaceSends(ctx context.Context, before time.Time) error {
	var old []int64
	err := s.db.Read(ctx).Model(&workplaceSendRow{}).Where("at < ?", db.Micros(before)).Limit(1).Pluck("at", &old).Error
	if err == nil && len(old) > 0 {
		err = s.db.Write(ctx).Where("at < ?", db.Micros(before)).Delete(&workplaceSendRow{}).Error
	}
	return wrapWorkplaceError("forget old messages", err)
}
