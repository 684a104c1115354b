package store

import (
	"context"

	"gongzhi/internal/store/db"
)

// TableSum is the number of a table's rows and a digest of their content.
type TableSum = db.TableSum

// CopyHooks are called by Copy.
type CopyHooks = db.CopyHooks

// CodeNotEmpty is the code with which CheckEmpty and Copy refuse a target that has data.
const CodeNotEmpty = db.CodeNotEmpty

// CopyFile copies the SQLite file from to the new file to, and migrates the copy. It does not write to from.
func CopyFile(ctx context.Context, from, to string) error {
	if err := db.CopyFile(ctx, from, to); err != nil {
		return err
	}
	return Migrate(ctx, "sqlite:"+to)
}

// Sums returns the row count and digest of every table of a SQLite database. It fails on a value that
// Copy would refuse.
func Sums(ctx context.Context, url string) ([]TableSum, error) { return db.Sums(ctx, url) }

// CheckEmpty returns CodeNotEmpty if the PostgreSQL database at url has data, and so cannot be Copy's target.
// It writes nothing.
func CheckEmpty(ctx context.Context, url string) error { return db.CheckEmpty(ctx, url, Schema()) }

// Copy copies all tables of the SQLite database from into the empty PostgreSQL database to, in one transaction, and
// verifies the copy.
func Copy(ctx context.Context, from, to string, hooks CopyHooks) error {
	return db.Copy(ctx, from, to, Schema(), hooks)
}
