package store_test

import (
	"encoding/base64"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/storetest"
)

func testScopeCases(t *testing.T, b storetest.Bundle) {
	own, _ := storetest.SaveCases(t, b)
	all := storetest.ScopeCases
	for name, c := range storetest.Scopes() {
		page, err := b.Cases(t.Context(), c.Scope, record.CaseFilter{})
		require.NoError(t, err, name)
		require.ElementsMatch(t, c.Want, numbersOf(page.Items), name)
		for _, number := range all {
			audience, err := b.Audience(t.Context(), []string{number})
			require.NoError(t, err)
			require.Equal(t, slices.Contains(c.Want, number), audience.MayInclude(c.Scope), name)
			_, err = b.Case(t.Context(), c.Scope, number)
			if slices.Contains(c.Want, number) {
				require.NoError(t, err, name)
			} else {
				storetest.Refused(t, err, store.CodeCase)
			}
		}

		_, err = b.Task(t.Context(), c.Scope, own.Number+"/2")
		if slices.Contains(c.Want, storetest.CaseOwn) {
			require.NoError(t, err, name)
		} else {
			storetest.Refused(t, err, store.CodeTask)
		}
	}
	_, err := b.Case(t.Context(), storetest.Everything, "XW-ZR-2026-999")
	storetest.Refused(t, err, store.CodeCase)

	// A task that moved away leaves the case visible to the unit that had it, and makes it visible to the new one.
	own.Add(procedure.TaskMoved, storetest.Officer, "", procedure.Moved{
		Task:   own.Number + "/3",
		How:    procedure.ActTransfer,
		Holder: storetest.StreetB,
	})
	storetest.AppendAll(t, b, own)
	for _, path := range []string{"/T/XW/XW-01/", "/T/XW/XW-02/"} {
		_, err := b.Case(t.Context(), record.Scope{{Paths: []string{path}}}, own.Number)
		require.NoError(t, err)
	}
}

func testScopeBoxes(t *testing.T, bundle storetest.Bundle) {
	own, _ := storetest.SaveCases(t, bundle)
	ctx := t.Context()
	office := record.Scope{
		{Holders: []procedure.Holder{{Unit: "XW-BG", Role: "admission.office"}}, Users: []string{"li"}},
	}
	ids := func(s record.Scope, f record.TaskFilter) []string {
		t.Helper()
		page, err := bundle.Tasks(ctx, s, f)
		require.NoError(t, err)
		var list []string
		for _, item := range page.Items {
			list = append(list, item.ID)
		}
		return list
	}
	todo := record.TaskFilter{Box: record.BoxTodo}
	require.Equal(t, []string{storetest.CaseOwn + "/2"}, ids(office, todo),
		"not the task handed to a colleague by name")
	require.Equal(t, []string{storetest.CaseOwn + "/4"},
		ids(record.Scope{{Holders: []procedure.Holder{storetest.Helper}}}, todo))
	both := record.Scope{{
		Holders: []procedure.Holder{storetest.Office, storetest.StreetA, storetest.Helper},
		Users:   []string{"li", "zhao"},
	}}
	require.Equal(t, []string{
		storetest.CaseOwn + "/3",
		storetest.CaseOwn + "/2",
		storetest.CaseOwn + "/4",
	}, ids(both, todo), "nearest deadline first")
	require.Empty(t, ids(record.Scope{{Paths: []string{"/T/"}}}, todo), "to see is not to have to do")
	require.Empty(t, ids(storetest.Everything, todo))
	require.Len(t, ids(storetest.Everything, record.TaskFilter{Case: storetest.CaseOwn}), 3)
	require.Empty(t, ids(record.Scope{{Paths: []string{"/U/"}}}, record.TaskFilter{Case: storetest.CaseOwn}))
	day := calendar.DateOf(own.Events[2].At.AddDate(0, 0, 2)).String()
	require.Equal(t, []string{storetest.CaseOwn + "/3"}, ids(both, record.TaskFilter{
		Box:   record.BoxTodo,
		Due:   "today",
		Today: day,
	}))
	require.Equal(t, []string{storetest.CaseOwn + "/2"}, ids(office, record.TaskFilter{
		Box:  record.BoxTodo,
		Text: "zr-2026-001",
	}))
	require.Empty(t, ids(office, record.TaskFilter{Box: record.BoxTodo, Text: "%"}))
	require.Equal(t, []string{
		storetest.CaseOwn + "/4",
		storetest.CaseOwn + "/3",
		storetest.CaseOwn + "/2",
	}, ids(both, record.TaskFilter{Box: record.BoxTodo, Sort: "opened"}), "the newest first")
	require.Len(t, ids(both, record.TaskFilter{Box: record.BoxTodo, Kind: "admission"}), 3)
	require.Empty(t, ids(both, record.TaskFilter{Box: record.BoxTodo, Kind: "consent"}))
	first, err := bundle.Tasks(ctx, both, record.TaskFilter{Box: record.BoxTodo, Sort: "opened", Limit: 2})
	require.NoError(t, err)
	require.Equal(t, "示例区财政局", first.Items[0].Applicant)
	require.Equal(t, []string{storetest.CaseOwn + "/2"}, ids(both, record.TaskFilter{
		Box:   record.BoxTodo,
		Sort:  "opened",
		After: first.Next,
	}))

	own.Add(procedure.TaskReminded, procedure.SystemClock, "", procedure.Reminded{
		Task: storetest.CaseOwn + "/3",
		Rung: procedure.RungRed,
	})
	own.Add(procedure.TaskReminded, procedure.SystemClock, "", procedure.Reminded{
		Task: storetest.CaseOwn + "/4",
		Rung: procedure.RungYellow,
	})
	own.Add(procedure.TaskAnswered, storetest.Delegate, "", storetest.Answered(storetest.CaseOwn+"/2"))
	storetest.AppendAll(t, bundle, own)
	require.Equal(t, []string{storetest.CaseOwn + "/3"},
		ids(record.Scope{{Paths: []string{"/T/XW/"}}}, record.TaskFilter{Box: record.BoxOverdue}))
	require.Empty(t, ids(record.Scope{{Paths: []string{"/T/XW/XW-02/"}}}, record.TaskFilter{Box: record.BoxOverdue}))
	require.Equal(t, []string{storetest.CaseOwn + "/3"}, ids(both, record.TaskFilter{Box: record.BoxTodo, Due: "red"}))
	ofOthers := record.TaskFilter{Box: record.BoxOverdue, Others: true, Now: storetest.Now.AddDate(1, 0, 0)}
	require.Equal(t, []string{storetest.CaseOwn + "/3"}, ids(both, record.TaskFilter{Box: record.BoxOverdue}))
	require.NotContains(t, ids(both, ofOthers), storetest.CaseOwn+"/3", "it is the scope's own")
	require.NotEmpty(t, ids(record.Scope{{Paths: []string{"/T/XW/"}}}, ofOthers))
	for _, user := range []string{"li", "wang"} { // both the delegate and the person represented did it
		require.Equal(t, []string{storetest.CaseOwn + "/2"},
			ids(record.Scope{{Users: []string{user}}}, record.TaskFilter{Box: record.BoxDone}))
	}
	require.Empty(t, ids(storetest.Everything, record.TaskFilter{Box: record.BoxDone}))
	require.Empty(t, ids(record.Scope{{Users: []string{""}}}, record.TaskFilter{Box: record.BoxDone}))

	both[0].Holders = append(both[0].Holders, storetest.Bureau, procedure.Holder{User: "sun"})
	both[0].Users = append(both[0].Users, "sun")
	counts, err := bundle.Counts(ctx, both, day)
	require.NoError(t, err)
	require.Equal(t, record.Counts{
		Todo:    2,
		Today:   1,
		Yellow:  1,
		Red:     1,
		Done:    1,
		Started: 2,
		Copied:  1,
		Overdue: 1,
	}, counts)
	counts, err = bundle.Counts(ctx, record.Scope{}, day)
	require.NoError(t, err)
	require.Equal(t, record.Counts{}, counts)

	leader := record.Scope{{Holders: []procedure.Holder{storetest.Bureau}}}
	copies, err := bundle.Copies(ctx, leader, true, "", 0)
	require.NoError(t, err)
	require.Len(t, copies.Items, 1)
	require.Equal(t, "社区工作准入", copies.Items[0].KindName)
	none, err := bundle.Copies(ctx, office, false, "", 0)
	require.NoError(t, err)
	require.Empty(t, none.Items)
	own.Add(procedure.TaskRead, storetest.Officer, "", procedure.Tasked{Task: storetest.CaseOwn + "/c"})
	storetest.AppendAll(t, bundle, own)
	copies, err = bundle.Copies(ctx, leader, true, "", 0)
	require.NoError(t, err)
	require.Empty(t, copies.Items)

	for _, bad := range []record.TaskFilter{{Box: "guess"}, {Due: "soon"}, {Due: "today"}, {Sort: "luck"}} {
		_, err := bundle.Tasks(ctx, office, bad)
		storetest.Refused(t, err, store.CodeFilter)
	}
}

// testScopePrefix: one unit's path must not open another whose code merely begins alike.
func testScopePrefix(t *testing.T, b storetest.Bundle) {
	for _, u := range []record.Unit{
		{Code: "XW-1", Name: "一", Path: "/T/XW-1/"}, {Code: "XW-10", Name: "十", Path: "/T/XW-10/"},
		{Code: "XW-1-中", Name: "中", Path: "/T/XW-1/中𠮷/"},
	} {
		require.NoError(t, b.SaveUnit(t.Context(), u))
		by := procedure.Actor{User: "u" + u.Code, Name: "示例", Unit: u.Code, Role: "officer"}
		storetest.AppendAll(t, b, storetest.NewScriptBy("N-"+u.Code, by, "T"))
	}
	page, err := b.Cases(t.Context(), record.Scope{{Paths: []string{"/T/XW-1/"}}}, record.CaseFilter{})
	require.NoError(t, err)
	require.Len(t, page.Items, 2)
	require.Equal(t, "N-XW-1", page.Items[0].Number)
	require.Equal(t, "N-XW-1-中", page.Items[1].Number)
	storetest.Refused(t, b.SaveUnit(t.Context(), record.Unit{Code: "X", Path: "/T/X"}), store.CodeUnit)
}

// testScopeConfined: a confined case is seen by its filer, its holders and those who oversee confined cases,
// also after a rebuild.
func testScopeConfined(t *testing.T, b storetest.Bundle) {
	storetest.SaveTree(t, b)
	by := storetest.Officer
	filing := procedure.Filing{
		Case:      "QJ-1",
		Kind:      storetest.Kind,
		Version:   1,
		District:  "XW",
		Initiator: by,
		Clock:     procedure.RealClock(),
		Confined:  true,
	}

	leave := storetest.Begin(filing.Case, by, procedure.Started{Filing: filing, Title: "请假"})
	storetest.AppendAll(t, b, leave)
	leave.Task(storetest.StreetA, 1)
	storetest.AppendAll(t, b, leave)
	requireRebuildKeeps(t, b, "case_areas")
	district := []string{"/T/XW/"}

	inFilersPost := func(user string) record.Grant {
		return record.Grant{
			Holders: []procedure.Holder{{Unit: by.Unit, Role: by.Role}, {Unit: by.Unit, Role: by.Role, User: user}},
		}
	}
	for name, c := range map[string]struct {
		grant record.Grant
		sees  bool
	}{
		"the filer":     {inFilersPost(by.User), true},
		"his colleague": {inFilersPost("other"), false},
		"his next post": {
			record.Grant{Holders: []procedure.Holder{{Unit: by.Unit, Role: procedure.Member, User: by.User}}},
			true,
		},
		"a holder":   {record.Grant{Paths: district, Holders: []procedure.Holder{storetest.StreetA}}, true},
		"a superior": {record.Grant{Paths: district}, false},
		"an auditor": {record.Grant{Paths: district, Confined: district}, true},
	} {
		page, err := b.Cases(t.Context(), record.Scope{c.grant}, record.CaseFilter{})
		require.NoError(t, err, name)
		_, err = b.Case(t.Context(), record.Scope{c.grant}, leave.Number)
		require.Equal(t, []bool{c.sees, c.sees}, []bool{len(page.Items) == 1, err == nil}, name)

		page, err = b.Cases(t.Context(), record.Scope{c.grant}, record.CaseFilter{Area: "XW-01"})
		require.NoError(t, err, name)
		overview, err := b.Overview(t.Context(), record.Scope{c.grant}, record.OverviewFilter{
			Now:   storetest.Now,
			Area:  "XW",
			Parts: []string{"XW-01"},
		})
		require.NoError(t, err, name)
		require.Equal(t, []bool{c.sees, c.sees}, []bool{
			len(page.Items) == 1,
			overview.Parts["XW-01"].Open == 1,
		}, "%s, by unit", name)
	}
}

// testScopeMove: when a unit moves in the tree, its cases move with it, and a rebuild finds the same places.
func testScopeMove(t *testing.T, b storetest.Bundle) {
	storetest.SaveCases(t, b)
	sees := func(path string, want bool) {
		t.Helper()
		_, err := b.Case(t.Context(), record.Scope{{Paths: []string{path}}}, storetest.CaseOwn)
		require.Equal(t, want, err == nil)
	}

	sees("/T/LH/", false)
	moved := record.Unit{Code: "XW-01", Name: "梧桐里街道办事处", Level: procedure.Street, Path: "/T/LH/XW-01/"}
	require.NoError(t, b.SaveUnit(t.Context(), moved))
	sees("/T/LH/", true)
	sees("/T/LH/XW-01/", true)
	sees("/T/XW/XW-01/", false)
	sees("/T/XW/", true) // through its other holders
	requireRebuildKeeps(t, b, "case_areas")
	late := storetest.NewScript("XW-ZR-2026-003") // a unit that is entered after its first case
	late.Task(procedure.Holder{Unit: "NEW", UnitName: "新设单位", Role: "street.office"}, 1)
	storetest.AppendAll(t, b, late)
	require.NoError(t, b.SaveUnit(t.Context(), record.Unit{Code: "NEW", Name: "新设单位", Path: "/T/NEW/"}))

	_, err := b.Case(t.Context(), record.Scope{{Paths: []string{"/T/NEW/"}}}, late.Number)
	require.NoError(t, err)
	for _, path := range []string{"", "/", "//", "/T//X/", "T/", "/T"} {
		storetest.Refused(t, b.SaveUnit(t.Context(), record.Unit{Code: "BAD", Path: path}), store.CodeUnit)
	}
}

func testPageWalk(t *testing.T, b storetest.Bundle) {
	ctx := t.Context()
	var want []string
	for i := range 23 {
		s := storetest.NewScript(fmt.Sprintf("XW-ZR-2026-%03d", i+1))
		if i%5 != 0 { // those without a deadline come last
			s.Task(storetest.Office, i%4)
		}
		storetest.AppendAll(t, b, s)
		want = append(want, s.Number)
	}

	for _, sort := range []string{"due", "started", "changed"} {
		for _, size := range []int{1, 4, 23, 24, 200} {
			var got []string
			var last record.Case
			f := record.CaseFilter{Sort: sort, Limit: size}
			for pages := 0; ; pages++ {
				require.LessOrEqual(t, pages, 23)
				page, err := b.Cases(ctx, storetest.Everything, f)
				require.NoError(t, err)
				require.LessOrEqual(t, len(page.Items), size)
				for _, c := range page.Items {
					if sort == "due" && last.Number != "" && last.NextDue != nil && c.NextDue != nil {
						require.False(t, c.NextDue.Before(*last.NextDue))
					}
					if sort == "due" && last.Number != "" && last.NextDue == nil {
						require.Nil(t, c.NextDue)
					}
					got, last = append(got, c.Number), c
				}
				f.After = page.Next
				if f.After == "" {
					break
				}
			}

			require.ElementsMatch(t, want, got, "each case once")
		}
	}

	office := record.Scope{{Holders: []procedure.Holder{storetest.Office}}}
	f := record.TaskFilter{Box: record.BoxTodo, Limit: 5}
	seen := map[string]bool{}
	for {
		page, err := b.Tasks(ctx, office, f)
		require.NoError(t, err)
		for _, item := range page.Items {
			require.False(t, seen[item.ID])
			seen[item.ID] = true
		}
		f.After = page.Next
		if f.After == "" {
			break
		}
	}

	require.Len(t, seen, 18)
}

func testPageCursor(t *testing.T, b storetest.Bundle) {
	ctx := t.Context()
	storetest.SaveCases(t, b)
	page, err := b.Cases(ctx, storetest.Everything, record.CaseFilter{Limit: 1})
	require.NoError(t, err)
	require.NotEmpty(t, page.Next)
	good, err := base64.RawURLEncoding.DecodeString(page.Next)
	require.NoError(t, err)
	forged := []string{
		"x", "!!!!", page.Next + "A", page.Next[1:], page.Next + "=", strings.ToUpper(page.Next),
		base64.RawURLEncoding.EncodeToString([]byte(`{}`)),
		base64.RawURLEncoding.EncodeToString([]byte(`null`)),
		base64.RawURLEncoding.EncodeToString([]byte(strings.Replace(string(good), "XW", "AA", 1))),
		base64.RawURLEncoding.EncodeToString([]byte("' OR 1=1 --")),
	}
	for _, after := range forged {
		_, err := b.Cases(ctx, storetest.Everything, record.CaseFilter{After: after})
		storetest.Refused(t, err, db.CodeCursor)
	}
	_, err = b.Cases(ctx, storetest.Everything, record.CaseFilter{After: page.Next, Sort: "started"})
	storetest.Refused(t, err, db.CodeCursor)
	_, err = b.Tasks(ctx, storetest.Everything, record.TaskFilter{Box: record.BoxTodo, After: page.Next})
	storetest.Refused(t, err, db.CodeCursor)
	for _, limit := range []int{-1, 201} {
		_, err = b.Cases(ctx, storetest.Everything, record.CaseFilter{Limit: limit})
		storetest.Refused(t, err, db.CodeLimit)
	}
	_, err = b.Cases(ctx, storetest.Everything, record.CaseFilter{Sort: "title; DROP TABLE cases"})
	storetest.Refused(t, err, store.CodeFilter)

	// A cursor of somebody who sees all shows a stranger nothing.
	strange, err := b.Cases(ctx, record.Scope{{Paths: []string{"/X/"}}}, record.CaseFilter{After: page.Next})
	require.NoError(t, err)
	require.Empty(t, strange.Items)
}

func testPageFilter(t *testing.T, b storetest.Bundle) {
	own, _ := storetest.SaveCases(t, b)
	own.Add(procedure.TaskReminded, procedure.SystemClock, "", procedure.Reminded{
		Task: storetest.CaseOwn + "/3",
		Rung: procedure.RungRed,
	})
	own.Add(procedure.CasePhased, procedure.SystemEngine, "", procedure.Phased{State: procedure.Executing})
	storetest.AppendAll(t, b, own)

	yes, no := true, false
	for name, c := range map[string]struct {
		f    record.CaseFilter
		want int
	}{
		"kind":              {record.CaseFilter{Kind: storetest.Kind}, 4},
		"other kind":        {record.CaseFilter{Kind: "lift"}, 0},
		"state":             {record.CaseFilter{State: procedure.Executing}, 1},
		"open":              {record.CaseFilter{Open: &yes}, 4},
		"closed":            {record.CaseFilter{Open: &no}, 0},
		"red":               {record.CaseFilter{Card: "red"}, 1},
		"unit":              {record.CaseFilter{Unit: "XW"}, 2},
		"unit of nothing":   {record.CaseFilter{Unit: "ZZ"}, 0},
		"mine":              {record.CaseFilter{Mine: true}, 2},
		"number":            {record.CaseFilter{Text: "lh-zr"}, 1},
		"title":             {record.CaseFilter{Text: "统计表"}, 4},
		"rare rune":         {record.CaseFilter{Text: "𠮷"}, 4},
		"person":            {record.CaseFilter{Text: "孙一"}, 2},
		"unit name":         {record.CaseFilter{Text: "外市"}, 1},
		"percent is a sign": {record.CaseFilter{Text: "100%"}, 0},
		"underscore too":    {record.CaseFilter{Text: "XW_ZR"}, 0},
		"backslash":         {record.CaseFilter{Text: `\`}, 0},
		"quote":             {record.CaseFilter{Text: `' OR '1'='1`}, 0},
		"together":          {record.CaseFilter{Text: "统计表", Unit: "XW", Open: &yes, Card: "red", Mine: true}, 1},
	} {
		s := record.Scope{{Everything: true, Holders: []procedure.Holder{{User: "sun"}}}}
		page, err := b.Cases(t.Context(), s, c.f)
		require.NoError(t, err, name)
		require.Len(t, page.Items, c.want, name)
	}
}
