package sim

import (
	"context"
	"os"
	"path/filepath"
	"sync"

	"gongzhi/internal/store"
)

// withDatabase calls use with a copy of an SQLite database, and removes the copy at once: a long run has thousands.
func withDatabase(content []byte, use func(url, dir string) error) error {
	dir, err := os.MkdirTemp("", "sim")
	if err != nil {
		return err
	}
	defer func() { _ = os.RemoveAll(dir) }()
	file := filepath.Join(dir, DatabaseFile)
	if err := os.WriteFile(file, content, 0o600); err != nil {
		return err
	}
	return use("sqlite:"+file, dir)
}

// changeDatabase returns the content of an SQLite database after a change.
func changeDatabase(before []byte, change func(url, dir string) error) (after []byte, err error) {
	err = withDatabase(before, func(url, dir string) error {
		if err := change(url, dir); err != nil {
			return err
		}
		after, err = os.ReadFile(filepath.Join(dir, DatabaseFile))
		return err
	})
	return after, err
}

// emptyDatabase is a migrated database.
var emptyDatabase = sync.OnceValues(func() ([]byte, error) {
	return changeDatabase(nil, func(url, _ string) error { return store.Migrate(context.Background(), url) })
})

// WithEmptyDatabase calls use with a migrated SQLite database of its own.
func WithEmptyDatabase(use func(url, dir string) error) error {
	content, err := emptyDatabase()
	if err != nil {
		return err
	}
	return withDatabase(content, use)
}

// scriptDatabase has the district of ScriptSeed, which most tests use.
var scriptDatabase = sync.OnceValues(func() ([]byte, error) {
	empty, err := emptyDatabase()
	if err != nil {
		return nil, err
	}
	return changeDatabase(empty, func(url, dir string) error {
		_, err := Run(context.Background(), ScriptSeed, Model{File: func(*World) {}}, nil, url, dir)
		return err
	})
})

// OnSQLite plays a seed on a database of its own.
func OnSQLite(ctx context.Context, seed uint64, model Model) (r Result, err error) {
	database := emptyDatabase
	if seed == ScriptSeed {
		database = scriptDatabase
	}
	content, err := database()
	if err != nil {
		return Result{}, err
	}
	err = withDatabase(content, func(url, dir string) error {
		r, err = Run(ctx, seed, model, Models(), url, dir)
		return err
	})
	return r, err
}

// WithCleanRun plays the clean run of a seed on a database of its own.
func WithCleanRun(ctx context.Context, seed uint64, model Model, use func(*CleanRun) error) error {
	return WithEmptyDatabase(func(_, dir string) error { return PlayClean(ctx, seed, model, Models(), dir, use) })
}
