package consent

import (
	"encoding/json"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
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

// fileNew completes an application as the server does, and returns the facts of its vote.
func fileNew(t *testing.T, application string) Facts {
	t.Helper()
	const required = `{"estate":"听雨花园","title":"外墙改造","question":"是否同意？","proposer":"residents_committee",`
	in := Intake(community{})
	form := Procedure().WithDefaults([]byte(required+application+"}"), in.Defaults)

	filing, _, err := in.File(t.Context(), form, filerIn(procedure.CommunityDirector), time.Time{})
	require.NoError(t, err)
	facts, err := decodeFacts(filing)
	require.NoError(t, err)
	return facts
}

func TestAnApplicationGetsTheDefaultsOfItsKindAndKeepsItsOwnChoices(t *testing.T) {
	t.Parallel()
	type settings struct {
		rule                                         string
		counting                                     rules.Counting
		proxies                                      int64
		extension                                    int
		excludesParking, withholdsAreas, isRevisable bool
	}
	owners := settings{
		rule:            "cc278.special",
		counting:        rules.ByOwner,
		proxies:         3,
		extension:       7,
		excludesParking: true,
		withholdsAreas:  true,
		isRevisable:     true,
	}
	ownersBy := func(rule string) settings {
		s := owners
		s.rule = rule
		return s
	}

	for application, want := range map[string]settings{
		`"animal":"OWNER_278"`:                        owners,
		`"animal":"UNIT_LIFT"`:                        ownersBy("lift.cc278"),
		`"animal":"RESIDENT_POLL","counting":"owner"`: ownersBy("seed75.of_all"),
		`"animal":"RESIDENT_POLL"`: {
			rule:        "seed75.of_all",
			counting:    rules.ByHousehold,
			extension:   7,
			isRevisable: true,
		},
		`"animal":"OWNER_278","proxy":false,"extension":0,"exclude_parking":false,"areas":"exact","revisable":false`: {
			rule:     "cc278.special",
			counting: rules.ByOwner,
		},
	} {
		facts := fileNew(t, application)
		require.Equal(t, want, settings{
			rule:            facts.Rule.ID,
			counting:        facts.Options.Counting,
			proxies:         facts.Proxies,
			extension:       facts.Extension,
			excludesParking: facts.Options.ExcludeParking,
			withholdsAreas:  facts.WithholdAreas,
			isRevisable:     facts.Revisable,
		}, application)
	}
}

func TestAnEncodedFormKeepsTheSettingsThatAreOff(t *testing.T) {
	t.Parallel()
	off := good()
	off.Proxy = false

	form, err := Parse(Procedure().WithDefaults(encode(t, off), dependentDefaults))

	require.NoError(t, err)
	require.False(t, form.Proxy || form.Revisable || form.ExcludeParking)
	require.Zero(t, form.Extension)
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
