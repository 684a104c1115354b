package lists

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/test/filetest"
)

// district reads a list as an office wrote it: eleven items, none with keywords.
func district(t *testing.T, answers map[string]string) Report {
	t.Helper()
	content := filetest.Read(t, "testdata/district.xlsx")
	r, err := Read(t.Context(), "district.xlsx", content, nil, answers)
	require.NoError(t, err)
	return r
}

func lookup(items []procedure.ListItem, text string) []procedure.ListHit {
	return procedure.Hits(procedure.List{Items: items}.ItemsOn(calendar.Date{Year: 2026, Month: 12, Day: 1}), text)
}

func TestWorkInOtherWordsIsFound(t *testing.T) {
	t.Parallel()
	items := district(t, nil).Items
	for _, c := range []struct {
		text, no string
		near     bool
		why      string
	}{
		{"开具亲属关系证明", "11", false, "与该项名称基本相同，均提及「亲属关系证明」"},
		{"协助招商引资", "9", false, "涉及该项所列的「招商引资」"},
		{"动员居民下载反诈APP", "10", true, "均提及「下载」「APP」"},
		{"配合城管拆除违建", "8", true, "「违建」与「拆违」含义相近"},
		{"给居民开母子关系的证明", "11", true, "均提及「关系」「证明」；「母子」与「亲属」含义相近"},
		{"发动群众安装医保小程序", "10", true, "「小程序」与「APP」含义相近"},
		{"请居民关注文旅局公众号", "10", true, "均提及「关注」「公众号」"},
		{"上门做征迁户的动员", "8", true, "「征迁」与「拆迁」含义相近"},
		{"对占道摊贩开罚款单", "7", true, "「罚款」与「执法」含义相近"},
		{"每个社区引进企业两家", "9", true, "「引进企业」与「招商」含义相近"},
		{"低保家庭入户核查", "4", true, "均提及「入户」；「低保」与「最低生活保障」含义相近"},
		{"台风来临前转移群众", "6", true, "「台风」与「防台」含义相近"},
		{"调处邻里矛盾", "2", true, "「调处」与「调解」含义相近"},
		{"第五次农业普查", "5", true, "均提及「普查」"},
		{"民政局", "4", true, "该项含有「民政局」"},
	} {
		var got []string
		for _, h := range lookup(items, c.text) {
			if h.Item.No == c.no && h.Near == c.near {
				got = append(got, h.Why)
			}
		}
		require.Equal(t, []string{c.why}, got, c.text)
	}

	for _, text := range []string{
		"", " ", "的", "社区", "协助社区开展灭蚊工作", "公共场所控烟劝导", "党组织关系转接", "下载并张贴防火海报", "2026 年经济形势宣讲", "门牌核对，不涉及城管执法",
	} {
		require.Empty(t, lookup(items, text), text)
	}
}

func TestTheImportAsksForKeywords(t *testing.T) {
	t.Parallel()
	first := district(t, nil)
	require.Len(t, first.Wordless, 11)
	asked := first.Wordless[7]
	require.Equal(t, []string{"拆迁拆违"}, asked.Keywords)

	answered := district(t, map[string]string{asked.ID: "拆违、拆除违建"})
	require.Equal(t, []string{"拆违", "拆除违建"}, answered.Items[7].Keywords)
	hit := lookup(answered.Items, "配合城管拆除违建")[0]
	require.Equal(t, "8", hit.Item.No)
	require.False(t, hit.Near)

	for _, words := range []string{"拆", strings.Repeat("拆违、", 21)} {
		require.Len(t, district(t, map[string]string{asked.ID: words}).Bad, 1, words)
	}

	content, err := Write(answered.Items)
	require.NoError(t, err)
	again, err := Read(t.Context(), "清单.xlsx", content, answered.Items, nil)
	require.NoError(t, err)
	require.Empty(t, again.Wordless)
}

func TestTheStarterListDoesNotForbidItsOwnDuties(t *testing.T) {
	t.Parallel()
	items, err := Edit(Starter(), nil)
	require.NoError(t, err)
	for _, item := range items {
		require.NotEmpty(t, item.Basis)
		hits := lookup(items, item.Title)
		require.Equal(t, item.No, hits[0].Item.No, item.Title)
		require.True(t, Describes(hits[0], item.Title), item.Title)
		for _, h := range hits {
			require.False(t, item.Kind != "negative" && h.Kind == "negative", "%s: %s", item.Title, h.Why)
		}
	}
}
