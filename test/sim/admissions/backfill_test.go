package admissions

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/cases"
	"gongzhi/internal/cases/stepdays"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/server/reporting"
	"gongzhi/test/sim"
)

// answerOnDay answers the open task of a stage with an earlier day, as the console does.
func answerOnDay(c *sim.Case, stage string, answer procedure.Answer, day calendar.Date, reason string) *sim.Response {
	c.W.HasCorrections = true // the models reckon their periods from the time of typing
	task := sim.OpenTask(c, stage)
	by := c.W.Actor(task.Holder.Unit, task.Holder.Role)
	return sim.Act(by, task.ID, sim.Object{
		"action":   procedure.ActAnswer,
		"answer":   answer,
		"opinion":  "已核对。",
		"files":    []string{by.Attach()},
		"happened": sim.Object{"day": day.String(), "reason": reason},
	})
}

// enterMeetingLate holds the meeting on the last day of its period, and enters it two working days later.
func enterMeetingLate(t *testing.T, c *sim.Case) (held calendar.Date) {
	t.Helper()
	held, err := calendar.ParseDate(sim.OpenTask(admitUntil(c, "decision"), "decision").Day)
	require.NoError(t, err)

	c.W.Advance(sim.AtHour(sim.AddWorkingDays(held, 2), 11))
	task := sim.OpenTask(c, "decision").ID
	require.Equal(t, procedure.CardRed, readTask(c, task).Card)

	answerOnDay(c, "decision", procedure.Agree, held, "会议纪要今日印发").Must()
	c.W.Observe()
	require.Empty(t, readTask(c, task).Card)
	return held
}

// readTask returns a task as its page shows it now. The tasks of a sim.Case lack the cards of its latest reminders.
func readTask(c *sim.Case, id string) cases.TaskView {
	var page cases.TaskDetail
	c.W.Auditor.Get("/tasks/" + id).Must().Into(&page)
	return page.Task
}

// requireOnlyBackfilled requires that the meeting counts as 事后补录, and that nobody and nothing counts as late.
func requireOnlyBackfilled(t *testing.T, c *sim.Case, held calendar.Date) {
	t.Helper()
	w := c.W
	require.Equal(t, []string{"publication"}, sim.OpenStageNames(c))
	require.False(t, c.Case.WasLate)
	require.True(t, slices.ContainsFunc(c.Deadlines, func(d cases.DeadlineView) bool {
		return d.StateName == "事后补录"
	}))

	copies := sim.EventsOf[procedure.Copied](c, procedure.CaseCopied)
	require.Equal(t, procedure.GovernmentOffice, copies[len(copies)-1].Value.To.Role)
	require.Contains(t, string(w.Auditor.Get("/cases?altered=backfilled").Must().Body), c.Number)

	var report reporting.PerformanceView
	w.Auditor.Get("/reports/performance?from=" + held.String() + "&to=" + w.Today().String()).Must().Into(&report)
	require.Equal(t, 1, report.Figures.Backfilled)
	require.Zero(t, report.Figures.Late+report.Figures.Red)
}

func TestAMeetingThatIsEnteredLateTakesEffectAtOnceAndIsCountedApart(t *testing.T) {
	admissionStory(t, func(_ *sim.World, c *sim.Case) {
		held := enterMeetingLate(t, c)
		requireOnlyBackfilled(t, c, held)
	})
}

func TestAMeetingOnTheLastDayOnWhichItsTaskArrivedIsCountedApart(t *testing.T) {
	t.Parallel()
	for name, isHandedOn := range map[string]bool{"reassigned": false, "handed on": true} {
		t.Run(name, func(t *testing.T) {
			admissionStory(t, func(w *sim.World, c *sim.Case) {
				task := sim.OpenTask(admitUntil(c, "decision"), "decision")
				held, err := calendar.ParseDate(task.Day)
				require.NoError(t, err)
				by := w.Operator
				if isHandedOn {
					by = w.Actor(task.Holder.Unit, task.Holder.Role)
				}
				colleague := w.Appoint(task.Holder.Unit, task.Holder.Role)

				w.Advance(sim.AtHour(held, 11))
				sim.Act(by, task.ID, sim.Object{
					"action":  procedure.ActTransfer,
					"opinion": "请代为登记。",
					"target":  sim.Object{"unit": colleague.Unit, "user": colleague.User},
				}).Must()
				w.Advance(sim.AtHour(sim.AddWorkingDays(held, 1), 11))
				require.Equal(t, w.Today().String(), readTask(c, task.ID).Day)
				require.True(t, c.Case.WasLate)

				w.HasCorrections = true
				sim.Act(colleague, task.ID, sim.Object{
					"action":   procedure.ActAnswer,
					"answer":   procedure.Agree,
					"happened": sim.Object{"day": held.String(), "reason": "会议纪要今日印发"},
				}).Must()
				w.Observe()
				require.True(t, readTask(c, task.ID).Backfilled)
				requireOnlyBackfilled(t, c, held)
			})
		})
	}
}

func TestMoneyMayBePaidAfterTheMeetingAndBeforeThePublication(t *testing.T) {
	admissionStory(t, func(w *sim.World, c *sim.Case) {
		held := enterMeetingLate(t, c)
		answerStage(c, "publication", procedure.Publish)

		task := sim.OpenTask(c, "funding")
		var page cases.CaseDetail
		w.Actor(task.Holder.Unit, task.Holder.Role).Get("/cases/" + c.Number).Must().Into(&page)
		offer := slicex.First(page.Actions, func(o cases.ActionView) bool { return o.Answer == procedure.Paid })
		require.Equal(t, &stepdays.DaysBeforeTask{EarliestDay: held, ReachedDay: w.Today()}, offer.Needs.BeforeTask)
		require.Equal(t, "会议纪要今日印发", offer.Needs.LateReason)

		require.True(t, answerOnDay(c, "funding", procedure.Paid, held.AddDays(-1), "").Says("happened.day"))
		answerOnDay(c, "funding", procedure.Paid, held, "").Must()
		w.Observe()
		require.Equal(t, held, c.TaskByID(task.ID).HappenedOn)
	})
}
