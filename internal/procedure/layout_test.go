package procedure

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// meetingProcedure has a stage of each kind: one that corrects the application, two that ask, and an amendment.
func meetingProcedure() Procedure {
	return Procedure{
		UI:         []byte(`{"widgets":{"held":"date"}}`),
		FieldRules: FieldRules{Fixed: []string{"urgent"}},
		Schema: []byte(
			`{"properties":{"text":{"title":"全文"},"day":{"title":"日期"},"urgent":{"title":"紧急"},"mode":{"title":"方式","default":"paper"},
			"who":{"title":"名单"},"held":{"title":"会议日期"},"ground":{"title":"事由"}}}`,
		),
		Stages: []Stage{
			{
				Name:    "move",
				Title:   "改期",
				Editing: Editing{EditsForm: true, Asks: []string{"ground"}, Writes: []string{"day"}},
				Amends:  &Amendment{},
			},
			{Name: "correction", Editing: Editing{EditsForm: true, Writes: []string{Application}}},
			{Name: "list", Title: "提名", Editing: Editing{EditsForm: true, Asks: []string{"who"}}},
			{Name: "assembly", Title: "会议", Editing: Editing{EditsForm: true, Asks: []string{"held"}, Anew: true}},
		},
	}
}

func TestLayout(t *testing.T) {
	t.Parallel()
	for stage, want := range map[string]string{
		"":           `"later":["ground","held","who"],"settled":null`,
		"correction": `"later":["held","who"],"settled":["ground","urgent"]`,
		"list":       `"later":["held"],"settled":["day","ground","mode","text","urgent"]`,
		"assembly":   `"later":null,"settled":["day","ground","mode","text","urgent","who"]`,
		"move":       `"later":null,"settled":["held","mode","text","urgent","who"]`,
	} {
		got, err := meetingProcedure().Layout(stage)
		require.NoError(t, err)
		require.JSONEq(t, `{"widgets":{"held":"date"},`+want+`}`, string(got), stage)
	}
}

func TestDescribed(t *testing.T) {
	t.Parallel()
	p := meetingProcedure()
	s, _ := p.ForClients().Stage("correction")
	require.Equal(t, []string{"day", "mode", "text"}, s.Writes)
	require.Equal(t, []string{"ground", "urgent"}, s.Settled)
	require.Equal(t, meetingProcedure(), p)
}
