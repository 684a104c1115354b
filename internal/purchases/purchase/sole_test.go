package purchase

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

func TestOnlyThePublishedSoleSupplierQualifies(t *testing.T) {
	t.Parallel()
	findings := func(b Bidder) procedure.Findings {
		ch := checker{
			form: Form{
				Channel:      rules.SoleSource,
				Solicitation: Solicitation{Sole: Sole{Supplier: "安康养老"}},
				Bidders:      []Bidder{b},
			},
		}
		ch.checkPublishedSupplier()
		return ch.Findings
	}
	require.Empty(t, findings(Bidder{Name: "安康养老", Passed: true}))
	require.Empty(t, findings(Bidder{Name: "长青家政"}))

	other := findings(Bidder{Name: "长青家政", Passed: true})
	require.Len(t, other, 1)
	require.Equal(t, procedure.Block, other[0].Level)
}
