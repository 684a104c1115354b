package db

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"io/fs"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/jackc/pgx/v5"
)

// Codes of the refusals of Copy.
const (
	CodeNotEmpty = "copy.not_empty"
	CodeValue    = "copy.value"
	CodeDiffers  = "copy.differs"
)

// CopyFile writes a consistent copy of the SQLite file from, of any schema, to the new file to. It does
// not write to from.
func CopyFile(ctx context.Context, from, to string) error {
	db, err := sql.Open("sqlite", "file:"+(&url.URL{Path: from}).EscapedPath()+"?mode=ro&_pragma=busy_timeout(10000)")
	if err != nil {
		return err
	}
	_, err = db.ExecContext(ctx, "VACUUM INTO ?", to)
	return errors.Join(err, db.Close())
}

// CopyHooks are called by Copy. Both are required.
type CopyHooks struct {
	// Copied is called for each table that was written and read back.
	Copied func(TableSum)
	// BeforeCommit can still prevent the copy.
	BeforeCommit func() error
}

// Copy migrates an empty PostgreSQL database, and fills it with every table of a SQLite database of the same
// schema. It reads each table back and compares it. All rows are written in one transaction: after a failure the
// target is still empty.
func Copy(ctx context.Context, from, to string, files fs.FS, hooks CopyHooks) error {
	if err := CheckEmpty(ctx, to, files); err != nil { // a database that is in use must not be migrated
		return err
	}

	source, tables, err := openSource(ctx, from)
	if err != nil {
		return err
	}
	defer source.Close()

	version, err := schemaVersion(ctx, database{kind: sqliteKind}, source)
	if err != nil {
		return err
	}
	seeded, err := seededRows(ctx, files, version)
	if err != nil {
		return err
	}
	if err := Migrate(ctx, to, files); err != nil {
		return err
	}

	return inTransaction(ctx, to, func(tx pgx.Tx) error {
		if tables, err = sortByForeignKeys(ctx, tx, tables); err != nil {
			return err
		}

		all := strings.Join(Map(tables, func(t table) string { return quoteName(t.name) }), ", ")
		_, err := tx.Exec(ctx,
			"SET LOCAL statement_timeout = 0; SET LOCAL idle_in_transaction_session_timeout = 0; LOCK TABLE "+all)
		if err != nil {
			return err
		}
		if err := checkOnlySeeded(ctx, tx, seeded); err != nil { // again, now that nobody else can write
			return err
		}
		if _, err := tx.Exec(ctx, "TRUNCATE "+all); err != nil {
			return err
		}

		for _, t := range tables {
			sum, err := copyTable(ctx, source, tx, t)
			if err != nil {
				return err
			}
			hooks.Copied(sum)
		}

		if _, err := tx.Exec(ctx, "ANALYZE "+all); err != nil {
			return err
		}
		return hooks.BeforeCommit()
	})
}

// inTransaction runs do in one transaction on a new connection to the PostgreSQL at url, and closes the connection.
func inTransaction(ctx context.Context, url string, do func(pgx.Tx) error) error {
	conn, err := pgx.Connect(ctx, url)
	if err != nil {
		return err
	}
	defer conn.Close(context.WithoutCancel(ctx))
	return pgx.BeginFunc(ctx, conn, do)
}

// copyTable copies a table from SQLite to PostgreSQL, reads it back, and returns its digest. It fails
// if the two differ.
func copyTable(ctx context.Context, source *sql.DB, tx pgx.Tx, t table) (TableSum, error) {
	if err := checkColumns(ctx, tx, t); err != nil {
		return TableSum{}, err
	}

	sent, err := readTable(ctx, source, t, func(r *tableReader) error {
		_, err := tx.CopyFrom(ctx, pgx.Identifier{t.name}, t.columns, pgx.CopyFromFunc(r.next))
		return err
	})
	if err != nil {
		return sent, err
	}

	rows, err := tx.Query(ctx, t.selectAll())
	if err != nil {
		return sent, err
	}
	defer rows.Close()

	stored := TableSum{Name: t.name}
	for rows.Next() {
		row, err := rows.Values()
		if err != nil {
			return sent, err
		}
		stored.add(row)
	}

	if err := rows.Err(); err != nil {
		return sent, err
	}
	if stored != sent {
		return sent, Conflict(CodeDiffers, "表 %s 校验不一致：写入 %d 行，读取 %d 行，校验值不同",
			t.name, sent.Rows, stored.Rows)
	}

	return sent, nil
}

// checkColumns refuses a table whose PostgreSQL columns differ from SQLite's, or that uses a sequence, which
// SQLite does not have.
func checkColumns(ctx context.Context, tx pgx.Tx, t table) error {
	columns, err := queryStrings(ctx,
		tx,
		`SELECT attname::text FROM pg_attribute
		WHERE attrelid = to_regclass($1) AND attnum > 0 AND NOT attisdropped AND pg_get_serial_sequence($1, attname) IS NULL`,
		quoteName(t.name),
	)
	if err != nil {
		return err
	}
	slices.Sort(columns)
	if !slices.Equal(columns, slices.Sorted(slices.Values(t.columns))) {
		return Conflict(CodeDiffers, "表 %s 在两个数据库中的结构不一致：该表非本程序创建，或曾被手工修改", t.name)
	}
	return nil
}

func queryStrings(ctx context.Context, tx pgx.Tx, query string, args ...any) ([]string, error) {
	rows, err := tx.Query(ctx, query, args...)
	if err != nil {
		return nil, err
	}
	return pgx.CollectRows(rows, pgx.RowTo[string])
}

// sortByForeignKeys returns the tables, each after the others that it refers to. It refuses a cycle and a
// table that tx lacks.
func sortByForeignKeys(ctx context.Context, tx pgx.Tx, tables []table) (sorted []table, _ error) {
	parents := map[string][]string{}
	for _, t := range tables {
		var there bool
		var refers []string
		err := tx.QueryRow(ctx,
			`SELECT to_regclass($1) IS NOT NULL, ARRAY(SELECT relname::text FROM pg_constraint JOIN pg_class p ON p.oid = confrelid
			WHERE conrelid = to_regclass($1) AND confrelid <> conrelid)`,
			quoteName(t.name),
		).Scan(&there, &refers)
		if err != nil {
			return nil, err
		}
		if !there {
			return nil, Conflict(CodeDiffers, "表 %s 非本程序创建，PostgreSQL 中无此表", t.name)
		}
		parents[t.name] = refers
	}

	for len(sorted) < len(tables) {
		at := slices.IndexFunc(tables, func(t table) bool {
			refers, waits := parents[t.name]
			return waits &&
				!slices.ContainsFunc(refers, func(name string) bool { _, waits := parents[name]; return waits })
		})
		if at < 0 {
			return nil, errors.New("the foreign keys form a cycle")
		}
		sorted = append(sorted, tables[at])
		delete(parents, tables[at].name)
	}

	return sorted, nil
}

// CheckEmpty refuses a PostgreSQL database that has anything but what migrations have put there, or that may lose what
// it confirms. It writes nothing. The schema may be absent or older, as an interrupted Copy leaves it.
func CheckEmpty(ctx context.Context, url string, files fs.FS) error {
	d, err := parseURLOfKind(url, postgresKind)
	if err != nil {
		return err
	}

	db, err := d.openWriter()
	if err != nil {
		return err
	}
	defer db.Close()

	version, err := schemaVersion(ctx, d, db)
	if err != nil {
		return err
	}
	if err := checkDurable(ctx, db); err != nil {
		return err
	}

	return inTransaction(ctx, url, func(tx pgx.Tx) error {
		if version > 0 {
			seeded, err := seededRows(ctx, files, version)
			if err != nil {
				return err
			}
			return checkOnlySeeded(ctx, tx, seeded)
		}
		others, err := queryStrings(ctx, tx,
			"SELECT tablename::text FROM pg_tables WHERE schemaname = current_schema() AND tablename <> $1 ORDER BY 1",
			versionTable)
		if err != nil || len(others) == 0 {
			return err
		}
		return errNotEmpty("其他程序的表", others)
	})
}

func errNotEmpty(what string, tables []string) error {
	const shown = 5
	list := strings.Join(tables[:min(len(tables), shown)], "、")
	if len(tables) > shown {
		list += " 等"
	}
	return Conflict(CodeNotEmpty, "目标数据库不为空，其中已有%s（%s）", what, list)
}

// seededRows returns how many rows the migrations up to a version put into each table. It runs them on a
// temporary SQLite file.
func seededRows(ctx context.Context, files fs.FS, version int64) ([]TableSum, error) {
	dir, err := os.MkdirTemp("", "gongzhi-schema-")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(dir)

	d := database{kind: sqliteKind, path: filepath.Join(dir, "empty.db")}
	db, err := d.openWriter()
	if err != nil {
		return nil, err
	}
	defer db.Close()

	p, err := newMigrator(d, db, files)
	if err != nil {
		return nil, err
	}
	if sources := p.ListSources(); sources[len(sources)-1].Version < version {
		return nil, Conflict(CodeNewer, "数据库结构（第 %d 版）新于本程序，请使用更新的程序", version)
	}
	if _, err := p.UpTo(ctx, version); err != nil {
		return nil, err
	}

	return Sums(ctx, "sqlite:"+d.path)
}

// checkOnlySeeded refuses a database in which a table has more rows than the migrations put there.
func checkOnlySeeded(ctx context.Context, tx pgx.Tx, seeded []TableSum) error {
	var filled []string
	for _, t := range seeded {
		var more bool
		err := tx.QueryRow(ctx, "SELECT EXISTS (SELECT 1 FROM "+quoteName(t.Name)+" OFFSET $1)", t.Rows).Scan(&more)
		if err != nil {
			return fmt.Errorf("look into %s: %w", t.Name, err)
		}
		if more {
			filled = append(filled, t.Name)
		}
	}

	if filled != nil {
		return errNotEmpty("数据", filled)
	}
	return nil
}
