package tables

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/elections/electorate"
	"gongzhi/internal/lists"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/internal/spreadsheet"
	"gongzhi/rules"
)

// summariesOnPage returns the columns whose summaries a page shows.
func (r result) summariesOnPage() []string {
	return slicex.FilterMap(r.Assumed, func(q spreadsheet.Question) (string, bool) {
		return q.Column, offers(q, "mark") && q.Display != "none"
	})
}

func TestTheTitleOfAListSaysItsKind(t *testing.T) {
	t.Parallel()
	for title, kind := range map[string]string{
		"基层群众性自治组织减负工作事项清单":     "negative",
		"村（社区）减负清单":             "negative",
		"基层群众性自治组织负面清单":         "negative",
		"基层群众性自治组织依法协助政府工作事项清单": "assist",
		"示例自治县社区协助政府工作事项目录":     "assist",
		"基层群众性自治组织依法自治事项清单":     "duty",
		"减负后社区依法履职事项清单":         "duty",
		"基层群众性自治组织出具证明事项清单":     "",
		"示例自治区社区工作事项清单":         "",
	} {
		got := importers["list"].readWith(t, gridOf(title+";序号,事项名称;1,招商引资").csv(t), nil)
		if kind == "" {
			require.Len(t, got.Questions, 1, title)
			continue
		}
		require.Empty(t, got.Questions, title)
		require.Equal(t, kind, got.total, title)
	}
}

func TestEachSheetOfAListHasTheKindOfItsTitle(t *testing.T) {
	t.Parallel()
	i := importers["list"]
	titled := func(title, item string) grid {
		return gridOf("基层群众性自治组织" + title + ";序号,事项名称;1," + item)
	}
	alike := workbook(t, []string{"Sheet1", "Sheet2"}, titled("依法自治事项清单", "居务公开"), titled("减负工作事项清单", "招商引资"))
	require.Equal(t, "duty negative", i.answered(t, alike).total)

	three := i.answered(t, load(t, "scripts/list-three-sheets.xlsx"), "keep")
	require.Equal(t, "duty duty duty duty assist assist assist assist negative negative negative", three.total)
}

func TestAnImportWarnsBeforeItRemovesMostOfAList(t *testing.T) {
	t.Parallel()
	var current []procedure.ListItem
	for n, title := range []string{"居务公开", "调解纠纷", "居民协商"} {
		current = append(current, procedure.ListItem{No: fmt.Sprint(n + 1), Kind: "duty", Title: title})
	}

	for rows, want := range map[string][]string{
		"居务公开,职责;调解纠纷,职责":         nil,
		"居务公开,职责":                 {"职责清单现有的 3 项，导入后有 2 项移出"},
		"招商引资,负面":                 {"职责清单现有的 3 项，导入后全部移出"},
		"居务公开,协助;调解纠纷,协助;居民协商,职责": {"职责清单现有的 3 项，导入后有 2 项移出"},
	} {
		f := gridOf("事项,类别;" + rows).csv(t)
		got, err := lists.Read(t.Context(), f.name, f.content, current, nil)
		require.NoError(t, err)
		require.Equal(t, want, got.Removals, rows)
	}
}

func TestAnImportWarnsBeforeItRemovesMostOfARoll(t *testing.T) {
	t.Parallel()
	for _, add := range []bool{false, true} {
		homes := ballot.Occasion{Counting: rules.ByHousehold, Day: today}
		read := func(g grid) ballot.Report {
			f := g.csv(t)
			report, err := ballot.ReadRoll(t.Context(), f.name, f.content, homes, ballot.DefaultLimits())
			require.NoError(t, err)
			return report
		}
		homes.Current = read(importers["households"].clean()).Lines
		require.Empty(t, read(importers["households"].clean()[:4]).Removals)

		homes.Add = add
		require.Equal(t, add, read(gridOf("楼栋,房号,户主;2,101,王建国")).Removals == nil)

		voters := electorate.Occasion{Day: today, Mode: rules.AllVoters, Add: add}
		voters.Current = []electorate.Elector{{No: "1", Name: "陈一"}, {No: "2", Name: "林二"}}
		f := gridOf("姓名,身份证号;王建国," + card(9)).csv(t)
		report, err := electorate.Read(t.Context(), f.name, f.content, voters)
		require.NoError(t, err)
		require.Equal(t, add, report.Removals == nil)
	}
}

func TestPeopleWhoVoteElsewhereAreMarked(t *testing.T) {
	t.Parallel()
	i := importers["voters"]
	for _, c := range []struct {
		head, usual, odd string
		marked           int
	}{
		{"在户籍地参选", "", "√", 3}, {"回原籍参加选举", "否", "是", 3}, {"单位参选", "", "1", 3}, {"在本社区参选", "√", "", 3},
		{"本村参选", "是", "否", 3}, {"参选地", "本社区", "户籍地", 3}, {"参选地点", "槐荫社区", "杭州", 3},
		{"在何处参加选举", "居住地", "上海", 3}, {"备注", "", "户籍地参选", 3}, {"参选地", "户籍地", "本社区", 6},
		{"投票方式", "现场", "委托", 0}, {"选区", "第一选区", "第二选区", 0}, {"工作单位", "无", "外地单位", 0},
	} {
		got := i.readWith(t, votersWith(c.head, c.usual, c.odd, 3).csv(t), nil)
		require.Empty(t, got.Questions, "%+v", c)
		require.Equal(t, c.marked, got.DoubtRows, "%+v", c)
	}

	ticks := load(t, "scripts/voters-ticks.xlsx")
	got := i.readWith(t, ticks, nil)
	require.Equal(t, []int{5, 9, 12}, slices.Compact(got.doubtfulRows()))
	require.Empty(t, got.summariesOnPage())
	require.Len(t, i.answered(t, ticks, "~none").subjects, 11)
}

func TestTheQuestionsOfAnOnlineFormAreHeadings(t *testing.T) {
	t.Parallel()
	i := importers["voters"]
	got := i.answered(t, load(t, "scripts/voters-form.xlsx"))
	require.Contains(t, got.total, "in 3 groups")
	require.Contains(t, strings.Join(got.entries, "\n"), "Kind:resident")

	for _, head := range []string{"Q4.您所在的居民小组是？", "（4）组别【单选题】", "四、请选择您的网格"} {
		g := votersWith("序号", "1", "2", 2).set(0, 2, head).set(1, 2, "2组")
		require.Equal(t, "8 voters in 2 groups", i.answered(t, g.csv(t)).total, head)

		// A row without a group makes the column doubtful.
		gap := i.readWith(t, g.set(2, 2, "").csv(t), nil)
		require.Len(t, gap.Questions, 1, head)
	}
}

func TestAWishToMoveSomethingStopsNoImport(t *testing.T) {
	t.Parallel()
	for remark, questions := range map[string]int{
		"楼下杂物请搬走": 0, "希望垃圾站搬迁": 0, "楼道里的电动车要搬离": 0,
		"已搬走": 1, "搬走": 1, "户口迁出，请核实": 1, "请注意此人搬走了": 1, "户主去世，杂物请搬走": 1,
	} {
		g := grid{{"楼栋", "房号", "户主", "诉求"}, {"1", "101", "陈一", "无"}, {"1", "102", "林二", remark}}
		require.Len(t, importers["households"].readWith(t, g.csv(t), nil).Questions, questions, remark)
	}
}

func TestAPageShowsOnlySummariesThatMayMatter(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		head, usual, odd string
		isShown          bool
	}{
		{"学位", "学士", "硕士", false}, {"来源", "微信", "手机提交", false}, {"住房性质", "自有", "租住", false},
		{"片区", "东片", "西片", false}, {"与户主关系", "配偶", "子女", false}, {"党员", "", "是", false},
		{"备注", "", "长期在外", true}, {"现状", "", "服兵役", true}, {"另有安排", "", "√", true}, {"居住情况", "在家", "养老院", true},
	} {
		got := importers["voters"].readWith(t, votersWith(c.head, c.usual, c.odd, 3).csv(t), nil)
		require.True(t, slices.ContainsFunc(got.Assumed, func(q spreadsheet.Question) bool {
			return offers(q, "mark")
		}), "%+v", c)
		require.Equal(t, c.isShown, len(got.summariesOnPage()) > 0, "%+v", c)
	}

	require.Empty(t,
		importers["households"].readWith(t, load(t, "scripts/households-visits.xlsx"), nil).summariesOnPage())
}

func TestPeopleBelowTheirTitleAreOfferedBesideAColumnOfTitles(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		file
		people []string
	}{
		"the titles of others": {load(t, "scripts/staff-liaison.xlsx"), []string{"孙兰珍", "王永珍", "钱建国"}},
		"their own titles":     {gridOf("社区,负责人,职务;槐荫社区,王建国,网格员").csv(t), []string{"王建国"}},
	} {
		got, err := readStaffOfDistrict(c.name, c.content, nil)
		require.NoError(t, err)
		require.Empty(t, got.subjects, name)
		require.Contains(t, got.Left[0].Why, "表中无“姓名”列", name)

		asked := got.Questions
		require.Len(t, asked, 1, name)
		got, err = readStaffOfDistrict(c.name, c.content, map[string]string{asked[0].ID: "yes"})
		require.NoError(t, err)
		require.Equal(t, c.people, got.subjects, name)
		require.Empty(t, got.Bad, name)
	}
}

func TestAnUnusedColumnMayTellHomesApart(t *testing.T) {
	t.Parallel()
	floors := load(t, "scripts/owners-floors.csv")
	got := importers["owners"].answered(t, floors, "part:楼层:层数")
	require.Len(t, got.entries, 18)
	require.Empty(t, got.Bad)
	require.NotContains(t, got.Unused, "层数")

	for name, c := range map[string]struct {
		who, rows string
		answers   []string
		entries   int
	}{
		"households": {
			who:     "households",
			rows:    "楼栋,门,房号,户主;1,东,101,陈一;1,东,102,林二;1,西,101,周三;1,西,102,吴四",
			answers: []string{"~part:单元:门"},
			entries: 4,
		},
		"floors written once": {
			who:     "delegates",
			rows:    "楼栋,几楼,房号,姓名;1,一楼,左,陈一;1,,右,林二;1,二楼,左,周三;1,,右,吴四",
			answers: []string{"yes", "~part:楼层:几楼"},
			entries: 4,
		},
		"other areas": {
			who:     "owners",
			rows:    "楼栋,F,房号,面积,业主;1,1,左,80,陈一;1,1,右,81,林二;1,2,左,82,周三;1,2,右,83,吴四",
			answers: []string{"~part:楼层:f"},
			entries: 4,
		},
		"co-owners too": {
			who:     "owners",
			rows:    "楼栋,F,房号,面积,业主;1,1,左,80,陈一;1,1,右,80,林二;1,2,左,80,周三;1,2,右,80,吴四;1,2,右,80,郑五",
			answers: []string{"part:楼层:f", "yes"},
			entries: 4,
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			got := importers[c.who].answered(t, gridOf(c.rows).csv(t), c.answers...)
			require.Empty(t, got.Bad)
			require.Len(t, got.entries, c.entries)
		})
	}

	serials := gridOf("序号,楼栋,房号,面积,业主;1,1,101,80,陈一;2,1,101,80,林二;3,1,102,80,周三").csv(t)
	require.Len(t, importers["owners"].readWith(t, serials, nil).Questions[0].Choices, 2)
}
