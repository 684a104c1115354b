package system

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

// TestDoctor examines a single machine while it runs, after it has stopped, and without its engine's file.
func TestDoctor(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	settings := filepath.Join(t.TempDir(), "env")
	require.NoError(t, os.WriteFile(settings, []byte("GONGZHI_SMS_DIR = '"+dir+"/no such folder'\n"), 0o600))
	p := up(t, nil, dir)
	var out string
	eventually(t, "the workers have polled", settleLimit, func() bool {
		var code int
		out, code = runs(t, "", "doctor", "--data", dir)
		return code == 0
	})
	require.Contains(t, out, "流程引擎和数据库相配")
	p.stop(t)
	require.Contains(t, must(t, "doctor", "--data", dir), "temporal.db 是这个数据库用的那一个")

	require.NoError(t, os.Remove(filepath.Join(dir, "temporal.db")))
	failed := launch(t, []string{"GONGZHI_ENV_FILE=" + settings}, "gongzhi", "doctor", "--data", dir)
	require.Equal(t, 1, failed.ends(t))
	require.Contains(t, failed.out.String(), "2 项没有通过：引擎与数据库、短信目录")
	require.NoFileExists(t, filepath.Join(dir, "temporal.db"))
}

// TestDoctorAndStartAgree gives both the same settings: a list with a Chinese comma, and then one that
// cannot be understood.
func TestDoctorAndStartAgree(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	wrong := []string{"GONGZHI_TRUSTED_PROXIES=10.1.2.3，网关"}
	for _, args := range [][]string{{"doctor"}, {"up", "--listen=127.0.0.1:0"}} {
		p := launch(t, wrong, "gongzhi", append(args, "--data", dir)...)
		require.Equal(t, 1, p.ends(t))
		require.Contains(t, p.out.String(), "GONGZHI_TRUSTED_PROXIES：「网关」不是 IP 地址")
	}
	require.NoFileExists(t, filepath.Join(dir, "gongzhi.db"), "a refused start leaves the folder alone")

	understood := []string{"GONGZHI_TRUSTED_PROXIES=10.1.2.3，10.1.2.4"}
	require.Zero(t, launch(t, understood, "gongzhi", "doctor", "--data", dir).ends(t))
	up(t, understood, dir).stop(t)
}
