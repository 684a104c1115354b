package purchase

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/rules"
)

func TestTheCheckSaysWhenValuesLeadOffTheUsualWay(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		stage  string
		change func(*Form)
		next   string
	}{
		"no bidders":      {Opening.Name, func(f *Form) { f.Bidders = nil }, "终止公告"},
		"one bidder":      {Opening.Name, func(f *Form) { f.Bidders = f.Bidders[:1] }, "终止公告"},
		"no valid offers": {Evaluation.Name, func(f *Form) { f.Offers = nil }, "终止公告"},
		"another need":    {Again.Name, func(f *Form) { f.Need += "另加助浴。" }, "下一步：重新审查"},
		"another budget":  {Again.Name, func(f *Form) { f.Budget++ }, "下一步：重新核对预算"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			r := reported(t, rules.Talks)
			r.c.Stored = r.Form
			require.Empty(t, Check(r.Form, c.stage, r.c).Next)

			c.change(&r.Form)
			require.Contains(t, Check(r.Form, c.stage, r.c).Next, c.next)
		})
	}
}
