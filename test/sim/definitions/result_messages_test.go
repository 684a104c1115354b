package definitions

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/notify"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/test/sim"
)

// requireOneMessage checks that a has been told of his cases exactly once, and in these words.
func requireOneMessage(t *testing.T, a *sim.Actor, words ...string) {
	t.Helper()
	kinds := []notify.Kind{notify.Opened, notify.Update, notify.Decided, notify.Closed, notify.Ended}
	texts := slicex.FlatMap(kinds, func(k notify.Kind) []string { return sim.MessagesOf(a, k) })
	require.Len(t, texts, 1)
	sim.RequireWords(t, texts[0], words...)
}

func TestTheFilerOfALeaveIsToldOnce(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		kind, street := publishBound(w, "leave"), w.Streets[0].Code
		head := sim.AppointOnly(w, street, procedure.StreetHead)
		file := func(in, days int) (*sim.Actor, *sim.Case) {
			filer := w.Appoint(street, procedure.StreetOffice)
			return filer, sim.MustFile(filer, kind, plainLeave(w, in, days))
		}
		filer, c := file(1, 2)
		first := procedure.WithoutWeekdays(w.Today().AddDays(1).Long())
		requireApprovers(t, c, head, head)
		require.Equal(t, "已准假", c.Case.StateName)
		w.Advance(w.Now().Add(time.Hour))
		beginChange(c, filer, "early").Must()
		requireOneMessage(t, filer, "您发起的", first, "已准假")
		w.Advance(w.Today().AddDays(2).End().Add(time.Hour))
		require.Equal(t, procedure.Completed, c.Case.State)
		requireOneMessage(t, filer)

		filer, c = file(-3, 1)
		requireApprovers(t, c, head)
		requireOneMessage(t, filer, "已准假")

		filer, c = file(1, 1)
		sim.SendAnswer(c, "deputy", procedure.Object, sim.Reply{By: head, Opinion: "人手不够"}).Must()
		requireOneMessage(t, filer, "理由：人手不够。")

		filer, c = file(1, 1)
		sim.SendAnswer(c, "deputy", "more", sim.Reply{By: head, Opinion: "请补诊断书"}).Must()
		requireOneMessage(t, filer, "新待办", "补正")
	})
}

func TestTheFilerOfAClaimOrAReportIsToldOnce(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		kind, filer := publishBound(w, "claim"), appointMember(w, w.Streets[0].Code)
		c := sim.MustFile(filer, kind, sim.Object{
			"purpose":  "办公用品",
			"payee":    "丁一",
			"bank":     "示例银行",
			"account":  "62220001",
			"vouchers": []string{filer.Attach()},
			"receipts": []sim.Object{{"day": w.Today().String(), "item": "纸", "amount": 300_00}},
		})
		for !c.At("pay") {
			sim.AgreeAt(c, c.OpenTasks()[0].Stage)
		}
		sim.SendAnswer(c, "pay", "paid", sim.Reply{Attach: true}).Must()
		requireOneMessage(t, filer, "已报销")

		kind, community := w.PublishTemplate("report").Kind, w.Communities[0].Code
		worker := sim.AppointOnly(w, community, procedure.GridWorker)
		director := sim.AppointOnly(w, community, procedure.CommunityDirector)
		c = sim.MustFile(director, kind, sim.Object{
			"topic":     "其他",
			"what":      "长椅坏了",
			"community": community,
			"place":     "3 号楼",
		})
		sim.Say(worker, c.OpenTasks()[0].ID, "unreported").Must()
		requireOneMessage(t, director, "已办结")
	})
}
