package definitions

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/notify"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/test/sim"
)

func TestATaskAndACopyHaveTheGistOfALeave(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		kind, street := publishLeave(t, w), w.Streets[0].Code
		office := sim.AppointOnly(w, street, procedure.StreetOffice)
		member, deputy := appointMember(w, street), w.Actor(street, deputyHead)
		c := sim.MustFile(member, kind, leaveForm(w, 1, true))
		when := procedure.WithoutWeekdays(w.Today().AddDays(7).Long()) + "，只请半天"
		title := " · " + member.Name + "，" + when + "」"

		require.Equal(t, when, sim.DeskTasksOf(deputy, c.Number)[0].Task.Gist, "the title has the name")
		message := sim.MessagesOf(deputy, notify.Opened)[0]
		require.Contains(t, message, title)
		require.NotContains(t, message, "事假")

		sim.AgreeAt(c, "deputy")
		require.Contains(t, sim.MessagesOf(office, notify.Copied)[0], title)
		var copies record.Page[record.Copy]
		office.Get("/copies").Must().Into(&copies)
		require.Equal(t, when, copies.Items[0].Gist)
	})
}

func TestARefusalCallsAnAssistantStaff(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		assistant := w.Appoint(w.Streets[0].Code, procedure.Assistant)
		_, r := w.File(assistant, sim.PublishFile(t, w, grantFile).Kind, sim.Object{})
		require.Contains(t, string(r.Body), "工作人员")
		require.NotContains(t, string(r.Body), "代拟")
	})
}

func TestTheGistFollowsACorrection(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		community := w.Communities[0].Code
		director := sim.AppointOnly(w, community, procedure.CommunityDirector)
		counsel := sim.AppointOnly(w, w.StreetOf(community), procedure.StreetCounsel)
		form := sim.Object{"matter": "修屋顶", "phone": "13900000001", "name": "丁一", "amount": 700_00}
		c := sim.MustFile(director, sim.PublishFile(t, w, grantFile).Kind, form)
		sim.CorrectAndConfirm(c, sim.Object{"amount": 600_00})
		sim.AgreeAt(c, "check")

		gist := director.Name + "，金额 600 元"
		require.Equal(t, gist, sim.DeskTasksOf(counsel, c.Number)[0].Task.Gist)
		require.Contains(t, sim.MessagesOf(counsel, notify.Opened)[0], "「修屋顶 · "+gist+"」")
	})
}
