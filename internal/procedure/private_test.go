package procedure

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestHidden(t *testing.T) {
	t.Parallel()
	p := Procedure{
		Schema: []byte(`{"properties":{"name":{},"phone":{},"result":{}}}`),
		UI:     []byte(`{"only":{"phone":["dispatch","callback"],"name":["callback"]}}`),
		Stages: []Stage{
			{Name: "dispatch"},
			{Name: "handle"},
			{Name: "callback"},
			{
				Name:    "correct",
				Editing: Editing{EditsForm: true, Writes: []string{Application}},
			},
			{Name: "enter", Editing: Editing{EditsForm: true, Asks: []string{"result"}, Writes: []string{"result"}}},
		},
	}

	for name, c := range map[string]struct{ stages, want []string }{
		"nothing to do with it":    {nil, []string{"name", "phone"}},
		"the unit it is about":     {[]string{"handle"}, []string{"name", "phone"}},
		"who gives it away":        {[]string{"dispatch"}, []string{"name"}},
		"who calls back":           {[]string{"handle", "callback"}, nil},
		"who corrects the form":    {[]string{"handle", "correct"}, nil},
		"who enters another field": {[]string{"enter"}, []string{"name", "phone"}},
		"a stage of another time":  {[]string{"gone"}, []string{"name", "phone"}},
	} {
		got, err := p.Hidden(c.stages)
		require.NoError(t, err)
		require.Equal(t, c.want, got, name)
	}

	p.UI = []byte(`{}`)
	got, err := p.Hidden(nil)
	require.NoError(t, err)
	require.Empty(t, got, "most forms hide nothing")
	p.UI = nil
	got, err = p.Hidden(nil)
	require.NoError(t, err)
	require.Empty(t, got, "a procedure that left the catalogue")

	p.UI = []byte(`{`)
	_, err = p.Hidden(nil)
	require.Error(t, err, "what cannot be read hides everything: nobody is shown the form")
}
