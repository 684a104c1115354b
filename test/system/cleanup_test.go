package system

import (
	"net/http"
	"path/filepath"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/app/demo"
	"gongzhi/features/polls/ballot"
	"gongzhi/internal/ops"
	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/server/opsapi"
)

var oldestData = filepath.Join("testdata", "released", "2805cae", "data.tar.gz")

// TestAbandoningCleansUp: three cases cannot be rebuilt after the loss of the engine, and two people end them: a vote,
// an admitted matter and a case of a definition. Each leaves as little behind as when its workflow ends it.
func TestAbandoningCleansUp(t *testing.T) {
	t.Parallel()
	dir, kept := openKept(t, filepath.Join("testdata", "released", "b10c125", "data.tar.gz"))
	data := filepath.Join(dir, "data")
	vote := kept.Cases["voting"]
	admitted := kept.Cases["progress"]
	p, town := startDemo(t, nil, data)
	pairing := scriptCase{town, map[string]string{}, "pairing"}
	for _, act := range []scriptAct{
		files("sq0101.jing", "xw-pairing", fields{
			"partner":   "示例中学",
			"sort":      "事业单位",
			"community": "0101",
			"needs":     "场地",
			"offers":    "操场",
		}),
		says("jd01.dang", "match", "agree"),
		fills("sq0101.jing", "agreement", "submit", fields{
			"goals":  "开放操场",
			"owner":  "副书记",
			"term":   "1 年",
			"signed": keptOn,
		}),
		says("jd01.dang", "record", "agree"),
	} {
		act(t, pairing)
	}
	p.stop(t)
	loseEngine(t, data)
	for _, number := range []string{vote, admitted, pairing.number()} {
		loseAnswers(t, data, number)
	}
	out, _ := runs(t, "", "recover", "--data", data)
	require.Contains(t, out, "3 件不能重建")
	town = town.moved(up(t, nil, data, "--demo").url)
	town.jump(t, town.now(t).AddDate(0, 0, 1))

	listed := func() bool {
		var list record.ListVersion
		town.as(t, "office.qian").get(t, "/lists/XW/versions/current", &list)
		return slices.ContainsFunc(list.Items, func(i procedure.ListItem) bool { return i.Case == admitted })
	}
	rowState := func() (state string) {
		for _, e := range town.events(t, pairing.number()) {
			if e.Type == procedure.RegisterEntered {
				state = string(e.Data)
			}
		}
		return state
	}
	town.cast(t, kept.Codes[0], ballot.Yes)
	require.True(t, listed())
	require.Contains(t, rowState(), "结对中")

	lost := town.stuck(t, ops.Disagree)
	for _, number := range []string{vote, admitted, pairing.number()} {
		i := slices.IndexFunc(lost, func(i opsapi.IncidentView) bool { return i.Facts[ops.FactCase] == number })
		require.GreaterOrEqual(t, i, 0, number)
		r := town.abandon(t, lost[i])
		require.True(t, r.Results[0].Done, "%+v", r)
		require.Equal(t, procedure.Terminated, town.look(t, number).Case.State)
		events := town.events(t, number)
		require.Equal(t, "ops.bai", events[len(events)-1].Actor.User)
		town.requireWhole(t, number)
	}
	requireVoid(t, town, vote, kept.Codes[1])
	require.False(t, listed())
	require.Contains(t, rowState(), "已中止")
}

func requireVoid(t *testing.T, w *town, vote, code string) {
	t.Helper()
	require.Equal(t, ballot.Void, w.poll(t, vote).State)
	got := stranger(w.base).do(t, request{
		Method: "POST",
		Path:   "/vote/cast",
		Body:   fields{"code": code, "choice": ballot.Yes},
	})
	require.GreaterOrEqual(t, got.Status, http.StatusBadRequest, "%s", got)
}

// TestAPollOfAnEndedCaseIsVoidedAtTheStart: earlier releases left the poll open when 校正 ended its case.
func TestAPollOfAnEndedCaseIsVoidedAtTheStart(t *testing.T) {
	t.Parallel()
	dir, k := openKept(t, oldestData)
	data := filepath.Join(dir, "data")
	up(t, nil, data, "--demo").stopCleanly(t) // the first start writes the case's row anew from its events
	execOn(t, filepath.Join(data, "gongzhi.db"), "UPDATE cases SET state = 'terminated' WHERE number = $1",
		k.Cases["voting"])
	requireVoid(t, newTown(up(t, nil, data, "--demo").url, demo.Password), k.Cases["voting"], k.Codes[0])
}
