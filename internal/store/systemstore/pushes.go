package systemstore

import (
	"context"
	"fmt"
	"strconv"
	"time"

	"gorm.io/gorm"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store"
	"gongzhi/internal/store/db"
)

// This file is the queue of outgoing webhook calls ("pushes"). Each push goes to the receiver of one subscription, and
// keeps a log of its delivery attempts.

type pushRow struct {
	Subscription string `gorm:"primaryKey"`
	ID           string `gorm:"primaryKey"`
	Place        int64
	CaseNumber   string
	Type         string
	Body         string
	State        string
	Failures     int
	Queued       int64
	Due          int64
	Attempts     string
}

func (pushRow) TableName() string { return "pushes" }

func (r pushRow) push() (record.Push, error) {
	attempts, err := db.Decode[[]record.PushAttempt](r.Attempts)
	return record.Push{
		Subscription: r.Subscription,
		ID:           r.ID,
		Position:     r.Place,
		Case:         r.CaseNumber,
		Type:         procedure.EventType(r.Type),
		Body:         r.Body,
		State:        record.PushState(r.State),
		Failures:     r.Failures,
		Queued:       db.Moment(r.Queued),
		Due:          db.Moment(r.Due),
		Attempts:     attempts,
	}, err
}

const maxLoggedAttempts = 20

func insertPushes(tx *gorm.DB, subscription string, pushes []record.Push, now time.Time) error {
	if len(pushes) == 0 {
		return nil
	}

	rows := make([]pushRow, len(pushes))
	for i, p := range pushes {
		rows[i] = pushRow{
			Subscription: subscription,
			ID:           p.ID,
			Place:        p.Position,
			CaseNumber:   p.Case,
			Type:         string(p.Type),
			Body:         p.Body,
			State:        string(record.PushPending),
			Queued:       db.Micros(now),
			Due:          db.Micros(now),
			Attempts:     "[]",
		}
	}

	return db.ErrorOf(db.Once(tx, "subscription", "id").Create(&rows), "queue the pushes")
}

// QueuePushes advances a webhook subscription's feed position from sub.Position to the position to, and queues the
// given pushes. It does nothing if another server has advanced it first.
func (s *Store) QueuePushes(
	ctx context.Context, sub record.Subscription, to int64, pushes []record.Push, now time.Time,
) error {
	return s.db.Transaction(ctx, func(tx *gorm.DB) error {
		moved := tx.Model(&subscriptionRow{}).Where("id = ? AND place = ?", sub.ID, sub.Position).Update("place", to)
		if moved.Error != nil || moved.RowsAffected == 0 {
			return db.ErrorOf(moved, "advance the subscription")
		}
		return insertPushes(tx, sub.ID, pushes, now)
	})
}

// QueueTestPush queues a test push for a service account's subscription, and ends any delay that the
// receiver has asked for.
func (s *Store) QueueTestPush(ctx context.Context, account string, p record.Push, now time.Time) error {
	return s.withSubscription(ctx, account, p.Subscription, "发送测试事件",
		func(tx *gorm.DB, sub record.Subscription) ([]record.AuditChange, error) {
			if err := endReceiverDelay(tx, sub.ID); err != nil {
				return nil, err
			}
			p.Position = sub.Position
			return nil, insertPushes(tx, sub.ID, []record.Push{p}, now)
		})
}

// endReceiverDelay ends the delay that a subscription's receiver has asked for. It does not resume a
// paused subscription.
func endReceiverDelay(tx *gorm.DB, subscription string) error {
	result := tx.Model(&subscriptionRow{ID: subscription}).Update("not_before", 0)
	return db.ErrorOf(result, "end the pause of the subscription")
}

// ClaimPush leases the push of a subscription that has been due longest, until a moment. It returns nil if none is due,
// or if another server was first. A push whose sender dies is due again when its lease ends.
func (s *Store) ClaimPush(ctx context.Context, subscription string, now, until time.Time) (*record.Push, error) {
	var row pushRow
	due := s.db.Read(ctx).
		Where("state = ? AND subscription = ? AND due <= ?", string(record.PushPending), subscription, db.Micros(now)).
		Order("due, place").
		Limit(1).
		Find(&row)
	if due.Error != nil || row.ID == "" {
		return nil, db.ErrorOf(due, "look for a due push")
	}

	claimed := s.db.Write(ctx).Model(&pushRow{}).
		Where("subscription = ? AND id = ? AND state = ? AND due = ?", subscription, row.ID, row.State, row.Due).
		Update("due", db.Micros(until))
	if claimed.Error != nil || claimed.RowsAffected == 0 {
		return nil, db.ErrorOf(claimed, "claim the push")
	}

	row.Due = db.Micros(until)
	p, err := row.push()
	return &p, err
}

// SettlePush stores the outcome of a claimed push, unless it has been resent or claimed again since. Even then, it ends
// or delays the subscription if the receiver has asked for that. Only the last maxLoggedAttempts attempts are kept.
func (s *Store) SettlePush(ctx context.Context, p record.Push, o record.PushOutcome) error {
	log := append(p.Attempts[max(0, len(p.Attempts)-maxLoggedAttempts+1):], o.Attempt)
	attempts, err := db.Encode(log)
	if err != nil {
		return err
	}

	values := map[string]any{"state": string(o.State), "attempts": attempts, "due": db.Micros(o.Attempt.At)}
	if o.State == record.PushPending {
		values["due"] = db.Micros(o.Due)
	}
	if o.State == record.PushPending || o.State == record.PushFailed {
		values["failures"] = p.Failures + 1
	}

	ofSubscription := map[string]any{}
	if o.Gone {
		ofSubscription["state"] = string(record.SubscriptionGone)
	}
	if !o.NotBefore.IsZero() {
		ofSubscription["not_before"] = db.Micros(o.NotBefore)
	}

	return s.db.Transaction(ctx, func(tx *gorm.DB) error {
		if len(ofSubscription) > 0 {
			if err := tx.Model(&subscriptionRow{ID: p.Subscription}).Updates(ofSubscription).Error; err != nil {
				return fmt.Errorf("hold the subscription: %w", err)
			}
		}
		result := tx.Model(&pushRow{}).
			Where("subscription = ? AND id = ? AND due = ?", p.Subscription, p.ID, db.Micros(p.Due)).Updates(values)
		return db.ErrorOf(result, "settle the push")
	})
}

// ResendPushes makes the push id due now and resets its failures; an empty id selects all undelivered pushes with
// failures, except tests. It ends any delay that the receiver has asked for, and returns the number of pushes.
func (s *Store) ResendPushes(
	ctx context.Context, account, subscription, id string, now time.Time,
) (n int64, err error) {
	err = s.withSubscription(ctx, account, subscription, "重发事件",
		func(tx *gorm.DB, _ record.Subscription) ([]record.AuditChange, error) {
			if err := endReceiverDelay(tx, subscription); err != nil {
				return nil, err
			}

			q := tx.Model(&pushRow{}).Where("subscription = ?", subscription)
			if id != "" {
				q = q.Where("id = ?", id)
			} else {
				q = q.Where("state IN ? AND failures > 0 AND type <> 'ping'", []record.PushState{
					record.PushPending, record.PushFailed,
				})
			}

			done := q.Updates(map[string]any{"state": string(record.PushPending), "failures": 0, "due": db.Micros(now)})
			if done.Error != nil {
				return nil, fmt.Errorf("resend: %w", done.Error)
			}
			if n = done.RowsAffected; n == 0 && id != "" {
				return nil, db.NotFound("delivery.not_found", "未找到该推送记录")
			}

			return store.AppendChange(store.AppendChange(nil, "事件", "", id), "条数", "",
				strconv.FormatInt(n, 10)), nil
		})
	return n, err
}

// Pushes returns a page of a subscription's pushes, newest first, in one state or, if that is empty, in any.
// after is a push's id.
func (r *Reader) Pushes(
	ctx context.Context, subscription string, state record.PushState, after string, limit int,
) (page record.Page[record.Push], err error) {
	q := r.db.Read(ctx).Where("subscription = ?", subscription)
	if state != "" {
		q = q.Where("state = ?", string(state))
	}
	if after != "" {
		q = q.Where("(place, id) < (SELECT place, id FROM pushes WHERE subscription = ? AND id = ?)",
			subscription, after)
	}

	var rows []pushRow
	if err := q.Order("place DESC, id DESC").Limit(limit + 1).Find(&rows).Error; err != nil {
		return page, fmt.Errorf("read the pushes: %w", err)
	}
	if len(rows) > limit {
		rows, page.Next = rows[:limit], rows[limit-1].ID
	}

	page.Items, err = db.Convert(rows, pushRow.push)
	return page, err
}

// PushTroubles returns, by subscription, the numbers of waiting, failing and failed pushes and the last error of the
// oldest one with a failure. Test pushes are left out. Failing stays 0 until the subscription's waiting pushes have two
// failures in total.
func (r *Reader) PushTroubles(ctx context.Context) (map[string]record.PushTrouble, error) {
	var rows []struct {
		Subscription             string
		Waiting, Failing, Failed int64
		Attempts                 string // the attempts of the oldest that has failed
	}

	err := r.db.Read(ctx).Raw(`SELECT subscription, count(CASE WHEN state = 'pending' THEN 1 END) AS waiting,
		CASE WHEN sum(CASE WHEN state = 'pending' THEN failures END) > 1 THEN count(CASE WHEN state = 'pending' AND failures > 0 THEN 1 END) ELSE 0 END AS failing,
		count(CASE WHEN state = 'failed' THEN 1 END) AS failed,
		coalesce((SELECT attempts FROM pushes AS oldest WHERE oldest.subscription = pushes.subscription AND oldest.state IN ('pending', 'failed')
			AND oldest.failures > 0 AND oldest.type <> 'ping' ORDER BY oldest.place LIMIT 1), '[]') AS attempts
		FROM pushes WHERE state IN ('pending', 'failed') AND type <> 'ping' GROUP BY subscription`).Scan(&rows).Error
	if err != nil {
		return nil, fmt.Errorf("count the pushes: %w", err)
	}

	all := map[string]record.PushTrouble{}
	for _, row := range rows {
		attempts, err := db.Decode[[]record.PushAttempt](row.Attempts)
		if err != nil {
			return nil, err
		}
		trouble := record.PushTrouble{Waiting: row.Waiting, Failing: row.Failing, Failed: row.Failed}
		if n := len(attempts); n > 0 {
			trouble.Cause = attempts[n-1].Error
		}
		all[row.Subscription] = trouble
	}

	return all, nil
}

// ClearPushes removes from the log the pushes that ended before a moment.
func (s *Store) ClearPushes(ctx context.Context, before time.Time) error {
	result := s.db.Write(ctx).Where("state <> ? AND due < ?", string(record.PushPending), db.Micros(before)).
		Delete(&pushRow{})
	return db.ErrorOf(result, "clear old pushes")
}
