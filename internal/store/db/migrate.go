package db

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"time"

	"github.com/pressly/goose/v3"
)

// versionTable is where goose keeps what was migrated. It has its own name, so that the engine's tables may
// live beside ours.
const versionTable = "gongzhi_schema"

// migrationPause is how long others can use a table before a migration asks for its lock again.
const migrationPause = 8 * time.Second

// Migrate brings the database at url to the schema that the files of a folder make, one transaction a file. It is safe
// to repeat, and to run from several processes at once. The files are written for PostgreSQL, whatever the database is.
//
// A file is known by its number alone: goose notes neither its name nor its text. What a released file makes must
// therefore never change.
//
// On PostgreSQL, a file that does not get a lock soon is rolled back. It is tried again until it succeeds or ctx ends.
func Migrate(ctx context.Context, url string, files fs.FS) error {
	return migrate(ctx, url, files, func() <-chan time.Time { return time.After(migrationPause) })
}

// migrate is Migrate with the pause between two attempts as a parameter.
func migrate(ctx context.Context, url string, files fs.FS, pause func() <-chan time.Time) error {
	d, err := parseURL(url)
	if err != nil {
		return err
	}
	if err := d.createFile(); err != nil {
		return err
	}
	if err := d.checkPooler(ctx); err != nil {
		return err
	}

	db, err := d.openWriter()
	if err != nil {
		return err
	}
	defer func() { _ = db.Close() }()

	p, err := newMigrator(d, db, files)
	if err != nil {
		return err
	}

	for {
		_, err := p.Up(ctx)
		if !isLockTimeout(err) {
			return Wrap(err, "migrate")
		}

		select {
		case <-pause():
		case <-ctx.Done():
			return Wrap(errors.Join(ctx.Err(), err), "migrate")
		}
	}
}

// isLockTimeout reports whether PostgreSQL has ended a statement's wait for a lock.
func isLockTimeout(err error) bool {
	const lockNotAvailable = "55P03"
	var postgres interface{ SQLState() string }
	return errors.As(err, &postgres) && postgres.SQLState() == lockNotAvailable
}

// createFile creates a missing SQLite file that only its owner may read; the log files inherit that. It does
// nothing for PostgreSQL.
func (d database) createFile() error {
	if d.kind != sqliteKind {
		return nil
	}
	f, err := os.OpenFile(d.path, os.O_CREATE|os.O_RDWR, 0o600)
	if err != nil {
		return fmt.Errorf("create the database: %w", err)
	}
	return f.Close()
}

func newMigrator(d database, db *sql.DB, files fs.FS) (*goose.Provider, error) {
	options := []goose.ProviderOption{goose.WithTableName(versionTable), goose.WithDisableGlobalRegistry(true)}
	dialect := goose.DialectSQLite3
	if d.kind == sqliteKind {
		files = translatedMigrations{files, sqliteWords}
	} else {
		dialect = goose.DialectPostgres
		files = translatedMigrations{files, postgresWords}
		options = append(options, goose.WithSessionLocker(&migrationLock{db: db}))
	}
	p, err := goose.NewProvider(dialect, db, files, options...)
	if err != nil {
		return nil, fmt.Errorf("read migrations: %w", err)
	}
	return p, nil
}

// checkSchema refuses a database unless it has the schema of the migration files, or a later one that is
// compatible with it.
func checkSchema(ctx context.Context, d database, db *sql.DB, files fs.FS) error {
	p, err := newMigrator(d, db, files)
	if err != nil {
		return err
	}

	sources := p.ListSources()
	want := sources[len(sources)-1].Version
	have, err := schemaVersion(ctx, d, db)
	switch {
	case err != nil:
		return err
	case have == 0:
		return errUnmigrated()
	case have < want:
		return Conflict(CodeOlder, "数据库结构（第 %d 版）旧于本程序（第 %d 版），请先运行 gongzhi migrate", have, want)
	case have > want && !isCompatibleWith(ctx, d, db, want):
		return Conflict(CodeNewer, "数据库结构（第 %d 版）新于本程序（第 %d 版），请使用更新的程序", have, want)
	}

	return nil
}

// isCompatibleWith reports whether the database's schema still supports programs of an earlier version. Only a cluster,
// on PostgreSQL, runs several releases side by side.
func isCompatibleWith(ctx context.Context, d database, db *sql.DB, earlier int64) bool {
	var oldest int64
	return d.kind == postgresKind &&
		db.QueryRowContext(ctx, "SELECT value FROM settings WHERE id = 'schema.oldest'").Scan(&oldest) == nil &&
		oldest <= earlier
}

func errUnmigrated() error {
	return Conflict(CodeUnmigrated, "数据库尚未建表，请先运行 gongzhi migrate")
}

// schemaVersion returns the number of the last applied migration, or 0 for a database that was never migrated.
// It creates nothing.
func schemaVersion(ctx context.Context, d database, db *sql.DB) (int64, error) {
	exists := "SELECT name FROM sqlite_master WHERE type = 'table' AND name = '" + versionTable + "'"
	if d.kind == postgresKind {
		exists = "SELECT relname FROM pg_class WHERE oid = to_regclass('" + versionTable + "')"
	}
	var name string
	err := db.QueryRowContext(ctx, exists).Scan(&name)
	if errors.Is(err, sql.ErrNoRows) {
		return 0, nil
	}
	if err != nil {
		return 0, fmt.Errorf("look for the schema: %w", err)
	}

	var version sql.NullInt64
	err = db.QueryRowContext(ctx, "SELECT max(version_id) FROM "+versionTable+" WHERE is_applied").Scan(&version)
	if err != nil {
		return 0, fmt.Errorf("read the schema version: %w", err)
	}

	return version.Int64, nil
}
