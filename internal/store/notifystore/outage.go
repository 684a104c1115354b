package notifystore

import (
	"context"
	"database/sql"
	"time"

	"gongzhi/internal/notify"
	"gongzhi/internal/store/db"
)

const (
	// failedAttempts lists a channel's deliveries that are being retried or were given up, because of the channel.
	// failed_at is the first attempt of the former and the last attempt of the latter. A claim has already counted
	// the attempt that is under way.
	failedAttempts = `SELECT n, began, reason, began AS failed_at,
			CASE WHEN state = 'sending' THEN attempts - 1 ELSE attempts END AS failures FROM deliveries
		WHERE state IN ('queued', 'sending') AND channel = @channel AND attempts > 0 AND reason NOT IN ('', @standby)
			AND reason NOT LIKE @recipient
		UNION ALL SELECT n, began, reason, next_at, attempts FROM deliveries
		WHERE state = 'failed' AND channel = @channel AND reason LIKE @fault`

	// lastSuccess is when the channel last took a delivery. No index has that time, so it reads only the newest
	// deliveries that were sent, and none from long before the newest failure.
	lastSuccess = `SELECT coalesce(max(next_at), 0) FROM (SELECT next_at FROM deliveries
		WHERE channel = ? AND state = 'sent' AND n > ? AND next_at <= ? ORDER BY n DESC LIMIT 20) AS sent`
	successesBeforeFailure = 10_000

	// clockTolerance is how far the clocks of two machines may differ. A later attempt was made under a wrong date.
	clockTolerance = time.Hour
)

// ChannelOutage describes the attempts that have failed since a channel last took a delivery. The result is zero if
// there are none. now is engine time.
func (r *Reader) ChannelOutage(ctx context.Context, channel notify.Channel, now time.Time) (notify.Outage, error) {
	var outage notify.Outage
	tx := r.db.Read(ctx)
	latest := db.Micros(now.Add(clockTolerance))
	names := map[string]any{
		"channel":   string(channel),
		"standby":   notify.Standby,
		"fault":     notify.ChannelFaultPrefix + "%",
		"recipient": notify.RecipientFaultPrefix + "%",
		"latest":    latest,
	}

	var newest sql.NullInt64
	err := tx.Raw("SELECT max(n) FROM ("+failedAttempts+") AS failed", names).Row().Scan(&newest)
	if err != nil || !newest.Valid {
		return outage, db.Wrap(err, "look for failed attempts")
	}

	var succeeded int64
	err = tx.Raw(lastSuccess, string(channel), newest.Int64-successesBeforeFailure, latest).Row().Scan(&succeeded)
	if err != nil {
		return outage, db.Wrap(err, "look for the channel's last success")
	}

	names["succeeded"] = succeeded
	var failures []struct {
		Reason   string
		Began    int64
		Failures int
	}
	err = tx.Raw("SELECT reason, began, failures FROM ("+failedAttempts+`) AS failed
		WHERE failed_at > @succeeded AND failed_at <= @latest
		GROUP BY reason, began, failures ORDER BY max(failed_at), reason`, names).
		Scan(&failures).Error
	for _, failure := range failures {
		outage.Add(failure.Reason, db.Moment(failure.Began), failure.Failures)
	}
	return outage, db.Wrap(err, "read the failed attempts")
}
