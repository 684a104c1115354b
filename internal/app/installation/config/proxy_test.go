package config

import (
	"context"
	"errors"
	"net"
	"net/http"
	"net/http/httptest"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/app/installation/filestore"
	"gongzhi/internal/notify"
	"gongzhi/internal/workplace"
)

// The proxy notes what it is asked for and forwards nothing.
func TestEveryClientGoesThroughTheProxy(t *testing.T) {
	for name, value := range map[string]string{
		"AWS_ACCESS_KEY_ID":         "id",
		"AWS_SECRET_ACCESS_KEY":     "secret",
		"AWS_EC2_METADATA_DISABLED": "true",
	} {
		t.Setenv(name, value)
	}
	var asked sync.Map
	proxy := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		asked.Store(r.Host, r.Header.Get("Proxy-Authorization"))
		w.WriteHeader(http.StatusForbidden)
	}))
	defer proxy.Close()
	system := net.DefaultResolver
	t.Cleanup(func() { net.DefaultResolver = system })
	net.DefaultResolver = &net.Resolver{
		PreferGo: true,
		Dial: func(context.Context, string, string) (net.Conn, error) {
			return nil, errors.New("this network has no DNS")
		},
	}
	settings := map[string]string{
		"GONGZHI_PROXY": "http://a:b@" + proxy.Listener.Addr().String(), "GONGZHI_WEBHOOK_HOSTS": "robot.invalid",
		"GONGZHI_SMS_PROVIDER": "mas", "GONGZHI_SMS_URL": "https://sms.invalid/sms/submit", "GONGZHI_SMS_ACCOUNT": "a",
		"GONGZHI_SMS_SECRET": "s", "GONGZHI_SMS_SIGN": "s", "GONGZHI_SMS_COMPANY": "c",
		"GONGZHI_OIDC_ISSUER": "https://sso.invalid", "GONGZHI_OIDC_CLIENT_ID": "c",
		"GONGZHI_WORKPLACE": "wecom", "GONGZHI_WORKPLACE_CORP_ID": "c", "GONGZHI_WORKPLACE_AGENT_ID": "1",
		"GONGZHI_WORKPLACE_SECRET": "s", "GONGZHI_WORKPLACE_API_URL": "https://app.invalid",
	}
	c, err := Load(func(name string) string { return settings[name] })
	require.NoError(t, err)
	ctx := t.Context()

	senders, _, err := c.Senders(nil)
	require.NoError(t, err)
	send := func(by notify.Channel, to notify.Choice) error {
		return senders[by].Send(ctx, []notify.Parcel{{Choice: to}})[0]
	}
	require.ErrorContains(t, send(notify.SMS, notify.Choice{Phone: "13800000000"}), "代理服务器不放行")
	require.ErrorContains(t, send(notify.Webhook, notify.Choice{
		URL:  "https://robot.invalid/in",
		Form: notify.Plain,
	}), "代理服务器不放行")
	require.ErrorContains(t, send(notify.Webhook, notify.Choice{
		URL:  "https://unlisted.invalid/in",
		Form: notify.Plain,
	}), "不在允许范围内")

	app, err := workplace.New(c.Workplace, c.Proxy, nil, time.Now)
	require.NoError(t, err)
	_, err = app.Roots(ctx)
	require.ErrorContains(t, err, "代理服务器不放行")

	provider, err := c.IdentityProvider()
	require.NoError(t, err)
	require.Error(t, provider.Try(ctx))

	bucket, err := filestore.Open(ctx, "s3://files?region=here&use_path_style=true&endpoint=http://s3.invalid", c.Proxy)
	require.NoError(t, err)
	defer bucket.Close()
	require.Error(t, filestore.Probe(ctx, bucket))

	var hosts []string
	for host, login := range asked.Range {
		hosts = append(hosts, host.(string))
		require.Equal(t, "Basic YTpi", login)
	}
	require.ElementsMatch(t, []string{
		"sms.invalid:443", "robot.invalid:443", "app.invalid:443", "sso.invalid:443", "s3.invalid",
	}, hosts)
}
