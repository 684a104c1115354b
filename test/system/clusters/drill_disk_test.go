//go:build drill

package clusters

import (
	"bytes"
	"errors"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/app/demo"
	"gongzhi/internal/procedure"
	"gongzhi/test/system/systemtest"
)

// TestDrillDisk runs the single program on a small ext4 in a file, so it needs root. A power cut is a copy of that
// file: what the kernel has not written to it is gone. Then the disk fills up, and gets room again.
func TestDrillDisk(t *testing.T) {
	if os.Geteuid() != 0 {
		t.Skip("only root may mount a file system")
	}
	mkfs := systemtest.Installed(t, "mkfs.ext4", "need-ext4")
	systemtest.Installed(t, "mount", "need-ext4")
	work := t.TempDir()
	sh := func(script string) {
		cmd := exec.Command("sh", "-ec", script)
		cmd.Dir = work
		out, err := cmd.CombinedOutput()
		require.NoError(t, err, "%s: %s", script, out)
	}
	const mount = "mount -o loop,commit=600 image disk"
	sh("mkdir disk; truncate -s 160M image; " + mkfs + " -q -m 0 -E lazy_itable_init=0,lazy_journal_init=0 image; " +
		mount)
	t.Cleanup(func() { sh("umount disk") })
	dir, r := filepath.Join(work, "disk", "data"), systemtest.Random(t)
	var written []systemtest.Acknowledged
	var p *systemtest.Program
	var thisTown *systemtest.Town
	whole := func() {
		db := systemtest.OpenFile(t, filepath.Join(dir, "gongzhi.db"))
		defer db.Close()
		systemtest.Eventually(t, "every command is settled", 2*systemtest.SweepLimit,
			func() bool { return systemtest.Pending(t, db) == 0 })
		require.Empty(t, systemtest.Lost(t, db, written))
		systemtest.Must(t, "verify", "all", "--data", dir)
	}
	start := func() {
		p, thisTown = systemtest.StartDemo(t, nil, dir)
		signInCrowd(t, thisTown)
	}
	const cuts = 10
	for cut := range cuts {
		start()
		number := thisTown.File(t, "tjj.sun", admission.Kind, systemtest.Application("有附件的"))
		var paper struct{ ID string }
		thisTown.As(t, "office.qian").
			Do(t, systemtest.Upload("意见.txt", []byte("第 "+strconv.Itoa(cut)+" 次"))).
			Read(t, &paper)
		thisTown.Answer(t, "office.qian", number, "formal-review", procedure.Accept, "", paper.ID)
		k := &systemtest.Crowd{Town: thisTown, After: 10 + r.Int64N(30), Strike: func() { _ = p.Cmd.Process.Kill() }}
		k.Work(r.Uint64())
		<-p.Exited
		require.Empty(t, k.Failures)
		written = append(written, k.Written...)
		sh("echo the control >disk/unsynced; cp image cut; umount disk; mv cut image; " + mount +
			"; [ ! -s disk/unsynced ]")
	}
	start()
	whole()
	t.Logf("%d power cuts, %d writes acknowledged", cuts, len(written))

	record := systemtest.OpenFile(t, filepath.Join(dir, "gongzhi.db"))
	_, err := record.Exec("PRAGMA wal_checkpoint(TRUNCATE)") // or its log would have room of its own
	require.NoError(t, errors.Join(err, record.Close()))
	sh("! cat /dev/zero >disk/ballast")
	full, err := thisTown.As(t, "office.qian").Send(systemtest.Upload("凭证.txt", bytes.Repeat([]byte("没有地方了"), 100_000)))
	require.NoError(t, err)
	require.True(t, full.Status == http.StatusServiceUnavailable && full.Says("server.disk_full"), "%s", full)
	k, stop := systemtest.Busy(t, thisTown)
	systemtest.Eventually(t, "writes are refused", 2*systemtest.SweepLimit, func() bool {
		k.Mu.Lock()
		defer k.Mu.Unlock()
		return len(k.Unknown)+len(k.Failures) > 0
	})
	require.NoError(t, os.Remove(filepath.Join(work, "disk", "ballast")))
	k.More(t, 20)
	stop()
	require.Empty(t, k.Failures)
	t.Logf("with the disk full %d writes were refused", len(k.Unknown))
	written = slices.Concat(written, k.Written, k.Repeat(t))
	whole()
	systemtest.GoOn(t, thisTown)
}

// TestDrillNearlyFullDisk fills the disk of the backups, which is a small tmpfs, so it needs root.
func TestDrillNearlyFullDisk(t *testing.T) {
	if os.Geteuid() != 0 {
		t.Skip("only root may mount a file system")
	}
	disk := t.TempDir()
	require.NoError(t, syscall.Mount("tmpfs", disk, "tmpfs", 0, "size=64m"))
	t.Cleanup(func() { require.NoError(t, syscall.Unmount(disk, 0)) })
	ballast := filepath.Join(disk, "ballast")
	require.NoError(t, os.WriteFile(ballast, make([]byte, 59<<20), 0o600))
	p := systemtest.Up(t, []string{"GONGZHI_BACKUP_DIR=" + disk}, systemtest.RealFolder(t, demo.Password))
	w := systemtest.NewTown(p.URL, demo.Password)
	waitForAlert(t, w, "备份目录所在磁盘空间不足")
	require.NoError(t, os.Remove(ballast))
	waitForEndOfAlert(t, w, "备份目录所在磁盘空间不足")
}
