package procedure

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func procedureWithSets() Procedure {
	return Procedure{
		Schema: []byte(`{"properties": {
			"term": {"default": "temporary"}, "secret": {"default": true}, "members": {},
			"hidden": {"default": true, "whenAbsent": true},
			"places": {"uniqueItems": true}, "lots": {"items": {"properties": {"places": {"uniqueItems": true}}}}}}`),
		Stages: []Stage{{Name: "supplement", Editing: Editing{EditsForm: true, Writes: []string{Application}}}},
	}
}

func TestAZeroOrASetInAnotherOrderIsNoChange(t *testing.T) {
	t.Parallel()
	p := procedureWithSets()

	for _, c := range []struct {
		before, after string
		changed       []string
	}{
		{`{}`, `{"term": "temporary", "secret": true}`, []string{"secret", "term"}},
		{`{}`, `{"term": "long_term"}`, []string{"term"}},
		{`{}`, `{"secret": false}`, nil},
		{`{}`, `{"hidden": true}`, nil},
		{`{}`, `{"hidden": false}`, []string{"hidden"}},
		{`{"places": ["甲", "乙"]}`, `{"places": ["乙", "甲"]}`, nil},
		{`{"places": ["甲", "乙"]}`, `{"places": ["丙", "甲"]}`, []string{"places"}},
		{`{"lots": [{"places": ["甲", "乙"]}]}`, `{"lots": [{"places": ["乙", "甲"]}]}`, nil},
		{`{"members": ["甲", "乙"]}`, `{"members": ["乙", "甲"]}`, []string{"members"}},
	} {
		require.ElementsMatch(t, c.changed, p.ChangedFields([]byte(c.before), []byte(c.after)), c.after)
	}
}

func TestAnAnswerThatOnlyReordersASetWritesNothing(t *testing.T) {
	t.Parallel()
	stored := []byte(`{"places": ["甲", "乙"]}`)

	for sent, isChanged := range map[string]bool{
		`{"places": ["乙", "甲"]}`:                  false,
		`{"places": ["甲", "乙"], "secret": true}`:  true,
		`{"places": ["甲", "乙"], "secret": false}`: false,
		`{"places": ["甲", "乙"], "hidden": true}`:  false,
		`{"places": ["甲", "乙"], "hidden": false}`: true,
	} {
		written, err := procedureWithSets().Write("supplement", stored, []byte(sent))
		require.NoError(t, err)
		require.Equal(t, isChanged, written.Changed, sent)
	}
}

func TestALockedFieldThatIsAbsentRefusesItsDefault(t *testing.T) {
	t.Parallel()
	p := procedureWithSets()
	p.Fixed = []string{"secret", "hidden"}

	written, err := p.Write("supplement", []byte(`{}`), []byte(`{"secret": true, "hidden": true}`))
	require.NoError(t, err)
	require.Len(t, written.Refused, 1)
	require.Equal(t, "secret", written.Refused[0].Field)
}
