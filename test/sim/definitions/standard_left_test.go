package definitions

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/record"
	"gongzhi/test/sim"
)

const applyDuty = "在办件按新标准执行"

func TestStandard_ABusyCaseFollowsByItself(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		a := newAllowances(t, w)
		c, director := a.grant()
		sim.SendAnswer(c, "first_pay", "paid", sim.Reply{}).Must()
		beginChange(c, director, "moved").Must()
		reportAccount(c, nil, "62220002").Must()
		require.False(t, hasDuty(w.Admin, applyDuty))

		a.publish(150_00)
		require.True(t, hasDuty(w.Admin, applyDuty))
		sim.RequireWords(t, string(w.Admin.Get("/definitions/"+string(a.kind)+"/migration/preview").Must().Body),
			`"later":true`)
		order := orderStandard(w, a.kind, w.Today())
		require.EqualValues(t, 50_00, readStandard(a.bureau, a.kind).Order.Arrears[0].Fen)

		answerStandard(a.bureau, a.kind, order.ID, true).Must()
		applyStandards(w)
		require.Len(t, readStandard(a.bureau, a.kind).Waiting, 1)
		require.EqualValues(t, 100_00, c.Form()["amount"])
		require.False(t, hasDuty(w.Admin, applyDuty))

		sim.SendAnswer(c, "rebank", "keep", sim.Reply{Opinion: "不是本人的"}).Must()
		applyStandards(w)
		require.EqualValues(t, 150_00, c.Form()["amount"])
		require.Equal(t, []int64{50_00}, a.arrears())
	})
}

func TestStandard_AnEndedCaseHasItsArrearsOnce(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		a := newAllowances(t, w)
		c, director := a.grant()
		a.file(director)
		sim.SendAnswer(c, "first_pay", "paid", sim.Reply{}).Must()
		beginChange(c, director, "gone").Must()
		sim.SendAnswer(c, "gone", "gone", sim.Reply{Opinion: "去世", Form: sim.Object{"gone_on": w.Today()}}).Must()
		from := w.Today().AddDays(-3)
		a.apply(150_00, from)
		require.Equal(t, []int64{50_00}, a.arrears())
		rows := readStandard(a.bureau, a.kind).Arrears
		sim.RequireWords(t, rows[0].Text, "结束，请核实领取人")
		settleArrears(a.bureau, a.kind, rows).Must()
		a.apply(160_00, from)
		require.Equal(t, []int64{10_00}, a.arrears())
		a.apply(100_00, from)
		require.Equal(t, []int64{-50_00}, a.arrears())
	})
}

func TestStandard_AFamilyThatNowQualifiesIsNotRejectedUnnoticed(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		kind := publishBound(w, "subsistence")
		c, director := displaySubsistence(w, kind, 5)
		grantSubsistence(w, kind)
		sim.SendAnswer(c, "confirm", "again", sim.Reply{Opinion: "收入有出入"}).Must()
		sim.SendAnswer(c, "means", procedure.Submit, sim.Reply{
			Form:   sim.Object{"standard": 700_00, "verified": 1500_00},
			Attach: true,
		}).Must()
		publishChange(t, w, kind, func(d *flow.Definition) {
			d.Field("standard").Computed = &flow.Computed{Op: flow.OpBands, Bands: []flow.Band{{Value: 850_00}}}
		})
		street := w.StreetOf(director.Unit)
		head := sim.AppointOnly(w, street, procedure.StreetHead)
		clerk := sim.AppointOnly(w, street, procedure.StreetOffice)
		answerStandard(head, kind, orderStandard(w, kind, w.Today().AddMonths(-2)).ID, true).Must()
		applyStandards(w)
		require.Empty(t, readStandard(head, kind).Arrears, "the other family has not been paid yet")
		require.True(t, hasDuty(w.Admin, applyDuty))

		sim.RequireWords(t, string(clerk.Get("/cases/"+c.Number).Must().Body), "统一为 850.00 元", "请选择「核定有误，重新登记」")
		refusal := sim.Object{"action": "answer", "answer": "object", "opinion": "收入超过标准"}
		require.True(t,
			clerk.Post("/tasks/"+sim.OpenTask(c, "excess").ID+"/actions", refusal).Says("standard.replaced"))
		sim.SendAnswer(c, "excess", "again", sim.Reply{Opinion: "标准调整了"}).Must()
		applyStandards(w)
		require.EqualValues(t, 200_00, c.Form()["grant"])
		require.False(t, hasDuty(w.Admin, applyDuty))
	})
}

func TestStandard_EachStreetsOfficeConfirmsAndPays(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		a := newAllowances(t, w)
		street, distant := w.StreetOf(w.Communities[0].Code), w.Communities[len(w.Communities)-1].Code
		require.NotEqual(t, street, w.StreetOf(distant))
		head := sim.AppointOnly(w, street, procedure.StreetHead)
		otherHead := sim.AppointOnly(w, w.StreetOf(distant), procedure.StreetHead)
		clerk := appointMember(w, street)
		w.Place(clerk, record.Placement{Office: "民政科"}).Must()
		publishChange(t, w, a.kind, func(d *flow.Definition) {
			office := d.Stage("examine").Who
			office.Role = civilOffice
			d.Format = flow.Format
			d.Stage("grant").Who, d.Stage("first_pay").Who = office, office
		})
		c, _ := a.grant()
		sim.SendAnswer(c, "first_pay", "paid", sim.Reply{By: clerk}).Must()
		other := a.file(sim.AppointOnly(w, distant, procedure.CommunityDirector))
		a.publish(150_00)
		order := orderStandard(w, a.kind, w.Today())
		require.False(t, hasDuty(head, "确认新标准"))
		deputy := w.Appoint(sim.StatisticsBureau, procedure.DepartmentClerk)
		clerk.Post("/delegations", sim.Object{
			"to":    deputy.User,
			"begin": w.Today(),
			"end":   w.Today(),
			"kinds": []procedure.Kind{a.kind},
		}).Must()
		require.True(t, hasDuty(deputy, "确认新标准"))
		require.NotEmpty(t, readStandard(deputy, a.kind).Order.Cases[0].Text, "he reads what he confirms")
		require.False(t, deputy.Get("/cases/"+c.Number).OK(), "but does not open the case")
		answerStandard(deputy, a.kind, order.ID, true).Must()
		applyStandards(w)
		require.Equal(t, 150_00.0, c.Form()["amount"])
		require.Equal(t, 100_00.0, other.Form()["amount"])
		answerStandard(otherHead, a.kind, order.ID, true).Must()
		applyStandards(w)
		require.EqualValues(t, 150_00, other.Form()["amount"])

		require.True(t, hasDuty(clerk, "结清新标准的差额"))
		w.Place(clerk, record.Placement{}).Must()
		require.True(t, hasDuty(head, "结清新标准的差额"))
		settleArrears(head, a.kind, readStandard(head, a.kind).Arrears).Must()
	})
}
