package workplace_test

import (
	"context"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"
	"unicode/utf8"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/platform/outbound"
	"gongzhi/internal/store/storetest"
	"gongzhi/internal/workplace"
	mock "gongzhi/test/workplacetest"
)

// vendor is a local server with the settings that lead to it, and the clock of both sides.
type vendor struct {
	*mock.Server
	config workplace.Config
	mu     sync.Mutex
	at     time.Time
}

func newVendor(t testing.TB, name string, members ...mock.Member) *vendor {
	v := &vendor{at: storetest.Now}
	v.Server = mock.New(
		name,
		v.now,
		append(members, mock.Member{Account: "Li"}, mock.Member{Account: "Wang"}, mock.Member{Account: "Zhou"},
			mock.Member{Account: "Closed", Closed: true}, mock.Member{Account: "Hidden", Hidden: true})...,
	)

	s := httptest.NewServer(v.Server)
	t.Cleanup(s.Close)
	v.config = workplace.Config{
		Vendor:   name,
		CorpID:   mock.CorpID,
		AgentID:  strconv.Itoa(mock.AgentID),
		ClientID: mock.ClientID,
		Secret:   mock.Secret,
		API:      s.URL,
	}

	return v
}

func (v *vendor) now() time.Time { return v.after(0) }

func (v *vendor) after(d time.Duration) time.Time {
	v.mu.Lock()
	defer v.mu.Unlock()
	v.at = v.at.Add(d)
	return v.at
}

func (v *vendor) fail(f mock.Faults) { v.With(func(s *mock.State) { s.Faults = f }) }

func (v *vendor) app(t testing.TB) workplace.App {
	app, err := workplace.New(v.config, outbound.Proxy{}, nil, v.now)
	require.NoError(t, err)
	return workplace.Unpaced(app)
}

func eachVendor(t *testing.T, test func(*testing.T, *vendor)) {
	t.Parallel()
	for _, name := range []string{mock.WeCom, mock.DingTalk} {
		t.Run(name, func(t *testing.T) { t.Parallel(); test(t, newVendor(t, name)) })
	}
}

var card = workplace.Card{Title: "新待办", Text: "会审", Footer: "9月1日", Link: "https://gongzhi.example/desk"}

func TestIdentify(t *testing.T) {
	eachVendor(t, func(t *testing.T, v *vendor) {
		app, code := v.app(t), v.Code("Li")
		account, err := app.Identify(t.Context(), code)
		require.NoError(t, err)
		require.Equal(t, "Li", account)

		stranger := map[string]workplace.Class{
			mock.WeCom:    workplace.Outsider,
			mock.DingTalk: workplace.NoMember,
		}[v.config.Vendor]
		for code, want := range map[string]workplace.Class{
			code:                  workplace.BadCode,
			"forged":              workplace.BadCode,
			v.Code(mock.Outsider): stranger,
			v.Code(mock.Linked):   stranger,
			v.Code("Closed"):      workplace.NoMember,
			v.Code("Hidden"):      workplace.NoMember,
		} {
			_, err := app.Identify(t.Context(), code)
			require.Error(t, err)
			require.Equal(t, want, workplace.ClassOf(err), "%v", err)
		}
	})
}

func TestPrivateDeployment(t *testing.T) {
	t.Parallel()
	v := newVendor(t, mock.WeCom)
	base := v.config.API
	v.config.API, v.config.UserPath = base+"/cgi-bin/", "/cgi-bin/user/getuserinfo"
	account, err := v.app(t).Identify(t.Context(), v.Code("Li"))
	require.NoError(t, err)
	require.Equal(t, "Li", account)
	require.Equal(t,
		base+
			"/connect/oauth2/authorize?appid=corp0001&redirect_uri=https%3A%2F%2Fg.example%2Fb&response_type=code&scope=snsapi_base"+
			"&state=s1&agentid=1000002#wechat_redirect",
		v.app(t).Entry("https://g.example/b", "s1").URL,
	)
}

func TestTokenIsCachedAndRenewed(t *testing.T) {
	eachVendor(t, func(t *testing.T, v *vendor) {
		app := v.app(t)
		issuedAfterCall := func() int {
			_, err := app.Roots(t.Context())
			require.NoError(t, err)
			return v.Now().Issued
		}
		require.Equal(t, []int{1, 1}, []int{issuedAfterCall(), issuedAfterCall()})
		v.EndTokens()
		require.Equal(t, 2, issuedAfterCall())
		v.after(2 * time.Hour)
		require.Equal(t, 3, issuedAfterCall())
	})
}

func TestErrorsHoldNoURLAndNoSecret(t *testing.T) {
	eachVendor(t, func(t *testing.T, v *vendor) {
		check := func(ctx context.Context, want workplace.Class, words string) {
			t.Helper()
			_, err := v.app(t).Send(ctx, "Li", card)
			require.ErrorContains(t, err, words)
			require.Equal(t, want, workplace.ClassOf(err))
			require.NotRegexp(t, `token-|secret|127\.0\.0\.1|/`, err.Error())
		}
		v.fail(mock.Faults{Untrusted: true})
		check(t.Context(), workplace.Setup, "可信 IP")
		v.fail(mock.Faults{Down: true})
		check(t.Context(), workplace.Down, "HTTP 503")
		v.fail(mock.Faults{Lose: true})
		check(t.Context(), workplace.Down, "断开")
		v.fail(mock.Faults{Hang: true})
		short, cancel := context.WithTimeout(t.Context(), 50*time.Millisecond)
		defer cancel()
		check(short, workplace.Down, "超时")
		v.fail(mock.Faults{})
		v.config.Secret = "wrong-secret"
		check(t.Context(), workplace.Setup, "GONGZHI_WORKPLACE_SECRET")

		v.config.Secret = mock.Secret
		redirecting := httptest.NewServer(http.RedirectHandler(v.config.API, http.StatusTemporaryRedirect))
		defer redirecting.Close()
		v.config.API = redirecting.URL
		check(t.Context(), workplace.Down, "HTTP 307")
	})
}

func TestOneAccountIsNeverAList(t *testing.T) {
	t.Parallel()
	for name, accounts := range map[string][]string{mock.WeCom: {"Li|Wang", "@all"}, mock.DingTalk: {"Li,Wang"}} {
		v := newVendor(t, name)
		for _, account := range accounts {
			_, err := v.app(t).Send(t.Context(), account, card)
			require.Equal(t, workplace.NoMember, workplace.ClassOf(err))
		}
		require.Empty(t, v.Now().Messages)
	}
}

// The local servers refuse what is too long.
func FuzzCardFitsAndStaysText(f *testing.F) {
	for _, text := range []string{
		"会审",
		strings.Repeat("长", 3000),
		strings.Repeat(`<a href="x">&`, 400),
		strings.Repeat("😀\n\"\\\u2028", 600),
		"a\x00\xff\u202e",
	} {
		f.Add(text)
	}

	weCom, dingTalk := newVendor(f, mock.WeCom), newVendor(f, mock.DingTalk)
	apps := map[*vendor]workplace.App{weCom: weCom.app(f), dingTalk: dingTalk.app(f)}
	f.Fuzz(func(t *testing.T, text string) {
		for v, app := range apps {
			v.With(func(s *mock.State) { s.Messages, s.Calls = nil, 0 })
			_, err := app.Send(t.Context(), "Li", workplace.Card{
				Title:  "题" + text,
				Text:   text,
				Footer: card.Footer,
				Link:   card.Link,
			})
			require.NoError(t, err)
			got := v.Now().Messages[0].Text
			require.True(t, utf8.ValidString(got))
			require.Contains(t, got, card.Footer)
			if v == weCom {
				require.Regexp(t,
					`^<div class="normal">([^<>&]|&(lt|gt|amp|#34|#39);|<br>)*</div><div class="gray">9月1日</div>$`, got)
			}
		}
	})
}

func TestDirectoryIsReadWhole(t *testing.T) {
	t.Parallel()
	var members []mock.Member
	for i := range 2000 {
		members = append(members, mock.Member{
			Account:     fmt.Sprint("m", i),
			Departments: []string{fmt.Sprintf("街道%d/社区%d", i%2, i%8)},
		})
	}

	for _, name := range []string{mock.WeCom, mock.DingTalk} {
		app, read := newVendor(t, name, members...).app(t), map[string]string{}
		pending, err := app.Roots(t.Context())
		require.NoError(t, err)
		for i := 0; i < len(pending); i++ {
			found, below, err := app.Read(t.Context(), pending[i])
			require.NoError(t, err)
			pending = append(pending, below...)
			for _, m := range found {
				read[m.Account] = strings.Join(m.Department, "/")
			}
		}
		require.Len(t, read, 2000)
		require.Equal(t, "示例单位/街道1/社区7", read["m1999"])
	}
}

func TestCallsKeepTheRateLimit(t *testing.T) {
	t.Parallel()
	s := mock.New(mock.DingTalk, time.Now)
	s.With(func(s *mock.State) { s.PerSecond = 20 })
	v := &vendor{Server: s, config: newVendor(t, mock.DingTalk).config}
	server := httptest.NewServer(s)
	defer server.Close()
	v.config.API = server.URL
	app, err := workplace.New(v.config, outbound.Proxy{}, nil, time.Now)
	require.NoError(t, err)
	for range 22 {
		_, err := app.Roots(t.Context())
		require.NoError(t, err)
	}
	require.Zero(t, s.Now().Throttled)
}

func TestSettings(t *testing.T) {
	t.Parallel()
	good := newVendor(t, mock.DingTalk).config
	require.NoError(t, good.Check())
	require.NoError(t, workplace.Config{}.Check())

	for name, change := range map[string]func(*workplace.Config){
		"GONGZHI_WORKPLACE 应": func(c *workplace.Config) { c.Vendor = "" },
		"AGENT_ID":            func(c *workplace.Config) { c.AgentID = "abc" },
		"CLIENT_ID":           func(c *workplace.Config) { c.ClientID = "" },
		"_API_URL":            func(c *workplace.Config) { c.API = "https://user:hunter2@gateway.example" },
		"USER_PATH":           func(c *workplace.Config) { c.UserPath = "user/getuserinfo" },
		"MONTHLY_CALLS":       func(c *workplace.Config) { c.MonthlyCalls = "1万" },
		"VERIFY":              func(c *workplace.Config) { c.Verification = "../x" },
	} {
		c := good
		change(&c)
		require.ErrorContains(t, c.Check(), name)
		require.NotContains(t, c.Check().Error(), "hunter2")
	}
}
