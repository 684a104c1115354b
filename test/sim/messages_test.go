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
		confined := strings.NewReplacer("format: 2", "format: 6\nconfined: true", "label: 同意}", "label: 同意, means: consent}",
			"label: 已发放", "label: 已发放, means: done").Replace(grantFile)
		kind := publishFile(t, w, confined).Kind
		c := mustFile(director, kind, Object{"matter": "修屋顶", "phone": "13900000001", "name": "丁一", "amount": 700_00})
		agreeAt(c, "check")
		c.Act(director, Object{"action": procedure.ActWithdraw, "opinion": "不修了。"}).Must()
		w.Observe()

		require.Equal(t, "申请单位在「初审」同意以后撤销申请", c.Case.Result)
		requireWords(t, strings.Join(messagesOf(office, notify.Ended), ""), "「补助」已结束", c.Case.Result)
		requireWords(t, strings.Join(messagesOf(counsel, notify.Ended), ""), "待办不用再办")
		require.Empty(t, messagesOf(director, notify.Closed), "he has withdrawn it himself")
		require.NotContains(t, strings.Join(messagesOf(office, notify.Opened), ""), "修屋顶", "the title of a confined case")
	})
}

func TestCommunitiesThatHaveBegunEarlyHearOfACorrection(t *testing.T) {
	inCalmDistrict(t, func(w *World) {
		c := fileSampleAdmission(w, true)
		correctAndConfirm(c, Object{"end": admissionFormOf(c).End.AddDays(-1)})
		require.Len(t, messagesOf(w.Actor("0101", procedure.CommunityDirector), notify.Corrected), 1)
	})
}
