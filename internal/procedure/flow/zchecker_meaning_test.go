package flow

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestADisplayThatIsPassedOverTakesItsObjectionsAlong(t *testing.T) {
	t.Parallel()
	d := Template("subsistence")
	d.Line("posted").When = []Test{{Of: "kin", Is: []string{Yes}}}
	list := d.Expand().Order
	w, _ := Walk{At: LineIndex(list, "posted")}.Next(list, Result{})
	w, _ = w.Next(list, Result{Go: list[w.At].Go})
	require.Equal(t, "visit", list[w.At].Name)

	d.Line("posted").Show.Signed = "街道"
	for _, l := range d.Lines() {
		for i := range d.MeaningsOf(*l) {
			l.Ask.Answers[i].Means = ""
		}
	}
	c := &checker{d: d}
	c.checkList(d.Order, listContext{tasks: 1})
	require.Contains(t, Codes(c.warnings), "objections.skipped posted")
}
