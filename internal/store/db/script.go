package db

import (
	"cmp"
	"context"
	"database/sql"
	"errors"
	"fmt"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/trace"
	"gorm.io/gorm"
)

// Script is a transaction that can queue writes. PostgreSQL gets the queued statements in one batch, because a round
// trip for each cost more than the writing. SQLite has no round trips, and runs each at once.
type Script struct {
	TX     *gorm.DB  // for what is read, and for what must be written at once
	conn   *sql.Conn // the PostgreSQL connection; nil on SQLite, where each statement runs at once
	db     *DB
	queued pgx.Batch
}

// Script runs f in one transaction. On PostgreSQL the statements that f adds are sent when f calls Run, or else
// before the commit.
func (d *DB) Script(ctx context.Context, f func(*Script) error) error {
	return d.scriptOn(ctx, d.writers, f)
}

// SerialScript is Script on one connection, so these transactions run one at a time. On PostgreSQL it forces generic
// plans and disables sequential scans, so f must find all rows by key. The settings end with the transaction, since a
// pooler may share the session.
func (d *DB) SerialScript(ctx context.Context, f func(*Script) error) error {
	return d.scriptOn(ctx, d.serial, func(script *Script) error {
		if d.Postgres() {
			err := script.TX.Exec(
				"SET LOCAL plan_cache_mode = force_generic_plan; SET LOCAL enable_seqscan = off",
			).Error
			if err != nil {
				return err
			}
		}
		return f(script)
	})
}

func (d *DB) scriptOn(ctx context.Context, pool *gorm.DB, f func(*Script) error) error {
	if !d.Postgres() {
		return pool.WithContext(ctx).Transaction(func(tx *gorm.DB) error { return f(&Script{TX: tx, db: d}) })
	}
	return pool.WithContext(ctx).Connection(func(db *gorm.DB) error {
		conn, ok := db.Statement.ConnPool.(*sql.Conn)
		if !ok {
			return fmt.Errorf("a connection of the database is a %T", db.Statement.ConnPool)
		}
		return db.Transaction(func(tx *gorm.DB) error {
			script := &Script{TX: tx, conn: conn, db: d}
			if err := f(script); err != nil {
				return err
			}
			return script.Run()
		})
	})
}

// Postgres reports whether the transaction runs on PostgreSQL.
func (script *Script) Postgres() bool { return script.conn != nil }

// Add queues a statement whose result is not needed. On SQLite it runs it at once.
func (script *Script) Add(text string, args ...any) error {
	if script.conn == nil {
		return script.TX.Exec(text, args...).Error
	}
	dry := script.TX.Session(&gorm.Session{DryRun: true}).Exec(text, args...) // GORM numbers the question marks
	if dry.Error != nil {
		return dry.Error
	}
	script.queued.Queue(dry.Statement.SQL.String(), dry.Statement.Vars...)
	return nil
}

// ErrRows is the error of a statement that has changed more or fewer rows than expected.
var ErrRows = errors.New("the rows were changed by somebody who does not hold their lock")

// Change is Add for a statement that must change exactly the given number of rows, and fails with ErrRows otherwise.
func (script *Script) Change(rows int, text string, args ...any) error {
	exactly := func(n int64) error {
		if n != int64(rows) {
			return ErrRows
		}
		return nil
	}

	if script.conn == nil {
		result := script.TX.Exec(text, args...)
		return cmp.Or(result.Error, exactly(result.RowsAffected))
	}
	if err := script.Add(text, args...); err != nil {
		return err
	}

	script.queued.QueuedQueries[script.queued.Len()-1].Exec(func(tag pgconn.CommandTag) error {
		return exactly(tag.RowsAffected())
	})
	return nil
}

func (script *Script) withPgxConn(use func(*pgx.Conn) error) error {
	return script.conn.Raw(func(raw any) error {
		driver, ok := raw.(*checkedConn)
		if !ok {
			return fmt.Errorf("the driver of the database is a %T", raw)
		}
		return use(driver.Conn())
	})
}

// Run sends the queued statements to PostgreSQL in one batch, and returns the first error.
func (script *Script) Run() error {
	if script.queued.Len() == 0 {
		return nil
	}
	size := trace.WithAttributes(attribute.Int("db.operation.batch.size", script.queued.Len()))
	ctx, span := script.db.StartSpan(script.TX.Statement.Context, "sql script", size)
	err := script.withPgxConn(func(conn *pgx.Conn) error { return conn.SendBatch(ctx, &script.queued).Close() })
	EndSpan(span, err)
	script.queued = pgx.Batch{}
	return err
}
