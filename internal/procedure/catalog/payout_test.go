package catalog

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
)

// Without the declaration, the payer's checks would guess from the titles of the fields.
func TestEveryStageThatPaysAFormsAmountDeclaresIt(t *testing.T) {
	t.Parallel()
	for _, p := range All() {
		for _, s := range p.Stages {
			if !s.CanPay() || len(p.Amounts)+len(p.Payees) == 0 {
				continue
			}

			require.NotNil(t, s.Pays, "%s %s", p.Kind, s.Name)
			require.Contains(t, p.Amounts, s.Pays.Amount)
			require.True(t, s.Pays.Limit == "" || slices.Contains(p.Amounts, s.Pays.Limit), s.Pays.Limit)
			require.Subset(t, p.Payees, s.Pays.Recipients())
		}
	}
}
