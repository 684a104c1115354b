package flow_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/checker"
	"gongzhi/internal/procedure/flow/flowtest"
	"gongzhi/internal/procedure/flow/library"
	"gongzhi/rules"
)

func TestABasisIsOptionalUnlessTheLawFixesThePeriod(t *testing.T) {
	t.Parallel()
	week := flow.Period{N: 7, Unit: calendar.Day}
	d := library.Template("simple")
	d.Stage("review").Basis = procedure.Basis{}
	flowtest.Insert(d, "done", flow.Line{Name: "shown", Show: &flow.Notice{Title: "公示", Text: "正文", For: new(week)}})
	flowtest.Insert(d, "done", flow.Line{
		Name: "pause",
		Wait: &flow.Wait{Title: "等候", For: new(week), Basis: procedure.Basis{Text: " ", Tag: rules.TextRead}},
	})
	require.Empty(t, checker.Check(d).Flaws)
	require.Equal(t, flowtest.Own, d.Expand().Stage("review").Basis)
	require.Equal(t, flowtest.Own, d.Expand().Line("pause").Wait.Basis)
	require.Zero(t, d.Stage("review").Basis, "the draft stays as it was written")

	d.Line("shown").Show.For.Fixed = true
	require.Contains(t, flowtest.Codes(checker.Check(d).Flaws), "text.missing shown")
}
