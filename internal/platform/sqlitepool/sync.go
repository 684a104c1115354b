package sqlitepool

import (
	"context"
	"database/sql"
	"database/sql/driver"
	"errors"
	"fmt"
	"math"
	"os"
	"sync/atomic"
	"time"

	"gongzhi/internal/platform/groupcommit"
)

type unsynced struct{}

// Unsynced returns a context in which a transaction, or a statement with arguments outside one, commits without
// fsync. The database must be in WAL mode with synchronous=FULL: the log is written in order, so the next synced
// commit, or Log.Sync, makes it durable. Until then a power failure may roll it back, atomically.
func Unsynced(ctx context.Context) context.Context { return context.WithValue(ctx, unsynced{}, true) }

// ExecContext runs the statement, without fsync if ctx is Unsynced.
func (s *statement) ExecContext(ctx context.Context, args []driver.NamedValue) (driver.Result, error) {
	if ctx.Value(unsynced{}) != nil {
		if err := s.on.stopSyncing(); err != nil {
			return nil, err
		}
		defer s.on.resumeSyncing()
	}
	return s.prepared.ExecContext(ctx, args)
}

// BeginTx begins a transaction, which commits without fsync if ctx is Unsynced.
func (k *cachingConn) BeginTx(ctx context.Context, o driver.TxOptions) (driver.Tx, error) {
	if ctx.Value(unsynced{}) == nil {
		return k.connection.BeginTx(ctx, o)
	}
	if err := k.stopSyncing(); err != nil {
		return nil, err
	}
	tx, err := k.connection.BeginTx(ctx, o)
	if err != nil {
		k.resumeSyncing()
		return nil, err
	}
	return unsyncedTx{tx, k}, nil
}

type unsyncedTx struct {
	driver.Tx
	on *cachingConn
}

func (t unsyncedTx) Commit() error {
	defer t.on.resumeSyncing()
	return t.Tx.Commit()
}

func (t unsyncedTx) Rollback() error {
	defer t.on.resumeSyncing()
	return t.Tx.Rollback()
}

// stopSyncing turns off fsync at commit on this connection. It first opens the log file, so that Log.Sync sees
// any failed write.
func (k *cachingConn) stopSyncing() error {
	if !k.logOpen {
		// Reading the schema creates the log, which then lasts as long as this connection.
		_, err := k.connection.ExecContext(context.Background(), "SELECT count(*) FROM sqlite_master", nil)
		if err != nil {
			return err
		}
		if err := k.log.file.reopenIfReplaced(); err != nil {
			return err
		}
		k.logOpen = true
	}
	_, err := k.connection.ExecContext(context.Background(), "PRAGMA synchronous=NORMAL", nil)
	return err
}

// resumeSyncing turns fsync at commit back on. If that fails, it marks the connection to be dropped.
func (k *cachingConn) resumeSyncing() {
	if _, err := k.connection.ExecContext(context.Background(), "PRAGMA synchronous=FULL", nil); err != nil {
		k.unsafe = true
	}
}

// Log is the write-ahead log of a pool's database. After an Unsynced commit the caller waits here for fsync, while
// the connection serves others.
type Log struct {
	turns  groupcommit.Writer[struct{}]
	file   logFile
	flush  func() error
	broken atomic.Pointer[error]
}

// newLog returns a Log without an open file. Its concurrent Sync calls share one fsync, and it remembers
// the first failure.
func newLog() *Log {
	l := &Log{}
	l.flush = l.file.sync
	l.turns.Most, l.turns.Budget = math.MaxInt, time.Minute

	l.turns.Write = func(context.Context, []struct{}) error {
		if err := l.Err(); err != nil {
			return err
		}
		if err := l.flush(); err != nil {
			err = fmt.Errorf(
				"the disk has not taken the log of the database; check it, and start the program again: %w", err,
			)
			l.broken.Store(&err)
		}
		return l.Err()
	}

	return l
}

// LogOf returns the write-ahead log of a pool created by Open, and opens its file for syncing.
func LogOf(pool *sql.DB) (*Log, error) {
	ours, is := pool.Driver().(connector)
	if !is {
		return nil, errors.New("the pool is not one of sqlitepool.Open")
	}

	var file string // reading the schema opens the log
	err := pool.QueryRow(
		"SELECT file FROM pragma_database_list, (SELECT count(*) FROM sqlite_master) WHERE name = 'main'",
	).Scan(&file)
	if err != nil {
		return nil, fmt.Errorf("find the file of the database: %w", err)
	}
	if _, err := os.Stat(file + "-wal"); err != nil {
		return nil, fmt.Errorf("find the log of the database: %w", err)
	}

	return ours.log, ours.log.file.setName(file + "-wal")
}

// Sync blocks until all earlier commits are durable. Callers that arrive during an fsync share the next one. A failure
// is permanent: the kernel may have dropped the pages it could not write, and would report success the next time.
func (l *Log) Sync() error { return l.turns.Do(context.Background(), struct{}{}) }

// Err returns the error with which Sync failed, or nil.
func (l *Log) Err() error {
	if err := l.broken.Load(); err != nil {
		return *err
	}
	return nil
}
