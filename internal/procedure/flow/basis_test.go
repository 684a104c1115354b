package flow

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

func TestABasisIsOptionalUnlessTheLawFixesThePeriod(t *testing.T) {
	t.Parallel()
	week := Period{N: 7, Unit: calendar.Day}
	d := Template("simple")
	d.Stage("review").Basis = procedure.Basis{}
	Insert(d, "done", Line{Name: "shown", Show: &Notice{Title: "公示", Text: "正文", For: new(week)}})
	Insert(d, "done", Line{
		Name: "pause",
		Wait: &Wait{Title: "等候", For: new(week), Basis: procedure.Basis{Text: " ", Tag: rules.TextRead}},
	})
	require.Empty(t, Check(d).Flaws)
	require.Equal(t, Own, d.Expand().Stage("review").Basis)
	require.Equal(t, Own, d.Expand().Line("pause").Wait.Basis)
	require.Zero(t, d.Stage("review").Basis, "the draft stays as it was written")

	d.Line("shown").Show.For.Fixed = true
	require.Contains(t, Codes(Check(d).Flaws), "text.missing shown")
}
