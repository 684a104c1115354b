package backupfile

import (
	"context"
	"encoding/json"
	"errors"
	"time"
)

// The settings of the database that say how backups go. Times are in RFC 3339.
const (
	GoodSetting       = "backup.good"   // when a backup last passed its check
	FailedSetting     = "backup.failed" // when the daily backup, or a cluster's backup command, last failed
	FirstStartSetting = "backup.since"  // since when a backup is expected
	PhraseSetting     = "backup.phrase" // when an administrator last confirmed a recovery phrase; "" asks for a new one
	DamageSetting     = "backup.damage" // the damaged attachments of the last good backup, as a list of Damage in JSON
)

// futureTolerance is how far a backup's time may lie ahead, since the clocks of machines differ.
const futureTolerance = 5 * time.Minute

// IsInFuture reports whether a backup's time has not come yet, so that one of two clocks was wrong.
func IsInFuture(t time.Time) bool {
	//gongzhi:wallclock backups are dated by the machine's clock
	return time.Until(t) > futureTolerance
}

// History holds the times of those settings. Each is zero if it never happened, or is dated in the future: such a time
// would hide every later failure, or outlast every later success.
type History struct {
	Good, Failed, FirstStart time.Time
	Damage                   []Damage

	isGoodInFuture bool // there is a good backup, but its age is unknown
}

// ReadHistory reads the history through setting, which returns a setting of the database.
func ReadHistory(ctx context.Context, setting func(context.Context, string) (string, bool, error)) (History, error) {
	var h History
	var errs []error
	read := func(name string) time.Time {
		text, _, err := setting(ctx, name)
		errs = append(errs, err)
		at, _ := time.Parse(time.RFC3339Nano, text) // zero if there is none
		if IsInFuture(at) {
			h.isGoodInFuture = h.isGoodInFuture || name == GoodSetting
			return time.Time{}
		}
		return at
	}

	h.Good = read(GoodSetting)
	h.Failed = read(FailedSetting)
	h.FirstStart = read(FirstStartSetting)

	damage, _, err := setting(ctx, DamageSetting)
	_ = json.Unmarshal([]byte(damage), &h.Damage) // there may be none, and the next good backup writes it anew
	return h, errors.Join(append(errs, err)...)
}

// IsOverdue reports whether there has been no good backup for maxAge, counted from the first start until there is one.
// A maxAge of 0 is no limit. Nothing is overdue while the last good backup is dated in the future.
func (h History) IsOverdue(now time.Time, maxAge time.Duration) bool {
	from := h.Good
	if from.IsZero() {
		from = h.FirstStart
	}
	return maxAge > 0 && !h.isGoodInFuture && now.Sub(from) > maxAge
}

// IsMisdated reports whether a good backup that is dated in the future keeps IsOverdue from applying maxAge.
func (h History) IsMisdated(maxAge time.Duration) bool { return maxAge > 0 && h.isGoodInFuture }

// HasFailedSince reports whether a backup has failed since the last good backup. A good backup clears FailedSetting,
// so this holds also if it is dated in the future.
func (h History) HasFailedSince() bool { return h.Failed.After(h.Good) }
