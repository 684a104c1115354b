package events

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"net/http"
	"time"

	"gongzhi/internal/notify/channel"
	"gongzhi/internal/platform/netfault"
	"gongzhi/internal/platform/webhook"
	"gongzhi/internal/record"
)

const (
	// Timeout is how long a receiver may take.
	Timeout = 15 * time.Second
	// Overlap is how long the former secret of a subscription signs too.
	Overlap = 24 * time.Hour
	// maxDrained is how much of a response is read, so that its connection can be used again. Nothing of it is kept.
	maxDrained = 16 << 10
)

// pauses lie between the ten attempts, as the Standard Webhooks specification suggests: about 76 hours in all.
var pauses = []time.Duration{5 * time.Second, 5 * time.Minute, 30 * time.Minute, 2 * time.Hour, 5 * time.Hour, 10 * time.Hour, 14 * time.Hour,
	20 * time.Hour, 24 * time.Hour}

// response is what a receiver has answered, or why it has not. failure never quotes the URL, which may hold a secret.
type response struct {
	status     int
	retryAfter string
	failure    string
}

func (d *Dispatcher) send(ctx context.Context, sub record.Subscription, p record.Push) response {
	if sub.URL == "" || sub.Secret == "" {
		return response{failure: "订阅的地址和密钥已不能解密，请重新填写地址并更换密钥"}
	}
	if err := d.Check(sub.URL); err != nil {
		return response{failure: "接收地址被拒绝：" + err.Error()}
	}
	r, err := signed(ctx, sub, p, d.Now())
	if err != nil {
		return response{failure: "接收地址或者签名密钥无效"}
	}
	answer, err := d.Client.Do(r)
	if err != nil {
		return response{failure: failureOf(err)}
	}
	defer answer.Body.Close()
	_, _ = io.CopyN(io.Discard, answer.Body, maxDrained) // the status decides
	return response{status: answer.StatusCode, retryAfter: answer.Header.Get("Retry-After")}
}

func signed(ctx context.Context, sub record.Subscription, p record.Push, now time.Time) (*http.Request, error) {
	secrets := []string{sub.Secret}
	if sub.Former != "" && now.Before(sub.FormerUntil) {
		secrets = append(secrets, sub.Former)
	}
	return webhook.NewRequest(ctx, sub.URL, p.ID, p.Body, now, secrets...)
}

func failureOf(err error) string {
	if channel.IsInner(err) {
		return "接收地址属于内部网络，它的网段也要写进 GONGZHI_WEBHOOK_HOSTS"
	}
	return cmp.Or(string(netfault.Of(err)), "连接不成功，或者对方的回答不是 HTTP")
}

// judge decides what a response means for a push and its subscription.
func judge(p record.Push, r response, now time.Time) record.PushOutcome {
	o := record.PushOutcome{State: record.PushPending, Attempt: record.PushAttempt{At: now, Status: r.status, Error: r.failure}}
	switch {
	case r.failure != "":
	case r.status/100 == 2:
		o.State = record.PushDelivered
		return o
	case r.status/100 == 3:
		o.Attempt.Error = fmt.Sprintf("对方要求转到别的地址（%d）。推送不跟随跳转，请填写最终的地址", r.status)
	case r.status == http.StatusGone:
		o.Gone, o.Attempt.Error = true, "对方回答 410，不再接收，订阅已停止"
	default:
		o.Attempt.Error = fmt.Sprintf("对方回答 %d", r.status)
	}
	if pause := webhook.RetryAfter(r.retryAfter, now); pause > 0 {
		o.NotBefore = now.Add(pause)
	}
	if p.Type == Ping || p.Failures >= len(pauses) {
		o.State = record.PushFailed
		return o
	}
	o.Due = now.Add(pauses[p.Failures])
	if o.Gone {
		o.Due = now // it is the first to go when the subscription is resumed
	} else if o.Due.Before(o.NotBefore) {
		o.Due = o.NotBefore
	}
	return o
}
