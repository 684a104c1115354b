package db

import (
	"context"
	"database/sql"
	"testing"
	"testing/fstest"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/test/pgtest"
)

func TestAMigrationYieldsToALongReadAndTriesAgain(t *testing.T) {
	t.Parallel()
	url := pgtest.Schema(t)
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()

	files := fstest.MapFS{"1_a.sql": {Data: []byte("-- +goose Up\nCREATE TABLE a (n int);")}}
	require.NoError(t, Migrate(ctx, url, files))
	files["2_b.sql"] = &fstest.MapFile{Data: []byte("-- +goose Up\nCREATE TABLE b (n int);\nALTER TABLE a ADD m int;")}

	pool, err := sql.Open("pgx", url)
	require.NoError(t, err)
	defer pool.Close()
	backup, err := pool.BeginTx(ctx, nil)
	require.NoError(t, err)
	_, err = backup.ExecContext(ctx, "SELECT n FROM a")
	require.NoError(t, err)

	pauses := 0
	err = migrate(ctx, url, files, func() <-chan time.Time {
		pauses++
		_, err := pool.ExecContext(ctx, "INSERT INTO a (n) VALUES (1)")
		require.NoError(t, err, "others use the table while the backup lasts")
		require.NoError(t, backup.Rollback())
		return time.After(0)
	})

	require.NoError(t, err)
	require.Equal(t, 1, pauses)
	_, err = pool.ExecContext(ctx, "SELECT m FROM a, b")
	require.NoError(t, err)
}

func TestAFaultyMigrationIsNotTriedAgain(t *testing.T) {
	t.Parallel()
	files := fstest.MapFS{"1_a.sql": {Data: []byte("-- +goose Up\nALTER TABLE missing ADD n int;")}}

	err := migrate(t.Context(), pgtest.Schema(t), files, func() <-chan time.Time {
		t.Fatal("the migration is tried again")
		return nil
	})

	require.ErrorContains(t, err, "missing")
}
