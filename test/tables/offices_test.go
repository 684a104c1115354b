package tables

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/lists"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/internal/spreadsheet"
	"gongzhi/internal/staff"
)

// TestTablesOfOffices reads ordinary tables (o) with few marks, and hard ones (h) to their right totals. The first keep
// of a voters' roll answers that it names another community than the one that imports it.
func TestTablesOfOffices(t *testing.T) {
	t.Parallel()
	kinds := func(kind string, n int) string { return strings.Repeat(kind+" ", n) }
	for name, c := range map[string]struct {
		who, answers, total string
		marks               int
	}{
		"o01-owner.xls":      {"owners", "", "40 heads, 4161 of 4161 m²", 0},
		"o02-owner.xlsx":     {"owners", "", "40 heads, 4161 of 4161 m²", 1},
		"o03-owner.xlsx":     {"owners", "", "42 heads, 4438 of 4438 m²", 0},
		"o04-household.xlsx": {"households", "", "40 heads, 0 of 0 m²", 0},
		"o05-voter.xls":      {"voters", "keep", "60 voters in 3 groups", 0},
		"o06-voter.xlsx":     {"voters", "keep", "63 voters in 3 groups", 0},
		"o07-voter.xls":      {"voters", "keep", "40 voters in 1 groups", 0},
		"o11-list.xls":       {"list", "", kinds("duty", 6) + kinds("assist", 6) + kinds("negative", 4), 0},
		"o12-list.xlsx":      {"list", "", kinds("assist", 6), 0},
		"h03-voter.xlsx":     {"voters", "not:0 keep ~none", "16 voters in 1 groups", 0},
		"h04-owner.xlsx":     {"owners", "~none", "12 heads, 1248 of 1248 m²", 0},
		"h07-list.xlsx":      {"list", "not:0 ~keep ~none", kinds("assist", 6), 0},
		"h08-owner.xlsx":     {"owners", "", "12 heads, 1248 of 1410 m²", 5},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			got := importers[c.who].answered(t, load(t, "offices/"+name), strings.Fields(c.answers)...)
			require.Empty(t, got.Bad)
			require.Equal(t, strings.TrimSpace(c.total), got.total)
			require.Equal(t, c.marks, got.DoubtRows, "%+v", got.Doubts)
		})
	}
}

func TestStaffTablesOfOffices(t *testing.T) {
	t.Parallel()
	known := staff.Known{
		Area:  "/XW/",
		Today: today.String(),
		Users: map[string]record.User{},
		Own:   map[string]bool{},
		Units: map[string]record.Unit{
			"XW": {Code: "XW", Name: "星梧区", Level: procedure.District, Path: "/XW/", District: "XW"},
		},
	}
	for name, want := range map[string]struct{ left, marks int }{
		"o08-staff.xlsx": {0, 0}, "o09-staff.xls": {0, 0}, "o10-staff.xlsx": {0, 6}, "h06-staff.xlsx": {2, 0},
	} {
		f := load(t, "offices/"+name)
		got, err := staff.Read(t.Context(), f.name, f.content, nil, known)
		require.NoError(t, err)
		require.Empty(t, got.Bad, name)
		require.Equal(t, want.left, got.LeftRows, name)
		assert.Equal(t, want.marks, got.DoubtRows, name)
		for _, d := range got.Doubts {
			require.NotContains(t, got.Unused, d.Column, name)
		}
	}
}

func TestTheShapeOfAColumnMarksItsRows(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		head, usual, odd string
		odds, marked     int
		summarized       bool
	}{
		{head: "在外地登记", odd: "√", odds: 4, marked: 4},
		{head: "是否已网签", usual: "是", odd: "否", odds: 2, marked: 2},
		{head: "审核", usual: "√", odds: 2, marked: 2},
		{head: "票数", usual: "1", odd: "0", odds: 1, marked: 1},
		{head: "另有安排", odd: "√", odds: 4, summarized: true},
		{head: "办结日", odd: "2026-01-02", odds: 3, summarized: true},
		{head: "在别处", usual: "否", odd: "是", odds: 3, marked: 3},
		{head: "人员状态", usual: "正常", odd: "在押", odds: 1, marked: 1},
		{head: "备注", odd: "已换门禁", odds: 1, summarized: true},
		{head: "人员状态", usual: "在家", odd: "参军", odds: 2, marked: 2},
		{head: "编制", usual: "在编", odd: "借用", odds: 2, summarized: true},
		{head: "是否连任", usual: "是", odd: "否", odds: 2, summarized: true},
		{head: "社工证", usual: "无", odd: "初级", odds: 2, summarized: true},
		{head: "备注", odd: "已退休", odds: 1, summarized: true},
		{head: "备注", odd: "已回老家", odds: 1, marked: 1},
		{head: "备注", odd: "楼长", odds: 2, summarized: true},
		{head: "备用电话", odd: "13800000000", odds: 2, summarized: true},
		{head: "党员", odd: "是", odds: 2, summarized: true},
		{head: "维修资金", odd: "未缴", odds: 2, summarized: true},
		{head: "退役军人", odd: "是", odds: 2, summarized: true},
		{head: "装修日期", odd: "2025-03-01", odds: 2, summarized: true},
		{head: "本人到场", usual: "是", odd: "否", odds: 5, summarized: true},
		{head: "编制", usual: "在编", odd: "借用", odds: 4, summarized: true},
		{head: "兵役状况", usual: "未服兵役", odd: "已服兵役", odds: 1, summarized: true},
		{head: "户籍类型", usual: "本地", odd: "非本地", odds: 2, summarized: true},
		{head: "学位", usual: "学士", odd: "硕士", odds: 4, summarized: true},
		{head: "片区", usual: "东片", odd: "西片", odds: 5},
		{head: "资格审查", usual: "不合格", odd: "合格", odds: 2, marked: 6},
	} {
		got := importers["voters"].readWith(t, votersWith(c.head, c.usual, c.odd, c.odds).csv(t), nil)
		require.Empty(t, got.Questions, "%+v", c)
		require.Equal(t, c.marked, got.DoubtRows, "%+v", c)
		require.Equal(t, c.summarized, slices.ContainsFunc(got.Assumed, func(q spreadsheet.Question) bool {
			return offers(q, "mark")
		}), "%+v", c)
	}
}

func TestRowsThatAreNoHomesOfTheEstateAreMarked(t *testing.T) {
	t.Parallel()
	i := importers["owners"]
	for place, heads := range map[string]int{
		"地下车位,1,80":     4,
		"1,车位01,80":     4,
		"1,储藏室3,80":     5,
		"商业街,101,80":    5,
		"1,S1,80":       5,
		"1,901,12":      5,
		"银杏公馆7栋,101,80": 5,
	} {
		g := grid{{"楼栋", "房号", "建筑面积", "业主"}}
		for n, name := range subjects {
			g = append(g, []string{"1", room(n), "80", name})
		}
		f := append(g, strings.Split(place+",郑五", ",")).csv(t)
		got := i.answered(t, f)
		require.Equal(t, []int{6}, got.doubtfulRows(), place)
		require.Contains(t, got.total, fmt.Sprint(heads, " heads"), place)
		require.Equal(t, subjects, i.answered(t, f, "~none").subjects, place)
	}

	phases := grid{
		{"小区", "楼栋", "房号", "建筑面积", "业主"},
		{"云杉苑一期", "1", "101", "80", "陈一"},
		{"云杉苑二期", "1", "101", "80", "林二"},
	}
	require.Empty(t, i.answered(t, phases.csv(t)).Doubts)
}

func TestEverySheetGetsATab(t *testing.T) {
	eachImporter(t, func(t *testing.T, i importer, clean result) {
		g := i.clean()
		unknown := slices.Clone(g[0])
		for at := range unknown {
			unknown[at] = "栏目" + string([]rune("甲乙丙丁戊己庚")[at])
		}
		f := workbook(t, []string{"Sheet1", "Sheet2", "封面"}, g[:3], grid{unknown, g[3], g[4]}, grid{{"示例区"}, {"2026"}})
		first := i.readWith(t, f, nil)
		require.Len(t, first.Grid.Sheets, 3)
		changes := map[string]string{}
		for at, c := range first.Grid.Sheets[1].Columns {
			changes[c.ID] = clean.Grid.Sheets[0].Columns[at].Meaning
		}
		require.Equal(t, clean.entries, i.readWith(t, f, changes).entries)
	})
}

func TestASheetThatIsNotUnderstoodRemovesNothing(t *testing.T) {
	t.Parallel()
	current := []procedure.ListItem{
		{No: "7", Kind: "duty", Title: "居务公开"},
		{No: "8", Kind: "duty", Title: "旧事项"},
		{No: "9", Kind: "negative", Title: "招商引资"},
	}
	f := workbook(t, []string{"一", "二"}, grid{{"事项", "类别"}, {"调解纠纷", "职责"}}, grid{{"条", "目"}, {"1", "居务公开"}})
	got, err := lists.Read(t.Context(), f.name, f.content, current, nil)
	require.NoError(t, err)
	require.Empty(t, got.Questions)
	require.Equal(t, []string{"调解纠纷", "居务公开", "招商引资"},
		slicex.Map(got.OwnItems(), func(i procedure.ListItem) string { return i.Title }))
}

func TestAChoiceToStopLeavesTheQuestionOpen(t *testing.T) {
	t.Parallel()
	i, f := importers["households"], grid{{"楼栋", "房号", "户主"}, {"1", "101", "陈一"}, {"注：带△者已迁出"}}.csv(t)
	q := i.readWith(t, f, nil).Questions[0]
	require.Equal(
		t,
		1,
		spreadsheet.CountUnanswered(i.readWith(t, f, map[string]string{q.ID: q.Choices[1].Value}).Questions),
	)
}

func TestAnotherColumnIsNotTakenForTheItems(t *testing.T) {
	t.Parallel()
	for who, text := range map[string]string{
		"contract": "序号,服务内容,验收标准,完成日期,金额;1,照护,每月一次,2027-05-31,1000",
		"list":     "序号,类别,牵头部门;1,协助,民政局",
	} {
		assert.NotEmpty(t, importers[who].readWith(t, gridOf(text).csv(t), nil).Questions, who)
	}
}

func TestAListKeepsItsItemsUnlessTheUnreadSheetIsACoverOrUnticked(t *testing.T) {
	t.Parallel()
	current := []procedure.ListItem{{No: "9", Kind: "negative", Title: "招商引资"}}
	for _, c := range []struct {
		other    string
		unticked bool
		items    int
	}{
		{"示例区;2026", false, 1}, {"条,目;1,居务公开", false, 2}, {"条,目;1,居务公开", true, 1},
		{"条目;" + strings.Repeat("街面执法;", 12) + "招商引资", false, 2},
	} {
		f, answers := workbook(t, []string{"一", "二"}, gridOf("事项,类别;调解纠纷,职责"), gridOf(c.other)), map[string]string{}
		got, err := lists.Read(t.Context(), f.name, f.content, current, nil)
		require.NoError(t, err)
		if c.unticked {
			answers[got.Grid.Sheets[1].ID] = spreadsheet.NotImported
			got, err = lists.Read(t.Context(), f.name, f.content, current, answers)
			require.NoError(t, err)
		}
		require.Len(t, got.OwnItems(), c.items, "%+v", c)
	}
}

func TestSubtotalsTellNamesakesApart(t *testing.T) {
	t.Parallel()
	known := staff.Known{
		Area:  "/XW/",
		Today: today.String(),
		Users: map[string]record.User{},
		Own:   map[string]bool{},
		Units: map[string]record.Unit{
			"XW": {Code: "XW", Name: "星梧区", Level: procedure.District, Path: "/XW/", District: "XW"},
		},
	}
	f := gridOf("街道,单位,姓名,岗位;东关街道,新华社区,陈一,网格员;西关街道,新华社区,林二,网格员").csv(t)
	got, err := staff.Read(t.Context(), f.name, f.content, nil, known)
	require.NoError(t, err)
	require.Equal(
		t,
		[]spreadsheet.Subtotal{{Name: "东关街道新华社区", Count: 1}, {Name: "西关街道新华社区", Count: 1}},
		got.Subtotals.Groups,
	)
}
