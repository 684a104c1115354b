package definitions

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/server/residents"
	"gongzhi/test/sim"
)

func TestReportsAreRevisedJoinedAndReopened(t *testing.T) {
	sim.Story(t, func(world *sim.World) {
		view := world.PublishTemplate("report")
		community, resident := world.Communities[0].Code, world.Stranger("resident")
		worker := sim.AppointOnly(world, community, procedure.GridWorker)
		hotline := sim.AppointOnly(world, world.UnitsFor(procedure.Hotline)[0], procedure.Hotline)
		report := func(topic string) *sim.Case {
			return FileOnline(world, view.Kind, sim.Object{
				"topic":     topic,
				"what":      "请处理",
				"community": community,
				"place":     "3 号楼",
				"phone":     "13900000731",
				"share":     true,
			})
		}
		answer := func(by *sim.Actor, c *sim.Case, body sim.Object) *sim.Response {
			body["action"], body["opinion"] = "answer", "已经处理"
			return sim.Act(by, c.OpenTasks()[0].ID, body)
		}
		follow := func(c *sim.Case) residents.Followed { return FollowCode(resident, world.Library().Codes[c.Number]) }
		object := func(c *sim.Case, answer string) *sim.Response {
			r := resident.Post("/public/cases/answer", sim.Object{
				"code":    world.Library().Codes[c.Number],
				"task":    c.Number,
				"answer":  answer,
				"opinion": "还是老样子",
			})
			world.Observe()
			return r
		}
		revise := func(c *sim.Case, topic string) *sim.Response {
			return answer(worker, c, sim.Object{
				"answer": "revise",
				"form":   sim.Object{"topic": topic, "community": community},
			})
		}
		lead := report("垃圾、卫生")
		second := report("垃圾、卫生")
		other := report("其他")

		require.True(t, revise(other, "其他").Says("form.unchanged"))
		require.False(t, follow(other).Urgent)
		revise(other, "井盖缺失等安全隐患").Must()
		require.Contains(t, other.OpenTasks()[0].CaseTitle, "【紧急】")
		require.True(t, follow(other).Urgent)
		require.Regexp(t, `\d\d:\d\d 答复您`, follow(other).Due)
		require.True(t, answer(worker, other, sim.Object{"answer": "join", "join": lead.Number}).Says("join.urgent"))
		require.True(t, worker.Get("/cases/"+other.Number).OK())
		revise(other, "投诉单位或工作人员").Must()
		require.Equal(t, 404, worker.Get("/cases/"+other.Number).Status)
		require.Nil(t, other.Form()["share"])
		require.True(t,
			sim.Hand(hotline, other.OpenTasks()[0].ID, procedure.ActTransfer, worker).Says("target.recused"))
		require.True(t, answer(hotline, other, sim.Object{
			"answer": "assign",
			"target": sim.Object{"unit": hotline.Unit},
		}).Says("target.vacant"))
		answer(hotline, other, sim.Object{
			"answer": "assign_street",
			"target": sim.Object{"unit": world.Actor(world.StreetOf(community), procedure.StreetOffice).Unit},
		}).Must()

		var found []cases.DuplicateCase
		worker.Get("/tasks/" + second.OpenTasks()[0].ID + "/duplicates").Into(&found)
		require.Equal(t, 1, len(found))
		require.Equal(t, lead.Number, found[0].Number)
		require.True(t, found[0].Likely)
		require.True(t, answer(worker, lead, sim.Object{"answer": "join", "join": second.Number}).Says("join.later"))
		join := func() {
			answer(worker, second, sim.Object{"answer": "join", "join": lead.Number}).Must()
			require.Empty(t, second.OpenTasks())
		}
		join()
		require.Equal(t, []string{second.Number}, lead.Case.Joined)
		hotline.Post("/cases/"+second.Number+"/actions", sim.Object{"action": "separate", "opinion": "不是一处"}).Must()
		world.Observe()
		join()
		object(second, "separate").Must()
		require.Empty(t, lead.Case.Joined)
		join()
		answer(worker, lead, sim.Object{"answer": "solved"}).Must()
		seen := resident.Post("/public/cases/follow", sim.Object{"code": world.Library().Codes[second.Number]})
		require.Contains(t, string(seen.Body), `"note":"已经处理"`)
		require.NotContains(t, string(seen.Body), lead.Number)
		var joined cases.CaseDetail
		hotline.Get("/cases/" + second.Number).Into(&joined)
		require.Equal(t, lead.Tasks[0].Holder.UnitName+"已经处理", joined.Replies[0].Unit+joined.Replies[0].Text)
		require.True(t, object(second, "reopen").Says("resident.not_asked"))
		answer(hotline, lead, sim.Object{"answer": "satisfied"}).Must()
		require.Equal(t, procedure.Completed, second.Case.State)

		object(second, "reopen").Must()
		again := world.Case(follow(second).Number)
		require.True(t, again != second && again.At("dispatch"))
		require.Contains(t, again.Form()["still"], second.Number)
		var closed cases.CaseDetail
		hotline.Get("/cases/" + second.Number).Into(&closed)
		require.Equal(t, again.Number, closed.Family.Later[0].Number)
		object(second, "reopen").Must()
		require.Len(t, world.Cases, 4)
		require.NotNil(t, follow(lead).Objection)
		world.Advance(world.Now().AddDate(0, 0, 28))
		require.True(t, object(lead, "reopen").Says("resident.not_asked"))
		require.True(t, fileAsResident(world, view.Kind, sim.Object{"again": true}).Says("resident.reopen"))

		misplaced, right := report("其他"), world.Communities[1].Code
		director := world.Actor(right, procedure.CommunityDirector)
		require.Equal(t, 404, director.Get("/cases/"+misplaced.Number).Status)
		answer(worker, misplaced, sim.Object{
			"answer": "revise",
			"form":   sim.Object{"topic": "其他", "community": right},
		}).Must()
		require.Equal(t, right, misplaced.Case.Unit)
		require.True(t, director.Get("/cases/"+misplaced.Number).OK())
	})
}
