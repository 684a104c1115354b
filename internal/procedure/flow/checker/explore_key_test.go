package checker

import (
	"reflect"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
)

func TestEachPartOfAVerdictChangesTheKeyOfItsState(t *testing.T) {
	t.Parallel()
	names := []string{"a"}
	verdicts := []verdict{
		{consent: "a"},
		{refusals: names},
		{returns: names},
		{payments: names},
		{update: "a"},
		{rejecter: "a"},
		{effects: effects{given: "a"}},
		{effects: effects{denied: "a"}},
		{effects: effects{paid: "a"}},
		{effects: effects{raised: names}},
		{effects: effects{ofUnits: flow.Values{{Name: "a"}}}},
		{effects: effects{timed: map[string]clockState{"a": clockRunning}}},
		{effects: effects{executing: true}},
		{effects: effects{mayDeny: true}},
		{effects: effects{seconded: true}},
	}
	parts := reflect.TypeFor[verdict]().NumField() - 1 + reflect.TypeFor[effects]().NumField()
	require.Len(t, verdicts, parts, "a new field belongs into addVerdict, and into this list")

	keys := map[string]bool{}
	for _, v := range append(verdicts, verdict{}) {
		keys[new(explorer).stateKey(state{verdict: v})] = true
	}

	assert.Len(t, keys, parts+1)
}

func TestTheKeyOfAStateHasOnlyTheValuesThatMatter(t *testing.T) {
	t.Parallel()
	e := &explorer{tested: []string{"amount"}, needed: []string{"reason"}}
	keyOf := func(amount, reason, note string) string {
		return e.stateKey(state{form: flow.Values{
			{Name: "amount", Is: amount},
			{Name: "reason", Is: reason},
			{Name: "note", Is: note},
		}})
	}

	usual := keyOf("1", "a", "a")
	assert.NotEqual(t, usual, keyOf("2", "a", "a"), "a condition reads the amount")
	assert.NotEqual(t, usual, keyOf("1", "", "a"), "a text needs a reason")
	assert.Equal(t, usual, keyOf("1", "b", "a"), "any reason will do")
	assert.Equal(t, usual, keyOf("1", "a", ""), "nothing reads the note")
}

func TestTheKeyOfAFormHasItsHolders(t *testing.T) {
	t.Parallel()
	var one, other cacheKey
	one.addValues(flow.Values{{Name: "a", Holders: []procedure.Holder{{Unit: "1"}}}})
	other.addValues(flow.Values{{Name: "a", Holders: []procedure.Holder{{Unit: "2"}}}})

	assert.NotEqual(t, one, other)
}

func TestTheKeysKnowEveryField(t *testing.T) {
	t.Parallel()
	assert.Equal(t, 7, reflect.TypeFor[flow.Value]().NumField(), "a new field belongs into addValues")
	assert.Equal(t, 6, reflect.TypeFor[state]().NumField(), "a new field belongs into stateKey")
	assert.Equal(t, 7, reflect.TypeFor[flow.Walk]().NumField(), "a new field belongs into stateKey")
}

func TestEveryNestedLineIsFoundByItsName(t *testing.T) {
	t.Parallel()
	d := &flow.Definition{Order: []flow.Line{
		{Name: "side", Side: []flow.Lane{{Do: []flow.Line{{Name: "left"}}}, {Do: []flow.Line{{Name: "right"}}}}},
		{
			Name: "each",
			Each: &flow.Each{
				Do: []flow.Line{{Name: "every", Every: &flow.Every{Do: []flow.Line{{Name: "innermost"}}}}},
			},
		},
	}}

	require.Len(t, d.Lines(), 6)
	for _, line := range d.Lines() {
		assert.Same(t, line, d.Line(line.Name))
	}
}
