package staff

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

func TestTitlesAreUnderstoodByLevel(t *testing.T) {
	t.Parallel()
	const both = "社区党组织书记 社区主任"
	for unit, titles := range map[string]map[string]string{
		"新华社区": {
			"书记、主任": both, "党委书记兼居委会主任": both, "书记/主任": both, "书记 主任": both, "书记主任一肩挑": both, "党总支书记（兼主任）": both,
			"主 任": "社区主任", "新华社区主任": "社区主任", "村委会主任": "社区主任", "党员、主任（兼）": "社区主任",
			"居监委主任": "居务监督委员会主任", "监票人": "居务监督委员会主任", "村务监督委员会主任": "居务监督委员会主任",
			"锦绣花园业委会主任": "业委会主任", "专职网格员": "网格员", "兼职网格员": "网格员",
			"副主任": "代拟", "副书记、副主任": "代拟 代拟", "主任助理": "代拟", "居监委委员": "代拟", "业委会副主任": "代拟",
			"原主任": "工作人员", "第一书记": "工作人员", "纪委书记": "工作人员", "妇联主席": "工作人员", "片区长": "工作人员",
			"原书记兼主任": "工作人员", "书记兼主任（已退休）": "工作人员", "上届业委会主任": "工作人员", "拟任业委会主任": "工作人员",
			"退休干部、业委会主任": "工作人员 业委会主任",
		},
		"新华社区/居监委": {"主任": "居务监督委员会主任"},
		"新华社区/两委":  {"主任": "社区主任"},
		"东湖街道": {
			"主任": "街道负责人", "党工委副书记、办事处主任": "本单位查阅 街道负责人", "社区办主任": "街道社区办", "社区建设科科长": "街道社区办", "党建办主任": "街道党建办",
			"书记": "本单位查阅", "副主任": "本单位查阅", "社区办副主任": "本单位查阅", "社区办科员": "代拟", "人大工委主任": "本单位查阅",
		},
		"白沙镇/镇政府":  {"党委书记": "本单位查阅", "区政府办主任": "本单位查阅"},
		"东湖街道/财政所": {"主要负责人": "工作人员"},
		"区民政局": {
			"党组书记、局长": "本单位查阅 部门负责人", "副局长": "本单位查阅", "联络员": "部门经办人", "办公室主任": "本单位查阅", "科员": "部门经办人",
			"副区长": "工作人员", "副区长秘书": "工作人员", "督查室主任": "本单位查阅",
		},
		"青岚区人民政府办公室": {"主任": "区政府办", "副主任": "本单位查阅"},
	} {
		for title, want := range titles {
			var got []string
			for _, post := range importText(t, newDistrict("青岚区", []string{
				"东湖街道", "新华社区",
			}), "单位,姓名,职务|"+unit+",陈一,"+title) {
				got = append(got, strings.Fields(post)[2])
			}
			assert.Equal(t, want, strings.Join(got, " "), "%s %s", unit, title)
		}
	}
}

func TestTitlesOfTheFinanceOfficeGetItsRoles(t *testing.T) {
	t.Parallel()
	file := []byte("单位,姓名,职务\n东湖街道,陈一,出纳员\n东湖街道,林二,会计\n新华社区,周三,报账员\n")
	r, _ := importTwice(t, newDistrict("青岚区", []string{"东湖街道", "新华社区"}), "人员.csv", file)
	require.Equal(t, procedure.StreetCashier, r.Posts[0].Role)
	require.Equal(t, procedure.StreetAccountant, r.Posts[1].Role)
	require.NotContains(t, procedure.FinanceRoles(), r.Posts[2].Role)
}

func TestACustomPostDoesNotHideAnotherLevelsTitle(t *testing.T) {
	t.Parallel()
	k := newDistrict("青岚区", []string{"东湖街道", "新华社区"})
	r, posts := importTwice(t, k, "人员.csv", []byte("单位,姓名,职务\n东湖街道,陈一,书记\n东湖街道,林二,副主任\n新华社区,周三,副主任\n"))
	require.Equal(t, []string{"chenyi 东湖街道 本单位查阅", "liner 东湖街道 本单位查阅", "zhousan 东湖街道/新华社区 代拟"}, posts)
	require.Equal(t, []string{"wusi 东湖街道/新华社区 社区党组织书记"}, importText(t, afterImport(k, r), "单位,姓名,职务|新华社区,吴四,书记"))
}

func TestTheMeaningOfATitleCanBeChosen(t *testing.T) {
	t.Parallel()
	k := known()
	k.Custom = []record.CustomPost{
		{ID: "c1", Owner: "XW", Title: "社工", Duties: []procedure.Role{procedure.GridWorker, procedure.Assistant}},
		{ID: "c2", Owner: "HC", Title: "主任"},
	}
	file := []byte(head + "槐荫社区,,,,林杏,lin,主任,,\n槐荫社区,,,,王二,wang,主 任,,\n")
	open, err := Read(t.Context(), "人员.csv", file, nil, k)
	require.NoError(t, err)
	require.Len(t, open.Assumed, 1)

	q := open.Assumed[0]
	require.Equal(t, "is:community.director", q.Choices[0].Value)
	for answer, want := range map[string]string{
		"is:community.director": "社区主任/community.director ",
		"new:":                  "主任/member ",
		"new:grid.worker":       "主任/grid.worker ",
		"same:社工":               "社工/grid.worker 社工/assistant ",
		"new:admin":             "社区主任/community.director ",
		"is:auditor":            "社区主任/community.director ",
	} {
		r, err := Read(t.Context(), "人员.csv", file, map[string]string{q.ID: answer}, k)
		require.NoError(t, err)
		got := ""
		for _, p := range listDuties(r.Posts) {
			got += p.RoleName + "/" + string(p.Role) + " "
		}
		require.Equal(t, want+want, got, answer)
		require.Equal(t, strings.HasPrefix(want, "主任/"), len(r.Custom) == 1, answer)
	}

	officer, err := Read(t.Context(), "人员.csv", []byte(head+"槐荫社区,,,,林杏,lin,系统管理员,,\n"), nil, k)
	require.NoError(t, err)
	require.Empty(t, officer.Questions)
	require.Contains(t, officer.Bad[0].Why, "单独任命")
}

func TestEveryBuiltInPostIsDescribed(t *testing.T) {
	t.Parallel()
	for _, role := range procedure.GrantableRoles() {
		where, does := Describe(role)
		require.NotEmpty(t, where, role)
		require.NotEmpty(t, does, role)
	}
}

func TestTemplateWithManyCustomPosts(t *testing.T) {
	t.Parallel()
	var titles []string
	for i := range 100 {
		titles = append(titles, fmt.Sprintf("第%d网格长", i))
	}
	_, err := Template(titles...)
	require.NoError(t, err)
}
