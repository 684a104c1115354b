package lists

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/test/filetest"
)

// threeLists reads a district's three lists, which have long titles and no keywords.
func threeLists(t *testing.T) []procedure.ListItem {
	t.Helper()
	r, err := Read(t.Context(), "three-lists.xlsx", filetest.Read(t, "testdata/three-lists.xlsx"), nil, nil)
	require.NoError(t, err)
	require.Len(t, r.Items, 20)
	return r.Items
}

func TestAParaphraseFindsTheWorkWithWhichCommunitiesAssist(t *testing.T) {
	t.Parallel()
	items := threeLists(t)
	for title, texts := range map[string]string{
		"最低生活保障": "低保入户核查 低保户家庭收入核对",
		"探访关爱":   "走访五保户 看望留守孩子 困境儿童走访",
		"传染病":    "流感疫情排查 登革热防控 防疫消杀",
		"爱国卫生":   "灭蚊灭鼠 除四害 爱卫月大扫除",
		"防汛":     "汛期转移低洼地带群众 暴雨值守",
		"消防":     "发放防火宣传单 火灾隐患宣讲 消防演练",
		"普查":     "七人普入户登记 经普单位清查",
		"矫正":     "社矫对象走访 刑满释放人员帮教",
	} {
		for text := range strings.FieldsSeq(texts) {
			isWanted := func(h procedure.ListHit) bool {
				return h.Kind == "assist" && strings.Contains(h.Item.Title, title)
			}
			assert.True(t, slices.ContainsFunc(lookup(items, text), isWanted), text)
		}
	}
}

func TestUnrelatedWorkResemblesNoWorkWithWhichCommunitiesAssist(t *testing.T) {
	t.Parallel()
	items := threeLists(t)
	for text := range strings.FieldsSeq("统计商户扫码率 代收物业费 共享单车摆放 马拉松沿线站岗 垃圾分类桶边值守 文艺汇演凑人数 门牌核对 " +
		"党组织关系转接 电动车上牌 犬只登记 医保参保扩面 反诈入户宣传 献血指标 出租屋信息采集 充电桩选址 食品摊贩登记 " +
		"网络舆情跟帖 楼道杂物清理 退役军人信息采集") {
		for _, h := range lookup(items, text) {
			assert.NotEqual(t, "assist", h.Kind, "%s: %s %s", text, h.Item.Title, h.Why)
		}
	}
}
