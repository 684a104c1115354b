package purchases

import (
	"encoding/json"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/sampleform"
	"gongzhi/test/sim"
)

// These stories play cases that were filed under the first version of the steps and are still running.

// announceInFirstVersion files a 磋商 of version 1 with some fields replaced, and publishes its notice.
func (s *ScriptedTender) announceInFirstVersion(fields sim.Object) {
	s.W.AllowEarlierSteps()
	form := sampleform.Override(s.talksForm(withoutDeposit(fields)), sim.Object{"version": 1})
	s.C = sim.MustFile(s.Clerk(), "purchase", form)

	survey := sim.Object{"survey": s.W.Today().String(), "asked": paperBidders, "heard": "已采纳。"}
	s.Answer(s.C, "need", "submit", survey).Must()
	s.Answer(s.C, "funding", "accept", nil).Must()
	s.Answer(s.C, "counsel", "agree", nil).Must()
	s.Answer(s.C, "intent", "publish", nil).Must()
	s.Answer(s.C, "general", "agree", nil).Must()
	s.Answer(s.C, "focused", "agree", nil).Must()
	s.publishInvitation(sim.Object{"weight": 20, "deduction": 10}).Must()
}

// signInFirstVersion signs a contract of one part, publishes it, and files it in the task that only version 1 has.
func (s *ScriptedTender) signInFirstVersion(c *sim.Case, price int64) {
	s.Answer(c, "signed", "submit", sim.Object{"parts": []sim.Object{{"day": c.Form()["until"], "price": price}}}).
		Must()
	s.Answer(c, "contract_notice", "publish", nil).Must()
	s.Answer(c, "contract_filing", "submit", nil).Must()
}

func TestFirstVersion_TheLedgerIsKeptByHand(t *testing.T) {
	PlayTender(t, func(s *ScriptedTender) {
		s.announceInFirstVersion(nil)
		s.awardTo(s.C, 900_000_00)
		s.signInFirstVersion(s.C, 900_000_00)
		require.True(t, s.Clerk().Get("/cases/"+s.C.Number+"/documents").Must().Mentions("登记合同后"))

		var announced, registered []struct{ ID string }
		require.NoError(t, json.Unmarshal(s.openData(s.C).last(s.C.Number).Contracts, &announced))
		s.RegisterContract(sim.Object{"number": "HT-1", "pay_within": 30}).Must()
		require.NoError(t, json.Unmarshal(s.openData(s.C).last(s.C.Number).Contracts, &registered))
		require.Equal(t, announced, registered, "the register continues the contract of the notice")

		until, err := calendar.ParseDate(s.C.Form()["until"].(string))
		require.NoError(t, err)
		s.W.Advance(until.End().Add(9 * time.Hour))

		s.Task(s.C, "accepted")
		s.Enter(s.Clerk(), s.C, "acceptance", AcceptanceOf(1, sim.Object{"verdict": "passed"})).Must()
		require.True(t, s.C.At("accepted"))
		s.Answer(s.C, "accepted", "submit", sim.Object{"checked": []sim.Object{{"item": "养老服务", "passed": true}}}).
			Must()

		s.Enter(s.Clerk(), s.C, "payment", sim.Object{"milestone": 1, "fen": 900_000_00, "voucher": "P-1"}).Must()
		require.True(t, s.C.At("payment"))
		s.Answer(s.C, "payment", "paid", nil).Must()
		s.Answer(s.C, "performance", "submit", nil).Must()
		s.Answer(s.C, "archive", "submit", nil).Must()
		require.Equal(t, procedure.Completed, s.C.Case.State)
	})
}

func TestFirstVersion_AChangedNeedReachesTheContractAndARenewalKeepsTheSteps(t *testing.T) {
	PlayTender(t, func(s *ScriptedTender) {
		const need, correction = "为老人送餐，每周两次。", "“每周两次”更正为“每周五次”"
		s.announceInFirstVersion(sim.Object{"need": need, "renewals": 1, "steady": true})
		s.Answer(s.C, "change", "publish", sim.Object{"change_was": "一式两份", "change": "一式三份"}).Must()
		require.Equal(t, need, s.C.Form()["need"])
		s.Answer(s.C, "change", "publish", sim.Object{"change_was": "每周两次", "change": "每周五次"}).Must()
		s.awardTo(s.C, 900_000_00)
		s.signInFirstVersion(s.C, 900_000_00)
		s.RegisterContract(sim.Object{"number": "HT-1", "pay_within": 30}).Must()
		s.paper(s.C, "contract", "", correction)
		sim.RequireWords(t, s.openData(s.C).last(s.C.Number).Tender.String(), correction)

		s.signInFirstVersion(s.renewal(s.C), 880_000_00)
	})
}

func TestFirstVersion_AChangedNeedReachesALotThatKeepsTheSteps(t *testing.T) {
	PlayTender(t, func(s *ScriptedTender) {
		s.announceInFirstVersion(sim.Object{"need": "为老人送餐，每周两次。", "lots": twoLots()})
		s.Answer(s.C, "change", "publish", sim.Object{"change_was": "每周两次", "change": "每周五次"}).Must()
		_, lots := s.lots()
		require.Contains(t, lots[0].Form()["need"], "更正为“每周五次”")
		s.Answer(s.C, "change", "publish", sim.Object{"change_was": "每日送餐", "change": "每日两餐"}).Must()
		require.Equal(t, "每日两餐", lots[0].Form()["change"])
		require.Contains(t, lots[1].Form()["change"], "本包需求不变")
		require.NotContains(t, lots[1].Form(), "change_was")

		s.awardTo(lots[0], 650_000_00)
		s.signInFirstVersion(lots[0], 650_000_00)
	})
}

func TestFirstVersion_AProjectKeepsTheStepsOfItsCall(t *testing.T) {
	PlayTender(t, func(s *ScriptedTender) {
		s.W.AllowEarlierSteps()
		s.Filing = sim.Object{"version": 1}
		call := s.DisplayGrantList()
		s.Answer(call, "objections", "agree", sim.Object{"answers": "没有异议。"}).Must()
		sim.SendAnswer(call, "result", "publish", sim.Reply{}).Must()

		project := s.W.Case(sim.EventsOf[procedure.Child](call, procedure.ChildOpened)[0].Value.Case)
		from := s.W.Today().AddDays(40)
		s.Answer(project, "agreement", "submit", sim.Object{
			"communities": []string{s.W.CommunitiesOf(s.Street)[0].Code},
			"from":        from.String(),
			"mid":         from.AddDays(50).String(),
			"until":       from.AddDays(100).String(),
			"first":       25_000_00,
			"second":      15_000_00,
			"rest":        10_000_00,
		}).Must()
		require.NotContains(t, string(s.Clerk().Get("/contracts").Must().Body), project.Number)
		s.RegisterContract(sim.Object{
			"number":     "XY-1",
			"pay_within": 30,
			"provider":   sim.Object{"name": "示例-甲", "code": ScriptedFirms[0].Code},
		}).Must()
		require.Contains(t, string(s.Clerk().Get("/contracts").Must().Body), project.Number)
	})
}
