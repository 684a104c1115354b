package tables

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"
)

const fourOwners = "序号,楼栋,房号,面积,业主;1,1,101,80,陈一;2,1,102,80,林二;3,1,201,80,王强;4,1,202,80,刘芳;"

func TestANoteMarksTheRowsThatItNumbers(t *testing.T) {
	t.Parallel()
	for note, rows := range map[string][]int{
		"注：序号1、3另有安排":            {2, 4},
		"注：序号２－４另有安排":            {3, 4, 5},
		"填表说明：第二户另有安排":           {3},
		"注：1号至3号另有安排":            {2, 3, 4},
		"注：2、4另有安排":              {3, 5},
		"注：102至202室另有安排":         {3, 4, 5},
		"注：201另有安排":              {4},
		"注：最后两户另有安排":             {4, 5},
		"注：1、本表共4户，截至3月2号":       nil,
		"注：示例路3号，即4号院":           nil,
		"注：依据示办〔2026〕2号":         nil,
		"注：1-3号楼第2批，2026-01-02填": nil,
	} {
		require.ElementsMatch(t, rows,
			importers["owners"].readWith(t, gridOf(fourOwners+note).csv(t), nil).doubtfulRows(), note)
	}
}

func TestANoteAgainstSomeRowsIsAsked(t *testing.T) {
	t.Parallel()
	for _, note := range []string{"注：序号3不在本社区", "注：斜体为迁出", "注：老王已去世，请核实", "注：二层不计入"} {
		require.Len(t, importers["owners"].readWith(t, gridOf(fourOwners+note).csv(t), nil).Questions, 1, note)
	}
}

func TestDoubtsThatOnlyMark(t *testing.T) {
	t.Parallel()
	const owners = "楼栋,房号,面积,业主,意见;1,101,80,陈一,同意;1,102,80,"
	for name, c := range map[string]struct{ who, rows string }{
		"a transfer among opinions": {"owners", owners + "林二,去年过户后买家同意"},
		"a sale among opinions":     {"owners", owners + "林二,房子已出售"},
		"a reviewer's opinion":      {"owners", "楼栋,房号,面积,业主,复核意见;1,101,80,陈一,合格;1,102,80,林二,不合格"},
		"a picture in a name":       {"owners", owners + "林二✅,同意"},
		"a death in a household":    {"households", "楼栋,房号,户主,备注;1,101,陈一,;1,102,林二,老伴去世，独居"},
		"a day as a number":         {"staff", "单位,姓名,职务,任职日期;槐荫社区,陈一,网格员,;槐荫社区,林二,网格员,46085"},
	} {
		t.Run(name, func(t *testing.T) {
			got := importers[c.who].readWith(t, gridOf(c.rows).csv(t), nil)
			require.Empty(t, got.Questions)
			require.Equal(t, []int{3}, got.doubtfulRows())
		})
	}
}

func TestOnlyTheOwnersPhoneIsRead(t *testing.T) {
	t.Parallel()
	const row = ";1,101,80,陈一,13800000001,王强,13900000002"
	for _, g := range []grid{
		gridOf("楼栋,房号,面积,产权人信息,,承租人信息,;,,,姓名,电话,姓名,电话" + row),
		gridOf("楼栋,房号,面积,业主,电话,租户,电话"+row).set(1, 4, "13,800,000,001"),
	} {
		got := fmt.Sprint(importers["owners"].answered(t, g.csv(t)).entries)
		require.Contains(t, got, "13800000001")
		require.NotContains(t, got, "13900000002")
	}
}

func TestAssumptionsAreUseful(t *testing.T) {
	t.Parallel()
	for who, c := range map[string]struct{ rows, has string }{
		"voters":     {"姓名,身份证号,类别;陈一," + card(0) + ",", "本地户籍"},
		"list":       {"序号,事项;一、协助事项;1,调解纠纷;二、不应由社区承担的事项;1,行政执法", "不应由社区承担"},
		"owners":     {"楼栋,房号,业主,面积;1,101,陈一,80;,;楼栋,房号,面积,业主;2,101,80,林二", "行起的表"},
		"households": {"楼栋,房号,姓名,与户主关系;1,101,陈一,户主;1,101,林二,妻;1,102,王强,户主", "由户主代表"},
	} {
		t.Run(who, func(t *testing.T) {
			got := importers[who].answered(t, gridOf(c.rows).csv(t))
			require.Empty(t, got.Bad)
			require.Contains(t, fmt.Sprint(got.Assumed), c.has)
			require.NotContains(t, fmt.Sprint(got.Assumed), "“妻”")
		})
	}
}

func TestRemarksThatMostlySayWhoCountsAreAsked(t *testing.T) {
	t.Parallel()
	g := gridOf("楼栋,房号,面积,姓名,备注;1,101,80,陈一,业主;1,102,80,林二,业主;1,201,80,王强,家属")
	require.Len(t, importers["owners"].readWith(t, g.csv(t), nil).Questions, 1)
}
