package awaited

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/rules"
)

func september(day int) calendar.Date {
	return calendar.Date{Year: 2026, Month: time.September, Day: day}
}

func TestExpectedDay(t *testing.T) {
	t.Parallel()
	own := rules.District{
		Settings: []rules.Setting{{Pack: Pack, Key: PeriodFigure, Value: 3, Document: "本区办法", Number: "3号"}},
	}

	funding := func(day int) []record.Task { return []record.Task{{Stage: "funding", Due: new(september(day).End())}} }
	bounded := procedure.Stage{NoLaterThan: "funding"}
	for name, c := range map[string]struct {
		district rules.District
		stage    procedure.Stage
		others   []record.Task
		want     string
	}{
		"default":                  {want: "2026-09-18"},
		"the district's figure":    {district: own, want: "2026-09-09"},
		"lengthy":                  {stage: procedure.Stage{Lengthy: true}, want: "2026-12-03"},
		"a sooner day":             {stage: bounded, others: funding(10), want: "2026-09-10"},
		"a later day":              {stage: bounded, others: funding(30), want: "2026-09-30"},
		"a day that has passed":    {stage: bounded, others: funding(1), want: "2026-09-07"},
		"the day of another stage": {others: funding(10), want: "2026-09-18"},
	} {
		planner, err := NewPlanner(calendar.Official(), c.district)
		require.NoError(t, err)
		item := planner.TaskItem(record.Task{OpenedAt: september(4).Start()}, c.stage, c.others) // a Friday
		require.Equal(t, c.want, item.Day.String(), name)
		require.False(t, item.Deadline, name)
		require.False(t, item.Late(item.Day.End().Add(-time.Second)), name)
		require.True(t, item.Late(item.Day.End()), name)
	}
}

func TestExpectedDayCountsFromATransfer(t *testing.T) {
	t.Parallel()
	planner, err := NewPlanner(calendar.Official(), rules.District{})
	require.NoError(t, err)
	task := record.Task{OpenedAt: september(1).Start(), Transferred: new(september(4).Start())}
	item := planner.TaskItem(task, procedure.Stage{}, nil)
	require.Equal(t, "2026-09-18", item.Day.String())
	require.Equal(t, *task.Transferred, item.Since)
}

func TestOptionalTaskIsAwaitedOnlyWhenNothingElseIs(t *testing.T) {
	t.Parallel()
	p := procedure.Procedure{Stages: []procedure.Stage{{Name: "extra", Optional: true}, {Name: "main"}}}
	extra := record.Task{Stage: "extra", State: record.TaskOpen}
	main := record.Task{Stage: "main", State: record.TaskOpen}
	done := record.Task{Stage: "main", State: record.TaskDone}
	require.True(t, Open{Tasks: []record.Task{extra, main}}.Optional(p, extra))
	require.False(t, Open{Tasks: []record.Task{extra, main}}.Optional(p, main))
	require.True(t, Open{Tasks: []record.Task{extra}, Waits: []record.Wait{{}}}.Optional(p, extra))
	require.False(t,
		Open{Tasks: []record.Task{extra, done}, Waits: []record.Wait{{Closed: &time.Time{}}}}.Optional(p, extra))
}

func TestSuperiorIsTheFirstHeldPostAbove(t *testing.T) {
	t.Parallel()
	unit := func(code string, level procedure.Level, parent record.Unit) record.Unit {
		return record.Unit{Code: code, Level: level}.PlacedUnder(parent)
	}
	district := unit("D", procedure.District, record.Unit{})
	street := unit("S", procedure.Street, district)

	units := []record.Unit{
		district,
		street,
		unit("C", procedure.Community, street),
		unit("S2", procedure.Street, district),
		unit("G", procedure.Department, district),
		unit("A", procedure.District, record.Unit{}),
	}

	director := procedure.Holder{Unit: "C", Role: procedure.CommunityDirector}
	// Each is the superior once those before it are vacant.
	chain := []procedure.Holder{
		{Unit: "G", Role: procedure.Organisation},
		{Unit: "S", Role: procedure.StreetOffice},
		{Unit: "S", Role: procedure.StreetHead},
		{Unit: "G", Role: procedure.GovernmentOffice},
		{Unit: "G", Role: procedure.Supervision},
		{},
	}

	strangers := []procedure.Holder{
		{Unit: "S2", Role: procedure.StreetOffice},
		{Unit: "A", Role: procedure.GovernmentOffice},
	}

	declared := procedure.Seat{Role: procedure.Organisation, Where: procedure.AtDistrict}
	for i, want := range chain {
		got := NewPosts(units, append(strangers, chain[i:]...)).Superior(director, declared, "G")
		require.True(t, want.IsSame(got), "want %v, got %v", want, got)
	}

	require.Equal(t, procedure.Supervision, NewPosts(units, chain[:5]).Superior(chain[3], procedure.Seat{}, "G").Role,
		"nobody is his own superior")
}
