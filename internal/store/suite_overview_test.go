package store_test

import (
	"context"
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases/damage"
	"gongzhi/internal/ops"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/library"
	"gongzhi/internal/record"
	"gongzhi/internal/store/storetest"
)

// fixedFindings is a detector that always finds the same.
type fixedFindings struct {
	kind  ops.Kind
	found []ops.Finding
}

func (d fixedFindings) Kind() ops.Kind { return d.kind }

func (d fixedFindings) Detect(context.Context, time.Time) ([]ops.Finding, error) {
	return d.found, nil
}

// Each count of the overview is the length of the list with the same filter.
func testOverview(t *testing.T, bundle storetest.Bundle) {
	storetest.SaveTree(t, bundle)
	ctx := t.Context()
	now := storetest.Now.AddDate(0, 0, 3)
	engine := procedure.SystemEngine
	file := func(number string, story func(*storetest.Script)) {
		s := storetest.NewScript(number).Add(procedure.StageEntered, engine, "", procedure.Entered{
			Stage:   "review",
			Segment: "审查",
			Round:   1,
		})
		story(s)
		storetest.AppendAll(t, bundle, s)
	}
	until := now.AddDate(0, 0, 4)
	file("late", func(s *storetest.Script) { // it has no card
		s.Task(storetest.StreetA, 1)
		s.Task(storetest.StreetA, 2)
	})
	file("soon", func(s *storetest.Script) { s.Task(storetest.StreetB, 5) })
	file("wait", func(s *storetest.Script) {
		s.Add(procedure.WaitOpened, engine, "", procedure.Waiting{Wait: "w", For: "公示期满", Until: &until})
	})
	for _, what := range []string{"start", "execution", "service"} {
		file("idle-"+what, func(s *storetest.Script) {
			s.Add(procedure.WaitOpened, engine, "", procedure.Waiting{Wait: "w", What: what, For: "期满", Until: &until})
		})
	}
	file("crashed", func(s *storetest.Script) { s.Task(storetest.StreetA, 30) })
	file("suspended", func(s *storetest.Script) {
		s.Add(procedure.CaseSuspended, storetest.Officer, "", procedure.Suspended{Since: storetest.Now})
	})
	file("ended", func(s *storetest.Script) { s.Ends(procedure.Completed) })
	crash := fixedFindings{
		ops.Code,
		[]ops.Finding{{Cause: "panic", Cases: []ops.Affected{{Number: "crashed"}, {Number: "ended"}}}},
	}
	storetest.Sweep(t, bundle, now, crash, fixedFindings{
		ops.Overdue,
		[]ops.Finding{{Cause: "late", Cases: []ops.Affected{{Number: "late"}}}},
	})

	for focus, want := range map[record.Focus][]string{
		record.FocusLate:      {"late"},
		record.FocusSoon:      {"soon", "wait", "idle-start", "idle-execution", "idle-service"},
		record.FocusStuck:     {"crashed", "suspended"},
		record.FocusFault:     {"crashed"},
		record.FocusSuspended: {"suspended"},
		record.FocusEnded:     {"ended"},
		record.FocusUnmanned:  nil,
	} {
		require.ElementsMatch(t, want,
			listed(t, bundle, storetest.Everything, record.CaseFilter{Focus: focus, Now: now}), focus)
	}
	require.ElementsMatch(t, []string{"soon", "wait"}, listed(t, bundle, storetest.Everything, record.CaseFilter{
		Focus:  record.FocusSoon,
		HeldBy: record.HeldByOwn,
		Now:    now,
	}), "no unit answers for an idle wait")
	require.Empty(t, listed(t, bundle, storetest.Everything, record.CaseFilter{
		Focus: record.FocusEnded,
		Now:   now.AddDate(1, 0, 0),
	}))
	require.ElementsMatch(t, []string{"late", "crashed"},
		listed(t, bundle, storetest.Everything, record.CaseFilter{Area: "XW-01"}))
	_, err := bundle.Cases(ctx, storetest.Everything, record.CaseFilter{Focus: "odd"})
	require.Error(t, err)

	for _, view := range []struct {
		scope  record.Scope
		area   string
		agenda []string
	}{
		{storetest.Everything, "", []string{"soon 形式审查", "wait 公示期满"}},
		{storetest.Everything, "XW-02", []string{"soon 形式审查"}},
		{record.Scope{{Paths: []string{"/T/XW/XW-01/"}}}, "", nil},
	} {
		o := readAgreeingOverview(t, bundle, view.scope, view.area, now)
		require.Len(t, o.Segments, 1)

		var agenda []string
		for _, line := range o.Agenda {
			require.Contains(t, line.Title, "养老服务")
			agenda = append(agenda, line.Case+" "+line.What)
		}

		require.Equal(t, view.agenda, agenda)
	}

	halted := func(number string) bool {
		since, err := bundle.HaltedSince(ctx, number)
		require.NoError(t, err)
		return since != nil
	}
	require.Equal(t, []bool{true, false}, []bool{halted("crashed"), halted("late")})
	storetest.Sweep(t, bundle, now.Add(time.Second), fixedFindings{kind: ops.Code})
	require.False(t, halted("crashed"), "as soon as a sweep does not see it")
}

// Of the waits of a district's own procedure, only a display is due soon.
func testOverviewOfDefinedWaits(t *testing.T, b storetest.Bundle) {
	storetest.SaveTree(t, b)
	text := library.Template("leave").Text()
	d := record.Definition{Kind: "xw-leave", District: "XW", Draft: text}
	require.NoError(t, b.SaveDefinition(t.Context(), d, nil, record.AuditEntry{}))

	d.Revision = 1
	d.Version = 1
	d.Draft = nil
	version := record.DefinitionVersion{By: "甲", At: storetest.Now, Text: text}
	require.NoError(t, b.SaveDefinition(t.Context(), d, &version, record.AuditEntry{}))
	require.NoError(t, b.ReloadPublished(t.Context()))

	until := storetest.Now.AddDate(0, 0, 2)
	for i, what := range []string{"away", flow.DisplayClock("notice", flow.Values{})} {
		s := storetest.File(t, b.Store, d.Kind, "XW", "0101", storetest.Now.Add(time.Duration(i)*time.Minute), `{}`)
		wait := procedure.Waiting{Wait: "w", What: what, For: what, Until: &until}
		storetest.AppendAll(t, b, s.Add(procedure.WaitOpened, procedure.SystemEngine, "", wait))
	}

	o, err := b.Overview(t.Context(), storetest.Everything, record.OverviewFilter{Now: storetest.Now, Lines: 5})
	require.NoError(t, err)
	require.Equal(t, 1, o.Kinds[d.Kind].Focus[record.FocusSoon])
	require.Len(t, o.Agenda, 1)
	require.Equal(t, "display:notice", o.Agenda[0].What)

	storetest.Exec(t, b, "UPDATE cases SET body = substr(body, 1, 40)")
	o, err = b.Overview(t.Context(), storetest.Everything, record.OverviewFilter{Now: storetest.Now, Lines: 5})
	require.NoError(t, err)
	require.Len(t, o.Agenda, 1)
	require.Equal(t, damage.Title, o.Agenda[0].Title)
}

// readAgreeingOverview reads an overview, and checks that each count is the length of the list with the same filter,
// and that the deadline board has as many overdue tasks.
func readAgreeingOverview(
	t *testing.T, b storetest.Bundle, scope record.Scope, area string, now time.Time,
) record.Overview {
	t.Helper()
	f := record.OverviewFilter{Now: now, Area: area, Ended: []procedure.Kind{storetest.Kind}, Lines: 5}
	if area == "" {
		f.Parts = []string{"XW-01", "XW-02"}
	}
	o, err := b.Overview(t.Context(), scope, f)
	require.NoError(t, err)

	agree := func(n record.CaseCount, f record.CaseFilter) {
		f.Now, f.Open = now, new(true)
		require.Len(t, listed(t, b, scope, f), n.Open, f)
		for _, f.Focus = range append(record.StuckCauses(), record.FocusLate, record.FocusStuck, record.FocusSoon) {
			require.Len(t, listed(t, b, scope, f), n.Focus[f.Focus], f)
		}
	}
	agree(o.Kinds[storetest.Kind], record.CaseFilter{Area: area, Kind: storetest.Kind, HeldBy: record.HeldByOwn})
	for _, street := range f.Parts {
		agree(o.Parts[street], record.CaseFilter{Area: street, HeldBy: record.HeldByOwn})
	}
	if area == "" {
		agree(o.Departments, record.CaseFilter{HeldBy: record.HeldByDepartments})
	}

	for _, n := range o.Segments {
		inSegment := record.CaseFilter{Area: area, Kind: n.Kind, Segment: n.Segment, Open: new(true)}
		require.Len(t, listed(t, b, scope, inSegment), n.Open)
	}
	ended := record.CaseFilter{Area: area, Focus: record.FocusEnded, Now: now}
	require.Len(t, listed(t, b, scope, ended), o.Ended[storetest.Kind])

	overdue, err := b.DueTasks(t.Context(), scope, record.DueFilter{Now: now, Unit: area, Column: record.DueOverdue})
	require.NoError(t, err)
	require.Len(t, overdue.Items, o.LateTasks)
	return o
}

// A case that runs in two streets is late, due or stuck only for the units that hold such a task.
func testOverviewOfTwoStreets(t *testing.T, b storetest.Bundle) {
	storetest.SaveTree(t, b)
	ctx := t.Context()
	now := storetest.Now.AddDate(0, 0, 3)
	inA := procedure.Holder{Unit: "0101", UnitName: "桂花社区", Role: procedure.CommunityDirector}
	inB := procedure.Holder{Unit: "0201", UnitName: "石榴社区", Role: procedure.CommunityDirector}
	file := func(number string, story func(*storetest.Script)) {
		s := storetest.NewScript(number)
		s.Task(inA, 30)
		s.Task(inB, 30)
		story(s)
		storetest.AppendAll(t, b, s)
	}

	var vacant string
	file("late-in-b", func(s *storetest.Script) {
		s.Remind(s.Task(inB, 1), procedure.RungRed)
		s.Remind(s.Task(storetest.StreetB, 2), procedure.RungRed)
		s.Task(inA, 5)
	})
	file("late-at-bureau", func(s *storetest.Script) { s.Remind(s.Task(storetest.Bureau, 2), procedure.RungRed) })
	file("vacant-in-b", func(s *storetest.Script) { vacant = s.Task(inB, 30) })
	file("duty-at-bureau", func(*storetest.Script) {})
	file("suspended", func(s *storetest.Script) {
		s.Remind(s.Task(inA, 1), procedure.RungRed)
		s.Task(inA, 5)
		s.Add(procedure.CaseSuspended, storetest.Officer, "", procedure.Suspended{Since: storetest.Now})
	})
	storetest.Sweep(t, b, now, fixedFindings{
		ops.Unmanned,
		[]ops.Finding{{Cause: "post", Cases: []ops.Affected{{Number: "vacant-in-b", Task: vacant}}}},
	}, fixedFindings{
		ops.Silent,
		[]ops.Finding{{Cause: "duty", Unit: storetest.Bureau.Unit, Cases: []ops.Affected{{Number: "duty-at-bureau"}}}},
	})

	below := func(path string) record.Scope { return record.Scope{{Paths: []string{path}}} }
	streetA, streetB := below("/T/XW/XW-01/"), below("/T/XW/XW-02/")
	counts := func(n record.CaseCount) []int {
		return []int{n.Open, n.Focus[record.FocusLate], n.Focus[record.FocusStuck], n.Focus[record.FocusSoon]}
	}
	total := func(scope record.Scope, area string) []int {
		return counts(readAgreeingOverview(t, b, scope, area, now).Kinds[storetest.Kind])
	}

	district := readAgreeingOverview(t, b, below("/T/XW/"), "", now)
	require.Equal(t, []int{5, 2, 3, 1}, counts(district.Kinds[storetest.Kind]))
	require.Equal(t, []int{5, 1, 1, 0}, counts(district.Departments))
	require.Equal(t, 3, district.LateTasks)
	require.Equal(t, "late-in-b", district.Late[0].Number, "the longest overdue comes first")
	for street, want := range map[string][]int{"XW-01": {5, 0, 1, 1}, "XW-02": {5, 1, 2, 0}} {
		require.Equal(t, want, counts(district.Parts[street]), street)
		require.Equal(t, want, total(below("/T/XW/"), street), street)
		require.Equal(t, want, total(below("/T/XW/"+street+"/"), ""), street)
	}
	require.Equal(t, []int{1, 1, 0, 0}, total(below("/T/XW/XW-GV/"), ""), "a department sees a part")
	require.Equal(t, []int{5, 0, 0, 0}, total(below("/T/XW/XW-CZ/"), ""), "the filer holds no task")

	require.ElementsMatch(t, []string{"late-in-b", "late-at-bureau"},
		listed(t, b, streetA, record.CaseFilter{Focus: record.FocusLate, Now: now}), "late in any unit")

	shares, err := b.OwnShares(ctx, streetA, record.CaseFilter{Now: now}, []string{"late-in-b"})
	require.NoError(t, err)
	share := shares["late-in-b"]
	require.Equal(t, []bool{false, true}, []bool{share.IsLate, share.IsLateElsewhere})
	require.Equal(t, inA.Unit, share.Next.Holder.Unit)

	for i, scope := range []record.Scope{streetA, below("/T/XW/XW-GV/"), streetB, below("/T/XW/")} {
		want := []int{0, 1, 1, 2}[i]
		desk, err := b.CountLateOfOthers(ctx, scope, now)
		require.NoError(t, err)
		others, err := b.Tasks(ctx, scope, record.TaskFilter{Box: record.BoxOverdue, Others: true, Now: now})
		require.NoError(t, err)
		require.Equal(t, []int{want, want}, []int{desk, len(others.Items)}, scope)

		standings, err := b.Standings(ctx, scope, storetest.Kind, now)
		require.NoError(t, err)
		require.Equal(t, want, standings[0].OwnRed, scope)
	}

	paused, err := b.DueTasks(ctx, streetA, record.DueFilter{Now: now, Column: record.DuePaused})
	require.NoError(t, err)
	require.Len(t, paused.Items, 3, "the tasks of the suspended case")
	cells, err := b.DueBoard(ctx, streetA, record.DueFilter{Now: now})
	require.NoError(t, err)
	require.Contains(t, cells, record.DueCell{Unit: inA.Unit, Column: record.DuePaused, Count: 3})
}

// One post that is vacant in 26 communities is one incident. It is found under each of them, and not in
// another district.
func testOpsVacancies(t *testing.T, b storetest.Bundle) {
	storetest.SaveTree(t, b)
	ctx, detector := t.Context(), ops.UnmannedDetector{Tasks: b.Reader()}
	for n := range 26 {
		code := fmt.Sprintf("C%02d", n)
		u := record.Unit{
			Code:     code,
			Name:     fmt.Sprintf("第%d社区", n+1),
			Level:    procedure.Community,
			Parent:   "XW-01",
			Path:     "/T/XW/XW-01/" + code + "/",
			District: "XW",
		}
		require.NoError(t, b.SaveUnit(ctx, u))
		s := storetest.NewScript("XW-" + code)
		s.Task(procedure.Holder{Unit: code, UnitName: u.Name, Role: procedure.ElectionCommittee}, 5)
		storetest.AppendAll(t, b, s)
	}
	storetest.Sweep(t, b, storetest.Now, detector)
	i := one(t, b)
	require.Equal(t, "「形式审查」无人可办：第1社区等 26 个单位的「"+procedure.ElectionCommittee.Title()+"」岗位空缺，涉及 26 项待办。",
		i.Sentence.Text)
	require.Equal(t, 26, i.Count)
	require.Equal(t, "XW-01", i.Unit)
	require.Contains(t, i.Facts["units"], "第26社区")
	require.Len(t, storetest.Incidents(t, b, ops.Filter{Unit: "C07"}), 1)
	require.Empty(t, storetest.Incidents(t, b, ops.Filter{Unit: "XW-02"}))
	require.Empty(t, storetest.Incidents(t, b, ops.Filter{Unit: "C07", Kind: ops.Code}))
	foreign, err := b.Incidents(ctx, "/T/LH/", ops.Filter{Unit: "C07"})
	require.NoError(t, err)
	require.Empty(t, foreign.Items)

	storetest.SaveUsers(t, b, "li")
	require.NoError(t, b.SavePost(ctx, record.Post{
		ID:   "1",
		User: "li",
		Unit: "C00",
		Role: procedure.ElectionCommittee,
		From: "2026-01-01",
	}))
	storetest.Sweep(t, b, storetest.Now.Add(time.Minute), detector)
	require.Equal(t, i.ID, one(t, b).ID)
	require.Equal(t, 25, one(t, b).Count)
}
