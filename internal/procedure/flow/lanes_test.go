package flow

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
)

func TestFieldsOfLanesAreProven(t *testing.T) {
	t.Parallel()
	const number = procedure.FieldNumber
	for name, c := range map[string]struct {
		change func(*Definition)
		flaws  []string
	}{
		"as it is":               {func(*Definition) {}, nil},
		"a total above one unit": {func(d *Definition) { d.askIf("x", reaches("homes", 30)) }, nil},
		"a total above all": {
			func(d *Definition) { d.askIf("x", reaches("homes", 31)) },
			[]string{"order.unreachable x"},
		},
		"both lanes afterwards": {
			func(d *Definition) { d.askIf("x", reaches("gap", 6), not(reaches("width", 4))) },
			nil,
		},
		"a contradiction": {
			func(d *Definition) { d.askIf("x", reaches("gap", 6), not(reaches("gap", 4))) },
			[]string{"order.unreachable x"},
		},
		"another lane's field": {
			func(d *Definition) { d.Line("fire").When = []Test{reaches("gap", 6)} },
			[]string{"side.shared fire"},
		},
		"a source in another lane": {
			func(d *Definition) { d.Field("width").Computed = &Computed{Op: OpSum, Of: []string{"gap"}} },
			[]string{"side.shared fire"},
		},
		"a share of a total": {
			func(d *Definition) { d.askIf("x", share("homes", 1, 2, false, "gap")) },
			[]string{"side.sets x"},
		},
		"a correction in a lane": {
			func(d *Definition) { d.Stage("fire").Corrects = true },
			[]string{"side.shared fire"},
		},
	} {
		d := withFields(
			Field{Name: "places", Type: procedure.FieldUnits, Level: procedure.Community, Most: 3},
			Field{Name: "gap", Type: number, At: "plan"},
			Field{Name: "width", Type: number, At: "fire"},
			Field{Name: "homes", Type: number, Most: 10, At: "count"},
		)
		d.insert("done", Line{
			Name: "both",
			Side: []Lane{{[]Line{ask("plan")}}, {[]Line{ask("fire")}}},
		}, Line{Name: "all", Each: &Each{"places", []Line{ask("count")}}})
		c.change(d)
		require.Equal(t, c.flaws, codes(Check(d).Flaws), name)
	}
}
