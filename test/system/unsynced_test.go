package system

import (
	crand "crypto/rand"
	"errors"
	"net/http"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/demo"
	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/procedure/admission"
)

// TestADiskThatDoesNotSync: what the engine cannot bring to the disk is promised, not confirmed, and is done after the next start.
func TestADiskThatDoesNotSync(t *testing.T) {
	t.Parallel()
	dir := filepath.Join(t.TempDir(), "data")
	p := up(t, nil, dir, "--demo")
	w := newTown(p.url, demo.Password)
	number := w.file(t, "tjj.sun", admission.Kind, application("落不了盘的"))
	task := w.task(t, number, "formal-review", "office.qian")
	before := w.look(t, number).Case.Seq

	log := filepath.Join(dir, "temporal.db-wal") // SQLite goes on writing to the one that it has open; nobody can sync it by its name
	require.NoError(t, errors.Join(os.Rename(log, log+".aside"), os.Mkdir(log, 0o700)))
	accept := request{method: "POST", path: actions(task.ID), body: decision(procedure.Accept, ""), key: crand.Text()}
	for range 2 { // the engine has written it by the second time
		got := w.as(t, "office.qian").do(t, accept)
		require.Equal(t, http.StatusAccepted, got.status, "%s", got)
	}
	require.Equal(t, before, w.look(t, number).Case.Seq, "the record is ahead of the engine's disk")
	require.Contains(t, p.out.String(), "the disk has not taken")

	require.NoError(t, p.cmd.Process.Kill())
	<-p.exited
	require.NoError(t, errors.Join(os.Remove(log), os.Rename(log+".aside", log)))
	w = newTown(up(t, nil, dir, "--demo").url, demo.Password)
	office := w.as(t, "office.qian")
	eventually(t, "the same request is confirmed", sweepLimit, func() bool { return office.do(t, accept).status == http.StatusOK })
	require.Equal(t, record.CommandDone, state(t, office, accept.key).State)
	require.Greater(t, w.look(t, number).Case.Seq, before)
	var v record.Verification
	w.as(t, "audit.dou").get(t, "/cases/"+number+"/verify", &v)
	require.True(t, v.Whole(), "%+v", v)
}
