//go:build drill && linux && amd64

package recovery

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/app/demo"
	"gongzhi/internal/ops"
	"gongzhi/internal/procedure"
	"gongzhi/server/opsapi"
	"gongzhi/test/system/systemtest"
)

// datedMachine runs gongzhi on one folder, with a date that is some days ahead of the machine's.
type datedMachine struct {
	program, data string
	daysAhead     int
}

// newDatedMachine builds gongzhi together with the files of testdata/dated.
func newDatedMachine(t *testing.T) *datedMachine {
	t.Helper()
	added := map[string]string{}
	for _, name := range []string{"date.go", "date_linux_amd64.s"} {
		added["cmd/gongzhi/"+name] = "test/system/testdata/dated/" + name
	}
	text, err := json.Marshal(map[string]any{"Replace": added})
	require.NoError(t, err)
	overlay := filepath.Join(t.TempDir(), "overlay.json")
	require.NoError(t, os.WriteFile(overlay, text, 0o600))

	m := &datedMachine{program: filepath.Join(t.TempDir(), "gongzhi"), data: t.TempDir()}
	build := exec.CommandContext(t.Context(), "go", "build", "-buildvcs=false", "-overlay", overlay,
		"-ldflags=-s -w -checklinkname=0", "-o", m.program, "./cmd/gongzhi")
	build.Dir = systemtest.Checkout
	out, err := build.CombinedOutput()
	require.NoError(t, err, "%s", out)
	return m
}

func (m *datedMachine) env() []string { return []string{fmt.Sprint("DAYS_AHEAD=", m.daysAhead)} }

func (m *datedMachine) start(t *testing.T) (*systemtest.Program, *systemtest.Town) {
	t.Helper()
	p := systemtest.Launch(t, m.env(), m.program, "up", "--demo", "--data", m.data, "--listen", "127.0.0.1:0")
	return p.Ready(t, "共治已启动"), systemtest.NewTown(p.URL, demo.Password)
}

// run executes a command, requires its exit code and returns what it said.
func (m *datedMachine) run(t *testing.T, code int, args ...string) string {
	t.Helper()
	cmd := systemtest.Command(t.Context(), m.env(), m.program, args...)
	out, _ := cmd.CombinedOutput()
	require.Equal(t, code, cmd.ProcessState.ExitCode(), "%s", out)
	return string(out)
}

// TestDrillWrongDate runs the program a year ahead, corrects the date, and follows the handbook.
func TestDrillWrongDate(t *testing.T) {
	t.Parallel()
	m := newDatedMachine(t)
	program, town := m.start(t)
	file := func(title string) string {
		return town.File(t, "tjj.sun", admission.Kind, systemtest.Application(title, "0101"))
	}
	isRed := func(number string) bool { return town.Task(t, number, "formal-review", "office.qian").Card == "red" }
	health := func() opsapi.HealthVerdict {
		var view opsapi.HealthView
		town.As(t, "ops.bai").Get(t, "/ops/health", &view)
		return view.Verdict
	}

	before := file("调错以前")
	require.False(t, isRed(before))
	program.StopCleanly(t)

	m.daysAhead = 365
	program, town = m.start(t)
	enginePersists := time.After(75 * time.Second) // it stores how far its timers have got only now and then
	systemtest.Eventually(t, "a red card under the wrong date", systemtest.SweepLimit,
		func() bool { return isRed(before) })
	town.Answer(t, "office.qian", before, "formal-review", procedure.Accept, "")
	require.Empty(t, town.Stuck(t, ops.Timing))
	<-enginePersists
	program.StopCleanly(t)
	backup := filepath.Join(t.TempDir(), "ahead.zip")
	m.run(t, 0, "backup", backup, "--data", m.data)

	// The date is right again, and the fault is named everywhere.
	const named = "晚于当前时间的记录"
	m.daysAhead = 0
	require.Contains(t, m.run(t, 1, "doctor", "--data", m.data), named)
	require.Contains(t, m.run(t, 1, "recover", "--dry-run", "--data", m.data), "流程引擎中存在"+named)
	require.Contains(t, m.run(t, 0, "restore", backup, "--data", t.TempDir()), "这份备份的时间还没有到")
	program, town = m.start(t)
	require.Contains(t, town.OnlyIncident(t, ops.Timing).Sentence.Text, named)
	require.Contains(t, fmt.Sprint(health().Why), ops.Timing.Title())
	require.Contains(t, m.run(t, 1, "doctor", "--data", m.data), named)
	after := file("调对以后")
	require.False(t, isRed(after))
	program.StopCleanly(t)

	// A deadline passes without its timer. That is noticed even where nothing shows the cause.
	m.daysAhead = 20
	systemtest.ExecOn(t, filepath.Join(m.data, "temporal.db"),
		"DELETE FROM executions_visibility WHERE workflow_id NOT LIKE 'case:%'")
	program, town = m.start(t)
	require.Empty(t, town.Stuck(t, ops.Timing), "the engine may be catching up")
	<-time.After(2 * time.Minute)
	require.Equal(t, after, town.WaitForIncident(t, ops.Timing, systemtest.SweepLimit).Cases[0].Number)
	require.False(t, isRed(after))
	recorded := town.Events(t, before)
	program.StopCleanly(t)

	systemtest.LoseEngine(t, m.data)
	require.Contains(t, m.run(t, 0, "recover", "--data", m.data), "逐件核对：\n  "+before+"\n")
	_, town = m.start(t)
	systemtest.Eventually(t, "the red card that was due", systemtest.SettleLimit, func() bool { return isRed(after) })
	require.Equal(t, recorded, town.Events(t, before))
	town.Answer(t, "jd01.jin", before, "street-hearing", procedure.Agree, "")
	answer := town.Events(t, before)[len(recorded)]
	require.WithinDuration(t, town.Now(t), answer.At, time.Hour, "what follows has the right date")
	town.RequireWhole(t, before)

	require.Empty(t, town.Stuck(t, ops.Timing))
	require.Equal(t, "正常", health().Word, health().Why)
	require.NotContains(t, m.run(t, 0, "doctor", "--data", m.data), named)
}
