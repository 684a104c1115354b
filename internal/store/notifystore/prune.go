package notifystore

import (
	"context"
	"database/sql"
	"errors"
	"maps"
	"slices"
	"time"

	"gongzhi/internal/notify"
	"gongzhi/internal/store/db"
)

// This file deletes the rows of the outbox and the deliveries that nothing reads any more. It keeps every in-app
// delivery, which its recipient's inbox lists, and every delivery about a case, which is the case's proof of delivery.

const (
	// keepFinished is how long a finished row stays. The reader that looks back furthest is readReports, with a month.
	keepFinished = 90 * 24 * time.Hour
	// pruneEvery is the pause after a pruning that has left nothing. The search for rows reads most of both tables.
	pruneEvery = 24 * time.Hour
	// pruneLimit is the most keys that one call takes from a table, and pruneBatch the most that one statement deletes.
	pruneLimit = 5000
	pruneBatch = 250
)

// spentMessages matches the old messages whose source cannot be queued again: the digests of past days and weeks, and
// those that the events and late tasks of a closed case have caused. Any other row is what prevents a repeat, such as
// that of a duty or an incident. A message that reached nobody stays too, because NotifyBacklog counts it.
const spentMessages = `fanned < @before AND told > 0 AND (source LIKE 'daily.%' OR source LIKE 'weekly.%'
	OR (substr(source, 1, length(case_number) + 1) = case_number || '.' AND EXISTS (
		SELECT 1 FROM cases WHERE number = outbox.case_number AND NOT cases.open AND changed_at < @before)))`

// unlistedDeliveries matches the old, finished deliveries of an external channel that no case lists. Failed ones
// stay, because NotifyBacklog counts them.
const unlistedDeliveries = `case_number = '' AND channel = @channel AND state NOT IN ('queued', 'sending', 'failed')
	AND next_at < @before`

// PruneMessages deletes a limited number of the finished rows that nothing reads. Once none is left, calls do nothing
// for a day.
func (s *Store) PruneMessages(ctx context.Context) error {
	now := s.core.EngineTime()
	if last := s.pruned.Load(); last != nil && now.Sub(*last).Abs() < pruneEvery {
		return nil
	}

	before, err := s.readPruneCutoff(ctx, now)
	if err != nil {
		return err
	}

	hasMore, failure := s.deleteSome(ctx, "outbox", "source", spentMessages, map[string]any{"before": before})
	for _, channel := range notify.ExternalChannels() {
		channelHasMore, err := s.pruneDeliveries(ctx, channel, before)
		hasMore = hasMore || channelHasMore
		failure = errors.Join(failure, err)
	}

	if failure == nil && !hasMore {
		s.pruned.Store(&now)
	}
	return failure
}

// readPruneCutoff returns the time before which finished rows go. It counts from the earliest of the last seven daily
// digests if that is before now: each date that is far ahead for a moment leaves one digest, and must not delete the
// current ones.
func (s *Store) readPruneCutoff(ctx context.Context, now time.Time) (int64, error) {
	var reached sql.NullInt64
	err := s.db.Read(ctx).Raw(`SELECT min(at) FROM (SELECT max(at) AS at FROM outbox
		WHERE source >= 'daily.' AND source < 'daily/' GROUP BY source ORDER BY source DESC LIMIT 7) AS latest`).
		Row().Scan(&reached)
	if reached.Valid && reached.Int64 < db.Micros(now) {
		now = db.Moment(reached.Int64)
	}
	return db.Micros(now.Add(-keepFinished)), db.Wrap(err, "look for the latest digests")
}

// pruneDeliveries deletes the unlistedDeliveries that precede the last of them that was sent. ChannelOutage needs a
// channel's last success, and the failures after it.
func (s *Store) pruneDeliveries(ctx context.Context, channel notify.Channel, before int64) (hasMore bool, _ error) {
	names := map[string]any{"channel": string(channel), "before": before}
	var succeeded sql.NullInt64
	err := s.db.Read(ctx).Raw("SELECT max(next_at) FROM deliveries WHERE state = 'sent' AND "+unlistedDeliveries, names).
		Row().Scan(&succeeded)
	if err != nil || !succeeded.Valid {
		return false, db.Wrap(err, "look for the last old success of a channel")
	}

	names["before"] = succeeded.Int64
	return s.deleteSome(ctx, "deliveries", "id", unlistedDeliveries, names)
}

// deleteSome deletes the rows of a table that match a condition with named parameters, for up to pruneLimit values of
// the column key. It searches without a lock, and writes only if it finds something.
func (s *Store) deleteSome(
	ctx context.Context, table, key, condition string, names map[string]any,
) (hasMore bool, _ error) {
	names = maps.Clone(names)
	names["limit"] = pruneLimit
	keys, err := db.Gather(s.db.Read(ctx), "the finished rows of "+table, db.ScanText,
		"SELECT "+key+" FROM "+table+" WHERE "+condition+" LIMIT @limit", names)
	if err != nil {
		return false, err
	}

	for some := range slices.Chunk(keys, pruneBatch) {
		names["keys"] = some
		result := s.db.Write(ctx).Exec("DELETE FROM "+table+" WHERE "+key+" IN @keys AND "+condition, names)
		if err := db.ErrorOf(result, "prune "+table); err != nil {
			return false, err
		}
	}

	return len(keys) == pruneLimit, nil
}
