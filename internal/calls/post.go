package calls

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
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
	// timeout bounds one request.
	timeout = 15 * time.Second
	// maxRead is how much of a response is read.
	maxRead = 512
)

// poster makes signed requests to the allowed hosts.
type poster struct {
	allowed channel.Allowed
	client  *http.Client
	now     func() time.Time
}

func newPoster(allowed channel.Allowed, now func() time.Time, limit time.Duration) poster {
	client := allowed.Client()
	client.Timeout = limit
	if t, ok := client.Transport.(*http.Transport); ok {
		t.ResponseHeaderTimeout = limit
	}
	return poster{allowed: allowed, client: client, now: now}
}

// Check returns why an address may not be called, or nil.
func (p poster) Check(address string) error { return p.allowed.Check(address) }

// post signs m and sends it to k, with the present time if it has none. Its CallFailure quotes neither address nor
// response, which may be secret.
func (p poster) post(ctx context.Context, k record.Connection, id string, m Message) error {
	switch {
	case k.Lost:
		return &record.CallFailure{Reason: "该系统的地址和密钥无法解密，请系统管理员重新填写"}
	case k.URL == "":
		return &record.CallFailure{Reason: "尚未填写该系统的接收地址"}
	}

	if err := p.Check(k.URL); err != nil {
		return &record.CallFailure{Reason: "接收地址无法使用（" + err.Error() + "）"}
	}
	m.Timestamp = cmp.Or(m.Timestamp.UTC(), p.now().UTC()).Truncate(time.Second)
	r, err := p.newRequest(ctx, k.Endpoint, id, m)
	if err != nil {
		return err
	}

	response, err := p.client.Do(r)
	if err != nil {
		return toCallFailure(err)
	}
	defer func() { _ = response.Body.Close() }()

	return p.checkResponse(response)
}

func (p poster) newRequest(ctx context.Context, to record.Endpoint, id string, m Message) (*http.Request, error) {
	body, err := json.Marshal(m)
	if err != nil {
		return nil, fmt.Errorf("encode %s: %w", id, err)
	}
	r, err := webhook.NewRequest(ctx, to.URL, id, string(body), p.now(), to.Secret)
	if err != nil {
		return nil, &record.CallFailure{Reason: "接收地址或签名密钥无效"}
	}
	if to.Token != "" {
		r.Header.Set("Authorization", "Bearer "+to.Token)
	}
	return r, nil
}

func toCallFailure(err error) error {
	if channel.IsInternalAddress(err) {
		return &record.CallFailure{Reason: "接收地址属于内部网络，其网段未列入 GONGZHI_WEBHOOK_HOSTS"}
	}
	if cause := netfault.Of(err); cause != "" {
		return &record.CallFailure{Reason: string(cause), Transient: true}
	}
	return &record.CallFailure{Reason: "连接失败，或对方的响应不符合 HTTP 协议", Transient: true}
}

// checkResponse returns nil for a 2xx status, unless the body is a web page: gateways respond so with
// their sign-in page.
func (p poster) checkResponse(r *http.Response) error {
	f := &record.CallFailure{Reason: fmt.Sprintf("对方返回 %d", r.StatusCode)}
	switch code := r.StatusCode; {
	case code >= 200 && code < 300:
		head, _ := io.ReadAll(io.LimitReader(r.Body, maxRead)) // the status stands if the body breaks off
		head = bytes.ToLower(bytes.TrimLeft(head, "\ufeff \t\r\n"))
		if !bytes.HasPrefix(head, []byte("<!doctype html")) && !bytes.HasPrefix(head, []byte("<html")) {
			return nil
		}
		f.Reason = "对方返回的是网页，可能是接收地址有误或请求被网关拦截"
	case code >= 300 && code < 400:
		f.Reason += "，要求跳转至其他地址；接收地址须填写最终地址"
	case code == http.StatusUnauthorized || code == http.StatusForbidden:
		f.Reason += "，签名或令牌未通过验证"
	case code == http.StatusNotFound || code == http.StatusMethodNotAllowed || code == http.StatusGone:
		f.Reason += "，该地址不接收请求"
	case code == http.StatusRequestTimeout || code == http.StatusTooManyRequests || code >= 500:
		f.Reason = f.Reason + "，暂时无法处理"
		f.Transient = true
		f.RetryAfter = webhook.RetryAfter(r.Header.Get("Retry-After"), p.now())
	default:
		f.Reason += "，拒绝接收所发内容"
	}
	return f
}
