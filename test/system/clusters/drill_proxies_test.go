//go:build drill

package clusters

import (
	"bytes"
	"net/http"
	"net/url"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/app/demo"
	"gongzhi/test/system/systemtest"
)

// TestDrillProxies runs the samples of deploy/proxy, with only addresses, folders and certificate changed.
func TestDrillProxies(t *testing.T) {
	for _, sample := range []proxySample{
		{file: "nginx.conf", program: "nginx"},
		{file: "nginx-base-path.conf", program: "nginx", base: "/apps/gongzhi"},
		{file: "Caddyfile", program: "caddy"},
	} {
		t.Run(sample.file, func(t *testing.T) { drillProxy(t, sample) })
	}
}

func drillProxy(t *testing.T, sample proxySample) {
	port := freePort(t)
	settings := []string{
		"GONGZHI_TRUSTED_PROXIES=127.0.0.1",
		"GONGZHI_PUBLIC_URL=https://127.0.0.1:" + port + sample.base,
	}
	program := systemtest.Up(t, settings, t.TempDir(), "--demo")
	direct := program.URL + sample.base
	proxy := sample.start(t, port, program.URL, "192.0.2.0/24", officeAddress+"/32")
	outside := []string{outsideAddress}
	residents := []string{residentAddress}
	if hasIPv6() {
		outside = append(outside, ipv6Address)
		residents = append(residents, ipv6Address)
	} else {
		t.Log("this machine has no IPv6, so only IPv4 is tried")
	}

	t.Run("staff work from the office", func(t *testing.T) { worksInTheOffice(t, proxy.from(officeAddress)) })
	t.Run("no staff page opens from outside", func(t *testing.T) {
		for _, address := range outside {
			findsNoStaffPage(t, proxy.from(address))
		}
	})
	t.Run("the office has an IPv6 range", func(t *testing.T) {
		if !hasIPv6() {
			t.Skip("this machine has no IPv6")
		}
		other := sample.start(t, freePort(t), program.URL, "2001:db8::/32", ipv6Address+"/128")
		signsInAs(t, other.from(ipv6Address), "192.0.2.66", ipv6Address)
		isRefused(t, other.from(officeAddress), signInRequest(""))
	})
	if sample.program == "nginx" {
		t.Run("behind a gateway", func(t *testing.T) {
			other := sample.start(t, freePort(t), program.URL,
				"# set_real_ip_from 10.1.2.3", "set_real_ip_from "+gatewayAddress, "# real_ip_header", "real_ip_header")
			signsInAs(t, other.from(gatewayAddress), "192.0.2.66", "192.0.2.66")
			isRefused(t, other.from(gatewayAddress), signInRequest("192.0.2.66, 198.51.100.7"))
			isRefused(t, other.from(gatewayAddress), signInRequest(""))
			isRefused(t, other.from(outsideAddress), signInRequest("192.0.2.66"))
		})
	}

	poll, codes, err := demo.OpenVote(t.Context(), direct, t.Output())
	require.NoError(t, err)
	var receipts []string
	for i, address := range residents {
		typesTheBareAddress(t, proxy.from(address))
		receipts = append(receipts, castsAndChecks(t, proxy.from(address), poll, codes[i]))
		reportsWithPicture(t, proxy.from(address))
		opensWithItsLinks(t, proxy.from(address), "/ps")
		opensWithItsLinks(t, proxy.from(address), "/gs/receipt")
	}

	purchase := inviteOffers(t, systemtest.NewTown(direct, demo.Password))
	creditCodes := []string{"91350100M000100Y43", "52110108MJ01234562"}
	for i, address := range outside {
		registersAndOffers(t, proxy.from(address), purchase, creditCodes[i])
	}

	// A request that fails is what a proxy writes into its error log.
	program.Stop(t)
	failed, err := proxy.from(residentAddress).Send(pageRequest("/gs/" + poll + "?receipt=" + receipts[0]))
	require.NoError(t, err)
	require.Equal(t, http.StatusBadGateway, failed.Status)

	logs := proxy.stopAndReadLogs(t)
	secrets := append(receipts, residentAddress, outsideAddress, "/vote/cast", "/public/cases", signInCode)
	for _, secret := range secrets {
		require.NotContains(t, logs, secret)
	}
	control := map[string]string{"nginx": officeAddress + ` .*/login/sso" 200`, "caddy": `"status":502`}
	require.Regexp(t, control[sample.program], logs, "these are the proxy's logs")
}

// typesTheBareAddress opens the site without a path, and asks for the icons that browsers fetch by themselves.
func typesTheBareAddress(t *testing.T, resident *systemtest.Person) {
	t.Helper()
	home, err := resident.HTTP.Get(resident.Site)
	require.NoError(t, err)
	require.NoError(t, home.Body.Close())
	require.Equal(t, http.StatusOK, home.StatusCode)

	opensWithItsLinks(t, resident, "/")
	isRefused(t, resident, pageRequest("/favicon.ico"))
	isRefused(t, resident, pageRequest("/apple-touch-icon.png"))
}

// signInCode stands for the secret with which an identity provider sends somebody back.
const signInCode = "code-of-the-provider"

// signInRequest signs a clerk in, with a header X-Forwarded-For unless forwardedFor is empty.
func signInRequest(forwardedFor string) request {
	q := request{
		Method: http.MethodPost,
		Path:   "/session",
		Body:   map[string]string{"login": "tjj.sun", "password": demo.Password},
		Header: map[string]string{},
	}
	if forwardedFor != "" {
		q.Header["X-Forwarded-For"] = forwardedFor
	}
	return q
}

// signsInAs signs a clerk in, and requires the address that the program records for the session.
func signsInAs(t *testing.T, clerk *systemtest.Person, forwardedFor, recorded string) {
	t.Helper()
	q := signInRequest(forwardedFor)
	q.Header["Origin"] = originOf(t, clerk)
	in := clerk.Do(t, q)
	require.Regexp(t, "^__(Host|Secure)-gongzhi=", in.Header.Get("Set-Cookie"), "%s", in)

	type session struct{ From string }
	var sessions []session
	list := request{Method: http.MethodGet, Path: "/me/sessions", Header: q.Header}
	clerk.Expect(t, http.StatusOK, list).Read(t, &sessions)
	require.Contains(t, sessions, session{From: recorded})
}

func worksInTheOffice(t *testing.T, clerk *systemtest.Person) {
	for _, path := range []string{
		"/", "/login", "/login/sso?code=" + signInCode, "/handbook", "/api/docs", "/api/v1/openapi.json", "/readyz",
	} {
		clerk.Expect(t, http.StatusOK, pageRequest(path))
	}
	signsInAs(t, clerk, "192.0.2.66", officeAddress) // nobody chooses his own address

	large := clerk.Do(t, systemtest.Upload("大文件.txt", bytes.Repeat([]byte("共治\n"), 19<<20/7)))
	require.Less(t, large.Status, 300, "%s", large)

	stream := systemtest.Listen(t, clerk, "")
	var filed result
	filing := systemtest.Filing(admission.Kind, systemtest.Application("经过代理"))
	require.Equal(t, http.StatusCreated, clerk.Post(t, "/cases", filing, &filed).Status)
	systemtest.Eventually(t, "the stream is not buffered", systemtest.SettleLimit,
		func() bool { return stream.Saw(filed.Number) })
}

func findsNoStaffPage(t *testing.T, stranger *systemtest.Person) {
	t.Helper()
	isRefused(t, stranger, signInRequest(""))
	isRefused(t, stranger, signInRequest(officeAddress))
	for _, path := range []string{
		"/login", "/login/sso?code=" + signInCode, "/start", "/handbook", "/index.html", "/manifest.json",
		"/api/docs", "/api/v1/openapi.json", "/api/v1/cases", "/healthz", "/readyz", "/assets/handbook/install.js",

		// The program answers these with the console.
		"/bs/desk", "/v/desk", "/gs", "/gysx", "/sso/logout", "/BS", "//login", "/login?/bs",
		"/bs/../login", "/assets/../index.html", "/assets/%2e%2E/login", "/assets/..%2Flogin",

		// Decoded and tidied, these are published. The program routes them as they are written.
		"/api/v1/cases/..%2Fpublic%2Fforms", "/login/../bs", "//gys/login", "/gs%2F..%2Flogin",

		// These leave a published path if a proxy tidies them.
		"/gs/../login", "/gys/.%2e/login", "/api/v1/public/../openapi.json", "/api/v1/vote/%2E./cases",
	} {
		isRefused(t, stranger, pageRequest(path))
	}

	for _, path := range []string{"/assets/desk", "/gs/desk", "/gys/desk", "/ps/a/b", "/api/v1/public/desk"} {
		r, err := stranger.Send(pageRequest(path))
		require.NoError(t, err)
		require.Equal(t, http.StatusNotFound, r.Status, path)
	}

	home := stranger.Expect(t, http.StatusOK, pageRequest("/"))
	require.Contains(t, string(home.Body), "<title>我要报事</title>")
	require.NotRegexp(t, `\d`, home.Header.Get("Server"), "the proxy's version")
}

// isRefused requires that the proxy, and not the program, refuses a request.
func isRefused(t *testing.T, who *systemtest.Person, q request) {
	t.Helper()
	r, err := who.Send(q)
	require.NoError(t, err)
	require.Equal(t, http.StatusForbidden, r.Status, "%s: %s", q.Path, r)
	require.Contains(t, string(r.Body), "仅限办公网访问", q.Path)
	require.Equal(t, "text/plain; charset=utf-8", r.Header.Get("Content-Type"), q.Path)
}

func originOf(t *testing.T, who *systemtest.Person) string {
	t.Helper()
	site, err := url.Parse(who.Site)
	require.NoError(t, err)
	return site.Scheme + "://" + site.Host
}
