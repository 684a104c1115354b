package ops

import (
	"fmt"
	"time"
)

// Health thresholds. The incident list, the health page (系统健康) and deploy/prometheus/alerts.yml use the same
// values; a test compares them.
const (
	AskedWithin = 75 * time.Second // a live worker polls at least once a minute
	TakenWithin = 20 * time.Second // an older backlog means too few workers, or none
	LateAfter   = 2 * time.Minute  // sweeps, commands and messages, which run every minute, are late after this
	LostAfter   = 5 * time.Minute  // and are considered to have stopped after this
	SlowAnswer  = time.Second      // for the cheapest query
	FullServer  = 90               // percent of the connections that a database server allows
)

// PolledRecently reports whether a worker polled recently. seen is the last poll, nil if there was none.
func PolledRecently(seen *time.Time, now time.Time) bool {
	return seen != nil && now.Sub(*seen) <= AskedWithin
}

// HasStaleBacklog reports whether a queue has a backlog that is too old. oldest is the age of its oldest task.
func HasStaleBacklog(backlog int64, oldest time.Duration) bool {
	return backlog > 0 && oldest > TakenWithin
}

// FormatDuration formats a duration in its largest unit: 45 秒, 12 分钟, 5 小时, 3 天.
func FormatDuration(d time.Duration) string {
	switch {
	case d < time.Minute:
		return fmt.Sprintf("%d 秒", int(max(0, d).Seconds()))
	case d < time.Hour:
		return fmt.Sprintf("%d 分钟", int(d.Minutes()))
	case d < 48*time.Hour:
		return fmt.Sprintf("%d 小时", int(d.Hours()))
	}
	return fmt.Sprintf("%d 天", int(d.Hours()/24))
}
