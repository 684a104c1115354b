package recovery

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/app/demo"
	"gongzhi/internal/procedure"
	"gongzhi/internal/store/storetest"
	"gongzhi/test/filetest"
	"gongzhi/test/system/systemtest"
)

// mustFail runs a command that has to fail, and gives what it said.
func mustFail(t *testing.T, args ...string) string {
	t.Helper()
	out, code := systemtest.Run(t, "", args...)
	require.NotZero(t, code, "gongzhi %v: %s", args, out)
	return out
}

// TestBackup: what a running program has confirmed goes on in another place, and a drill names what is wrong.
func TestBackup(t *testing.T) {
	t.Parallel()
	dir, away := t.TempDir(), t.TempDir()
	backup, restored := filepath.Join(away, "backup.zip"), filepath.Join(away, "restored")
	require.Contains(t, mustFail(t, "backup", backup, "--data", dir), "gongzhi.db")
	p := systemtest.Up(t, nil, dir, "--demo")
	systemtest.Must(t, "demo", "admission", "--url", p.URL) // it has vouchers
	w := systemtest.NewTown(p.URL, demo.Password)
	form := systemtest.Application("恢复以后接着办")
	form.Start, form.End = form.Start.AddDays(200), form.End.AddDays(200)
	number := w.File(t, "tjj.sun", admission.Kind, form)
	w.Answer(t, "office.qian", number, "formal-review", procedure.Accept, "")
	systemtest.Must(t, "backup", backup, "--data", dir)
	verified := systemtest.Must(t, "verify", "all", "--data", dir)
	lost := w.File(t, "tjj.sun", admission.Kind, systemtest.Soon("备份以后的"))
	p.Kill()

	require.Contains(t, mustFail(t, "backup", backup, "--data", dir), "未覆盖")
	require.Contains(t, mustFail(t, "restore", backup, "--data", dir), "已存在")
	said := systemtest.Must(t, "restore", backup, "--data", restored)
	require.Contains(t, said, verified)
	require.Regexp(t, `跳过 \d{4,} 个`, said)
	w = w.Moved(systemtest.Up(t, nil, restored, "--demo").URL)
	w.Answer(t, "jd01.jin", number, "street-hearing", procedure.Agree, "")
	require.NotEqual(t, lost, w.File(t, "tjj.sun", admission.Kind, systemtest.Soon("恢复以后的")))

	whole := filetest.Read(t, backup)
	whole[1000] ^= 1
	for why, content := range map[string][]byte{"已损坏": whole, "不是完整的备份": whole[:len(whole)/2]} {
		require.NoError(t, os.WriteFile(backup, content, 0o600))
		require.Contains(t, mustFail(t, "restore", backup, "--data", restored+"2"), why)
	}
	left, err := os.ReadDir(away)
	require.NoError(t, err)
	require.Len(t, left, 2, "nothing half done")

	database := filepath.Join(dir, "gongzhi.db")
	file := storetest.QueryRows(t, systemtest.OpenFile(t, database),
		"SELECT sha256 FROM attachments WHERE case_number <> ''")[0]
	require.NoError(t, os.WriteFile(filepath.Join(dir, "files", file), []byte("另一张凭证"), 0o600))
	require.Contains(t, mustFail(t, "verify", "all", "--data", dir), "」被改动过")
	require.NoError(t, os.Remove(filepath.Join(dir, "files", file)))
	systemtest.ExecOn(t, database, "UPDATE chains SET hash = 'another' WHERE case_number = ?", number)
	require.Regexp(t, "(?s)"+number+" 第 .*缺少附件", mustFail(t, "verify", "all", "--data", dir))
}

func TestVersionsAndMistypedCommands(t *testing.T) {
	t.Parallel()
	for _, name := range []string{"gongzhi", "gongzhi-server", "gongzhi-worker"} {
		for _, ask := range []string{"version", "--version"} {
			out, err := systemtest.Command(t.Context(), nil, name, ask).Output()
			require.NoError(t, err)
			require.Regexp(t, "^"+name+` (dev|\d\S*)\n$`, string(out))
		}
		out, err := systemtest.Command(t.Context(), nil, name, "nonsense").CombinedOutput()
		require.Error(t, err)
		require.Contains(t, string(out), "命令「nonsense」不存在")
	}
	for _, group := range []string{"demo", "verify", "unit"} {
		require.Contains(t, mustFail(t, group, "nonsense"), "命令「nonsense」不存在")
		require.Contains(t, systemtest.Must(t, group), "Available Commands")
	}
}
