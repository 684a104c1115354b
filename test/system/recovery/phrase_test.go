package recovery

import (
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/apiclient"
	"gongzhi/internal/app/installation/backupfile"
	"gongzhi/test/filetest"
	"gongzhi/test/system/systemtest"
)

// TestADistrictWithoutSettingsBacksItselfUp: the phrase that set-up shows is all that another machine needs.
func TestADistrictWithoutSettingsBacksItselfUp(t *testing.T) {
	t.Parallel()
	const name, password = "示例-首任", "Nine-Rivers-2026"
	data := filepath.Join(t.TempDir(), "data")
	p := systemtest.Up(t, nil, data)
	systemtest.Stranger(p.URL).Post(t, "/founding", map[string]any{
		"secret":   regexp.MustCompile(`/start#(\S+)`).FindStringSubmatch(p.Out.String())[1],
		"district": map[string]any{"code": "QL", "name": "青岚区"},
		"user":     map[string]any{"id": "first", "name": name, "password": password},
	}, nil)
	w := systemtest.NewTown(p.URL, password)
	isAsked := func() bool {
		var me map[string]any
		w.As(t, "first").Get(t, "/session", &me)
		return me["needs_phrase"] == true
	}
	typeBack := func(phrase string, status int) {
		body := map[string]any{"phrase": phrase}
		w.As(t, "first").Expect(t, status, apiclient.Request{Method: "PUT", Path: "/backup-phrase", Body: body})
	}

	var shown struct{ Phrase string }
	w.As(t, "first").Post(t, "/backup-phrase", nil, &shown)
	typeBack(backupfile.NewPhrase(), http.StatusUnprocessableEntity)
	require.True(t, isAsked())
	require.NoDirExists(t, data+"-backups", "no backup that nobody can open")
	typed := strings.ReplaceAll(shown.Phrase, "-", " ")
	typeBack(typed, http.StatusNoContent)
	typeBack(typed, http.StatusNoContent)
	typeBack(backupfile.NewPhrase(), http.StatusConflict)
	require.False(t, isAsked())

	daily := awaitDailyBackup(t, p, data)
	p.StopCleanly(t)
	require.True(t, systemtest.InFolder(t, data, name))
	require.False(t, systemtest.InFolder(t, data+"-backups", name))
	require.False(t, systemtest.InFolder(t, data, shown.Phrase))
	require.NotContains(t, p.Out.String(), shown.Phrase)

	require.NoError(t, os.RemoveAll(data))
	systemtest.Must(t, "restore", daily, "--data", data)

	elsewhere := filepath.Join(t.TempDir(), "data")
	copied := filepath.Join(t.TempDir(), "copy.zip.age")
	require.NoError(t, os.WriteFile(copied, filetest.Read(t, daily), 0o600))
	require.Contains(t, mustFail(t, "restore", copied, "--data", elsewhere), "本机没有能打开它的口令")
	said, _ := systemtest.Run(t, backupfile.NewPhrase(), "restore", copied, "--data", elsewhere)
	require.Contains(t, said, "口令不正确")
	said, code := systemtest.Run(t, typed+"\n", "restore", copied, "--data", elsewhere)
	require.Zero(t, code, said)

	p = systemtest.Up(t, nil, elsewhere)
	w = w.Moved(p.URL)
	require.False(t, isAsked())
	awaitDailyBackup(t, p, elsewhere)
	require.Equal(t, shown.Phrase+"\n", string(filetest.Read(t, elsewhere+".phrase")))

	require.NoError(t, os.Remove(elsewhere+".phrase"))
	require.Contains(t, mustFail(t, "backup", copied+"2", "--data", elsewhere), "没有恢复口令")
	require.True(t, isAsked())
}

// awaitDailyBackup returns the only backup in the default folder, once it is there.
func awaitDailyBackup(t *testing.T, p *systemtest.Program, data string) string {
	t.Helper()
	systemtest.Eventually(t, "the daily backup is taken", systemtest.SweepLimit, func() bool {
		return strings.Contains(p.Out.String(), "backup written and checked")
	})
	files, err := filepath.Glob(data + "-backups/*.zip.age")
	require.NoError(t, err)
	require.Len(t, files, 1)
	return files[0]
}
