package clusters

import (
	"encoding/json"
	"net/http"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/app/demo"
	"gongzhi/internal/procedure"
	"gongzhi/internal/store/storetest"
	"gongzhi/test/system/systemtest"
)

// signInCrowd opens the sessions of a crowd and of the operator before anything is killed.
func signInCrowd(t *testing.T, w *systemtest.Town) {
	t.Helper()
	for _, login := range append(systemtest.Workers, "tjj.sun", "ops.bai") {
		w.As(t, login)
	}
}

// TestKilledAndStartedAgain kills the program under load at random moments. Nothing it acknowledged may be missing,
// every open case goes on, timers fire, the record is whole, and the projections are those of the record.
func TestKilledAndStartedAgain(t *testing.T) {
	t.Parallel()
	r := systemtest.Random(t)
	dir := t.TempDir()
	file := filepath.Join(dir, "gongzhi.db")
	var written []systemtest.Acknowledged
	var alone string
	var w *systemtest.Town
	for round := range 3 {
		p := systemtest.Up(t, nil, dir, "--demo")
		if w == nil {
			w = systemtest.NewTown(p.URL, demo.Password)
			alone = w.File(t, "tjj.sun", admission.Kind, systemtest.Application(systemtest.LeftAlone))
		}
		w = w.Moved(p.URL)
		signInCrowd(t, w)
		db := systemtest.OpenFile(t, file)
		require.Empty(t, systemtest.Lost(t, db, written), "round %d: lost", round)
		systemtest.GoOn(t, w)

		c := &systemtest.Crowd{Town: w, After: 5 + r.Int64N(60), Strike: func() { _ = p.Cmd.Process.Kill() }}
		c.Work(r.Uint64())
		<-p.Exited
		require.Empty(t, c.Failures)
		t.Logf("round %d: killed at write %d: %d acknowledged, %d refused, %d without an answer",
			round, c.After, len(c.Written), c.Refused, len(c.Unknown))
		require.NotEmpty(t, c.Written, "nothing was acknowledged: the round proves nothing")
		written = append(written, c.Written...)
		require.NoError(t, db.Close())
	}

	p := systemtest.Up(t, nil, dir, "--demo")
	w = w.Moved(p.URL)
	db := systemtest.OpenFile(t, file)
	require.Empty(t, systemtest.Lost(t, db, written))
	systemtest.Eventually(t, "the relay settles every command", systemtest.SweepLimit,
		func() bool { return systemtest.Pending(t, db) == 0 })
	require.Empty(t, systemtest.Lost(t, db, written), "after the relay")
	systemtest.GoOn(t, w)

	// The formal review was due on 10 September; its timers were set before four deaths.
	w.Jump(t, systemtest.Moment(t, "2026-09-11 10:00"))
	systemtest.Eventually(t, "the reminders of the case that nobody works on", systemtest.SettleLimit, func() bool {
		return reminded(t, w, alone, procedure.RungEscalate)
	})
	for _, rung := range []procedure.Rung{procedure.RungYellow, procedure.RungDue, procedure.RungRed} {
		require.True(t, reminded(t, w, alone, rung), rung)
	}
	require.NoError(t, db.Close())
	p.StopCleanly(t)
	systemtest.WholeAndRebuilt(t, dir)
	noticesWhatIsMissing(t, dir, written)
}

func reminded(t *testing.T, w *systemtest.Town, number string, rung procedure.Rung) bool {
	t.Helper()
	return slices.ContainsFunc(w.Events(t, number), func(e procedure.Event) bool {
		var r procedure.Reminded
		return e.Type == procedure.TaskReminded && json.Unmarshal(e.Data, &r) == nil && r.Rung == rung
	})
}

// noticesWhatIsMissing is the control of the check for lost writes, on a copy: without its events, without its
// row, and unsettled.
func noticesWhatIsMissing(t *testing.T, dir string, written []systemtest.Acknowledged) {
	t.Helper()
	i := slices.IndexFunc(written, func(a systemtest.Acknowledged) bool { return a.Status == http.StatusOK })
	j := slices.IndexFunc(written, func(a systemtest.Acknowledged) bool { return a.Status == http.StatusCreated })
	require.GreaterOrEqual(t, min(i, j), 0)
	for spoil, id := range map[string]string{
		"DELETE FROM events WHERE command = ?":                   written[i].ID,
		"UPDATE commands SET state = 'pending' WHERE id = ?":     written[j].ID,
		"UPDATE commands SET id = id || 'x' WHERE id = ?":        written[i].ID,
		"UPDATE events SET command = '' WHERE command = ?":       written[j].ID,
		"UPDATE commands SET state = 'refused' WHERE id = ?":     written[i].ID,
		"UPDATE events SET note = note || '改' WHERE command = ?": written[i].ID,
	} {
		copied, path := systemtest.CopyFolder(t, dir)
		db := systemtest.OpenFile(t, path)
		number := storetest.QueryRows(t, db, "SELECT case_number FROM commands WHERE id = ?", id)[0]
		_, err := db.ExecContext(t.Context(), spoil, id)
		require.NoError(t, err, spoil)
		found := systemtest.Lost(t, db, written)
		require.NoError(t, db.Close())
		if !strings.Contains(spoil, "note") {
			require.Len(t, found, 1, spoil)
			require.Contains(t, found[0], id, spoil)
		}
		if strings.Contains(spoil, "events") {
			out, code := systemtest.Run(t, "", "verify", "case", number, "--data", copied)
			require.NotZero(t, code, "%s: %s", spoil, out)
			require.Contains(t, out, "记录被改动过", spoil)
		}
	}
}
