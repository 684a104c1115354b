package backupfile

import (
	"bytes"
	"context"
	"errors"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/test/filetest"
)

func twoMembers(w *Writer) error {
	return errors.Join(w.Copy(context.Background(), "a", strings.NewReader("示例内容")),
		w.Copy(context.Background(), "files/b", strings.NewReader("second")))
}

func names(t *testing.T, dir string) (all []string) {
	t.Helper()
	entries, err := os.ReadDir(dir)
	require.NoError(t, err)
	for _, e := range entries {
		all = append(all, e.Name())
	}
	return all
}

// repacked returns a valid zip file with the members of a backup after change.
func repacked(t testing.TB, change func(members map[string]string)) []byte {
	var whole bytes.Buffer
	require.NoError(t, writeArchive(&whole, "", 0, twoMembers))
	members := filetest.Unzip(t, whole.Bytes())
	change(members)
	return filetest.Zip(t, members)
}

func TestMembersAreComparedWithTheManifest(t *testing.T) {
	t.Parallel()
	open := func(change func(map[string]string)) (*Archive, error) {
		file := repacked(t, change)
		return readArchive(t.Context(), bytes.NewReader(file), int64(len(file)), "")
	}

	for want, change := range map[string]func(map[string]string){
		"a：与清单不符":        func(m map[string]string) { m["a"] = "示例內容" },
		"c：与清单不符":        func(m map[string]string) { m["c"] = "" },
		"缺少清单上的 files/b": func(m map[string]string) { delete(m, "files/b") },
		"已损坏":            func(m map[string]string) { m[manifestName] = "{" },
		"由较新版本的程序（9）":    func(m map[string]string) { m[manifestName] = `{"format": 2, "version": "9"}` },
		"不是本系统的备份":       func(m map[string]string) { m["files/../../c"] = "" },
	} {
		_, err := open(change)
		require.ErrorContains(t, err, want)
	}

	a, err := open(func(m map[string]string) { m["files/"] = "" })
	require.NoError(t, err, "the control")
	require.Len(t, a.Manifest.Members, 2)
	a, err = open(func(m map[string]string) { delete(m, manifestName) })
	require.NoError(t, err, "as an earlier release wrote it")
	require.Nil(t, a.Manifest)
	require.True(t, a.Has("files/b"))
}

func TestEncrypted(t *testing.T) {
	t.Parallel()
	var file bytes.Buffer
	require.NoError(t, writeArchive(&file, "一句够长的口令 of words", 2, twoMembers))
	require.NotContains(t, file.String(), "示例内容")
	require.NotContains(t, file.String(), manifestName)
	for passphrase, want := range map[string]string{"": "已加密", "another": "不是备份时的口令", "一句够长的口令 of words": ""} {
		t.Run(want, func(t *testing.T) {
			t.Parallel()
			_, err := readArchive(t.Context(), bytes.NewReader(file.Bytes()), int64(file.Len()), passphrase)
			if want == "" {
				require.NoError(t, err)
			} else {
				require.ErrorContains(t, err, want)
			}
		})
	}
}

func TestFailureLeavesNothing(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	to := filepath.Join(dir, "b.zip")
	failing := func(w *Writer) error { return errors.Join(twoMembers(w), io.ErrShortWrite) }
	_, err := Write(t.Context(), to, "", 0, failing)
	require.ErrorIs(t, err, io.ErrShortWrite)
	_, err = Write(t.Context(), to+".age", "", 0, twoMembers)
	require.ErrorContains(t, err, "GONGZHI_BACKUP_PASSPHRASE")
	require.Empty(t, names(t, dir))

	killed := filepath.Join(dir, ScratchPrefix+"killed")
	inUse, err := NewScratch(dir)
	require.NoError(t, err)
	defer inUse.Remove()
	require.NoError(t, errors.Join(os.MkdirAll(filepath.Join(killed, "half"), 0o700),
		os.Mkdir(filepath.Join(inUse.Dir, "half"), 0o700)))
	_, err = Write(t.Context(), to, "", 0, twoMembers)
	require.NoError(t, err)
	require.Equal(t, []string{filepath.Base(inUse.Dir), "b.zip"}, names(t, dir))
	info, err := os.Stat(to)
	require.NoError(t, err)
	require.Equal(t, os.FileMode(0o600), info.Mode())
	_, err = Write(t.Context(), to, "", 0, twoMembers)
	require.ErrorContains(t, err, "未覆盖")
}

func FuzzRead(f *testing.F) {
	f.Add(repacked(f, func(map[string]string) {}))
	f.Add([]byte(ageHeader))
	f.Fuzz(func(t *testing.T, file []byte) {
		_, _ = readArchive(t.Context(), bytes.NewReader(file), int64(len(file)), "")
		field(file, 54)
	})
}
