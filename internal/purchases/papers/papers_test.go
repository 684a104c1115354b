package papers

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/document/documenttest"
	"gongzhi/internal/purchases"
	"gongzhi/rules"
)

func TestTemplates(t *testing.T) {
	t.Parallel()
	documenttest.Check(t, Source{}.Kinds()...)
}

func TestEveryMemberOfAConsortiumSigns(t *testing.T) {
	t.Parallel()
	text := documenttest.Text(t, Source{}.defineContract(), sample.contracts(nil)[0].data)
	require.Contains(t, text, "乙方（联合体成员）：示例-春晖社工中心")
	require.Equal(t, 3, strings.Count(text, "代表签字、盖章"))
}

func TestOpeningHasFirstPricesOnly(t *testing.T) {
	t.Parallel()
	text := documenttest.Text(t, Source{}.defineOpening(), sample.openings()[0].data)
	require.Contains(t, text, "930,000.00")
	require.NotContains(t, text, "900,000.00")
}

func TestSolicitationIsWordedByMethod(t *testing.T) {
	t.Parallel()
	for channel, c := range map[rules.Channel]struct{ says, not string }{
		rules.Tender:      {"评标委员会", "最后报价"},
		rules.Talks:       {"磋商小组", "中标"},
		rules.Negotiation: {"谈判文件", "综合评分法"},
		rules.BelowLimit:  {"询价通知", "政府采购法第二十二条"},
	} {
		s := sample.Solicitations[0]
		s.Channel, s.Lots = channel, []purchases.LotTerms{{Title: "助餐", Need: "送餐", Budget: 500_000_00}}
		text := documenttest.Text(t, Source{}.defineSolicitation(), sample.solicitationData(s))
		require.Contains(t, text, c.says)
		require.Contains(t, text, "第 1 包 500,000.00 元")
		require.NotContains(t, text, c.not)
	}
}

func TestASoleSupplierIsRecommendedWithoutARank(t *testing.T) {
	t.Parallel()
	e := sample.Evaluations[0]
	require.Contains(t, conclusion(e)[1], "第 1 名")
	e.Channel = rules.SoleSource
	require.NotContains(t, conclusion(e)[1], "第 1 名")
}
