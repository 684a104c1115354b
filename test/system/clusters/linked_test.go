package clusters

import (
	"encoding/json"
	"net/http"
	"net/url"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/admissions/refusal"
	"gongzhi/internal/app/demo"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/storetest"
	"gongzhi/test/system/systemtest"
)

// relatives reads the cases linked with a case, once it has two children.
func relatives(t *testing.T, w *systemtest.Town, number string) *record.Family {
	t.Helper()
	var d struct{ Family *record.Family }
	systemtest.Eventually(t, number+" has two children", systemtest.SettleLimit, func() bool {
		w.As(t, "ops.bai").Get(t, "/cases/"+url.PathEscape(number), &d)
		return d.Family != nil && len(d.Family.Children) == 2
	})
	return d.Family
}

// campaign files a case that opens two others, and returns their numbers.
func campaign(t *testing.T, w *systemtest.Town) (parent, first, second string) {
	t.Helper()
	parent = w.File(t, "sq0101.tao", "campaign", map[string]string{"matter": "督促商户扫码率达到 95%"})
	w.Answer(t, "sq0101.tao", parent, "begin", procedure.Agree, "")
	f := relatives(t, w, parent)
	return parent, f.Children[0].Number, f.Children[1].Number
}

// TestLinked_KilledBetween kills the program after a case has ended and before the one that waits for it has gone on.
// It goes on when the program runs again, once.
func TestLinked_KilledBetween(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	program := systemtest.Launch(t, nil, "linked", dir, "dying").Ready(t, "http")
	town := systemtest.NewTown(program.URL, demo.Password)
	parent, first, second := campaign(t, town)
	d := town.Look(t, first)
	require.Equal(t, "拒绝：督促商户扫码率达到 95%", d.Case.Title, "taken from the parent's form")
	require.Equal(t, "示例-陶槐", d.Case.InitiatorName)
	require.Contains(t, town.Look(t, parent).Sentence.Text, "共 2 件，未办结 2 件")

	task := town.Task(t, first, "response", "swj.zhou")
	// it may die before it answers
	_, _ = town.As(t, "swj.zhou").Send(request{
		Method: "POST",
		Path:   systemtest.ActionsPath(task.ID),
		Body:   systemtest.Decision(refusal.Stop, ""),
		Key:    "the-last-answer-0",
	})
	<-program.Exited

	db := systemtest.OpenFile(t, filepath.Join(dir, "gongzhi.db"))
	require.Equal(t, []string{"completed"},
		storetest.QueryRows(t, db, "SELECT state FROM cases WHERE number = ?", first))
	require.Empty(t,
		storetest.QueryRows(t, db, "SELECT type FROM events WHERE case_number = ? AND type = 'child.ended'", parent),
		"the parent does not know",
	)
	require.NoError(t, db.Close())

	program = systemtest.Launch(t, nil, "linked", dir).Ready(t, "http")
	town = town.Moved(program.URL)
	town.Answer(t, "sq0101.tao", parent, "conclude", procedure.Agree, "")
	d = town.Look(t, parent)
	require.Equal(t, procedure.Completed, d.Case.State)
	require.Equal(t, "第一件的结果：拒绝有效，布置单位已停止布置", d.Case.Result)
	require.True(t, town.Look(t, second).Case.State.Open(), "nobody waited for it")
	var told []procedure.Child
	for _, e := range town.Events(t, parent) {
		if e.Type == procedure.ChildEnded {
			var c procedure.Child
			require.NoError(t, json.Unmarshal(e.Data, &c))
			told = append(told, c)
		}
	}
	require.Len(t, told, 1)
	require.Equal(t, first, told[0].Case)

	// A case that is withdrawn ends the child that was opened so; the other goes on and can end without it.
	parent, first, second = campaign(t, town)
	got := town.As(t, "sq0101.tao").Post(t, "/cases/"+parent+"/actions", map[string]any{
		"action":  procedure.ActWithdraw,
		"opinion": "已另行处理",
	}, nil)
	require.Equal(t, http.StatusOK, got.Status, "%s", got)
	systemtest.Eventually(t, "the first child ends with its parent", systemtest.SettleLimit, func() bool {
		return !town.Look(t, first).Case.State.Open()
	})
	require.Equal(t, "主办件 "+parent+" 提前结束（已撤销），本件随之终止", town.Look(t, first).Case.Result)
	town.Answer(t, "swj.zhou", second, "response", refusal.Stop, "")
	require.Equal(t, procedure.Completed, town.Look(t, second).Case.State, "its parent has ended before it")
	program.StopCleanly(t)
	// The parents' procedure exists in this test only, so the program that rebuilds cannot index their
	// forms for search.
	systemtest.ExecOn(t, filepath.Join(dir, "gongzhi.db"), "DELETE FROM case_words WHERE case_number LIKE 'XW-JZ-%'")
	systemtest.WholeAndRebuilt(t, dir)
}
