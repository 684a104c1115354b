package sqlitepool

import (
	"context"
	"database/sql"
	"database/sql/driver"
	"errors"
	"os"
	"path/filepath"
	"sync/atomic"
	"testing"
	"testing/synctest"

	"github.com/stretchr/testify/require"
)

// logged opens a file with a log on one connection. Its table notes how each row was written.
func logged(t *testing.T, file string) *sql.DB {
	t.Helper()
	db, err := Open("file:" + file + "?_pragma=journal_mode(WAL)&_pragma=synchronous(FULL)")
	require.NoError(t, err)
	t.Cleanup(func() { require.NoError(t, db.Close()) })
	db.SetMaxOpenConns(1)
	_, err = db.Exec("CREATE TABLE seen (n INTEGER PRIMARY KEY, synchronous INTEGER)")
	require.NoError(t, err)
	return db
}

const note = "INSERT INTO seen SELECT ?, synchronous FROM pragma_synchronous"

func seen(t *testing.T, db *sql.DB) (levels string) {
	t.Helper()
	require.NoError(t, db.QueryRow("SELECT group_concat(synchronous ORDER BY n) FROM seen").Scan(&levels))
	return levels
}

// Only what was asked to goes without syncing, however it ends.
func TestUnsynced(t *testing.T) {
	t.Parallel()
	db := logged(t, filepath.Join(t.TempDir(), "sync.db"))
	alone := func(ctx context.Context, n int) error {
		_, err := db.ExecContext(ctx, note, n)
		return err
	}

	within := func(ctx context.Context, n int, end func(*sql.Tx) error) error {
		tx, err := db.BeginTx(ctx, nil)
		require.NoError(t, err)
		_, err = tx.Exec(note, n)
		return errors.Join(err, end(tx))
	}

	synced, unsynced := t.Context(), Unsynced(t.Context())
	require.NoError(t, errors.Join(alone(synced, 1), alone(unsynced, 2), alone(synced, 3)))
	require.Error(t, alone(unsynced, 3))
	require.NoError(t, errors.Join(
		within(synced, 4, (*sql.Tx).Commit), within(unsynced, 5, (*sql.Tx).Commit), alone(synced, 6),
		within(unsynced, 7, (*sql.Tx).Rollback), alone(synced, 7)))
	require.Equal(t, "2,1,2,2,1,2,2", seen(t, db), "2 is FULL, 1 NORMAL")
}

// stubborn cannot be made to sync again.
type stubborn struct{ connection }

func (s stubborn) ExecContext(ctx context.Context, query string, args []driver.NamedValue) (driver.Result, error) {
	if query == "PRAGMA synchronous=FULL" {
		return nil, errors.New("refused")
	}
	return s.connection.ExecContext(ctx, query, args)
}

func TestAConnectionThatDoesNotSyncIsDropped(t *testing.T) {
	t.Parallel()
	db := logged(t, filepath.Join(t.TempDir(), "drop.db"))
	c, err := db.Conn(t.Context())
	require.NoError(t, err)
	require.NoError(t, c.Raw(func(raw any) error {
		k := raw.(*cachingConn)
		k.connection = stubborn{k.connection}
		return nil
	}))
	require.NoError(t, c.Close())

	for n, ctx := range []context.Context{Unsynced(t.Context()), t.Context()} {
		_, err = db.ExecContext(ctx, note, n)
		require.NoError(t, err)
	}
	require.Equal(t, "1,2", seen(t, db))
}

// The log is the one beside the file itself, and one for the pool. A file without a log is refused:
// nothing would be synced.
func TestLogOf(t *testing.T) {
	t.Parallel()
	file, link := filepath.Join(t.TempDir(), "真.db"), filepath.Join(t.TempDir(), "link.db")
	require.NoError(t, errors.Join(os.WriteFile(file, nil, 0o600), os.Symlink(file, link)))
	db := logged(t, link)
	log, err := LogOf(db)
	require.NoError(t, err)
	again, err := LogOf(db)
	require.NoError(t, err)
	require.Same(t, log, again)
	require.NoError(t, log.Sync())
	db.SetMaxIdleConns(0)
	require.NoFileExists(t, file+"-wal")
	require.NoError(t, log.Sync(), "all of it is in the database")

	plain, err := Open(filepath.Join(t.TempDir(), "plain.db"))
	require.NoError(t, err)
	_, err = LogOf(plain)
	require.ErrorIs(t, errors.Join(err, plain.Close()), os.ErrNotExist)
}

// Nobody is let go by a turn of the disk that began before he came; all who came during one share the next; after a
// failure none is tried.
func TestSync(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		log, disk := newLog(), make(chan error)
		log.flush = func() error { return <-disk }
		var well, failed atomic.Int32

		come := func(n int) {
			for range n {
				go func() { map[bool]*atomic.Int32{true: &well, false: &failed}[log.Sync() == nil].Add(1) }()
			}
			synctest.Wait()
		}

		turn := func(err error) [2]int32 {
			disk <- err
			synctest.Wait()
			return [2]int32{well.Load(), failed.Load()}
		}

		come(1)
		come(5)
		require.Zero(t, well.Load())
		require.Equal(t, [2]int32{1, 0}, turn(nil))
		come(2)
		require.Equal(t, [2]int32{6, 0}, turn(nil))

		come(1)
		require.Equal(t, [2]int32{6, 3}, turn(errors.New("input/output error")))
		require.ErrorContains(t, log.Sync(), "input/output error")
	})
}

// The descriptor that is synced was opened before the commit, so the kernel tells it of every failure since.
func TestTheLogKeepsItsDescriptor(t *testing.T) {
	t.Parallel()
	file := filepath.Join(t.TempDir(), "kept.db")
	db := logged(t, file)
	log, err := LogOf(db)
	require.NoError(t, err)
	first := log.file.open
	commit := func(n int) {
		_, err := db.ExecContext(Unsynced(t.Context()), note, n)
		require.NoError(t, err)
		held, err := log.file.open.Stat()
		require.NoError(t, err)
		present, err := os.Stat(file + "-wal")
		require.NoError(t, err)
		require.True(t, os.SameFile(held, present))
		require.NoError(t, log.Sync())
	}
	commit(1)
	commit(2)
	require.Same(t, first, log.file.open)

	db.SetMaxIdleConns(0) // SQLite removes the log with its last connection
	db.SetMaxIdleConns(1)
	commit(3)
	require.NotSame(t, first, log.file.open)

	require.NoError(t, log.file.open.Close()) // makes this descriptor fail, and no other
	require.ErrorContains(t, log.Sync(), file+"-wal")
	log.file.open = nil
}
