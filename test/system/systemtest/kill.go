package systemtest

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

// CopyFolder copies the database and the key of a stopped program to a new folder.
func CopyFolder(t *testing.T, dir string) (copied, path string) {
	t.Helper()
	copied = t.TempDir()
	for _, name := range []string{"gongzhi.db", "gongzhi.db-wal", "gongzhi.db-shm", "ballot.key"} {
		content, err := os.ReadFile(filepath.Join(dir, name))
		if os.IsNotExist(err) && name != "gongzhi.db" {
			continue
		}
		require.NoError(t, err)
		require.NoError(t, os.WriteFile(filepath.Join(copied, name), content, 0o600))
	}
	return copied, filepath.Join(copied, "gongzhi.db")
}
