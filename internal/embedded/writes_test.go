package embedded

import (
	"errors"
	"os"
	"reflect"
	"testing"

	"github.com/jmoiron/sqlx"
	"github.com/stretchr/testify/require"
	enginesql "go.temporal.io/server/common/persistence/sql"
	"go.temporal.io/server/common/persistence/sql/sqlplugin"
	sqliteplugin "go.temporal.io/server/common/persistence/sql/sqlplugin/sqlite"

	"gongzhi/internal/platform/sqlitepool"
)

// The pool that the engine gets is set as the one that it had, once for all its parts.
func TestTheEngineWritesThroughOurPool(t *testing.T) {
	t.Parallel()
	d := newDataFile(t, t.TempDir())
	require.NoError(t, d.prepare(t.Context()))
	cfg := storeConfig(d.path(), t.Name())
	cfg.PluginName = sqliteplugin.PluginName
	db, err := enginesql.NewSQLDB(sqlplugin.DbKindMain, cfg, nil, newEngineLogger(quiet()), nil)
	require.NoError(t, err)
	pool := (*sqlx.DB)(reflect.ValueOf(db).Elem().FieldByName("db").UnsafePointer())
	t.Cleanup(func() { require.NoError(t, pool.Close()) })
	settings := func() map[string]string {
		set := map[string]string{}
		for _, name := range []string{
			"synchronous", "journal_mode", "journal_size_limit", "busy_timeout", "cache_size",
		} {
			var value string
			require.NoError(t, pool.Get(&value, "PRAGMA "+name))
			set[name] = value
		}
		return set
	}
	theirs := settings()
	require.Equal(t, "2", theirs["synchronous"])
	require.False(t, sqlitepool.CachesStatements(pool.DB))

	part := func(kind sqlplugin.DbKind) {
		db, err := enginesql.NewSQLDB(kind, storeConfig(d.path(), t.Name()), nil, newEngineLogger(quiet()), nil)
		require.NoError(t, err)
		require.NoError(t, db.Close())
	}
	part(sqlplugin.DbKindVisibility)
	ours := pool.DB
	require.True(t, sqlitepool.CachesStatements(ours))
	require.Equal(t, theirs, settings())
	require.Equal(t, 1, ours.Stats().MaxOpenConnections)
	part(sqlplugin.DbKindMain)
	require.Same(t, ours, pool.DB)
}

// A commit of the engine is not confirmed unless the disk has taken it.
func TestACommitWaitsForTheDisk(t *testing.T) {
	t.Parallel()
	d := newDataFile(t, t.TempDir())
	require.NoError(t, d.prepare(t.Context()))
	db, err := enginesql.NewSQLDB(sqlplugin.DbKindMain, storeConfig(d.path(), t.Name()), nil,
		newEngineLogger(quiet()), nil)
	require.NoError(t, err)
	defer func() { require.NoError(t, db.Close()) }()

	commit := func(shard int32) error {
		tx, err := db.BeginTx(t.Context())
		require.NoError(t, err)
		_, err = tx.InsertIntoShards(t.Context(), &sqlplugin.ShardsRow{ShardID: shard, Data: []byte{1}})
		require.NoError(t, err)
		return tx.Commit()
	}
	require.NoError(t, commit(7))
	log := d.path() + "-wal" // SQLite goes on writing to the one that it has open
	require.NoError(t, errors.Join(os.Remove(log), os.Mkdir(log, 0o700)))
	require.ErrorContains(t, commit(8), "the disk has not taken")

	_, err = db.BeginTx(t.Context())
	require.ErrorContains(t, err, "the disk has not taken")
}
