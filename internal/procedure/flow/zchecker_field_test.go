package flow

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
)

func TestSelectionsGiveTheOutcomesOfAllSubsets(t *testing.T) {
	t.Parallel()
	random := rand.New(rand.NewPCG(3, 7))
	for range 300 {
		f := Field{Name: "needs", Type: procedure.FieldChoices, Least: random.Int64N(4)}
		f.Most = max(1, f.Least) + random.Int64N(3)
		for i := range 6 {
			f.Choices = append(f.Choices, Choice{fmt.Sprint(i), fmt.Sprint("g", i/2)})
		}

		d := &Definition{Form: []Field{f}, Order: []Line{{}}}
		for range 1 + random.IntN(4) {
			names := possibleValues(d, "needs")
			d.Order[0].When = append(d.Order[0].When, Test{
				Of: "needs",
				Is: []string{names[random.IntN(12)], names[random.IntN(12)]},
			})
		}

		outcome := func(v Value) string {
			return joinWords(d.Order[0].When, func(t Test) string { return fmt.Sprint(Values{v}.MeetsIgnoringNot(t)) })
		}
		allowed := func(chosen []Choice) bool {
			return int64(len(chosen)) >= max(1, f.Least) && int64(len(chosen)) <= f.Most
		}

		want, got := map[string]bool{}, map[string]bool{}
		for set := range 1 << 6 {
			chosen := slices.DeleteFunc(slices.Clone(f.Choices), func(c Choice) bool {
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
	d := Template("claim")
	number := Field{Type: procedure.FieldText, Invoice: InvoiceNumber}
	code := Field{Type: procedure.FieldText, Invoice: InvoiceCode}
	for name, f := range map[string]Field{
		"no column":     number,
		"no text":       {Columns: []Field{{Type: procedure.FieldMoney, Invoice: InvoiceNumber}}},
		"a later stage": {At: "pay", Columns: []Field{number}},
		"only a code":   {Columns: []Field{code}},
		"two codes":     {Columns: []Field{number, code, code}},
	} {
		c := checker{d: d}
		c.checkInvoiceColumns(f)
		require.Len(t, c.flaws, 1, name)
	}
}
