package api

import (
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/record"
	"gongzhi/internal/siteinfo"
	"gongzhi/server"
	"gongzhi/server/rest"
	"gongzhi/server/servertest"
)

func TestPublicPagesSayWhoRunsTheSite(t *testing.T) {
	t.Parallel()
	w := newWorld(t, func(o *servertest.Config) { o.Site = rest.Site{Origin: "https://zw.example.cn", Base: "/gz"} })
	visitor, admin := w.Client(), w.As("admin")
	pages := []string{"//gs/receipt", "//gs/none", "//gys/login", "//gys/none", "//ps", "//ps/no/such/page"}
	for _, page := range pages {
		require.Contains(t, visitor.Do(http.MethodGet, page, nil).Body.String(), "</main>\n\n</body>", page)
	}
	require.JSONEq(t, `{"items":[]}`, visitor.Do(http.MethodGet, "/public/site", nil).Body.String())

	typed := `{"sponsor":"<b>示例</b> href=\"/x\"","icp":"\t京 ＩＣＰ 备 1 号\r\n","police":"京公网安备 12 号"}`
	for range 2 {
		servertest.Expect(t, http.StatusOK, admin.Do(http.MethodPut, "/site", typed))
	}
	saved := servertest.ReadOK[siteinfo.SiteInfo](t, admin.Do(http.MethodGet, "/site", nil))
	require.Equal(t, siteinfo.SiteInfo{Sponsor: `<b>示例</b> href="/x"`, ICP: "京ICP备1号", Police: "京公网安备12号"}, saved)
	footer := servertest.ReadOK[server.SiteFooter](t, visitor.Do(http.MethodGet, "/public/site", nil))
	require.Equal(t, saved.Footer(), footer.Items)

	for _, page := range pages {
		html := visitor.Do(http.MethodGet, page, nil).Body.String()
		require.Contains(t, html, "<p>主办单位：&lt;b&gt;示例&lt;/b&gt; href=&#34;/x&#34;</p>", page)
		require.Regexp(t, `<a href="https://beian.miit.gov.cn/"[^>]*>京ICP备1号</a>`, html, page)
		require.Contains(t, html, `<a href="https://beian.mps.gov.cn/#/query/webSearch?code=12"`, page)
	}

	entries, err := w.AuditEntries(t.Context(), record.AuditFilter{Area: "/", Kind: record.AuditUnit, Limit: 10})
	require.NoError(t, err)
	require.Len(t, entries.Items, 1, "the second request has changed nothing")
	require.Equal(t, "admin", entries.Items[0].By.User)
	require.Len(t, entries.Items[0].Changes, 3)
	require.Contains(t, entries.Items[0].Changes, record.AuditChange{Name: "ICP 备案号", After: "京ICP备1号"})

	// A page keeps its footer while the database fails.
	w.Exec("ALTER TABLE settings RENAME TO away")
	require.Contains(t, visitor.Do(http.MethodGet, "//gs/none", nil).Body.String(), "京ICP备1号")
	w.Exec("ALTER TABLE away RENAME TO settings")

	servertest.Expect(t, http.StatusOK, admin.Do(http.MethodPut, "/site", `{}`))
	require.Contains(t, visitor.Do(http.MethodGet, "//gs/none", nil).Body.String(), "</main>\n\n</body>")
}
