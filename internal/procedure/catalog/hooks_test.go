package catalog

import (
	"maps"
	"reflect"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/library"
)

// unsetFields returns the fields of a struct type that none of its values sets.
func unsetFields[T any](all map[procedure.Kind]T) (names []string) {
	for field := range reflect.TypeFor[T]().Fields() {
		set := false
		for _, v := range all {
			set = set || !reflect.ValueOf(v).FieldByIndex(field.Index).IsZero()
		}
		if !set {
			names = append(names, field.Name)
		}
	}
	return names
}

func TestEveryFunctionServesSomeProcedure(t *testing.T) {
	t.Parallel()
	intakes := Intakes(nil)
	require.Equal(t, []string{"Concerned", "Tiers"}, unsetFields(intakes), "only definitions have them")
	published, err := flow.Publish(library.Template(library.Templates()[0]).Text(), "XW", "defined", 1)
	require.NoError(t, err)
	intakes["defined"] = published.Intake(nil)
	assert.Empty(t, unsetFields(intakes))
	assert.Empty(t, unsetFields(PollHooks(nil)))
	assert.Empty(t, unsetFields(ElectionHooks(nil)))
	assert.Empty(t, unsetFields(PurchaseHooks(nil)))
}

func TestEveryProcedureOfPollsAndPurchasesHasHooks(t *testing.T) {
	t.Parallel()
	assert.ElementsMatch(t, Topic(Polls), slices.Collect(maps.Keys(PollHooks(nil))))
	assert.ElementsMatch(t, Topic(Purchases), slices.Collect(maps.Keys(PurchaseHooks(nil))))
	assert.Subset(t, Topic(Elections), slices.Collect(maps.Keys(ElectionHooks(nil))))
}

// A caller tests one function of a pair for nil, and then calls the other too.
func TestFunctionsThatBelongTogetherAreSetTogether(t *testing.T) {
	t.Parallel()
	for kind, i := range Intakes(nil) {
		assert.True(t, i.Check != nil && i.File != nil, "%s: Check and File", kind)
		assert.Equal(t, i.ChildForm != nil, i.RepeatedForm != nil, "%s: ChildForm and RepeatedForm", kind)
	}
	for kind, h := range PurchaseHooks(nil) {
		assert.Equal(t, h.Standings != nil, h.EvaluationStage != "", "%s: Standings and EvaluationStage", kind)
		needsTender := h.Lots != nil || h.Registration != nil || h.Outcomes != nil || h.Standings != nil
		assert.True(t, h.Tender != nil || !needsTender, "%s: Tender", kind)
	}
}
