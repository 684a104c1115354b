package checker

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/flowtest"
	"gongzhi/internal/procedure/flow/library"
)

func TestARefusalThatLeadsToALetterNeedsNoFields(t *testing.T) {
	t.Parallel()
	d := flowtest.Undeclared(library.Template("simple"))
	d.Form = append(d.Form, flow.Field{Name: "grant", Title: "每月低保金", Type: procedure.FieldMoney, At: "review"})
	letter := &flow.Copy{Who: d.Above, Why: "不同意每月 {grant}"}
	flowtest.Insert(d, "rejected", flow.Line{Name: "letter", Copy: letter})
	refusal := d.Stage("review").Answer(procedure.Object)
	refusal.Then = "letter"
	takes := func() []bool {
		options := d.Procedure().Stages[0].Options
		return []bool{options[0].TakesForm(), options[1].TakesForm()}
	}
	warned := func() bool {
		return slices.ContainsFunc(
			Warnings(d, func(procedure.Seat) (int, int) { return 1, 0 }),
			func(f flow.Flaw) bool {
				return f.Code == "answer.form"
			},
		)
	}
	require.Equal(t, []bool{true, true}, takes(), "format 1 keeps its meaning")
	require.True(t, warned(), "format 1 keeps its meaning")
	require.Empty(t, Check(d).Flaws)

	refusal.SkipsForm = true
	require.Equal(t, []bool{true, false}, takes())
	require.False(t, warned())
	flaws := Check(d).Flaws
	require.Len(t, flaws, 1)
	require.Equal(t, []string{"text.unknown", "letter"}, []string{flaws[0].Code, flaws[0].Line})
	letter.Why = "不同意"
	require.Empty(t, Check(d).Flaws)
	require.Contains(t, d.Words()[0].Answers[1], "无需填表")
}
