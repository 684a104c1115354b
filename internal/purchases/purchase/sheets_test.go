package purchase

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/rules"
)

// sheeted is 居家养老 with the sheets of all members in place of their sums: 76.2, 73.5 and 74.6 points on average.
func sheeted(t *testing.T) Form {
	f := homeCare(t)
	f.Criteria = []purchases.Criterion{{Name: "服务方案", Most: 50}, {Name: "同类业绩", Most: 30, Objective: true}}
	for i := range f.Offers {
		f.Offers[i].Points = ""
	}

	for i, judge := range f.Judges {
		for bidder, plan := range map[string]float64{"甲": 46.2, "乙": 43.5, "丙": 44.6} {
			mark := plan + float64(i-2) // their mean stays
			f.Sheets = append(f.Sheets, purchases.ScoreSheet{
				Expert: judge.Name,
				Bidder: bidder,
				Marks:  fmt.Sprintf("%.1f  30", mark),
				Total:  fmt.Sprintf("%.1f", mark+30),
			})
		}
	}

	return f
}

// TestSheets: the sheets say the same as their sums, and a mistake in one of them is found.
func TestSheets(t *testing.T) {
	t.Parallel()
	c := contextOf(t, "2026-10-12")
	rule, err := rules.NewPurchaseRule(c.Pack.Values())
	require.NoError(t, err)
	summed, err := homeCare(t).Ranked(rule)
	require.NoError(t, err)
	ranked, err := sheeted(t).Ranked(rule)
	require.NoError(t, err)
	require.Equal(t, summed, ranked)

	for name, r := range map[string]struct {
		spoil func(*Form)
		says  string
	}{
		"a wrong sum":              {func(f *Form) { f.Sheets[0].Total = "77" }, "各项评分之和为"},
		"beyond the table":         {func(f *Form) { f.Sheets[0].Marks = "50.5 30" }, "须在 0 至 50.00 分之间"},
		"no number":                {func(f *Form) { f.Sheets[0].Marks = "46.2 三十" }, "最多保留两位小数"},
		"a mark is missing":        {func(f *Form) { f.Sheets[0].Marks = "46.2 _" }, "尚未填写完整"},
		"a sheet is missing":       {func(f *Form) { f.Sheets = f.Sheets[1:] }, "缺少"},
		"none at all":              {func(f *Form) { f.Sheets = nil }, "请录入"},
		"objective marks differ":   {func(f *Form) { f.Sheets[0].Marks, f.Sheets[0].Total = "40 29", "69" }, "客观"},
		"the table is not of 100":  {func(f *Form) { f.Criteria[0].Most = 49 }, "须为 100 分"},
		"somebody who is no judge": {func(f *Form) { f.Sheets[0].Expert = "六" }, "评委或供应商不属于本次采购"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f, said := sheeted(t), []string{}
			r.spoil(&f)
			for _, found := range Check(f, Reported, contextOf(t, "2026-10-12")).Findings {
				if found.Level == procedure.Block {
					said = append(said, found.Message)
				}
			}
			require.Contains(t, strings.Join(said, "；"), r.says)
		})
	}
	f := sheeted(t)
	f.Offers = f.Offers[1:]
	ranked, err = f.Ranked(rule)
	require.NoError(t, err, "the sheets of a supplier that has left are ignored")
	require.Len(t, ranked, 2)
}

func TestAMarkThatHasLostADigitIsPointedOut(t *testing.T) {
	t.Parallel()
	for marks, warnings := range map[string]int{"4 20": 1, "24 20": 0, "34 2": 1} {
		ch := checker{}
		for expert, own := range map[string]string{"甲": "34 20", "乙": "33 18", "丙": marks} {
			ch.form.Sheets = append(ch.form.Sheets, purchases.ScoreSheet{
				Expert: expert,
				Bidder: "示例",
				Marks:  own,
				Total:  "50",
			})
		}
		ch.warnOfOutlyingMarks()
		require.Len(t, ch.Findings, warnings, marks)
	}
}
