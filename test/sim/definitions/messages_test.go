package definitions

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/notify"
	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

func TestAWithdrawalAfterAConsentReachesWhoHasConsented(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		community := w.Communities[0].Code
		director := sim.AppointOnly(w, community, procedure.CommunityDirector)
		office := sim.AppointOnly(w, w.StreetOf(community), procedure.StreetOffice)
		counsel := sim.AppointOnly(w, office.Unit, procedure.StreetCounsel)
		confined := strings.NewReplacer("format: 2", "format: 6\nconfined: true", "label: 同意}",
			"label: 同意, means: consent}", "label: 已发放", "label: 已发放, means: done").Replace(grantFile)
		kind := sim.PublishFile(t, w, confined).Kind
		c := sim.MustFile(director, kind, sim.Object{
			"matter": "修屋顶",
			"phone":  "13900000001",
			"name":   "丁一",
			"amount": 700_00,
		})
		sim.AgreeAt(c, "check")
		c.Act(director, sim.Object{"action": procedure.ActWithdraw, "opinion": "不修了。"}).Must()
		w.Observe()

		require.Equal(t, "申请人在「初审」同意后撤销申请", c.Case.Result)
		sim.RequireWords(t, strings.Join(sim.MessagesOf(office, notify.Ended), ""), "「补助 · ", "已结束", c.Case.Result)
		sim.RequireWords(t, strings.Join(sim.MessagesOf(counsel, notify.Ended), ""), "待办无需继续办理")
		require.Empty(t, sim.MessagesOf(director, notify.Closed), "he has withdrawn it himself")
		require.NotContains(t, strings.Join(sim.MessagesOf(office, notify.Opened), ""), "修屋顶",
			"the title of a confined case")
	})
}
