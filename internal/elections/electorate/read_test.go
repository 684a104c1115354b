package electorate_test

import (
	"bytes"
	"encoding/csv"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/elections/electorate"
	"gongzhi/internal/spreadsheet"
	"gongzhi/rules"
	"gongzhi/rules/identity"
)

var heads = []string{"姓名", "证件号码", "居民小组", "楼栋", "单元", "房号", "类别", "登记参选", "到社区工作日期", "被剥夺政治权利"}

func occasion() electorate.Occasion {
	return electorate.Occasion{
		Day:    calendar.Date{Year: 2026, Month: 11, Day: 22},
		Mode:   rules.AllVoters,
		Months: 6,
		Key:    identity.Key{1},
	}
}

// person makes a number of the region 990101, which does not exist, with the right check.
func person(born string, n int) string {
	text := fmt.Sprintf("990101%s%03d", born, n)
	sum := 0
	for i, r := range text {
		sum += int(r-'0') * (1 << (17 - i) % 11)
	}
	return text + "10X98765432"[sum%11:sum%11+1]
}

func file(t *testing.T, rows ...[]string) []byte {
	t.Helper()
	var out bytes.Buffer
	require.NoError(t, csv.NewWriter(&out).WriteAll(append([][]string{heads}, rows...)))
	return out.Bytes()
}

func read(t *testing.T, o electorate.Occasion, rows ...[]string) electorate.Report {
	t.Helper()
	r, err := electorate.Read(t.Context(), "名单.csv", file(t, rows...), o)
	require.NoError(t, err)
	return r
}

// TestWhoMayVote: the roll takes whom the law takes (art. 16), and says of everybody else why not. Nobody's day
// of birth is kept.
func TestWhoMayVote(t *testing.T) {
	r := read(t, occasion(),
		[]string{"示例-陈一", person("19610302", 1), "1组", "3", "1", "201", "本地户籍", "是", "", ""},
		[]string{"示例-周三", person("20081122", 3), "2组", "5", "2", "102", "本地户籍", "是", "", ""}, // 18 on the day
		[]string{"示例-吴四", person("20081123", 4), "2组", "5", "2", "102", "本地户籍", "是", "", ""}, // one day too young
		[]string{"示例-郑五", person("19790615", 5), "社区", "", "", "", "社区工作者", "是", "2025-09-22", ""},
		[]string{"示例-王六", person("19900101", 6), "社区", "", "", "", "社区工作者", "是", "2026年6月22日", ""},
		[]string{"示例-冯七", person("19550909", 7), "社区", "", "", "", "社工", "是", "2026/5/22", ""}, // six months to the day
		[]string{"示例-陈八", person("19720229", 8), "3组", "8", "1", "301", "常住", "否", "", ""},
		[]string{"示例-褚九", person("19691212", 9), "1组", "3", "2", "101", "户籍", "是", "", "是"},
		[]string{"示例-卫十", person("19800101", 10), "1组", "3", "1", "101", "非户籍常住", "2026-10-20", "", "否"},
		[]string{"示例-陈 一", strings.ToLower(person("19610302", 1)), "1组", "3号楼", "1单元", "201室", "本地户籍", "是", "", ""},
	)
	require.Empty(t, r.Bad)
	require.Empty(t, r.Questions)

	left := map[string]string{}
	for _, l := range r.Left {
		left[l.Name] = l.Why
	}

	require.Len(t, left, 5)
	require.Contains(t, left["示例-吴四"], "未满 18 周岁（2026年11月23日")
	require.Contains(t, left["示例-王六"], "不满 6 个月")
	require.Contains(t, left["示例-陈八"], "未表示愿意")
	require.Contains(t, left["示例-褚九"], "被剥夺政治权利")
	require.Equal(t, "与第 2 行为同一人", left["示例-陈 一"])

	var names []string
	for _, v := range r.Voters {
		names = append(names, v.No+" "+v.Name+" "+v.Home)
		require.Contains(t, v.ID, "********")
	}

	require.Equal(t, []string{
		"00001 示例-卫十 3-1-101", "00002 示例-陈一 3-1-201", "00003 示例-周三 5-2-102", "00004 示例-郑五 ", "00005 示例-冯七 ",
	}, names)
	require.Equal(t, 10, r.Rows)

	require.Len(t, r.Deferred, 2)
	require.Equal(t, []string{"2026-11-23", "2026-12-22"}, []string{r.Deferred[0].EligibleOn, r.Deferred[1].EligibleOn})
	require.Contains(t, fmt.Sprint(r.Notes), "2 人在选举日后")
	byRepresentatives := occasion()
	byRepresentatives.Mode = rules.ResidentReps
	require.Empty(t, read(t, byRepresentatives,
		[]string{"示例-童二", person("20081123", 2), "1组", "3", "1", "201", "本地户籍", "是", "", ""},
	).Deferred)
	require.Empty(t, read(t, occasion(),
		[]string{"示例-童一", person("20091123", 1), "1组", "3", "1", "201", "本地户籍", "是", "", ""},
		[]string{"示例-童二", person("20081123", 2), "1组", "3", "1", "201", "本地户籍", "否", "", ""},
	).Deferred, "nothing is kept of a child, or of somebody who does not take part")
}

// TestBadRows are refused with the reason; the others are read.
func TestBadRows(t *testing.T) {
	good := []string{"示例-陈一", person("19610302", 1), "1组", "3", "1", "201", "本地户籍", "是", "", ""}
	for name, c := range map[string]struct {
		column int
		value  string
		why    string
	}{
		"no name":            {0, "", "未填写"},
		"a lost character":   {0, "示例-王?", "生僻字"},
		"a number in a name": {0, "陈一" + person("19610302", 1), "含有证件号码"},
		"nobody":             {0, "空户", "不是姓名"},
		"several":            {0, "陈一等3人", "每人一行"},
		"a room as a day":    {5, "3月1日", "被识别为日期"},
		"an unseen mark":     {2, "1\u202e组", "不可见"},
		"a fault":            {5, "#REF!", "是错误值"},
		"no number":          {1, "无", "未填写"},
		"a spoilt number":    {1, "9.90101E+17", "科学计数"},
		"a wrong kind":       {6, "户籍/常住", "仅可填写本地户籍、非户籍常住、社区工作者"},
		"a wrong word":       {7, "2", "仅可填写是、否"},
		"a formula":          {0, `=HYPERLINK("http://x.invalid")`, "将被电子表格识别为公式"},
		"a hidden formula":   {2, "＋1组", "将被电子表格识别为公式"},
		"a worker since":     {6, "社区工作者", "起始日期"},
		"a day that is two":  {8, "3/4/2026", ""},
	} {
		row := append([]string{}, good...)
		row[c.column] = c.value
		if name == "a day that is two" {
			row[6], c.why = "社区工作者", "无法识别日期"
		}

		r := read(t, occasion(), row, []string{
			"示例-林二",
			person("19881120", 2),
			"1组",
			"3",
			"1",
			"202",
			"本地户籍",
			"是",
			"",
			"",
		})
		require.Equal(t, 1, r.BadRows, name)
		require.Len(t, r.Voters, 1, name)
		require.Contains(t, r.Bad[0].Why, c.why, name)
		require.Equal(t, 2, r.Bad[0].Row, name)
	}
}

// A number may end in three zeros: only one whose check is wrong has lost its last places in a spreadsheet.
func TestNumbersThatEndInZeros(t *testing.T) {
	whole := "990101198002011000"
	require.Equal(t, whole, person("19800201", 100))
	row := func(id string) []string {
		return []string{"示例-陈一", id, "1组", "3", "1", "201", "本地户籍", "是", "", ""}
	}
	require.Len(t, read(t, occasion(), row(whole)).Voters, 1)
	require.Equal(t, 1, read(t, occasion(), row("990101198002012000")).BadRows)
}

// TestHouseholds: each household sends one person, however its door is written.
func TestHouseholds(t *testing.T) {
	o := occasion()
	o.Mode = rules.HouseholdReps
	r := read(t, o,
		[]string{"示例-陈一", person("19610302", 1), "1组", "3", "1", "201", "本地户籍", "是", "", ""},
		[]string{"示例-林二", person("19881120", 2), "1组", "3号楼", "1单元", "201室", "本地户籍", "是", "", ""},
		[]string{"示例-周三", person("19881121", 3), "1组", "", "", "", "本地户籍", "是", "", ""},
	)
	require.Len(t, r.Voters, 1)
	require.Contains(t, r.Bad[1].Why, "每户派一名代表")
	require.Contains(t, r.Bad[0].Why, "该户已由第 2 行的“示例-陈一”代表")
}

// TestMasked: of people whose day of birth is hidden somebody has to say that they are of age, once for all.
func TestMasked(t *testing.T) {
	o := occasion()
	rows := [][]string{
		{"示例-陈一", "990101********0015", "1组", "3", "1", "201", "本地户籍", "是", "", ""},
		{"示例-林二", "990101********002X", "1组", "3", "1", "202", "本地户籍", "是", "", ""},
	}
	r := read(t, o, rows...)
	require.Len(t, r.Questions, 1)
	require.Equal(t, 1, spreadsheet.CountUnanswered(r.Questions))

	o.Answers = map[string]string{r.Questions[0].ID: "yes"}
	r = read(t, o, rows...)
	require.Zero(t, spreadsheet.CountUnanswered(r.Questions))
	require.Len(t, r.Voters, 2)
	o.Answers = map[string]string{r.Questions[0].ID: "no"}
	r = read(t, o, rows...)
	require.Equal(t, 2, r.BadRows)
}

// TestColumnsAskedFor: what a file does not say is asked for once, not for each row.
func TestColumnsAskedFor(t *testing.T) {
	content := []byte("姓名,身份证号\n示例-陈一," + person("19610302", 1) + "\n示例-林二," + person("19881120", 2) + "\n")
	o := occasion()
	r, err := electorate.Read(t.Context(), "居民.csv", content, o)
	require.NoError(t, err)
	require.Empty(t, r.Questions)
	require.Len(t, r.Assumed, 2)
	require.Len(t, r.Voters, 2)
	require.Equal(t, "全社区", r.Voters[0].Group)

	o.Residence = 12
	r, err = electorate.Read(t.Context(), "居民.csv", content, o)
	require.NoError(t, err)
	require.Len(t, r.Questions, 1, "now the kind of voter decides who may vote")
	require.Equal(t, "类别", r.Questions[0].Column)
}

// TestPrints: one person is found on two rolls, whether his number is complete there or masked; two people of one name
// are not mixed up.
func TestPrints(t *testing.T) {
	one := func(name, id string) electorate.Prints {
		o := occasion()
		r := read(t, o, []string{name, id, "1组", "3", "1", "201", "本地户籍", "是", "", ""})
		if spreadsheet.CountUnanswered(r.Questions) > 0 {
			o.Answers = map[string]string{r.Questions[0].ID: "yes"}
			r = read(t, o, []string{name, id, "1组", "3", "1", "201", "本地户籍", "是", "", ""})
		}
		require.Len(t, r.Voters, 1)
		return r.Voters[0].Prints
	}

	complete, masked := one("示例-陈一", person("19610302", 1)), one("示例-陈 一", "990101********"+person("19610302", 1)[14:])
	require.True(t, complete.Same(masked))
	require.True(t, complete.Same(one("示例-陈壹", person("19610302", 1))), "a name may be written otherwise")
	require.False(t, complete.Same(one("示例-陈一", person("19620302", 1))))
	require.False(t, masked.Same(one("示例-林二", "990101********"+person("19610302", 1)[14:])))
}

// TestTemplate can be filled in and read.
func TestTemplate(t *testing.T) {
	content, err := electorate.Template("csv")
	require.NoError(t, err)
	content = append(content, []byte("示例-陈一,"+person("19610302", 1)+",,1组,3,1,201,本地户籍,是,,\r\n")...)
	r, err := electorate.Read(t.Context(), "模板.csv", content, occasion())
	require.NoError(t, err)
	require.Len(t, r.Voters, 1, "%+v", r)
	content, err = electorate.Template("xlsx")
	require.NoError(t, err)
	_, err = electorate.Read(t.Context(), "模板.xlsx", content, occasion())
	require.ErrorContains(t, err, "无选民名单内容")
}

// TestMarks: 同上 is read as the row above once somebody says so, and a mark for nothing is nothing.
func TestMarks(t *testing.T) {
	o := occasion()
	rows := [][]string{
		{"示例-陈一", person("19610302", 1), "1组", "3", "1", "201", "本地户籍", "是", "/", "无"},
		{"示例-林二", person("19881120", 2), "同上", "〃", "同上", "202", "同上", "同上", "——", "/"},
		{"示例-周三", person("19881121", 3), "同上", "同上", "无", "203", "同上", "是", "暂无", "—"},
	}

	r := read(t, o, rows...)
	require.Len(t, r.Questions, 1, "one for the file")
	require.Contains(t, r.Questions[0].Text, "第 3 行的“居民小组”填写为“同上”")
	o.Answers = map[string]string{r.Questions[0].ID: "yes"}
	r = read(t, o, rows...)
	require.Empty(t, r.Bad)

	var homes []string
	for _, v := range r.Voters {
		homes = append(homes, v.Group+" "+v.Home)
	}
	require.Equal(t, []string{"1组 3-1-201", "1组 3-1-202", "1组 3-203"}, homes)

	o.Answers = map[string]string{r.Questions[0].ID: "no"}
	r = read(t, o, rows...)
	require.Equal(t, 2, r.BadRows)
	require.Contains(t, r.Bad[0].Why, "请填写具体内容")
}

// TestHomesInOneColumn are one home however they are written.
func TestHomesInOneColumn(t *testing.T) {
	o := occasion()
	o.Mode = rules.HouseholdReps
	text := "姓名,证件号码,居民小组,类别,家庭住址\n"
	for i, home := range []string{"示例花园3号楼1单元201室", "3-1-201", "示例花园3号楼1单元2层东户", "3号楼1单元3层东户", "示例路12号院平房"} {
		text += fmt.Sprintf("示例-%c,%s,1组,本地户籍,%s\n", '甲'+i, person("19610302", i+1), home)
	}

	r, err := electorate.Read(t.Context(), "名单.csv", []byte(text), o)
	require.NoError(t, err)
	require.Len(t, r.Bad, 1)
	require.Contains(t, r.Bad[0].Why, "该户已由第 2 行")
	var homes []string
	for _, v := range r.Voters {
		homes = append(homes, v.Home)
	}

	require.ElementsMatch(t, []string{"3-1-201", "3-1-2层东", "3-1-3层东", "示例路12号院平房"}, homes)
}

// A month or a year is enough where the day makes no difference. A fault is reported once.
func TestSinceWithoutADay(t *testing.T) {
	t.Parallel()
	worker := func(since string) electorate.Report {
		return read(t, occasion(), []string{"示例-郑五", person("19790615", 5), "社区", "", "", "", "社区工作者", "是", since, ""},
			[]string{"示例-陈一", person("19610302", 1), "1组", "3", "1", "201", "本地户籍", "是", "", ""})
	}

	for since, want := range map[string][2]int{
		"2020年3月": {},
		"2019":    {},
		"2026-04": {},
		"2026年6月": {0, 1},
		"2026年5月": {1, 0},
		"2026":    {1, 0},
		"2020-13": {1, 0},
	} {
		r := worker(since)
		require.Equal(t, want, [2]int{len(r.Bad), len(r.Left)}, since)
	}

	require.Len(t, read(t, occasion(), []string{"示例-陈一", person("19610302", 1), "1组", "3", "1", "201", "", "是", "", ""},
		[]string{"示例-郑五", person("19790615", 5), "1组", "3", "1", "202", "本地户籍", "是", "", ""}).Bad, 1)
}
