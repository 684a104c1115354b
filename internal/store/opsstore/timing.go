package opsstore

import (
	"context"
	"time"

	"gorm.io/gorm"

	"gongzhi/internal/store/db"
	"gongzhi/internal/store/jsonlike"
)

// This file finds deadlines that have had no effect, and what was stored while the machine's date was too late.

// CasesPastDeadline returns up to limit open cases with a task that is past its deadline at by and has no red card, or
// with a wait that should have ended. Those with the latest deadlines come first, and suspended cases are left out.
// It implements ops.PassedDeadlines.
func (r *Reader) CasesPastDeadline(ctx context.Context, by time.Time, limit int) ([]string, error) {
	return db.Gather(r.db.Read(ctx), "the cases past a deadline", db.ScanText, `SELECT case_number FROM (
			SELECT case_number, due FROM tasks
			WHERE open = TRUE AND card IN ('', 'yellow') AND due <= ? AND state = 'open' AND NOT paused
			UNION ALL SELECT case_number, until FROM waits WHERE open = TRUE AND until <= ?
		) AS passed
		WHERE EXISTS (SELECT 1 FROM cases
			WHERE number = passed.case_number AND cases.open = TRUE AND cases.body NOT LIKE `+jsonlike.CaseSuspended+`)
		GROUP BY case_number ORDER BY max(due) DESC, case_number LIMIT ?`, db.Micros(by), db.Micros(by), limit)
}

// CasesWithEventsAfter returns the cases that have an event dated after t, by number. It reads all events.
func (r *Reader) CasesWithEventsAfter(ctx context.Context, t time.Time) ([]string, error) {
	return db.Gather(r.db.Read(ctx), "the cases with later events", db.ScanText,
		"SELECT DISTINCT case_number FROM events WHERE at > ? ORDER BY case_number", db.Micros(t))
}

// ReleaseFutureWork makes the pending commands and unsent messages due that are dated in the future, and would
// otherwise wait for that date. now is case time.
func (s *Store) ReleaseFutureWork(ctx context.Context, now time.Time) error {
	caseNow, engineNow := db.Micros(now), db.Micros(s.core.EngineTime())

	return s.db.Transaction(ctx, func(tx *gorm.DB) error {
		err := tx.Exec("UPDATE commands SET stored = ? WHERE state = 'pending' AND stored > ?",
			engineNow, engineNow).Error
		if err != nil {
			return db.Wrap(err, "release the commands")
		}

		// An older message that was tried under the wrong date shows that only in the time of its next attempt.
		err = tx.Exec(`UPDATE deliveries SET held = ?, next_at = ?
			WHERE state IN ('queued', 'sending') AND (at > ? OR next_at > ?)`,
			caseNow, engineNow, caseNow, engineNow+longestRetryWait.Microseconds()).Error
		return db.Wrap(err, "release the messages")
	})
}

// longestRetryWait exceeds the time for which a message waits between two attempts.
const longestRetryWait = 24 * time.Hour
