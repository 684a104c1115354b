package embedded

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"strings"
)

// Temporal (the engine) has no schema migrations for SQLite. This file upgrades its data file by copying the data
// into a new file with the current schema.

const copySuffix = ".copying" // ends the name of a backup that is still being written

// migrate copies an older data file into a fresh one with this build's schema and puts that in its place. The engine
// has no migrations for SQLite. The old file keeps its data under temporal.db.<hash>.bak.
//
// A crash before the rename leaves the old file in place, untouched but for its log, which SQLite has written back
// into it; a crash after the rename leaves the new one. There is no moment without a data file.
func (d dataFile) migrate(ctx context.Context, have stamp) error {
	d.logger.WarnContext(ctx, "引擎数据文件需要升级", "file", d.path(), "from", have.version, "to", d.build.version)
	for _, step := range d.migrationSteps(ctx, have) {
		var lost lostData
		if err := step(); errors.As(err, &lost) {
			return newError(CodeMigration, os.Remove(d.temporaryPath()),
				"引擎数据文件 %s 无法升级：新版引擎没有 %s，而其中有数据。原文件未改动，请继续使用原程序，并将本提示反馈给开发者",
				d.path(), strings.Join(lost, "、"))
		} else if err != nil {
			return newError(CodeMigration, err, "引擎数据文件 %s 升级失败，原文件未改动", d.path())
		}
	}
	return nil
}

// migrationSteps returns the steps of migrate for a file with the stamp have. A crash between any two of
// them loses no data.
func (d dataFile) migrationSteps(ctx context.Context, have stamp) []func() error {
	return []func() error{
		func() error {
			return d.buildFresh(ctx, func(conn *sql.Conn) error { return d.copyOld(ctx, conn) })
		},
		d.dropLog,
		func() error { return d.backUpOld(have.hash) },
		d.publishFresh,
	}
}

// copyOld checkpoints the old data file, copies its tables into conn's main database in one transaction, and checks the
// copy. It returns lostData, and copies nothing, if the new schema has no place for some data.
func (d dataFile) copyOld(ctx context.Context, conn *sql.Conn) error {
	if _, err := conn.ExecContext(ctx, "ATTACH DATABASE ? AS old", "file:"+uriPath(d.path())+"?mode=rw"); err != nil {
		return fmt.Errorf("attach: %w", err)
	}
	if err := requireNoLoss(ctx, conn); err != nil {
		return err
	}

	// What the log still holds goes into the file first, so that the file alone is the backup.
	var busy, logged, written int
	if err := conn.QueryRowContext(ctx, "PRAGMA old.wal_checkpoint(TRUNCATE)").
		Scan(&busy, &logged, &written); err != nil {
		return fmt.Errorf("checkpoint: %w", err)
	}
	if busy != 0 {
		return errors.New("checkpoint: the file is in use")
	}

	tables, err := queryStrings(ctx, conn, `SELECT n.name FROM pragma_table_list AS n
		JOIN pragma_table_list AS o ON o.schema = 'old' AND o.name = n.name AND o.type = 'table'
		WHERE n.schema = 'main' AND n.type = 'table' AND n.name NOT LIKE 'sqlite\_%' ESCAPE '\' AND n.name <> 'gongzhi_stamp'
		ORDER BY n.name`) // virtual tables and their shadows have other types; the triggers fill them
	if err != nil {
		return fmt.Errorf("list tables: %w", err)
	}
	if _, err := conn.ExecContext(ctx, "BEGIN"); err != nil {
		return err
	}

	for _, table := range tables {
		if err := copyTable(ctx, conn, table); err != nil {
			return fmt.Errorf("table %s: %w", table, err)
		}
	}

	if _, err := conn.ExecContext(ctx, "COMMIT"); err != nil {
		return err
	}
	check, err := queryStrings(ctx, conn, "PRAGMA main.quick_check")
	if err != nil || len(check) != 1 || check[0] != "ok" {
		return fmt.Errorf("check of the new file: %s: %w", strings.Join(check, "; "), errors.Join(err, errBroken))
	}

	_, err = conn.ExecContext(ctx, "DETACH DATABASE old")
	return err
}

var errBroken = errors.New("the copy is not sound")

// copyTable replaces a table's rows in the new database with the old rows, in the stored columns that both have. It
// skips an empty table.
func copyTable(ctx context.Context, conn *sql.Conn, table string) error {
	columns, err := queryStrings(ctx, conn, `SELECT n.name FROM pragma_table_xinfo(?1, 'main') AS n
		JOIN pragma_table_xinfo(?1, 'old') AS o ON o.name = n.name AND o.hidden = 0
		WHERE n.hidden = 0 ORDER BY n.cid`, table)
	if err != nil {
		return err
	}

	rows, err := countRows(ctx, conn, "old", table)
	if err != nil || rows == 0 {
		return err // nothing to copy; rows the schema itself inserts stay
	}
	if len(columns) == 0 {
		return errors.New("no common column")
	}

	for i, column := range columns {
		columns[i] = quoteIdentifier(column)
	}

	list, name := strings.Join(columns, ", "), quoteIdentifier(table)
	for _, statement := range []string{
		fmt.Sprintf("DELETE FROM main.%s", name), // rows the schema itself inserts: the old file has its own
		fmt.Sprintf("INSERT INTO main.%s (%s) SELECT %s FROM old.%s", name, list, list, name),
	} {
		if _, err := conn.ExecContext(ctx, statement); err != nil {
			return err
		}
	}

	copied, err := countRows(ctx, conn, "main", table)
	if err != nil {
		return err
	}
	if copied != rows {
		return fmt.Errorf("%w: %d of %d rows", errBroken, copied, rows)
	}

	return nil
}

// dropLog removes the data file's -wal and -shm files, and fails if the write-ahead log is not empty. A log left behind
// would be replayed onto the new file of the same name, and destroy it.
func (d dataFile) dropLog() error {
	wal := d.path() + "-wal"
	info, err := os.Stat(wal)
	if err == nil && info.Size() > 0 {
		return fmt.Errorf("%s still holds changes", wal)
	}
	for _, name := range []string{wal, d.path() + "-shm"} {
		if err := os.Remove(name); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
	}
	return fsyncPath(d.dir)
}

// backUpOld hard-links the data file as temporal.db.<hash>.bak, or copies it if linking fails. hash identifies the old
// schema. If another backup has that name, the new one gets a number.
func (d dataFile) backUpOld(hash string) error {
	for n := 1; ; n++ {
		name := fmt.Sprintf("%s.%s.bak", d.path(), hash)
		if n > 1 {
			name = fmt.Sprintf("%s.%s.%d.bak", d.path(), hash, n)
		}
		err := os.Link(d.path(), name)
		if err == nil {
			return fsyncPath(d.dir)
		}
		if !errors.Is(err, fs.ErrExist) {
			if _, err := os.Stat(name); err == nil {
				continue
			}
			return copyFile(d.path(), name)
		}
		if sameFile(d.path(), name) {
			return nil // an earlier attempt was interrupted between here and the rename
		}
	}
}

func sameFile(a, b string) bool {
	first, err := os.Stat(a)
	if err != nil {
		return false
	}
	second, err := os.Stat(b)
	return err == nil && os.SameFile(first, second)
}

// copyFile copies from to a temporary file, fsyncs that and renames it to to.
func copyFile(from, to string) (err error) {
	in, err := os.Open(from)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, in.Close()) }()

	temporary := to + copySuffix
	out, err := os.OpenFile(temporary, os.O_CREATE|os.O_TRUNC|os.O_WRONLY, 0o600)
	if err != nil {
		return err
	}

	_, err = io.Copy(out, in)
	if err = errors.Join(err, out.Sync(), out.Close()); err != nil {
		return err
	}
	return os.Rename(temporary, to)
}

func queryStrings(ctx context.Context, conn *sql.Conn, query string, args ...any) (list []string, err error) {
	rows, err := conn.QueryContext(ctx, query, args...)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, rows.Close()) }()
	for rows.Next() {
		var text string
		if err := rows.Scan(&text); err != nil {
			return nil, err
		}
		list = append(list, text)
	}
	return list, rows.Err()
}

func countRows(ctx context.Context, conn *sql.Conn, database, table string) (n int64, err error) {
	query := fmt.Sprintf("SELECT count(*) FROM %s.%s", database, quoteIdentifier(table))
	err = conn.QueryRowContext(ctx, query).Scan(&n)
	return n, err
}

func quoteIdentifier(name string) string { return `"` + strings.ReplaceAll(name, `"`, `""`) + `"` }
