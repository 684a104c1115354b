package flow

import (
	"bytes"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/plaintext"
)

// newRepair returns a definition in which the head approves the cost of a repair above a limit, and the cashier pays.
func newRepair() *Definition {
	limit := int64(500_000)
	head := heldBy(procedure.StreetHead, newApproval("head"))
	head.When = []Test{{Of: "cost", AtLeast: &limit}}
	pay := heldBy(procedure.StreetCashier, newPayment("pay"))
	pay.Ask.Payment = &Payment{
		Amount:   "cost",
		Payees:   []string{"firm", "actual"},
		Accounts: []string{"bank"},
		Bank:     "branch",
	}

	return newSpending([]Field{
		{Name: "firm", Title: "施工单位", Type: procedure.FieldText},
		{Name: "bank", Title: "打到哪里", Type: procedure.FieldText},
		{Name: "branch", Title: "网点", Type: procedure.FieldText},
		{Name: "cost", Title: "工程款", Type: procedure.FieldMoney},
		{Name: "other", Title: "实付保险金", Type: procedure.FieldMoney},
		{Name: "actual", Title: "实际收款单位", Type: procedure.FieldText, At: "pay"},
	}, newApproval("first"), head, pay)
}

// findingsOf returns the codes of all flaws and warnings, each with its line. It leaves out the warning of personal
// data, which reads titles in every format.
func findingsOf(d *Definition) (found []string) {
	proof := CheckWithDoubts(d)
	all := proof.Flaws
	if len(all) == 0 {
		all = slices.Concat(proof.Doubts, d.Expand().Warnings(func(procedure.Seat) (int, int) { return 0, 0 }))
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
	payAgain := func(amount string) func(*Definition, *Stage) {
		return func(d *Definition, _ *Stage) {
			rest := heldBy(procedure.StreetCashier, newPayment("rest"))
			rest.Ask.Payment = &Payment{Amount: amount}
			d.Line("head").When = nil
			d.insert("done", rest)
		}
	}

	for name, c := range map[string]struct {
		change func(d *Definition, pay *Stage)
		want   string
	}{
		"as it is":            {func(*Definition, *Stage) {}, ""},
		"no bank":             {func(_ *Definition, s *Stage) { s.Payment.Bank = "" }, "pays.bank pay"},
		"an unknown end":      {func(_ *Definition, s *Stage) { s.Payment.Until = []string{"x"} }, "payment.field pay"},
		"a sum as the bank":   {func(_ *Definition, s *Stage) { s.Payment.Bank = "cost" }, "payment.field pay"},
		"no paying answer":    {func(_ *Definition, s *Stage) { s.Answers[0].Pays = false }, "payment.answer pay"},
		"it also advises":     {func(_ *Definition, s *Stage) { s.Advises = true }, "payment.advises pay"},
		"a text as amount":    {func(_ *Definition, s *Stage) { s.Payment.Amount = "firm" }, "payment.field pay"},
		"an unknown limit":    {func(_ *Definition, s *Stage) { s.Payment.Limit = "gone" }, "payment.field pay"},
		"an amount as payee":  {func(_ *Definition, s *Stage) { s.Payment.Payees[0] = "cost" }, "payment.field pay"},
		"no amount":           {func(_ *Definition, s *Stage) { s.Payment.Amount = "" }, "pays.unnamed pay"},
		"not the tier's sum":  {func(_ *Definition, s *Stage) { s.Payment.Amount = "other" }, "tier.amount pay"},
		"one amount, twice":   {payAgain("cost"), "pays.again rest"},
		"two amounts in turn": {payAgain("other"), ""},
		"a hidden amount": {func(d *Definition, s *Stage) {
			d.Field("actual").At = ""
			d.Field("other").Only = []string{"first"}
			s.Payment.Amount = "other"
		}, "payment.field pay"},
		"a later payee": {func(d *Definition, _ *Stage) {
			d.insert("done", newWork("report"))
			d.Field("actual").At = "report"
		}, "payment.field pay"},
		"the payer enters what he pays": {func(d *Definition, s *Stage) {
			d.Line("head").When = nil
			d.Field("other").At = "pay"
			s.Payment.Amount = "other"
		}, "pays.amount pay"},
		"the payer enters another amount": {func(d *Definition, _ *Stage) { d.Field("other").At = "pay" }, ""},
		"a cashier who does not pay": {func(_ *Definition, s *Stage) {
			s.Payment, s.Answers[0].Pays = nil, false
		}, "pays.undeclared pay"},
		"a cashier with a longer title": {func(_ *Definition, s *Stage) {
			s.Who.Role += "员"
			s.Payment, s.Answers[0].Pays = nil, false
		}, "pays.undeclared pay"},
		"a cashier who checks before he pays": {func(d *Definition, _ *Stage) {
			d.insert("pay", heldBy(procedure.StreetCashier, newWork("look")))
		}, ""},
		"an adviser beside a guessed payment": {func(d *Definition, s *Stage) {
			d.Stage("head").Advises, s.Payment = true, nil
		}, "payment.missing pay"},
	} {
		t.Run(name, func(t *testing.T) {
			d := newRepair()
			c.change(d, d.Stage("pay"))
			require.ElementsMatch(t, slices.DeleteFunc([]string{c.want}, plaintext.IsBlank), findingsOf(d))
		})
	}
}

func TestAdviceApprovesNoCase(t *testing.T) {
	t.Parallel()
	d := newRepair()
	d.Stage("first").Advises = true
	require.Contains(t, codes(Check(d).Flaws), "consent.missing done")

	d.Line("head").When = nil
	require.Empty(t, findingsOf(d))
	first, _ := d.Procedure().Stage("first")
	require.True(t, first.IsAdvisory())
}

func TestAFileOfFormat9DeclaresItsPayments(t *testing.T) {
	t.Parallel()
	d := newRepair()
	read, err := Read(d.Text())
	require.NoError(t, err)
	require.Equal(t, Format, read.Format)

	d.Stage("pay").Payment = nil
	require.Len(t, Differences(d, read), 1)
	_, err = Read(bytes.Replace(d.Text(), []byte(`"format":8`), []byte(`"format":9`), 1))
	require.ErrorContains(t, err, "payment")
}

// The server's checks of a payment read only the compiled procedure and the tiers. Package money has the same test for
// them.
func TestNoTitleChangesAFindingOfFormat9(t *testing.T) {
	t.Parallel()
	describe := func(d *Definition) []any {
		p := d.Procedure()
		all := []any{findingsOf(d), p.FieldRules}
		for _, s := range p.Stages {
			all = append(all, s.Pays, s.Advises, s.Reviews)
			if s.CanPay() {
				all = append(all, d.Expand().tiersOfCase(s.Name, nil))
			}
		}
		return all
	}

	definitions := []*Definition{newRepair()}
	for _, name := range Templates() {
		if d := Template(name); d.hasLine(func(l *Line) bool { return l.Ask.canPay() }) {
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

func TestDeclaringAPaymentKeepsItsOpenTaskAndDeadline(t *testing.T) {
	t.Parallel()
	old := versioned(newPayment("pay"))
	next := changed(t, old, func(d *Definition) { d.Stage("pay").Payment = &Payment{Amount: "cost"} })
	at := standing(old, Values{{Name: "cost", Is: "500"}})

	m := Migrate(old, next, at, Refit{Facts: at.Facts})
	require.Empty(t, m.Refusal)
	require.False(t, m.Track.Again)
	require.Empty(t, m.Notes)
}
