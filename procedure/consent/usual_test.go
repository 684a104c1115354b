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
	for kind := range usualProposers {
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

func TestAnExtensionIsSuggestedAndNeverAssumed(t *testing.T) {
	t.Parallel()
	check, err := intake{community{}}.Check(t.Context(), good(), procedure.Filer{}, day("2026-03-02").End())
	require.NoError(t, err)
	require.Equal(t, 7, check.Proposed["extension"])
	require.Zero(t, goodFacts(t).Extension, "a filing that names no extension has none")
}

func TestTheFormOffersEachKindOnlyRulesAndUnitsThatFitAndTheUsualOnesFirst(t *testing.T) {
	t.Parallel()
	var layout struct {
		Choices struct {
			Rule     struct{ Of map[string][]string }
			Counting struct{ Of map[string][]rules.Counting }
		}
	}
	require.NoError(t, json.Unmarshal(Procedure().UI, &layout))
	pack, err := offeringTwoThirds().Load(PackID)
	require.NoError(t, err)

	for kind, usual := range usualCounts {
		ids, units := layout.Choices.Rule.Of[kind], layout.Choices.Counting.Of[kind]
		require.Equal(t, usual.rule, ids[0])
		require.Equal(t, usual.counting, units[0])
		for _, id := range ids {
			f := Form{LegalKind: kind, Rule: id, Silent: rules.SilentAbsent}
			rule, err := f.ConsentRule(pack.LocalConsentRules()...)
			require.NoError(t, err)
			require.True(t, f.hasFittingRule(), id)
			require.ElementsMatch(t, rule.Counting, units, id)
		}
	}
}
