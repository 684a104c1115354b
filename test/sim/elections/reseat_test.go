package elections

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/sampleform"
	"gongzhi/test/sim"
	"gongzhi/test/sim/definitions"
)

func TestRecusal_TheTaskReturnsToASuccessor(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		clerk := sim.AppointOnly(w, sim.StatisticsBureau, procedure.DepartmentClerk)
		office := sim.AppointOnly(w, sim.SocialWorkOffice, procedure.AdmissionOffice)
		above := sim.AppointOnly(w, sim.GovernmentOffice, procedure.GovernmentOffice)
		sim.SecondPost(w, clerk, sim.SocialWorkOffice, procedure.AdmissionOffice, w.Today().String())
		w.Dismiss(office)
		c, handedOn := sim.Apply(w, clerk), sim.Apply(w, clerk)
		outsider := w.Appoint(sim.FinanceBureau, procedure.PurchaseOffice)
		sim.Hand(above, handedOn.OpenTasks()[0].ID, procedure.ActTransfer, outsider).Must()
		require.Equal(t, procedure.GovernmentOffice, c.OpenTasks()[0].Holder.Role)

		successor := w.Appoint(sim.SocialWorkOffice, procedure.AdmissionOffice)
		w.Housekeep()
		task := c.OpenTasks()[0]
		require.Equal(t, procedure.AdmissionOffice, task.Holder.Role)
		require.Nil(t, task.Recused)
		require.Equal(t, outsider.User, handedOn.OpenTasks()[0].Holder.User)
		require.True(t, sim.Say(clerk, task.ID, procedure.Accept).Says("task.recused"))
		require.False(t, sim.Say(above, task.ID, procedure.Accept).OK())

		w.Dismiss(successor)
		w.Housekeep()
		require.Equal(t, procedure.GovernmentOffice, c.OpenTasks()[0].Holder.Role)
		successor = w.Appoint(sim.SocialWorkOffice, procedure.AdmissionOffice)
		w.Housekeep()
		sim.Say(successor, task.ID, procedure.Accept).Must()
		require.True(t, above.Post("/cases/"+c.Number+"/forecast", sim.Object{}).OK())
	})
}

func TestACallBackNeedsATelephoneAndSomebodyWhoDidNotHandleTheReport(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		v := w.PublishTemplate("report")
		community, desk := w.Communities[0].Code, w.UnitsFor(procedure.Hotline)[0]
		worker := sim.AppointOnly(w, community, procedure.GridWorker)
		hotline := sim.AppointOnly(w, desk, procedure.Hotline)
		solve := func(form sim.Object) *sim.Case {
			c := definitions.FileOnline(w, v.Kind,
				sampleform.Override(sim.Object{"topic": "垃圾、卫生", "what": "垃圾没有清运", "community": community}, form))
			sim.Say(worker, c.OpenTasks()[0].ID, "solved").Must()
			return c
		}
		withoutPhone := solve(sim.Object{"place": "5 号楼"}).OpenTasks()[0].ID
		require.True(t, sim.Say(hotline, withoutPhone, "satisfied").Says("answer.no_contact"))
		sim.Say(hotline, withoutPhone, "unreached").Must()

		c := solve(sim.Object{"place": "3 号楼", "phone": "13800000000"})
		task := c.OpenTasks()[0]
		require.Equal(t, "callback", task.Stage)
		require.True(t, sim.Hand(hotline, task.ID, procedure.ActTransfer, worker).Says("target.recused"))

		second := sim.SecondPost(w, worker, desk, procedure.Hotline, w.Today().String())
		require.True(t, sim.Say(second, task.ID, "satisfied").Says("task.recused"))
		above := sim.AppointOnly(w, sim.GovernmentOffice, procedure.GovernmentOffice)
		w.Dismiss(hotline)
		w.Housekeep()
		sim.Say(above, task.ID, "satisfied").Must()
	})
}

func TestARevisionDoesNotRestoreAnItemThatHasLeftTheList(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		by := w.Actor(sim.SocialWorkOffice, procedure.AdmissionOffice)
		revise := func(changes ...sim.Object) *sim.Case {
			return sim.MustFile(by, "revision", sim.Object{"title": "清单调整", "why": "社区反映", "changes": changes})
		}
		change := func(op, no, title string) sim.Object {
			return sim.Object{"op": op, "item": sim.Object{"no": no, "title": title, "kind": "assist"}}
		}
		revise(change("add", "", "甲事项"), change("add", "", "乙事项"))
		w.PlayOut()
		items := w.ListedItems()
		first, second := items[len(items)-2].No, items[len(items)-1].No
		late := revise(change("change", first, "丙事项"), change("change", second, "丁事项"))
		early := revise(change("remove", first, "甲事项"))
		sim.StepUntil(early, func() bool { return !early.Open() })
		w.PlayOut()

		now := w.ListedItems()
		require.Len(t, now, len(items)-1)
		require.Equal(t, "丁事项", now[len(now)-1].Title)
		require.Contains(t, sim.EventsOf[procedure.Posted](late, procedure.NoticePosted)[0].Value.Text,
			"协助清单「丙事项」已退出清单，不再修改")
	})
}

func TestARevisionFindsItsItemByTitleAlsoAfterACorrection(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		by := w.Actor(sim.SocialWorkOffice, procedure.AdmissionOffice)
		revise := func(changes ...sim.Object) *sim.Case {
			return sim.MustFile(by, "revision", sim.Object{"title": "清单调整", "why": "社区反映", "changes": changes})
		}
		change := func(op, title string) sim.Object {
			return sim.Object{"op": op, "item": sim.Object{"title": title, "kind": "assist"}}
		}
		revise(change("add", "甲事项"), change("add", "乙事项"))
		w.PlayOut()
		before := len(w.ListedItems())

		mistyped := revise(change("remove", "甲事项"))
		sim.CorrectAndConfirm(mistyped, sim.Object{"changes": []sim.Object{change("remove", "乙事项")}})
		w.PlayOut()

		now := w.ListedItems()
		require.Len(t, now, before-1)
		require.Equal(t, "甲事项", now[len(now)-1].Title)
	})
}
