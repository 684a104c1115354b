package store

import (
	"context"
	"errors"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/require"
	"gorm.io/gorm"
)

// WriteThrough tries to write over the connections of the reader.
func (r *Reader) WriteThrough(ctx context.Context) error {
	return r.db.Read(ctx).Create(&SettingRow{ID: "x", Value: "y"}).Error
}

// CountStatements counts what a store asks its database from now on.
func CountStatements(ctx context.Context, s *Store) *atomic.Int64 {
	var n atomic.Int64
	count := func(*gorm.DB) { n.Add(1) }
	for _, tx := range []*gorm.DB{s.db.Write(ctx), s.db.Read(ctx)} {
		c := tx.Callback()
		_ = c.Query().Register("count", count)
		_ = c.Row().Register("count", count)
		_ = c.Raw().Register("count", count)
		_ = c.Create().Register("count", count)
		_ = c.Update().Register("count", count)
		_ = c.Delete().Register("count", count)
	}
	return &n
}

// CountArguments counts the arguments of the queries that a store's reader sends from now on.
func CountArguments(ctx context.Context, s *Store) *atomic.Int64 {
	var n atomic.Int64
	count := func(tx *gorm.DB) {
		if !tx.DryRun { // a subquery
			n.Add(int64(len(tx.Statement.Vars)))
		}
	}
	c := s.db.Read(ctx).Callback()
	_ = c.Query().Register("arguments", count)
	_ = c.Row().Register("arguments", count)
	return &n
}

// QueryPlans returns the steps of SQLite's plans for the queries that read sends through the store's reader.
func QueryPlans(t *testing.T, s *Store, read func()) (steps []string) {
	t.Helper()
	type query struct {
		text string
		args []any
	}
	var queries []query

	note := func(tx *gorm.DB) {
		if !tx.DryRun { // a subquery
			queries = append(queries, query{tx.Statement.SQL.String(), tx.Statement.Vars})
		}
	}

	c := s.db.Read(t.Context()).Callback()
	require.NoError(t, c.Query().Register("plan", note))
	require.NoError(t, c.Row().Register("plan", note))
	read()
	require.NoError(t, c.Query().Remove("plan"))
	require.NoError(t, c.Row().Remove("plan"))
	pool, err := s.db.Read(t.Context()).DB()
	require.NoError(t, err)

	for _, q := range queries {
		rows, err := pool.QueryContext(t.Context(), "EXPLAIN QUERY PLAN "+q.text, q.args...)
		require.NoError(t, err)
		for rows.Next() {
			var id, parent, unused int
			var detail string
			require.NoError(t, rows.Scan(&id, &parent, &unused, &detail))
			steps = append(steps, detail)
		}
		require.NoError(t, errors.Join(rows.Err(), rows.Close()))
	}

	return steps
}

// OnDailyAuditTransaction calls began in place of each transaction that would write daily audit entries.
func (s *Store) OnDailyAuditTransaction(began func()) {
	s.dailyAudits = newDailyAuditWriter(func(context.Context, []*pendingDailyAudit) error {
		began()
		return errors.ErrUnsupported
	})
}
