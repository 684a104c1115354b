package caserun

import (
	"encoding/json"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/activities"
	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/workflows/gate"
)

// november returns an hour of a day in November 2026. The deadline of the bench is the end of the 2nd, november(3, 0).
func november(day, hour int) time.Time { return time.Date(2026, 11, day, hour, 0, 0, 0, calendar.Zone) }

func postOf(unit string) procedure.Holder {
	return procedure.Holder{Unit: unit, Role: procedure.CommunityDirector}
}

// bench is a case with one open task on one clock. It takes its time and its gates from a journal, so it needs no
// Temporal as long as it neither waits nor calls an activity.
type bench struct {
	Case
	t    *testing.T
	k    *Clock
	r    *Round
	task *task
}

// newBench returns a bench at the time now that takes every new path.
func newBench(t *testing.T, now time.Time) *bench {
	p := newPlayer()
	p.blocked.Now = now
	p.journal = &journal{player: p, applying: true}
	last := calendar.Date{Year: 2026, Month: 11, Day: 2}
	b := &bench{Case: Case{lane: &Lane{}, caseState: &caseState{player: p, tasks: map[string]*task{}}}, t: t}
	b.k = &Clock{name: "review", deadline: calendar.Deadline{Day: last, Due: last.End()}}
	b.clocks = []*Clock{b.k}
	b.r = &Round{clock: b.k, superior: new(postOf("street"))}
	b.task = b.addTask("first")
	b.setGates(true)
	return b
}

func (b *bench) setGates(isNew bool) {
	changes := map[string]bool{}
	for _, id := range []gate.ID{
		gate.LateByAcceptance,
		gate.InTimeUntilSilenceCounts,
		gate.SuperiorOfEachCommunity,
		gate.NoRemindersOfOptionalStage,
		gate.SentBackFromAdviser,
	} {
		changes[string(id)] = isNew
	}
	for seq := range 10 {
		changes[string(gate.OwnDeadline.At(seq))] = isNew
	}
	b.player.journal.changes = changes
}

// addTask opens a task in the round, whose id is also the unit of its holder.
func (b *bench) addTask(id string) *task {
	t := &task{id: id, round: b.r, seat: postOf(id), holder: postOf(id)}
	b.r.tasks = append(b.r.tasks, t)
	b.tasks[id] = t
	b.order = append(b.order, id)
	return t
}

// recorded returns the events since the last call, each as its type and those of its task, rung, superior
// and day that it has.
func (b *bench) recorded() (out []string) {
	for _, e := range b.pending {
		var p struct {
			Task, Rung, Day string
			To              procedure.Holder
		}
		require.NoError(b.t, json.Unmarshal(e.Data, &p))
		line := string(e.Type)
		for _, part := range []string{p.Task, p.Rung, p.To.Unit, p.Day} {
			if part != "" {
				line += " " + part
			}
		}
		out = append(out, line)
	}
	b.pending = nil
	return out
}

func TestAPausedClockHasNoDeadlineAndNoAlarm(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		change                       func(*Clock)
		isPausable, hasDue, hasAlarm bool
	}{
		"running":               {func(*Clock) {}, true, true, true},
		"held by the procedure": {func(clock *Clock) { clock.held = true }, false, false, false},
		"paused by an official": {func(clock *Clock) { clock.ordered = true }, false, false, false},
		"stopped":               {func(clock *Clock) { clock.stopped = true }, false, true, true},
		"announced":             {(*Clock).Fix, false, true, true},
		"without an end": {
			func(clock *Clock) { clock.deadline.Open, clock.alarms = true, nil },
			true,
			false,
			false,
		},
	} {
		b := newBench(t, november(3, 0))
		b.k.alarms = []procedure.Alarm{{At: november(3, 0), Rung: procedure.RungRed}}
		c.change(b.k)
		require.Equal(t, c.isPausable, b.k.IsPausable(), name)
		require.Equal(t, c.hasDue, b.r.isOverdue(november(3, 0)), name)
		require.Equal(t, c.hasAlarm, b.k.nextAlarm() != nil, name)
	}
}

func TestChangingAlarmsLeavesTheirPlanAlone(t *testing.T) {
	t.Parallel()
	plan := []procedure.Alarm{
		{At: november(3, 0), Rung: procedure.RungRed},
		{At: november(4, 0), Rung: procedure.RungEscalate},
	}
	postponed, rung := &Clock{alarms: plan}, &Clock{alarms: plan}
	postponed.postponeAlarms(2 * time.Hour)
	rung.removeAlarm(rung.nextAlarm())
	require.Equal(t, []procedure.Alarm{
		{At: november(3, 2), Rung: procedure.RungRed},
		{At: november(4, 2), Rung: procedure.RungEscalate},
	}, postponed.alarms)
	require.Equal(t, []procedure.Alarm{{At: november(4, 0), Rung: procedure.RungEscalate}}, rung.alarms)
	require.Equal(t, procedure.Alarm{At: november(3, 0), Rung: procedure.RungRed}, plan[0])
}

func TestAClockIsFoundByItsNameUntilItStops(t *testing.T) {
	t.Parallel()
	b := newBench(t, november(2, 9))
	unnamed := b.Deadlines().AddClock("", "", procedure.Basis{}, b.k.deadline, nil)
	require.Equal(t, []*Clock{b.k, unnamed}, b.clocks)
	require.Nil(t, b.RunningClock(""))
	require.Nil(t, b.RunningClock("decision"))
	require.Same(t, b.k, b.RunningClock("review"))

	b.lane.section = &section{unwinding: true}
	b.StopClock(b.k)
	require.Same(t, b.k, b.RunningClock("review"), "a case that goes back stops no clock")
	b.lane.section = nil
	for _, clock := range []*Clock{b.k, b.k, nil} {
		b.StopClock(clock)
	}
	require.Nil(t, b.RunningClock("review"))
	require.Equal(t, 1, b.k.version)
	require.Equal(t, []string{"clock.started", "clock.stopped"}, b.recorded())
}

func TestAPauseIsRecordedOnceAndOutlastsTheProceduresResumeIfAnOfficialHasOrderedIt(t *testing.T) {
	t.Parallel()
	b := newBench(t, november(2, 9))
	b.addTask("on another clock").round = &Round{clock: &Clock{}}
	b.Deadlines().Resume("review")
	b.Deadlines().Pause("decision", "", "")
	require.Empty(t, b.recorded())

	b.Deadlines().Pause("review", "补正", "")
	b.Deadlines().Pause("review", "补正", "")
	require.Equal(t, []string{"clock.paused", "task.redated first"}, b.recorded())
	require.Equal(t, []calendar.Pause{{From: november(2, 9), Ground: "补正"}}, b.k.pauses)
	require.Equal(t, 1, b.k.version)

	b.k.ordered = true
	b.Deadlines().Resume("review")
	require.False(t, b.k.held)
	require.True(t, b.k.IsPaused())
	require.Empty(t, b.recorded())
}

func TestTheClocksOfAnEndedCaseDoNotChange(t *testing.T) {
	t.Parallel()
	b := newBench(t, november(2, 9))
	b.outcome = &procedure.Outcome{}
	require.Nil(t, b.StartClock("decision", "", procedure.Span{}, procedure.Basis{}))
	require.NoError(t, b.err)
	b.Deadlines().Pause("review", "", "")
	b.Deadlines().Extend("review", calendar.Period{N: 1, Unit: calendar.Day})
	require.False(t, b.k.IsPaused())
	b.k.held = true
	b.Deadlines().Resume("review")
	require.True(t, b.k.held)
	require.Empty(t, b.recorded())
}

func TestOnlyARunningClockIsExtended(t *testing.T) {
	t.Parallel()
	b := newBench(t, november(2, 9))
	b.k.stopped = true
	b.Deadlines().Extend("review", calendar.Workdays(1))
	b.Deadlines().Extend("not started", calendar.Workdays(1))
	require.NoError(t, b.err)
	require.Empty(t, b.recorded())
}

func TestAClockWithoutItsFigureFailsTheCase(t *testing.T) {
	t.Parallel()
	b := newBench(t, november(2, 9))
	require.Nil(t, b.StartClock("decision", "", *procedure.Days("unknown"), procedure.Basis{}))
	require.ErrorContains(t, b.err, "unknown")
}

func TestANewDeadlineReachesTheTasksUnlessTheClockIsPaused(t *testing.T) {
	t.Parallel()
	for isPaused, redated := range map[bool]string{false: "task.redated first 2026-11-09", true: "task.redated first"} {
		b := newBench(t, november(2, 9))
		b.k.held = isPaused
		last := b.k.deadline.Day.AddDays(7)
		plan := activities.Plan{
			Deadline: &calendar.Deadline{Day: last, Due: last.End()},
			Alarms:   []procedure.Alarm{{At: last.End()}},
		}
		b.applyDeadline(b.k, plan, procedure.SystemEngine, "")
		require.Equal(t, []string{"clock.redated", redated}, b.recorded())
		require.Equal(t, plan.Alarms, b.k.alarms)
		require.Equal(t, 1, b.k.version)
	}
}
