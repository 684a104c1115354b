package db

import (
	"context"
	"database/sql"
	"testing"
	"testing/fstest"
	"time"

	"github.com/pressly/goose/v3/lock"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/store/pooler"
	"gongzhi/test/pgtest"
)

// TestNothingStaysOnASession: behind a pooler, the next user of the session is another program.
func TestNothingStaysOnASession(t *testing.T) {
	t.Parallel()
	ctx, url := t.Context(), pgtest.Schema(t)
	files := fstest.MapFS{"1_a.sql": {Data: []byte("-- +goose Up\nCREATE TABLE a (n int);")}}
	pooling, err := pooler.Probe(ctx, url)
	require.NoError(t, err)
	require.Zero(t, pooling)

	pool, err := sql.Open("pgx", url)
	require.NoError(t, err)
	defer pool.Close()
	held := &migrationLock{db: pool}
	require.NoError(t, held.SessionLock(ctx, nil))
	var free bool
	require.NoError(t, pool.QueryRow("SELECT pg_try_advisory_lock($1)", lock.DefaultLockID).Scan(&free))
	require.False(t, free, "the lock of earlier releases")
	brief, cancel := context.WithTimeout(ctx, 2*lockAgain+50*time.Millisecond)
	defer cancel()
	require.Error(t, Migrate(brief, url, files))
	require.NoError(t, held.SessionUnlock(ctx, nil))
	require.NoError(t, Migrate(ctx, url, files))

	d, err := Open(ctx, Options{URL: url, Migrations: files, AllowUnsafe: true})
	require.NoError(t, err)
	defer d.Close()
	const settings = "SELECT current_setting('enable_seqscan') || ' ' || current_setting('plan_cache_mode')"
	var inside, after string
	require.NoError(t, d.SerialScript(ctx, func(script *Script) error {
		return script.TX.Raw(settings).Scan(&inside).Error
	}))
	require.NoError(t, d.serial.Raw(settings).Scan(&after).Error)
	require.Equal(t, []string{"off force_generic_plan", "on auto"}, []string{inside, after})
}
