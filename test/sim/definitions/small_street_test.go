package definitions

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/notify"
	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

func TestTheDirectorTakesAReportWithoutAGridWorker(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		sim.DismissAll(w, w.UnitsFor(procedure.Hotline)[0], procedure.Hotline)
		kind, community := w.PublishTemplate("report").Kind, w.Communities[0].Code
		street := w.StreetOf(community)
		head := sim.AppointOnly(w, street, procedure.StreetHead)
		director := sim.AppointOnly(w, community, procedure.CommunityDirector)
		sim.DismissAll(w, community, procedure.GridWorker)
		sim.DismissAll(w, street, procedure.StreetOffice)
		form := sim.Object{
			"topic":     "其他",
			"what":      "长椅坏了",
			"community": community,
			"place":     "3 号楼",
			"phone":     "13800000000",
		}
		c := FileOnline(w, kind, form)
		say := func(by *sim.Actor, answer procedure.Answer) { sim.Say(by, c.OpenTasks()[0].ID, answer).Must() }
		w.LoseEngine()
		say(director, "solved")
		callBack := sim.OpenTask(c, "callback")
		require.True(t, callBack.Unmanned)
		require.False(t, sim.Say(head, callBack.ID, "satisfied").OK())
		say(w.Appoint(street, procedure.StreetOffice), "satisfied")
		require.Equal(t, procedure.Completed, c.Case.State)

		worker := w.Appoint(community, procedure.GridWorker)
		c = FileOnline(w, kind, form)
		say(worker, "solved")
	})
}

func TestEachPersonHearsOnceOfAChangedLeave(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		kind, community := publishBound(w, "leave"), w.Communities[0].Code
		street := w.StreetOf(community)
		head := sim.AppointOnly(w, street, procedure.StreetHead)
		director := sim.AppointOnly(w, community, procedure.CommunityDirector)
		sim.DismissAll(w, street, procedure.StreetOffice)
		filer := appointMember(w, community)
		c := sim.MustFile(filer, kind, plainLeave(w, 1, 2))
		requireApprovers(t, c, director, head)
		require.Len(t, sim.MessagesOf(head, notify.Copied), 1, "he keeps the attendance for the vacant office")
		w.LoseEngine()

		beginChange(c, filer, "early").Must()
		sim.SendAnswer(c, "early", "unused", sim.Reply{By: filer}).Must()
		sim.RequireWords(t, sim.MessagesOf(director, notify.Ended)[0], filer.Name, "已取消")
		require.Len(t, sim.MessagesOf(head, notify.Copied), 2)
		require.Empty(t, sim.MessagesOf(head, notify.Ended))

		office := w.Appoint(street, procedure.StreetOffice)
		c = sim.MustFile(filer, kind, plainLeave(w, 5, 2))
		requireApprovers(t, c, director, head)
		w.Advance(w.Today().End())
		sim.Correct(c, filer, sim.Object{"sort": "事假"}).Must()
		sim.ConfirmCorrection(c)
		require.Len(t, sim.MessagesOf(office, notify.Copied), 2)
		require.Empty(t, sim.MessagesOf(office, notify.Corrected))
	})
}
