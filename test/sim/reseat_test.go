package sim

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/sampleform"
	"gongzhi/procedure"
)

func TestRecusal_TheTaskReturnsToASuccessor(t *testing.T) {
	story(t, func(w *World) {
		clerk, office := only(w, statistics, procedure.DepartmentClerk), only(w, social, procedure.AdmissionOffice)
		above := only(w, government, procedure.GovernmentOffice)
		secondPost(w, clerk, social, procedure.AdmissionOffice, w.Today().String())
		w.Dismiss(office)
		c, handedOn := apply(w, clerk), apply(w, clerk)
		outsider := w.Appoint(finance, procedure.PurchaseOffice)
		hand(above, handedOn.OpenTasks()[0].ID, procedure.ActTransfer, outsider).Must()
		require.Equal(t, procedure.GovernmentOffice, c.OpenTasks()[0].Holder.Role)

		successor := w.Appoint(social, procedure.AdmissionOffice)
		w.housekeep()
		task := c.OpenTasks()[0]
		require.Equal(t, procedure.AdmissionOffice, task.Holder.Role)
		require.Nil(t, task.Recused)
		require.Equal(t, outsider.User, handedOn.OpenTasks()[0].Holder.User)
		require.True(t, say(clerk, task.ID, procedure.Accept).Says("task.recused"))
		require.False(t, say(above, task.ID, procedure.Accept).OK())

		w.Dismiss(successor)
		w.housekeep()
		require.Equal(t, procedure.GovernmentOffice, c.OpenTasks()[0].Holder.Role)
		successor = w.Appoint(social, procedure.AdmissionOffice)
		w.housekeep()
		say(successor, task.ID, procedure.Accept).Must()
		require.True(t, above.Post("/cases/"+c.Number+"/forecast", Object{}).OK())
	})
}

func TestACallBackNeedsATelephoneAndSomebodyWhoDidNotHandleTheReport(t *testing.T) {
	story(t, func(w *World) {
		v := w.publishTemplate("report")
		community, desk := w.Communities[0].Code, w.unitsFor(procedure.Hotline)[0]
		worker, hotline := only(w, community, procedure.GridWorker), only(w, desk, procedure.Hotline)
		solve := func(form Object) *Case {
			c := fileOnline(w, v.Kind, sampleform.Override(Object{"topic": "垃圾、卫生", "what": "垃圾没有清运", "community": community}, form))
			say(worker, c.OpenTasks()[0].ID, "solved").Must()
			return c
		}
		withoutPhone := solve(Object{"place": "5 号楼"}).OpenTasks()[0].ID
		require.True(t, say(hotline, withoutPhone, "satisfied").Says("answer.no_contact"))
		say(hotline, withoutPhone, "unreached").Must()

		c := solve(Object{"place": "3 号楼", "phone": "13800000000"})
		task := c.OpenTasks()[0]
		require.Equal(t, "callback", task.Stage)
		require.True(t, hand(hotline, task.ID, procedure.ActTransfer, worker).Says("target.recused"))

		second := secondPost(w, worker, desk, procedure.Hotline, w.Today().String())
		require.True(t, say(second, task.ID, "satisfied").Says("task.recused"))
		above := only(w, government, procedure.GovernmentOffice)
		w.Dismiss(hotline)
		w.housekeep()
		say(above, task.ID, "satisfied").Must()
	})
}

func TestARevisionDoesNotRestoreAnItemThatHasLeftTheList(t *testing.T) {
	story(t, func(w *World) {
		by := w.Actor(social, procedure.AdmissionOffice)
		revise := func(changes ...Object) *Case {
			return mustFile(by, "revision", Object{"title": "清单调整", "why": "社区反映", "changes": changes})
		}
		change := func(op, no, title string) Object {
			return Object{"op": op, "item": Object{"no": no, "title": title, "kind": "assist"}}
		}
		revise(change("add", "", "甲事项"), change("add", "", "乙事项"))
		w.PlayOut()
		items := w.listedItems()
		first, second := items[len(items)-2].No, items[len(items)-1].No
		late, early := revise(change("change", first, "丙事项"), change("change", second, "丁事项")), revise(change("remove", first, "甲事项"))
		stepUntil(early, func() bool { return !early.Open() })
		w.PlayOut()
		now := w.listedItems()
		require.Len(t, now, len(items)-1)
		require.Equal(t, "丁事项", now[len(now)-1].Title)
		require.Contains(t, EventsOf[procedure.Posted](late, procedure.NoticePosted)[0].Value.Text, "第 "+first+" 项已经退出清单，不再修改")
	})
}
