package purchase

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestAdvanceIsSetOffInProportion(t *testing.T) {
	t.Parallel()
	f := homeCare(t)
	f.Parts, f.PaymentTerms = []Part{{f.From, 100_00}, {f.From, 100_00}, {f.Until, 100_00}}, PaymentTerms{Advance: 100_00, PayWithin: 15}
	var sums []int64
	parts := f.contractParts(f.From)
	for _, p := range parts {
		sums = append(sums, p.Fen)
	}
	require.Equal(t, []int64{100_00, 66_67, 66_67, 66_66}, sums)
	require.Equal(t, f.From.AddDays(15), parts[0].Due)
}
