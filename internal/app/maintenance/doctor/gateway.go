package doctor

import (
	"context"
	"net/http"
	"slices"
	"strings"

	"gongzhi/internal/platform/outbound"
	"gongzhi/internal/platform/urlpath"
	"gongzhi/server/rest"
)

// gatewayChecks returns the check of the gateway if the site has a public URL or allows frames.
func (e *examination) gatewayChecks() []Check {
	site, err := e.Config.Site()
	if err != nil || (site.Origin == "" && len(site.Frames) == 0) { // an error is reported with the settings
		return nil
	}
	return []Check{{
		Name:     "网关",
		Target:   site.Origin + site.Base,
		Settings: "GONGZHI_PUBLIC_URL",
		Run: func(ctx context.Context) Finding {
			return tryGateway(ctx, site, e.Config.Proxy, e.Config.TrustedProxies != "")
		},
	}}
}

// tryGateway requests /healthz at the public URL, and checks that the headers allow the configured frames and that
// writes arrive. hasProxies says that trusted proxies are set. It only warns: the server may be stopped, and many
// servers cannot reach their own gateway.
func tryGateway(ctx context.Context, site rest.Site, proxy outbound.Proxy, hasProxies bool) Finding {
	warn := func(text, advice string) Finding {
		return Finding{Level: Warning, Text: text, Advice: advice}
	}

	overTLS := strings.HasPrefix(site.Origin, "https:")
	switch {
	case site.Origin == "":
		return warn("不知道对外的网址，没有检查", "设置 GONGZHI_PUBLIC_URL")
	case overTLS && !hasProxies:
		return warn("对外是 https，却没有受信任的代理：经过网关登录不了", "GONGZHI_TRUSTED_PROXIES：写上网关的地址")
	}

	r, err := http.NewRequestWithContext(ctx, http.MethodGet, site.Origin+site.Base+"/healthz", nil)
	if err != nil {
		return Explain(err, "GONGZHI_PUBLIC_URL")
	}
	client := &http.Client{
		Transport:     proxy.Transport(),
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
	}

	answer, err := client.Do(r)
	if err != nil {
		f := Explain(err, "GONGZHI_PUBLIC_URL")
		f.Level = Warning
		return f
	}
	defer answer.Body.Close()

	h := answer.Header
	omitsAFrame := func(policy string) bool {
		_, after, limits := strings.Cut(policy, "frame-ancestors")
		list, _, _ := strings.Cut(after, ";")
		return limits && slices.ContainsFunc(site.Frames, func(origin string) bool {
			return !slices.Contains(strings.Fields(list), origin)
		})
	}

	switch {
	case answer.StatusCode != http.StatusOK || h.Get("Content-Type") != "application/json":
		return warn("网关没有把 "+r.URL.Path+" 转给本系统（"+answer.Status+"）",
			"服务没有启动的，启动以后再查；启动了的，核对网关转发的路径")
	case !passesOverride(ctx, client, site):
		return warn("网关拦下了修改的请求，或者去掉了网址里的参数 "+rest.MethodParameter+"：改不了密码，也退出不了",
			"请网关放行 POST，原样转发网址里的参数")
	case len(site.Frames) == 0:
	case h.Get("X-Frame-Options") != "" || slices.ContainsFunc(h.Values("Content-Security-Policy"), omitsAFrame):
		return warn("响应头不允许门户嵌入本系统",
			"改了设置的要重启服务；网关自己加了 X-Frame-Options 或者 frame-ancestors 的，请对方去掉")
	case !overTLS:
		return warn("没有用 https：在别的域名的门户里，只能在新窗口打开", "GONGZHI_PUBLIC_URL：改用 https")
	}

	return Findingf(OK, "经过网关打得开本系统")
}

// passesOverride reports whether a PUT that is sent as the console sends it reaches the server. The request has no
// session, so the server answers 401 and changes nothing. Without the parameter it would answer 405.
func passesOverride(ctx context.Context, client *http.Client, site rest.Site) bool {
	target := site.Origin + site.Base + urlpath.API + "/session/post?" + rest.MethodParameter + "=" + http.MethodPut
	r, err := http.NewRequestWithContext(ctx, http.MethodPost, target, strings.NewReader("{}"))
	if err != nil {
		return false
	}
	r.Header.Set("Content-Type", "application/json")
	answer, err := client.Do(r)
	if err != nil {
		return false
	}
	defer answer.Body.Close()
	return answer.StatusCode == http.StatusUnauthorized
}
