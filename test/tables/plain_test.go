package tables

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestWhatATableMakesPlainIsAssumed(t *testing.T) {
	t.Parallel()
	const owners = "楼栋,房号,建筑面积,业主"
	for name, c := range map[string]struct{ who, rows, has string }{
		"a total below empty codes": {"owners", "编号," + owners + ";,1,101,80,陈一;合计,,,80,", "Code:1-101"},
		"an address as a room":      {"owners", "房间名称,面积,业主;2-101,80,陈一", "Building:2"},
		"the shape of an address":   {"owners", "资源,面积,业主;2-1-101,80,陈一", "Building:2"},
		"the shape of names":        {"households", "楼栋,房号,受访人;1,101,王强;1,102,刘芳", "王强"},
		"a longer heading":          {"list", "准入事项,类别,主要依据;调解纠纷,协助,调解法", "Basis:调解法"},
		"a phone's longer heading":  {"households", "楼栋,房号,户主,户主电话;1,101,陈一,13800000001", "13800000001"},
		"a general footer":          {"owners", owners + ";1,101,80,陈一;注：迁入迁出请及时上报", "陈一"},
		"a home that is let":        {"owners", owners + ",使用情况;1,101,80,陈一,自住;1,102,80,林二,租户", "林二"},
		"a refusal to pay":          {"owners", owners + ",备注;1,101,80,陈一,;1,102,80,林二,不参加出资", "林二"},
		"a wrong phone":             {"owners", owners + ",备注;1,101,80,陈一,;1,102,80,林二,电话有误", "林二"},
		"a visit":                   {"owners", owners + ",走访结果;1,101,80,陈一,;1,102,80,林二,无人在家", "林二"},
		"the shape of codes":        {"owners", "楼栋,资源,面积,业主;2,2-1-101,80,陈一", "Code:2-1-101"},
		"an area's longer heading":  {"owners", "楼栋,房号,房产证面积,套内面积,业主;2,101,80,60,陈一", "Area:8000"},
		"a suggestion":              {"owners", owners + ",意见;1,101,80,陈一,;1,102,80,林二,建议取消门禁", "林二"},
		"co-owners with shares":     {"owners", owners + ",份额;1,101,80,陈一,1/2;1,101,80,林二,1/2", "林二"},
		"work about deaths":         {"list", "事项,类别,备注;核实人口,协助,涉及死亡证明", "核实人口"},
		"a contact":                 {"voters", "姓名,身份证号,联系人;陈一," + card(0) + ",王强", "陈一"},
	} {
		t.Run(name, func(t *testing.T) {
			got := importers[c.who].answered(t, gridOf(c.rows).csv(t))
			require.Empty(t, got.Bad)
			require.Empty(t, got.Doubts)
			require.Contains(t, fmt.Sprint(got.entries), c.has)
		})
	}
}

func TestARemarkConcernsOnlyItsRow(t *testing.T) {
	t.Parallel()
	for remark, questions := range map[string]int{"已故，家属告知": 1, "上月走了": 1, "已在女儿那边登记": 0, "2023年过户，已更新": 0} {
		g := votersWith("备注", "", remark, 1).set(1, 3, "组长").set(2, 3, "电话确认参选")
		got := importers["voters"].readWith(t, g.csv(t), nil)
		require.Len(t, got.Questions, questions, remark)
		require.Equal(t, []int{8}, got.doubtfulRows(), remark)
	}
}

func TestEachSheetHasItsOwnColumns(t *testing.T) {
	t.Parallel()
	homes, sums := gridOf("房号,户型,业主,面积;101,三室一厅,陈一,80"), gridOf("楼栋,户数,面积;1,2,140")
	for _, head := range []string{"铺号", "编号"} {
		shops := gridOf("楼栋," + head + ",业主,面积;1号楼,S01,林二,60")
		got := importers["owners"].answered(t, workbook(t, []string{"1号楼", "商铺", "统计"}, homes, shops, sums))
		require.Equal(t, []string{"陈一", "林二"}, got.subjects, head)
	}
}

func TestAChangeOfPeopleIsMarked(t *testing.T) {
	t.Parallel()
	for who, rows := range map[string]string{
		"owners": "楼栋,房号,面积,业主,变更后;1,101,80,陈一,;1,102,80,林二,王强",
		"staff":  "单位,姓名,职务,备注;槐荫社区,陈一,网格员,;槐荫社区,林二,书记,拟任，公示中",
	} {
		require.Equal(t, []int{3}, importers[who].readWith(t, gridOf(rows).csv(t), nil).doubtfulRows(), who)
	}
}

func TestAnEmptyFileIsCalledEmpty(t *testing.T) {
	t.Parallel()
	_, err := importers["voters"].read("a.xlsx", nil, nil)
	require.ErrorContains(t, err, "内容为空")
}
