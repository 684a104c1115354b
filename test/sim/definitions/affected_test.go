package definitions

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/notify"
	"gongzhi/internal/procedure"
	"gongzhi/rules/identity"
	"gongzhi/test/sim"
)

func TestThoseWhoGrantedAnAllowanceHearThatItHasStopped(t *testing.T) {
	for _, stage := range []string{"gone", "alive"} {
		t.Run(stage, func(t *testing.T) {
			sim.Story(t, func(w *sim.World) {
				kind, community := publishBound(w, "allowance"), w.Communities[0].Code
				director := sim.AppointOnly(w, community, procedure.CommunityDirector)
				office := sim.AppointOnly(w, w.StreetOf(community), procedure.StreetOffice)
				card := identity.NewCard("990101", w.Today().AddMonths(-82*12), 1)
				c := sim.MustFile(director, kind, sim.Object{
					"elder":     "丁一",
					"community": community,
					"card":      card,
					"phone":     "13900000000",
					"bank":      "示例银行",
					"account":   "62220001",
					"papers":    []string{director.Attach()},
				})
				sim.SendAnswer(c, "verify", procedure.Submit, sim.Reply{}).Must()
				passDisplay(w)
				sim.AgreeAt(c, "examine", "grant")
				bureau := w.Actor(sim.OpenTask(c, "first_pay").Holder.Unit, procedure.DepartmentClerk)
				sim.SendAnswer(c, "first_pay", "paid", sim.Reply{}).Must()
				w.Advance(w.Now().AddDate(1, 0, 2))

				reply := sim.Reply{By: director, Opinion: "已去世"}
				if stage == "gone" {
					beginChange(c, director, stage).Must()
					reply.Form = sim.Object{"gone_on": w.Today().String()}
				}
				sim.SendAnswer(c, stage, "gone", reply).Must()
				if stage == "alive" {
					dated := sim.Reply{By: director, Form: sim.Object{"found_dead_on": w.Today().AddMonths(-13)}}
					sim.SendAnswer(c, "death_day", procedure.Submit, dated).Must()
					sim.RequireWords(t, sim.PaymentWarnings(c), "「首次发放」的付款日期晚于")
				}
				for _, approver := range []*sim.Actor{office, bureau} {
					told := sim.MessagesOf(approver, notify.Ended)
					require.Len(t, told, 1)
					require.Contains(t, told[0], "津贴已停发")
				}
				require.Empty(t, sim.MessagesOf(director, notify.Ended))
			})
		})
	}
}

func TestTheHolderHearsThatAMigrationHasTakenHisTask(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		kind, community := publishBound(w, "simple"), w.Communities[0].Code
		office := sim.AppointOnly(w, w.StreetOf(community), procedure.StreetOffice)
		sim.MustFile(sim.AppointOnly(w, community, procedure.CommunityDirector), kind, sim.Object{"matter": "修路"})
		w.Advance(w.Now().Add(time.Hour))
		d := *w.Library().Newest(kind)
		d.Stage("review").Who.Role = procedure.StreetHead
		require.True(t, w.Publish(DraftDefinition(w, kind, &d)))
		require.Empty(t, Migrate(w, kind)[0].Refusal)
		sim.RequireWords(t, strings.Join(sim.MessagesOf(office, notify.Update), ""), "改按新版办理", "「街道审核」无需继续办理")
	})
}

func TestADeathIsRecordedWhileAnObjectionIsOpen(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		c, director := displaySubsistence(w, publishBound(w, "subsistence"), 1)
		w.Stranger("neighbour").Post("/public/notices/"+c.Notices[0].ID+"/objections", sim.Object{"text": "他家有车"}).
			Must()
		beginChange(c, director, "died").Must()
		sim.SendAnswer(c, "died", procedure.Abandon, sim.Reply{By: director}).Must()
		passDisplay(w)
		require.True(t, c.At("recheck"))
		beginChange(c, director, "died").Must()
		sim.SendAnswer(c, "died", "lapsed", sim.Reply{By: director, Opinion: "已去世"}).Must()
		require.Equal(t, procedure.Withdrawn, c.Case.State)
	})
}

const returnedByCashier = `format: 6
name: 活动经费
summary: 申请活动经费。
prefix: HD
starts: [community.director]
title: "{matter}"
above: {role: street.head, at: streets}
form:
  - {name: matter, title: 申请事项, type: text}
  - {name: amount, title: 金额, type: money}
order:
  - name: review
    ask:
      title: 审批
      does: 审批
      who: {role: street.head, at: streets}
      within: &days [{n: 3, unit: workday}]
      basis: &own {text: 本区设定, tag: D}
      answers: [{answer: agree, label: 同意, means: consent}]
      supplement: {}
  - name: pay
    ask:
      title: 付款
      does: 付款
      who: {role: street.office, at: streets}
      within: *days
      basis: *own
      answers: [{answer: done, label: 已付款, means: done, pays: true}]
      supplement: {then: pay}
  - {name: done, end: {state: completed, text: 已同意}}
`

// Before format 9, any text of the application may be the payee.
func TestAReturnToTheCashierHidesNoChange(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		kind := sim.PublishFile(t, w, returnedByCashier).Kind
		form := sim.Object{"matter": "付给甲", "amount": 100_00}
		c := sim.MustFile(sim.AppointOnly(w, w.Communities[0].Code, procedure.CommunityDirector), kind, form)
		supply := func(field string, value any) []string {
			form[field] = value
			sim.SendAnswer(c, "pay", "more", sim.Reply{Opinion: "请补发票"}).Must()
			sim.SendAnswer(c, "pay_supply", procedure.Submit, sim.Reply{Form: form}).Must()
			return sim.OpenStageNames(c)
		}
		sim.AgreeAt(c, "review")
		require.Equal(t, []string{"pay"}, supply("amount", 100_00))
		require.Equal(t, []string{"review"}, supply("amount", 200_00))
		sim.AgreeAt(c, "review")
		require.Equal(t, []string{"pay"}, supply("matter", "付给乙"))
		sim.SendAnswer(c, "pay", "done", sim.Reply{}).Must()
		require.Contains(t, sim.PaymentWarnings(c), "申请事项")
	})
}
