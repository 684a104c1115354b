package procedure

import (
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
	require.Equal(t, "同意", p.Stages[0].Options[0].Label, "without a filing it is today's")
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

func TestVersions_ANewApplicationGetsTodaysAndMayNameNoOther(t *testing.T) {
	t.Parallel()
	p := inThreeVersions()
	require.JSONEq(t, `{"version":3}`, string(p.WithDefaults([]byte(`{}`), nil)))
	require.Equal(t, []string{VersionField}, p.Fixed)

	require.NoError(t, p.RequireTodaysVersion([]byte(`{"version":3}`)))
	for _, other := range []string{"0", "1", "2", "4"} {
		refusal := AsError(p.RequireTodaysVersion([]byte(`{"version":` + other + `}`)))
		require.Equal(t, "form.version", refusal.Code)
		require.Regexp(t, "第 3 版.*第 "+other+" 版.*填写 3。", refusal.Message)
	}
}
