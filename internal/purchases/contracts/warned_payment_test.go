package contracts

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// doesAs enters e in a user's name, and returns its doubts.
func (p *play) doesAs(user string, e Entry) string {
	p.t.Helper()
	e.By = procedure.Actor{User: user, Name: user}
	p.does(e)
	return record.ReasonOf(p.book.Entries[len(p.book.Entries)-1].Warnings)
}

func TestDoubtsAboutAnAccount(t *testing.T) {
	t.Parallel()
	p := started(t)
	p.does(accepted(t, 2, Judged{Item: 1, Verdict: Passed}))

	pay := func(voucher, payee, account string) string {
		e := paid(t, 2, 1, voucher)
		e.Payment.Payee = payee
		e.Payment.Account = account
		return p.doesAs("a", e)
	}
	require.Empty(t, pay("P1", p.book.Provider.Name, "0001"))

	p.does(Entry{Undo: &Undo{Seq: 3, Why: "登记有误"}})
	require.Contains(t, pay("P2", p.book.Provider.Name, "9999"), "与上一次支付的不同")
	require.Empty(t, pay("P4", p.book.Provider.Name, "9999"))
	require.Contains(t, pay("P5", p.book.Provider.Name, ""), "本次未填写")
	require.Equal(t, "9999", p.book.LastAccount())
	require.Contains(t, pay("P3", "", "9999"), "但未填写收款单位")
}

func TestAnAccountIsMissedOnlyAfterAPaymentHasNamedOne(t *testing.T) {
	t.Parallel()
	unpaid := started(t).after(passed(t, 2))
	paidTo := func(account string) *play {
		e := paid(t, 2, 1_00, "P1")
		e.Payment.Payee = unpaid.book.Provider.Name
		e.Payment.Account = account
		return unpaid.after(e)
	}

	unnamed := paid(t, 2, 1000_00, "P2")
	attempts{
		"the first payment": {unpaid, unnamed, ""},
		"never named":       {paidTo(""), unnamed, ""},
		"named by a space":  {paidTo(" "), unnamed, ""},
		"named before":      {paidTo("0001"), unnamed, doubt + "本次未填写"},
		"named and undone":  {paidTo("0001").after(undo(3)), unnamed, doubt + "本次未填写"},
	}.check(t)
}

func TestOverrulingAColleaguesAcceptanceRaisesADoubt(t *testing.T) {
	t.Parallel()
	reduced := func(fen int64) Judged {
		return Judged{Item: 1, Verdict: Reduced, Fen: new(fen), Why: "只做了一部分"}
	}
	for name, c := range map[string]struct {
		reverser string
		verdict  Judged
		want     bool
	}{
		"in full":                {"b", Judged{Item: 1, Verdict: Passed}, true},
		"higher":                 {"b", reduced(500), true},
		"the same":               {"b", reduced(400), false},
		"lower":                  {"b", reduced(300), false},
		"reversed by its author": {"a", reduced(500), false},
	} {
		p := started(t)
		p.doesAs("a", accepted(t, 2, reduced(400)))
		p.doesAs(c.reverser, Entry{Undo: &Undo{Seq: 2, Why: "登记有误"}})
		require.Equal(t, c.want, strings.Contains(p.doesAs("b", accepted(t, 2, c.verdict)), "被冲销"), name)
	}
}

func TestOtherAcceptancesOverruleNobody(t *testing.T) {
	t.Parallel()
	colleague := procedure.Actor{User: "shao"}
	reversed := func(e Entry) *play { return started(t).after(e, enteredBy(colleague, undo(2))) }
	attempts{
		"by its own author": {reversed(reducedTo(t, 2, 1)), passed(t, 2), ""},
		"another milestone": {reversed(reducedTo(t, 2, 1)), enteredBy(colleague, firstHalf(t)), ""},
		"passed both times": {reversed(passed(t, 2)), enteredBy(colleague, passed(t, 2)), ""},
	}.check(t)
}

func TestAnInvoiceMayBePaidInUnequalParts(t *testing.T) {
	t.Parallel()
	invoiced := func(fen int64, voucher string) Entry {
		e := paid(t, 2, fen, voucher)
		e.Payment.Invoice = "26512000000012345678"
		return e
	}
	p := started(t).after(passed(t, 2), invoiced(1000_00, "P1"))
	attempts{
		"the same sum": {p, invoiced(1000_00, "P2"), doubt + "已有相同金额"},
		"another sum":  {p, invoiced(1000_01, "P2"), ""},
	}.check(t)
}

func TestAReversedServiceRecordOverrulesNobody(t *testing.T) {
	t.Parallel()
	p := started(t).after(enteredBy(procedure.Actor{User: "shao"}, served(t, 2)), undo(2), passed(t, 2))
	require.Empty(t, p.last().Warnings)
}

func TestAReversalOfMoneyThatWentOutIsListed(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		in   *play
		says string
	}{
		"a payment":               {paidInFull(t).after(undo(3)), "456,000.00 元（凭证 P1）"},
		"after a rejected return": {paidInFull(t).after(bounced(t, 3), review(4, false), undo(3)), "凭证 P1"},
		"a deposit's refund":      {started(t).after(refunded(t, BidBond), undo(2)), "10,000.00 元"},
		"a confirmed correction":  {paidInFull(t).after(enteredBy(procedure.SystemEngine, undo(3))), ""},
		"an acceptance":           {started(t).after(firstHalf(t), undo(2)), ""},
	} {
		t.Run(name, func(t *testing.T) {
			listed := c.in.book.WarnedPayment("c1", c.in.last())
			require.Equal(t, c.says != "", listed != nil)
			if listed != nil {
				require.Contains(t, listed.Reason, c.says)
			}
		})
	}
}

func TestAnEntryThatLowersTheProvidersDebtIsListed(t *testing.T) {
	t.Parallel()
	debt := overpaid(t)
	termination := debt.last().Seq
	passedOn := debt.after(writtenOff(t, 100_000_00), review(termination+1, true))
	for name, c := range map[string]struct {
		in   *play
		says string
	}{
		"a repayment":            {debt.after(returned(t, 60_000_00, "T1")), "减少 60,000.00 元"},
		"after a write-off":      {passedOn.after(returned(t, 1_00, "T1")), "减少 1.00 元"},
		"a reversed termination": {debt.after(undo(termination)), "减少 100,000.00 元"},
		"a confirmed correction": {debt.after(enteredBy(procedure.SystemEngine, undo(termination))), ""},
		"a reviewed write-off":   {passedOn, ""},
	} {
		t.Run(name, func(t *testing.T) {
			listed := c.in.book.WarnedPayment("c1", c.in.last())
			require.Equal(t, c.says != "", listed != nil)
			if listed != nil {
				require.Contains(t, listed.Reason, c.says)
			}
		})
	}
}

func TestAReversedPaymentIsNotedOnTheRowThatReplacesIt(t *testing.T) {
	t.Parallel()
	reversed := paidInFull(t).after(undo(3))
	note := []string{reversed.book.Entries[2].Payment.Day.Long() + "支付的 456,000.00 元（凭证 P1）已冲销"}
	require.Equal(t, note, reversed.book.ListPayments("c1")[0].Notes, "the due row")

	rows := reversed.after(paid(t, 1, 1_00, "P2")).book.ListPayments("c1")
	require.Equal(t, note, rows[0].Notes)
	require.Empty(t, rows[1].Notes, "the rest that is due")
}
