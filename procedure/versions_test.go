package procedure

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/require"
)

// inThreeVersions returns a procedure whose version 1 has another title and whose versions 1 and 2 have another label.
func inThreeVersions() Procedure {
	review := Stage{Name: "review", Title: "审查", Options: []Option{{Answer: Agree, Label: "同意"}}}
	today := Procedure{Stages: []Stage{review}, Schema: []byte(`{"properties": {"version": {"title": "版本"}}}`)}
	return today.WithVersions(Versions{{"title"}, {"label"}}, func(p *Procedure) {
		p.EditStage("title", review, func(s *Stage) { s.Title = "初审" })
		p.EditStage("label", review, func(s *Stage) { s.Options[0].Label = "通过" })
	})
}

func TestVersions_AFilingGetsTheDifferencesOfItsVersionAndOfAllLaterOnes(t *testing.T) {
	t.Parallel()
	p := inThreeVersions()
	require.Equal(t, "初审", p.Stages[0].Title, "without a filing it is version 1")
	for facts, want := range map[string]string{
		``:              "初审 通过",
		`{}`:            "初审 通过",
		`{"version":1}`: "初审 通过",
		`{"version":2}`: "审查 通过",
		`{"version":3}`: "审查 同意",
	} {
		stage := p.ForFiling(Filing{Facts: []byte(facts)}).Stages[0]
		require.Equal(t, want, stage.Title+" "+stage.Options[0].Label, facts)
	}
}

func TestVersions_TheSchemaOffersTheLatestAndSaysWhatAFilingWithoutOneGets(t *testing.T) {
	t.Parallel()
	p := inThreeVersions()
	var schema struct {
		Properties map[string]struct {
			Default, Maximum int
			Description      string
		}
	}
	require.NoError(t, json.Unmarshal(p.Schema, &schema))

	field := schema.Properties[VersionField]
	require.Equal(t, []int{3, 3}, []int{field.Default, field.Maximum})
	require.Regexp(t, "未填写时按第 1 版.*请填写 3", field.Description)
	require.Equal(t, []string{VersionField}, p.Fixed)
}
