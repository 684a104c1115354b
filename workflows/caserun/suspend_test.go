package caserun_test

import (
	"cmp"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/workflows/caserun"
	wt "gongzhi/workflows/workflowtest"
)

// 挂起: nobody may act and nothing rings; what can still be done is ending the case, and telling others of it.
func TestSuspend_NobodyActsAndNothingRings(t *testing.T) {
	c := wt.NewParallel(t)
	c.Order("2026-09-09 09:30", wt.Continuing, "case.not_suspended")
	c.Order("2026-09-09 09:40", procedure.Command{Action: procedure.ActSuspend, Actor: wt.Office}, "auth.forbidden")
	c.Order("2026-09-09 10:00", wt.Suspending, "")
	c.Order("2026-09-09 10:10", wt.Suspending, "case.suspended")
	c.Order("2026-09-09 10:20", wt.Pausing("review"), "case.suspended")
	c.On("2026-09-09 10:30", "a", "", procedure.Command{
		Action: procedure.ActAnswer,
		Actor:  wt.Office,
		Answer: procedure.Agree,
	}, "case.suspended")
	c.On("2026-09-09 10:40", "a", "", procedure.Command{
		Action: procedure.ActUrge,
		Actor:  wt.Operator,
	}, "case.suspended")
	c.Order("2026-09-09 10:50", procedure.Command{
		Action: procedure.ActCopy,
		Actor:  wt.Clerk,
		Target: wt.Named(wt.Third),
	}, "")
	c.Order("2026-09-16 10:00", wt.Continuing, "")
	c.Say("2026-09-17 10:00", "a", wt.Office, procedure.Agree, "")

	c.Trial(wt.Deciding(wt.StageA)) // five working days from the 7th: due on the 14th

	require.Equal(t, "2026-09-09 10:00", wt.When(c.Of(procedure.CaseSuspended)[0]))
	require.Equal(t, wt.Operator, c.Of(procedure.CaseSuspended)[0].Actor)
	require.Equal(t, c.Of(procedure.CaseSuspended)[0].At, wt.One[procedure.Suspended](c, procedure.CaseContinued).Since)
	require.Equal(t, "2026-09-16 10:00", wt.When(c.Of(procedure.TaskRedated)[0]))
	require.Empty(t, rungs(c, "a"))
	require.Empty(t, c.Of(procedure.ClockPaused))
	require.False(t, wt.One[procedure.Answered](c, procedure.TaskAnswered).Late, "he has until the next working day")
}

// Whoever could not answer because the case was suspended has not kept silent. The stage opens on Monday the 7th, and
// its five working days end on the 14th. The 20th is a Sunday of work, and 25 September and 1 to 7 October are off.
func TestSuspend_AStageThatEndsByItselfKeepsItsDays(t *testing.T) {
	for name, tc := range map[string]struct {
		unit             calendar.Unit
		named            string
		from, until, end string
	}{
		"working days":    {from: "09-10 00:00", until: "09-20 00:00", end: "09-23 00:00"},
		"into a holiday":  {from: "09-07 15:00", until: "09-29 10:00", end: "10-13 00:00"},
		"on its last day": {from: "09-14 10:00", until: "09-16 17:00", end: "09-18 00:00"},
		"within one day":  {from: "09-14 10:00", until: "09-14 17:00", end: "09-15 00:00"},
		"over a weekend":  {from: "09-11 17:00", until: "09-13 17:00", end: "09-15 00:00"},
		"calendar days":   {unit: calendar.Day, from: "09-08 10:00", until: "09-11 10:00", end: "09-16 00:00"},
		"hours":           {unit: calendar.Hour, from: "09-07 10:00", until: "09-08 11:30", end: "09-08 15:30"},
		"a named day":     {named: "2026-09-14", from: "09-10 10:00", until: "09-29 10:00", end: "10-09 00:00"},
	} {
		t.Run(name, func(t *testing.T) {
			c := wt.NewParallel(t)
			stage := wt.StageA
			stage.Silence = procedure.Noted
			stage.Within = new(*stage.Within)
			stage.Within.Unit = cmp.Or(tc.unit, calendar.Workday)
			var options []caserun.Option
			if tc.named != "" {
				options = append(options, caserun.DueOn(wt.Date(tc.named)))
			}

			c.Order("2026-"+tc.from, wt.Suspending, "")
			c.Order("2026-"+tc.until, wt.Continuing, "")
			c.Trial(func(c caserun.Case) (procedure.Outcome, error) {
				return c.Close(procedure.Completed, string(c.Decide(stage, options...)))
			})

			closed := c.Of(procedure.TaskClosed)[0]
			require.Equal(t, "2026-"+tc.end, wt.When(closed))

			shown := wt.One[procedure.Opened](c, procedure.TaskOpened).Due
			for _, redated := range wt.All[procedure.Redated](c, procedure.TaskRedated) {
				shown = redated.Due
			}
			require.WithinDuration(t, closed.At, *shown, time.Second, "it ends when its task says")
		})
	}
}

func TestSuspend_AnAnswerBeforeSilenceCountsIsInTime(t *testing.T) {
	c := wt.NewParallel(t)
	stage := wt.StageA
	stage.Silence = procedure.Noted
	c.Order("2026-09-10 00:00", wt.Suspending, "")
	c.Order("2026-09-20 00:00", wt.Continuing, "")
	c.Say("2026-09-21 10:00", "a", wt.Office, procedure.Agree, "")
	c.Trial(wt.Deciding(stage))

	require.False(t, wt.One[procedure.Answered](c, procedure.TaskAnswered).Late)
}

// A clock that began while the case lay still is put off by what was left of the suspension, and no more.
func TestSuspend_AClockThatBeganMeanwhile(t *testing.T) {
	c := wt.NewParallel(t)
	stage := wt.StageA
	stage.Silence = procedure.Noted
	c.Order("2026-09-09 10:00", wt.Suspending, "")
	c.Order("2026-09-16 10:00", wt.Continuing, "")
	c.Trial(func(c caserun.Case) (procedure.Outcome, error) {
		c.Await(procedure.Waiting{
			For:          "开工",
			AwaitedParty: procedure.Time,
			Until:        new(wt.At("2026-09-14 00:00")),
			Basis:        stage.Basis,
		}, caserun.Never)
		return c.Close(procedure.Completed, string(c.Decide(stage)))
	})

	require.Equal(t, "2026-09-14 00:00", wt.When(c.Of(procedure.TaskOpened)[0]))
	require.Equal(t, "2026-09-23 00:00", wt.When(c.Of(procedure.TaskClosed)[0]),
		"five working days after the 16th, with the 20th, a Sunday of work")
}

// A suspended case can be ended.
func TestSuspend_EndsWithTheCase(t *testing.T) {
	c := wt.NewParallel(t)
	c.Order("2026-09-09 10:00", wt.Suspending, "")
	c.Order("2026-09-10 10:00", procedure.Command{Action: procedure.ActTerminate, Actor: wt.Operator}, "")
	c.Trial(wt.Deciding(wt.StageA))
	require.Equal(t, procedure.CaseClosed, c.Events[len(c.Events)-1].Type)
}

// 补公示: the notice lies open again, for whole days after today, in the name of whoever ordered it.
func TestRepublish_DisplaysANoticeAgain(t *testing.T) {
	c := wt.NewParallel(t)
	again := func(days int) procedure.Command {
		return procedure.Command{
			Action: procedure.ActRepublish,
			Actor:  wt.Operator,
			Days:   days,
			Notice: &procedure.Posted{Title: "听雨花园：表决公告", Text: "全文"},
		}
	}
	c.Order("2026-09-09 09:00", procedure.Command{
		Action: procedure.ActRepublish,
		Actor:  wt.Operator,
		Days:   3,
	}, "notice.choice")
	c.Order("2026-09-09 09:10", again(0), "notice.days")
	c.Order("2026-09-09 09:20", again(91), "notice.days")
	byOffice := again(15)
	byOffice.Actor = wt.Office
	c.Order("2026-09-09 09:30", byOffice, "auth.forbidden")
	c.Order("2026-09-09 10:00", again(15), "")
	c.Say("2026-09-10 10:00", "a", wt.Office, procedure.Agree, "")
	c.Trial(wt.Deciding(wt.StageA))

	notice := wt.One[procedure.Posted](c, procedure.NoticePosted)
	require.Equal(t, []string{"听雨花园：表决公告", "全文", "2026-09-24"}, []string{notice.Title, notice.Text, notice.Until})
	require.Equal(t, wt.Operator, c.Of(procedure.NoticePosted)[0].Actor)
}
