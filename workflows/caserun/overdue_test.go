package caserun

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
)

// ownUntil returns a task's own deadline at the end of a day of November, with the red card pending.
func ownUntil(day int) *ownDeadline {
	return &ownDeadline{
		due:   november(day+1, 0),
		alarm: &procedure.Alarm{At: november(day+1, 0), Rung: procedure.RungRed},
	}
}

func TestATaskIsLateFromTheEndOfItsLastDay(t *testing.T) {
	t.Parallel()
	b := newBench(t, november(2, 9))
	require.False(t, b.task.isLate(november(3, 0).Add(-time.Nanosecond)))
	require.True(t, b.task.isLate(november(3, 0)))
	b.task.own = ownUntil(4)
	require.False(t, b.task.isLate(november(5, 0).Add(-time.Nanosecond)))
	require.True(t, b.task.isLate(november(5, 0)))
	b.r.clock = nil
	require.False(t, b.task.isLate(november(5, 0)))
}

func TestAnAnswerIsJudgedByWhenItWasAccepted(t *testing.T) {
	t.Parallel()
	now := november(3, 9)
	pending := func(silence procedure.Silence, rung procedure.Rung, at time.Time) func(*bench) {
		return func(b *bench) { b.r.stage.Silence, b.k.alarms = silence, []procedure.Alarm{{At: at, Rung: rung}} }
	}

	nothing := func(*bench) {}
	for name, c := range map[string]struct {
		change          func(*bench)
		accepted        time.Time
		isLate, wasLate bool // now and in earlier releases
	}{
		"accepted late":             {change: nothing, accepted: november(3, 0), isLate: true, wasLate: true},
		"accepted in time":          {change: nothing, accepted: november(2, 23), isLate: false, wasLate: true},
		"accepted at no known time": {change: nothing, accepted: time.Time{}, isLate: true, wasLate: true},
		"within its own deadline": {
			change:   func(b *bench) { b.task.own = ownUntil(3) },
			accepted: time.Time{},
			isLate:   false,
			wasLate:  false,
		},
		"silence is postponed": {
			change:   pending(procedure.Noted, procedure.RungRed, november(4, 0)),
			accepted: now,
			isLate:   false,
			wasLate:  true,
		},
		"silence counts now": {
			change:   pending(procedure.Noted, procedure.RungRed, now),
			accepted: now,
			isLate:   true,
			wasLate:  true,
		},
		"only an escalation waits": {
			change:   pending(procedure.Noted, procedure.RungEscalate, november(4, 0)),
			accepted: now,
			isLate:   true,
			wasLate:  true,
		},
		"a duty": {
			change:   pending(procedure.Duty, procedure.RungRed, november(4, 0)),
			accepted: now,
			isLate:   true,
			wasLate:  true,
		},
	} {
		b := newBench(t, now)
		c.change(b)
		require.Equal(t, c.isLate, b.isAnswerLate(b.task, procedure.Command{At: c.accepted}), name)
		b.setGates(false)
		require.Equal(t, c.wasLate, b.isAnswerLate(b.task, procedure.Command{At: c.accepted}), name)
	}
}

func TestOnlyAHolderWhoCouldHaveAnsweredMissesADeadline(t *testing.T) {
	t.Parallel()
	for name, change := range map[string]func(*task){
		"blocked":                 func(t *task) { t.state = taskBlocked },
		"vacant":                  func(t *task) { t.unmanned = true },
		"within its own deadline": func(t *task) { t.own = ownUntil(5) },
	} {
		b := newBench(t, november(5, 9))
		change(b.task)
		require.False(t, b.noteMissedDeadline(nil, b.task), name)
		require.Empty(t, b.k.missed, name)
	}

	b := newBench(t, november(5, 9))
	b.task.own = ownUntil(3)
	for _, late := range []*task{b.task, b.addTask("second"), b.addTask("third")} {
		require.True(t, b.noteMissedDeadline(nil, late))
	}

	require.Equal(t, new(postOf("second")), b.k.missedBy, "the first who missed the deadline of the stage")
	require.Len(t, b.k.missed, 3)
	require.WithinDuration(t, november(4, 0), b.k.missed[postOf("first")], 0)
	require.WithinDuration(t, november(3, 0), b.k.missed[postOf("third")], 0)
}

func TestWhoPassedOnALateTaskStaysLateWhenItComesBackByName(t *testing.T) {
	t.Parallel()
	clock := &Clock{missed: map[procedure.Holder]time.Time{postOf("late"): november(3, 0)}}
	clock.notePassedOn("sun", postOf("late"))
	clock.notePassedOn("li", postOf("punctual"))
	for _, user := range []string{"sun", "li", "wang"} {
		clock.inheritDelay(procedure.Holder{User: user})
	}
	require.Equal(t, map[procedure.Holder]time.Time{
		postOf("late"): november(3, 0),
		{User: "sun"}:  november(3, 0),
	}, clock.missed)
	require.NotPanics(t, func() {
		(*Clock)(nil).inheritDelay(procedure.Holder{User: "sun"})
	}, "a stage without a deadline")
}

func TestWithoutTheNextWorkdayALateTaskIsDueAtTheEndOfTheDay(t *testing.T) {
	t.Parallel()
	missed := func(due time.Time) func(*bench) {
		return func(b *bench) { b.k.missed = map[procedure.Holder]time.Time{b.task.holder: due} }
	}
	for name, c := range map[string]struct {
		change   func(*bench)
		day      string // empty: the deadline of the stage applies
		hasAlarm bool
	}{
		"a new holder": {change: func(*bench) {}, day: "2026-11-05", hasAlarm: true},
		"the stage is not overdue": {
			change:   func(b *bench) { b.k.deadline.Due = november(6, 0) },
			day:      "",
			hasAlarm: false,
		},
		"silence ends the stage": {
			change:   func(b *bench) { b.r.stage.Silence = procedure.Noted },
			day:      "",
			hasAlarm: false,
		},
		"an earlier release": {change: func(b *bench) { b.setGates(false) }, day: "", hasAlarm: false},
		"its own deadline was another's": {
			change: func(b *bench) {
				b.task.own = ownUntil(3)
				missed(november(3, 0))(b)
			},
			day:      "2026-11-02",
			hasAlarm: false,
		},
		"the holder missed the stage's": {change: missed(november(3, 0)), day: "", hasAlarm: false},
		"the holder missed an own one":  {change: missed(november(4, 0)), day: "2026-11-03", hasAlarm: false},
	} {
		b := newBench(t, november(5, 9))
		b.task.unmanned = true
		c.change(b)
		b.resumeTask(b.task)
		require.False(t, b.task.unmanned, name)
		if c.day == "" {
			require.Empty(t, b.recorded(), name)
			require.Nil(t, b.task.own, name)
			continue
		}
		require.Equal(t, []string{"task.redated first " + c.day}, b.recorded(), name)
		require.Equal(t, c.hasAlarm, b.task.own.alarm != nil, name)
	}
}

func TestAPauseDoesNotUseUpAHoldersOwnTime(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		change func(*task)
		day    string
	}{
		"before the red card":  {func(*task) {}, "2026-11-05"},
		"after the red card":   {func(t *task) { t.own.alarm.Rung = procedure.RungEscalate }, "2026-11-03"},
		"after the escalation": {func(t *task) { t.own.alarm = nil }, "2026-11-03"},
		"vacant":               {func(t *task) { t.unmanned = true }, "2026-11-03"},
		"no own deadline":      {func(t *task) { t.own = nil }, "2026-11-02"},
	} {
		b := newBench(t, november(5, 9))
		b.task.own = ownUntil(3)
		c.change(b.task)
		require.Equal(t, c.day, b.refreshTaskDeadline(nil, b.task).Day, name)
	}
}

func TestAnExtensionPastTodayClearsEveryDelay(t *testing.T) {
	t.Parallel()
	b := newBench(t, november(2, 9))
	b.task.own, b.k.missedBy = ownUntil(1), new(postOf("first"))
	b.k.missed = map[procedure.Holder]time.Time{postOf("first"): november(1, 0)}
	require.Equal(t, "2026-11-02", b.refreshTaskDeadline(nil, b.task).Day)
	require.Nil(t, b.task.own)
	require.Nil(t, b.k.missedBy)
	require.Empty(t, b.k.missed)
}

func TestTheEarliestOwnAlarmOfAnOpenTaskComesNext(t *testing.T) {
	t.Parallel()
	b := newBench(t, november(3, 9))
	blocked := b.addTask("blocked")
	blocked.state, blocked.own = taskBlocked, ownUntil(3)
	b.addTask("rung").own = &ownDeadline{due: november(4, 0)}
	b.addTask("later").own = ownUntil(5)
	b.addTask("next").own = ownUntil(4)
	b.addTask("as early").own = ownUntil(4)
	require.Equal(t, "next", b.r.taskWithNextOwnAlarm().id)
	b.k.held = true
	require.Nil(t, b.r.taskWithNextOwnAlarm())
}

func TestALateTaskIsReportedToTheSuperiorOfTheUnitThatWasFirstAssigned(t *testing.T) {
	t.Parallel()
	b := newBench(t, november(3, 9))
	b.r.superiors = map[string]procedure.Holder{"first": postOf("street"), "second": postOf("other street")}
	second, adviser := b.addTask("second"), b.addTask("adviser")
	require.Same(t, b.r.superior, b.task.superior())
	require.Same(t, b.r.superior, b.superiorOf(adviser))
	adviser.parent = second
	require.Equal(t, "other street", b.superiorOf(second).Unit)
	require.Equal(t, "other street", b.superiorOf(adviser).Unit)
	b.setGates(false)
	require.Same(t, b.r.superior, b.superiorOf(second))
}

func TestAnOwnAlarmFiresOnce(t *testing.T) {
	t.Parallel()
	b := newBench(t, november(4, 0))
	b.task.own = ownUntil(3)
	b.task.own.alarm.Rung = procedure.RungEscalate
	b.fireOwnAlarm(b.task)
	require.Nil(t, b.task.own.alarm)

	b.task.own, b.r.superior = ownUntil(3), nil
	b.fireOwnAlarm(b.task)
	require.Nil(t, b.task.own.alarm, "there is nobody to report to")
	require.Equal(t, []string{"task.reminded first escalate street", "task.reminded first red"}, b.recorded())
}

func TestWhichAlarmsOfAStageConcernATask(t *testing.T) {
	t.Parallel()
	yellow := procedure.RungYellow
	red := procedure.RungRed
	escalate := procedure.RungEscalate
	all := []procedure.Rung{yellow, red, escalate}

	arrivedLate := func(b *bench) { b.task.own, b.k.missedBy = ownUntil(3), new(postOf("former")) }
	blocked := func(b *bench) { b.task.state = taskBlocked }
	missed := func(b *bench) { b.k.missed = map[procedure.Holder]time.Time{b.task.holder: november(3, 0)} }
	for name, c := range map[string]struct {
		changes []func(*bench)
		want    []procedure.Rung
	}{
		"open": {nil, all},
		"of another system": {
			[]func(*bench){func(b *bench) { b.task.holder.Role = procedure.Service }},
			[]procedure.Rung{red},
		},
		"arrived late":                   {[]func(*bench){arrivedLate}, []procedure.Rung{escalate}},
		"arrived late by nobody's fault": {[]func(*bench){arrivedLate, func(b *bench) { b.k.missedBy = nil }}, nil},
		"an adviser who arrived late": {
			[]func(*bench){arrivedLate, func(b *bench) { b.task.parent = b.addTask("parent") }},
			nil,
		},
		"blocked":                    {[]func(*bench){blocked}, []procedure.Rung{yellow}},
		"blocked after the deadline": {[]func(*bench){blocked, missed}, all},
		"blocked where silence counts": {
			[]func(*bench){blocked, func(b *bench) { b.r.stage.Silence = procedure.Noted }},
			all,
		},
		"blocked in an earlier release": {[]func(*bench){blocked, func(b *bench) { b.setGates(false) }}, all},
	} {
		b := newBench(t, november(3, 9))
		for _, change := range c.changes {
			change(b)
		}
		var got []procedure.Rung
		for _, rung := range all {
			p, concerned := b.reminderFor(b.task, rung)
			if concerned {
				got = append(got, rung)
				require.Equal(t, rung == escalate, p.To != nil, name)
				require.Equal(t, b.k.missedBy, p.Late, name)
			}
		}
		require.Equal(t, c.want, got, name)
	}
}

func TestWhichRoundsGiveTheNextWorkday(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		change func(*bench)
		gives  bool
	}{
		"due today":       {func(*bench) {}, true},
		"overdue":         {func(b *bench) { b.k.deadline.Due = november(1, 0) }, true},
		"due tomorrow":    {func(b *bench) { b.k.deadline.Due = november(4, 0) }, false},
		"urgent":          {func(b *bench) { b.facts.Urgent = true }, false},
		"in hours":        {func(b *bench) { b.k.deadline.Rule.Period.Unit = calendar.Hour }, false},
		"due at an hour":  {func(b *bench) { b.k.deadline.Due = november(2, 15) }, false},
		"silence ends it": {func(b *bench) { b.r.stage.Silence = procedure.Noted }, false},
		"paused":          {func(b *bench) { b.k.held = true }, false},
	} {
		b := newBench(t, november(2, 9))
		c.change(b)
		require.Equal(t, c.gives, b.isShortOfTime(b.r, november(2, 9)), name)
	}
}
