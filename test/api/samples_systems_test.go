package api

import (
	"github.com/stretchr/testify/require"

	"gongzhi/internal/record"
	"gongzhi/server/servertest"
)

func systemSamples() map[string]sample {
	subscribed := func(w *servertest.World) {
		w.System("hotline", "XW-TJ", record.ScopeRead)
		sub := record.Subscription{
			ID:      "s1",
			Account: "hotline",
			URL:     "https://in.example.cn/old",
			Secret:  "whsec_AAAA",
			State:   record.SubscriptionActive,
		}
		require.NoError(w.T, w.CreateSubscription(w.T.Context(), sub))
	}

	const account, subscription = "/service-accounts/hotline", "/service-accounts/hotline/subscriptions/s1"
	const settings = `"name":"热线","unit":"XW-TJ","responsible":"clerk","scopes":["cases:read"]`
	return map[string]sample{
		"events":               {path: "/events", by: "clerk"},
		"serviceAccounts":      {path: "/service-accounts", by: "admin"},
		"createServiceAccount": {path: "/service-accounts", by: "admin", body: `{"code":"hotline",` + settings + `}`},
		"changeServiceAccount": {
			path:    account,
			by:      "admin",
			body:    `{"revision":1,"disabled":true,` + settings + `}`,
			prepare: subscribed,
		},
		"issueToken":  {path: account + "/tokens", by: "clerk", body: `{}`, prepare: subscribed},
		"revokeToken": {path: account + "/tokens/t-hotline", by: "clerk", status: 204, prepare: subscribed},
		"subscribe": {
			path:    account + "/subscriptions",
			by:      "clerk",
			body:    `{"url":"https://in.example.cn/new"}`,
			prepare: subscribed,
		},
		"changeSubscription": {
			path:    subscription,
			by:      "clerk",
			body:    `{"paused":true}`,
			status:  204,
			prepare: subscribed,
		},
		"unsubscribe":      {path: subscription, by: "clerk", status: 204, prepare: subscribed},
		"rotateSecret":     {path: subscription + "/secret", by: "clerk", prepare: subscribed},
		"pingSubscription": {path: subscription + "/ping", by: "clerk", status: 204, prepare: subscribed},
		"pushes":           {path: subscription + "/deliveries", by: "clerk", prepare: subscribed},
		"resendPushes":     {path: subscription + "/resend", by: "clerk", body: `{}`, prepare: subscribed},
	}
}
