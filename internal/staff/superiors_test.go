package staff

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

func eastLake() Known { return newDistrict("青岚区", []string{"东湖街道", "新华社区"}) }

func readText(t *testing.T, k Known, text string) Report {
	t.Helper()
	r, err := Read(t.Context(), "人员.csv", []byte(strings.ReplaceAll(text, "|", "\n")), nil, k)
	require.NoError(t, err)
	return r
}

// placementsIn imports a table twice, and returns the placement of each person's first post in words.
func placementsIn(t *testing.T, text string) map[string]string {
	t.Helper()
	r, _ := importTwice(t, eastLake(), "人员.csv", []byte(strings.ReplaceAll(text, "|", "\n")))
	got := map[string]string{}
	for _, p := range r.Posts {
		if got[p.User] == "" {
			got[p.User] = p.Describe(p.Superior)
		}
	}
	return got
}

func TestAnOfficeAndItsHeadFollowFromTheTitle(t *testing.T) {
	t.Parallel()
	for cells, want := range map[string]string{
		"党政办,主任": "党政办的负责人", "财政所,所长": "财政所的负责人", "城管科,负责人": "城管科的负责人", "城管科,科室负责人": "城管科的负责人",
		"党政综合办公室,党政办主任": "党政综合办公室的负责人", "党政办,办公室主任": "党政办的负责人", "城管科,副科长（主持工作）": "城管科的负责人",
		"城管科,副科长": "在城管科", "城管科,主任科员": "在城管科", "党政办,党政办副主任": "在党政办", "党政办,主任助理": "在党政办",
		",社区建设办主任": "社区建设办的负责人", ",预算科长": "预算科的负责人", ",预算科副科长": "在预算科", ",城管办 工作人员": "在城管办",
		",办事处主任": "", ",街道办主任": "", ",副科长": "", ",原党政办主任": "", "领导班子,主任": "",
	} {
		assert.Equal(t, want, placementsIn(t, "单位,姓名,科室,职务|东湖街道,陈一,"+cells)["chenyi"], cells)
	}
}

func TestSuperiorsAreFoundWhereverTheyAreListed(t *testing.T) {
	t.Parallel()
	for _, heading := range []string{"分管领导", "直接上级", "上级"} {
		got := placementsIn(t, "单位,姓名,职务,"+heading+"|东湖街道,陈一,科员,王芳|东湖街道,林二,科员,王芳（副主任）|东湖街道,周三,科员,副主任王芳|"+
			"东湖街道,吴四,科员,王芳芳|东湖街道,王芳,副主任,王芳|东湖街道,郑五,副主任,胡明书记|东湖街道,胡明,党工委书记,—|"+
			"区民政局,王芳,局长,|新华社区,孙六,主任,王芳")
		assert.Equal(t, map[string]string{
			"chenyi": "上级是wangfang", "liner": "上级是wangfang", "zhousan": "上级是wangfang", "sunliu": "上级是wangfang",
			"zhengwu": "上级是huming", "wusi": "", "wangfang": "", "wangfang2": "", "huming": "",
		}, got, heading)
	}
}

func TestTheLeaderInChargeCountsWhereTheDirectSuperiorHeadsTheOffice(t *testing.T) {
	t.Parallel()
	got := placementsIn(t, "单位,部门,姓名,职务,直接上级,分管领导|东湖街道,党政办,陈一,科员,林二,周三|东湖街道,党政办,林二,主任,周三,周三|"+
		"东湖街道,党政办,吴四,科员,陈一,周三|东湖街道,领导班子,周三,副主任,,")
	require.Equal(t, "在党政办，上级是zhousan", got["chenyi"])
	require.Equal(t, "在党政办，上级是chenyi", got["wusi"])
}

func TestALoginTellsNamesakesAmongSuperiorsApart(t *testing.T) {
	t.Parallel()
	const file = "单位,姓名,账号,职务,分管领导|东湖街道,陈一,,科员,%s|东湖街道,王芳,wang1,科员,|东湖街道,王芳,wang2,副主任,"
	require.Empty(t, readText(t, eastLake(), fmt.Sprintf(file, "王芳")).Posts[0].Superior)
	require.Equal(t, "wang2", readText(t, eastLake(), fmt.Sprintf(file, "wang2")).Posts[0].Superior)
}

func TestASuperiorWhoClosesACycleIsNotRead(t *testing.T) {
	t.Parallel()
	const head = "单位,姓名,职务,直接上级|"
	k := afterImport(eastLake(), readText(t, eastLake(), head+"东湖街道,陈一,科员,林二|东湖街道,林二,科员,周三|东湖街道,周三,科员,"))
	r := readText(t, k, head+"东湖街道,周三,科员,陈一")
	require.Empty(t, r.Bad, "earlier releases imported this table")
	require.Empty(t, r.Placements)
	require.Contains(t, fmt.Sprintf("%+v", r.Summary), "存在循环")
	opened := readText(t, k, head+"东湖街道,周三,科员,陈一|东湖街道,陈一,科员,吴四|东湖街道,吴四,科员,")
	require.Len(t, opened.Placements, 2, "the same table opens the cycle")
}

func TestAnImportedPostHasTheLevelOfItsHolders(t *testing.T) {
	t.Parallel()
	first := readText(t, eastLake(), "单位,姓名,职务|东湖街道,陈一,分管领导|东湖街道,林二,会计|新华社区,周三,会计|区民政局,吴四,副局长")
	later := readText(t, afterImport(eastLake(), first), "单位,姓名,职务|新华社区,郑五,分管领导")
	var got []string
	for _, c := range append(first.Custom, later.Custom...) {
		got = append(got, fmt.Sprint(c.Title, " ", c.Role))
	}
	require.Equal(t, []string{
		"分管领导 own.street.分管领导", "街道会计 own.street.会计", "社区会计 own.community.会计", "副局长 own.department.副局长",
		"社区分管领导 own.community.分管领导",
	}, got)
}

func describeDepartures(r Report) (all []string) {
	for _, d := range r.Departures {
		all = append(all, fmt.Sprint(d.Name, " ", d.Post, ">", d.SuccessorName, " ", d.Now, " ", d.Twice))
	}
	return all
}

func TestANewerTableShowsWhatHasChanged(t *testing.T) {
	t.Parallel()
	k := newDistrict("临溪区")
	august, _ := importFile(t, k, "staff-60.xlsx")
	k = afterImport(k, august)
	content, err := os.ReadFile("testdata/staff-60-november.xlsx")
	require.NoError(t, err)

	for range 2 { // also after an import that has ended nothing
		november, err := Read(t.Context(), "11月.xlsx", content, nil, k)
		require.NoError(t, err)
		require.ElementsMatch(t, []string{
			"杨雪芳 物业科科长>岳小雨  true", "任玉华 专职社工>宋一帆 南园社区 书记、主任 false",
			"柏永康 社区党组织书记>路新民  true", "柏永康 社区主任>路新民  true", "袁国庆 社区党组织书记>任玉华  true", "袁国庆 社区主任>任玉华  true",
		}, describeDepartures(november))
		require.Empty(t, november.Ends)
		k = afterImport(k, november)
	}
}

func TestOnlyWhatATableContradictsIsADeparture(t *testing.T) {
	t.Parallel()
	const head = "单位,姓名,职务|"
	k := afterImport(eastLake(), readText(t, eastLake(), head+"东湖街道,陈一,主任|东湖街道,林二,法律顾问|新华社区,周三,主任|新华社区,吴四,网格员、监票人"))
	k = afterImport(k, Report{
		Staffing: record.Staffing{Posts: []record.Post{{User: "chenyi", Unit: "S0", Role: procedure.Auditor}}},
	})
	for rows, want := range map[string][]string{
		"新华社区,周三,主任|新华社区,吴四,网格员":    nil,
		"新华社区,周三,主任|新华社区,吴四,":       nil,
		"东湖街道,郑五,科员":                {"陈一 街道负责人>  false"},
		"新华社区,周三,顾问|新华社区,吴四,主任、监票人": {"吴四 网格员> 新华社区 主任、监票人 false", "周三 社区主任>吴四 新华社区 顾问 true"},
	} {
		assert.Equal(t, want, describeDepartures(readText(t, k, head+rows)), rows)
	}
}

func TestWhoHasLeftGetsNoPost(t *testing.T) {
	t.Parallel()
	r := readText(t, eastLake(), "社区,姓名,职务,离任时间|新华社区,韩磊,居委会主任,2021.11|新华社区,陈一,居委会主任,至今|新华社区,林二,党委书记,2027-06-30")
	require.Empty(t, r.Bad)
	require.Len(t, r.Users, 2)
}

func TestTheAdministratorGetsNoSecondAccount(t *testing.T) {
	t.Parallel()
	k := eastLake()
	k.Users["admin"] = record.User{
		ID:    "admin",
		Name:  "陈一",
		Posts: []record.Post{{User: "admin", Unit: "QL", Role: procedure.Admin}},
	}
	k.Own["admin"] = true
	r := readText(t, k, "单位,姓名,职务,手机|东湖街道,陈一,科员,13900000001")
	require.Empty(t, r.Users)
	require.Equal(t, "admin", r.Posts[0].User)
	require.Len(t, readText(t, k, "单位,姓名,职务|东湖街道,陈一,科员|新华社区,陈一,网格员").Users, 2, "which of them is he?")
}
