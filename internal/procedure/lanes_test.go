package procedure

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestAnswersBuiltOnOneFormKeepEachOthersParts(t *testing.T) {
	t.Parallel()
	units := Lane{Scope: Scope{Units: "all"}, Own: true, Beside: []string{"fire"}}
	p := Procedure{
		Schema: []byte(`{"properties":{"places":{},"width":{},"homes":{},"Sets_count":{}}}`),
		Stages: []Stage{
			{
				Name:    "count",
				Editing: Editing{Asks: []string{"homes"}},
				Lane:    units,
			},
			{Name: "fire", Editing: Editing{Asks: []string{"width"}}, Lane: Lane{Own: true, Beside: []string{"count"}}},
		},
		FieldRules: FieldRules{
			Tables: []Table{{Name: "Sets_count", Stage: "count", Fields: []string{"homes"}, Of: "places"}},
		},
	}

	stored := []byte(`{"places":["a","b"]}`)
	answers := []struct{ stage, unit, sent string }{
		{stage: "count", unit: "b", sent: `{"homes":0,"width":9}`},
		{stage: "fire", unit: "", sent: `{"width":4,"homes":9}`},
		{stage: "count", unit: "a", sent: `{"homes":3}`},
	}
	for first := range answers {
		form := stored
		for i := range answers {
			a := answers[(first+i)%len(answers)]
			current, sent := p.Focus(a.stage, Set{Unit: a.unit}, stored, []byte(a.sent))
			w, err := p.Write(a.stage, current, sent)
			require.NoError(t, err)
			require.Empty(t, w.Refused)
			brought, part := p.Unfocus(a.stage, Set{Unit: a.unit}, stored, w.Form)
			form = part.Apply(form, brought)
		}
		require.JSONEq(t, `{"places":["a","b"],"width":4,"Sets_count":[{"unit":"a","homes":3},{"unit":"b","homes":0}]}`,
			string(form))
	}
}
