package sim

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/procedure"
)

func TestNobodySaysThatAResidentWithoutATelephoneIsSatisfied(t *testing.T) {
	story(t, func(w *World) {
		v := w.publishTemplate("report")
		community := w.Communities[0].Code
		worker, hotline := only(w, community, procedure.GridWorker), only(w, w.unitsFor(procedure.Hotline)[0], procedure.Hotline)
		callBack := func(form Object) string {
			form["topic"], form["what"], form["community"] = "垃圾、卫生", "垃圾没有清运", community
			c := fileOnline(w, v.Kind, form)
			say(worker, c.OpenTasks()[0].ID, "solved").Must()
			return c.OpenTasks()[0].ID
		}
		task := callBack(Object{"place": "3 号楼"})
		require.True(t, say(hotline, task, "satisfied").Says("answer.no_contact"))
		say(hotline, task, "unreached").Must()
		say(hotline, callBack(Object{"place": "5 号楼", "phone": "13800000000"}), "satisfied").Must()
	})
}
