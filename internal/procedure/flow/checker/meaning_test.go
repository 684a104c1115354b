package checker

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/flowtest"
	"gongzhi/internal/procedure/flow/library"
)

func TestADisplayThatIsPassedOverTakesItsObjectionsAlong(t *testing.T) {
	t.Parallel()
	d := library.Template("subsistence")
	d.Line("posted").When = []flow.Test{{Of: "kin", Is: []string{flow.Yes}}}
	list := d.Expand().Order
	w, _ := flow.Walk{At: flow.LineIndex(list, "posted")}.Next(list, flow.Result{})
	w, _ = w.Next(list, flow.Result{Go: list[w.At].Go})
	require.Equal(t, "visit", list[w.At].Name)

	d.Line("posted").Show.Signed = "街道"
	for _, l := range d.Lines() {
		for i := range d.MeaningsOf(*l) {
			l.Ask.Answers[i].Means = ""
		}
	}
	c := &checker{d: d}
	c.checkList(d.Order, listContext{tasks: 1})
	require.Contains(t, flowtest.Codes(c.warnings), "objections.skipped posted")
}
