package flow_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/checker"
	"gongzhi/internal/procedure/flow/flowtest"
)

func TestFieldsOfLanesAreProven(t *testing.T) {
	t.Parallel()
	const number = procedure.FieldNumber
	for name, c := range map[string]struct {
		change func(*flow.Definition)
		flaws  []string
	}{
		"as it is": {func(*flow.Definition) {}, nil},
		"a total above one unit": {
			func(d *flow.Definition) { flowtest.AskIf(d, "x", flowtest.Reaches("homes", 30)) },
			nil,
		},
		"a total above all": {
			func(d *flow.Definition) { flowtest.AskIf(d, "x", flowtest.Reaches("homes", 31)) },
			[]string{"order.unreachable x"},
		},
		"both lanes afterwards": {
			func(d *flow.Definition) {
				flowtest.AskIf(d, "x", flowtest.Reaches("gap", 6), flowtest.Not(flowtest.Reaches("width", 4)))
			},
			nil,
		},
		"a contradiction": {
			func(d *flow.Definition) {
				flowtest.AskIf(d, "x", flowtest.Reaches("gap", 6), flowtest.Not(flowtest.Reaches("gap", 4)))
			},
			[]string{"order.unreachable x"},
		},
		"another lane's field": {
			func(d *flow.Definition) { d.Line("fire").When = []flow.Test{flowtest.Reaches("gap", 6)} },
			[]string{"side.shared fire"},
		},
		"a source in another lane": {
			func(d *flow.Definition) {
				d.Field("width").Computed = &flow.Computed{Op: flow.OpSum, Of: []string{"gap"}}
			},
			[]string{"side.shared fire"},
		},
		"a share of a total": {
			func(d *flow.Definition) { flowtest.AskIf(d, "x", flowtest.ShareOf("homes", 1, 2, false, "gap")) },
			[]string{"side.sets x"},
		},
		"a correction in a lane": {
			func(d *flow.Definition) { d.Stage("fire").Corrects = true },
			[]string{"side.shared fire"},
		},
	} {
		d := flowtest.WithFields(
			flow.Field{Name: "places", Type: procedure.FieldUnits, Level: procedure.Community, Most: 3},
			flow.Field{Name: "gap", Type: number, At: "plan"},
			flow.Field{Name: "width", Type: number, At: "fire"},
			flow.Field{Name: "homes", Type: number, Most: 10, At: "count"},
		)
		flowtest.Insert(d, "done", flow.Line{
			Name: "both",
			Side: []flow.Lane{{[]flow.Line{flowtest.Ask("plan")}}, {[]flow.Line{flowtest.Ask("fire")}}},
		}, flow.Line{Name: "all", Each: &flow.Each{"places", []flow.Line{flowtest.Ask("count")}}})
		c.change(d)
		require.Equal(t, c.flaws, flowtest.Codes(checker.Check(d).Flaws), name)
	}
}
