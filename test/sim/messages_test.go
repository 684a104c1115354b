package sim

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/notify"
	"gongzhi/procedure"
)

func TestAWithdrawalAfterAConsentReachesWhoHasConsented(t *testing.T) {
	story(t, func(w *World) {
		community := w.Communities[0].Code
		director, office := only(w, community, procedure.CommunityDirector), only(w, w.StreetOf(community), procedure.StreetOffice)
		counsel := only(w, office.Unit, procedure.StreetCounsel)
		kind := publishFile(t, w, strings.Replace(grantFile, "format: 2", "format: 6\nconfined: true", 1)).Kind
		c := mustFile(director, kind, Object{"matter": "修屋顶", "phone": "13900000001", "name": "丁一", "amount": 700_00})
		agreeAt(c, "check")
		c.Act(director, Object{"action": procedure.ActWithdraw, "opinion": "不修了。"}).Must()

		require.Equal(t, "申请单位在「初审」同意以后撤销申请", c.Case.Result)
		requireWords(t, strings.Join(messagesOf(office, notify.Ended), ""), "「补助」已结束", c.Case.Result)
		requireWords(t, strings.Join(messagesOf(counsel, notify.Ended), ""), "待办不再有效")
		require.Empty(t, messagesOf(director, notify.Closed), "he has withdrawn it himself")
		require.NotContains(t, strings.Join(messagesOf(office, notify.Opened), ""), "修屋顶", "the title of a confined case")
	})
}
