package server_test

import (
	"net/http"
	"net/http/httptest"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/server/auth"
	"gongzhi/server/rest"
	"gongzhi/server/servertest"
)

const gatewayHost, portal = "https://zw.example.cn", "https://portal.example.com"

// behindGateway returns a browser whose requests arrive over TLS through a gateway that replaces Host, and puts a
// prefix before each path.
func behindGateway(t *testing.T, public, frames, prefix string) *servertest.Client {
	t.Helper()
	site, err := rest.ReadSite(public, frames)
	require.NoError(t, err)
	c := servertest.New(t, func(c *servertest.Config) { c.Site, c.TrustedProxies = site, []string{"10.0.0.1"} }).
		Client()
	c.Addr = "10.0.0.1:1"
	c.Head.Set("X-Forwarded-Proto", "https")
	inner := c.H
	c.H = http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		r.URL.Path, r.URL.RawPath = prefix+r.URL.Path, prefix+r.URL.EscapedPath()
		inner.ServeHTTP(w, r)
	})
	return c
}

func signedIn(t *testing.T, c *servertest.Client) (*httptest.ResponseRecorder, *http.Cookie) {
	t.Helper()
	r := servertest.Login(c, "clerk", servertest.Password)
	require.Equal(t, http.StatusOK, r.Code, r.Body.String())
	return r, r.Result().Cookies()[0]
}

func TestBasePathPassedOnOrRemoved(t *testing.T) {
	t.Parallel()
	for _, prefix := range []string{"/apps/gz", ""} {
		c := behindGateway(t, gatewayHost+"/apps/gz", "", prefix)
		c.Head.Set("Origin", gatewayHost)
		r, cookie := signedIn(t, c)
		require.Equal(t, "__Secure-gongzhi", cookie.Name)
		require.Equal(t, "/apps/gz/", cookie.Path)
		require.Equal(t, http.SameSiteLaxMode, cookie.SameSite)
		require.Empty(t, r.Header().Get("Strict-Transport-Security"))
		require.Equal(t, "DENY", r.Header().Get("X-Frame-Options"))
		require.Equal(t, gatewayHost+"/apps/gz/login/sso",
			servertest.Read[auth.SSOWay](t, c.Do(http.MethodPost, "/sso/attempts", nil)).URL)
		servertest.RefusedWith(t, c.Do(http.MethodPost, "/sso/attempts", nil, "Origin", portal), http.StatusForbidden,
			"csrf.refused")
	}

	c := behindGateway(t, gatewayHost+"/apps/gz", "", "/apps/gz")
	doc := servertest.Read[struct{ Servers []struct{ URL string } }](t, c.Do(http.MethodGet, "/openapi.json", nil))
	require.Equal(t, "/apps/gz", doc.Servers[0].URL)
	require.Equal(t, http.StatusNotFound,
		behindGateway(t, gatewayHost+"/apps/gz", "", "/apps/gzx").Do(http.MethodGet, "/sso", nil).Code)
}

func TestTheDocumentNamesTheCookieThatTheClientGets(t *testing.T) {
	t.Parallel()
	type document struct {
		Components struct {
			SecuritySchemes map[string]struct{ Name string }
		}
	}

	for want, client := range map[string]*servertest.Client{
		"gongzhi":          servertest.New(t).Client(),
		"__Host-gongzhi":   behindGateway(t, gatewayHost, "", ""),
		"__Secure-gongzhi": behindGateway(t, gatewayHost+"/apps/gz", "", "/apps/gz"),
	} {
		doc := servertest.Read[document](t, client.Do(http.MethodGet, "/openapi.json", nil))
		_, cookie := signedIn(t, client)
		require.Equal(t, want, cookie.Name)
		require.Equal(t, want, doc.Components.SecuritySchemes["session"].Name)
	}
}

func TestFramesOfListedOrigins(t *testing.T) {
	t.Parallel()
	r, cookie := signedIn(t, behindGateway(t, gatewayHost, "", ""))
	require.Equal(t, auth.SecureCookie, cookie.Name, "without the settings")
	require.Equal(t, "/", cookie.Path, "without the settings")
	require.Equal(t, http.SameSiteLaxMode, cookie.SameSite, "without the settings")
	require.Contains(t, r.Header().Get("Content-Security-Policy"), "frame-ancestors 'none'")
	require.NotEmpty(t, r.Header().Get("Strict-Transport-Security"))

	c := behindGateway(t, "", portal, "")
	r, cookie = signedIn(t, c)
	require.Equal(t, auth.SecureCookie, cookie.Name)
	require.Equal(t, http.SameSiteNoneMode, cookie.SameSite)
	require.True(t, cookie.Secure)
	require.Regexp(t, "frame-ancestors "+portal+"$", r.Header().Get("Content-Security-Policy"))
	require.Empty(t, r.Header().Get("X-Frame-Options"))
	read := func(site, mode string) int {
		return c.Do(http.MethodGet, "/session", nil, "Sec-Fetch-Site", site, "Sec-Fetch-Mode", mode).Code
	}
	require.Equal(t, []int{200, 200, 401}, []int{
		read("same-origin", "cors"),
		read("cross-site", "navigate"),
		read("cross-site", "no-cors"),
	})
	write := c.Do(http.MethodDelete, "/session", nil, "Origin", portal, "Sec-Fetch-Site", "cross-site",
		"Sec-Fetch-Mode", "navigate")
	servertest.RefusedWith(t, write, http.StatusForbidden, "csrf.refused")
}
