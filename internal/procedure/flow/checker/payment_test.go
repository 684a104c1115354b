package checker

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/flowtest"
	"gongzhi/internal/procedure/flow/library"
	"gongzhi/internal/procedure/plaintext"
)

// findingsOf returns the codes of all flaws and warnings, each with its line. It leaves out the warning of personal
// data, which reads titles in every format.
func findingsOf(d *flow.Definition) (found []string) {
	proof := CheckWithDoubts(d)
	all := proof.Flaws
	if len(all) == 0 {
		all = slices.Concat(proof.Doubts, Warnings(d.Expand(), func(procedure.Seat) (int, int) { return 0, 0 }))
	}
	for _, f := range all {
		if f.Code != "private.open" {
			found = append(found, f.Code+" "+f.Line)
		}
	}
	return found
}

func TestTheDeclarationOfAPaymentIsChecked(t *testing.T) {
	t.Parallel()
	payAgain := func(amount string) func(*flow.Definition, *flow.Stage) {
		return func(d *flow.Definition, _ *flow.Stage) {
			rest := flowtest.HeldBy(procedure.StreetCashier, flowtest.NewPayment("rest"))
			rest.Ask.Payment = &flow.Payment{Amount: amount}
			d.Line("head").When = nil
			flowtest.Insert(d, "done", rest)
		}
	}

	for name, c := range map[string]struct {
		change func(d *flow.Definition, pay *flow.Stage)
		want   string
	}{
		"as it is": {func(*flow.Definition, *flow.Stage) {}, ""},
		"no bank":  {func(_ *flow.Definition, s *flow.Stage) { s.Payment.Bank = "" }, "pays.bank pay"},
		"an unknown end": {
			func(_ *flow.Definition, s *flow.Stage) { s.Payment.Until = []string{"x"} },
			"payment.field pay",
		},
		"a sum as the bank": {
			func(_ *flow.Definition, s *flow.Stage) { s.Payment.Bank = "cost" },
			"payment.field pay",
		},
		"no paying answer": {
			func(_ *flow.Definition, s *flow.Stage) { s.Answers[0].Pays = false },
			"payment.answer pay",
		},
		"it also advises": {func(_ *flow.Definition, s *flow.Stage) { s.Advises = true }, "payment.advises pay"},
		"a text as amount": {
			func(_ *flow.Definition, s *flow.Stage) { s.Payment.Amount = "firm" },
			"payment.field pay",
		},
		"an unknown limit": {
			func(_ *flow.Definition, s *flow.Stage) { s.Payment.Limit = "gone" },
			"payment.field pay",
		},
		"an amount as payee": {
			func(_ *flow.Definition, s *flow.Stage) { s.Payment.Payees[0] = "cost" },
			"payment.field pay",
		},
		"no amount": {func(_ *flow.Definition, s *flow.Stage) { s.Payment.Amount = "" }, "pays.unnamed pay"},
		"not the tier's sum": {
			func(_ *flow.Definition, s *flow.Stage) { s.Payment.Amount = "other" },
			"tier.amount pay",
		},
		"one amount, twice":   {payAgain("cost"), "pays.again rest"},
		"two amounts in turn": {payAgain("other"), ""},
		"a hidden amount": {func(d *flow.Definition, s *flow.Stage) {
			d.Field("actual").At = ""
			d.Field("other").Only = []string{"first"}
			s.Payment.Amount = "other"
		}, "payment.field pay"},
		"a later payee": {func(d *flow.Definition, _ *flow.Stage) {
			flowtest.Insert(d, "done", flowtest.NewWork("report"))
			d.Field("actual").At = "report"
		}, "payment.field pay"},
		"the payer enters what he pays": {func(d *flow.Definition, s *flow.Stage) {
			d.Line("head").When = nil
			d.Field("other").At = "pay"
			s.Payment.Amount = "other"
		}, "pays.amount pay"},
		"the payer enters another amount": {
			func(d *flow.Definition, _ *flow.Stage) { d.Field("other").At = "pay" },
			"",
		},
		"a cashier who does not pay": {func(_ *flow.Definition, s *flow.Stage) {
			s.Payment, s.Answers[0].Pays = nil, false
		}, "pays.undeclared pay"},
		"a cashier with a longer title": {func(_ *flow.Definition, s *flow.Stage) {
			s.Who.Role += "员"
			s.Payment, s.Answers[0].Pays = nil, false
		}, "pays.undeclared pay"},
		"a cashier who checks before he pays": {func(d *flow.Definition, _ *flow.Stage) {
			flowtest.Insert(d, "pay", flowtest.HeldBy(procedure.StreetCashier, flowtest.NewWork("look")))
		}, ""},
		"an adviser beside a guessed payment": {func(d *flow.Definition, s *flow.Stage) {
			d.Stage("head").Advises, s.Payment = true, nil
		}, "payment.missing pay"},
	} {
		t.Run(name, func(t *testing.T) {
			d := flowtest.NewRepair()
			c.change(d, d.Stage("pay"))
			require.ElementsMatch(t, slices.DeleteFunc([]string{c.want}, plaintext.IsBlank), findingsOf(d))
		})
	}
}

func TestAdviceApprovesNoCase(t *testing.T) {
	t.Parallel()
	d := flowtest.NewRepair()
	d.Stage("first").Advises = true
	require.Contains(t, flowtest.Codes(Check(d).Flaws), "consent.missing done")

	d.Line("head").When = nil
	require.Empty(t, findingsOf(d))
	first, _ := d.Procedure().Stage("first")
	require.True(t, first.IsAdvisory())
}

// The server's checks of a payment read only the compiled procedure and the tiers. Package money has the same test for
// them.
func TestNoTitleChangesAFindingOfFormat9(t *testing.T) {
	t.Parallel()
	describe := func(d *flow.Definition) []any {
		p := d.Procedure()
		all := []any{findingsOf(d), p.FieldRules}
		for _, s := range p.Stages {
			all = append(all, s.Pays, s.Advises, s.Reviews)
			if s.CanPay() {
				all = append(all, (&flow.Published{Definition: d.Expand()}).TiersOfCase(s.Name, nil))
			}
		}
		return all
	}

	definitions := []*flow.Definition{flowtest.NewRepair()}
	for _, name := range library.Templates() {
		if d := library.Template(name); d.HasLine(func(l *flow.Line) bool { return l.Ask.CanPay() }) {
			definitions = append(definitions, d)
		}
	}

	for _, d := range definitions {
		t.Run(d.Name, func(t *testing.T) {
			t.Parallel()
			want := describe(d)
			for _, words := range []string{"甲", "实付首款收款人及账号"} {
				for i := range d.Form {
					d.Form[i].Title = words + string(rune('一'+i))
				}
				for i, l := range d.Lines() {
					if l.Ask != nil {
						l.Ask.Title = words + string(rune('一'+i))
					}
				}
				require.Equal(t, want, describe(d), words)
			}
		})
	}
}
