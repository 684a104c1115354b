package sim

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/procedure"
	"gongzhi/server/residents"
)

func TestReportsAreRevisedJoinedAndReopened(t *testing.T) {
	story(t, func(w *World) {
		v := w.publishTemplate("report")
		community, resident := w.Communities[0].Code, w.Stranger("resident")
		worker, hotline := only(w, community, procedure.GridWorker), only(w, w.unitsFor(procedure.Hotline)[0], procedure.Hotline)
		report := func(topic string) *Case {
			return fileOnline(w, v.Kind, Object{"topic": topic, "what": "请处理", "community": community, "place": "3 号楼",
				"phone": "13900000731", "share": true})
		}
		answer := func(by *Actor, c *Case, body Object) *Response {
			body["action"], body["opinion"] = "answer", "已经处理"
			return act(by, c.OpenTasks()[0].ID, body)
		}
		follow := func(c *Case) residents.Followed { return followCode(resident, w.library().codes[c.Number]) }
		object := func(c *Case, answer string) *Response {
			r := resident.Post("/public/cases/answer", Object{"code": w.library().codes[c.Number], "task": c.Number, "answer": answer, "opinion": "还是老样子"})
			w.Observe()
			return r
		}
		revise := func(c *Case, topic string) *Response {
			return answer(worker, c, Object{"answer": "revise", "form": Object{"topic": topic, "community": community}})
		}
		lead, second, other := report("垃圾、卫生"), report("垃圾、卫生"), report("其他")

		require.True(t, revise(other, "其他").Says("form.unchanged"))
		require.False(t, follow(other).Urgent)
		revise(other, "井盖缺失等安全隐患").Must()
		require.Contains(t, other.OpenTasks()[0].CaseTitle, "【紧急】")
		require.True(t, follow(other).Urgent)
		require.Regexp(t, `\d\d:\d\d 答复您`, follow(other).Due)
		require.True(t, answer(worker, other, Object{"answer": "join", "join": lead.Number}).Says("join.urgent"))
		require.True(t, worker.Get("/cases/"+other.Number).OK())
		revise(other, "投诉单位或工作人员").Must()
		require.Equal(t, 404, worker.Get("/cases/"+other.Number).Status)
		require.Nil(t, other.Form()["share"])
		require.True(t, hand(hotline, other.OpenTasks()[0].ID, procedure.ActTransfer, worker).Says("target.recused"))
		require.True(t, answer(hotline, other, Object{"answer": "assign", "target": Object{"unit": hotline.Unit}}).Says("target.vacant"))
		answer(hotline, other, Object{"answer": "assign_street", "target": Object{"unit": w.Actor(w.StreetOf(community), procedure.StreetOffice).Unit}}).Must()

		var found []cases.DuplicateCase
		worker.Get("/tasks/" + second.OpenTasks()[0].ID + "/duplicates").Into(&found)
		require.Equal(t, []any{1, lead.Number, true}, []any{len(found), found[0].Number, found[0].Likely})
		require.True(t, answer(worker, lead, Object{"answer": "join", "join": second.Number}).Says("join.later"))
		join := func() {
			answer(worker, second, Object{"answer": "join", "join": lead.Number}).Must()
			require.Empty(t, second.OpenTasks())
		}
		join()
		require.Equal(t, []string{second.Number}, lead.Case.Joined)
		hotline.Post("/cases/"+second.Number+"/actions", Object{"action": "separate", "opinion": "不是一处"}).Must()
		w.Observe()
		join()
		object(second, "separate").Must()
		require.Empty(t, lead.Case.Joined)
		join()
		answer(worker, lead, Object{"answer": "solved"}).Must()
		seen := resident.Post("/public/cases/follow", Object{"code": w.library().codes[second.Number]})
		require.Contains(t, string(seen.Body), `"note":"已经处理"`)
		require.NotContains(t, string(seen.Body), lead.Number)
		var joined cases.CaseDetail
		hotline.Get("/cases/" + second.Number).Into(&joined)
		require.Equal(t, lead.Tasks[0].Holder.UnitName+"已经处理", joined.Replies[0].Unit+joined.Replies[0].Text)
		require.True(t, object(second, "reopen").Says("resident.not_asked"))
		answer(hotline, lead, Object{"answer": "satisfied"}).Must()
		require.Equal(t, procedure.Completed, second.Case.State)

		object(second, "reopen").Must()
		again := w.Case(follow(second).Number)
		require.True(t, again != second && again.At("dispatch"))
		require.Contains(t, again.Form()["still"], second.Number)
		var closed cases.CaseDetail
		hotline.Get("/cases/" + second.Number).Into(&closed)
		require.Equal(t, again.Number, closed.Family.Later[0].Number)
		object(second, "reopen").Must()
		require.Len(t, w.Cases, 4)
		require.NotNil(t, follow(lead).Objection)
		w.Advance(w.Now().AddDate(0, 0, 28))
		require.True(t, object(lead, "reopen").Says("resident.not_asked"))
		require.True(t, w.fileAsResident(v.Kind, Object{"again": true}).Says("resident.reopen"))

		misplaced, right := report("其他"), w.Communities[1].Code
		director := w.Actor(right, procedure.CommunityDirector)
		require.Equal(t, 404, director.Get("/cases/"+misplaced.Number).Status)
		answer(worker, misplaced, Object{"answer": "revise", "form": Object{"topic": "其他", "community": right}}).Must()
		require.Equal(t, right, misplaced.Case.Unit)
		require.True(t, director.Get("/cases/"+misplaced.Number).OK())
	})
}
