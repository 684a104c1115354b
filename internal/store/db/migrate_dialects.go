package db

import (
	"errors"
	"io"
	"io/fs"
	"strings"
)

// sqliteWords translates the migrations, which are written for PostgreSQL, to SQLite.
var sqliteWords = strings.NewReplacer(
	` COLLATE "C"`, "", // SQLite compares text by its bytes anyway
	"BYTEA", "BLOB",
	"decode(code_hash, 'hex')", "unhex(code_hash)",
	"/* PostgreSQL only */", "--", // the rest of the line
	"-- SQLite only: ", "",
	" WITH (fillfactor = 50)", "",
	"/* WITHOUT ROWID */", "WITHOUT ROWID", // to PostgreSQL a comment
)

// postgresWords makes each migration begin by limiting its wait for a lock. While a statement waits, for example behind
// a backup, all later readers and writers of its table wait behind it. The limit is longer than the second after which
// PostgreSQL cancels an automatic vacuum that is in the way. It ends with the transaction, as a pooler requires.
var postgresWords = strings.NewReplacer("-- +goose Up\n", "-- +goose Up\nSET LOCAL lock_timeout = '2s';\n")

// translatedMigrations is a folder of migrations as one kind of database reads them.
type translatedMigrations struct {
	fs.FS
	words *strings.Replacer
}

// Open opens a file of the folder. The SQL of a migration is translated.
func (f translatedMigrations) Open(name string) (fs.File, error) {
	file, err := f.FS.Open(name)
	if err != nil || !strings.HasSuffix(name, ".sql") {
		return file, err
	}
	text, err := io.ReadAll(file)
	if err != nil {
		return nil, errors.Join(err, file.Close())
	}
	return translatedFile{file, strings.NewReader(f.words.Replace(string(text)))}, nil
}

type translatedFile struct {
	fs.File
	text io.Reader
}

// Read reads the translated text instead of the file's own.
func (t translatedFile) Read(b []byte) (int, error) { return t.text.Read(b) }
