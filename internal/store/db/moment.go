package db

import (
	"fmt"
	"math"
	"time"

	"gorm.io/gorm"
)

// Never stands for a moment that does not exist: it sorts after every other.
const Never int64 = math.MaxInt64

// Micros returns a time as it is stored: in microseconds since 1970.
func Micros(t time.Time) int64 { return t.UnixMicro() }

// MicrosOr is Micros, but returns none for nil.
func MicrosOr(t *time.Time, none int64) int64 {
	if t == nil {
		return none
	}
	return t.UnixMicro()
}

// Moment converts stored microseconds to a time in UTC.
func Moment(us int64) time.Time { return time.UnixMicro(us).UTC() }

// MomentPtr is Moment, or nil for Never.
func MomentPtr(us int64) *time.Time {
	if us == Never {
		return nil
	}
	return new(Moment(us))
}

// Clean truncates a time to the precision of the database, in UTC.
func Clean(t time.Time) time.Time { return t.UTC().Truncate(time.Microsecond) }

// CleanPtr is Clean, but returns nil for nil.
func CleanPtr(t *time.Time) *time.Time {
	if t == nil {
		return nil
	}
	return new(Clean(*t))
}

// Clock reads the database's time and converts it to case time with clock. Called after taking a lock, it includes the
// wait for the lock.
func (r *Reader) Clock(tx *gorm.DB, clock func(time.Time) time.Time) (time.Time, error) {
	now := "SELECT CAST(strftime('%s', 'now') || substr(strftime('%f', 'now'), 4) AS INTEGER) * 1000"
	if r.Postgres() {
		now = "SELECT CAST(extract(epoch FROM clock_timestamp()) * 1000000 AS BIGINT)"
	}
	var us int64
	if err := tx.Raw(now).Scan(&us).Error; err != nil {
		return time.Time{}, fmt.Errorf("read the database's clock: %w", err)
	}
	return Clean(clock(Moment(us))), nil
}
