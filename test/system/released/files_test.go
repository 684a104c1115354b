package released

import (
	"crypto/rand"
	"crypto/sha256"
	"encoding/hex"
	"net/http"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/app/installation/datadir"
	"gongzhi/internal/app/installation/filestore"
	"gongzhi/internal/store/storetest"
	"gongzhi/test/filetest"
	"gongzhi/test/system/systemtest"
)

// TestReleasedFilesAreEncrypted kills the program twice while it encrypts the stored files of a release. The third
// start finishes the work, and every attachment is whole.
func TestReleasedFilesAreEncrypted(t *testing.T) {
	t.Parallel()
	for _, release := range releases(t) {
		t.Run(filepath.Base(release), func(t *testing.T) {
			t.Parallel()
			dir, k := OpenKept(t, filepath.Join(release, "data.tar.gz"))
			data := filepath.Join(dir, "data")
			files := filepath.Join(data, datadir.FilesFolder)
			db := systemtest.OpenFile(t, filepath.Join(data, datadir.RecordFile))
			id := storetest.QueryRows(t, db, "SELECT min(id) FROM attachments WHERE case_number = $1", k.Cases["works"])
			name := storetest.QueryRows(t, db, "SELECT sha256 FROM attachments WHERE id = $1", id[0])
			require.NoError(t, db.Close())
			original := filetest.Read(t, filepath.Join(files, name[0]))

			for interrupted := 0; interrupted < 2; {
				if killWhileEncrypting(t, data) {
					interrupted++
				}
			}

			p, w := systemtest.StartDemo(t, nil, data)
			systemtest.Eventually(t, "all files are encrypted", systemtest.SettleLimit, func() bool {
				return clearFiles(t, files) == nil
			})
			served := w.As(t, Organiser).Expect(t, http.StatusOK, request{Method: "GET", Path: "/attachments/" + id[0]})
			require.Equal(t, original, served.Body)
			p.StopCleanly(t)
			require.Regexp(t, `\d+ 个附件\n记录完整`, systemtest.Must(t, "verify", "all", "--data", data))
		})
	}
}

// killWhileEncrypting adds clear files that prolong the work, starts the program, and kills it once it has encrypted a
// third of the clear files. It reports whether any were left.
func killWhileEncrypting(t *testing.T, data string) bool {
	t.Helper()
	files := filepath.Join(data, datadir.FilesFolder)
	content := make([]byte, 128<<10)
	for range 100 {
		copy(content, rand.Text())
		sum := sha256.Sum256(content)
		require.NoError(t, os.WriteFile(filepath.Join(files, hex.EncodeToString(sum[:])), content, 0o600))
	}

	left := clearFiles(t, files)
	watched := left[len(left)/3]
	before, err := os.Stat(watched)
	require.NoError(t, err)
	p := systemtest.Launch(t, nil, "gongzhi", "up", "--data", data, "--listen", "127.0.0.1:0", "--demo")
	require.Eventually(t, func() bool {
		now, err := os.Stat(watched)
		return err == nil && now.Size() != before.Size()
	}, systemtest.StartLimit, time.Millisecond)

	p.Kill()
	return clearFiles(t, files) != nil
}

// clearFiles returns the paths of the stored files in a folder that are not encrypted, sorted.
func clearFiles(t *testing.T, folder string) (paths []string) {
	t.Helper()
	entries, err := os.ReadDir(folder)
	require.NoError(t, err)

	for _, entry := range entries {
		path := filepath.Join(folder, entry.Name())
		if filestore.IsContentName(entry.Name()) && filestore.IsClear(entry.Name(), filetest.Read(t, path)) {
			paths = append(paths, path)
		}
	}
	return paths
}
