package definitions

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases/corrections"
	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

var grantWithPrivateAccount = sim.ExpandStages(`format: 2
name: 助学补助
summary: 示例事项
prefix: ZX
public: true
starts: [community.director]
title: "{matter}"
concerned: community
above: {role: street.head, at: streets}
form:
  - {name: matter, title: 事项, type: text}
  - {name: community, title: 所在社区, type: unit, level: community}
  - {name: account, title: 收款账号, type: text, only: [pay]}
order:
  - {name: verify, ask: {title: 核实, who: {role: community.director, at: communities}, USUAL]}}
  - {name: review, ask: {title: 审核, who: {role: street.office, at: streets}, USUAL]}}
  - {name: pay, ask: {title: 付款, who: {role: street.party, at: streets}, does: 付款, undated: 随时,
      basis: {text: 本区设定, tag: D}, answers: [{answer: paid, label: 已付款}]}}
  - end: {state: completed, text: 已付款}
`)

func TestThePostThatCorrectsForAResidentReadsThePrivateFieldThere(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		community := w.Communities[0].Code
		director := sim.AppointOnly(w, community, procedure.CommunityDirector)
		office := sim.AppointOnly(w, w.StreetOf(community), procedure.StreetOffice)
		payer := sim.AppointOnly(w, w.StreetOf(community), procedure.StreetParty)
		form := sim.Object{"matter": "学费", "community": community, "account": "示例银行甲"}
		c := FileOnline(w, sim.PublishFile(t, w, grantWithPrivateAccount).Kind, form)
		sim.AgreeAt(c, "verify", "review")
		page, right := "/cases/"+c.Number, sim.Object{"account": "示例银行乙"}

		var view corrections.CorrectionsView
		director.Get(page + "/corrections").Into(&view)
		require.NotNil(t, view.Filing)
		require.Contains(t, string(view.Filing.Form), "示例银行甲")
		require.Contains(t, view.Fields,
			corrections.CorrectableField{Field: "account", Title: "收款账号", Step: "发起", Allowed: true})
		require.NotContains(t, string(director.Get(page).Must().Body), "示例银行甲")
		require.NotContains(t, string(office.Get(page+"/corrections").Must().Body), "示例银行甲")
		require.True(t, sim.Correct(c, office, right).Says("correction.not_yours"))

		require.Len(t, sim.PreviewCorrection(c, director, right).Changes, 1)
		sim.Correct(c, director, right).Must()
		sim.ConfirmCorrection(c)
		require.Contains(t, string(payer.Get(page).Must().Body), "示例银行乙")
		require.NotContains(t, string(director.Get(page).Must().Body), "示例银行乙")
	})
}

func TestAFieldThatTheResidentHasNotSharedIsNotReadToCorrectIt(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		community := w.Communities[0].Code
		director := sim.AppointOnly(w, community, procedure.CommunityDirector)
		file := strings.Replace(grantWithPrivateAccount, "  - {name: account, title: 收款账号, type: text, only: [pay]}",
			"  - {name: phone, title: 电话, type: phone, only: [pay], shared: share}\n"+
				"  - {name: share, title: 同意告知办理人员, type: \"yes\", optional: true}", 1)
		form := sim.Object{"matter": "学费", "community": community, "phone": "13900000731"}
		c := FileOnline(w, sim.PublishFile(t, w, file).Kind, form)

		require.NotContains(t, string(director.Get("/cases/"+c.Number+"/corrections").Must().Body), "13900000731")
	})
}
