package backupfile

import (
	"cmp"
	"context"
	"database/sql"
	"errors"
	"fmt"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"time"

	"modernc.org/sqlite"
	sqlite3 "modernc.org/sqlite/lib"
)

// OpenSQLite opens an existing file with one connection. It waits up to half a minute for another writer.
func OpenSQLite(path string) (*sql.DB, error) {
	path, err := filepath.Abs(path)
	if err != nil {
		return nil, err
	}
	db, err := sql.Open("sqlite", fileURI(path)+"?mode=rw&_pragma=busy_timeout(30000)")
	if err == nil {
		db.SetMaxOpenConns(1)
	}
	return db, err
}

func fileURI(path string) string { return "file:" + (&url.URL{Path: path}).EscapedPath() }

// Snapshot copies SQLite files into a folder as they were at one moment, while a program writes to them.
//
// The first file is locked against writes while a read transaction begins on it and then on the second. So both copies
// are what a crash at that last moment would have left. The program's database must be first: its writers wait for a
// lock; the engine's would fail.
//
// The files are only ever opened through SQLite, because closing any other descriptor would drop the
// locks of this process.
func Snapshot(ctx context.Context, into string, files ...string) error {
	conns := make([]*sql.Conn, len(files)+1) // the last one holds the lock
	for i := range conns {
		file := files[i%len(files)]
		db, err := OpenSQLite(file)
		if err != nil {
			return err
		}
		defer db.Close()
		if conns[i], err = db.Conn(ctx); err == nil {
			defer conns[i].Close()
			// the schema is parsed before anybody waits
			_, err = conns[i].ExecContext(ctx, "SELECT count(*) FROM sqlite_master")
		}
		if err != nil {
			return fmt.Errorf("%s 无法读取：%w", file, err)
		}
	}

	lock := conns[len(files)]
	if _, err := lock.ExecContext(ctx, "BEGIN IMMEDIATE"); err != nil {
		return fmt.Errorf("无法暂停 %s 的写入：%w", files[0], err)
	}
	for i, file := range files {
		if _, err := conns[i].ExecContext(ctx, "BEGIN; SELECT count(*) FROM sqlite_master"); err != nil {
			return fmt.Errorf("%s 无法读取：%w", file, err)
		}
	}

	if _, err := lock.ExecContext(ctx, "ROLLBACK"); err != nil {
		return err
	}

	for i, file := range files {
		to, err := filepath.Abs(filepath.Join(into, filepath.Base(file)))
		if err == nil {
			err = conns[i].Raw(func(conn any) error { return copyPages(ctx, conn, to) })
		}
		if err == nil {
			_, err = conns[i].ExecContext(ctx, "ROLLBACK") // the file's log can be reused again
		}
		if err != nil {
			return fmt.Errorf("%s 复制失败：%w", file, err)
		}
	}

	return nil
}

// copyPages copies the database of a driver connection to the file to. It uses SQLite's online backup, which reads
// within the open transaction. VACUUM INTO would begin one of its own.
func copyPages(ctx context.Context, conn any, to string) error {
	source, ok := conn.(interface {
		NewBackup(string) (*sqlite.Backup, error)
	})
	if !ok {
		return errors.New("the SQLite driver has no online backup")
	}

	b, err := source.NewBackup(fileURI(to) + "?_pragma=journal_mode(OFF)&_pragma=synchronous(OFF)")
	if err != nil {
		return err
	}
	for more := true; more && err == nil; {
		if more, err = b.Step(4096); err == nil {
			err = ctx.Err()
		}
	}

	return cmp.Or(err, b.Finish()) // Finish releases the backup, so it runs after an error too
}

// CheckIntact runs SQLite's check of every page and index, and returns its first finding as an error.
func CheckIntact(ctx context.Context, db *sql.DB) error {
	var finding string
	if err := db.QueryRowContext(ctx, "PRAGMA integrity_check(1)").Scan(&finding); err != nil || finding == "ok" {
		return err
	}
	return damageError(strings.Join(strings.Fields(finding), " "))
}

type damageError string

func (d damageError) Error() string { return string(d) }

// IsDamage reports whether an error of CheckIntact is about the file's content, and not about access to it.
func IsDamage(err error) bool {
	if refused, ok := errors.AsType[*sqlite.Error](err); ok {
		return refused.Code()&0xff == sqlite3.SQLITE_CORRUPT || refused.Code() == sqlite3.SQLITE_NOTADB
	}
	return errors.As(err, new(damageError))
}

// CheckFileIntact runs SQLite's integrity check on a file that no process is writing to. It changes neither the
// file nor its log.
func CheckFileIntact(ctx context.Context, file string) error {
	return checkFile(file, func(db *sql.DB) error { return CheckIntact(ctx, db) })
}

// CheckFileStartable runs CheckStartable on the engine's SQLite file, which no process may be writing to.
func CheckFileStartable(ctx context.Context, file string) error {
	return checkFile(file, func(db *sql.DB) error { return CheckStartable(ctx, db) })
}

// LatestStart returns when the engine of an SQLite file last began a workflow, or the zero time.
func LatestStart(ctx context.Context, file string) (latest time.Time, _ error) {
	const query = "SELECT start_time FROM executions_visibility ORDER BY start_time DESC LIMIT 1"
	err := checkFile(file, func(db *sql.DB) error { return db.QueryRowContext(ctx, query).Scan(&latest) })
	if errors.Is(err, sql.ErrNoRows) {
		return time.Time{}, nil
	}
	return latest, err
}

// checkFile opens an SQLite file read-only and calls check with it.
func checkFile(file string, check func(*sql.DB) error) error {
	if _, err := os.Stat(file); err != nil {
		return err
	}
	mode := "?mode=ro"
	if _, err := os.Stat(file + "-wal"); err != nil { // reading would leave an empty log behind
		mode = "?immutable=1"
	}
	db, err := sql.Open("sqlite", fileURI(file)+mode)
	if err != nil {
		return err
	}
	return errors.Join(check(db), db.Close())
}
