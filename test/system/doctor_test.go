package system

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/test/system/systemtest"
)

// TestDoctor examines a single machine while it runs, after it has stopped, and without its engine's file.
func TestDoctor(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	settings := filepath.Join(t.TempDir(), "env")
	require.NoError(t, os.WriteFile(settings, []byte("GONGZHI_SMS_DIR = '"+dir+"/no such folder'\n"), 0o600))
	p := systemtest.Up(t, nil, dir)
	var out string
	systemtest.Eventually(t, "the workers have polled", systemtest.SettleLimit, func() bool {
		var code int
		out, code = systemtest.Run(t, "", "doctor", "--data", dir)
		return code == 0
	})
	require.Contains(t, out, "流程引擎和数据库相配")
	p.Stop(t)
	require.Contains(t, systemtest.Must(t, "doctor", "--data", dir), "temporal.db 是这个数据库用的那一个")

	require.NoError(t, os.Remove(filepath.Join(dir, "temporal.db")))
	failed := systemtest.Launch(t, []string{"GONGZHI_ENV_FILE=" + settings}, "gongzhi", "doctor", "--data", dir)
	require.Equal(t, 1, failed.Ends(t))
	require.Contains(t, failed.Out.String(), "2 项没有通过：引擎与数据库、短信目录")
	require.NoFileExists(t, filepath.Join(dir, "temporal.db"))
}

// TestDoctorAndStartAgree gives both the same settings: a list with a Chinese comma, and then one that
// cannot be understood.
func TestDoctorAndStartAgree(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	wrong := []string{"GONGZHI_TRUSTED_PROXIES=10.1.2.3，网关"}
	for _, args := range [][]string{{"doctor"}, {"up", "--listen=127.0.0.1:0"}} {
		p := systemtest.Launch(t, wrong, "gongzhi", append(args, "--data", dir)...)
		require.Equal(t, 1, p.Ends(t))
		require.Contains(t, p.Out.String(), "GONGZHI_TRUSTED_PROXIES：「网关」不是 IP 地址")
	}
	require.NoFileExists(t, filepath.Join(dir, "gongzhi.db"), "a refused start leaves the folder alone")

	understood := []string{"GONGZHI_TRUSTED_PROXIES=10.1.2.3，10.1.2.4"}
	require.Zero(t, systemtest.Launch(t, understood, "gongzhi", "doctor", "--data", dir).Ends(t))
	systemtest.Up(t, understood, dir).Stop(t)
}
