package siteinfo

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestFooterOfPastedValues(t *testing.T) {
	t.Parallel()
	pasted := SiteInfo{
		Sponsor:  "　主办单位： 青岚区（示例）人民政府\n",
		Contact:  "电话：010-00000000\t 邮箱：a@example.cn",
		ICP:      "ICP 备案号：京 ＩＣＰ 备 ００００００００ 号－１",
		Police:   " 京公网安备\u00a01100 0000 0000 ０１号",
		SiteCode: "政府网站标识码:１１００００００００",
	}
	require.Equal(t, []FooterItem{
		{Text: "主办单位：青岚区（示例）人民政府"},
		{Text: "联系方式：电话：010-00000000 邮箱：a@example.cn"},
		{Text: "网站标识码：1100000000"},
		{Text: "京ICP备00000000号-1", URL: "https://beian.miit.gov.cn/"},
		{Text: "京公网安备11000000000001号", URL: "https://beian.mps.gov.cn/#/query/webSearch?code=11000000000001"},
	}, pasted.Normalized().Footer())
}

func TestFooterHasOnlyWhatIsSet(t *testing.T) {
	t.Parallel()
	require.Empty(t, SiteInfo{Sponsor: " ", ICP: "　"}.Normalized().Footer())
	require.Equal(t, []FooterItem{{Text: "办理中", URL: "https://beian.mps.gov.cn/"}}, SiteInfo{Police: "办理中"}.Footer())
}
