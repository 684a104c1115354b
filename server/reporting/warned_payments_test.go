package reporting

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

func TestAContractWithoutACaseIsReportedToThoseWhoSeeItsUnit(t *testing.T) {
	t.Parallel()
	units := map[string]record.Unit{"A": {Path: "/XW/A/"}, "B": {Path: "/XW/B/"}}
	district := record.Scope{{Paths: []string{"/XW/"}}}
	require.True(t, showsContractsOf("A", units, district, record.SpellFilter{}))
	require.True(t, showsContractsOf("A", units, district, record.SpellFilter{Unit: "A"}))
	for _, f := range []record.SpellFilter{{Unit: "B"}, {Unit: "unknown"}, {Kind: "admission"}} {
		require.False(t, showsContractsOf("A", units, district, f), f)
	}
	for _, g := range []record.Grant{
		{Paths: []string{"/XW/B/"}},
		{Everything: true, Kinds: []procedure.Kind{"admission"}},
	} {
		require.False(t, showsContractsOf("A", units, record.Scope{g}, record.SpellFilter{}), g)
	}
}
