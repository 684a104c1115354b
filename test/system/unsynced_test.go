package system

import (
	crand "crypto/rand"
	"errors"
	"net/http"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/app/demo"
	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/procedure/admission"
)

// TestADiskThatDoesNotSync: what the engine cannot bring to the disk is promised, not confirmed, and is done
// after the next start.
func TestADiskThatDoesNotSync(t *testing.T) {
	t.Parallel()
	t.Run("decision", func(t *testing.T) {
		unsynced(t, "office.qian", http.StatusOK, func(w *town) request {
			number := w.file(t, "tjj.sun", admission.Kind, application("落不了盘的"))
			return request{
				Path: actions(w.task(t, number, "formal-review", "office.qian").ID),
				Body: decision(procedure.Accept, ""),
			}
		})
	})
	t.Run("filing", func(t *testing.T) {
		unsynced(t, "tjj.sun", http.StatusCreated, func(*town) request {
			return request{Path: "/cases", Body: filing(admission.Kind, application("落不了盘的"))}
		})
	})
}

func unsynced(t *testing.T, login string, confirmed int, prepare func(*town) request) {
	t.Parallel()
	dir := filepath.Join(t.TempDir(), "data")
	p, w := startDemo(t, nil, dir)
	q := prepare(w)
	q.Method, q.Key = "POST", crand.Text()
	who := w.as(t, login)

	// SQLite goes on writing to the one that it has open; a restart would not find it
	log := filepath.Join(dir, "temporal.db-wal")
	require.NoError(t, errors.Join(os.Rename(log, log+".aside"), os.Mkdir(log, 0o700)))
	for range 2 { // the engine has written it by the second time
		who.expect(t, http.StatusAccepted, q)
	}
	require.Equal(t, record.CommandPending, state(t, who, q.Key).State, "the record is ahead of the engine's disk")
	require.Contains(t, p.out.String(), "the disk has not taken")

	require.NoError(t, p.cmd.Process.Kill())
	<-p.exited
	require.NoError(t, errors.Join(os.Remove(log), os.Rename(log+".aside", log)))
	w = newTown(up(t, nil, dir, "--demo").url, demo.Password)
	who = w.as(t, login)
	eventually(t, "the same request is confirmed", sweepLimit, func() bool { return who.do(t, q).Status == confirmed })
	var done struct {
		State record.CommandState
		Case  string
	}
	who.get(t, "/commands/"+q.Key, &done)
	require.Equal(t, record.CommandDone, done.State)
	w.requireWhole(t, done.Case)
}
