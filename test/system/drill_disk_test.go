//go:build drill

package system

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

	"gongzhi/app/demo"
	"gongzhi/procedure"
	"gongzhi/procedure/admission"
)

// TestDrillDisk runs the single program on a small ext4 in a file, so it needs root. A power cut is a copy of that
// file: what the kernel has not written to it is gone. Then the disk fills up, and gets room again.
func TestDrillDisk(t *testing.T) {
	if os.Geteuid() != 0 {
		t.Skip("only root may mount a file system")
	}
	mkfs := installed(t, "mkfs.ext4", "need-ext4")
	installed(t, "mount", "need-ext4")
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
	dir, r := filepath.Join(work, "disk", "data"), random(t)
	var written []acknowledged
	var p *program
	var thisTown *town
	whole := func() {
		db := openFile(t, filepath.Join(dir, "gongzhi.db"))
		defer db.Close()
		eventually(t, "every command is settled", 2*sweepLimit, func() bool { return pending(t, db) == 0 })
		require.Empty(t, lost(t, db, written))
		must(t, "verify", "all", "--data", dir)
	}
	start := func() {
		p, thisTown = startDemo(t, nil, dir)
		thisTown.signInCrowd(t)
	}
	const cuts = 10
	for cut := range cuts {
		start()
		number := thisTown.file(t, "tjj.sun", admission.Kind, application("有附件的"))
		var paper struct{ ID string }
		thisTown.as(t, "office.qian").do(t, upload("意见.txt", []byte("第 "+strconv.Itoa(cut)+" 次"))).read(t, &paper)
		thisTown.answer(t, "office.qian", number, "formal-review", procedure.Accept, "", paper.ID)
		k := &crowd{town: thisTown, after: 10 + r.Int64N(30), strike: func() { _ = p.cmd.Process.Kill() }}
		k.work(r.Uint64())
		<-p.exited
		require.Empty(t, k.failures)
		written = append(written, k.written...)
		sh("echo the control >disk/unsynced; cp image cut; umount disk; mv cut image; " + mount +
			"; [ ! -s disk/unsynced ]")
	}
	start()
	whole()
	t.Logf("%d power cuts, %d writes acknowledged", cuts, len(written))

	record := openFile(t, filepath.Join(dir, "gongzhi.db"))
	_, err := record.Exec("PRAGMA wal_checkpoint(TRUNCATE)") // or its log would have room of its own
	require.NoError(t, errors.Join(err, record.Close()))
	sh("! cat /dev/zero >disk/ballast")
	full, err := thisTown.as(t, "office.qian").send(upload("凭证.txt", bytes.Repeat([]byte("没有地方了"), 100_000)))
	require.NoError(t, err)
	require.True(t, full.Status == http.StatusServiceUnavailable && full.says("server.disk_full"), "%s", full)
	k, stop := busy(t, thisTown)
	eventually(t, "writes are refused", 2*sweepLimit, func() bool {
		k.mu.Lock()
		defer k.mu.Unlock()
		return len(k.unknown)+len(k.failures) > 0
	})
	require.NoError(t, os.Remove(filepath.Join(work, "disk", "ballast")))
	k.more(t, 20)
	stop()
	require.Empty(t, k.failures)
	t.Logf("with the disk full %d writes were refused", len(k.unknown))
	written = slices.Concat(written, k.written, k.repeat(t))
	whole()
	goOn(t, thisTown)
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
	p := up(t, []string{"GONGZHI_BACKUP_DIR=" + disk}, realFolder(t, demo.Password))
	w := newTown(p.url, demo.Password)
	w.waitForAlert(t, "备份目录所在磁盘空间不足")
	require.NoError(t, os.Remove(ballast))
	w.waitForEndOfAlert(t, "备份目录所在磁盘空间不足")
}
