package admission

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestAnApplicationOfVersion2KeepsItsStrictDatesAndItsPayment(t *testing.T) {
	t.Parallel()
	const tooSoon = "block admission.lead start 须在开始前 30 个工作日申请：今天申请，最早可从 2026年12月14日（周一） 开始。如需提前，请填写「期望开始日期」，由联席会议决定"

	for name, row := range map[string]formCase{
		"the lead time is kept":    {func(*Form) {}, ""},
		"a start one day too soon": {func(f *Form) { f.Start = day("2026-12-13") }, tooSoon},
		"a start yesterday": {
			func(f *Form) { f.Start = day("2026-11-01") },
			"block form.start_past start 开始日期 2026年11月1日（周日） 已过",
		},
		"a start in the sixth year": {
			func(f *Form) { f.Start, f.End = day("2032-01-01"), day("2032-02-01") },
			"block form.date_far start 开始日期过晚，最迟为 2031 年 12 月 31 日，请核对年份",
		},
		"an end on the first day": {
			func(f *Form) { f.End = f.Start },
			"block form.end_before_start end 结束日期须在开始日期之后",
		},
		"no funds": {func(f *Form) { f.Fen = 0 }, "warn admission.unfunded fen 本事项无经费：按费随事转的要求，社区可拒绝接收"},
	} {
		f := changed(row.change)
		f.Version = 2
		requireObjections(t, row.want, Check(f, district()), name)
	}
}

func TestTheJointReviewOfVersion1IsDueWithTheDecision(t *testing.T) {
	t.Parallel()
	plan := records{}.check(t, encode(changed(func(f *Form) { f.Version = 0 })), clerk()).Plan

	require.Equal(t, JointReview.Name, plan[3].Stage)
	require.Equal(t, plan[4].DueDay, plan[3].DueDay)
}
