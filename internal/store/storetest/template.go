package storetest

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/store"
	"gongzhi/internal/store/stores"
)

// Template is a database on SQLite that is made once in a process. Each test works on a copy, which takes a
// few milliseconds.
type Template struct {
	// Fill puts in what every copy has; nil: nothing but the schema.
	Fill func(ctx context.Context, s *stores.Store) error

	once sync.Once
	file []byte
	err  error
}

// Copy opens a copy for a test. Everything but the URL of the options is the caller's.
func (m *Template) Copy(tb testing.TB, o store.Options) *stores.Store {
	tb.Helper()
	m.once.Do(func() { m.file, m.err = m.make(o) })
	require.NoError(tb, m.err)
	path := filepath.Join(tb.TempDir(), "gongzhi.db")
	require.NoError(tb, os.WriteFile(path, m.file, 0o600))
	o.URL = "sqlite:" + path
	s, err := stores.Open(tb.Context(), o)
	require.NoError(tb, err)
	tb.Cleanup(func() { require.NoError(tb, s.Close()) })
	return s
}

// make is not bound to the test that happens to be the first.
func (m *Template) make(o store.Options) ([]byte, error) {
	folder, err := os.MkdirTemp("", "gongzhi-template-")
	if err != nil {
		return nil, err
	}
	defer func() { _ = os.RemoveAll(folder) }() // a folder of temporary files

	ctx, path := context.Background(), filepath.Join(folder, "gongzhi.db")
	o.URL = "sqlite:" + path
	if err := store.Migrate(ctx, o.URL); err != nil {
		return nil, err
	}

	s, err := stores.Open(ctx, o)
	if err != nil {
		return nil, err
	}
	if m.Fill != nil {
		err = m.Fill(ctx, s)
	}

	closed := s.Close()
	if err == nil {
		err = closed // the last connection puts everything into the one file
	}
	if err != nil {
		return nil, fmt.Errorf("fill the template: %w", err)
	}

	return os.ReadFile(path)
}
