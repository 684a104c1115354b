package definitions

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

// claimFile approves an estimate, and pays what the filer claims afterwards. Like many before format 6, it does not
// declare its payment.
var claimFile = sim.ExpandStages(`format: 2
name: 先批后报
summary: 示例事项
prefix: XP
starts: [community.director]
title: "{matter}"
above: {role: street.head, at: streets}
form:
  - {name: matter, title: 事项, type: text}
  - {name: estimate, title: 预计金额, type: money}
  - {name: spent, title: 实际金额, type: money, at: claim}
  - {name: account, title: 收款账号, type: text, at: claim}
order:
  - {name: approve, ask: {title: 审批, who: {role: street.head, at: streets}, USUAL]}}
  - {name: claim, ask: {title: 报账, who: {role: community.director, at: initiator}, does: 报账, undated: 随时,
      basis: {text: 本区设定, tag: D}, answers: [{answer: submit, label: 已报账}]}}
  - {name: pay, ask: {title: 付款, who: {role: street.party, at: streets}, does: 付款, undated: 随时, basis: {text: 本区设定, tag: D},
      answers: [{answer: paid, label: 已付款}]}}
  - end: {state: completed, text: 已付款}
`)

func fileClaim(t *testing.T, w *sim.World, yuan int) (*sim.Case, *sim.Actor) {
	director := sim.AppointOnly(w, w.Communities[0].Code, procedure.CommunityDirector)
	c := sim.MustFile(director, sim.PublishFile(t, w, claimFile).Kind, sim.Object{"matter": "修屋顶", "estimate": 500_00})
	sim.AgreeAt(c, "approve")
	sim.SendAnswer(c, "claim", procedure.Submit, sim.Reply{Form: sim.Object{"spent": yuan * 100, "account": "示例银行 1"}}).
		Must()
	return c, director
}

func TestThePayerIsWarnedOfAnAmountThatNobodyHasApproved(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		c, _ := fileClaim(t, w, 50_000)
		sim.RequireWords(t, sim.PayersFindings(c, "pay"), "payment.approved",
			"payment.above_approval 实际金额 50,000.00 元，高于批准的预计金额 500.00 元")
	})
}

func TestAnAccountThatWasEnteredAfterTheApprovalIsCorrectedWithASecondPerson(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		c, director := fileClaim(t, w, 400)
		require.NotContains(t, sim.PayersFindings(c, "pay"), "payment.above_approval")
		require.Empty(t, sim.PreviewCorrection(c, director, sim.Object{"spent": 300_00}).Confirmers,
			"paying less needs nobody")
		sim.Correct(c, director, sim.Object{"account": "示例银行 2"}).Must()
		require.True(t, c.At(procedure.ConfirmationStage))
		require.True(t, sim.SendAnswer(c, "pay", procedure.Paid, sim.Reply{}).Says("correction.holds"))
	})
}

func TestThePayerIsWarnedOfAnAccountThatOnePersonHasReplaced(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		file := strings.NewReplacer(
			"type: text, at: claim}",
			"type: text}",
			"format: 2",
			"format: 6",
			"label: 同意",
			"label: 同意, means: consent",
			"label: 已报账",
			"label: 已报账, means: done",
			"label: 已付款",
			"label: 已付款, means: done",
			"does: 报账,",
			"does: 报账, updates: [account],",
			"  - {name: claim,",
			"  - {name: begun, phase: 已批准}\n  - {name: claim,",
		).Replace(claimFile)

		director := sim.AppointOnly(w, w.Communities[0].Code, procedure.CommunityDirector)
		c := sim.MustFile(director, sim.PublishFile(t, w, file).Kind, sim.Object{
			"matter":   "修屋顶",
			"estimate": 500_00,
			"account":  "示例银行 1",
		})

		sim.AgreeAt(c, "approve")
		sim.SendAnswer(c, "claim", procedure.Submit, sim.Reply{Form: sim.Object{"spent": 400_00, "account": "示例银行 2"}}).
			Must()
		sim.RequireWords(t, sim.PayersFindings(c, "pay"), "payment.new_payee 「收款账号」", director.Name)
	})
}

func TestTheLastApproverAndTheCheckerConfirmAPayeeAndTheOthersGetACopy(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		kind, community := publishBound(w, "expenses"), w.Communities[0].Code
		filer := w.Appoint(community, procedure.GridWorker)
		c := sim.MustFile(filer, kind, sim.Object{
			"purpose":  "办公用品",
			"heading":  "办公经费",
			"payee":    "丁一",
			"bank":     "示例银行",
			"account":  "62220001",
			"vouchers": []string{filer.Attach()},
			"receipts": []sim.Object{{"day": w.Today().String(), "item": "纸", "amount": 300_00}},
		})

		for !c.At("pay") {
			sim.AgreeAt(c, c.OpenTasks()[0].Stage)
		}
		right := sim.Object{"account": "62220002"}
		require.Equal(t, "[street.head own.street.财务]",
			fmt.Sprint(sim.ConfirmingRoles(sim.PreviewCorrection(c, filer, right))))

		sim.Correct(c, filer, right).Must()
		sim.ConfirmCorrection(c)
		require.Len(t, sim.CopyReasons(c), 3, "secretary, director and office")
	})
}
