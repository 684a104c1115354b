// Package datadirtest makes data folders for tests.
package datadirtest

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/app/installation/datadir"
	"gongzhi/internal/app/installation/keyring"
	"gongzhi/internal/store"
	"gongzhi/internal/store/stores"
)

// Stopped creates a temporary data folder as a stopped program leaves it, with a migrated database and its key.
func Stopped(t *testing.T) string {
	t.Helper()
	dir := t.TempDir()
	require.NoError(t, os.Mkdir(filepath.Join(dir, datadir.FilesFolder), 0o700))
	address := "sqlite:" + filepath.Join(dir, datadir.RecordFile)
	require.NoError(t, store.Migrate(t.Context(), address))
	s, err := stores.Open(t.Context(), store.Options{URL: address})
	require.NoError(t, err)
	_, err = keyring.OpenRing(t.Context(), keyring.Keys{BallotKeyFile: filepath.Join(dir, datadir.KeyFile)}, s)
	require.NoError(t, err)
	require.NoError(t, s.Close())
	return dir
}
