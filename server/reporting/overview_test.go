package reporting_test

import (
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/internal/cases/caselist"
	"gongzhi/internal/cases/listexport"
	"gongzhi/internal/ops"
	"gongzhi/internal/polls/consent"
	"gongzhi/internal/polls/votetest"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/voting"
	"gongzhi/internal/record"
	"gongzhi/internal/store/storetest"
	"gongzhi/server/auth"
	"gongzhi/server/module"
	"gongzhi/server/reporting"
	"gongzhi/server/servertest"
	"gongzhi/test/filetest"
)

// votesTopic is a feature with nothing but a topic.
type votesTopic struct{}

func (votesTopic) Module() module.Module {
	return module.Module{Name: "votes", Topic: record.Topic{Title: "表决", Kinds: []procedure.Kind{consent.Kind}}}
}

// busyDistrict has a vote in 梧桐里街道 whose program has crashed, and n overdue applications at 望潮街道.
func busyDistrict(t *testing.T, n int) *servertest.World {
	w := votetest.New(t, func(c *servertest.Config) {
		c.Features = append(c.Features, func(*servertest.World) servertest.Feature { return votesTopic{} })
	})
	w.Hires("head", "示例-街道负责人", "XW-01", procedure.StreetHead)
	w.Record(servertest.PollNumber, procedure.StageEntered, procedure.Entered{Stage: "roll", Segment: "清册", Round: 1})
	w.Stuck(ops.Code, "", servertest.PollNumber)

	for i := range n {
		by := procedure.Actor{User: "clerk", Unit: "XW-TJ", Role: procedure.DepartmentClerk}
		s := storetest.Begin(fmt.Sprintf("XW-ZR-2026-%03d", i+100), by, procedure.Started{
			Title:  "=1+1",
			Filing: procedure.Filing{Kind: "admission", Version: 1, District: "XW", Initiator: by},
		})
		s.Task(storetest.StreetB, 1)
		w.AppendScript(s)
	}

	return w
}

func TestOverview(t *testing.T) {
	t.Parallel()
	w := busyDistrict(t, 4)
	var district, street, chosen reporting.OverviewView
	shows(w, "office", "/overview", &district)
	require.Equal(t, reporting.OverviewCounts{Open: 5, Late: 4, Stuck: 1}, district.Total)
	require.Len(t, district.Late, 3)
	require.Equal(t, []reporting.OverviewCause{{Focus: record.FocusFault, Title: "系统故障", Cases: 1}}, district.Causes)
	require.Equal(t, []reporting.OverviewSegment{{Segment: "清册", Cases: 1}}, district.Topics[0].Kinds[0].Segments)
	require.Equal(t, procedure.Kind("admission"), district.Others[0].Kind)
	require.Equal(t, 4, district.Others[0].Late)
	require.Equal(t, []reporting.OverviewStreet{
		{Unit: "XW-01", Name: "梧桐里街道办事处", OverviewCounts: reporting.OverviewCounts{Open: 1, Stuck: 1}},
		{Unit: "XW-02", Name: "望潮街道办事处", OverviewCounts: reporting.OverviewCounts{Open: 4, Late: 4}},
	}, district.Streets)
	for query, want := range map[string]int{
		"open=true":             5,
		"focus=late":            4,
		"focus=fault":           1,
		"focus=soon":            0,
		"area=XW-01&open=true":  1,
		"area=XW-01&focus=late": 0,
		"open=true&kind=" + string(consent.Kind) + "&segment=" + url.QueryEscape("清册"): 1,
	} {
		var list record.Page[caselist.CaseRow]
		shows(w, "office", "/cases?"+query, &list)
		require.Len(t, list.Items, want, query)
	}

	shows(w, "head", "/overview", &street)
	shows(w, "office", "/overview?area=XW-01", &chosen)
	for _, v := range []reporting.OverviewView{street, chosen} {
		require.Equal(t, "梧桐里街道办事处", v.Name)
		require.Equal(t, reporting.OverviewCounts{Open: 1, Stuck: 1}, v.Total)
		require.Empty(t, v.Streets)
	}
	for _, area := range []string{"XW-02", "XW", "nowhere"} {
		servertest.RefusedWith(t, w.As("head").Do(http.MethodGet, "/overview?area="+area, nil), 404, "overview.area")
	}
	servertest.RefusedWith(t, w.As("head").Do(http.MethodGet, "/cases?focus=odd", nil), 422, "input.invalid")
	var head, director auth.Me
	shows(w, "head", "/session", &head)
	shows(w, "director", "/session", &director)
	require.Contains(t, head.Menu, "overview")
	require.NotContains(t, director.Menu, "overview")
	for _, board := range []string{voting.Polls, procedure.Elections} {
		require.True(t, w.App.Access.FollowsBoard(procedure.StreetHead, board), board)
		require.False(t, w.App.Access.FollowsBoard(procedure.DepartmentHead, board), board)
	}
}

func TestAListSaysWhoseDelayItIs(t *testing.T) {
	t.Parallel()
	w := busyDistrict(t, 0)
	file := func(community string, days int) {
		s := storetest.File(t, w.Store, "admission", "XW", community, storetest.Now.AddDate(0, -1, 0), "{}")
		s.Task(storetest.StreetB, -9)
		s.Task(storetest.StreetA, days)
		w.AppendScript(s)
	}
	rowsOf := func(query string) []caselist.CaseRow {
		var list record.Page[caselist.CaseRow]
		shows(w, "head", "/cases?kind=admission&"+query, &list)
		return list.Items
	}

	file("0101", 400)
	rows := rowsOf("focus=late")
	require.Len(t, rows, 1, "without held_by, the whole case is judged")
	require.True(t, rows[0].LateElsewhere)
	require.Contains(t, rows[0].NextWho, storetest.StreetB.UnitName)
	require.Empty(t, rowsOf("focus=late&held_by=own"))

	file("0102", -5)
	rows = rowsOf("focus=late&held_by=own")
	require.Len(t, rows, 1)
	require.False(t, rows[0].LateElsewhere)
	require.Contains(t, rows[0].Own.NextWho, storetest.StreetA.UnitName)

	var overview reporting.OverviewView
	shows(w, "head", "/overview", &overview)
	require.Equal(t, rows[0].Own.NextDay, overview.Late[0].NextDay)
	require.Nil(t, overview.Departments)

	export := w.As("head").Do(http.MethodGet, "/cases.xlsx?focus=late&held_by=own", nil)
	sheet := filetest.Rows(t, filetest.OpenWorkbook(t, export.Body.Bytes()), "办件")
	require.Len(t, sheet, 2)
	require.Contains(t, sheet[1][slices.Index(sheet[0], "等谁")], storetest.StreetA.UnitName)
	require.Equal(t, rows[0].Own.NextDay, sheet[1][slices.Index(sheet[0], "期限")])
}

func TestACrashedCaseSaysSo(t *testing.T) {
	t.Parallel()
	w := votetest.New(t)
	s := storetest.File(t, w.Store, "admission", "XW", "0101", storetest.Now, "{}")
	s.Task(storetest.StreetB, 1)
	w.AppendScript(s)
	var crashed, late cases.CaseDetail
	shows(w, "office", "/cases/"+s.Number, &late)
	require.Contains(t, late.Sentence.Text, storetest.StreetB.UnitName)
	w.Stuck(ops.Code, "", s.Number)
	shows(w, "office", "/cases/"+s.Number, &crashed)
	require.Contains(t, crashed.Sentence.Text, "系统故障，暂无法办理")
	require.NotContains(t, crashed.Sentence.Text, storetest.StreetB.UnitName)
}

func TestATaskOfACrashedCaseSaysSo(t *testing.T) {
	t.Parallel()
	w := votetest.New(t)
	s := storetest.File(t, w.Store, "admission", "XW", "0101", storetest.Now, "{}")
	s.Task(procedure.Holder{Unit: "XW-01", UnitName: "梧桐里街道办事处", Role: procedure.StreetOffice}, 1)
	w.AppendScript(s)
	halted := func() bool {
		var page record.Page[cases.TaskRow]
		shows(w, "street", "/tasks?box=todo&kind=admission", &page)
		require.Len(t, page.Items, 1)
		return page.Items[0].Halted
	}
	require.False(t, halted())
	w.Stuck(ops.Code, "", s.Number)
	require.True(t, halted())
}

func TestTheExportSaysWhyACaseIsStuck(t *testing.T) {
	t.Parallel()
	w := votetest.New(t)
	s := storetest.File(t, w.Store, "admission", "XW", "0101", storetest.Now.AddDate(0, -1, 0), "{}")
	s.Task(storetest.StreetB, -9)
	w.AppendScript(s)

	remark := func(focus, name string) string {
		r := w.As("office").Do(http.MethodGet, "/cases.xlsx?kind=admission&focus="+focus, nil)
		require.Contains(t, r.Header().Get("Content-Disposition"), url.PathEscape(name))
		book := filetest.OpenWorkbook(t, r.Body.Bytes())
		rows := filetest.Rows(t, book, book.GetSheetName(0))
		require.Len(t, rows, 2)
		return rows[1][slices.Index(rows[0], "提示")]
	}
	require.Equal(t, "已超期", remark("late", "已超期"))

	w.Stuck(ops.Code, "", s.Number)
	require.Equal(t, []string{"系统故障", "系统故障"}, []string{remark("late", "已超期"), remark("stuck", "卡住了")})
}

func TestTheExportNamesAnEndAsThePagesDoOnRequest(t *testing.T) {
	t.Parallel()
	w := votetest.New(t)
	s := storetest.File(t, w.Store, "admission", "XW", "0101", storetest.Now.AddDate(0, -1, 0), "{}")
	finished := procedure.Outcome{State: procedure.Cancelled}.OnGround(procedure.GroundFinished)
	w.AppendScript(s.Add(procedure.CaseClosed, storetest.Initiator, "", procedure.Closed{Outcome: finished}))

	r := w.As("office").Do(http.MethodGet, "/cases.xlsx?kind=admission", nil)
	rows := filetest.Rows(t, filetest.OpenWorkbook(t, r.Body.Bytes()), "办件")
	require.Len(t, rows, 2)
	require.Equal(t, "提前完成", rows[1][slices.Index(rows[0], "状态")])
}

func TestListsExportAllPages(t *testing.T) {
	t.Parallel()
	w := busyDistrict(t, 205)
	for _, c := range []struct {
		who, path, says string
		rows            int
	}{
		{"office", "/cases.xlsx", "共 206 件。一次至多导出 20000 件", 206},
		{"office", "/cases.xlsx?focus=late&area=XW-02", "只看：已超期", 205},
		{"head", "/cases.xlsx?focus=late", "共 0 件", 0},
		{"office", "/board/deadlines.xlsx", "共 205 项", 205},
		{"office", "/board/deadlines.xlsx?column=overdue&holder=XW-01", "在谁处：梧桐里街道办事处", 0},
		{"office", "/board/deadlines.xlsx?column=paused", "期限：暂停计时", 0},
		{"head", "/board/deadlines.xlsx", "共 0 项", 0},
	} {
		r := w.As(c.who).Do(http.MethodGet, c.path, nil)
		require.Equal(t, 200, r.Code, c.path)
		book := filetest.OpenWorkbook(t, r.Body.Bytes())
		rows := filetest.Rows(t, book, book.GetSheetName(0))
		require.Len(t, rows, c.rows+1, c.path)
		if c.rows > 0 {
			require.Equal(t, "=1+1", rows[1][1], "a title is never a formula")
		}
		about := filetest.Rows(t, book, "说明")
		require.Contains(t, fmt.Sprint(about), c.says)
		require.NoError(t, book.Close())
	}
}

func TestExportsNameTheStreetAndTheWait(t *testing.T) {
	t.Parallel()
	w := busyDistrict(t, 1)
	s := storetest.File(t, w.Store, "admission", "XW", "XW-01", storetest.Now, "{}")

	s.Add(procedure.WaitOpened, procedure.SystemEngine, "", procedure.Waiting{
		Wait:         "w",
		For:          "公示期满",
		AwaitedParty: procedure.Time,
	})

	w.AppendScript(s)
	cell := func(path, head string) string {
		book := filetest.OpenWorkbook(t, w.As("office").Do(http.MethodGet, path, nil).Body.Bytes())
		rows := filetest.Rows(t, book, book.GetSheetName(0))
		require.Len(t, rows, 2)
		return rows[1][slices.Index(rows[0], head)]
	}
	require.Equal(t, "梧桐里街道办事处", cell("/cases.xlsx?unit=XW-01&kind=admission", "所属街道"))
	require.Equal(t, "公示期满", cell("/cases.xlsx?unit=XW-01&kind=admission", "等谁"))
	require.Equal(t, "形式审查", cell("/cases.xlsx?area=XW-02", "在办环节"))
	require.Contains(t, cell("/board/deadlines.xlsx", "所属街道"), "街道")
}

func TestAnExportHasALimit(t *testing.T) {
	t.Parallel()
	read := func(n int) ([]int, error) {
		next := 0
		return listexport.ReadAllForExport(func(_ string, limit int) (page record.Page[int], _ error) {
			page.Items = []int{0} // it has moved, and comes again
			for ; next < n && len(page.Items) < limit; next++ {
				page.Items = append(page.Items, next)
			}
			if next < n {
				page.Next = "more"
			}
			return page, nil
		}, func(i int) string { return fmt.Sprint(i) })
	}

	all, err := read(listexport.MaxExported)
	require.NoError(t, err)
	require.Len(t, all, listexport.MaxExported)
	_, err = read(listexport.MaxExported + 1)
	require.ErrorContains(t, err, "单次导出上限（20000 行）")
}
