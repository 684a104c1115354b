package system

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

	"gongzhi/app/demo"
	"gongzhi/app/installation/backupfile"
	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/procedure/admission"
	"gongzhi/server/opsapi"
	"gongzhi/store/storetest"
	"gongzhi/test/need"
	"gongzhi/test/pgtest"
)

// listsIncident has the detectors look, and reports whether an unresolved incident says text.
func (w *town) listsIncident(t *testing.T, text string) bool {
	t.Helper()
	operator := w.as(t, "ops.bai")
	operator.post(t, "/incidents/sweep", nil, nil)
	var page record.Page[opsapi.IncidentView]
	operator.get(t, "/incidents?limit=200", &page)
	return slices.ContainsFunc(page.Items, func(i opsapi.IncidentView) bool {
		return strings.Contains(i.Sentence.Text, text)
	})
}

// waitForAlert waits until an incident says text, and both the operator and the administrator have it as a message.
func (w *town) waitForAlert(t *testing.T, text string) {
	t.Helper()
	eventually(t, "an incident says "+text, sweepLimit, func() bool { return w.listsIncident(t, text) })
	for _, login := range []string{"ops.bai", "admin.shui"} {
		eventually(t, login+" is told "+text, sweepLimit, func() bool {
			var messages json.RawMessage
			w.as(t, login).get(t, "/me/messages", &messages)
			return strings.Contains(string(messages), text)
		})
	}
}

func (w *town) waitForEndOfAlert(t *testing.T, text string) {
	t.Helper()
	eventually(t, "no incident says "+text, sweepLimit, func() bool { return !w.listsIncident(t, text) })
}

func TestAFailedDailyBackupIsReported(t *testing.T) {
	t.Parallel()
	data := realFolder(t, demo.Password)
	gone := filepath.Join(t.TempDir(), "unmounted")
	p := up(t, []string{"GONGZHI_BACKUP_DIR=" + gone}, data)
	w := newTown(p.url, demo.Password)
	w.waitForAlert(t, "上次备份失败")

	require.NoError(t, os.Mkdir(gone, 0o700))
	must(t, "backup", filepath.Join(gone, "manual.zip"), "--data", data)
	w.waitForEndOfAlert(t, "上次备份失败")
}

// The worker runs the detectors, although only the server knows after how many hours a backup is overdue.
func TestMissingAndFailedBackupsOfAClusterAreReported(t *testing.T) {
	t.Parallel()
	c := newCluster(t, sweepsNamespace())
	installedAt := time.Now().Add(-2 * time.Hour).Format(time.RFC3339Nano)
	_, err := c.open(t).Exec("INSERT INTO settings (id, value) VALUES ($1, $2)",
		backupfile.FirstStartSetting, installedAt)
	require.NoError(t, err)
	c.worker(t)
	tools := pgtest.Binaries(t)
	c.env = append(c.env, "GONGZHI_BACKUP_ALERT_HOURS=1", "PATH="+tools+":"+os.Getenv("PATH"))
	w := newTown(c.server(t).url, c.password)
	w.waitForAlert(t, "暂无通过核验的备份")

	gone := filepath.Join(t.TempDir(), "unmounted")
	backup := []string{"backup", filepath.Join(gone, "nightly.zip"), "--record-only"}
	require.Error(t, command(t.Context(), c.env, "gongzhi-server", backup...).Run())
	w.waitForAlert(t, "上次备份失败")

	require.NoError(t, os.Mkdir(gone, 0o700))
	c.command(t, "", backup...)
	require.Error(t, command(t.Context(), c.env, "gongzhi-server", backup...).Run(),
		"it overwrites nothing, which is no failed backup")
	w.waitForEndOfAlert(t, "备份")
}

func TestPagesAreReadFromAnUnwritableSQLite(t *testing.T) {
	t.Parallel()
	need.Program(t, "prlimit", "apt-get install util-linux")
	data := realFolder(t, demo.Password)
	p := up(t, nil, data)
	db := openFile(t, filepath.Join(data, "gongzhi.db"))
	readWhileUnwritable(t, newTown(p.url, demo.Password), db, "磁盘写入出错", func(writable bool) {
		limit := "--fsize=1:"
		if writable {
			limit = "--fsize=unlimited:"
		}
		out, err := exec.Command("prlimit", "--pid", strconv.Itoa(p.cmd.Process.Pid), limit).CombinedOutput()
		require.NoError(t, err, "%s", out)
	})
}

func TestPagesAreReadFromAnUnwritablePostgreSQL(t *testing.T) {
	t.Parallel()
	postgres := pgtest.Private(t)
	eng := startEngine(t, t.TempDir(), sweepsNamespace())
	c := clusterOn(t, postgres.Schema(t), eng.HostPort())
	c.env = append(c.env, engineAccess(eng.Credential())...)
	c.worker(t)
	db := c.open(t)
	readWhileUnwritable(t, newTown(c.server(t).url, c.password), db, "数据库被设为只读", func(writable bool) {
		require.NoError(t, postgres.Reconfigure("default_transaction_read_only = "+strconv.FormatBool(!writable)))
	})
}

// readWhileUnwritable checks what people see while the database cannot be written, and that work goes on afterwards
// without a restart.
func readWhileUnwritable(t *testing.T, w *town, db *sql.DB, reason string, setWritable func(bool)) {
	t.Helper()
	waitForStatus := func(status string) {
		eventually(t, "/readyz says "+status, sweepLimit, func() bool {
			return strings.Contains(fetch(t, w.base+"/readyz", http.StatusOK), strconv.Quote(status))
		})
	}
	number := w.file(t, "tjj.sun", admission.Kind, soon("故障以前的"))
	task := w.task(t, number, "formal-review", "office.qian")
	clerk := w.as(t, "office.qian")
	operator := w.as(t, "ops.bai")
	ageSessions(t, db)

	setWritable(false)
	w.look(t, number)
	waitForStatus("read_only")
	for _, path := range []string{"/session", "/tasks", "/cases", "/cases/" + number, "/me/messages"} {
		clerk.get(t, path, new(json.RawMessage))
	}
	eventually(t, "the health page says why", sweepLimit, func() bool {
		var health opsapi.HealthView
		operator.get(t, "/ops/health", &health)
		return strings.Contains(strings.Join(health.Verdict.Why, ""), "数据库无法写入："+reason)
	})
	answer := request{Method: "POST", Path: actions(task.ID), Body: decision(procedure.Accept, ""), Key: rand.Text()}
	refused, err := clerk.send(answer)
	require.NoError(t, err)
	require.True(t, json.Valid(refused.Body), "%s", refused)
	require.True(t, refused.says("server.read_only"), "%s", refused)

	setWritable(true)
	waitForStatus("ok")
	eventually(t, "the same answer is taken", 2*sweepLimit, func() bool {
		return clerk.do(t, answer).Status == http.StatusOK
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
