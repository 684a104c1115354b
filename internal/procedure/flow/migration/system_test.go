package migration

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/flowtest"
)

func TestACaseThatASystemHasStaysWithItsTerms(t *testing.T) {
	t.Parallel()
	d := flowtest.SystemOrder(t, "{name: result, ask: {$SYSTEM, answers: [{answer: done, label: 已办好}]}}",
		"{name: over, end: {state: completed, text: 已办结}}")
	at := standing(d, flow.Values{{Name: "matter", Is: "路灯不亮"}})
	for want, change := range map[string]func(*flow.Stage){
		"": func(s *flow.Stage) { s.Answers[0].Label = "已修复" },
		"本办件已交「平台」处理，新版已改为「省平台」":        func(s *flow.Stage) { s.System = "省平台" },
		"本办件已交「平台」处理，新版修改了其答复「结果」所用的代码": func(s *flow.Stage) { s.Answers[0].Answer = "fixed" },
	} {
		next := changed(t, d, func(d *flow.Definition) { change(d.Order[0].Ask) })
		require.Equal(t, want, Migrate(d, next, at, flow.Refit{Facts: at.Facts}).Refusal)
	}
}
