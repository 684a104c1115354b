package store_test

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store"
	"gongzhi/internal/store/storetest"
)

func testListsBrought(t *testing.T, b storetest.Bundle) {
	ctx := t.Context()
	item := func(no string) procedure.ListItem { return procedure.ListItem{No: no, Title: "第" + no, Kind: "duty"} }
	bring := func(base string, items ...procedure.ListItem) (record.ListVersion, error) {
		return b.ImportNextList(ctx, record.ListVersion{
			District:  "XW",
			Base:      base,
			Why:       "更新",
			By:        "示例-李四",
			Published: storetest.Now.UTC(),
			Items:     items,
		})
	}
	first, err := bring("", item("1"), item("2"))
	require.NoError(t, err)
	require.Equal(t, "2026.1", first.Version)
	_, err = bring("", item("9"))
	storetest.Refused(t, err, store.CodeListMoved)

	// A case has been given a number, and publishes only after the next list was brought: nobody saw its item,
	// and it is not lost.
	version, _, err := b.AllocateListVersion(ctx, "XW", 2026, "XW-ZR-2026-002#1")
	require.NoError(t, err)
	second, err := bring("2026.1", item("1"), item("3"))
	require.NoError(t, err)
	require.Equal(t, []string{"2026.2", "2026.3"}, []string{version, second.Version})
	s := storetest.NewScript("XW-ZR-2026-002")
	s.Add(procedure.ListPublished, procedure.SystemEngine, "", procedure.Published{
		District: "XW",
		Version:  version,
		Changes:  []procedure.ListChange{{Op: "add", Item: procedure.ListItem{Title: "摸底", Kind: "assist"}}},
	})
	storetest.AppendAll(t, b, s)
	now, err := b.List(ctx, "XW", "")
	require.NoError(t, err)
	require.Equal(t, "2026.3", now.Version)
	require.Equal(t, "示例-李四", now.By)
	var titles []string
	for _, i := range now.Items {
		titles = append(titles, i.Title)
	}
	require.ElementsMatch(t, []string{"第1", "第3", "摸底"}, titles)
}

// testListsAdmitted: the entry of an admitted matter and its notice say the work and the conditions, which never went
// through the engine.
func testListsAdmitted(t *testing.T, bundle storetest.Bundle) {
	ctx := t.Context()
	require.NoError(t, bundle.SaveUnit(ctx, record.Unit{
		Code:  "0101",
		Name:  "槐荫社区",
		Level: procedure.Community,
		Path:  "/0101/",
	}))
	start := storetest.Filing("start")
	start.Form = json.RawMessage(`{"title":"摸底","content":"引导调查员入户","start":"2026-10-26","end":"2026-12-20","communities":["0101"],"person_days":5}`)
	command, _, err := bundle.StartCase(ctx, start)
	require.NoError(t, err)
	decide := Command("decide")
	decide.Case, decide.Opinion = command.Case, "只在工作日入户"
	storetest.Submit(t, bundle, decide)
	s := storetest.NewScript(command.Case)
	task := s.Task(storetest.Office, 3)
	s.Add(procedure.TaskAnswered, storetest.Officer, "decide", procedure.Answered{
		Task:   task,
		Stage:  admission.Decision.Name,
		Round:  1,
		Answer: procedure.AgreeIf,
	})
	s.Add(procedure.ListPublished, procedure.SystemEngine, "", procedure.Published{
		District: "XW",
		Version:  "2026.1",
		Changes: []procedure.ListChange{
			{Op: "add", Item: procedure.ListItem{Title: "摸底", Kind: "assist", Part: "按准入决定协助", Case: command.Case}},
		},
	})
	s.Add(procedure.NoticePosted, procedure.SystemEngine, "", procedure.Posted{
		Notice:  command.Case + ".n5",
		Title:   "变更公告",
		Text:    "清单 2026.1 版施行。",
		Version: "2026.1",
	})
	storetest.AppendAll(t, bundle, s)
	storetest.AppendAll(t, bundle, s) // a repetition, as after a lost reply, is the same
	list, err := bundle.List(ctx, "XW", "")
	require.NoError(t, err)
	require.Equal(t, "引导调查员入户", list.Items[0].Part)
	require.Equal(t, "只在工作日入户\n每社区工作量 5 人·天", list.Items[0].Conditions)
	require.Equal(t, []string{"槐荫社区"}, list.Items[0].Communities)
	notice, err := bundle.Notice(ctx, command.Case+".n5")
	require.NoError(t, err)
	for _, part := range []string{"清单 2026.1 版施行。", "引导调查员入户", "只在工作日入户", "槐荫社区", "2026年12月20日"} {
		require.True(t, strings.Contains(notice.Text, part), notice.Text)
	}
	requireRebuildKeeps(t, bundle, projections...)
	require.Empty(t, verifyCase(t, bundle, command.Case).Broken)

	running, err := bundle.Running(ctx, "XW", storetest.Kind)
	require.NoError(t, err)
	require.Len(t, running, 0, "the applicant's unit is not known here")
	require.NoError(t, bundle.SaveUnit(ctx, record.Unit{
		Code:  storetest.Initiator.Unit,
		Name:  "区财政局",
		Level: procedure.Department,
		Path:  "/x/",
	}))
	running, err = bundle.Running(ctx, "XW", storetest.Kind)
	require.NoError(t, err)
	require.Equal(t, command.Case, running[0].Number)
	require.Equal(t, "区财政局", running[0].UnitName)
	require.Equal(t, storetest.Initiator.Unit, running[0].Unit)
	kase, err := bundle.Case(ctx, record.Scope{{Everything: true}}, command.Case)
	require.NoError(t, err)
	for title, want := range map[string][]procedure.Filed{kase.Title: running, "另一件": nil} {
		var found []procedure.Filed
		for f, err := range bundle.RunningTitled(ctx, "XW", storetest.Kind, func(has string) bool {
			return has == title
		}) {
			require.NoError(t, err)
			found = append(found, f)
		}
		require.Equal(t, want, found, title)
	}
	for unit, n := range map[string]int{storetest.Initiator.Unit: 1, "nowhere": 0} {
		of, err := bundle.Concerning(ctx, unit, "other", storetest.Kind)
		require.NoError(t, err)
		require.Len(t, of, n, unit)
	}
	of, err := bundle.Concerning(ctx, storetest.Initiator.Unit, "other")
	require.NoError(t, err)
	require.Empty(t, of)

	// The application names 0101. It is found by that unit once the applicant's unit is its parent, and by no other.
	for _, u := range []struct {
		code, parent string
		n            int
	}{{"0101", "elsewhere", 0}, {"0101", storetest.Initiator.Unit, 1}, {"0102", storetest.Initiator.Unit, 0}} {
		require.NoError(t, bundle.SaveUnit(ctx, record.Unit{
			Code:   u.code,
			Name:   u.code,
			Level:  procedure.Community,
			Parent: u.parent,
			Path:   "/x/" + u.code + "/",
		}))
		of, err = bundle.Mentioning(ctx, u.code, storetest.Kind)
		require.NoError(t, err)
		require.Len(t, of, u.n, u)
	}
}
