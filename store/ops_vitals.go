package store

import (
	"context"
	"database/sql"
	"fmt"
	"time"

	"gongzhi/internal/ops"
	"gongzhi/store/db"
)

// What is asked for by those who watch the programs, every few seconds: short queries on indexes of what is not over.

// CommandBacklog counts the commands that are stored and not settled. oldest is when the first of them was stored, in engine time;
// zero when there is none.
func (r *Reader) CommandBacklog(ctx context.Context) (n int64, oldest time.Time, err error) {
	var first sql.NullInt64
	err = r.db.Read(ctx).Raw("SELECT count(*), min(stored) FROM commands WHERE state = 'pending'").Row().Scan(&n, &first)
	if err != nil {
		return 0, time.Time{}, fmt.Errorf("count pending commands: %w", err)
	}
	if first.Valid {
		oldest = db.Moment(first.Int64)
	}
	return n, oldest, nil
}

// OutboxBacklog counts the messages that are not handed out to persons yet. oldest is the case time of the first of them; nil when
// there is none.
func (r *Reader) OutboxBacklog(ctx context.Context) (n int, oldest *time.Time, err error) {
	var first sql.NullInt64
	err = r.db.Read(ctx).Raw("SELECT count(*), min(at) FROM outbox WHERE fanned = 9223372036854775807").Row().Scan(&n, &first)
	if err != nil {
		return 0, nil, fmt.Errorf("count what is not handed out: %w", err)
	}
	if first.Valid {
		at := db.Moment(first.Int64)
		oldest = &at
	}
	return n, oldest, nil
}

// StandingCauses returns the causes of a kind's incidents that are live, or were closed while the cause persisted.
func (r *Reader) StandingCauses(ctx context.Context, kind ops.Kind) ([]string, error) {
	var causes []string
	err := r.db.Read(ctx).Model(&incidentRow{}).Where("kind = ? AND (live OR quiet)", string(kind)).Order("cause").Pluck("cause", &causes).Error
	if err != nil {
		return nil, fmt.Errorf("read the causes of incidents: %w", err)
	}
	return causes, nil
}

// LiveIncidents counts the live incidents by kind.
func (r *Reader) LiveIncidents(ctx context.Context) (map[ops.Kind]int64, error) {
	counts := map[ops.Kind]int64{}
	err := db.Each(r.db.Read(ctx), func(rows *sql.Rows) error {
		var kind string
		var n int64
		err := rows.Scan(&kind, &n)
		counts[ops.Kind(kind)] = n
		return err
	}, "SELECT kind, count(*) FROM incidents WHERE live GROUP BY kind", nil)
	if err != nil {
		return nil, fmt.Errorf("count incidents: %w", err)
	}
	return counts, nil
}
