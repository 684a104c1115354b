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
		"a total above one unit": {func(d *Definition) { AskIf(d, "x", Reaches("homes", 30)) }, nil},
		"a total above all": {
			func(d *Definition) { AskIf(d, "x", Reaches("homes", 31)) },
			[]string{"order.unreachable x"},
		},
		"both lanes afterwards": {
			func(d *Definition) { AskIf(d, "x", Reaches("gap", 6), Not(Reaches("width", 4))) },
			nil,
		},
		"a contradiction": {
			func(d *Definition) { AskIf(d, "x", Reaches("gap", 6), Not(Reaches("gap", 4))) },
			[]string{"order.unreachable x"},
		},
		"another lane's field": {
			func(d *Definition) { d.Line("fire").When = []Test{Reaches("gap", 6)} },
			[]string{"side.shared fire"},
		},
		"a source in another lane": {
			func(d *Definition) { d.Field("width").Computed = &Computed{Op: OpSum, Of: []string{"gap"}} },
			[]string{"side.shared fire"},
		},
		"a share of a total": {
			func(d *Definition) { AskIf(d, "x", ShareOf("homes", 1, 2, false, "gap")) },
			[]string{"side.sets x"},
		},
		"a correction in a lane": {
			func(d *Definition) { d.Stage("fire").Corrects = true },
			[]string{"side.shared fire"},
		},
	} {
		d := WithFields(
			Field{Name: "places", Type: procedure.FieldUnits, Level: procedure.Community, Most: 3},
			Field{Name: "gap", Type: number, At: "plan"},
			Field{Name: "width", Type: number, At: "fire"},
			Field{Name: "homes", Type: number, Most: 10, At: "count"},
		)
		Insert(d, "done", Line{
			Name: "both",
			Side: []Lane{{[]Line{Ask("plan")}}, {[]Line{Ask("fire")}}},
		}, Line{Name: "all", Each: &Each{"places", []Line{Ask("count")}}})
		c.change(d)
		require.Equal(t, c.flaws, Codes(Check(d).Flaws), name)
	}
}
