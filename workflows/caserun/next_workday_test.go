package caserun_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
	"gongzhi/workflows/caserun"
	wt "gongzhi/workflows/workflowtest"
)

// openingAt asks a stage at a moment, on a clock that runs until the end of Monday the 14th.
func openingAt(moment string, stage procedure.Stage) func(caserun.Case) (procedure.Outcome, error) {
	stage.Clock = "whole"
	return func(c caserun.Case) (procedure.Outcome, error) {
		c.StartClock("whole", "总期限", *wt.FiveDays, procedure.Basis{Tag: rules.TextRead})
		c.Await(procedure.Waiting{For: "开工", AwaitedParty: procedure.Time, Until: new(wt.At(moment))}, caserun.Never)
		return wt.Deciding(stage)(c)
	}
}

func handing(how procedure.Action, by, to procedure.Actor) procedure.Command {
	return procedure.Command{Action: how, Actor: by, Target: wt.Named(to)}
}

func redCards(c *wt.Harness) (days []string) {
	for _, e := range c.Of(procedure.TaskReminded) {
		if wt.Payload[procedure.Reminded](e).Rung == procedure.RungRed {
			days = append(days, calendar.DateOf(e.At).String())
		}
	}
	return days
}

func lateAnswers(c *wt.Harness) (late []bool) {
	for _, a := range wt.All[procedure.Answered](c, procedure.TaskAnswered) {
		late = append(late, a.Late)
	}
	return late
}

func TestNextWorkday_OfATaskThatArrivesOverdueOrOnItsLastDay(t *testing.T) {
	for name, want := range map[string]struct {
		arrives, shown, answered string
		red                      []string
	}{
		"the day before": {
			arrives:  "2026-09-11 16:00",
			shown:    "2026-09-14",
			answered: "2026-09-15 10:00",
			red:      []string{"2026-09-15"},
		},
		"on the last day": {arrives: "2026-09-14 16:00", shown: "2026-09-14", answered: "2026-09-15 23:00"},
		"on the last day, and left": {
			arrives:  "2026-09-14 16:00",
			shown:    "2026-09-14",
			answered: "2026-09-16 08:00",
			red:      []string{"2026-09-16"},
		},
		"overdue before holidays": {arrives: "2026-09-30 16:00", shown: "2026-10-08", answered: "2026-10-08 23:00"},
	} {
		t.Run(name, func(t *testing.T) {
			c := wt.NewParallel(t)
			c.Say(want.answered, "a", wt.Office, procedure.Agree, "")
			c.Trial(openingAt(want.arrives, wt.StageA))

			require.Equal(t, want.shown, c.OpenedAt("a", "")[0].Day)
			require.Equal(t, want.red, redCards(c))
			require.Equal(t, []bool{want.red != nil}, lateAnswers(c))
		})
	}
}

func TestNextWorkday_NotWhereSilenceEndsTheStage(t *testing.T) {
	c := wt.NewParallel(t)
	stage := wt.StageA
	stage.Silence = procedure.Noted
	c.Trial(openingAt("2026-09-14 16:00", stage))

	require.Equal(t, []string{"2026-09-15"}, redCards(c))
	require.Empty(t, c.Of(procedure.TaskRedated))
}

func TestNextWorkday_WhoHandsOnOnHisLastDayIsLate(t *testing.T) {
	c := wt.NewParallel(t)
	c.On("2026-09-14 16:00", "a", "", handing(procedure.ActTransfer, wt.Office, wt.Third), "")
	c.On("2026-09-15 10:00", "a", "", wt.Agreeing(wt.Third), "")
	c.Trial(wt.Deciding(wt.StageA))

	redated := wt.One[procedure.Redated](c, procedure.TaskRedated)
	require.Equal(t, "2026-09-15", redated.Day)
	require.Equal(t, wt.Office.Unit, redated.Overdue.HandedOnBy.Unit)
	require.Empty(t, redCards(c))
	require.Equal(t, []bool{false}, lateAnswers(c))
}

func TestNextWorkday_NobodyGainsTimeByGettingATaskBack(t *testing.T) {
	for name, trip := range map[string]struct{ arrives, away, back, answered string }{
		"back on the last day": {
			arrives:  "2026-09-08 10:00",
			away:     "2026-09-10 10:00",
			back:     "2026-09-14 11:00",
			answered: "2026-09-15 12:00",
		},
		"away on the last day": {
			arrives:  "2026-09-08 10:00",
			away:     "2026-09-14 10:00",
			back:     "2026-09-15 11:00",
			answered: "2026-09-15 12:00",
		},
		"back within his own time": {
			arrives:  "2026-09-16 10:00",
			away:     "2026-09-16 11:00",
			back:     "2026-09-17 11:00",
			answered: "2026-09-18 12:00",
		},
		"away on his own last day": {
			arrives:  "2026-09-16 10:00",
			away:     "2026-09-17 11:00",
			back:     "2026-09-18 11:00",
			answered: "2026-09-18 12:00",
		},
	} {
		for _, how := range []procedure.Action{procedure.ActTransfer, procedure.ActAddBefore} {
			t.Run(name+"/"+string(how), func(t *testing.T) {
				c := wt.NewParallel(t)
				c.On(trip.away, "a", "", handing(how, wt.Office, wt.Third), "")
				if how == procedure.ActTransfer {
					c.On(trip.back, "a", "", handing(how, wt.Third, wt.Office), "")
				} else {
					c.On(trip.back, "a", wt.Third.Unit, wt.Agreeing(wt.Third), "")
				}
				c.On(trip.answered, "a", wt.Office.Unit, wt.Agreeing(wt.Office), "")
				c.Trial(openingAt(trip.arrives, wt.StageA))

				late := lateAnswers(c)
				require.True(t, late[len(late)-1])
				require.NotContains(t, late[:len(late)-1], true, "the signer is in time")
			})
		}
	}
}

func TestExtend_ADefaultPeriodAgainAndByAnyLength(t *testing.T) {
	c := wt.NewParallel(t)
	stage := wt.StageA
	stage.Basis.Tag = rules.Default
	extend := func(days int) procedure.Command {
		return procedure.Command{Action: procedure.ActExtend, Actor: wt.Operator, Days: days}
	}
	c.On("2026-09-07 10:00", "a", "", extend(procedure.MaxExtension+1), "extend.days")
	c.On("2026-09-07 10:10", "a", "", extend(6), "")
	c.On("2026-09-07 10:20", "a", "", extend(1), "")
	c.Say("2026-09-08 10:00", "a", wt.Office, procedure.Agree, "")
	c.Trial(wt.Deciding(stage))

	require.Equal(t, 12, wt.All[procedure.Clocked](c, procedure.ClockRedated)[1].Deadline.Rule.Period.N)
}

func TestPause_ForAnyReasonStopsOnlyDefaultPeriods(t *testing.T) {
	for tag, code := range map[rules.Confidence]string{rules.Default: "", rules.TextRead: "ground.choice"} {
		t.Run(string(tag), func(t *testing.T) {
			c := wt.NewParallel(t)
			stage := wt.StageA
			stage.Basis.Tag = tag
			c.Order("2026-09-07 10:00", wt.Pausing(procedure.GroundOther), code)
			c.Say("2026-09-08 10:00", "a", wt.Office, procedure.Agree, "")
			c.Trial(func(c caserun.Case) (procedure.Outcome, error) {
				c.StartClock("legal", "法定期限", *wt.FiveDays, procedure.Basis{Tag: rules.TextRead})
				return wt.Deciding(stage)(c)
			})

			paused := wt.All[procedure.Clocked](c, procedure.ClockPaused)
			require.Equal(t, code == "", len(paused) == 1, paused)
			require.NotContains(t, c.Transcript(), "暂停 法定期限")
		})
	}
}
