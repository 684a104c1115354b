package lists

import (
	"context"
	"testing"

	"github.com/stretchr/testify/require"
	"github.com/xuri/excelize/v2"

	"gongzhi/internal/procedure"
	"gongzhi/internal/spreadsheet"
)

func read(t testing.TB, name, content string, current ...procedure.ListItem) Report {
	t.Helper()
	r, err := Read(t.Context(), name, []byte(content), current, nil)
	require.NoError(t, err)
	return r
}

func book(t *testing.T, fill func(*excelize.File)) string {
	t.Helper()
	f := excelize.NewFile()
	fill(f)
	out, err := f.WriteToBuffer()
	require.NoError(t, err)
	require.NoError(t, f.Close())
	return out.String()
}

// What is written is read back the same, so that a list can be downloaded, changed in one place and brought.
func TestTheTableComesBack(t *testing.T) {
	t.Parallel()
	items := []procedure.ListItem{
		{
			No:        "1",
			Title:     "居务公开",
			Kind:      "duty",
			Part:      "公开",
			Frequency: "每月",
			Basis:     "=1+1 不是公式",
			Keywords:  []string{"居务公开"},
		},
		{No: "20", Title: "下载率指标", Kind: "negative", Keywords: []string{"下载率", "关注数"}, ValidUntil: "2026-12-31"},
		{
			No:         "21",
			Title:      "拆违  执法",
			Kind:       "negative",
			Department: "无",
			Part:       "拒绝\n报告",
			Frequency:  "—",
			Keywords:   []string{"拆违/执法"},
		},
	}
	content, err := Write(items)
	require.NoError(t, err)
	r := read(t, "清单.xlsx", string(content), items...)
	require.Empty(t, r.Bad)
	require.Equal(t, items, r.Items)
	require.Empty(t, Diff(items, r.Items))

	empty, err := Write(nil)
	require.NoError(t, err)
	_, err = Read(t.Context(), "x.xlsx", empty, nil, nil)
	require.Error(t, err)
}

func TestATableAsAnOfficeKeepsIt(t *testing.T) {
	t.Parallel()
	content := book(t, func(f *excelize.File) {
		for i, row := range [][]any{
			{"星梧区社区工作清单"},
			{"序号", "类别", "事项名称", "责任部门", "备注"},
			{"1", "自治事项", "居务公开", ""},
			{"2", "", "居民协商", ""},
			{"3", "负面", "下载率指标", "", "见通知"},
		} {
			require.NoError(t, f.SetSheetRow("Sheet1", []string{"A1", "A2", "A3", "A4", "A5"}[i], &row))
		}
		require.NoError(t, f.MergeCell("Sheet1", "B3", "B4"))
	})

	r := read(t, "a.xlsx", content)
	require.Empty(t, r.Bad)
	require.Equal(t, []string{"备注"}, r.Unused)
	require.Equal(t, []procedure.ListItem{
		{No: "1", Kind: "duty", Title: "居务公开", Keywords: []string{"居务公开"}},
		{No: "2", Kind: "duty", Title: "居民协商", Keywords: []string{"居民协商"}},
		{No: "3", Kind: "negative", Title: "下载率指标", Keywords: []string{"下载率"}},
	}, r.Items)
}

func TestASheetForEachList(t *testing.T) {
	t.Parallel()
	content := book(t, func(f *excelize.File) {
		require.NoError(t, f.SetSheetName("Sheet1", "职责清单"))
		for _, s := range []string{"协助清单", "负面清单"} {
			_, err := f.NewSheet(s)
			require.NoError(t, err)
		}
		for sheet, title := range map[string]string{"职责清单": "居务公开", "协助清单": "疫苗接种通知", "负面清单": "拆违"} {
			require.NoError(t, f.SetSheetRow(sheet, "A1", &[]any{"序号", "事项"}))
			require.NoError(t, f.SetSheetRow(sheet, "A2", &[]any{"1", title}))
		}
	})

	r := read(t, "a.xlsx", content)
	require.Empty(t, r.Bad)
	var got []string
	for _, i := range r.Items {
		got = append(got, i.No+i.Kind+i.Title)
	}

	require.Equal(t, []string{"1duty居务公开", "2assist疫苗接种通知", "3negative拆违"}, got)
	require.Contains(t, r.Notes, spreadsheet.Note{Text: "序号有重复，已重新编号"})
}

func TestWhatIsWrongIsSaidByRow(t *testing.T) {
	t.Parallel()
	r := read(t, "a.csv", "事项,类别,有效期至\n居务公开,职责/协助,\n,职责,长期\n拆违,负面,明年\n登记,负面,长期\n登记,负面,\n")
	why := map[int]string{}
	for _, b := range r.Bad {
		why[b.Row] += b.Column + b.Why
	}
	require.Equal(t, map[int]string{
		2: "类别仅可填写职责、协助、负面",
		3: "事项未填写",
		4: "有效期至日期无效，格式如 2026-12-31；长期有效的无需填写",
		6: "事项与第 5 行相同",
	}, why)
	require.Len(t, r.Notes, 1, "a prohibition that nothing finds is pointed out")

	_, err := Read(t.Context(), "a.csv", []byte("姓名\n甲\n"), nil, nil)
	require.ErrorContains(t, err, "姓名")
	_, err = Read(t.Context(), "a.xls", []byte("x"), nil, nil)
	require.ErrorContains(t, err, ".xlsx")
}

// A table of an office has no column for them: they were chosen here.
func TestWordsStayWithTheirItems(t *testing.T) {
	t.Parallel()
	current := []procedure.ListItem{{No: "1", Title: "拆违", Kind: "negative", Keywords: []string{"违建", "违章搭建"}}}
	r := read(t, "a.csv", "事项,类别\n拆违,负面\n下载率指标,负面\n", current...)
	require.Equal(t, []string{"违建", "违章搭建"}, r.Items[0].Keywords)
	require.Equal(t, []string{"下载率"}, r.Items[1].Keywords)
	require.Empty(t, r.Notes)
	r = read(t, "a.csv", "事项,类别,检索词\n拆违,负面,拆除违建\n", current...)
	require.Equal(t, []string{"拆除违建"}, r.Items[0].Keywords)
}

func TestNumbersStayWithTheirItems(t *testing.T) {
	t.Parallel()
	current := []procedure.ListItem{
		{No: "1", Title: "居务公开", Kind: "duty"},
		{No: "2", Title: "居民协商", Kind: "duty"},
		{No: "2026.3-1", Title: "摸底", Kind: "assist", Case: "XW-ZR-2026-001"},
	}

	r := read(t, "a.csv", "事项,类别\n新的一项,职责\n居民协商,职责\n", current...)
	require.Equal(t, "3", r.Items[0].No, "no number is given twice")
	require.Equal(t, "2", r.Items[1].No)
	next := MergeAdmitted(r.Items, current)
	require.Equal(t, current[2], next[2], "what a case admitted stays until the case takes it off")

	var ops []string
	for _, c := range Diff(current, next) {
		ops = append(ops, c.Op+c.No)
	}
	require.Equal(t, []string{"add3", "change2", "remove1"}, ops)
}

func FuzzRead(f *testing.F) {
	f.Add("事项,类别\n居务公开,职责\n")
	f.Add("\uFEFF序号;事项;类别\n1;\"x\n;负面")
	f.Fuzz(func(t *testing.T, text string) {
		r, err := Read(context.Background(), "a.csv", []byte(text), nil, nil)
		if err != nil {
			return
		}
		seen := map[string]bool{}
		for _, i := range r.Items {
			require.NotEmpty(t, i.Title)
			require.False(t, seen[i.No], "numbers are unique")
			seen[i.No] = true
		}
	})
}

// TestMarksInAList: what offices write for nothing and for the line above, and what a person cannot see.
func TestMarksInAList(t *testing.T) {
	t.Parallel()
	content := "序号,事项,类别,牵头部门,依据,有效期至\n１.0,居务公开,职责,民政局,/,无\n2.0,居民协商,同上,同上,—,2026年12月31日\n"
	r := read(t, "a.csv", content)
	require.Len(t, r.Questions, 1)
	r, err := Read(t.Context(), "a.csv", []byte(content), nil, map[string]string{r.Questions[0].ID: "yes"})
	require.NoError(t, err)
	require.Empty(t, r.Bad)
	require.Equal(t, []procedure.ListItem{
		{No: "1", Title: "居务公开", Kind: "duty", Department: "民政局", Keywords: []string{"居务公开"}},
		{No: "2", Title: "居民协商", Kind: "duty", Department: "民政局", Keywords: []string{"居民协商"}, ValidUntil: "2026-12-31"},
	}, r.Items)
	r = read(t, "a.csv", "事项,类别\n居务\u202e公开,职责\n")
	require.Len(t, r.Bad, 1)
	require.Contains(t, r.Bad[0].Why, "不可见")
}

func TestAFileOfOneKindIsMatchedByNameAndLeavesTheOthers(t *testing.T) {
	t.Parallel()
	current := read(t, "a.csv", "序号,事项,类别\n1,居务公开,职责\n2,居民协商,职责\n3,下载率指标,负面\n4,拆除违建,负面\n").Items
	changes := func(rows string, answers map[string]string) (r Report, ops []string) {
		r, err := Read(t.Context(), "a.csv", []byte("序号,事项,类别\n"+rows), current, answers)
		require.NoError(t, err)
		require.Empty(t, r.Questions)
		for _, c := range Diff(current, r.OwnItems()) {
			ops = append(ops, c.Op+c.No)
		}
		return r, ops
	}

	const negatives = "1,亲属关系证明,负面\n2,拆除违建,负面\n"
	r, ops := changes(negatives, nil)
	require.Equal(t, []string{"add5", "remove1", "remove2", "remove3"}, ops,
		"a released client replaces the whole list")
	keep := map[string]string{r.Assumed[0].ID: "keep"}
	byKind := map[string]string{byKindAnswer: "yes"}
	for _, answers := range []map[string]string{keep, byKind} {
		_, ops = changes(negatives, answers)
		require.Equal(t, []string{"add5", "remove3"}, ops)
	}

	r, _ = changes("1,调解纠纷,职责\n2,人口普查,协助\n", byKind)
	require.Equal(t, "keep", r.Assumed[0].Answer, "two kinds leave the third alone")
	_, ops = changes("1,调解纠纷,职责\n2,居务公开,职责\n", byKind)
	require.Equal(t, []string{"add5", "remove2"}, ops)
	_, ops = changes("1,居务公开,职责\n2,议事协商,职责\n", byKind)
	require.Equal(t, []string{"change2"}, ops, "an item is renamed under its number")
}
