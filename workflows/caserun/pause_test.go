package caserun_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/workflows/caserun"
	wt "gongzhi/workflows/workflowtest"
)

// 暂停, 恢复, 失效, and the demo's time.

func TestPause_TheDeadlineMovesByExactlyThePausedWorkingDays(t *testing.T) {
	c := wt.NewParallel(t)
	c.Order("2026-09-09 10:00", wt.Pausing("review"), "") // the day of the stop still counts: three working days remain
	c.Order("2026-09-11 10:00", wt.Resuming, "")          // the day of the start does not count
	c.Say("2026-09-18 10:00", "a", wt.Office, procedure.Agree, "")

	c.Trial(wt.Deciding(wt.StageA))

	require.Equal(t, "2026-09-14", wt.All[procedure.Clocked](c, procedure.ClockPaused)[0].Deadline.Day.String())
	require.Equal(t, "2026-09-16", wt.All[procedure.Clocked](c, procedure.ClockResumed)[0].Deadline.Day.String())
	require.Equal(t, []string{
		"2026-09-14 09:00 early", "2026-09-15 09:00 yellow", "2026-09-16 09:00 due", "2026-09-17 00:00 red",
		"2026-09-17 09:00 escalate",
	}, rungs(c, "a"), "nothing rings while the clock stands, and every rung moves with it")
	redated := wt.All[procedure.Redated](c, procedure.TaskRedated)
	require.Len(t, redated, 2)
	require.Nil(t, redated[0].Due)
	require.Equal(t, "2026-09-16", redated[1].Day)
	paused := c.Of(procedure.ClockPaused)[0]
	require.Equal(t, wt.Office, paused.Actor)
	require.Equal(t, "review", wt.Payload[procedure.Clocked](paused).Ground)
}

func TestPause_OverAWeekendAndTwice(t *testing.T) {
	c := wt.NewParallel(t)
	c.Order("2026-09-11 10:00", wt.Pausing("hearing"), "") // Friday; one working day remains
	c.Order("2026-09-14 10:00", wt.Resuming, "")           // Monday is not counted: due on Tuesday
	c.Order("2026-09-15 10:00", wt.Pausing("mediation"), "")
	c.Order("2026-10-09 10:00", wt.Resuming, "") // nothing remained after the day of the stop
	c.Say("2026-10-09 11:00", "a", wt.Office, procedure.Agree, "")

	c.Trial(wt.Deciding(wt.StageA))

	resumed := wt.All[procedure.Clocked](c, procedure.ClockResumed)
	require.Equal(t, "2026-09-15", resumed[0].Deadline.Day.String())
	require.Len(t, resumed[1].Deadline.Pauses, 2)
}

func TestPause_Refusals(t *testing.T) {
	c := wt.NewParallel(t)
	c.Order("2026-09-07 10:00", procedure.Command{
		Action: procedure.ActPause,
		Actor:  wt.Clerk,
		Ground: "review",
	}, "auth.forbidden")
	c.Order("2026-09-07 10:10", wt.Pausing("holiday"), "ground.choice")
	c.Order("2026-09-07 10:20", wt.Resuming, "clock.running")
	c.Order("2026-09-07 11:00", wt.Pausing("inspection"), "")
	c.Order("2026-09-07 11:10", wt.Pausing("review"), "clock.paused")
	c.Order("2026-09-07 11:20", procedure.Command{Action: procedure.ActResume, Actor: wt.Clerk}, "auth.forbidden")
	c.At("2026-09-07 12:00", func() { // two officials at once: one of them resumes it
		c.Send(wt.Resuming, c.Must)
		c.Send(wt.Resuming, c.Refused("clock.running"))
	})
	c.Say("2026-09-07 13:00", "a", wt.Office, procedure.Agree, "")

	c.Trial(wt.Deciding(wt.StageA))

	require.Equal(t, 1, c.Count(procedure.ClockPaused))
	require.Equal(t, 1, c.Count(procedure.ClockResumed))
}

func TestPause_ADayNamedByTheMatterDoesNotMove(t *testing.T) {
	c := wt.NewParallel(t)
	stage := wt.StageA
	stage.Within = nil
	c.Order("2026-09-07 10:00", wt.Pausing("review"), "clock.none")
	c.Say("2026-09-07 11:00", "a", wt.Office, procedure.Agree, "")

	c.Trial(func(c caserun.Case) (procedure.Outcome, error) {
		c.Decide(stage, caserun.DueOn(wt.Date("2026-10-26")))
		return c.Close(procedure.Completed, "办成")
	})

	require.Equal(t, "2026-10-26", c.OpenedAt("a", "")[0].Day)
}

func TestPause_WhatTheProcedurePausedAnOfficialCannotResume(t *testing.T) {
	c := wt.NewParallel(t)
	c.Order("2026-09-08 10:00", wt.Resuming, "clock.running")
	c.Order("2026-09-08 11:00", wt.Pausing("review"), "clock.paused")
	c.Say("2026-09-09 10:00", "c", wt.Meeting, procedure.Agree, "")
	c.Order("2026-09-10 10:00", wt.Resuming, "clock.running")
	c.Say("2026-09-11 10:00", "b", wt.Street("XW-01"), procedure.Agree, "")
	c.Say("2026-09-11 10:00", "b", wt.Street("XW-02"), procedure.Agree, "")

	c.Trial(func(c caserun.Case) (procedure.Outcome, error) {
		c.StartClock("whole", "总期限", *wt.FiveDays, procedure.Basis{})
		c.Deadlines().Pause("whole", "补正", "申请单位")
		plain := stageC
		plain.Within = nil
		c.Decide(plain)
		c.Deadlines().Resume("whole")
		plain = stageB
		plain.Clock = "whole"
		c.Decide(plain)
		return c.Close(procedure.Completed, "办成")
	})

	resumed := c.Of(procedure.ClockResumed)
	require.Len(t, resumed, 1)
	require.Equal(t, procedure.SystemEngine, resumed[0].Actor)
	require.Equal(t, "2026-09-16", wt.Payload[procedure.Clocked](resumed[0]).Deadline.Day.String())
	require.Equal(t, "2026-09-16", c.OpenedAt("b", "XW-01")[0].Day)
}

func TestPause_BothMustLetGo(t *testing.T) {
	c := wt.NewParallel(t)
	c.Order("2026-09-08 10:00", wt.Pausing("review"), "")
	c.Say("2026-09-09 10:00", "a", wt.Office, procedure.Agree, "")
	c.Order("2026-09-09 11:00", wt.Resuming, "clock.running") // now the procedure holds it too
	c.Say("2026-09-10 10:00", "c", wt.Meeting, procedure.Agree, "")
	c.Order("2026-09-11 10:00", wt.Resuming, "")
	c.Order("2026-09-11 11:00", wt.Withdrawing(wt.Clerk), "")

	c.Trial(func(c caserun.Case) (procedure.Outcome, error) {
		first, second := wt.StageA, stageC
		first.Clock, second.Within = "whole", nil
		c.StartClock("whole", "总期限", *wt.FiveDays, procedure.Basis{})
		c.Decide(first)
		c.Deadlines().Pause("whole", "补正", "申请单位")
		c.Decide(second)
		c.Deadlines().Resume("whole")
		c.Await(procedure.Waiting{For: "等一个日子", AwaitedParty: procedure.Time}, caserun.Never)
		return c.Close(procedure.Completed, "办成")
	})

	require.Equal(t, "2026-09-11 10:00", wt.When(c.Of(procedure.ClockResumed)[0]))
}

var tenDays = procedure.Span{Figure: "urgent_regularisation", Unit: calendar.Workday}

func lapsing(c caserun.Case) (procedure.Outcome, error) {
	c.Deadlines().Watch(c.StartClock("补办时限", "补办时限", tenDays, procedure.Basis{}), func(c caserun.Case) {
		c.End(procedure.Outcome{State: procedure.Lapsed, Result: "逾期未补办，已失效"}, procedure.SystemClock)
	})
	c.Decide(wt.StageA)
	c.StopClock(c.RunningClock("补办时限"))
	c.Decide(stageC)
	return c.Close(procedure.Completed, "办成")
}

func TestLapse_EndsTheCaseAtItsMoment(t *testing.T) {
	c := wt.NewParallel(t)

	o := c.Trial(lapsing)

	require.Equal(t, procedure.Lapsed, o.State)
	c.LastIsClose(procedure.SystemClock)
	require.Equal(t, "2026-09-21 00:00", wt.When(c.Events[len(c.Events)-1]),
		"the tenth working day, a make-up Sunday, has passed")
}

func TestLapse_Lifted(t *testing.T) {
	c := wt.NewParallel(t)
	c.Say("2026-09-20 23:59", "a", wt.Office, procedure.Agree, "")
	c.Say("2026-12-01 10:00", "c", wt.Meeting, procedure.Agree, "")

	o := c.Trial(lapsing)

	require.Equal(t, procedure.Completed, o.State)
}

func TestLapse_APauseMovesIt(t *testing.T) {
	c := wt.NewParallel(t)
	c.Order("2026-09-09 10:00", wt.Pausing("review"), "")
	c.Order("2026-09-11 10:00", wt.Resuming, "")

	c.Trial(lapsing)

	require.Equal(t, "2026-09-23 00:00", wt.When(c.Events[len(c.Events)-1]))
}

func demo(speed int64) procedure.Filing {
	f := wt.SampleFiling()
	f.Kind, f.Clock = "trial", procedure.Clock{Since: wt.At(wt.Monday), At: wt.At(wt.Monday), Speed: speed}
	return f
}

var ladderOfMonday = []string{
	"2026-09-10 09:00 early", "2026-09-11 09:00 yellow", "2026-09-14 09:00 due", "2026-09-15 00:00 red",
	"2026-09-15 09:00 escalate",
}

func TestDemoClock_AtSpeedEveryAlarmRingsAtTheRightTimeOfTheCase(t *testing.T) {
	c := wt.NewParallel(t)
	const hourly = 3600 // an hour of the case in a second of the engine
	c.Later(187*time.Second, func() { require.Len(t, rungs(c, "a"), 4, "seven days and nineteen hours: red") })
	c.Later(240*time.Second, func() {
		cmd := wt.Agreeing(wt.Office)
		cmd.Task = c.Task("a", "").Task
		c.Send(cmd, c.Must)
	})

	c.TrialOf(demo(hourly), wt.Deciding(wt.StageA))

	require.Equal(t, ladderOfMonday, rungs(c, "a"))
	require.Equal(t, "2026-09-17 09:00", wt.When(c.Of(procedure.TaskAnswered)[0]))
	require.True(t, wt.One[procedure.Answered](c, procedure.TaskAnswered).Late)
}

// jump moves the case's time to a moment.
func jump(c *wt.Harness, engine time.Duration, to string, speed int64) {
	c.Later(engine, func() {
		c.SignalWorkflow(procedure.ClockSignal, procedure.Clock{Since: c.Now(), At: wt.At(to), Speed: speed})
	})
}

func TestDemoClock_JumpsToTheNextDeadline(t *testing.T) {
	c := wt.NewParallel(t)
	for i, to := range []string{
		"2026-09-10 09:00", "2026-09-11 09:00", "2026-09-14 09:00", "2026-09-15 00:00", "2026-09-15 09:00",
	} {
		jump(c, time.Duration(i+1)*time.Minute, to, 1)
		c.Later(time.Duration(i+1)*time.Minute+30*time.Second, func() { require.Len(t, rungs(c, "a"), i+1) })
	}
	c.Later(10*time.Minute, func() { c.Send(wt.Withdrawing(wt.Clerk), c.Must) })

	c.TrialOf(demo(1), wt.Deciding(wt.StageA))

	require.Equal(t, ladderOfMonday, rungs(c, "a"))
}

func TestDemoClock_AJumpOverSeveralAlarmsRingsThemInOrder(t *testing.T) {
	c := wt.NewParallel(t)
	jump(c, time.Minute, "2026-09-15 00:00", 1)
	jump(c, 2*time.Minute, "2026-12-01 00:00", 1)
	c.Later(3*time.Minute, func() {
		require.Len(t, c.Of(procedure.StageEntered), 1)
		c.Send(wt.Withdrawing(wt.Clerk), c.Must)
	})

	c.TrialOf(demo(1), func(c caserun.Case) (procedure.Outcome, error) {
		c.Together(func(c caserun.Case) { c.Decide(wt.StageA) }, func(c caserun.Case) {
			c.Await(procedure.Waiting{
				For:          "等一个日子",
				AwaitedParty: procedure.Time,
				Until:        new(wt.At("2026-11-01 00:00")),
			}, caserun.Never)
		})
		return c.Close(procedure.Completed, "办成")
	})

	require.Equal(t, []string{
		"2026-09-15 00:00 early", "2026-09-15 00:00 yellow", "2026-09-15 00:00 due", "2026-09-15 00:00 red",
		"2026-12-01 00:00 escalate",
	}, rungs(c, "a"))
	require.Equal(t, "2026-12-01 00:00", wt.When(c.Of(procedure.WaitClosed)[0]))
}

func TestDemoClock_SlowsDownAgain(t *testing.T) {
	c := wt.NewParallel(t)
	jump(c, 24*time.Second, "2026-09-08 09:00", 1) // from an hour a second to real time
	c.Later(10*time.Minute, func() { require.Empty(t, rungs(c, "a")); c.Send(wt.Withdrawing(wt.Clerk), c.Must) })

	c.TrialOf(demo(3600), wt.Deciding(wt.StageA))

	require.Equal(t, "2026-09-08 09:09", wt.When(c.Events[len(c.Events)-1]))
}
