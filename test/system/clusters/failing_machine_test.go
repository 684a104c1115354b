package clusters

import (
	"crypto/rand"
	"database/sql"
	"encoding/json"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/alexedwards/scs/v2"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/app/demo"
	"gongzhi/internal/app/installation/backupfile"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/storetest"
	"gongzhi/server/opsapi"
	"gongzhi/test/need"
	"gongzhi/test/pgtest"
	"gongzhi/test/system/systemtest"
)

// listsIncident has the detectors look, and reports whether an unresolved incident says text.
func listsIncident(t *testing.T, w *systemtest.Town, text string) bool {
	t.Helper()
	operator := w.As(t, "ops.bai")
	operator.Post(t, "/incidents/sweep", nil, nil)
	var page record.Page[opsapi.IncidentView]
	operator.Get(t, "/incidents?limit=200", &page)
	return slices.ContainsFunc(page.Items, func(i opsapi.IncidentView) bool {
		return strings.Contains(i.Sentence.Text, text)
	})
}

// waitForAlert waits until an incident says text, and both the operator and the administrator have it as a message.
func waitForAlert(t *testing.T, w *systemtest.Town, text string) {
	t.Helper()
	systemtest.Eventually(t, "an incident says "+text, systemtest.SweepLimit,
		func() bool { return listsIncident(t, w, text) })
	for _, login := range []string{"ops.bai", "admin.shui"} {
		systemtest.Eventually(t, login+" is told "+text, systemtest.SweepLimit, func() bool {
			var messages json.RawMessage
			w.As(t, login).Get(t, "/me/messages", &messages)
			return strings.Contains(string(messages), text)
		})
	}
}

func waitForEndOfAlert(t *testing.T, w *systemtest.Town, text string) {
	t.Helper()
	systemtest.Eventually(t, "no incident says "+text, systemtest.SweepLimit,
		func() bool { return !listsIncident(t, w, text) })
}

func TestAFailedDailyBackupIsReported(t *testing.T) {
	t.Parallel()
	data := systemtest.RealFolder(t, demo.Password)
	gone := filepath.Join(t.TempDir(), "unmounted")
	p := systemtest.Up(t, []string{"GONGZHI_BACKUP_DIR=" + gone}, data)
	w := systemtest.NewTown(p.URL, demo.Password)
	waitForAlert(t, w, "上次备份失败")

	require.NoError(t, os.Mkdir(gone, 0o700))
	systemtest.Must(t, "backup", filepath.Join(gone, "manual.zip"), "--data", data)
	waitForEndOfAlert(t, w, "上次备份失败")
}

// The worker runs the detectors, although only the server knows after how many hours a backup is overdue.
func TestMissingAndFailedBackupsOfAClusterAreReported(t *testing.T) {
	t.Parallel()
	c := systemtest.NewCluster(t, systemtest.SweepsNamespace())
	installedAt := time.Now().Add(-2 * time.Hour).Format(time.RFC3339Nano)
	_, err := c.Open(t).Exec("INSERT INTO settings (id, value) VALUES ($1, $2)",
		backupfile.FirstStartSetting, installedAt)
	require.NoError(t, err)
	c.Worker(t)
	tools := pgtest.Binaries(t)
	c.Env = append(c.Env, "GONGZHI_BACKUP_ALERT_HOURS=1", "PATH="+tools+":"+os.Getenv("PATH"))
	w := systemtest.NewTown(c.Server(t).URL, c.Password)
	waitForAlert(t, w, "暂无通过核验的备份")

	gone := filepath.Join(t.TempDir(), "unmounted")
	backup := []string{"backup", filepath.Join(gone, "nightly.zip"), "--record-only"}
	require.Error(t, systemtest.Command(t.Context(), c.Env, "gongzhi-server", backup...).Run())
	waitForAlert(t, w, "上次备份失败")

	require.NoError(t, os.Mkdir(gone, 0o700))
	c.Command(t, "", backup...)
	require.Error(t, systemtest.Command(t.Context(), c.Env, "gongzhi-server", backup...).Run(),
		"it overwrites nothing, which is no failed backup")
	waitForEndOfAlert(t, w, "备份")
}

func TestPagesAreReadFromAnUnwritableSQLite(t *testing.T) {
	t.Parallel()
	need.Program(t, "prlimit", "apt-get install util-linux")
	data := systemtest.RealFolder(t, demo.Password)
	p := systemtest.Up(t, nil, data)
	db := systemtest.OpenFile(t, filepath.Join(data, "gongzhi.db"))
	readWhileUnwritable(t, systemtest.NewTown(p.URL, demo.Password), db, "磁盘写入出错", func(writable bool) {
		limit := "--fsize=1:"
		if writable {
			limit = "--fsize=unlimited:"
		}
		out, err := exec.Command("prlimit", "--pid", strconv.Itoa(p.Cmd.Process.Pid), limit).CombinedOutput()
		require.NoError(t, err, "%s", out)
	})
}

func TestPagesAreReadFromAnUnwritablePostgreSQL(t *testing.T) {
	t.Parallel()
	postgres := pgtest.Private(t)
	eng := systemtest.StartEngine(t, t.TempDir(), systemtest.SweepsNamespace())
	c := systemtest.ClusterOn(t, postgres.Schema(t), eng.HostPort())
	c.Env = append(c.Env, systemtest.EngineAccess(eng.Credential())...)
	c.Worker(t)
	db := c.Open(t)
	readWhileUnwritable(t, systemtest.NewTown(c.Server(t).URL, c.Password), db, "数据库被设为只读", func(writable bool) {
		require.NoError(t, postgres.Reconfigure("default_transaction_read_only = "+strconv.FormatBool(!writable)))
	})
}

// readWhileUnwritable checks what people see while the database cannot be written, and that work goes on afterwards
// without a restart.
func readWhileUnwritable(t *testing.T, w *systemtest.Town, db *sql.DB, reason string, setWritable func(bool)) {
	t.Helper()
	waitForStatus := func(status string) {
		systemtest.Eventually(t, "/readyz says "+status, systemtest.SweepLimit, func() bool {
			return strings.Contains(systemtest.Fetch(t, w.Base+"/readyz", http.StatusOK), strconv.Quote(status))
		})
	}
	number := w.File(t, "tjj.sun", admission.Kind, systemtest.Soon("故障以前的"))
	task := w.Task(t, number, "formal-review", "office.qian")
	clerk := w.As(t, "office.qian")
	operator := w.As(t, "ops.bai")
	ageSessions(t, db)

	setWritable(false)
	w.Look(t, number)
	waitForStatus("read_only")
	for _, path := range []string{"/session", "/tasks", "/cases", "/cases/" + number, "/me/messages"} {
		clerk.Get(t, path, new(json.RawMessage))
	}
	systemtest.Eventually(t, "the health page says why", systemtest.SweepLimit, func() bool {
		var health opsapi.HealthView
		operator.Get(t, "/ops/health", &health)
		return strings.Contains(strings.Join(health.Verdict.Why, ""), "数据库无法写入："+reason)
	})
	answer := request{
		Method: "POST",
		Path:   systemtest.ActionsPath(task.ID),
		Body:   systemtest.Decision(procedure.Accept, ""),
		Key:    rand.Text(),
	}
	refused, err := clerk.Send(answer)
	require.NoError(t, err)
	require.True(t, json.Valid(refused.Body), "%s", refused)
	require.True(t, refused.Says("server.read_only"), "%s", refused)

	setWritable(true)
	waitForStatus("ok")
	systemtest.Eventually(t, "the same answer is taken", 2*systemtest.SweepLimit, func() bool {
		return clerk.Do(t, answer).Status == http.StatusOK
	})
}

// ageSessions dates the last use of every session a minute back, so that its next request stores a new one.
func ageSessions(t *testing.T, db *sql.DB) {
	t.Helper()
	_, rows := storetest.ScanRows(t, db, "SELECT token, data FROM sessions WHERE length(data) > 0")
	require.NotEmpty(t, rows)
	for _, row := range rows {
		deadline, values, err := scs.GobCodec{}.Decode(row[1].([]byte))
		require.NoError(t, err)
		values["seen"] = values["seen"].(int64) - 60
		data, err := scs.GobCodec{}.Encode(deadline, values)
		require.NoError(t, err)
		_, err = db.Exec("UPDATE sessions SET data = $1 WHERE token = $2", data, row[0])
		require.NoError(t, err)
	}
}
