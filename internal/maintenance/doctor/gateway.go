package doctor

import (
	"context"
	"net/http"
	"slices"
	"strings"

	"gongzhi/server/rest"
)

// gatewayChecks returns the check of the gateway if the site has a base path or allows frames.
func (e *examination) gatewayChecks() []Check {
	site, err := e.Config.Site()
	if err != nil || site.Base == "" && len(site.Frames) == 0 { // an error is reported with the settings
		return nil
	}
	return []Check{{Name: "网关", Target: site.Origin + site.Base, Settings: "GONGZHI_PUBLIC_URL",
		Run: func(ctx context.Context) Finding { return tryGateway(ctx, site, e.Config.TrustedProxies != "") }}}
}

// tryGateway requests /healthz at the public URL, and checks that the headers allow the configured frames. hasProxies says that
// trusted proxies are set. It only warns: the server may be stopped, and many servers cannot reach their own gateway.
func tryGateway(ctx context.Context, site rest.Site, hasProxies bool) Finding {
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
	client := http.Client{CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }}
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
		return limits && slices.ContainsFunc(site.Frames, func(origin string) bool { return !slices.Contains(strings.Fields(list), origin) })
	}
	switch {
	case answer.StatusCode != http.StatusOK || h.Get("Content-Type") != "application/json":
		return warn("网关没有把 "+r.URL.Path+" 转给本系统（"+answer.Status+"）", "服务没有启动的，启动以后再查；启动了的，核对网关转发的路径")
	case len(site.Frames) == 0:
	case h.Get("X-Frame-Options") != "" || slices.ContainsFunc(h.Values("Content-Security-Policy"), omitsAFrame):
		return warn("响应头不允许门户嵌入本系统", "改了设置的要重启服务；网关自己加了 X-Frame-Options 或者 frame-ancestors 的，请对方去掉")
	case !overTLS:
		return warn("没有用 https：在别的域名的门户里，只能在新窗口打开", "GONGZHI_PUBLIC_URL：改用 https")
	}
	return Findingf(OK, "经过网关打得开本系统")
}
