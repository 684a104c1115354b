package checker

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/internal/phrase"
	"gongzhi/internal/procedure/flow/library"
)

func TestSelectionsGiveTheOutcomesOfAllSubsets(t *testing.T) {
	t.Parallel()
	random := rand.New(rand.NewPCG(3, 7))
	for range 300 {
		f := flow.Field{Name: "needs", Type: procedure.FieldChoices, Least: random.Int64N(4)}
		f.Most = max(1, f.Least) + random.Int64N(3)
		for i := range 6 {
			f.Choices = append(f.Choices, flow.Choice{Title: fmt.Sprint(i), Group: fmt.Sprint("g", i/2)})
		}

		d := &flow.Definition{Form: []flow.Field{f}, Order: []flow.Line{{}}}
		for range 1 + random.IntN(4) {
			names := possibleValues(d, "needs")
			d.Order[0].When = append(d.Order[0].When, flow.Test{
				Of: "needs",
				Is: []string{names[random.IntN(12)], names[random.IntN(12)]},
			})
		}

		outcome := func(v flow.Value) string {
			return phrase.Join(
				d.Order[0].When,
				func(t flow.Test) string { return fmt.Sprint(flow.Values{v}.MeetsIgnoringNot(t)) },
			)
		}
		allowed := func(chosen []flow.Choice) bool {
			return int64(len(chosen)) >= max(1, f.Least) && int64(len(chosen)) <= f.Most
		}

		want, got := map[string]bool{}, map[string]bool{}
		for set := range 1 << 6 {
			chosen := slices.DeleteFunc(slices.Clone(f.Choices), func(c flow.Choice) bool {
				return set>>(c.Title[0]-'0')&1 == 0
			})
			if allowed(chosen) {
				want[outcome(f.ValueOfChoices(chosen))] = true
			}
		}

		for _, v := range (&explorer{checker: &checker{d: d}}).sampleSelections(f) {
			require.True(t, allowed(v.Chosen))
			got[outcome(v)] = true
		}
		require.Equal(t, want, got)
	}
}

func TestTheColumnsOfAnInvoiceAreChecked(t *testing.T) {
	t.Parallel()
	d := library.Template("claim")
	number := flow.Field{Type: procedure.FieldText, Invoice: flow.InvoiceNumber}
	code := flow.Field{Type: procedure.FieldText, Invoice: flow.InvoiceCode}
	for name, f := range map[string]flow.Field{
		"no column":     number,
		"no text":       {Columns: []flow.Field{{Type: procedure.FieldMoney, Invoice: flow.InvoiceNumber}}},
		"a later stage": {At: "pay", Columns: []flow.Field{number}},
		"only a code":   {Columns: []flow.Field{code}},
		"two codes":     {Columns: []flow.Field{number, code, code}},
	} {
		c := checker{d: d}
		c.checkInvoiceColumns(f)
		require.Len(t, c.flaws, 1, name)
	}
}
