package payments

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/test/filetest"
	"gongzhi/test/sim"
	"gongzhi/test/sim/purchases"
)

func TestAnAmountKeepsItsAuthorThroughALaterRevision(t *testing.T) {
	purchases.PlaySmall(t, func(s purchases.ScriptedSmall) {
		head, clerk := sim.AppointOnly(s.W, s.Street, procedure.StreetHead), s.Clerk()
		c := s.File(600, nil)
		both := sim.SecondPost(s.W, head, s.Street, procedure.StreetOffice, s.W.Today().String())
		revise := func(by *sim.Actor, fields sim.Object) {
			sim.SendAnswer(c, "approval", procedure.Supplement, sim.Reply{Opinion: "请修改。"}).Must()
			sim.SendAnswer(c, "revision", procedure.Submit, sim.Reply{By: by, Form: sim.WholeForm(c, fields)}).Must()
		}
		revise(both, sim.Object{"amount": 4900_00})
		revise(clerk, sim.Object{"budget_line": "党建经费"})
		require.NotEqual(t, procedure.StreetHead, sim.OpenTask(c, "approval").Holder.Role)
		revise(clerk, sim.Object{"amount": 700_00})
		sim.SendAnswer(c, "approval", procedure.Agree, sim.Reply{By: head}).Must()
	})
}

// requireListed requires that the head is told of a payment, and that only the auditor's list and both
// exports have its reason.
func requireListed(s purchases.ScriptedSmall, t *testing.T, c *sim.Case, head *sim.Actor, reason string) {
	t.Helper()
	told := strings.Join(sim.MessagesOf(head, "payment"), "")
	require.Contains(t, told, "疑点见")
	require.NotContains(t, told, reason)
	require.Contains(t, sim.PaymentWarnings(c), reason)
	for path, sheet := range map[string]string{"/cases.xlsx": "办件", "/reports/performance.xlsx": "有疑点的付款"} {
		book := filetest.OpenWorkbook(t, head.Get(path).Must().Body)
		require.Contains(t, fmt.Sprint(filetest.Rows(t, book, sheet)), reason)
	}
}

func TestAPaymentToAnotherPayeeIsListed(t *testing.T) {
	purchases.PlaySmall(t, func(s purchases.ScriptedSmall) {
		head := sim.AppointOnly(s.W, s.Street, procedure.StreetHead)
		c := s.File(4000, nil)
		s.Answer(c, "approval", "agree", nil).Must()
		s.Accept(c, 4000).Must()
		s.Answer(c, "payment", "paid", sim.Object{
			"paid_on": s.W.Today().String(),
			"voucher": "0012",
			"payee":   "示例-周六",
		}).Must()
		requireListed(s, t, c, head, "收款单位为示例-周六")
		require.Contains(t, sim.PaymentWarnings(c), "付款人同时是申请人或验收人，且未填写发票号码")
	})
}

func TestAWarnedPaymentInTheContractBookIsListed(t *testing.T) {
	purchases.PlaySmall(t, func(s purchases.ScriptedSmall) {
		head := sim.AppointOnly(s.W, s.Street, procedure.StreetHead)
		c := signWithAdvance(s)
		s.Enter(head, c, "review", sim.Object{"seq": 1, "approved": true}).Must()
		s.Enter(s.Clerk(), c, "payment", sim.Object{
			"milestone": 1,
			"fen":       100_00,
			"voucher":   "0012",
			"payee":     "示例-别家",
		}).Must()
		requireListed(s, t, c, head, "支付 100.00 元，收款单位为示例-别家")
	})
}

func TestAnApproverWhoPaysInTheContractBookIsListed(t *testing.T) {
	purchases.PlaySmall(t, func(s purchases.ScriptedSmall) {
		head := sim.AppointOnly(s.W, s.Street, procedure.StreetHead)
		c := signWithAdvance(s)
		s.Enter(head, c, "review", sim.Object{"seq": 1, "approved": true}).Must()
		s.Enter(s.Clerk(), c, "payment", sim.Object{"milestone": 1, "fen": 100_00, "voucher": "0012"}).Must()
		require.Empty(t, sim.PaymentWarnings(c))
		payer := sim.SecondPost(s.W, head, s.Street, procedure.StreetOffice, s.W.Today().String())
		s.Enter(payer, c, "payment", sim.Object{"milestone": 1, "fen": 200_00, "voucher": "0013"}).Must()
		require.Contains(t, sim.PaymentWarnings(c), "支付 200.00 元，批准人与付款人为同一人")
	})
}
