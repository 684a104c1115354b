package tables

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/slicex"
	"gongzhi/internal/spreadsheet"
)

func TestOrdinaryValuesStopNothing(t *testing.T) {
	t.Parallel()
	const owners, homes = "楼栋,房号,建筑面积,业主,", "楼栋,房号,姓名,"
	const doors = "楼号,楼层,户号,姓名,面积;7,1,东户,陈一,80;7,1,西户,林二,80;7,2,东户,周三,80;7,2,西户,吴四,80"
	for name, test := range map[string]struct{ who, rows, subjects, has string }{
		"doors of owners":     {who: "owners", rows: doors, subjects: "陈一 林二 周三 吴四", has: "Room:东户"},
		"doors of households": {who: "households", rows: doors, subjects: "陈一 林二 周三 吴四", has: "Room:东户"},
		"a day of moving in": {
			who:      "owners",
			rows:     owners + "入住时间;1,101,80,陈一,2027.1.10",
			subjects: "陈一",
			has:      "Delivered:true",
		},
		"a kind of home": {
			who:      "owners",
			rows:     owners + "房屋性质;1,101,80,陈一,经济适用房",
			subjects: "陈一",
			has:      "Use:residential",
		},
		"no use under its heading": {
			who:      "owners",
			rows:     owners + "房屋性质;1,101,80,陈一,自住;1,102,80,林二,出租",
			subjects: "陈一 林二",
			has:      "Use:residential",
		},
		"a tenant and a contact": {
			who:      "owners",
			rows:     owners + "租户姓名,紧急联系人;1,101,80,陈一,王强,刘芳",
			subjects: "陈一",
			has:      "",
		},
		"a spouse":          {who: "owners", rows: owners + "配偶姓名;1,101,80,陈一,刘芳", subjects: "陈一", has: ""},
		"words for a phone": {who: "owners", rows: owners + "电话;1,101,80,陈一,联系不上", subjects: "陈一", has: ""},
		"only a billed area": {
			who:      "owners",
			rows:     "楼栋,房号,计费面积,业主;1,101,80,陈一",
			subjects: "陈一",
			has:      "Area:8000",
		},
		"a missing number": {
			who:      "owners",
			rows:     owners + "身份证号;1,101,80,陈一," + card(0) + ";1,102,80,林二,",
			subjects: "陈一 林二",
			has:      "",
		},
		"relatives": {
			who:      "households",
			rows:     homes + "与户主关系;1,101,林二,配偶;1,101,陈一,户主;1,102,周三,子",
			subjects: "陈一 周三",
			has:      "",
		},
		"an owner's family": {
			who:      "households",
			rows:     homes + "身份;1,101,林二,家属;1,101,陈一,业主;1,102,周三,租户",
			subjects: "陈一 周三",
			has:      "",
		},
		"empty homes": {
			who:      "households",
			rows:     homes + "状况;1,101,陈一,租户;1,102,,空置;1,103,空置,",
			subjects: "陈一",
			has:      "",
		},
		"days of registration": {
			who:      "voters",
			rows:     "姓名,年龄,登记日期;陈一,40,10月12日;林二,40,10.13",
			subjects: "陈一 林二",
			has:      "",
		},
		"a former and a new title": {
			who:      "staff",
			rows:     "单位,姓名,原任职务,当选职务;槐荫社区,陈一,网格员,主任",
			subjects: "陈一",
			has:      "community.director",
		},
		"a department": {
			who:      "list",
			rows:     "事项,类别,配合单位,指导部门;调解纠纷,协助,公安局,司法局",
			subjects: "调解纠纷",
			has:      "Department:司法局",
		},
	} {
		t.Run(name, func(t *testing.T) {
			got := importers[test.who].answered(t, gridOf(test.rows).csv(t))
			require.Empty(t, got.Bad)
			require.Empty(t, got.Doubts)
			require.ElementsMatch(t, strings.Fields(test.subjects), got.subjects)
			require.Contains(t, fmt.Sprint(got.entries), test.has)
		})
	}
}

func TestAHouseholdIsNotLeftOutWithoutAReason(t *testing.T) {
	t.Parallel()
	f := gridOf("楼栋,房号,姓名,关系;1,101,陈一,户主;1,101,林二,租户;1,102,,").csv(t)
	require.Equal(t, []int{3, 4}, importers["households"].answered(t, f).badRows())
}

func TestAnUnansweredDoorIsNoEmptyHome(t *testing.T) {
	t.Parallel()
	f := gridOf("楼栋,房号,姓名,备注;1,101,陈一,;1,102,,敲门无人;1,103,,无人居住").csv(t)
	require.Equal(t, []int{3}, importers["households"].answered(t, f).badRows())
}

func TestNobodyIsMarkedForAnOpinion(t *testing.T) {
	t.Parallel()
	for _, who := range []string{"owners", "households", "residents"} {
		for _, head := range []string{"是否同意改造", "业主意见", "表决结果"} {
			i := importers[who]
			got := i.answered(t, i.clean().with(head, "同意", "不同意", "同意", "弃权").csv(t))
			require.Empty(t, got.Doubts, head)
			require.Empty(t, got.Assumed, head)
			require.Contains(t, fmt.Sprint(got.Notes), "“不同意”（1 行）", head)
		}
	}
	reviewed := votersWith("选委会意见", "同意", "不同意", 2).csv(t)
	require.Equal(t, 2, importers["voters"].answered(t, reviewed).DoubtRows)
}

func TestASecondColumnOfNamesIsAskedAbout(t *testing.T) {
	t.Parallel()
	i := importers["households"]
	for _, rows := range []string{
		"楼栋,房号,房主姓名,电话,实际居住人,居住人电话;1,101,陈一,13800000001,陈一,13800000001;1,102,林二,13800000002,王强,13800000003",
		"楼栋,房号,房主姓名,电话,租户姓名,租户电话;1,101,陈一,13800000001,,;1,102,林二,13800000002,王强,13800000003",
	} {
		f := gridOf(rows).csv(t)
		require.Equal(t, []string{"陈一", "林二"}, i.answered(t, f, "no").subjects)
		got := i.answered(t, f, "column:户代表")
		require.Equal(t, []string{"陈一", "王强"}, got.subjects)
		require.Contains(t, got.entries[0], "13800000001")
		require.Contains(t, got.entries[1], "13800000003")
	}
}

func TestASummaryNamesEachRareValue(t *testing.T) {
	t.Parallel()
	g, rare := votersWith("近况", "在家", "", 6), strings.Fields("务工 上学 住院 探亲 参军 在押")
	for n, value := range rare {
		g[7+n][3] = value
	}
	got := importers["voters"].answered(t, g.csv(t))
	for _, value := range rare {
		require.Contains(t, fmt.Sprint(got.Assumed), "“"+value+"”（1 行）")
	}
}

func TestTwoColumnsOfTitlesAreAskedAbout(t *testing.T) {
	t.Parallel()
	f := gridOf("单位,姓名,去年职务,今年职务;槐荫社区,陈一,网格员,主任").csv(t)
	require.Contains(t, fmt.Sprint(importers["staff"].answered(t, f, "D").entries), "community.director")
}

func TestThePreviewSaysOnlyWhatMatters(t *testing.T) {
	t.Parallel()
	f := gridOf("楼栋,房号,建筑面积,业主,性别,交房日期;1,101,80,陈一,男,2020.1.2;1,102,80,林二,女,2027.1.2").csv(t)
	got := importers["owners"].answered(t, f)
	results := slicex.Map(
		got.Grid.Sheets[0].Rows,
		func(r spreadsheet.GridRow) string { return strings.Join(r.Result, " ") },
	)
	require.Equal(t, []string{"", "尚未交付，由建设单位投票"}, results)
	require.Len(t, got.Assumed, 1)
	require.Equal(t, "用途", got.Assumed[0].Column)
	require.False(t, offers(got.Assumed[0], "column:性别"))
}
