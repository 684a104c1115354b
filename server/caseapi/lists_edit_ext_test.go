package caseapi_test

import (
	"net/http"
	"net/url"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/lists"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/worklist"
	"gongzhi/internal/record"
	"gongzhi/server/caseapi"
	"gongzhi/server/servertest"
)

func TestTheStarterListIsAdoptedAndEdited(t *testing.T) {
	t.Parallel()
	world := servertest.New(t)
	office := world.As("office")
	starter := servertest.Read[[]lists.ListEntry](t, office.Do(http.MethodGet, "/lists/starter", nil))
	recorder := office.Do(http.MethodPost, "/lists/XW/edits", caseapi.ListEdit{Items: starter})
	require.Equal(t, http.StatusOK, recorder.Code, recorder.Body.String())
	require.Len(t, world.ListOf("").Items, len(starter))

	for q, want := range map[string]string{
		"开具亲属关系证明":          "不得交由社区办理",
		"动员居民下载反诈APP":       "与负面清单的事项相近，请核对",
		"调解邻里纠纷":            "已在职责清单中",
		"配合区教育局统计困境儿童并每周填表": "清单中有相近的事项，请核对",
		"突发事件信息每日报送系统填报":    "清单中有相近的事项，请核对",
		"独居老人":              "清单中有相近的事项，请核对",
		"灭蚊":                "未检索到相同或相近的事项",
	} {
		answer := servertest.Read[caseapi.ListAnswer](t,
			office.Do(http.MethodGet, "/lists/XW/question?q="+url.QueryEscape(q), nil))
		require.Equal(t, want, answer.Title, q)
	}

	base, former, err := world.AllocateListVersion(t.Context(), "XW", 2026, servertest.SampleNumber)
	require.NoError(t, err)
	admitted := procedure.ListItem{No: "90", Title: "网点登记", Kind: "assist", Case: servertest.SampleNumber}
	world.Record(servertest.SampleNumber, procedure.ListPublished, procedure.Published{
		District: "XW",
		Version:  base,
		Base:     former,
		Changes:  []procedure.ListChange{{Op: "add", Item: admitted}},
	})
	kept := lists.ListEntry{No: "5", Title: "调解民间纠纷", Kind: "duty", Department: "区司法局", ValidUntil: "2027-12-31"}
	with := func(more ...lists.ListEntry) caseapi.ListEdit {
		return caseapi.ListEdit{Base: base, Items: append([]lists.ListEntry{kept}, more...)}
	}
	for cause, edit := range map[string]caseapi.ListEdit{
		"事项字段未填写":       with(lists.ListEntry{Title: " ", Kind: "duty"}),
		"已有同名事项":        with(lists.ListEntry{Title: kept.Title, Kind: "duty"}),
		"第 5 项重复":       with(lists.ListEntry{No: "5", Title: "值班", Kind: "duty"}),
		"未找到可修改的第 90 项": with(lists.ListEntry{No: "90", Title: "值班", Kind: "duty"}),
		"每个词至少两个字":      with(lists.ListEntry{Title: "值班", Kind: "negative", Keywords: []string{"班"}}),
		"有效期至字段日期无效":    with(lists.ListEntry{Title: "值班", Kind: "duty", ValidUntil: "2027-02-30"}),
		"频次字段":          with(lists.ListEntry{Title: "值班", Kind: "duty", Frequency: strings.Repeat("月", 101)}),
	} {
		require.Contains(t,
			servertest.RefusedWith(t, office.Do(http.MethodPost, "/lists/XW/edits", edit), 422, "list.item").Detail,
			cause,
		)
	}
	servertest.RefusedWith(t, office.Do(http.MethodPost, "/lists/XW/edits", caseapi.ListEdit{
		Base:  base,
		Items: []lists.ListEntry{},
	}), 422, "list.empty")
	servertest.RefusedWith(t, office.Do(http.MethodPost, "/lists/XW/edits", caseapi.ListEdit{Items: starter}), 409,
		"list.moved")
	servertest.RefusedWith(t, office.Do(http.MethodPost, "/lists/LH/edits", with()), 403, "list.district")
	twoLines := with()
	twoLines.Why = "甲\n乙"
	require.Equal(t, 422, office.Do(http.MethodPost, "/lists/XW/edits", twoLines).Code)
	require.Equal(t, base, world.ListOf("").Version)

	recorder = office.Do(http.MethodPost, "/lists/XW/edits", with(lists.ListEntry{Title: "替部门值夜班", Kind: "negative"}))
	require.Equal(t, http.StatusOK, recorder.Code, recorder.Body.String())
	items := world.ListOf("").Items
	require.Equal(t, []string{"5", "24", "90"}, slices.Collect(func(yield func(string) bool) {
		for _, item := range items {
			yield(item.No)
		}
	}), "a new item gets a number that the former version did not use, and an admitted one stays")
	require.Equal(t, "区司法局", items[0].Department)
	require.Equal(t, "2027-12-31", items[0].ValidUntil)
	require.NotEmpty(t, items[1].Keywords)
}

// Admitted work is permitted in the communities for which it was admitted, and in no other.
func TestTheQuestionAboutAdmittedWork(t *testing.T) {
	t.Parallel()
	for communities, want := range map[string][]string{
		`"0101","0109"`: {"已在协助清单中", "已在协助清单中"},
		`"0101"`:        {"已在协助清单中", "准入范围仅限部分社区"},
		`"0109"`:        {"本社区不在准入范围内", "准入范围仅限部分社区"},
	} {
		w := servertest.New(t, servertest.WithForm(`{"communities":[`+communities+`]}`))
		require.NoError(t, w.Store.AddUnit(t.Context(), record.Unit{
			Code:     "0109",
			Name:     "文化社区",
			Level:    procedure.Community,
			Parent:   "XW-01",
			Path:     "/YT/XW/XW-01/0109/",
			District: "XW",
		}))

		w.AddList("2026.2", procedure.ListItem{No: "1", Title: "人民调解", Kind: "duty"},
			procedure.ListItem{No: "2026.2-1", Title: "网点摸底登记", Kind: "assist", Case: servertest.SampleNumber})
		for i, login := range []string{"director", "office"} {
			answer := servertest.Read[caseapi.ListAnswer](t,
				w.As(login).Do(http.MethodGet, "/lists/XW/question?q="+url.QueryEscape("网点摸底登记"), nil))
			require.Equal(t, want[i], answer.Title, login+communities)
			near := servertest.Read[caseapi.ListAnswer](t,
				w.As(login).Do(http.MethodGet, "/lists/XW/question?q="+url.QueryEscape("摸底"), nil))
			require.Equal(t, answer.Is != "yes", strings.Contains(near.Text, "如属协助清单「网点摸底登记」：该项工作的准入范围仅限"), near.Text)
		}
	}
}

func TestAdmittedWorkBeforeItsFirstDay(t *testing.T) {
	t.Parallel()
	for days, want := range map[int]string{0: "已在协助清单中", 1: "已准入，尚未开始"} {
		w := servertest.New(t, servertest.WithForm(`{"communities":["0101"]}`))
		start := calendar.DateOf(w.Now).AddDays(days)
		item := worklist.Work{From: start.String()}.ApplyTo(procedure.ListItem{
			No:    "2026.2-1",
			Title: "网点摸底登记",
			Kind:  "assist",
			Case:  servertest.SampleNumber,
		})
		w.AddList("2026.2", procedure.ListItem{No: "1", Title: "人民调解", Kind: "duty"}, item)
		answer := servertest.Read[caseapi.ListAnswer](t,
			w.As("director").Do(http.MethodGet, "/lists/XW/question?q="+url.QueryEscape("网点摸底登记"), nil))
		require.Equal(t, want, answer.Title)
		if days > 0 {
			require.Contains(t, answer.Text, start.Long())
		}
	}
}

func TestTheCurrentListHasPresentNames(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	require.NoError(t, w.Store.AddUnit(t.Context(), record.Unit{
		Code:     "0109",
		Name:     "文化社区",
		Level:    procedure.Community,
		Parent:   "XW-01",
		Path:     "/YT/XW/XW-01/0109/",
		District: "XW",
	}))
	require.NoError(t, w.Store.ChangeUnit(t.Context(), "0109", record.UnitChange{Name: new("文苑社区")}))

	w.AddList("2026.2", procedure.ListItem{
		No:          "2026.2-1",
		Title:       "网点摸底登记",
		Kind:        "assist",
		Case:        servertest.SampleNumber,
		Communities: []string{"文化社区"},
	})
	for _, version := range []string{"current", "2026.2"} {
		list := servertest.Read[record.ListVersion](t,
			w.As("office").Do(http.MethodGet, "/lists/XW/versions/"+version, nil))
		require.Equal(t, []string{"文苑社区"}, list.Items[0].Communities)
	}
}

func TestAdmittedWorkIsFoundWithoutAnImportedList(t *testing.T) {
	t.Parallel()
	w := servertest.New(t, servertest.WithForm(`{"communities":["0101"]}`))
	w.AddList("2026.1", procedure.ListItem{
		No:    "2026.1-1",
		Title: "网点摸底登记",
		Kind:  "assist",
		Case:  servertest.SampleNumber,
	})
	director := w.As("director")
	answer := servertest.Read[caseapi.ListAnswer](t,
		director.Do(http.MethodGet, "/lists/XW/question?q="+url.QueryEscape("网点摸底登记"), nil))
	require.Equal(t, "已在协助清单中", answer.Title)
	servertest.RefusedWith(t, director.Do(http.MethodGet, "/lists/XW/question?q="+url.QueryEscape("人民调解"), nil), 404,
		"list.not_found")
}
