package staff

import (
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/spreadsheet"
)

// newDistrict returns a district as it is at its first start, with these streets and their communities.
func newDistrict(name string, streets ...[]string) Known {
	district := record.Unit{Code: "QL", Name: name, Level: procedure.District}.PlacedUnder(record.Unit{})
	k := Known{
		Units:    map[string]record.Unit{"QL": district},
		Users:    map[string]record.User{},
		Own:      map[string]bool{},
		Area:     district.Path,
		Today:    "2026-12-30",
		Contacts: map[string]record.Contact{},
	}

	for i, names := range streets {
		street := record.Unit{Code: fmt.Sprint("S", i), Name: names[0], Level: procedure.Street}.PlacedUnder(district)
		k.Units[street.Code] = street
		for n, name := range names[1:] {
			u := record.Unit{
				Code:  fmt.Sprint("C", i, "-", n),
				Name:  name,
				Level: procedure.Community,
			}.PlacedUnder(street)
			k.Units[u.Code] = u
		}
	}

	return k
}

// afterImport returns what is known once a report has been stored.
func afterImport(k Known, r Report) Known {
	k.Units = maps.Clone(k.Units)
	k.Users = maps.Clone(k.Users)
	k.Own = maps.Clone(k.Own)
	k.Contacts = maps.Clone(k.Contacts)
	for _, u := range r.Units {
		k.Units[u.Code] = u
	}

	record.Tree(k.Units).Qualify()
	for _, u := range r.Users {
		k.Users[u.ID], k.Own[u.ID] = u, true
	}

	for _, p := range r.Posts {
		u := k.Users[p.User]
		p.ID = fmt.Sprint(p.User, len(u.Posts))
		u.Posts = append(slices.Clone(u.Posts), p)
		k.Users[p.User] = u
	}

	maps.Copy(k.Contacts, r.Contacts)
	k.Custom = slices.Concat(k.Custom, r.Custom)
	return k
}

// importTwice imports a table, answering its open questions in order with the choices that begin with these labels.
// It requires that no row is rejected and that a second import adds nothing, and returns the first report and a
// line for each post.
func importTwice(t *testing.T, k Known, name string, content []byte, labels ...string) (Report, []string) {
	t.Helper()
	answers := map[string]string{}
	r, err := Read(t.Context(), name, content, answers, k)
	require.NoError(t, err)

	for _, label := range labels {
		at := slices.IndexFunc(r.Questions, func(q spreadsheet.Question) bool { return q.Answer == "" })
		require.GreaterOrEqual(t, at, 0, "no question for %s", label)
		q := r.Questions[at]
		choice := slices.IndexFunc(
			q.Choices,
			func(c spreadsheet.Choice) bool { return strings.HasPrefix(c.Label, label) },
		)
		require.GreaterOrEqual(t, choice, 0, "%+v", q)
		answers[q.ID] = q.Choices[choice].Value
		r, err = Read(t.Context(), name, content, answers, k)
		require.NoError(t, err)
	}

	require.Zero(t, spreadsheet.CountUnanswered(r.Questions), "%+v", r.Questions)
	require.Empty(t, r.Bad)
	after := afterImport(k, r)
	again, err := Read(t.Context(), name, content, answers, after)
	require.NoError(t, err)
	require.Empty(t, again.Bad)
	require.Equal(t, record.Staffing{}, again.Staffing, "the second import")

	var posts []string
	for _, p := range listDuties(r.Posts) {
		unit := after.Units[p.Unit].Plain()
		if unit.Level == procedure.Community {
			unit.Name = after.Units[unit.Parent].Name + "/" + unit.Name
		}
		posts = append(posts, fmt.Sprint(p.User, " ", unit.Name, " ", p.Role.Title()))
	}

	return r, posts
}

// listDuties returns posts without the own role of a custom post. One that has no duties is listed as Member.
func listDuties(posts []record.Post) (duties []record.Post) {
	for _, p := range posts {
		hasDuty := func(o record.Post) bool {
			return o.Custom == p.Custom && o.Role != procedure.Member && !o.Role.Own()
		}
		if p.Role.Own() {
			p.Role = procedure.Member
		}
		if p.Role != procedure.Member || !slices.ContainsFunc(posts, hasDuty) {
			duties = append(duties, p)
		}
	}
	return duties
}

func importFile(t *testing.T, k Known, name string, labels ...string) (Report, []string) {
	t.Helper()
	content, err := os.ReadFile("testdata/" + name)
	require.NoError(t, err)
	return importTwice(t, k, name, content, labels...)
}

// importText imports a table whose rows are separated by "|".
func importText(t *testing.T, k Known, text string, labels ...string) []string {
	t.Helper()
	_, posts := importTwice(t, k, "人员.csv", []byte(strings.ReplaceAll(text, "|", "\n")), labels...)
	return posts
}

func TestADistrictsOwnTableGoesInWithoutAQuestion(t *testing.T) {
	t.Parallel()
	for _, name := range []string{"staff-as-written.xlsx", "staff-as-accepted.xlsx"} {
		r, _ := importFile(t, newDistrict("青岚区"), name)
		units, roles := map[procedure.Level]int{}, map[string]int{}
		for _, u := range r.Units {
			units[u.Level]++
		}

		for _, p := range listDuties(r.Posts) {
			roles[p.Role.Title()]++
		}

		require.Equal(t, map[procedure.Level]int{
			procedure.Department: 6,
			procedure.Street:     3,
			procedure.Community:  30,
		}, units, name)
		require.Len(t, r.Users, 144, name)
		require.Empty(t, r.Misplaced, name)
		require.Equal(t, map[string]int{
			"部门负责人": 4, "部门经办人": 3, "准入办": 1, "联审成员": 4, "区政府办": 1, "督查": 1, "工作人员": 1, "本单位查阅": 3, "街道负责人": 3,
			"街道社区办": 3, "社区党组织书记": 29, "社区主任": 29, "居务监督委员会主任": 30, "业委会主任": 1, "网格员": 29, "代拟": 18,
		}, roles, name)
	}

	r, posts := importFile(t, newDistrict("青岚区"), "staff-as-written.xlsx")
	require.Subset(t, posts, []string{
		"zhangwei 区财政局 联审成员", "zhangwei2 区住建局 部门经办人", "yuanlixin 东湖街道 街道社区办", "huxiuying 东湖街道/新华社区 社区主任",
		"liuxiaodong 西岭街道/新华社区 社区主任", "zengzhiqiang 西岭街道/松林社区 代拟",
	})
	require.Equal(t, []spreadsheet.Excluded{{Sheet: "街道社区", Row: 55, Name: "空缺", Why: "空缺，不创建账号"}}, r.Left)
	require.Equal(t, []string{"QL-B01", "QL-01", "QL-01-01"}, []string{
		r.Units[0].Code, r.Units[6].Code, r.Units[7].Code,
	})
}

func TestThePreviewShowsEachPostAndOffersToChangeAGuess(t *testing.T) {
	t.Parallel()
	r, _ := importFile(t, newDistrict("青岚区"), "staff-as-written.xlsx")
	var got []string
	for _, row := range r.Grid.Sheets[1].Rows[51:56] {
		got = append(got, fmt.Sprint(row.State, row.Result))
	}
	require.Len(t, r.Grid.Sheets[1].Rows[52].Questions, 1, "a guessed post can be changed in its row")
	require.Equal(t, []string{
		"left[空缺，不创建账号]",
		"good[副主任（代拟） 新账号 zengzhiqiang]",
		"good[居务监督委员会主任 新账号 xuyuzhen]",
		"good[网格员 新账号 xutingting]",
		"good[社区党组织书记 社区主任 新账号 linhaiyan]",
	}, got)
}

func TestOrdinaryTablesOfAStreet(t *testing.T) {
	t.Parallel()
	const here = " 望潮街道/潮声社区 "
	for name, want := range map[string]struct {
		inNew, inKnown []string // the answers in a district without and with the units
		count          int
		posts          []string
	}{
		"workers.xlsx": {
			inNew:   nil,
			inKnown: []string{"对应现有"},
			count:   18,
			posts:   []string{"huchao" + here + "社区党组织书记", "huchao" + here + "社区主任", "zhouchao" + here + "代拟"},
		},
		"directory.xlsx": {
			inNew:   nil,
			inKnown: nil,
			count:   9,
			posts: []string{
				"huchao 望潮街道 本单位查阅", "liuxia 望潮街道 街道社区办", "wuchao 望潮街道 本单位查阅", "yanggang 望潮街道 代拟",
				"wangchao 望潮街道 本单位查阅",
			},
		},
		"committees.xlsx": {
			inNew:   []string{"新建街道"},
			inKnown: nil,
			count:   14,
			posts:   []string{"huchao" + here + "社区党组织书记", "huchao" + here + "社区主任"},
		},
		"with-accounts.xlsx": {
			inNew:   []string{"新建街道"},
			inKnown: nil,
			count:   8,
			posts:   []string{"user0" + here + "社区主任"},
		},
		"wecom-export.xlsx": {
			inNew:   nil,
			inKnown: nil,
			count:   8,
			posts:   []string{"shili0" + here + "网格员", "shili4 望潮街道/灯塔社区 社区主任"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			r, posts := importFile(t, newDistrict("星梧区", []string{"望潮街道", "潮声社区", "灯塔社区"}), name, want.inKnown...)
			require.Empty(t, r.Units)
			require.Len(t, posts, want.count)
			require.Subset(t, posts, want.posts)
			_, posts = importFile(t, newDistrict("星梧区"), name, want.inNew...)
			require.Len(t, posts, want.count)
		})
	}
}

func TestUnitsAsOfficesWriteThem(t *testing.T) {
	t.Parallel()
	want := []string{
		"chenyi 东湖街道 街道负责人", "liner 东湖街道/新华社区 社区主任", "zhousan 东湖街道/新华社区 网格员", "wusi 石门镇 街道负责人", "hewu 石门镇/新华社区 社区主任",
	}
	for form, text := range map[string]string{
		"two columns":     "乡镇（街道）,村（社区）,姓名,职务|东湖街道,,陈一,主任|东湖街道,新华社区,林二,主任|东湖街道,新华社区,周三,网格员|石门镇,镇机关,吴四,镇长|石门镇,新华社区,何五,主任",
		"written once":    "街道,社区,姓名,职务|东湖街道,,陈一,办事处主任|,新华社区,林二,主任|,,周三,网格员|石门镇,,吴四,镇长|,新华社区,何五,主任",
		"short names":     "街道,社区,姓名,职务|东湖,机关,陈一,主任|东湖,新华,林二,主任|东湖,新华,周三,网格员|石门镇,机关,吴四,镇长|石门镇,新华,何五,主任",
		"street and unit": "街道,单位,姓名,职务|东湖街道,办事处,陈一,主任|东湖街道,新华,林二,主任|东湖街道,新华社区工作站,周三,网格员|石门镇,镇政府,吴四,镇长|石门镇,新华,何五,主任",
		"paths": "部门,姓名,职务|青岚区/东湖街道,陈一,主任|政务通/青岚区/街道社区/东湖街道/新华社区,林二,主任|东湖街道-新华社区-第一网格,周三,网格员|" +
			"青岚区>石门镇>领导班子,吴四,镇长|青岚区/石门镇/新华社区;青岚区/区民政局,何五,主任",
		"full names":         "单位,姓名,职务|青岚区东湖街道办事处,陈一,主任|青岚区东湖街道新华社区居民委员会,林二,主任|东湖街道新华社区,周三,网格员|石门镇人民政府,吴四,镇长|石门镇新华社区,何五,主任",
		"one column":         "单位,姓名,职务|东湖街道,陈一,主任|新华社区,林二,主任|新华社区,周三,网格员|石门镇,吴四,镇长|新华社区,何五,主任",
		"unit and community": "单位,社区,姓名,职务|东湖街道,新华社区,陈一,办事处主任|东湖街道,新华社区,林二,主任|东湖街道,新华社区,周三,网格员|石门镇,,吴四,镇长|石门镇,新华社区,何五,主任",
		"parents":            "单位,所属街道,姓名,职务|东湖街道,,陈一,主任|新华社区,东湖街道,林二,主任|新华社区,,周三,网格员|石门镇,,吴四,镇长|新华社区,石门镇,何五,主任",
	} {
		t.Run(form, func(t *testing.T) {
			t.Parallel()
			require.Equal(t, want, importText(t, newDistrict("青岚区"), text))
			require.Equal(t, want,
				importText(t, newDistrict("青岚区", []string{"东湖街道", "新华社区"}, []string{"石门镇", "新华社区"}), text))
		})
	}
}

func TestASheetOrATitleNamesTheStreet(t *testing.T) {
	t.Parallel()
	heads := []any{"社区", "姓名", "职务"}
	book, err := spreadsheet.Workbook("人员", []spreadsheet.Worksheet{
		{Name: "东湖街道", Heads: heads, Rows: [][]any{{"街道机关", "陈一", "主任"}, {"新华社区", "林二", "主任"}}},
		{Name: "西岭街道", Heads: heads, Rows: [][]any{{"新华社区", "周三", "主任"}}},
	})
	require.NoError(t, err)
	_, posts := importTwice(t, newDistrict("青岚区"), "人员.xlsx", book)
	require.Equal(t, []string{"chenyi 东湖街道 街道负责人", "liner 东湖街道/新华社区 社区主任", "zhousan 西岭街道/新华社区 社区主任"}, posts)

	require.Equal(t, []string{"chenyi 东湖街道 本单位查阅", "liner 东湖街道 街道社区办", "zhousan 东湖街道 本单位查阅"},
		importText(t, newDistrict("青岚区"), "2026年青岚区东湖街道通讯录|部门,姓名,职务|党政办,陈一,主任|社区建设办公室,林二,主任|武装部,周三,部长"))
	for text, want := range map[string]string{
		"东湖街道银杏社区工作人员名单|姓名,职务|林二,主任":      "liner 东湖街道/银杏社区 社区主任",
		"青岚区民政局通讯录|科室,姓名,职务|局领导,林二,局长":    "liner 区民政局 部门负责人",
		"东湖街道通讯录|单位,姓名,职务|财政局,林二,局长":      "liner 财政局 部门负责人",
		"序号,社区,姓名,职务|一、东湖街道|1,新华社区,林二,主任": "liner 东湖街道/新华社区 社区主任",
	} {
		require.Equal(t, []string{want}, importText(t, newDistrict("青岚区"), text), text)
	}
	for _, title := range []string{"青岚区街道、社区人员名单", "全区各街道人员名单", "青岚区乡镇街道人员名单", "社区和街道人员名单", "填表单位：东湖街道"} {
		require.Equal(t, []string{"liner 待定街道/新华社区 社区主任"},
			importText(t, newDistrict("青岚区"), title+"|社区,姓名,职务|新华社区,林二,主任", "新建街道"), title)
	}
}

func TestWhatATableDoesNotSayOfAUnitIsAsked(t *testing.T) {
	t.Parallel()
	k := newDistrict("青岚区", []string{"东湖街道", "新华社区"}, []string{"西岭街道", "新华社区", "松林社区"})
	for _, c := range []struct{ rows, answers, want string }{
		{"新华社区,陈一,主任|新华社区,林二,网格员", "西岭", "chenyi 西岭街道/新华社区 社区主任|liner 西岭街道/新华社区 网格员"},
		{"柳岸社区,陈一,主任|石桥社区,林二,主任", "分属不同街道 东湖 西岭", "chenyi 东湖街道/柳岸社区 社区主任|liner 西岭街道/石桥社区 社区主任"},
		{"南塘街道,陈一,主任|北山街道,林二,主任|柳岸社区,周三,主任", "南塘", "chenyi 南塘街道 街道负责人|liner 北山街道 街道负责人|zhousan 南塘街道/柳岸社区 社区主任"},
		{"东湖街道松林社区,陈一,主任", "属于不同社区", "chenyi 东湖街道/松林社区 社区主任"},
		{"东湖街道松林社区,陈一,主任", "对应现有", "chenyi 西岭街道/松林社区 社区主任"},
		{"党政办,陈一,主任", "属于东湖街道", "chenyi 东湖街道 本单位查阅"},
		{"青岚区民政局,陈一,局长|融媒体中心,林二,主任|区民政局/办公室,周三,主任", "", "chenyi 区民政局 部门负责人|liner 融媒体中心 部门负责人|zhousan 区民政局 本单位查阅"},
		{"海潮区/东湖街道,陈一,主任|东湖街道,林二,主任", "不导入", "liner 东湖街道 街道负责人"},
		{"海潮区/东湖街道,陈一,主任", "视为青岚区", "chenyi 东湖街道 街道负责人"},
	} {
		require.Equal(t, c.want,
			strings.Join(importText(t, k, "单位,姓名,职务|"+c.rows, strings.Fields(c.answers)...), "|"), c.rows)
	}

	require.Equal(t, []string{"chenyi 西岭街道/松林社区 网格员"}, importText(t, k, "社区,姓名,电话|松林社区,陈一,13900000001", "对应内置岗位「网格员」"))
}

func TestAColumnForEachTitleGivesARowForEachName(t *testing.T) {
	t.Parallel()
	book, err := spreadsheet.Workbook("人员", []spreadsheet.Worksheet{{
		Name:  "东湖街道",
		Heads: []any{"社区", "书记", "电话", "主任姓名", "主任电话"},
		Rows:  [][]any{{"新华社区", "陈一", 13900000001, "林二", 13900000002}, {"柳岸社区", "", "", "周三", 13900000003}},
	}})
	require.NoError(t, err)

	r, posts := importTwice(t, newDistrict("青岚区"), "人员.xlsx", book)
	require.Equal(t, []string{"chenyi 东湖街道/新华社区 社区党组织书记", "liner 东湖街道/新华社区 社区主任", "zhousan 东湖街道/柳岸社区 社区主任"}, posts)
	require.Equal(t, map[string]record.Contact{
		"chenyi":  {Phone: "13900000001"},
		"liner":   {Phone: "13900000002"},
		"zhousan": {Phone: "13900000003"},
	}, r.Contacts)
	require.Equal(t, []string{"chenyi 区文旅局 部门负责人", "liner 区文旅局 部门经办人"},
		importText(t, newDistrict("青岚区"), "单位,负责人,联系电话,联络员,联系电话|区文旅局,陈一,13900000001,林二,13900000002"))
}

func TestAHeadingOfSeveralKindsOfUnitsIsTheUnit(t *testing.T) {
	t.Parallel()
	for _, heading := range []string{"单位（村、社区）", "单位（社区）", "部门/社区", "所在村居"} {
		got := importText(t, newDistrict("青岚区"), "镇（街道）,"+heading+",姓名,职务|东湖街道,柳岸社区,陈一,主任")
		require.Equal(t, []string{"chenyi 东湖街道/柳岸社区 社区主任"}, got, heading)
	}
}

func TestSeveralHeadsOfOneStreetAreMarked(t *testing.T) {
	t.Parallel()
	for heading, marked := range map[string]int{"服务地点": 2, "行政村": 0} {
		text := "乡镇," + heading + ",姓名,职务\n青山镇,东岭村,陈一,主任\n青山镇,西岭村,陈二,主任"
		r, err := Read(t.Context(), "人员.csv", []byte(text), nil, newDistrict("青岚区"))
		require.NoError(t, err)
		require.Equal(t, marked, r.DoubtRows, heading)
	}
}

func TestUnitAndTitleInOneCell(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{
		"区教育局局长": "区教育局 部门负责人", "区乡村振兴局长": "区乡村振兴局 部门负责人", "区委社会工作部副部长": "区委社会工作部 本单位查阅",
		"东湖街道办事处主任": "东湖街道 街道负责人", "东湖街道社区办主任": "东湖街道 街道社区办", "东湖街道柳岸社区网格员": "东湖街道/柳岸社区 网格员",
		"白沙镇政府镇长": "白沙镇 街道负责人", "白沙镇新华村支部书记": "白沙镇/新华村 社区党组织书记", "区妇联主席": "区妇联 部门负责人",
	} {
		require.Equal(t, []string{"chenyi " + want}, importText(t, newDistrict("青岚区"), "姓名,单位及职务|陈一,"+text), text)
	}
}

func TestANamesakeCanBeTheSamePerson(t *testing.T) {
	t.Parallel()
	k := newDistrict("青岚区")
	k.Users["admin"], k.Own["admin"] = record.User{ID: "admin", Name: "杨平"}, true
	file := []byte("单位,姓名,职务\n区民政局,杨  平,局长\n")
	r, err := Read(t.Context(), "人员.csv", file, nil, k)
	require.NoError(t, err)
	require.Equal(t, "杨平", r.Users[0].Name, "without its padding")
	r, err = Read(t.Context(), "人员.csv", file, map[string]string{r.Grid.Sheets[0].Rows[0].Questions[0]: "same"}, k)
	require.NoError(t, err)
	require.Empty(t, r.Users)
	require.Equal(t, "admin", r.Posts[0].User)
}

func TestPeopleWithoutALoginAreToldApartByPhoneAndUnit(t *testing.T) {
	t.Parallel()
	k := newDistrict("青岚区", []string{"东湖街道", "新华社区", "柳岸社区"})
	for rows, want := range map[string]string{
		"新华社区,王芳,主任,,|新华社区,王 芳,书记,,":                       "wangfang wangfang",
		"新华社区,王芳,主任,,|柳岸社区,王芳,主任,,":                        "wangfang wangfang2",
		"新华社区,王芳,主任,13900000001,|柳岸社区,王芳,网格员,13900000001,": "wangfang wangfang",
		"新华社区,王芳,主任,13900000001,|新华社区,王芳,网格员,13900000002,": "wangfang wangfang2",
		"新华社区,王芳,主任,,|柳岸社区,汪方,主任,,wangfang":                "wangfang2 wangfang",
		"新华社区,单吕,主任,,|新华社区,阿里·木江,网格员,,|新华社区,王五,,,":         "shanlv alimujiang",
	} {
		var logins []string
		for _, post := range importText(t, k, "单位,姓名,职务,手机,账号|"+rows) {
			logins = append(logins, strings.Fields(post)[0])
		}
		require.Equal(t, want, strings.Join(logins, " "), rows)
	}
}

func TestAnAccountIsFoundAgainWithoutItsLogin(t *testing.T) {
	t.Parallel()
	k := newDistrict("青岚区", []string{"东湖街道", "新华社区", "柳岸社区"})
	file := []byte("单位,姓名,职务\n区政府办,刘涛,督查\n新华社区,林二,副主任\n新华社区,周三,网格员\n")
	first, err := Read(t.Context(), "人员.csv", file, nil, k)
	require.NoError(t, err)
	first.Posts, first.Custom = first.Posts[1:], nil // 督查 awaits approval
	first.Posts[0].Role, first.Posts[0].Custom = procedure.CommunityDirector, ""
	first.Users[2].Disabled = true
	again, err := Read(t.Context(), "人员.csv", file, nil, afterImport(k, first))
	require.NoError(t, err)
	require.Empty(t, again.Users)
	require.Len(t, again.Posts, 1, "a guess adds nothing to the post that the administrator has chosen")
	require.Equal(t, "liutao", again.Posts[0].User)
	require.Equal(t, "账号 zhousan 已停用", again.Left[0].Why)
}
