package indicators

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
)

func TestFormula(t *testing.T) {
	t.Parallel()
	formula := func(title string, of []procedure.Procedure) string {
		one, isKnown := Default("XW").Find(title)
		require.True(t, isKnown, title)
		return one.Source.Formula(of)
	}
	const satisfied = "「报事」本期回访答复为「满意」的次数 ÷（本期回访的答复次数 + 已超期而尚无回访答复的件数）；" +
		"每件只计最后一轮答复；答复和超过全程时限的办件，均计入发起和经办的各单位；答复为「已核实」的不计"
	for title, want := range map[string]string{
		"报事满意率":   satisfied,
		"报事按期办理率": "「报事」本期按期办理的待办数 ÷（本期结束的有期限待办数 + 超期未办的待办数）；事后补录和超期后转出的只计入分母",
		"召开联席会议":  "「联席会议」本期办结的件数，不含未通过、不予受理、撤销、失效和终止的办件",
		"结对的驻区单位": "台账「驻区单位」期末结对中的条数",
		"收集的需求":   "台账「需求清单」期末累计的条数",
		"项目销号率":   "台账「项目清单」期末已销号的条数 ÷ 期末的全部条数",
	} {
		require.Equal(t, want, formula(title, catalog))
	}
	require.Contains(t, formula("报事满意率", nil), "「我要报事」本期所选环节答复为所选结果的次数 ÷")

	// A resident can reopen a case only if the stage has an answer for residents.
	asked := catalog[0]
	asked.Stages = slices.Clone(asked.Stages)
	asked.Stages[0].Options = slices.Clone(asked.Stages[0].Options)
	asked.Stages[0].Options[0].Resident = "解决了，满意"
	require.Equal(t, satisfied+"；办结后居民要求重办的，不论答复为何，只计入分母", formula("报事满意率", []procedure.Procedure{asked}))
}
