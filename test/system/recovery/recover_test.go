package recovery

import (
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/ops"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/storetest"
	"gongzhi/test/system/released"
	"gongzhi/test/system/systemtest"
)

// copyEngine puts the engine's data of a stopped folder in the place of another's.
func copyEngine(t *testing.T, from, to string) {
	t.Helper()
	systemtest.LoseEngine(t, to)
	for _, name := range []string{"temporal.db", "temporal.db-wal"} {
		if content, err := os.ReadFile(filepath.Join(from, name)); !os.IsNotExist(err) {
			require.NoError(t, err)
			require.NoError(t, os.WriteFile(filepath.Join(to, name), content, 0o600))
		}
	}
}

func refusesToStart(t *testing.T, data, why string) {
	t.Helper()
	out, code := systemtest.Run(t, "", "up", "--demo", "--data", data, "--listen", "127.0.0.1:0")
	require.NotZero(t, code)
	require.Contains(t, out, why)
}

// TestAReleaseIsRecoveredWhole deletes the engine of the first release that has journals, corrections and earlier days.
// Every open case is rebuilt, and the stories go on to their ends.
func TestAReleaseIsRecoveredWhole(t *testing.T) {
	t.Parallel()
	released.GoesOn(t, systemtest.Release("a58e6f1"), func(data string) {
		db := systemtest.OpenFile(t, filepath.Join(data, "gongzhi.db"))
		open := storetest.QueryRows(t, db, "SELECT number FROM cases WHERE open")
		withReason := storetest.QueryRows(t, db, `SELECT DISTINCT type FROM events JOIN cases ON number = case_number
			WHERE open AND json_extract(data, '$.happened.reason') <> ''`)
		require.NoError(t, db.Close())
		require.ElementsMatch(t, []string{"task.answered", "correction.proposed"}, withReason, "the control")

		systemtest.LoseEngine(t, data)
		whole := fmt.Sprintf("共 %[1]d 件：0 件本来就一致，%[1]d 件[^，]*重建，0 件不能重建", len(open))
		require.Regexp(t, whole, systemtest.Must(t, "recover", "--data", data))
	})
}

// TestAnEngineOfAnotherTime follows one folder through an older engine, an empty one and a foreign one.
func TestAnEngineOfAnotherTime(t *testing.T) {
	t.Parallel()
	data, older := t.TempDir(), t.TempDir()
	program, town := systemtest.StartDemo(t, nil, data)
	file := func(title string) string {
		number := town.File(t, "tjj.sun", admission.Kind, systemtest.Application(title, "0101"))
		town.Task(t, number, "formal-review", "office.qian")
		return number
	}
	untouched := file("没有动过")
	answered := file("办过一步")
	damaged := file("操作丢了")
	withdrawn := file("已经撤销")
	program.Stop(t)
	copyEngine(t, data, older)
	program, town = town.Restart(t, data)
	town.Answer(t, "office.qian", answered, "formal-review", procedure.Accept, "")
	town.Answer(t, "office.qian", damaged, "formal-review", procedure.Accept, "")
	town.OnCase(t, "tjj.sun", withdrawn, http.StatusOK, "", fields{"action": "withdraw", "opinion": "不办了"})
	hearing := town.Task(t, answered, "street-hearing", "jd01.jin")
	program.Stop(t)
	systemtest.LoseAnswers(t, data, damaged)

	// Each case that the older engine lacks events of is listed, says so to its holder, and goes on after 校正.
	copyEngine(t, older, data)
	require.Contains(t, systemtest.Must(t, "recover", "--data", data, withdrawn), "1 件已经办结的办件在引擎里还在运行，已经停掉")
	out, code := systemtest.Run(t, "", "backup", filepath.Join(t.TempDir(), "older.zip"), "--data", data)
	require.Equal(t, 1, code, out)
	require.Contains(t, out, "有 2 件在流程引擎里的进度比记录旧")
	require.NotContains(
		t,
		systemtest.Must(t, "backup", filepath.Join(t.TempDir(), "record.zip"), "--record-only", "--data", data),
		"不一定能重建",
	)
	// as an earlier release left it
	systemtest.ExecOn(t, filepath.Join(data, "gongzhi.db"), `DELETE FROM case_inputs WHERE case_number = ?`, damaged)
	require.Contains(t,
		systemtest.Must(t, "backup", filepath.Join(t.TempDir(), "record.zip"), "--record-only", "--data", data),
		"不一定能重建："+damaged)
	program, town = town.Restart(t, data)
	town.Act(t, "jd01.jin", hearing.ID, http.StatusConflict, record.CodeEngineBehind,
		systemtest.Decision(procedure.Agree, ""))
	town.Jump(t, town.Now(t).Add(time.Hour))
	mended := map[string]bool{}
	for _, i := range town.Stuck(t, ops.Disagree) {
		for _, now := range town.Stuck(t, ops.Disagree) { // each remedy changes the versions
			if now.ID == i.ID && i.Cause == answered {
				refused := town.As(t, "ops.bai").Do(t, request{
					Method: "POST",
					Path:   "/incidents/" + i.ID + "/remedies",
					Body:   fields{"remedy": "abandon", "reason": "不要了", "version": now.Version},
				})
				require.Contains(t, string(refused.Body), "「校正」恢复")
			}
			if now.ID == i.ID {
				mended[i.Cause] = town.Remedy(t, now, fields{"remedy": "reconcile"}).Results[0].Done
			}
		}
	}
	require.Equal(t, map[string]bool{answered: true, damaged: false}, mended)
	require.True(t, town.Look(t, damaged).Case.State.Open(), "校正 ends no case")
	town.Answer(t, "jd01.jin", answered, "street-hearing", procedure.Agree, "")
	recorded := town.Events(t, answered)
	program.Stop(t)

	// An empty engine is refused, and leaves no file. The one case that cannot be rebuilt is named.
	systemtest.LoseEngine(t, data)
	refusesToStart(t, data, "流程引擎是空的")
	for _, flags := range [][]string{{"--dry-run"}, nil} {
		require.NoFileExists(t, filepath.Join(data, "temporal.db"))
		out, code := systemtest.Run(t, "", append([]string{"recover", "--data", data}, flags...)...)
		require.Equal(t, 1, code, out)
		require.Contains(t, out, damaged+"（引擎里没有）：未找到")
		require.Regexp(t, "共 3 件：0 件本来就一致，2 件.*重建，1 件不能重建", out)
	}
	require.Contains(t, systemtest.Must(t, "recover", "--data", data, untouched, answered), "2 件本来就一致")
	program, town = town.Restart(t, data)
	require.Equal(t, recorded, town.Events(t, answered))
	town.Answer(t, "sq0101.tao", answered, "community-hearing", procedure.Agree, "")
	town.Task(t, answered, "joint-review", "czj.zhang")
	program.Stop(t)

	// A gap in a history is mended, and a damaged file is named.
	systemtest.ExecOn(t, filepath.Join(data, "temporal.db"), `DELETE FROM history_node WHERE node_id BETWEEN 2 AND 6
		AND tree_id = (SELECT run_id FROM current_executions WHERE workflow_id = ?)`, procedure.WorkflowID(answered))
	out, _ = systemtest.Run(t, "", "recover", "--data", data)
	require.Contains(t, out, answered+"（引擎里的历史损坏或者解不开）")
	broken := t.TempDir()
	copyEngine(t, data, broken)
	require.NoError(t, os.Truncate(filepath.Join(broken, "temporal.db"), 8192))
	refusesToStart(t, broken, "engine.damaged")

	// The former engine is not taken back unasked, and another database's not at all.
	other := t.TempDir()
	copyEngine(t, data, other)
	refusesToStart(t, other, "别的数据库的办件")
	out, code = systemtest.Run(t, "", "recover", "--data", other)
	require.NotZero(t, code)
	require.Contains(t, out, "别的数据库的办件")
	copyEngine(t, older, data)
	refusesToStart(t, data, "以前用的那个")
}
