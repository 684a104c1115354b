package store

import (
	"context"
	"database/sql"
	"fmt"
	"time"

	"gorm.io/gorm"

	"gongzhi/internal/store/db"
)

// FormatCaseNumber returns the nth case number of a district's series.
func FormatCaseNumber(district, prefix string, year int, n int64) string {
	return fmt.Sprintf("%s-%s-%d-%03d", district, prefix, year, n)
}

// NextCounterValue increments a counter without gaps: its row stays locked until the transaction ends, and is
// rolled back with it. A new counter begins after the numbers that restores have skipped, because the lost data
// may have used them.
func NextCounterValue(tx *gorm.DB, district, prefix string, year int) (int64, error) {
	return AdvanceCounter(tx, district, prefix, year, 1)
}

// AdvanceCounter creates a counter if it is new, locks it, adds step to it and returns its value.
func AdvanceCounter(tx *gorm.DB, district, prefix string, year int, step int64) (int64, error) {
	var n int64
	result := tx.Raw(`INSERT INTO counters (district, prefix, year, n)
		VALUES (?, ?, ?, CAST(? AS BIGINT) + (SELECT COALESCE(sum(skipped), 0) FROM restores WHERE last_year >= ?))
		ON CONFLICT (district, prefix, year) DO UPDATE SET n = counters.n + ? RETURNING n`,
		district, prefix, year, step, year, step).Scan(&n)
	return n, db.ErrorOf(result, "count")
}

// SetCounter makes n the last allocated serial of a district, prefix and year, to continue an old numbering. It
// refuses a lower n.
func (s *Store) SetCounter(ctx context.Context, district, prefix string, year int, n int64) error {
	return s.db.Transaction(ctx, func(tx *gorm.DB) error {
		result := tx.Exec(`INSERT INTO counters (district, prefix, year, n) VALUES (?, ?, ?, ?)
			ON CONFLICT (district, prefix, year) DO UPDATE SET n = excluded.n WHERE counters.n <= excluded.n`,
			district, prefix, year, n)
		return db.RequireChange(result, "set the counter",
			db.Conflict(CodeCounter, "编号不得回退：%s-%s-%d 已编至 %d 之后", district, prefix, year, n))
	})
}

// LastStart returns when the newest case began, or the Unix epoch if there is no case.
func (r *Reader) LastStart(ctx context.Context) (time.Time, error) {
	var last sql.NullInt64
	err := r.db.Read(ctx).Raw("SELECT max(started_at) FROM cases").Row().Scan(&last)
	return time.UnixMicro(last.Int64), err
}
