package db

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"time"

	"github.com/pressly/goose/v3/lock"

	"gongzhi/internal/store/pooler"
)

// CodePooler refuses an address that does not work through its connection pooler.
const CodePooler = "store.pooler"

// checkPooler refuses a PostgreSQL address behind a pooler that breaks prepared statements. Otherwise some later query
// would fail, depending on the session that it gets.
func (d database) checkPooler(ctx context.Context) error {
	if d.kind != postgresKind {
		return nil
	}
	p, err := pooler.Probe(ctx, d.dsn)
	if err != nil {
		return fmt.Errorf("connect to the database: %w", err)
	}
	if p.BreaksStatements {
		return Conflict(CodePooler,
			"数据库前面有事务模式的连接池（如 PgBouncer），它不保留预备语句。请在数据库地址里加上参数 default_query_exec_mode=cache_describe，或者改用会话模式")
	}
	return nil
}

// migrationLock holds goose's advisory lock in a transaction on a connection of its own. A pooler keeps a transaction
// on one server session, whereas a session's lock would stay with whichever session took it. Programs that take the
// session lock still exclude this one.
type migrationLock struct {
	db   *sql.DB
	held *sql.Tx
}

const (
	lockAgain = 100 * time.Millisecond
	lockLimit = 5 * time.Minute
)

// SessionLock takes the advisory lock of migrations, retrying for up to lockLimit. It waits outside of a transaction,
// which leaves a pooler's sessions to the lock's holder. It implements lock.SessionLocker.
func (l *migrationLock) SessionLock(ctx context.Context, _ *sql.Conn) error {
	for again, limit := time.Tick(lockAgain), time.After(lockLimit); ; {
		tx, err := l.db.BeginTx(ctx, &sql.TxOptions{Isolation: sql.LevelReadCommitted})
		if err != nil {
			return err
		}

		var taken bool
		var unlimited string
		err = tx.QueryRowContext(ctx,
			"SELECT pg_try_advisory_xact_lock($1), set_config('idle_in_transaction_session_timeout', '0', true)",
			lock.DefaultLockID).Scan(&taken, &unlimited)
		if err == nil && taken {
			l.held = tx
			return nil
		}
		if err := errors.Join(err, tx.Rollback()); err != nil {
			return err
		}

		select {
		case <-again:
		case <-limit:
			return errors.New("另一个 migrate 命令正在执行，等待 5 分钟后仍未结束")
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

// SessionUnlock releases the lock by rolling its transaction back.
func (l *migrationLock) SessionUnlock(context.Context, *sql.Conn) error { return l.held.Rollback() }
