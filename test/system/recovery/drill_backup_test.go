//go:build drill

package recovery

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/app/demo"
	"gongzhi/test/system/systemtest"
)

// TestDrillBackupWhileWorking: backups of one machine disturb nobody, and the last goes on with all that was
// acknowledged before it. The daily backup is encrypted, and health and metrics follow it.
func TestDrillBackupWhileWorking(t *testing.T) {
	t.Parallel()
	dir, away := t.TempDir(), t.TempDir()
	secrets := []string{"GONGZHI_PAYLOAD_KEY=" + strings.Repeat("0c", 32), "GONGZHI_BACKUP_PASSPHRASE=一句够长的口令 of words"}
	run := func(env []string, args ...string) (string, error) {
		out, err := systemtest.Command(t.Context(), env, "gongzhi", args...).CombinedOutput()
		return string(out), err
	}
	p := systemtest.Up(t, append(secrets, "GONGZHI_BACKUP_DIR="+filepath.Join(away, "absent")), dir, "--demo",
		"--metrics", "127.0.0.1:0")
	shows := func(p *systemtest.Program, line string) {
		systemtest.Eventually(t, line, systemtest.SettleLimit, func() bool {
			at := systemtest.MeasuresAt.FindStringSubmatch(p.Out.String())
			return at != nil && strings.Contains(systemtest.Fetch(t, at[1]+"/metrics", 200), line)
		})
	}
	shows(p, "gongzhi_backup_failed 1")
	w := systemtest.NewTown(p.URL, demo.Password)
	var over atomic.Bool
	var working sync.WaitGroup
	k := &systemtest.Crowd{Town: w, Over: over.Load, Strike: func() {}}
	seed := systemtest.Random(t).Uint64()
	working.Go(func() { k.Work(seed) })
	stop := func() { over.Store(true); working.Wait() }
	defer stop()
	var written []systemtest.Acknowledged
	var last string
	for i := range 5 {
		written, last = k.More(t, 10), filepath.Join(away, fmt.Sprintf("%d.zip", i))
		out, err := run(nil, "backup", last, "--data", dir)
		require.NoError(t, err, out)
	}
	stop()
	require.Empty(t, k.Failures)
	shows(p, "gongzhi_backup_failed 0")
	p.Kill()

	restored := filepath.Join(away, "restored")
	out, err := run(nil, "restore", last, "--data", restored+"-without-key")
	require.Error(t, err)
	require.Contains(t, out, "缺少引擎密钥")
	out, err = run(secrets, "restore", last, "--data", restored)
	require.NoError(t, err, out)
	t.Log(out)
	daily := t.TempDir()
	p = systemtest.Up(t, append(secrets, "GONGZHI_BACKUP_DIR="+daily), restored, "--demo", "--metrics", "127.0.0.1:0")
	db := systemtest.OpenFile(t, filepath.Join(restored, "gongzhi.db"))
	systemtest.Eventually(t, "what was under way is settled", systemtest.SweepLimit,
		func() bool { return systemtest.Pending(t, db) == 0 })
	require.Empty(t, systemtest.Lost(t, db, written))
	systemtest.GoOn(t, w.Moved(p.URL))

	systemtest.Eventually(t, "the daily backup is taken", systemtest.SweepLimit, func() bool {
		return strings.Contains(p.Out.String(), "backup written and checked")
	})
	shows(p, "gongzhi_backup_age_seconds ")
	files, err := os.ReadDir(daily)
	require.NoError(t, err)
	require.Regexp(t, `^gongzhi-auto-\d{8}-\d{6}\.zip\.age$`, files[0].Name())
	out, err = run(secrets, "restore", filepath.Join(daily, files[0].Name()), "--data", restored+"-daily")
	require.NoError(t, err, out)
}
