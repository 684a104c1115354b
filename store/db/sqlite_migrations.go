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

// sqliteMigrations is a folder of migrations as SQLite reads them.
type sqliteMigrations struct{ fs.FS }

// Open opens a file of the folder. The SQL of a migration is translated to SQLite.
func (f sqliteMigrations) Open(name string) (fs.File, error) {
	file, err := f.FS.Open(name)
	if err != nil || !strings.HasSuffix(name, ".sql") {
		return file, err
	}
	text, err := io.ReadAll(file)
	if err != nil {
		return nil, errors.Join(err, file.Close())
	}
	return translatedFile{file, strings.NewReader(sqliteWords.Replace(string(text)))}, nil
}

type translatedFile struct {
	fs.File
	text io.Reader
}

// Read reads the translated text instead of the file's own.
func (t translatedFile) Read(b []byte) (int, error) { return t.text.Read(b) }
