package events

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"net/http"
	"time"

	"gongzhi/internal/notify/channel"
	"gongzhi/internal/platform/netfault"
	"gongzhi/internal/platform/retry"
	"gongzhi/internal/platform/webhook"
	"gongzhi/internal/record"
)

const (
	// Timeout is how long a receiver may take.
	Timeout = 15 * time.Second
	// Overlap is how long the former secret of a subscription signs too.
	Overlap = 24 * time.Hour
	// overloadPause is how long a subscription waits after its receiver has answered 429 without a Retry-After.
	overloadPause = time.Minute
	// maxDrained is how much of a response is read, so that its connection can be used again. Nothing of it is kept.
	maxDrained = 16 << 10
)

// retries is the schedule that the Standard Webhooks specification suggests: ten attempts in about 76 hours.
var retries = retry.Policy{
	MaxAttempts: 10,
	Waits: []time.Duration{
		5 * time.Second, 5 * time.Minute, 30 * time.Minute, 2 * time.Hour, 5 * time.Hour, 10 * time.Hour,
		14 * time.Hour, 20 * time.Hour, 24 * time.Hour,
	},
}

// attempt is a claimed push and, once it is sent, the receiver's response.
type attempt struct {
	push       record.Push
	withheld   bool // the account has lost sight of the case since the push was queued
	status     int
	retryAfter string
}

func (a attempt) retryHistory() retry.History { return retry.History{Failures: a.push.Failures} }

// send posts a push and stores the response's status and Retry-After in a. It fails without posting if a is withheld or
// the URL is not allowed. The error is shown in the delivery log, so it never quotes the URL, which may hold a secret.
func (d *Dispatcher) send(ctx context.Context, sub record.Subscription, a *attempt) error {
	if a.withheld {
		return errors.New("对接系统已无权查看该办件，未发送")
	}
	if sub.URL == "" || sub.Secret == "" {
		return errors.New("订阅的地址和密钥无法解密。请运维人员核对密钥；如密钥确已丢失，请删除后重新订阅")
	}
	if err := d.Check(sub.URL); err != nil {
		return fmt.Errorf("接收地址被拒绝：%w", err)
	}

	r, err := newSignedRequest(ctx, sub, a.push, d.Now())
	if err != nil {
		return errors.New("接收地址或签名密钥无效")
	}
	answer, err := d.Client.Do(r)
	if err != nil {
		return errors.New(explainRequestError(err))
	}
	defer answer.Body.Close()

	_, _ = io.CopyN(io.Discard, answer.Body, maxDrained) // the status decides
	a.status, a.retryAfter = answer.StatusCode, answer.Header.Get("Retry-After")
	return checkStatus(a.status)
}

// newSignedRequest builds the webhook request for p. The subscription's former secret signs it too, until
// that secret expires.
func newSignedRequest(
	ctx context.Context, sub record.Subscription, p record.Push, now time.Time,
) (*http.Request, error) {
	secrets := []string{sub.Secret}
	if sub.Former != "" && now.Before(sub.FormerUntil) {
		secrets = append(secrets, sub.Former)
	}
	return webhook.NewRequest(ctx, sub.URL, p.ID, p.Body, now, secrets...)
}

// explainRequestError returns a Chinese text for the delivery log that says why a request failed,
// without quoting the URL.
func explainRequestError(err error) string {
	if channel.IsInternalAddress(err) {
		return "接收地址属于内部网络，其网段须一并列入 GONGZHI_WEBHOOK_HOSTS"
	}
	return cmp.Or(string(netfault.Of(err)), "连接失败，或对方的响应不符合 HTTP 协议")
}

// checkStatus returns nil for a 2xx status, and otherwise an error in Chinese for the delivery log.
func checkStatus(status int) error {
	switch {
	case status/100 == 2:
		return nil
	case status/100 == 3:
		return fmt.Errorf("对方要求跳转至其他地址（%d）。推送不支持跳转，请填写最终的地址", status)
	case status == http.StatusGone:
		return errors.New("对方返回 410，不再接收，订阅已停止")
	}
	return fmt.Errorf("对方返回 %d", status)
}

// jitter returns up to a tenth of wait, which differs from push to push, so that those which failed together are not
// retried together.
func (a attempt) jitter(wait time.Duration) time.Duration {
	return wait / 10_000 * time.Duration(crc32.ChecksumIEEE([]byte(a.push.ID))%1000)
}

// outcome converts an attempt's result to the push's new state and retry time, and to any pause or stop of
// its subscription.
func (a attempt) outcome(result retry.Outcome) record.PushOutcome {
	o := record.PushOutcome{State: record.PushDelivered, Attempt: record.PushAttempt{At: result.At, Status: a.status}}
	if result.Err == nil {
		return o
	}

	o.Attempt.Error, o.Gone = result.Err.Error(), a.status == http.StatusGone
	if pause := webhook.RetryAfter(a.retryAfter, result.At); pause > 0 {
		o.NotBefore = result.At.Add(pause)
	} else if a.status == http.StatusTooManyRequests {
		o.NotBefore = result.At.Add(overloadPause)
	}
	if !result.Next.IsZero() {
		result.Next = result.Next.Add(-a.jitter(result.Next.Sub(result.At)))
	}

	switch {
	case a.withheld:
		o.State = record.PushWithheld
	case a.push.Type == Ping || result.Next.IsZero():
		o.State = record.PushFailed
	case o.Gone:
		o.State, o.Due = record.PushPending, result.At // it is the first to go when the subscription is resumed
	case result.Next.Before(o.NotBefore):
		o.State, o.Due = record.PushPending, o.NotBefore
	default:
		o.State, o.Due = record.PushPending, result.Next
	}

	return o
}
