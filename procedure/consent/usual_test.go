package consent

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/procedure"
	"gongzhi/rules"
)

func TestEveryLegalKindIsSuggestedARuleThatFits(t *testing.T) {
	t.Parallel()
	for kind := range allowedProposers {
		f := good()
		f.LegalKind = kind
		f.Proposer = ByResidents
		check, err := intake{community{}}.Check(t.Context(), f, procedure.Filer{}, day("2026-03-02").End())
		require.NoError(t, err)
		require.NoError(t, json.Unmarshal(encode(t, check.Proposed), &f))
		require.Empty(t, refusals(f), kind)
	}
}

func TestTheCountingUnitIsSuggestedUnlessTheFilerHasChosenAnother(t *testing.T) {
	t.Parallel()
	suggested := func(rule string, counting rules.Counting) any {
		return Form{LegalKind: Resident, Rule: rule, Counting: counting}.proposeCount()["counting"]
	}
	require.Equal(t, rules.ByHousehold, suggested("cc278.special", rules.ByOwner))
	require.Equal(t, rules.ByHousehold, suggested("seed75.of_all", rules.ByHousehold))
	require.Nil(t, suggested("seed75.of_all", rules.ByResident))
}
