package incidents

import (
	"net/http"
	"path/filepath"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/app/demo"
	"gongzhi/internal/ops"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/opsapi"
	"gongzhi/test/system/released"
	"gongzhi/test/system/systemtest"
)

var oldestData = filepath.Join(systemtest.Release("2805cae"), "data.tar.gz")

// TestAbandoningCleansUp: three cases cannot be rebuilt after the loss of the engine, and two people end them: a vote,
// an admitted matter and a case of a definition. Each leaves as little behind as when its workflow ends it.
func TestAbandoningCleansUp(t *testing.T) {
	t.Parallel()
	dir, kept := released.OpenKept(t, filepath.Join(systemtest.Release("b10c125"), "data.tar.gz"))
	data := filepath.Join(dir, "data")
	vote := kept.Cases["voting"]
	admitted := kept.Cases["progress"]
	p, town := systemtest.StartDemo(t, nil, data)
	pairing := released.ScriptCase{Town: town, Numbers: map[string]string{}, Story: "pairing"}
	for _, act := range []released.ScriptAct{
		released.Files("sq0101.jing", "xw-pairing", fields{
			"partner":   "示例中学",
			"sort":      "事业单位",
			"community": "0101",
			"needs":     "场地",
			"offers":    "操场",
		}),
		released.Says("jd01.dang", "match", "agree"),
		released.Fills("sq0101.jing", "agreement", "submit", fields{
			"goals":  "开放操场",
			"owner":  "副书记",
			"term":   "1 年",
			"signed": released.KeptOn,
		}),
		released.Says("jd01.dang", "record", "agree"),
	} {
		act(t, pairing)
	}
	p.Stop(t)
	systemtest.LoseEngine(t, data)
	for _, number := range []string{vote, admitted, pairing.Number()} {
		systemtest.LoseAnswers(t, data, number)
	}
	out, _ := systemtest.Run(t, "", "recover", "--data", data)
	require.Contains(t, out, "3 件不能重建")
	town = town.Moved(systemtest.Up(t, nil, data, "--demo").URL)
	town.Jump(t, town.Now(t).AddDate(0, 0, 1))

	listed := func() bool {
		var list record.ListVersion
		town.As(t, "office.qian").Get(t, "/lists/XW/versions/current", &list)
		return slices.ContainsFunc(list.Items, func(i procedure.ListItem) bool { return i.Case == admitted })
	}
	rowState := func() (state string) {
		for _, e := range town.Events(t, pairing.Number()) {
			if e.Type == procedure.RegisterEntered {
				state = string(e.Data)
			}
		}
		return state
	}
	released.Cast(t, town, kept.Codes[0], ballot.Yes)
	require.True(t, listed())
	require.Contains(t, rowState(), "结对中")

	lost := town.Stuck(t, ops.Disagree)
	for _, number := range []string{vote, admitted, pairing.Number()} {
		i := slices.IndexFunc(lost, func(i opsapi.IncidentView) bool { return i.Facts[ops.FactCase] == number })
		require.GreaterOrEqual(t, i, 0, number)
		r := town.Abandon(t, lost[i])
		require.True(t, r.Results[0].Done, "%+v", r)
		require.Equal(t, procedure.Terminated, town.Look(t, number).Case.State)
		events := town.Events(t, number)
		require.Equal(t, "ops.bai", events[len(events)-1].Actor.User)
		town.RequireWhole(t, number)
	}
	requireVoid(t, town, vote, kept.Codes[1])
	require.False(t, listed())
	require.Contains(t, rowState(), "已中止")
}

func requireVoid(t *testing.T, w *systemtest.Town, vote, code string) {
	t.Helper()
	require.Equal(t, ballot.Void, released.Poll(t, w, vote).State)
	got := systemtest.Stranger(w.Base).Do(t, request{
		Method: "POST",
		Path:   "/vote/cast",
		Body:   fields{"code": code, "choice": ballot.Yes},
	})
	require.GreaterOrEqual(t, got.Status, http.StatusBadRequest, "%s", got)
}

// TestAPollOfAnEndedCaseIsVoidedAtTheStart: earlier releases left the poll open when 校正 ended its case.
func TestAPollOfAnEndedCaseIsVoidedAtTheStart(t *testing.T) {
	t.Parallel()
	dir, k := released.OpenKept(t, oldestData)
	data := filepath.Join(dir, "data")
	systemtest.Up(t, nil, data, "--demo").StopCleanly(t) // the first start writes the case's row anew from its events
	systemtest.ExecOn(t, filepath.Join(data, "gongzhi.db"), "UPDATE cases SET state = 'terminated' WHERE number = $1",
		k.Cases["voting"])
	requireVoid(t, systemtest.NewTown(systemtest.Up(t, nil, data, "--demo").URL, demo.Password), k.Cases["voting"],
		k.Codes[0])
}
