package clusters

import (
	crand "crypto/rand"
	"errors"
	"net/http"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/app/demo"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/test/system/systemtest"
)

// TestADiskThatDoesNotSync: what the engine cannot bring to the disk is promised, not confirmed, and is done
// after the next start.
func TestADiskThatDoesNotSync(t *testing.T) {
	t.Parallel()
	t.Run("decision", func(t *testing.T) {
		unsynced(t, "office.qian", http.StatusOK, func(w *systemtest.Town) request {
			number := w.File(t, "tjj.sun", admission.Kind, systemtest.Application("落不了盘的"))
			return request{
				Path: systemtest.ActionsPath(w.Task(t, number, "formal-review", "office.qian").ID),
				Body: systemtest.Decision(procedure.Accept, ""),
			}
		})
	})
	t.Run("filing", func(t *testing.T) {
		unsynced(t, "tjj.sun", http.StatusCreated, func(*systemtest.Town) request {
			return request{Path: "/cases", Body: systemtest.Filing(admission.Kind, systemtest.Application("落不了盘的"))}
		})
	})
}

func unsynced(t *testing.T, login string, confirmed int, prepare func(*systemtest.Town) request) {
	t.Parallel()
	dir := filepath.Join(t.TempDir(), "data")
	p, w := systemtest.StartDemo(t, nil, dir)
	q := prepare(w)
	q.Method, q.Key = "POST", crand.Text()
	who := w.As(t, login)

	// SQLite goes on writing to the one that it has open; a restart would not find it
	log := filepath.Join(dir, "temporal.db-wal")
	require.NoError(t, errors.Join(os.Rename(log, log+".aside"), os.Mkdir(log, 0o700)))
	for range 2 { // the engine has written it by the second time
		who.Expect(t, http.StatusAccepted, q)
	}
	require.Equal(t, record.CommandPending, systemtest.CommandState(t, who, q.Key).State,
		"the record is ahead of the engine's disk")
	require.Contains(t, p.Out.String(), "the disk has not taken")

	require.NoError(t, p.Cmd.Process.Kill())
	<-p.Exited
	require.NoError(t, errors.Join(os.Remove(log), os.Rename(log+".aside", log)))
	w = systemtest.NewTown(systemtest.Up(t, nil, dir, "--demo").URL, demo.Password)
	who = w.As(t, login)
	systemtest.Eventually(t, "the same request is confirmed", systemtest.SweepLimit,
		func() bool { return who.Do(t, q).Status == confirmed })
	var done struct {
		State record.CommandState
		Case  string
	}
	who.Get(t, "/commands/"+q.Key, &done)
	require.Equal(t, record.CommandDone, done.State)
	w.RequireWhole(t, done.Case)
}
