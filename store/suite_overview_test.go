package store_test

import (
	"context"
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/ops"
	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/store/storetest"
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
		record.FocusSoon:      {"soon", "wait"},
		record.FocusStuck:     {"crashed", "suspended"},
		record.FocusFault:     {"crashed"},
		record.FocusSuspended: {"suspended"},
		record.FocusEnded:     {"ended"},
		record.FocusUnmanned:  nil,
	} {
		require.ElementsMatch(t, want,
			listed(t, bundle, storetest.Everything, record.CaseFilter{Focus: focus, Now: now}), focus)
	}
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
		o, err := bundle.Overview(ctx, view.scope, record.OverviewFilter{
			Now:   now,
			Area:  view.area,
			Parts: []string{"XW-01", "XW-02"},
			Ended: []procedure.Kind{storetest.Kind},
			Lines: 5,
		})
		require.NoError(t, err)

		agree := func(n record.CaseCount, f record.CaseFilter, focuses ...record.Focus) {
			f.Now, f.Open = now, new(true)
			require.Len(t, listed(t, bundle, view.scope, f), n.Open, f)
			for _, f.Focus = range append(focuses, record.FocusLate, record.FocusStuck, record.FocusSoon) {
				require.Len(t, listed(t, bundle, view.scope, f), n.Focus[f.Focus], f)
			}
		}
		require.Len(t, o.Segments, 1)

		agree(o.Segments[0].CaseCount, record.CaseFilter{
			Area:    view.area,
			Kind:    o.Segments[0].Kind,
			Segment: o.Segments[0].Segment,
		}, record.StuckCauses()...)

		agree(o.Parts["XW-01"], record.CaseFilter{Area: "XW-01"})
		agree(o.Parts["XW-02"], record.CaseFilter{Area: "XW-02"})
		require.Len(t, listed(t, bundle, view.scope, record.CaseFilter{
			Area:  view.area,
			Focus: record.FocusEnded,
			Now:   now,
		}), o.Ended[storetest.Kind])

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
