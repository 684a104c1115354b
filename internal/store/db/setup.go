package db

import (
	"context"
	"fmt"
)

// Setup is how a database is configured.
type Setup struct {
	Schema     int64
	Durability string // the settings that decide what survives a power cut
	ReadOnly   bool   // a standby, or a server set so
}

// Setup reads the schema version and the durability settings, on a connection that writes.
func (d *DB) Setup(ctx context.Context) (s Setup, _ error) {
	pool, err := d.writers.DB()
	if err != nil {
		return s, err
	}
	if s.Schema, err = schemaVersion(ctx, database{kind: d.kind}, pool); err != nil {
		return s, err
	}

	query := "SELECT 'journal_mode=' || journal_mode, false FROM pragma_journal_mode()"
	if d.Postgres() {
		query = `SELECT string_agg(name || '=' || setting, ' ' ORDER BY name), current_setting('transaction_read_only')::bool FROM pg_settings
			WHERE name IN ('fsync', 'full_page_writes', 'synchronous_commit', 'synchronous_standby_names') AND setting <> ''`
	}

	if err := pool.QueryRowContext(ctx, query).Scan(&s.Durability, &s.ReadOnly); err != nil {
		return s, fmt.Errorf("read the database's settings: %w", err)
	}
	return s, nil
}
