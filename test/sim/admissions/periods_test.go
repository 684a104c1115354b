package admissions

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/internal/notify"
	"gongzhi/internal/ops"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/test/sim"
)

func operate(c *sim.Case, action procedure.Action) {
	c.Act(c.W.Operator, sim.Object{"action": action, "opinion": "核查情况。"}).Must()
	c.W.Observe()
}

// incidentsOf runs the detectors, and returns the open incidents of a kind.
func incidentsOf(w *sim.World, kind ops.Kind) []ops.Incident {
	w.RunPeriodicWork()
	var page record.Page[ops.Incident]
	w.Operator.Get("/incidents?kind=" + string(kind)).Must().Into(&page)
	return page.Items
}

func deskOf(of *sim.Actor, query string) []cases.TaskRow {
	var page record.Page[cases.TaskRow]
	of.Get("/tasks?" + query).Must().Into(&page)
	return page.Items
}

func countMessages(to *sim.Actor, kind notify.Kind, words string) int {
	lacksWords := func(text string) bool { return !strings.Contains(text, words) }
	return len(slices.DeleteFunc(sim.MessagesOf(to, kind), lacksWords))
}

func TestASuspendedTaskOffersNoAnswerAndIsNotCountedAsRed(t *testing.T) {
	t.Parallel()
	sim.InCalmDistrict(t, func(w *sim.World) {
		c := sim.FileSampleAdmission(w, false)
		holder := sim.OpenTask(c, "formal-review").Holder
		office := w.Actor(holder.Unit, holder.Role)
		passWorkingDays(w, 5)
		require.Len(t, deskOf(office, "box=todo&due=red"), 1)

		operate(c, procedure.ActSuspend)
		row := deskOf(office, "box=todo")[0]
		require.NotEmpty(t, row.Actions)
		for _, action := range row.Actions {
			require.False(t, action.Allowed, action.Label)
		}

		var counts record.Counts
		office.Get("/tasks/counts").Must().Into(&counts)
		require.Zero(t, counts.Red)
		require.Empty(t, deskOf(office, "box=todo&due=red"))
		require.Len(t, deskOf(office, "box=overdue"), counts.Overdue)
	})
}

func TestNobodyIsLateForASuspendedHearing(t *testing.T) {
	t.Parallel()
	sim.InCalmDistrict(t, func(w *sim.World) {
		c := admitUntil(sim.FileSampleAdmission(w, false), "street-hearing")
		holder := sim.OpenTask(c, "street-hearing").Holder
		street := w.Actor(holder.Unit, holder.Role)
		operate(c, procedure.ActSuspend)
		passWorkingDays(w, 16)
		require.Empty(t, incidentsOf(w, ops.Overdue))

		operate(c, procedure.ActContinue)
		last := sim.AddWorkingDays(w.Today(), 5)
		require.Equal(t, last.String(), sim.OpenTask(c, "street-hearing").Day)
		require.Empty(t, incidentsOf(w, ops.Overdue))
		require.Equal(t, 1, countMessages(street, notify.Update, last.Long()))

		w.LoseEngine()
		passWorkingDays(w, 4)
		admitUntil(c, "funding")
		require.False(t, c.Case.WasLate)
	})
}

func TestADelayDoesNotGrowOrVanishInASuspension(t *testing.T) {
	t.Parallel()
	sim.InCalmDistrict(t, func(w *sim.World) {
		c := admitUntil(sim.FileSampleAdmission(w, false), "decision")
		passWorkingDays(w, 17)
		operate(c, procedure.ActSuspend)
		passWorkingDays(w, 10)
		operate(c, procedure.ActContinue)

		task := sim.OpenTask(c, "decision")
		require.Equal(t, sim.AddWorkingDays(w.Today(), -2).String(), task.Day)
		require.NotNil(t, task.Missed)
		passWorkingDays(w, 2)
		admitUntil(c, "funding")
		require.True(t, c.TaskByID(task.ID).Late)
	})
}

func TestAnEmergencyIsAnnouncedAndExtendedFromItsIncident(t *testing.T) {
	emergencyStory(t, 60, func(w *sim.World, c *sim.Case) {
		lapse := sim.AddWorkingDays(w.Today(), admissionRegulariseDays)
		holder := sim.OpenTask(c, "formal-review").Holder
		office, director := w.Actor(holder.Unit, holder.Role), w.Actor("0101", procedure.CommunityDirector)
		admitUntil(c, "decision")
		require.Contains(t, w.ReadPage(c.Number).Sentence.Text, lapse.Seen(w.Now())+"前审定并公布")

		passWorkingDays(w, 7)
		require.Empty(t, incidentsOf(w, ops.Lapsing))
		passWorkingDays(w, 2)
		for _, reader := range []*sim.Actor{sim.ApplicantOf(c), office, w.Operator} {
			require.Equal(t, 1, countMessages(reader, notify.Copied, "最迟须于"+lapse.Long()), reader.Role)
		}

		incident := incidentsOf(w, ops.Lapsing)[0]
		order := sim.Object{"remedy": ops.Extend, "days": 4, "reason": "汛情持续，会议改期。", "version": incident.Version}
		w.Operator.Post("/incidents/"+incident.ID+"/remedies", order).Must()
		w.Observe()

		lapse = sim.AddWorkingDays(lapse, 4)
		require.Equal(t, lapse.String(), sim.OpenTask(c, "decision").Day)
		require.Empty(t, incidentsOf(w, ops.Lapsing))
		require.Equal(t, 1, countMessages(sim.ApplicantOf(c), notify.Delayed, lapse.Long()))
		require.Equal(t, 1, countMessages(office, notify.Copied, "已延至"+lapse.Long()))
		require.Equal(t, 1, countMessages(director, notify.Copied, "已延至"+lapse.Long()))

		w.LoseEngine()
		passWorkingDays(w, 4)
		require.Equal(t, 1, countMessages(office, notify.Copied, "最迟须于"+lapse.Long()))
		admitUntil(c, "funding")
		require.NotEmpty(t, w.ListedItems())
		require.NotContains(t, w.ReadPage(c.Number).Sentence.Text, "审定并公布")
	})
}
