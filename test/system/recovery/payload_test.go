package recovery

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	historypb "go.temporal.io/api/history/v1"

	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/apiclient"
	"gongzhi/internal/app/demo"
	"gongzhi/internal/ops"
	"gongzhi/internal/procedure"
	"gongzhi/server/opsapi"
	"gongzhi/test/filetest"
	"gongzhi/test/system/systemtest"
)

// TestKeysOfPayloadsAndFiles follows a running case and its attachment from an installation without settings through a
// rotation of the secret, an operator's own key, and the loss of both. The files never show the case.
func TestKeysOfPayloadsAndFiles(t *testing.T) {
	t.Parallel()
	const title = "密级较高的摸底登记"
	dir := t.TempDir()
	foreign := filepath.Join(dir, "files", fmt.Sprintf("%x", sha256.Sum256([]byte("别处的附件"))))
	require.NoError(t, os.Mkdir(filepath.Dir(foreign), 0o700))
	require.NoError(t, os.WriteFile(foreign, []byte("别处的附件"), 0o600))
	p, w := systemtest.StartDemo(t, nil, dir)
	number := w.File(t, "tjj.sun", admission.Kind, systemtest.Application(title))
	file := w.Attach(t, "office.qian")
	download := request{Method: http.MethodGet, Path: "/attachments/" + file}
	w.Answer(t, "office.qian", number, "formal-review", procedure.Accept, "", file)
	p.StopCleanly(t)
	require.False(t, systemtest.InEngineFiles(t, dir, title))
	require.True(t, systemtest.InEngineFiles(t, dir, number), "the control: the search finds what is not encrypted")
	require.False(t, systemtest.InFolder(t, dir, string(systemtest.Voucher)))
	require.Equal(t, "别处的附件", string(filetest.Read(t, foreign)), "a new database leaves the files of another alone")

	goesOn := func(env []string, login, stage string) {
		p, w = systemtest.StartDemo(t, env, dir)
		w.Answer(t, login, number, stage, procedure.Agree, "")
		require.Equal(t, systemtest.Voucher, w.As(t, "office.qian").Expect(t, http.StatusOK, download).Body)
		p.StopCleanly(t)
	}
	keyFile, next := filepath.Join(dir, "ballot.key"), strings.Repeat("b0", 32)
	require.NoError(t, os.WriteFile(keyFile, append([]byte(next+","), filetest.Read(t, keyFile)...), 0o600))
	goesOn(nil, "jd01.jin", "street-hearing")
	require.Contains(t, systemtest.Must(t, "key", "retire", "ballot", "--data", dir), "已停用")
	require.NoError(t, os.WriteFile(keyFile, []byte(next), 0o600))
	own := strings.Repeat("0f", 32)
	goesOn([]string{"GONGZHI_PAYLOAD_KEY=" + own}, "jd02.wei", "street-hearing")

	for _, env := range [][]string{{"GONGZHI_PAYLOAD_KEY=" + strings.Repeat("a0", 32)}, nil} {
		wrong := systemtest.Launch(t, env, "gongzhi", "up", "--data", dir, "--listen", "127.0.0.1:0", "--demo")
		require.NotZero(t, wrong.Ends(t))
		require.Contains(t, wrong.Out.String(), "payload.key_")
	}

	require.NoError(t, os.Remove(keyFile))
	require.Regexp(t, "附件.*recover", systemtest.Must(t, "key", "give-up", "ballot", "--data", dir, "--yes"))
	systemtest.Must(t, "key", "give-up", "payload", "--data", dir, "--yes")
	require.Contains(t, systemtest.Must(t, "recover", "--data", dir), "1 件已按记录重建")
	p, w = systemtest.StartDemo(t, nil, dir)
	w.Answer(t, "sq0101.tao", number, "community-hearing", procedure.Agree, "")
	require.Contains(t, string(w.As(t, "office.qian").Expect(t, http.StatusConflict, download).Body), "file.key_lost")
	p.StopCleanly(t)
	require.Contains(t, systemtest.Must(t, "verify", "all", "--data", dir), "其中 1 个缺少表决密钥")
}

// withKeys runs gongzhi with some payload keys, and returns its output and exit code.
func withKeys(t *testing.T, keys string, args ...string) (string, int) {
	t.Helper()
	p := systemtest.Launch(t, []string{"GONGZHI_PAYLOAD_KEY=" + keys}, "gongzhi", args...)
	code := p.Ends(t)
	return p.Out.String(), code
}

// TestUnreadableHistoriesAreRebuilt gives up a key, and later corrupts a payload. The cases go on in the same engine.
func TestUnreadableHistoriesAreRebuilt(t *testing.T) {
	t.Parallel()
	lost := strings.Repeat("0f", 32)
	next := strings.Repeat("a0", 32)
	data := t.TempDir()
	p, w := systemtest.StartDemo(t, []string{"GONGZHI_PAYLOAD_KEY=" + lost}, data)
	mended := w.File(t, "tjj.sun", admission.Kind, systemtest.Application("在运行监控里校正", "0101"))
	recovered := w.File(t, "tjj.sun", admission.Kind, systemtest.Application("用命令重建", "0101"))
	for _, number := range []string{mended, recovered} {
		w.Answer(t, "office.qian", number, "formal-review", procedure.Accept, "")
		w.Task(t, number, "street-hearing", "jd01.jin")
	}
	p.StopCleanly(t)
	out, code := withKeys(t, next, "key", "give-up", "payload", "--data", data, "--yes")
	require.Zero(t, code, out)
	require.Contains(t, out, "执行 recover")

	p = systemtest.Up(t, []string{"GONGZHI_PAYLOAD_KEY=" + next}, data, "--demo")
	w = w.Moved(p.URL)
	w.Task(t, w.File(t, "tjj.sun", admission.Kind, systemtest.Application("新的办件", "0101")), "formal-review",
		"office.qian")
	w.Jump(t, w.Now(t).Add(time.Hour))
	var listed []opsapi.IncidentView
	systemtest.Eventually(t, "both cases are listed", systemtest.SettleLimit, func() bool {
		listed = w.Stuck(t, ops.Disagree)
		return len(listed) == 2
	})
	incident := listed[slices.IndexFunc(listed, func(i opsapi.IncidentView) bool { return i.Cause == mended })]
	require.Contains(t, incident.Sentence.Text, "历史无法读取")
	require.True(t, w.Remedy(t, incident, fields{"remedy": "reconcile"}).Results[0].Done)
	w.Answer(t, "jd01.jin", mended, "street-hearing", procedure.Agree, "")
	p.Stop(t)
	out, code = withKeys(t, next, "recover", "--data", data)
	require.Zero(t, code, out)
	require.Contains(t, out, recovered+"（引擎里的历史损坏或者解不开）")
	require.Contains(t, out, "2 件本来就一致，1 件已按记录重建")

	p = systemtest.Up(t, []string{"GONGZHI_PAYLOAD_KEY=" + next}, data, "--demo")
	w.Moved(p.URL).Answer(t, "jd01.jin", recovered, "street-hearing", procedure.Agree, "")
	p.Stop(t)
	corruptFirstPayload(t, data, mended)
	out, code = withKeys(t, next, "recover", "--data", data)
	require.Zero(t, code, out)
	require.Contains(t, out, mended+"（引擎里的历史损坏或者解不开）")
}

// corruptFirstPayload changes one byte of the input with which the run of a case has started.
func corruptFirstPayload(t *testing.T, data, number string) {
	t.Helper()
	const first = ` WHERE node_id = 1 AND tree_id = (SELECT run_id FROM current_executions WHERE workflow_id = ?)`
	file, id := filepath.Join(data, "temporal.db"), procedure.WorkflowID(number)
	db := systemtest.OpenFile(t, file)
	var stored []byte
	require.NoError(t, errors.Join(
		db.QueryRowContext(t.Context(), `SELECT data FROM history_node`+first, id).Scan(&stored), db.Close(),
	))
	var history historypb.History
	require.NoError(t, history.Unmarshal(stored))
	history.GetEvents()[0].GetWorkflowExecutionStartedEventAttributes().GetInput().GetPayloads()[0].GetData()[20]++
	stored, err := history.Marshal()
	require.NoError(t, err)
	systemtest.ExecOn(t, file, `UPDATE history_node SET data = ?`+first, stored, id)
}

// TestRetiringAPayloadKeyRebuildsOpenCases retires a key while commands arrive. None is refused, lost
// or recorded twice.
func TestRetiringAPayloadKeyRebuildsOpenCases(t *testing.T) {
	t.Parallel()
	former := strings.Repeat("0f", 32)
	next := strings.Repeat("a0", 32)
	data := t.TempDir()
	p, w := systemtest.StartDemo(t, []string{"GONGZHI_PAYLOAD_KEY=" + former}, data)
	busy := w.File(t, "tjj.sun", admission.Kind, systemtest.Application("一直有人操作", "0101"))
	broken := w.File(t, "tjj.sun", admission.Kind, systemtest.Application("不能重建", "0101"))
	w.Answer(t, "office.qian", broken, "formal-review", procedure.Accept, "")
	w.Task(t, broken, "street-hearing", "jd01.jin")
	p.StopCleanly(t)
	systemtest.LoseAnswers(t, data, broken)
	keys := next + "," + former
	p = systemtest.Up(t, []string{"GONGZHI_PAYLOAD_KEY=" + keys}, data, "--demo")
	w = w.Moved(p.URL)
	out, code := withKeys(t, keys, "key", "retire", "payload", "--data", data, "--dry-run")
	require.Zero(t, code, out)
	require.Contains(t, out, "其中 1 件可以按记录重建")
	require.NotContains(t, out, busy)

	sender := apiclient.New(p.URL)
	require.NoError(t, sender.SignIn(t.Context(), "tjj.sun", demo.Password))
	retire := systemtest.Launch(t, []string{"GONGZHI_PAYLOAD_KEY=" + keys}, "gongzhi", "key", "retire", "payload",
		"--data", data)
	sent := 0
	for running := true; running; sent++ {
		select {
		case <-retire.Exited:
			running = false
		default:
		}
		require.NoError(t, sender.ActOnCase(t.Context(), busy, fields{
			"action": "copy",
			"target": fields{"unit": "XW-DC", "role": "supervision"},
		}))
	}
	require.Equal(t, 1, retire.Ends(t), retire.Out.String())
	require.Contains(t, retire.Out.String(), "其中 1 件已按记录重建")
	require.Regexp(t, broken+"：.*不能重建", retire.Out.String())
	copies := slices.DeleteFunc(w.Events(t, busy), func(e procedure.Event) bool {
		return e.Type != procedure.CaseCopied || e.Actor.IsSystem()
	})
	require.Len(t, copies, sent)

	w.OnCase(t, "tjj.sun", broken, http.StatusOK, "", fields{"action": "withdraw", "opinion": "不办了"})
	systemtest.Eventually(t, "the key is retired", systemtest.SettleLimit, func() bool {
		_, code := withKeys(t, keys, "key", "retire", "payload", "--data", data)
		return code == 0
	})
	p.Stop(t)
	p = systemtest.Up(t, []string{"GONGZHI_PAYLOAD_KEY=" + next}, data, "--demo")
	w.Moved(p.URL).Answer(t, "office.qian", busy, "formal-review", procedure.Accept, "")
}
