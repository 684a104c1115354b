package definitions

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

// reliefCase is an application for 500 yuan of relief, with the street's only clerk and its head.
type reliefCase struct {
	*sim.Case
	clerk, head *sim.Actor
}

func fileSmallRelief(w *sim.World, isPressing bool) reliefCase {
	kind, community := publishBound(w, "relief"), w.Communities[0]
	r := reliefCase{
		clerk: sim.AppointOnly(w, community.Parent, procedure.StreetOffice),
		head:  sim.AppointOnly(w, community.Parent, procedure.StreetHead),
	}

	r.Case = sim.MustFile(sim.AppointOnly(w, community.Code, procedure.CommunityDirector), kind, sim.Object{
		"applicant": "示例-王五",
		"community": community.Code,
		"card":      "11010519491231002X",
		"phone":     "13800000000",
		"bank":      "示例银行",
		"account":   "62220001",
		"cause":     "重大疾病",
		"story":     "住院",
		"asked":     500_00,
		"pressing":  isPressing,
	})

	return r
}

// propose has somebody enter 2,000 yuan, and waits for the end of the display.
func (r reliefCase) propose(t *testing.T, by *sim.Actor) {
	sim.SendAnswer(r.Case, "appraise", procedure.Submit, sim.Reply{Attach: true}).Must()
	sim.SendAnswer(r.Case, "inquiry", procedure.Submit, sim.Reply{By: by, Form: sim.Object{"amount": 2000_00}}).Must()
	for range 12 {
		if !r.At("small") {
			r.W.Advance(r.W.Now().AddDate(0, 0, 1))
		}
	}
	require.NoError(t, r.W.Program.Reseat(t.Context()))
	r.W.Observe()
}

func TestTheAuthorOfAnAmountApprovesItOnNoRoute(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		r := fileSmallRelief(w, false)
		r.propose(t, r.clerk)
		task, today := sim.OpenTask(r.Case, "small").ID, w.Today().String()
		for _, how := range []procedure.Action{procedure.ActTransfer, procedure.ActDelegate, procedure.ActAddBefore} {
			require.True(t, sim.Hand(r.head, task, how, r.clerk).Says("target.recused"), how)
		}
		r.head.Post("/delegations", sim.Object{"to": r.clerk.User, "begin": today, "end": today}).Must()
		sim.RequireWords(t, sim.Say(r.clerk, task, procedure.Agree).Problem.Detail, "填写了本环节需审批的「核定金额」")
		second := sim.SecondPost(w, r.clerk, r.head.Unit, procedure.StreetHead, today)
		require.True(t, sim.Say(second, task, procedure.Agree).Says("task.recused"))

		sim.Say(r.head, task, procedure.Agree).Must()
		sim.SendAnswer(r.Case, "pay", procedure.Paid, sim.Reply{Attach: true}).Must()
		require.Empty(t, sim.PaymentWarnings(r.Case))
	})
}

func TestTheOtherLeaderApprovesWhatTheHeadHasWritten(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		r := fileSmallRelief(w, false)
		w.Admin.Post("/post-types", sim.Object{"title": "党工委书记", "level": "street"}).Must()
		secretary := w.Appoint(r.head.Unit, procedure.OwnRole(procedure.Street, "党工委书记", nil))
		r.propose(t, sim.SecondPost(w, r.head, r.head.Unit, procedure.StreetOffice, w.Today().String()))
		sim.SendAnswer(r.Case, "small", procedure.Agree, sim.Reply{By: secretary}).Must()
	})
}

func TestAnAdvanceThatEndsWithoutApprovalIsListed(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		r := fileSmallRelief(w, true)
		sim.SendAnswer(r.Case, "advance", procedure.Paid, sim.Reply{
			Attach: true,
			Form:   sim.Object{"advanced": 2000_00},
		}).Must()
		r.Act(r.clerk, sim.Object{"action": procedure.ActAmend, "stage": "died"}).Must()
		w.Observe()
		sim.SendAnswer(r.Case, "died", "lapsed", sim.Reply{Opinion: "家属来电告知。"}).Must()
		sim.RequireWords(t, sim.PaymentWarnings(r.Case), "2,000.00 元，未经他人批准", "未获批准即已结束")
		told := strings.Join(sim.MessagesOf(r.head, "payment"), "")
		sim.RequireWords(t, told, "疑点见办理记录", "未获批准即已结束")
		require.NotContains(t, told, "2,000")
	})
}

func TestTheRestOfAnApprovedReliefIsPaidWithoutAWarning(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		r := fileSmallRelief(w, true)
		sim.SendAnswer(r.Case, "advance", procedure.Paid, sim.Reply{
			Attach: true,
			Form:   sim.Object{"advanced": 300_00},
		}).Must()
		ofAdvance := sim.PaymentWarnings(r.Case)
		r.propose(t, r.clerk)
		sim.AgreeAt(r.Case, "small")
		sim.SendAnswer(r.Case, "pay", procedure.Paid, sim.Reply{Attach: true}).Must()
		require.Equal(t, ofAdvance, sim.PaymentWarnings(r.Case))
	})
}

func TestAnInvoiceOfAHigherTierIsListed(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		check := sim.ExpandStages(
			"  - {name: check, ask: {title: 财务审核, who: {role: street.office, at: streets}, USUAL]}}\n",
		)
		file := strings.NewReplacer("{name: approve,", "{name: approve, when: [{of: estimate, more_than: 30000}],",
			"  - {name: pay,", check+"  - {name: pay,").Replace(claimFile)
		kind, community := sim.PublishFile(t, w, file).Kind, w.Communities[0]
		head := sim.AppointOnly(w, community.Parent, procedure.StreetHead)

		pay := func(fen int) string {
			c := sim.MustFile(w.Actor(community.Code, procedure.CommunityDirector), kind,
				sim.Object{"matter": "接待", "estimate": 280_00})
			sim.SendAnswer(c, "claim", procedure.Submit, sim.Reply{
				Form: sim.Object{"spent": fen, "account": "示例银行 1"},
			}).Must()
			sim.AgreeAt(c, "check")
			require.Equal(t, fen > 300_00, strings.Contains(sim.PayersFindings(c, "pay"), "payment.higher_tier"))
			sim.SendAnswer(c, "pay", procedure.Paid, sim.Reply{}).Must()
			return sim.PaymentWarnings(c)
		}
		require.Empty(t, pay(300_00))

		sim.RequireWords(t, pay(2800_00), "2,800.00 元", "应当经过「审批」")
		require.Len(t, sim.MessagesOf(head, "payment"), 1)
	})
}

func TestAPaidAdvanceIsNotCorrectedAlone(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		r := fileSmallRelief(w, true)
		sim.SendAnswer(r.Case, "advance", procedure.Paid, sim.Reply{
			Attach: true,
			Form:   sim.Object{"advanced": 100_00},
		}).Must()
		preview := sim.PreviewCorrection(r.Case, r.clerk, sim.Object{"advanced": 2000_00})
		require.Equal(t, []procedure.Role{procedure.StreetHead}, sim.ConfirmingRoles(preview))
	})
}
