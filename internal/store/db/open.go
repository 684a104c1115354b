package db

import (
	"cmp"
	"context"
	"database/sql"
	"database/sql/driver"
	"errors"
	"fmt"
	"io/fs"
	"net/url"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"sync/atomic"

	"github.com/jackc/pgx/v5/stdlib"
	"go.opentelemetry.io/otel/trace"
	"gorm.io/driver/postgres"
	"gorm.io/gorm"
	"gorm.io/gorm/logger"

	"gongzhi/internal/platform/sqlitepool"
)

// Options says which database to open.
type Options struct {
	// URL is "sqlite:/path/gongzhi.db" or a PostgreSQL URL.
	URL string
	// Migrations are those that the database must have gone through, see Migrate.
	Migrations fs.FS
	// Tracer, if set, gets spans for the statements of traced requests.
	Tracer trace.Tracer
	// AllowUnsafe opens a PostgreSQL that may lose what it confirmed. Only for the control of a durability test.
	AllowUnsafe bool
	// Inspect is for a caller that only reads: closing then leaves the log of a killed SQLite as it is, instead of
	// merging it into the file.
	Inspect bool
}

// DB is an open database.
type DB struct {
	*Reader
	writers *gorm.DB
	serial  *gorm.DB     // see SerialScript: SQLite's writers, or a connection of its own
	tracer  trace.Tracer // nil: no tracing
	check   *atomic.Pointer[ConnectionCheck]
}

// Reader has the connections for queries. On SQLite they cannot write.
type Reader struct {
	readers *gorm.DB
	kind    kind
}

type kind string

const (
	sqliteKind   kind = "sqlite"
	postgresKind kind = "postgres"
)

// database is a parsed Options.URL.
type database struct {
	kind kind
	path string // the SQLite file
	dsn  string // the PostgreSQL URL
	// keepLog opens SQLite's file read-only. Without a log that would leave an empty one behind.
	keepLog bool
	// check is shared by all connections to PostgreSQL; see DB.CheckConnections.
	check *atomic.Pointer[ConnectionCheck]
}

func parseURL(text string) (database, error) {
	if path, ok := strings.CutPrefix(text, "sqlite:"); ok && path != "" {
		path, err := filepath.Abs(path)
		return database{kind: sqliteKind, path: path}, err
	}
	if strings.HasPrefix(text, "postgres://") || strings.HasPrefix(text, "postgresql://") {
		return database{kind: postgresKind, dsn: text, check: new(atomic.Pointer[ConnectionCheck])}, nil
	}
	return database{}, Invalid(CodeURL, "数据库地址无效：应为 sqlite:/路径/gongzhi.db 或 postgres:// 地址")
}

// sqliteDSN returns the driver's address. A transaction takes the write lock when it begins, so that two cannot
// deadlock, and a commit is on the disk before it is confirmed.
func (d database) sqliteDSN(readOnly bool) string {
	q := url.Values{
		"_txlock": {"immediate"},
		"_pragma": {
			"busy_timeout(10000)", "journal_mode(WAL)", "synchronous(FULL)", "foreign_keys(1)",
		},
	}
	if readOnly || d.keepLog {
		q = url.Values{"_pragma": {"busy_timeout(10000)", "query_only(1)"}}
	}
	if d.keepLog {
		q.Set("mode", "ro")
	}
	return "file:" + (&url.URL{Path: d.path}).EscapedPath() + "?" + q.Encode()
}

func (d database) openWriter() (*sql.DB, error) {
	if d.kind == postgresKind {
		return d.openPostgres(2*runtime.NumCPU() + 8)
	}
	return d.openSQLite(false, 1)
}

func (d database) openSQLite(readOnly bool, connections int) (*sql.DB, error) {
	db, err := sqlitepool.Open(d.sqliteDSN(readOnly))
	if err != nil {
		return nil, fmt.Errorf("open the database: %w", err)
	}
	return limitConnections(db, connections), nil
}

func (d database) openPostgres(connections int) (*sql.DB, error) {
	connector, err := stdlib.GetDefaultDriver().(driver.DriverContext).OpenConnector(d.dsn)
	if err != nil {
		return nil, fmt.Errorf("open the database: %w", err)
	}
	return limitConnections(sql.OpenDB(checkingConnector{connector, d.check}), connections), nil
}

// limitConnections sets the size of a pool that was just opened, and returns the pool.
func limitConnections(db *sql.DB, connections int) *sql.DB {
	db.SetMaxOpenConns(connections)
	db.SetMaxIdleConns(connections)
	return db
}

// Open opens a migrated database. It refuses a missing, older or incompatible newer schema, a pooler that breaks
// prepared statements, and, without o.AllowUnsafe, a PostgreSQL whose settings may lose confirmed commits.
func Open(ctx context.Context, o Options) (*DB, error) {
	d, err := parseURL(o.URL)
	if err != nil {
		return nil, err
	}

	if d.kind == sqliteKind { // connecting would create the file
		if _, err := os.Stat(d.path); errors.Is(err, fs.ErrNotExist) {
			return nil, errUnmigrated()
		}
		_, err := os.Stat(d.path + "-wal")
		d.keepLog = o.Inspect && err == nil
	}

	if err := d.checkPooler(ctx); err != nil {
		return nil, err
	}
	writer, err := d.openWriter()
	if err != nil {
		return nil, err
	}

	opened, err := openPools(ctx, d, writer, o)
	if err != nil {
		_ = writer.Close()
		return nil, err
	}

	return opened, nil
}

// openPools checks the schema and the durability settings, and opens the pools that are needed beside writer.
func openPools(ctx context.Context, d database, writer *sql.DB, o Options) (*DB, error) {
	if err := checkSchema(ctx, d, writer, o.Migrations); err != nil {
		return nil, err
	}

	if d.kind == postgresKind && !o.AllowUnsafe {
		if err := checkDurable(ctx, writer); err != nil {
			return nil, err
		}
	}

	writers, err := d.openGORM(writer)
	if err != nil {
		return nil, err
	}

	opened := &DB{Reader: &Reader{readers: writers, kind: d.kind}, writers: writers, serial: writers, check: d.check}
	if d.kind == sqliteKind {
		pool, err := d.openSQLite(true, max(4, runtime.NumCPU()))
		if err != nil {
			return nil, err
		}
		if opened.readers, err = d.openGORM(pool); err != nil {
			_ = pool.Close()
			return nil, err
		}
	}

	if d.kind == postgresKind {
		pool, err := d.openPostgres(1) // for SerialScript: with one connection, each statement is prepared only once
		if err != nil {
			return nil, err
		}
		if opened.serial, err = d.openGORM(pool); err != nil {
			_ = pool.Close()
			return nil, err
		}
	}

	if o.Tracer != nil {
		if err := opened.enableTracing(o.Tracer); err != nil {
			return nil, err
		}
	}

	return opened, nil
}

func (d database) openGORM(pool *sql.DB) (*gorm.DB, error) {
	var dialect gorm.Dialector = sqliteDialect{pool: pool}
	if d.kind == postgresKind {
		dialect = postgres.New(postgres.Config{Conn: pool})
	}
	// Writes open their transactions themselves. Errors reach the caller, who logs them once. Columns are named:
	// PostgreSQL fails a prepared «SELECT *» when the next release adds one.
	db, err := gorm.Open(dialect, &gorm.Config{QueryFields: true, SkipDefaultTransaction: true, Logger: logger.Discard})
	if err != nil {
		return nil, fmt.Errorf("open the database: %w", err)
	}
	return db, nil
}

// checkDurable refuses settings with which PostgreSQL confirms commits that a power cut undoes. All modes of
// synchronous_commit but off wait for the local disk; they differ only in what they expect of standby servers.
func checkDurable(ctx context.Context, db *sql.DB) error {
	for _, name := range []string{"synchronous_commit", "fsync", "full_page_writes"} {
		var value string
		if err := db.QueryRowContext(ctx, "SELECT current_setting($1)", name).Scan(&value); err != nil {
			return fmt.Errorf("read the setting %s: %w", name, err)
		}
		if value == "off" {
			return Conflict(CodeUnsafe, "PostgreSQL 的 %s 为 off，断电时可能丢失已确认的数据；请改为 on", name)
		}
	}
	return nil
}

// Postgres tells whether the database is PostgreSQL, for the few statements that differ.
func (r *Reader) Postgres() bool { return r.kind == postgresKind }

// Read returns a GORM session for queries outside any transaction. On SQLite the session cannot write.
func (r *Reader) Read(ctx context.Context) *gorm.DB { return r.readers.WithContext(ctx) }

// ReadWithCustomPlan runs read with query plans made for the actual values. After a few runs PostgreSQL would use a
// generic plan, which takes a hundred times as long for values at the end of an index. JIT is off, because compiling
// would take longer than running.
func (r *Reader) ReadWithCustomPlan(ctx context.Context, read func(*gorm.DB) error) error {
	if !r.Postgres() {
		return read(r.Read(ctx))
	}
	return r.Read(ctx).Transaction(func(tx *gorm.DB) error {
		if err := tx.Exec("SET LOCAL plan_cache_mode = force_custom_plan; SET LOCAL jit = off").Error; err != nil {
			return err
		}
		return read(tx)
	}, &sql.TxOptions{ReadOnly: true})
}

// Ping tells whether the database answers.
func (r *Reader) Ping(ctx context.Context) error {
	db, err := r.readers.DB()
	if err != nil {
		return err
	}
	return db.PingContext(ctx)
}

// Write returns a GORM session on the writing connections, outside any transaction.
func (d *DB) Write(ctx context.Context) *gorm.DB { return d.writers.WithContext(ctx) }

// Transaction runs f in one transaction.
func (d *DB) Transaction(ctx context.Context, f func(tx *gorm.DB) error) error {
	return d.Write(ctx).Transaction(f)
}

// Close ends all connections.
func (d *DB) Close() error {
	var first error
	for _, handle := range []*gorm.DB{d.readers, d.serial, d.writers} {
		db, err := handle.DB()
		if err == nil {
			err = db.Close() // closing a shared pool twice is harmless
		}
		first = cmp.Or(first, err)
	}
	return first
}
