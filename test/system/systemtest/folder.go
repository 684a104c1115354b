package systemtest

import (
	"bytes"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/store"
	"gongzhi/test/filetest"
)

// RealFolder returns a data folder that is no demonstration, with the people of 星梧区.
func RealFolder(t *testing.T, password string) string {
	t.Helper()
	data := t.TempDir()
	address := "sqlite:" + filepath.Join(data, "gongzhi.db")
	require.NoError(t, store.Migrate(t.Context(), address))
	SeedDistrict(t, address, password)
	return data
}

// InEngineFiles searches every file of the engine, its backups and logs included.
func InEngineFiles(t *testing.T, dir, text string) bool {
	t.Helper()
	files, err := filepath.Glob(filepath.Join(dir, "temporal*"))
	require.NoError(t, err)
	require.NotEmpty(t, files)
	for _, file := range files {
		content := filetest.Read(t, file)
		if bytes.Contains(content, []byte(text)) {
			return true
		}
	}
	return false
}

// InFolder searches every file of a data folder: both databases, their logs and the attachments.
func InFolder(t *testing.T, dir, text string) (found bool) {
	t.Helper()
	require.NoError(t, filepath.WalkDir(dir, func(path string, d fs.DirEntry, err error) error {
		if err != nil || !d.Type().IsRegular() {
			return err
		}
		content, err := os.ReadFile(path)
		found = found || bytes.Contains(content, []byte(text))
		return err
	}))
	return found
}

// LoseEngine deletes the engine's data in a folder.
func LoseEngine(t *testing.T, data string) {
	t.Helper()
	files, err := filepath.Glob(filepath.Join(data, "temporal.db*"))
	require.NoError(t, err)
	for _, file := range files {
		require.NoError(t, os.Remove(file))
	}
}

// ExecOn executes a statement on a SQLite file.
func ExecOn(t *testing.T, file, statement string, args ...any) {
	t.Helper()
	db := OpenFile(t, file)
	_, err := db.ExecContext(t.Context(), statement, args...)
	require.NoError(t, errors.Join(err, db.Close()))
}

// LoseAnswers deletes the stored answers of a case, without which it cannot be rebuilt.
func LoseAnswers(t *testing.T, data, number string) {
	t.Helper()
	ExecOn(t, filepath.Join(data, "gongzhi.db"),
		`DELETE FROM commands WHERE case_number = ? AND body LIKE '%"action":"answer"%'`, number)
}
