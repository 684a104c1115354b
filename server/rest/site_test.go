package rest

import (
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestReadSite(t *testing.T) {
	t.Parallel()
	for public, base := range map[string]string{
		"":                                      "",
		"https://zw.example.cn":                 "",
		"https://zw.example.cn//":               "",
		"https://zw.example.cn/gongzhi/":        "/gongzhi",
		"http://10.1.2.3:8000/api/Gong-zhi_1.0": "/api/Gong-zhi_1.0",
		"https://zw.example.cn/vote":            "/vote",
	} {
		s, err := ReadSite(public, "")
		require.NoError(t, err, public)
		require.Equal(t, base, s.Base)
	}

	for _, path := range []string{
		"/共治", "/a b", "/a//b", "/a//", "/a/../b", "/a%2Fb", `/a"b`, "/a?x=1", "/a?", "/a#", "/api", "/api/v1/x", "/gs",
		"/v/1", "/assets",
	} {
		_, err := ReadSite("https://zw.example.cn"+path, "")
		require.ErrorContains(t, err, "GONGZHI_PUBLIC_URL", path)
	}

	s, err := ReadSite("https://ZW.example.cn:443/x",
		" https://Portal.example.cn:443/，http://10.1.2.3:8080, https://portal.example.cn,")
	require.NoError(t, err)
	require.Equal(t, Site{
		Origin: "https://zw.example.cn",
		Base:   "/x",
		Frames: []string{"http://10.1.2.3:8080", "https://portal.example.cn"},
	}, s)
	for _, origin := range []string{
		"*", "https://*.example.cn", "portal.example.cn", "https://a.example.cn/index", "'self'", "ftp://a.cn",
		"https://u:p@a.cn", "https://",
	} {
		_, err := ReadSite("", "https://good.example.cn,"+origin)
		require.ErrorContains(t, err, "GONGZHI_FRAME_ORIGINS 的第 2 项", origin)
	}
}

// FuzzReadSite checks that what is accepted can be written into headers and attributes as it is.
func FuzzReadSite(f *testing.F) {
	f.Add("https://zw.example.cn/apps/gongzhi", "https://a.example.cn, http://10.1.2.3:81")
	f.Fuzz(func(t *testing.T, public, frames string) {
		if s, err := ReadSite(public, frames); err == nil {
			require.False(t, strings.ContainsAny(s.Base+strings.Join(s.Frames, ""), "\"'<>;,* \r\n\\%"))
			require.NoError(t, (&http.Cookie{Name: "a", Path: s.Base + "/"}).Valid())
		}
	})
}

func TestRebase(t *testing.T) {
	t.Parallel()
	const same = `<a href="#top"><a href="//other.cn/x"><a href="https://other.cn/"><a href="/g/api/v1/x"> href=&#34;/typed`
	page := []byte(`<a href="/gys?a=1"><form action="/"><script src="/ps/enter.js">` + same)
	require.Equal(t, `<a href="/g/gys?a=1"><form action="/g/"><script src="/g/ps/enter.js">`+same,
		string(Site{Base: "/g"}.Adapt(page)))
	require.Equal(t, page, Site{}.Adapt(page))
}
