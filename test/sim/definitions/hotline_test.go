package definitions

import (
	"maps"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

// fileOrder files a report as the hotline, with more fields than its text and place.
func fileOrder(w *sim.World, kind procedure.Kind, more sim.Object) *sim.Case {
	form := sim.Object{"what": strings.Repeat("楼道灯不亮。", 300), "place": "3 号楼", "phone": "139****0731"}
	maps.Copy(form, more)
	var filed struct{ Number string }
	connectHotline(w, kind).Post("/cases", sim.Object{"kind": kind, "form": form}).Into(&filed)
	w.Observe()
	return w.Case(filed.Number)
}

func TestAHotlineLeavesTopicAndCommunityToTheDispatcher(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		kind, community := w.PublishTemplate("report").Kind, w.Communities[0].Code
		worker := sim.AppointOnly(w, community, procedure.GridWorker)
		dispatcher := sim.AppointOnly(w, w.UnitsFor(procedure.Hotline)[0], procedure.Hotline)
		sort := func(c *sim.Case, form sim.Object) *sim.Response {
			return sim.Act(dispatcher, c.OpenTasks()[0].ID, sim.Object{
				"action": "answer",
				"answer": "sort",
				"form":   form,
			})
		}
		c := fileOrder(w, kind, nil)
		require.Equal(t, "待分派：3 号楼", c.Case.Title)
		require.False(t, sort(c, sim.Object{"topic": "其他"}).OK(), "the community is missing")
		sort(c, sim.Object{"topic": "垃圾、卫生", "community": community}).Must()
		require.Equal(t, "grid", c.OpenTasks()[0].Stage)
		require.Equal(t, "垃圾、卫生：3 号楼", c.Case.Title)
		require.True(t, worker.Get("/cases/"+c.Number).OK())

		for _, known := range []sim.Object{{"topic": "投诉单位或工作人员", "community": ""}, {"community": community}} {
			complaint := fileOrder(w, kind, known)
			sort(complaint, sim.Object{"topic": "投诉单位或工作人员", "community": community}).Must()
			require.Equal(t, "dispatch", complaint.OpenTasks()[0].Stage)
			require.Equal(t, 404, worker.Get("/cases/"+complaint.Number).Status)
			require.True(t,
				sim.Hand(dispatcher, complaint.OpenTasks()[0].ID, procedure.ActTransfer, worker).Says("target.recused"))
		}

		complete := fileOrder(w, kind, sim.Object{"topic": "其他", "community": community, "unsorted": true})
		require.Equal(t, "grid", complete.OpenTasks()[0].Stage)
		require.False(t, fileAsResident(w, kind, sim.Object{"topic": "其他", "what": "请处理", "place": "3 号楼"}).OK())
		require.False(t, fileAsResident(w, kind, sim.Object{
			"topic":     "其他",
			"what":      "请处理",
			"place":     "3 号楼",
			"community": community,
			"due":       w.Today().String(),
		}).OK())
	})
}

func TestAHotlineUrgesAndAddsToItsOwnOrders(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		kind, community := w.PublishTemplate("report").Kind, w.Communities[0].Code
		worker := sim.AppointOnly(w, community, procedure.GridWorker)
		known := sim.Object{"topic": "其他", "community": community}
		c := fileOrder(w, kind, known)
		send := func(body sim.Object) *sim.Response {
			r := connectHotline(w, kind).Post("/cases/"+c.Number+"/actions", body)
			w.Observe()
			return r
		}
		send(sim.Object{"action": "urge"}).Must()
		require.Equal(t, c.OpenTasks()[0].ID, sim.EventsOf[procedure.Urged](c, procedure.TaskUrged)[0].Value.Task)
		require.True(t, send(sim.Object{"action": "urge"}).Says("urge.interval"))
		w.Advance(w.Now().Add(2 * time.Hour))
		connectHotline(w, kind).Post("/tasks/"+c.OpenTasks()[0].ID+"/actions", sim.Object{"action": "urge"}).Must()

		require.True(t, send(sim.Object{"action": "copy"}).Says("opinion.required"))
		elsewhere := sim.Object{"unit": w.Communities[1].Code, "role": procedure.GridWorker}
		require.True(t,
			send(sim.Object{"action": "copy", "opinion": "5 号楼也是", "target": elsewhere}).Says("target.unexpected"))
		send(sim.Object{"action": "copy", "opinion": "5 号楼也是"}).Must()
		require.Equal(t, community, sim.EventsOf[procedure.Copied](c, procedure.CaseCopied)[0].Value.To.Unit)
		require.Contains(t, string(worker.Get("/cases/"+c.Number+"/events").Body), "5 号楼也是")
		require.Contains(t, string(worker.Get("/cases/"+c.Number).Body), `{"title":"补充","text":"5 号楼也是"}`)

		sim.Act(worker, c.OpenTasks()[0].ID, sim.Object{"action": "answer", "answer": "solved", "opinion": "已修好"}).
			Must()
		sim.Act(sim.AppointOnly(w, w.UnitsFor(procedure.Hotline)[0], procedure.Hotline), c.OpenTasks()[0].ID,
			sim.Object{"action": "answer", "answer": "satisfied"}).Must()
		require.True(t, send(sim.Object{"action": "urge"}).Says("case.closed"))
	})
}

func TestAHotlinesDeadlineCountsIfItIsEarlier(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		kind := w.PublishTemplate("report").Kind
		community := w.Communities[0].Code
		today := w.Today()
		lastDay := func(c *sim.Case) calendar.Date {
			var page cases.CaseDetail
			connectHotline(w, kind).Get("/cases/" + c.Number).Into(&page)
			for _, k := range page.Deadlines {
				if k.Clock == "total" {
					return k.Deadline.Deadline.Day
				}
			}
			return calendar.Date{}
		}
		file := func(due calendar.Date) *sim.Case { return fileOrder(w, kind, sim.Object{"due": due.String()}) }
		own := lastDay(fileOrder(w, kind, nil))
		for due, want := range map[int]calendar.Date{-1: own, 0: today, 2: today.AddDays(2), 60: own} {
			require.Equal(t, want, lastDay(file(today.AddDays(due))), due)
		}

		c, dispatcher := file(today.AddDays(2)), sim.AppointOnly(w, w.UnitsFor(procedure.Hotline)[0], procedure.Hotline)
		worker := sim.AppointOnly(w, community, procedure.GridWorker)
		urgent := sim.Object{"topic": "井盖缺失等安全隐患", "community": community}
		sim.Act(dispatcher, c.OpenTasks()[0].ID, sim.Object{"action": "answer", "answer": "sort", "form": urgent}).
			Must()
		require.Equal(t, today.AddDays(1), lastDay(c))
		sim.Act(worker, c.OpenTasks()[0].ID, sim.Object{
			"action":  "answer",
			"answer":  "revise",
			"opinion": "不急",
			"form":    sim.Object{"topic": "其他", "community": community},
		}).Must()
		require.Equal(t, today.AddDays(2), lastDay(c))
	})
}

func TestAHotlinesOrdersKeepTheInvariants(t *testing.T) {
	m := templatesModel()
	m.Rounds = 1
	m.File = func(w *sim.World) {
		kind := w.PublishTemplate("report").Kind
		for range 3 {
			fileAsHotline(w, kind, sim.Object{"what": "楼道灯不亮", "place": "3 号楼", "due": w.Today().AddDays(2).String()})
		}
	}
	r, err := sim.OnSQLite(t.Context(), 1, m)
	sim.RequireSound(t, r, err)
	require.Positive(t, r.Coverage["lh-report/sort/sort"])
}
